/** What has happened since a lesson's step began, as far as the step's conditions ask about it. */

import { notesOf } from '../../actions/note.ts';
import { resolveNodes } from '../../actions/server-ref.ts';
import { parseDuration } from '../../base/duration.ts';
import { pluralize } from '../../base/english.ts';
import { judgeHistory } from '../../measurements/client-history.ts';
import type { ManualAction } from '../../scenario/click.ts';
import type { LessonBeat } from '../../scenario/lesson/beat-schema.ts';
import { listLessonAnswers, toScriptLineList } from '../../scenario/lesson/beats.ts';
import { listGoals, listLosses, type DescribedCondition } from '../../scenario/lesson/challenge.ts';
import {
  parseStepConditions,
  type PastCondition,
  type Receipt,
  type StepCondition,
} from '../../scenario/lesson/step-condition.ts';
import { isMomentary } from '../../scenario/run-condition.ts';
import { errorOf } from '../../zookeeper/client/sequence.ts';
import type { ErrorCode } from '../../zookeeper/server/protocol.ts';
import { runConditionHolds, type RunContext } from '../conditions/run-conditions.ts';
import { znodesConditionHolds } from './compare-znodes.ts';
import { drawnHistory } from './drawn-history.ts';
import { isReceipt } from './receipts.ts';

/** Why a challenge can no longer be solved. */
export interface Loss {
  readonly why: string;
  /** The last action before this event is the one to undo. */
  readonly event: number;
  /** The run in which the answer fails the test `name`. It leaves the reader's run after `event`. */
  readonly replay?: {
    readonly name: string;
    readonly event: number;
    readonly clicks: readonly ManualAction[];
    readonly until: number;
  };
}

/** A client, and its latest result since it was last given a command. */
export interface LastCommand {
  readonly node: number;
  readonly error: ErrorCode;
}

export interface StepHistory {
  readonly beat: LessonBeat;
  readonly goals: readonly DescribedCondition[];
  readonly losses: readonly DescribedCondition[];
  /** The event at which the step began. */
  readonly from: number;
  /** The event after which the history in its figure begins. */
  readonly drawnFrom: number;
  /** The step's conditions, by their text. */
  readonly conditions: ReadonlyMap<string, readonly StepCondition[]>;
  readonly watched: readonly PastCondition[];
  /** Virtual time at which the step began, in microseconds. */
  readonly startedAt: number;
  /** Keys of the watched conditions that have held. */
  readonly seen: Set<string>;
  /** Virtual time since which the goal has held without a break; null while it doesn't hold. */
  heldSince: number | null;
  loss: Loss | null;
  /** How many actions have changed something, apart from clients' commands. */
  moves: number;
  /** One for each client that has been given a command, most recent first. */
  lastCommands: readonly LastCommand[];
}

export function beginStepHistory(beat: LessonBeat, context: RunContext, drawnFrom: number): StepHistory {
  const [goals, losses] = [listGoals(beat), listLosses(beat)];
  const texts = [
    beat.until,
    ...[...goals, ...losses, ...listLessonAnswers(beat)].map(({ when }) => when),
    ...toScriptLineList(beat.do).map((line) => line['until']),
  ];

  const conditions = new Map(
    texts.flatMap((text) => {
      const parsed = typeof text === 'string' && parseDuration(text) === null ? parseStepConditions(text) : null;
      return parsed === null ? [] : [[String(text), parsed] as const];
    }),
  );

  const watched = [...conditions.values()].flat().filter((each) => each.is === 'past');
  const { now, events } = context.ensemble.world;
  const history = { beat, goals, losses, conditions, watched, from: events, drawnFrom, startedAt: now };
  const progress = { seen: new Set<string>(), heldSince: null, loss: null, moves: 0, lastCommands: [] };
  return observeState({ ...history, ...progress }, context, false);
}

/** Call this after each event of the step. */
export function observeStepEvent(history: StepHistory, context: RunContext): void {
  const { record } = context.ensemble.world;
  for (const note of notesOf(record)) {
    if (note.type === 'client-returned') {
      history.lastCommands = history.lastCommands.map((last) =>
        last.node === record.node ? { ...last, error: errorOf(note) } : last,
      );
    }
    if (note.type !== 'acted') continue;
    const { action } = note;
    if (action.type === 'invoke') {
      history.lastCommands = [
        { node: action.node, error: 'OK' },
        ...history.lastCommands.filter(({ node }) => node !== action.node),
      ];
    } else if (note.applied) history.moves++;
  }

  observeState(history, context, true);
  const { moves = Infinity } = history.beat;
  if (history.moves <= moves) return;

  // Undoing only the last move would leave the reader with none.
  history.loss ??= {
    why: `You only have ${pluralize(moves, 'move')}, so plan them before you begin.`,
    event: history.from,
  };

  history.heldSince = null;
}

/** The event before the step's start isn't part of it, so only the state that it left counts. */
function observeState(history: StepHistory, context: RunContext, isOwnEvent: boolean): StepHistory {
  const { goals, losses, watched, seen } = history;
  for (const { key, what, after = [] } of watched) {
    if (seen.has(key) || (!isOwnEvent && (what.is === 'got' || isMomentary(what)))) continue;
    if (!after.every((part) => partHolds(history, context, part))) continue;
    if (what.is === 'got' ? hasReceived(context, what) : runConditionHolds(context, what)) seen.add(key);
  }

  const holds = ({ when }: DescribedCondition): boolean => stepConditionHolds(history, context, when);
  const lost = history.loss === null ? losses.find(holds) : undefined;
  if (lost !== undefined) history.loss = { why: lost.text, event: context.ensemble.world.events };
  const isMet = history.loss === null && goals.every(holds);
  history.heldSince = isMet ? (history.heldSince ?? context.ensemble.world.now) : null;
  return history;
}

/** `text` must be one of the step's own conditions. */
export function stepConditionHolds(history: StepHistory, context: RunContext, text: string): boolean {
  return history.conditions.get(text)?.every((part) => partHolds(history, context, part)) === true;
}

export function partHolds({ seen, drawnFrom }: StepHistory, context: RunContext, part: StepCondition): boolean {
  if (part.is === 'verdict') return judgeHistory(drawnHistory(context, drawnFrom)) === part.verdict;
  if (part.is === 'znodes') return znodesConditionHolds(context, part);
  if (part.is === 'not') return !runConditionHolds(context, part.what);
  return part.is === 'past' ? seen.has(part.key) !== part.not : runConditionHolds(context, part);
}

function hasReceived({ ensemble, bound }: RunContext, receipt: Receipt): boolean {
  const { record } = ensemble.world;
  return (
    notesOf(record).some((note) => isReceipt(note, receipt)) &&
    resolveNodes(ensemble, receipt.client, bound, 'all').includes(record.node)
  );
}
