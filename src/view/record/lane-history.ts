/** Records what the timeline draws: each server's roles, and single moments such as truncations and dropped packets. */
import { faultTraitsOf } from '../../actions/action-effect.ts';
import { notesOf, type EventNote } from '../../actions/note.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { isServer } from '../../ensemble/views.ts';
import { isNarrated } from '../../text/narration/narrate.ts';
import { countUpToEvent } from './binary-search.ts';
import type { FaultSnapshot, RecordedFault } from './fault-spans.ts';

/** elected: won the election, but isn't established yet. */
export type LaneRole = 'down' | 'looking' | 'follower' | 'observer' | 'elected' | 'leader';

/** A server's role from this event on. */
export interface RoleChange {
  readonly event: number;
  readonly at: number;
  readonly node: number;
  readonly role: LaneRole;
  /** The epoch that a leader established; 0 for other roles. */
  readonly epoch: number;
}

export interface LaneMark {
  readonly event: number;
  readonly at: number;
  readonly node: number;
  readonly kind: 'truncate' | 'drop' | 'retransmit' | 'reset';
}

/** `node` is the server whose lane shows the fault; -1 for the fault lane. */
export interface OngoingFault extends Pick<RecordedFault, 'title' | 'detail'> {
  readonly node: number;
}

/** A fault that happens at one moment. `node` is -1 if it has no single target. */
export interface FaultEvent {
  readonly event: number;
  readonly at: number;
  readonly node: number;
  /** A label for the fault, written so that the server's name can be appended to it. */
  readonly label: string;
}

export interface LaneHistory {
  readonly phases: RoleChange[];
  readonly marks: LaneMark[];
  readonly faultEvents: FaultEvent[];
}

export function makeLaneHistory(): LaneHistory {
  return { phases: [], marks: [], faultEvents: [] };
}

export function laneHistoryUpTo({ phases, marks, faultEvents }: LaneHistory, id: number): LaneHistory {
  const cut = <T extends { readonly event: number }>(list: readonly T[]): T[] => list.slice(0, countUpToEvent(list, id));
  return { phases: cut(phases), marks: cut(marks), faultEvents: cut(faultEvents) };
}

const ROLES = { LOOKING: 'looking', FOLLOWING: 'follower', OBSERVING: 'observer', LEADING: 'elected' } as const;
const NODE_DOWN_LABELS = { kill: 'Kill', 'power-loss': 'Power off', exit: 'Exit of', removed: 'Remove' } as const;
/** A process that ends by itself, as after `stop`, leaves no note. */
const EXIT: EventNote = { type: 'node-down', how: 'exit', why: '' };

/** Records the latest event. */
export function recordLaneHistory(history: LaneHistory, ensemble: Ensemble): void {
  const { record } = ensemble.world;
  const { id: event, at, node } = record;
  for (const note of record.isExit ? [...notesOf(record), EXIT] : notesOf(record)) {
    const role = roleAfter(note);
    if (role !== null && isServer(ensemble, node) && history.phases.findLast((phase) => phase.node === node)?.role !== role)
      history.phases.push({ event, at, node, role, epoch: note.type === 'established' ? note.epoch : 0 });
    const mark = markOf(note, ensemble);
    if (mark !== null) history.marks.push({ event, at, ...mark });
    if (note.type === 'node-down') history.faultEvents.push({ event, at, node, label: NODE_DOWN_LABELS[note.how] });
    if (note.type !== 'acted' || !note.applied) continue;
    const { action } = note;
    const label = faultTraitsOf(action)?.timelineLabel ?? null;
    if (label !== null) history.faultEvents.push({ event, at, node: 'node' in action ? action.node : -1, label });
  }
}

function roleAfter(note: EventNote): LaneRole | null {
  if (note.type === 'node-down') return 'down';
  if (note.type === 'node-up') return 'looking';
  if (note.type === 'established') return 'leader';
  return note.type === 'state' ? ROLES[note.state] : null;
}

function markOf(note: EventNote, ensemble: Ensemble): Pick<LaneMark, 'node' | 'kind'> | null {
  const { node } = ensemble.world.record;
  const onServer = (one: number, other: number): number => (isServer(ensemble, one) ? one : other);
  switch (note.type) {
    case 'truncated':
      return { node, kind: 'truncate' };
    case 'packet-dropped':
      return isNarrated(note, 'story') ? { node: onServer(note.receiver, note.sender), kind: 'drop' } : null;
    case 'packet-retransmitted':
      return isNarrated(note, 'story') ? { node: onServer(note.receiver, note.sender), kind: 'retransmit' } : null;
    case 'connection-reset':
      return isNarrated(note, 'story') ? { node: onServer(node, note.other), kind: 'reset' } : null;
    default:
      return null;
  }
}

/**
 * Lists the faults drawn as spans. Down servers show as a role instead, and stalls and held packets, which can end without an action, as
 * marks.
 */
export function ongoingFaults({ active }: FaultSnapshot): OngoingFault[] {
  return active.flatMap(({ kind, server, title, detail }) => {
    if (kind === 'down' || kind === 'off' || kind === 'stalled' || kind === 'held') return [];
    const isLocal = kind === 'paused' || kind === 'disk' || kind === 'clock';
    return [{ title, detail, node: isLocal ? server : -1 }];
  });
}
