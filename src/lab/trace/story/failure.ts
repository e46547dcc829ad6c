/** Chooses the steps that lead to a trace's violation, and the faults and elections to show between them. */

import { partitionsAfter, separates } from '../partitions.ts';
import type { LabTrace } from '../schema.ts';
import { explainConflict } from './conflict.ts';
import { changesDisk } from './disk-change.ts';
import { explainTwoLeaders } from './elections.ts';
import { stepAt, type Findings, type Step } from './findings.ts';
import { isElection, isFault, isReceipt, isRestart, momentAt, pastOf, type History, type Moment } from './history.ts';
import { explainNoProgress } from './no-progress.ts';
import { explainOneServer } from './one-server.ts';
import type { Verdict } from './rows.ts';
import { explainWrongReply } from './wrong-reply.ts';

export interface Failure extends Pick<Findings, 'end' | 'breakdown'> {
  /** In order, with one step for each event. */
  readonly steps: readonly Step[];
  /** The faults and elections around the steps, each with the number of others that are left out before it. */
  readonly context: ReadonlyMap<Moment, number>;
  readonly opening: Moment;
  readonly verdict: Verdict;
}

type Violation = NonNullable<LabTrace['violation']>;

const ANALYSES = new Map([
  ['election safety', explainTwoLeaders],
  ['state machine safety', explainConflict],
  ['linearizability', explainWrongReply],
]);

const STEPS_MAX = 20;
const RECOVERIES_MAX = 3;
const CONTEXT_MAX = 16;

export function explainFailure(history: History, violation: Violation): Failure {
  const findings = analyze(history, violation);
  const { end } = findings;
  const found = [...stepAt(end), ...findings.steps].filter(({ moment }) => moment.number <= end.number);
  const ranked = [...stepAt(end), ...found.filter(({ isDanger }) => isDanger === true), ...found];
  const chosen = [...new Set(ranked.map(({ moment }) => moment))].slice(0, STEPS_MAX);

  const moments = [...new Set([...chosen, ...findLostState(history, chosen)])].sort((a, b) => a.number - b.number);
  const steps = moments.map((moment) =>
    mergeSteps(
      moment,
      found.filter((step) => step.moment === moment),
    ),
  );

  const [text = '', ...output] = violation.text.split('\n');
  return {
    ...findings,
    steps,
    context: findContext(history, moments, end),
    opening: steps.find(({ isDanger }) => isDanger === true)?.moment ?? end,
    verdict: { text, output, rule: violation.rule, index: null, ...findings.verdict },
  };
}

/** Of the trace's own steps, only the last is used, so a trace that an older version saved is told like a new one. */
function analyze(history: History, { rule, text, steps, lacksLeader }: Violation): Findings {
  if (rule === 'message limit') return explainNoProgress(history, true, false);
  if (rule === 'liveness') return explainNoProgress(history, false, lacksLeader === true);

  const end = momentAt(history, steps.at(-1) ?? history.moments.length);
  return ANALYSES.get(rule)?.(history, end) ?? explainOneServer(history, end, rule, text);
}

function mergeSteps(moment: Moment, steps: readonly Step[]): Step {
  const leading = steps.find(({ isDanger }) => isDanger === true) ?? steps.find(({ cites }) => cites !== undefined);
  const notes = [...new Set(steps.flatMap((step) => step.notes))];
  const details = [...new Set(steps.flatMap((step) => step.details ?? []))].filter((detail) => !notes.includes(detail));
  return {
    ...leading,
    moment,
    notes,
    details,
    isRoutine: steps.length > 0 && steps.every(({ isRoutine }) => isRoutine === true),
  };
}

/**
 * Finds where the steps' servers may have forgotten something: a restart, the write that its crash prevented, or a
 * counter that went back.
 */
function findLostState(history: History, chosen: readonly Moment[]): Moment[] {
  const first = Math.min(...chosen.map(({ number }) => number));
  const pasts = chosen.map((moment) => pastOf(history, moment.node, moment).filter(({ number }) => number >= first));
  const restarts = [...new Set(pasts.flatMap((past) => past.findLast(isRestart) ?? []))].slice(0, RECOVERIES_MAX);

  const isCutShort = ({ prevented, next }: Moment): boolean =>
    next?.event.type === 'crash' && (changesDisk(prevented) || (next.next !== null && changesDisk(next.next.lost)));
  const goesBack = ({ change }: Moment): boolean =>
    change.keys.some(
      ({ before, after }) => typeof before === 'number' && typeof after === 'number' && after > 0 && after < before,
    );

  const latest = (isWanted: (moment: Moment) => boolean): Moment[] =>
    [...new Set(pasts.flatMap((past) => past.findLast(isWanted) ?? []))].slice(0, 2);
  return [...restarts, ...latest(isCutShort), ...latest(goesBack)];
}

/**
 * A script can hold messages behind a partition and deliver them itself. Such a partition would only contradict the
 * steps.
 */
function findStandingPartitions(history: History, steps: readonly Moment[], first: Moment): Moment[] {
  const { events } = history.trace;
  const crossed = steps
    .filter(isReceipt)
    .filter(({ arrival }) => !arrival.isDuplicate)
    .flatMap(({ number, node, arrival: { sender } }) =>
      partitionsAfter(events, number).filter(
        (each) => each.event < sender.number && separates(each, node, sender.node),
      ),
    );
  return partitionsAfter(events, first.number)
    .filter(({ event }) => !crossed.some((each) => each.event === event))
    .map(({ event }) => momentAt(history, event));
}

function findContext(history: History, steps: readonly Moment[], end: Moment): Map<Moment, number> {
  const { moments } = history;
  const [first = end] = steps;
  const before = moments.slice(0, first.number);
  const standing = [
    before.findLast(isElection),
    ...findStandingPartitions(history, steps, first),
    ...before.filter(({ event, next }) => event.type === 'crash' && (next === null || next.number >= first.number)),
  ];

  const between = moments
    .slice(first.number, end.number)
    .filter((moment) => (isFault(moment) || isElection(moment)) && !steps.includes(moment));
  const omitted = between.splice(CONTEXT_MAX / 2, between.length - CONTEXT_MAX).length;

  const shown = [...standing.filter((moment) => moment !== undefined), ...between];
  return new Map(shown.map((moment) => [moment, moment === between[CONTEXT_MAX / 2] ? omitted : 0]));
}
