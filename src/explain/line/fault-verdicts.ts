/**
 * Finds the faults that a failed line passes without. A replay shows only what the line finds, so its reasons are never
 * read.
 */

import { joinFirstFew, joinWithAnd } from '../../base/english.ts';
import { nameLine } from '../../base/place.ts';
import { truncateText } from '../../base/text.ts';
import { shortTimeText } from '../../text/time.ts';
import type { FaultAction } from '../../view/live/fault-actions.ts';
import { findFaultlessSeed, openFaultReplayer } from '../replay/needed-faults.ts';
import { isScriptLine, type Origin } from '../replay/replay.ts';
import type { ChangedRun, Doubt, Inquiry, Replayer } from '../replay/replayer.ts';
import { isSamePlace, lineOfSuspect, listIdleFaults, type Suspect } from '../replay/suspects.ts';
import { chainOf } from './cause.ts';
import type { LineFindings } from './history.ts';
import type { LineOutcome } from './line-inquiry.ts';

type Replay = ChangedRun<LineOutcome>;

/** A fault that a replay can leave out. */
export interface Candidate {
  readonly label: string;
  readonly origins: readonly Origin[];
  /** Empty for a line that did nothing, such as a second `kill`. It may take the place of a fault that's left out. */
  readonly actions: readonly FaultAction[];
  readonly isChaos: boolean;
}

export interface FaultVerdicts {
  readonly candidates: readonly Candidate[];
  /** The line passes without any one of these, or else without all of them together. */
  readonly needed: readonly Candidate[];
  /** Whether each of the needed faults would have been enough. */
  readonly areRedundant: boolean;
  /** The line fails without any one of these too, but finds something else. */
  readonly shaping: readonly Candidate[];
  /** Continues "line 9". Null if the replays prove nothing. */
  readonly clause: string | null;
  /** Another seed with which the line fails without any fault. */
  readonly faultlessSeed: string | undefined;
}

export function* findFaultVerdicts(
  inquiry: Inquiry<LineOutcome>,
  findings: LineFindings,
  seed: string,
): Generator<void, FaultVerdicts | Doubt> {
  const replayer = yield* openFaultReplayer(inquiry);
  if (typeof replayer === 'string') return replayer;

  const candidates = listCandidates(replayer, findings);
  const undecided = {
    candidates,
    needed: [],
    areRedundant: false,
    shaping: [],
    clause: null,
    faultlessSeed: undefined,
  };
  if (replayer.log.suspects.length === 0) return undecided;

  const faultless = yield* replayWithout(replayer, candidates);
  if (faultless === 'budget') return faultless;

  const singles = new Map<Candidate, Replay>();
  const shaping: Candidate[] = [];
  for (const candidate of candidates.filter(({ actions }) => actions.length > 0)) {
    const replay: Replay | Doubt = candidates.length === 1 ? faultless : yield* replayWithout(replayer, [candidate]);
    if (replay === 'budget') return replay;
    if (failsOtherwise(replay)) shaping.push(candidate);
    if (passes(replay)) singles.set(candidate, replay);
  }

  const verdict =
    singles.size > 0 ? describeSingles(singles) : yield* findJointVerdict(replayer, candidates, faultless, findings);
  if (typeof verdict === 'string') return verdict;

  const origins = candidates.flatMap((each) => each.origins);
  const faultlessSeed = passes(faultless)
    ? yield* findFaultlessSeed(inquiry, replayer, origins, seed, ({ failsEarlier }) => !failsEarlier)
    : undefined;
  return { ...undecided, ...verdict, areRedundant: singles.size === 0, shaping, faultlessSeed };
}

type Verdict = Pick<FaultVerdicts, 'needed' | 'clause'>;

function describeSingles(singles: ReadonlyMap<Candidate, Replay>): Verdict {
  const needed = [...singles.keys()];
  const labels = needed.map(({ label }) => label);
  const subject = labels.length > 2 ? `any one of ${joinWithAnd(labels)}` : labels.join(' or ');
  return { needed, clause: `passes without ${subject}${describeTiming([...singles.values()])}` };
}

/**
 * Returns the verdict on a line that no single fault decides. If it passes without all of them, this puts back each one
 * that it can.
 */
function* findJointVerdict(
  replayer: Replayer<LineOutcome>,
  candidates: readonly Candidate[],
  faultless: Replay | Doubt,
  { isMeasured, account }: LineFindings,
): Generator<void, Verdict | Doubt> {
  if (typeof faultless === 'string') return faultless;

  const { verdict, found, failsEarlier } = faultless.outcome;
  // A script that has already gone wrong says nothing about this line.
  const hasGoneWrong = failsEarlier && verdict !== 'passes';
  if (verdict === 'unmeasured' || hasGoneWrong) return { needed: [], clause: null };

  if (verdict !== 'passes') {
    const without = faultless.hasFaults ? joinFirstFew(candidates.map(({ label }) => label)) : 'any fault';
    const subject = `without ${without}${describeTiming([faultless])}`;
    if (verdict === 'fails-otherwise') {
      return { needed: [], clause: `fails differently ${subject} (it finds "${truncateText(found ?? '', 80)}")` };
    }

    // The faults may account for most of a figure, even if it's too high without them.
    if (isMeasured) return { needed: [], clause: `also fails ${subject} (${found?.replace(/;.*/, '')})` };

    // A cause that rests on one of these faults can't be why the line fails without them.
    const blamed: readonly number[] = chainOf(account.cause).flatMap(({ blames }) => blames);
    const isBlamed = candidates.some(({ actions }) => actions.some(({ event }) => blamed.includes(event)));
    return { needed: [], clause: `also fails ${subject}${isBlamed ? ', but for another reason' : ''}` };
  }

  let [needed, proof] = [candidates, faultless];
  for (const candidate of candidates) {
    const others = needed.filter((each) => each !== candidate);
    if (others.length < 2) break;

    const replay = yield* replayWithout(replayer, others);
    if (replay === 'budget') return replay;

    if (passes(replay)) [needed, proof] = [others, replay];
  }

  const subject = joinWithAnd(needed.map(({ label }) => label));
  return { needed, clause: `passes without ${subject} together${describeTiming([proof])}` };
}

function listCandidates({ log }: Replayer<LineOutcome>, { place }: LineFindings): Candidate[] {
  const faults = log.suspects.map((suspect) => ({
    label: labelOf(suspect),
    origins: suspect.origins,
    actions: suspect.actions,
    isChaos: suspect.isChaos,
  }));

  const idle = listIdleFaults(log)
    .filter(isScriptLine)
    .filter((line) => !isSamePlace(line.place, place) && !faults.some(({ origins }) => origins.includes(line)));
  return [
    ...faults,
    ...idle.map((line) => ({
      label: `${nameLine(line.place)} (${line.verb})`,
      origins: [line],
      actions: [],
      isChaos: false,
    })),
  ];
}

function labelOf(suspect: Suspect): string {
  const line = lineOfSuspect(suspect);
  const [{ isClick, text, at }] = suspect.actions;
  return line === undefined || isClick
    ? `"${line?.text ?? text}" at ${shortTimeText(at)}`
    : `${nameLine(line.place)} (${line.verb})`;
}

function replayWithout({ replay }: Replayer<LineOutcome>, some: readonly Candidate[]): Generator<void, Replay | Doubt> {
  return replay({ without: some.flatMap(({ origins }) => origins) });
}

function passes(replay: Replay | Doubt): replay is Replay & { readonly outcome: { readonly verdict: 'passes' } } {
  return typeof replay !== 'string' && replay.outcome.verdict === 'passes';
}

function failsOtherwise(replay: Replay | Doubt): boolean {
  return typeof replay !== 'string' && replay.outcome.verdict === 'fails-otherwise' && !replay.outcome.failsEarlier;
}

/** What the replays kept that deleting the lines wouldn't. */
function describeTiming(replays: readonly Replay[]): string {
  if (replays.some(({ isRetimed }) => isRetimed)) return ', if the other lines keep their timing';
  return replays.some(({ outcome }) => outcome.isExtended) ? ', in a run of the same length' : '';
}
