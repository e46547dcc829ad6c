/** Tells when a sweep's fault has only spoiled a script's setup, which says nothing about what the script tests. */
import { isControlVerb } from '../../actions/catalog.ts';
import type { ScriptLine } from '../../scenario/parse-scenario.ts';
import type { Mishap } from './mishaps.ts';

/** `lines` are the user's own. */
export function spoilsSetup({ line, kind }: Mishap, lines: readonly ScriptLine[], hasPrograms: boolean): boolean {
  const at = lines.indexOf(line);
  return (kind === 'timeout' || kind === 'connection-error') && at !== -1 && at < findSetupEnd(lines, hasPrograms);
}

/** The setup ends at the first action, or with programs at the last `start` before the script's own faults. Returns -1 if there is none. */
function findSetupEnd(lines: readonly ScriptLine[], hasPrograms: boolean): number {
  if (!hasPrograms) return lines.findIndex(({ verb }) => !isControlVerb(verb));
  const firstFault = lines.findIndex(({ verb }) => verb !== 'start' && verb !== 'operation' && !isControlVerb(verb));
  return (firstFault === -1 ? lines : lines.slice(0, firstFault)).findLastIndex(({ verb }) => verb === 'start');
}
