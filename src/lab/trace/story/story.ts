/** Tells what changed in a run of lab 7, and which steps led to its violation. */

import { pluralize } from '../../../base/english.ts';
import { writesIn } from '../payloads.ts';
import type { LabTrace } from '../schema.ts';
import { chooseBriefRemarks } from './brief-remarks.ts';
import { citeEvent, findHelpers } from './citations.ts';
import { changesLog } from './disk-change.ts';
import { explainFailure, type Failure } from './failure.ts';
import { actionsOf, isElection, isFault, momentAt, replayTrace, type History, type Moment } from './history.ts';
import type { StoryLevel, StoryRow, TraceStory } from './rows.ts';
import { tellEvent } from './sentences.ts';

export function tellStory(trace: LabTrace): TraceStory {
  const history = replayTrace(trace);
  const failure = trace.violation === null ? null : explainFailure(history, trace.violation);
  const steps = failure?.steps.map(({ moment }) => moment.number) ?? [];
  const helpers = findHelpers(trace);

  const levelOf = (moment: Moment): StoryLevel => {
    if (steps.includes(moment.number) || failure?.context.has(moment) === true) return 'steps';
    return isMain(history, moment) ? 'main' : 'detail';
  };

  const rowOf = (moment: Moment): StoryRow => ({
    ...tellRow(history, moment, failure, helpers),
    level: levelOf(moment),
  });

  return {
    rows: history.moments.filter((moment) => levelOf(moment) !== 'detail').map(rowOf),
    rowAt: (event) => rowOf(momentAt(history, event)),
    steps,
    opening: failure?.opening.number ?? null,
    verdict: failure?.verdict ?? null,
  };
}

function isMain({ firstApplied }: History, moment: Moment): boolean {
  const { change, disk } = moment;
  if (isFault(moment) || isElection(moment) || changesLog(change) || actionsOf(moment, 'snapshot').length > 0) {
    return true;
  }

  if (actionsOf(moment, 'reply').some(({ command }) => command !== null)) return true;
  if (actionsOf(moment, 'apply').some(({ index }) => firstApplied.get(index)?.moment === moment)) return true;

  // Where no log is recognized, any key may hold it.
  return change.keys.some(({ before, after }) => disk.log === null || writesIn([before, after]).length > 0);
}

function tellRow(
  history: History,
  moment: Moment,
  failure: Failure | null,
  helpers: ReadonlySet<string>,
): Omit<StoryRow, 'level'> {
  const position = failure?.steps.findIndex((step) => step.moment === moment) ?? -1;
  const step = failure?.steps[position];
  const breakdown = failure?.end === moment ? failure.breakdown : undefined;
  const told = tellEvent(history, moment, {
    outcome: breakdown?.outcome ?? null,
    ending: step?.ending,
    disputedIndex: failure?.verdict.index ?? null,
  });

  // A broadcast matters only where it arrives, which has a row of its own.
  const answers = moment.event.actions.filter(
    (action) =>
      action.do === 'reply' || ('to' in action && action.to === moment.arrival?.sender.node && !isElection(moment)),
  );

  const omitted = step === undefined ? failure?.context.get(moment) : undefined;
  const remarks =
    omitted === undefined
      ? [...told.remarks, ...(step?.notes ?? []), ...(step?.details ?? [])]
      : omissionRemarks(omitted);

  const isListed = failure !== null && (step !== undefined || omitted !== undefined);
  return {
    event: moment.number,
    step: step === undefined ? null : position + 1,
    text: told.text,
    remarks,
    briefRemarks: isListed ? chooseBriefRemarks(failure, moment, remarks) : [],
    citation:
      breakdown === undefined ? citeEvent(step?.citesLater ?? moment, helpers, step?.cites) : breakdown.citation,
    messages: [
      ...(moment.arrival === null ? [] : [moment.number]),
      ...answers.flatMap((action) => history.receipts.get(action)?.number ?? []),
    ],
    deleted: [...moment.lost.deleted, ...moment.change.deleted],
  };
}

function omissionRemarks(count: number): string[] {
  return count === 0
    ? []
    : [`The steps leave out ${pluralize(count, 'earlier fault or election', 'earlier faults and elections')}.`];
}
