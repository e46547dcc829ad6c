/**
 * Follows what each line of a script does, for experiments, sweeps, explanations, the editor's margin, and the
 * narration.
 */

import { isControlVerb } from '../actions/catalog.ts';
import { notesOf, type EventNote } from '../actions/note.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import type { EventRecord } from '../kernel/world.ts';
import { endingOf } from '../measurements/requests.ts';
import { parseCondition } from '../scenario/condition.ts';
import type { ScriptLine } from '../scenario/parse-scenario.ts';
import { describeOutput, describeResult } from '../text/narration/operations.ts';
import { isSequence } from '../zookeeper/client/sequence.ts';
import { endsWait } from './conditions/stale-beliefs.ts';
import { scriptStateOf } from './driver.ts';

/**
 * waiting: the line hasn't ended. rejected: its request failed. unknown: its request was sent, but got no answer.
 * already-true: it waited for something that held before. no-effect: its action changed nothing.
 */
export type LineStatus = 'done' | 'waiting' | 'timed-out' | 'rejected' | 'unknown' | 'already-true' | 'no-effect';

export type ReplyNote = Extract<EventNote, { readonly type: 'client-returned' | 'client-sequence-done' }>;

export interface LineProgress {
  readonly status: LineStatus;
  /** Virtual times of the line's first and latest steps, in microseconds. */
  readonly startedAt: number;
  readonly at: number;
  /** The event of its latest step. */
  readonly event: number;
  /** Null until the line's request has returned. */
  readonly reply: ReplyNote | null;
}

export interface LineObserver {
  readonly onEvent: (ensemble: Ensemble) => void;
  /**
   * Has the lines that the script has reached. Each turn of a `repeat`, and each member of a group, is a line of its
   * own.
   */
  readonly progress: ReadonlyMap<ScriptLine, LineProgress>;
  /** The line that made each call. */
  readonly calls: ReadonlyMap<number, ScriptLine>;
}

/** What a line did: a step of the script, one of its actions, or the reply that ends its call. */
type LineNote = Extract<EventNote, { readonly type: 'script' | 'acted' }> | ReplyNote;

/**
 * Returns a function that must see every event. It passes on the notes that belong to a line, and fills `calls` with
 * the line that made each call.
 */
export function followLines(
  lines: readonly ScriptLine[],
  onNote: (line: ScriptLine, note: LineNote, record: EventRecord) => void,
  calls = new Map<number, ScriptLine>(),
): (record: EventRecord) => void {
  let current: ScriptLine | undefined;
  return (record) => {
    for (const note of notesOf(record)) {
      if (note.type === 'script') {
        const line = lines[note.line];
        if (note.what === 'entered' || note.what === 'done') current = line;
        if (line !== undefined) onNote(line, note, record);
      } else if (
        note.type === 'acted' &&
        record.actor === 'driver' &&
        note.isEnding !== true &&
        current !== undefined
      ) {
        if (note.action.type === 'invoke') calls.set(note.action.call, current);
        onNote(current, note, record);
      } else if (note.type === 'client-returned' || note.type === 'client-sequence-done') {
        const line = calls.get(note.call);
        if (line?.verb === 'operation' && isSequence(line.operation) === (note.type === 'client-sequence-done')) {
          onNote(line, note, record);
        }
      }
    }
  };
}

export function makeLineObserver(lines: readonly ScriptLine[]): LineObserver {
  const progress = new Map<ScriptLine, LineProgress>();
  const calls = new Map<number, ScriptLine>();
  let observed: Ensemble;
  const advance = (
    line: ScriptLine,
    from: LineStatus,
    change: Pick<LineProgress, 'status' | 'at'> & Partial<LineProgress>,
  ): void => {
    const before = progress.get(line);
    if (before?.status === from) progress.set(line, { ...before, ...change, event: observed.world.events });
  };

  const onNote = (line: ScriptLine, note: LineNote): void => {
    const { now: at, events: event } = observed.world;
    if (note.type === 'script') {
      if (note.what === 'entered') {
        progress.set(line, { status: statusOnEntry(observed, line), startedAt: at, at, event, reply: null });
      } else if (note.what === 'timed-out') advance(line, 'waiting', { status: 'timed-out', at });
      else if (note.what === 'reached' && line.verb === 'until') advance(line, 'waiting', { status: 'done', at });
    } else if (note.type !== 'acted') {
      advance(line, 'waiting', { status: REPLY_STATUS[endingOf(note, true).outcome], at, reply: note });
    } else if (note.applied && note.action.type !== 'invoke') advance(line, 'no-effect', { status: 'done', at });
  };

  const follow = followLines(lines, onNote, calls);
  return {
    progress,
    calls,
    onEvent: (ensemble) => {
      observed = ensemble;
      follow(ensemble.world.record);
    },
  };
}

export function describeReply(reply: ReplyNote): string {
  return reply.type === 'client-returned'
    ? describeResult(reply.error, reply.result)
    : describeOutput(reply.error, reply.output);
}

const REPLY_STATUS = { confirmed: 'done', failed: 'rejected', unknown: 'unknown' } as const;

function statusOnEntry(ensemble: Ensemble, line: ScriptLine): LineStatus {
  if (line.verb === 'operation') return 'waiting';
  if (line.verb !== 'until') return isControlVerb(line.verb) ? 'done' : 'no-effect';
  const condition = parseCondition(line.value);
  return condition !== null && endsWait(ensemble, condition, scriptStateOf(ensemble.world))
    ? 'already-true'
    : 'waiting';
}
