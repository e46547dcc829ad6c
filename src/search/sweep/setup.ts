/** Tells when a sweep's fault has only spoiled a script's setup, which says nothing about what the script tests. */

import { isControlVerb, isFaultVerb } from '../../actions/catalog.ts';
import { parseCondition, type Condition } from '../../scenario/condition.ts';
import type { ScriptLine } from '../../scenario/parse-scenario.ts';
import type { Mishap } from './mishaps.ts';

/** `lines` are the user's own. */
export function spoilsSetup({ line, kind }: Mishap, lines: readonly ScriptLine[], hasPrograms: boolean): boolean {
  const at = lines.indexOf(line);
  return (kind === 'timeout' || kind === 'connection-error') && at !== -1 && at < findSetupEnd(lines, hasPrograms);
}

/** Whether a wait timed out before the script's own first fault, so that the script never got to what it tests. */
export function timesOutBeforeFault({ line, kind }: Mishap, lines: readonly ScriptLine[]): boolean {
  const at = lines.indexOf(line);
  // A measured wait may time out without failing.
  if (kind !== 'timeout' || at === -1 || line.measure !== undefined) return false;

  // A script moves a client to put it where the fault will strike.
  return at < lines.findIndex(({ verb }) => isFaultVerb(verb) && verb !== 'move');
}

/**
 * The setup ends at the first action. With programs, it lasts until the script has started them and tests them, or
 * until its first fault.
 */
function findSetupEnd(lines: readonly ScriptLine[], hasPrograms: boolean): number {
  if (!hasPrograms) return lines.findIndex(({ verb }) => !isControlVerb(verb));
  const firstFault = lines.findIndex(({ verb }) => verb !== 'start' && verb !== 'operation' && !isControlVerb(verb));
  const opening = firstFault === -1 ? lines : lines.slice(0, firstFault);
  const firstTest = opening.findIndex(testsPrograms);
  return firstTest === -1
    ? opening.length
    : Math.max(
        firstTest,
        opening.findLastIndex(({ verb }) => verb === 'start'),
      );
}

/** Conditions that hold once the ensemble is up, whatever the programs do. */
const READY_CONDITIONS: readonly (Condition['is'] | undefined)[] = [
  'serving',
  'leader-elected',
  'state',
  'at-least',
  'client',
  'connected-to',
];

function testsPrograms(line: ScriptLine): boolean {
  if (line.verb === 'until') {
    return [line.value].flat().some((text) => !READY_CONDITIONS.includes(parseCondition(text)?.is));
  }
  return line.verb === 'check' || line.expect !== undefined;
}
