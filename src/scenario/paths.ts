/** Collects the paths that a script creates, so that a misspelled path is reported before the run. */

import { isPathPattern } from '../actions/path-pattern.ts';
import { zxidText } from '../base/zxid.ts';
import { matchesPath } from '../ensemble/request-pattern.ts';
import type { Submission } from '../zookeeper/client/items.ts';
import { isSequence } from '../zookeeper/client/sequence.ts';
import { withClientName } from '../zookeeper/client/workload.ts';
import type { Operation } from '../zookeeper/server/protocol.ts';
import { ancestorsOf } from '../zookeeper/server/tree/path.ts';
import type { ScenarioDocument } from './document.ts';
import type { Scenario, ScriptLine } from './parse-scenario.ts';
import { runsPrograms } from './programs/client-programs.ts';

interface Creation {
  readonly path: string;
  readonly isSequential: boolean;
}

/** Lists the created paths. A sequential znode's path ends in `*`, because the server chooses its number. */
export function createdPaths(lines: readonly ScriptLine[]): string[] {
  return [...new Set(listCreations(lines).map(({ path, isSequential }) => (isSequential ? `${path}*` : path)))];
}

/** Lists the paths that the lines and the given logs create, and those that clients create when they register. */
export function scenarioPaths({ ensemble, clients = [] }: ScenarioDocument, lines: readonly ScriptLine[]): string[] {
  const servers = typeof ensemble?.servers === 'object' ? ensemble.servers : [];
  const logged = servers.flatMap(({ log = [] }) => log.map((zxid) => `/${zxidText(zxid)}`));
  const registered = clients.flatMap(({ name, registers }) =>
    registers === undefined ? [] : withClientName(registers, name),
  );
  return [
    ...new Set([...createdPaths(lines), ...logged, ...registered.flatMap((path) => [...ancestorsOf(path), path])]),
  ];
}

/** Lists the created paths that only look like patterns, such as Kafka's /kafka-acl/Topic/*. */
export function literalPaths(lines: readonly ScriptLine[]): string[] {
  return listCreations(lines).flatMap(({ path, isSequential }) => (!isSequential && isPathPattern(path) ? path : []));
}

/** Lists the names that `as` gives to paths. */
export function pathNamesIn(lines: readonly ScriptLine[]): string[] {
  return [...new Set(lines.flatMap(({ verb, as }) => (verb === 'operation' && as !== undefined ? as : [])))];
}

/** Whether the run starts with an empty tree, and `scenarioPaths` lists all that's added to it. */
export function isTreeScripted(document: ScenarioDocument, lines: readonly ScriptLine[]): boolean {
  return !startsFromData(document) && !lines.some(mayCreateAnyPath);
}

function startsFromData({ ensemble }: ScenarioDocument): boolean {
  return typeof ensemble?.servers === 'object' && ensemble.servers.some(({ data }) => data !== undefined);
}

/** Whether anything in the scenario could create the znode. When in doubt, it's true. */
export function mayCreate({ document, lines }: Scenario, path: string): boolean {
  if (startsFromData(document) || runsPrograms(document)) return true;

  const commands = lines.flatMap((line) => (line.verb === 'workload' ? (line.value.do ?? []) : []));
  const inWorkloads = commands.filter((command) => command.includes('create')).flatMap(listPathsInCommand);
  const patterns = [...scenarioPaths(document, lines), ...inWorkloads].map((each) =>
    each.replaceAll(/\$\{?[\w-]+\}?/g, '*'),
  );
  return patterns.some((pattern) => matchesPath(pattern, path));
}

/** Each ends in `*`, because it may be sequential, or continue after a space. */
function listPathsInCommand(command: string): string[] {
  return (command.match(/\/[^\s"';]*/g) ?? []).map((path) => `${path}*`);
}

/**
 * A workload's paths can depend on its clients and its counter, and a name from `as` on the run, so those aren't
 * listed.
 */
function mayCreateAnyPath(line: ScriptLine): boolean {
  if (line.verb === 'operation') {
    return line.pathNames !== undefined && createdBy(line.operation).some(({ path }) => path.includes('$'));
  }
  return line.verb === 'workload' && (line.value.do ?? []).some((command) => command.includes('create'));
}

function listCreations(lines: readonly ScriptLine[]): Creation[] {
  return lines.flatMap((line) => (line.verb === 'operation' ? createdBy(line.operation) : []));
}

function createdBy(operation: Operation | Submission): Creation[] {
  if (isSequence(operation)) return [];
  if (operation.op === 'multi') return operation.ops.flatMap((each) => createdBy(each));
  if (!('mode' in operation) || !('acl' in operation)) return [];
  return [{ path: operation.path, isSequential: operation.mode.includes('SEQUENTIAL') }];
}

/**
 * Whether the script creates the path, or it exists from the start as a system node. A pattern may match a recipe's
 * znodes.
 */
export function isKnownPath(path: string, created: readonly string[]): boolean {
  if (isPathPattern(path) || path === '/' || path === '/zookeeper' || path.startsWith('/zookeeper/')) return true;
  return created.some(
    (each) =>
      each === path ||
      (each.endsWith('*') && path.startsWith(each.slice(0, -1)) && /^\d{10}$/.test(path.slice(each.length - 1))),
  );
}
