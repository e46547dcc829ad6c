/** Tells when a sweep's fault has only spoiled a script's setup, which says nothing about what the script tests. */
import { isControlVerb } from '../../actions/catalog.ts';
import type { ScriptLine } from '../../scenario/parse-scenario.ts';
import type { Mishap } from './mishaps.ts';

/**
 * `lines` are the user's own. Any script's setup is the waits before its first action. Programs also rely on the requests before the script's
 * first fault, and on the waits before they start.
 */
export function spoilsSetup({ line, kind }: Mishap, lines: readonly ScriptLine[], hasPrograms: boolean): boolean {
  const at = lines.indexOf(line);
  if (kind === 'timeout' && at < lines.findIndex(({ verb }) => !isControlVerb(verb))) return true;
  if (!hasPrograms) return false;
  const firstFault = lines.findIndex(({ verb }) => verb !== 'start' && verb !== 'operation' && !isControlVerb(verb));
  const opening = firstFault === -1 ? lines : lines.slice(0, firstFault);
  if (kind === 'connection-error') return at < opening.length;
  return kind === 'timeout' && at < opening.findLastIndex(({ verb }) => verb === 'start');
}
