/**
 * Finds servers that keep taking a role and leaving it. With a full disk, that happens every few milliseconds, so it's
 * shown as one state.
 */

import { notesOf, type EventNote } from '../../actions/note.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { findServer } from '../../ensemble/views.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import type { LiveHistory } from './history.ts';

/** A server left its role. */
export interface Departure {
  readonly event: number;
  readonly at: number;
  readonly node: number;
  readonly sid: number;
  readonly name: string;
  readonly note: Extract<EventNote, { readonly type: 'left-role' }>;
  /** Its number in a series of departures, and the time by which the next one must come to continue it. */
  readonly turn: number;
  readonly dueBy: number;
}

export const LOOP_TURNS = 3;
const TURN_MIN_US = 500_000;
const TURN_MAX_US = 5_000_000;
/** A turn may take this many times as long as the one before. */
const TURN_FACTOR = 3;

export function recordDeparture({ departures, faults }: LiveHistory, ensemble: Ensemble): void {
  const { record } = ensemble.world;
  const note = notesOf(record).find((each) => each.type === 'left-role');
  const server = note && findServer(ensemble, record.node);
  if (note === undefined || server === undefined) return;

  const { id: event, at, node } = record;
  const own = departures.get(node) ?? [];
  departures.set(node, own);
  const last = own.at(-1);

  // Departures that each have their own fault don't start a loop.
  const isRepeat =
    last !== undefined &&
    at <= last.dueBy &&
    (last.turn >= LOOP_TURNS || last.event > (faults.actions.at(-1)?.event ?? 0));

  const withinUs = isRepeat ? Math.min(TURN_MAX_US, Math.max(TURN_MIN_US, TURN_FACTOR * (at - last.at))) : TURN_MAX_US;
  own.push({
    event,
    at,
    node,
    sid: server.sid,
    name: server.name,
    note,
    turn: isRepeat ? last.turn + 1 : 1,
    dueBy: at + withinUs,
  });
}

/**
 * The latest departure of each looping server. Those that merely lose their leader come last. Any fault or repair may
 * have ended a loop.
 */
export function currentLoops({ departures, faults: { actions } }: LiveHistory, id: number, time: number): Departure[] {
  const since = actions[countUpToEvent(actions, id) - 1]?.event ?? 0;
  return [...departures.values()]
    .flatMap((own) => own[countUpToEvent(own, id) - 1] ?? [])
    .filter(({ turn, dueBy, event }) => turn >= LOOP_TURNS && time <= dueBy && event > since)
    .sort((a, b) => Number(a.note.why === 'leader-lost') - Number(b.note.why === 'leader-lost'));
}

/** Whether the latest event is part of yet another turn of a loop. */
export function isLoopEvent(live: LiveHistory, { world: { record } }: Ensemble): boolean {
  const notes = notesOf(record);
  if (notes.some(({ type }) => type === 'acted' || type === 'node-down')) return false;
  const isSentTo = (node: number): boolean => {
    const sync = live.syncs.findLast((each) => each.node === node);
    return sync?.sent === record.id || sync?.released === record.id;
  };
  return currentLoops(live, record.id, record.at).some(
    ({ node, sid }) =>
      node === record.node || isSentTo(node) || notes.some((note) => note.type === 'sync-plan' && note.sid === sid),
  );
}
