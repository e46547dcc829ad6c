/**
 * Walks from an event back through its causes, to a user's action, the script, a fault, or a timer. The trace links
 * each event to an earlier one, but at a timer that's only the last thing that the thread did, so the walk needs other
 * evidence there.
 */

import type { EventNote } from '../../actions/note.ts';
import type { TraceEvent } from '../../actions/trace-event.ts';
import { kindOf, type ThreadId } from '../../base/step.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { threadNameOf } from '../../ensemble/thread-names.ts';
import { markImpossibleOnTcp } from '../../text/narration/ensemble.ts';
import { isNarrated, describeNote } from '../../text/narration/narrate.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import {
  causalStep,
  faultStepsWithCatches,
  type CausalStep,
  type CauseEvidence,
  type RecordedRun,
} from './evidence.ts';
import { proveTimeout } from './proofs.ts';
import { expiryInEvent, explainExpiry } from './session-expiry.ts';

export interface RunHistory extends RecordedRun {
  /** Returns an event with all of its notes. */
  readonly eventAt: (id: number) => TraceEvent | undefined;
}

/**
 * What started a chain of causes. person: a user's action in the web UI. client: a real client, outside the simulation.
 * connection: a connection that broke. timer: a routine timer, such as a heartbeat's. timeout: a timer that found
 * something wrong. earlier: a long series of events.
 */
export type ChainOrigin = 'script' | 'person' | 'client' | 'connection' | 'timer' | 'timeout' | 'earlier';

export interface CausalChain {
  /** The event and its causes, newest first. */
  readonly events: readonly TraceEvent[];
  /** If the oldest of them is a timeout, the steps that explain it, oldest first. */
  readonly reasons: readonly CausalStep[];
  readonly origin: ChainOrigin;
}

interface WalkOptions {
  /** Returns the cause of an event that came from outside the simulation; 0 for none. */
  readonly outsideCause?: (event: TraceEvent) => number;
  readonly eventsMax?: number;
}

/** Types of notes that accompany many events and explain nothing. */
const ROUTINE_NOTE_TYPES: ReadonlySet<string> = new Set(['session-touched', 'digest', 'serving']);
const BATCHING_THREADS: readonly string[] = ['SyncThread', 'CommitIntake'];

export function walkCauses(
  history: RunHistory,
  id: number,
  names: NameLookup,
  { outsideCause, eventsMax = 300 }: WalkOptions = {},
): CausalChain {
  const { ensemble, evidence } = history;
  const events: TraceEvent[] = [];
  for (let event = history.eventAt(id); event !== undefined && events.length < eventsMax;) {
    events.push(event);
    const expiry = expiryInEvent(ensemble, event, evidence);
    if (expiry?.event === event.id) {
      return { events, reasons: explainExpiry(ensemble, expiry, evidence, names).steps, origin: 'timeout' };
    }

    const faults = proveTimeout(evidence, event.id);
    if (faults !== null && faults.length > 0) {
      return { events, reasons: faultStepsWithCatches(evidence, faults, event.id, names), origin: 'timeout' };
    }

    const cause = expiry?.event ?? (directCause(evidence, event) || (outsideCause?.(event) ?? 0));
    if (cause === 0) return { events, reasons: [], origin: faults === null ? classifyOrigin(event) : 'timeout' };

    event = history.eventAt(cause);
  }
  return { events, reasons: [], origin: 'earlier' };
}

/** Whether the thread's timer only ends a batch of the work that it was given. */
export function isBatching(thread: ThreadId): boolean {
  return BATCHING_THREADS.includes(threadNameOf(kindOf(thread)));
}

/** Returns the event that caused this one; 0 for none. */
function directCause(
  { disconnects }: CauseEvidence,
  { id, node, thread, input, effect, cause, notes }: TraceEvent,
): number {
  // A client's thread also takes calls while it waits to reconnect, but those aren't why it reconnects.
  if (notes.some(({ type }) => type === 'client-dials' || type === 'client-expired') && input?.type === 'timeout') {
    return disconnects.findLast((each) => each.node === node && each.event < id)?.event ?? 0;
  }
  // Whether the timer was set by the thread's previous event (for an election, a retry, or a batch), which then counts
  // as its cause.
  const isFollowUp =
    isBatching(thread) ||
    effect?.type === 'connect' ||
    notes.some(({ type }) => type === 'elected' || type === 'notification-timeout');
  return input?.type !== 'timeout' || isFollowUp ? cause : 0;
}

function classifyOrigin({ actor, input, notes }: TraceEvent): ChainOrigin {
  if (actor === 'driver') return 'script';
  if (actor === 'input') return input?.type.startsWith('tcp-') === true ? 'client' : 'person';
  if (input?.type === 'closed') return 'connection';
  if (input?.type !== 'timeout') return 'earlier';

  // A leader's tick only notices a reason to step down.
  return notes.some(({ type }) => type === 'left-role') ? 'timeout' : 'timer';
}

/** Describes a chain, oldest first and without the event that it explains. */
export function causalSteps({ events, reasons }: CausalChain, namesAt: (node: number) => NameLookup): CausalStep[] {
  const isReason = (note: EventNote): boolean =>
    isNarrated(note, note.type === 'acted' ? 'story' : 'detail') && !ROUTINE_NOTE_TYPES.has(note.type);
  const steps = events.slice(1).flatMap(({ id: event, at, node, notes }) => {
    const said = notes.filter(isReason);
    return said.length === 0 ? [] : [causalStep({ event, at, node, notes: said }, namesAt(node))];
  });
  return [...reasons, ...steps.reverse()];
}

/**
 * Returns the actions up to event `id` that a TCP network cannot cause: losing or duplicating a single message within a
 * connection.
 */
export function networkAnomaliesUpTo({ entries }: CauseEvidence, id: number, names: NameLookup): CausalStep[] {
  return entries
    .slice(0, countUpToEvent(entries, id))
    .flatMap(({ event, at, notes }) =>
      notes
        .filter(isNetworkAnomaly)
        .map((note) => ({ event, at, subject: '', text: markImpossibleOnTcp(describeNote(note, names)) })),
    );
}

function isNetworkAnomaly(note: EventNote): boolean {
  if (note.type !== 'acted' || !note.applied) return false;
  const { action } = note;
  if (action.type !== 'packet' && action.type !== 'packets' && action.type !== 'message-rule') return false;
  return action.action === 'drop' || action.action === 'duplicate';
}
