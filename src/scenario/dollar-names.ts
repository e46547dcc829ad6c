/** Refuses a `$name` where it doesn't work, and says what does. Only a path's name has a `$`. */

import { isNodeRef, refsInLine, type LineRef } from '../actions/line.ts';
import { listUsedPathNames, replacePathNames } from '../actions/named-paths.ts';
import { fail, type Scope } from './name-scope.ts';
import type { ScriptLine } from './parse-scenario.ts';
import { createdPaths } from './paths.ts';
import { commandProblem } from './workloads/check-workload.ts';

const WHERE = `works only in a client's operation, its "expect", a condition, or a fault's "path"`;

/** `lines` is the whole script. */
export function checkDollarNames(line: ScriptLine, lines: readonly ScriptLine[], scope: Scope): void {
  for (const ref of refsInLine(line)) {
    if (ref.names === 'command') checkWorkloadCommand(ref.text, scope);
    else if (namesProcess(ref) && ref.text.startsWith('$')) checkTarget(ref.text, lines, scope);
  }
}

/** Removes the `$` from the names that `as` has given to servers and clients. */
export function withoutStrayDollars(text: string, { bound, pathNames = [] }: Scope): string {
  const names = bound.filter((name) => !pathNames.includes(name));
  return replacePathNames(text, names, (name) => name);
}

function namesProcess(ref: LineRef): boolean {
  return isNodeRef(ref) || ref.names === 'client' || ref.names === 'clients' || ref.names === 'any-client';
}

function checkWorkloadCommand(command: string, scope: Scope): void {
  const [name] = listUsedPathNames(command, scope.pathNames ?? []);
  if (name === undefined || commandProblem(command, 'client') === null) return;

  fail({ ...scope, path: [...scope.path, 'do'] }, `$${name} ${WHERE}. Give the workload a fixed path`, {
    skipsDefault: true,
  });
}

function checkTarget(text: string, lines: readonly ScriptLine[], scope: Scope): void {
  const bare = withoutStrayDollars(text, scope);
  if (bare !== text) fail(scope, `only a path's name has a "$". Write "${bare}"`, { swap: [text, bare] });

  const [name] = listUsedPathNames(text, scope.pathNames ?? []);
  if (name === undefined) return;

  const [pattern] = createdPaths(lines.filter(({ as }) => as === name));
  const message = `$${name} ${WHERE}. For the owner of an ephemeral znode, write its path or a pattern`;
  if (pattern === undefined || pattern.includes('$')) fail(scope, message, { skipsDefault: true });
  fail(scope, `${message}, such as ${pattern}`, { swap: [text, pattern] });
}
