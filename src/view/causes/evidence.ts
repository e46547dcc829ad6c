/** What a run must remember so that its events can be explained later. */

import { notesOf, type EventNote } from '../../actions/note.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import type { Trace } from '../../ensemble/trace.ts';
import type { CaughtNote } from '../../kernel/network-note.ts';
import type { LinkChange } from '../../text/narration/cut-links.ts';
import { describeNoteAt } from '../../text/narration/event-lines.ts';
import { narratedNotes, needsSubject } from '../../text/narration/narrate.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import { findRuleOnset, recordFaultSnapshot, type FaultSnapshot } from '../record/fault-spans.ts';
import { recordSessionContacts, type SessionContact } from '../record/session-contacts.ts';
import { recordTimeout, type Timeout } from './timeouts.ts';

export interface CausalStep {
  readonly event: number;
  readonly at: number;
  readonly subject: string;
  readonly text: string;
  /** Whether the step decided the outcome without sending anything, as a fault that blocks a message does. */
  readonly isDecisive?: boolean;
  /** Set for a cut or a mend, which can share a line with others. */
  readonly link?: LinkChange;
}

/** An event, with those of its notes that are narrated. */
export interface EvidenceEntry {
  readonly event: number;
  readonly at: number;
  readonly node: number;
  readonly notes: readonly EventNote[];
}

export interface Catch {
  readonly event: number;
  readonly at: number;
  readonly node: number;
  readonly note: CaughtNote;
}

/** An `EventLog` has these fields too. Every list is in event order. */
export interface CauseEvidence {
  readonly entries: EvidenceEntry[];
  /** Servers' contacts with sessions. */
  readonly hearings: SessionContact[];
  readonly faultSnapshots: FaultSnapshot[];
  /** The events after which a client was without a connection. */
  readonly disconnects: { readonly event: number; readonly node: number }[];
  /** The notes about elections, lost roles, and failed disks, whether or not they're narrated. */
  readonly details: EvidenceEntry[];
  /** The packets that faults have held, delayed, dropped, or duplicated. */
  readonly catches: Catch[];
  readonly timeouts: Timeout[];
}

/** A run's past. */
export interface RecordedRun {
  readonly trace: Trace;
  readonly evidence: CauseEvidence;
  /** The state just before the event that's being explained, or a later one. */
  readonly ensemble: Ensemble;
}

const DETAIL_NOTES: ReadonlySet<EventNote['type']> = new Set([
  'left-role',
  'handler-closed',
  'disk-failed',
  'vote-adopted',
  'elected',
  'established',
]);

export function makeCauseEvidence(): CauseEvidence {
  return { entries: [], hearings: [], faultSnapshots: [], disconnects: [], details: [], catches: [], timeouts: [] };
}

/** Records the latest event, for callers that don't keep an `EventLog`. */
export function recordCauseEvidence(evidence: CauseEvidence, ensemble: Ensemble): void {
  const { id: event, at, node } = ensemble.world.record;
  recordConnectivity(evidence, ensemble);
  const notes = narratedNotes(ensemble, 'story');
  if (notes.length > 0) evidence.entries.push({ event, at, node, notes });
}

/** Records who could reach whom in the latest event. */
export function recordConnectivity(evidence: CauseEvidence, ensemble: Ensemble): void {
  const { hearings, faultSnapshots, disconnects, details, catches } = evidence;
  const { record } = ensemble.world;
  recordSessionContacts(hearings, ensemble);
  recordFaultSnapshot(faultSnapshots, ensemble);
  if (notesOf(record).some(isDisconnect)) disconnects.push({ event: record.id, node: record.node });

  if (notesOf(record).some(isDetail)) {
    details.push({ event: record.id, at: record.at, node: record.node, notes: notesOf(record).filter(isDetail) });
  }

  for (const note of notesOf(record)) {
    if (note.type === 'packet-caught') catches.push({ event: record.id, at: record.at, node: record.node, note });
  }

  recordTimeout(evidence, ensemble);
}

function isDetail({ type }: EventNote): boolean {
  return DETAIL_NOTES.has(type);
}

export function timeoutAt({ timeouts }: CauseEvidence, event: number): Timeout | undefined {
  const timeout = timeouts[countUpToEvent(timeouts, event) - 1];
  return timeout?.event === event ? timeout : undefined;
}

function isDisconnect(note: EventNote): boolean {
  return note.type === 'client-attempt-failed' || (note.type === 'client-state' && note.state === 'CONNECTING');
}

/** A restart's own note already says that its process ends and starts. */
export function withoutEchoes(notes: readonly EventNote[]): readonly EventNote[] {
  return notes.some(isRestart) ? notes.filter(({ type }) => type !== 'node-down' && type !== 'node-up') : notes;
}

export function isRestart(note: EventNote): boolean {
  return note.type === 'acted' && note.action.type === 'restart';
}

/** Describes some notes of an event as one step. */
export function causalStep({ event, at, node, notes: all }: EvidenceEntry, names: NameLookup): CausalStep {
  const notes = withoutEchoes(all);
  const [first] = notes;
  const subject = node === -1 || first === undefined || !needsSubject(first) ? '' : names.node(node);
  return {
    event,
    at,
    subject,
    text: [...new Set(notes.map((note) => describeNoteAt(note, names.node(node), names)))].join('; '),
  };
}

/** Describes the events of faults as decisive steps. */
export function faultSteps({ entries }: CauseEvidence, faults: readonly number[], names: NameLookup): CausalStep[] {
  return [...new Set(faults)]
    .sort((a, b) => a - b)
    .flatMap((event) => {
      const entry = entries[countUpToEvent(entries, event) - 1];
      return entry?.event === event ? [{ ...causalStep(entry, names), isDecisive: true }] : [];
    });
}

/** Like `faultSteps`, but adds the first packet that each `hold` or `delay` among them caught before event `until`. */
export function faultStepsWithCatches(
  evidence: CauseEvidence,
  faults: readonly number[],
  until: number,
  names: NameLookup,
): CausalStep[] {
  const isFirstCatch = (note: EventNote): boolean =>
    note.type === 'packet-caught' &&
    note.nth === 1 &&
    faults.includes(findRuleOnset(evidence.faultSnapshots, note.rule ?? -1) ?? -1);
  const catches = evidence.entries.filter(({ event, notes }) => event < until && notes.some(isFirstCatch));
  return faultSteps(evidence, [...faults, ...catches.map(({ event }) => event)], names);
}
