/**
 * Words the sentence that follows "Why?". The run's record gives the cause, and the replays finish it: if they need a
 * fault that the cause doesn't mention, the sentence says what that fault did.
 */

import { causeOf, chainOf, describeCause, type Cause, type CauseKind } from './cause.ts';
import { joinDeeds, type Deed, type NeededFault } from './fault-deeds.ts';
import type { LineFindings } from './history.ts';
import type { LineReplays } from './replays.ts';

/** The causes that only say what hadn't happened or had failed, and so leave the question open. */
const SYMPTOMS: readonly CauseKind[] = [
  'uncommitted',
  'unacked',
  'client-ahead',
  'unapplied',
  'undelivered-event',
  'electing',
  'forming',
  'failed-terms',
  'outsider',
  'connection-lost',
  'unsent',
  'too-early',
];

/** If a line can miss without any fault too, the faults are worth telling only when it misses by more than this. */
const RACE_US_MAX = 100_000;

/** Some of a longer series of faults would only distract from a cause, and the replays' own sentence lists them all. */
const FAULTS_MAX = 3;

/** Returns the sentence as a clause; null if neither the record nor the replays prove a cause. */
export function stateCause(findings: LineFindings, replays: LineReplays): string | null {
  const { outlook, lateUs } = findings;
  const cause = chooseCause(findings, replays);
  const text = describeCause(cause, outlook);

  // A cause that has nothing to say mentions no fault either.
  const chain = chainOf(cause).filter((each) => describeCause(each, outlook) !== null);
  const deeds = listUnmentionedDeeds(findings, replays, chain);
  if (deeds.length === 0) return text;

  const faults = joinDeeds(deeds);
  const last = chain.at(-1);
  if (text === null || last === undefined) return faults;

  // A holdup has two clauses of its own.
  if (last.kind === 'held-up') return `${faults}; ${text}`;

  // A replay shows that the line needed the faults, but not that the cause did, so only a symptom gets them as a reason.
  if (!isSymptom(last)) return `${faults}, and ${text}`;

  // Nobody waits for a process that has exited. It only begins a recovery, unless that recovery can't end.
  const isHeldUp = deeds.some(({ isLasting, isExit }) => isLasting && !(isExit && lateUs !== null));
  if (!isHeldUp) return `${text}, after ${faults}`;
  if (last.kind === 'too-early') return describeCause(cause, outlook, faults);

  return text.includes(' because ') ? `${text}: ${faults}` : `${text}, because ${faults}`;
}

/** Returns the record's cause, or else that the line came too early, unless a fault may have held it up unnoticed. */
function chooseCause(
  { account, outlook, lateUs, hasLastingFault }: LineFindings,
  { isDecided }: LineReplays,
): Cause | null {
  if (describeCause(account.cause, outlook) !== null) return account.cause;

  return lateUs !== null && (isDecided || !hasLastingFault) ? causeOf('too-early', {}) : null;
}

/**
 * Returns what the needed faults did, unless the cause says so. One that's over may only have set the stage, for
 * example by changing who leads, so it's told only if the sentence would otherwise name no fault, or only a server
 * that's down.
 */
function listUnmentionedDeeds(
  { lateUs, deedOf }: LineFindings,
  { needed, areRedundant, shaping, isRace }: LineReplays,
  chain: readonly Cause[],
): Deed[] {
  if (isRace && (lateUs === null || lateUs <= RACE_US_MAX)) return [];
  if (needed.length > FAULTS_MAX && chain.length > 0 && !isSymptom(chain.at(-1))) return [];

  const blamed: readonly number[] = chain.flatMap(({ blames }) => blames);
  const isMentioned = ({ actions }: NeededFault): boolean => actions.some(({ event }) => blamed.includes(event));

  // The other faults would only have done the same.
  if (areRedundant && needed.some(isMentioned)) return [];

  // A line that's wrong anyway can still owe its symptom to one fault.
  const isShaped = needed.length === 0 && shaping.length === 1 && blamed.length === 0 && isSymptom(chain.at(-1));
  const unmentioned = (isShaped ? shaping : needed).filter((fault) => !isMentioned(fault));
  const deeds = unmentioned.flatMap((fault) => deedOf(fault) ?? []);

  const lasting = deeds.filter(({ isLasting }) => isLasting);
  const hasCulprit = blamed.length > 0 || lasting.some(({ isExit }) => !isExit);
  return hasCulprit ? lasting : deeds;
}

function isSymptom(cause: Cause | undefined): boolean {
  return cause !== undefined && SYMPTOMS.includes(cause.kind) && cause.blames.length === 0;
}
