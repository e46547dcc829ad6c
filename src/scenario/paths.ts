/** Collects the paths that a script creates, so that a misspelled path is reported before the run. */
import type { Submission } from '../zookeeper/client/items.ts';
import { isSequence } from '../zookeeper/client/sequence.ts';
import type { Operation } from '../zookeeper/server/protocol.ts';
import type { ScriptLine } from './parse-scenario.ts';
import { isPathPattern } from '../actions/path-pattern.ts';

/** Lists the created paths. A sequential znode's path ends in `*`, because the server chooses its number. */
export function createdPaths(lines: readonly ScriptLine[]): string[] {
  const paths = lines.flatMap((line) => (line.verb === 'operation' ? createdBy(line.operation) : []));
  return [...new Set(paths)];
}

/** A workload's paths can depend on its clients and its counter, so they aren't listed. */
export function mayCreateAnyPath(line: ScriptLine): boolean {
  return line.verb === 'workload' && (line.value.do ?? []).some((command) => command.includes('create'));
}

function createdBy(operation: Operation | Submission): string[] {
  if (isSequence(operation)) return [];
  if (operation.op === 'multi') return operation.ops.flatMap((each) => createdBy(each));
  if (!('mode' in operation) || !('acl' in operation)) return [];
  return [operation.mode.includes('SEQUENTIAL') ? `${operation.path}*` : operation.path];
}

/** Whether the script creates the path, or it exists from the start as a system node. A pattern may match a recipe's znodes. */
export function isKnownPath(path: string, created: readonly string[]): boolean {
  if (isPathPattern(path) || path === '/' || path === '/zookeeper' || path.startsWith('/zookeeper/')) return true;
  return created.some(
    (each) => each === path || (each.endsWith('*') && path.startsWith(each.slice(0, -1)) && /^\d{10}$/.test(path.slice(each.length - 1))),
  );
}
