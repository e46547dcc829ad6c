/** Turns notes (structured trace records) into sentences for the terminal, the web app, and transcripts. */

import type { Action } from '../../actions/action.ts';
import { isCoveredByNotes } from '../../actions/catalog.ts';
import { exitNoteOf, notesOf, type EventNote } from '../../actions/note.ts';
import { escapeControlChars } from '../../base/text.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { CATCHES_TOLD, describeCatch } from './caught-packets.ts';
import { CLIENT_NARRATION } from './client.ts';
import { DISK_NARRATION } from './disk.ts';
import { ENSEMBLE_NARRATION } from './ensemble.ts';
import { isExitAnnounced } from './exits.ts';
import { NETWORK_NARRATION, isKeyNetworkNote } from './network.ts';
import { PROGRAM_NARRATION } from './programs.ts';
import { SERVER_NARRATION } from './server.ts';
import { ZAB_NARRATION, type NarrationTable } from './zab.ts';

const NOTE_NARRATION: NarrationTable<EventNote> = {
  ...ZAB_NARRATION,
  ...SERVER_NARRATION,
  ...CLIENT_NARRATION,
  ...ENSEMBLE_NARRATION,
  ...NETWORK_NARRATION,
  'packet-caught': describeCatch,
  ...PROGRAM_NARRATION,
  ...DISK_NARRATION,
};

/** All types of notes. */
export const NOTE_TYPES: readonly string[] = Object.keys(NOTE_NARRATION);

/**
 * Returns the note as a sentence without its subject, which is the node of the event. Line breaks and control
 * characters in clients' data are escaped.
 */
export function describeNote(note: EventNote, names: NameLookup): string {
  const words = NOTE_NARRATION[note.type] as (note: EventNote, names: NameLookup) => string;
  return escapeControlChars(words(note, names));
}

/**
 * Level of detail.
 * `story`: only the notes that change the course of the run.
 * `detail`: every decision.
 */
export type NarrationLevel = 'story' | 'detail';

const KEY_NOTE_TYPES: ReadonlySet<EventNote['type']> = new Set<EventNote['type']>([
  'state',
  'established',
  'elected',
  'election-started',
  'sync-plan',
  'learner-acked-newleader',
  'left-role',
  'read-only',
  'committed',
  'truncated',
  'config-activated',
  'recovered',
  'refused-to-start',
  'bad',
  'name-unresolved',
  'bind-failed',
  'bind-abandoned',
  'follower-ahead',
  'epoch-refused',
  'fast-forwarded',
  'session-expired',
  'session-moved',
  'connect-refused-newer-zxid',
  'too-many-connections',
  'request-too-long',
  'client-session',
  'client-state',
  'client-expired',
  'client-sequence',
  'client-sequence-done',
  'client-waits',
  'client-registration',
  'client-invoked',
  'client-returned',
  'client-event',
  'program-reported',
  'program-logged',
  'program-failed',
  'node-added',
  'node-up',
  'node-down',
  'node-paused',
  'node-resumed',
  'acted',
  'calm',
  'said',
  'outside-heard',
  'outside-lost',
]);

/** Outcomes of script lines that failed. A line without a target is reported by its action instead. */
const SCRIPT_FAILURES: readonly string[] = ['timed-out', 'nobody', 'down'];

/** Whether a narration at this level includes the note. */
export function isNarrated(note: EventNote, level: NarrationLevel): boolean {
  if (note.type === 'script') return SCRIPT_FAILURES.includes(note.what);
  if (level === 'detail') return note.type !== 'digest';
  if (note.type === 'acted' && isHeartbeat(note.action)) return false;

  if (note.type === 'acted') {
    return (
      !note.applied || note.backoffUs !== undefined || !(note.action.type === 'invoke' || isCoveredByNotes(note.action))
    );
  }

  if (note.type === 'packet-caught') return note.nth <= CATCHES_TOLD;
  if (note.type === 'packet-dropped' || note.type === 'packet-retransmitted' || note.type === 'connection-reset') {
    return isKeyNetworkNote(note);
  }

  if (note.type === 'call-ended') return 'code' in note.outcome;
  if (note.type === 'snapshot-installed') return note.bytes !== undefined;

  // A silent learner has a fault or a timeout of its own in the narration. Nothing else explains why a slow one is
  // dropped.
  if (note.type === 'handler-closed') return note.limit?.name === 'initLimit' || note.why === 'transaction-timeout';
  return KEY_NOTE_TYPES.has(note.type);
}

/**
 * Returns the latest event's notes that a narration includes. The start of the node that represents real clients
 * (`outside`) is omitted, because it isn't part of the ensemble.
 */
export function narratedNotes({ world, outside }: Ensemble, level: NarrationLevel): EventNote[] {
  const { record } = world;
  const isNews = ({ type }: EventNote): boolean => type !== 'node-up' || record.node !== outside?.node;

  // A traced run notes a drop twice, and the views read the note that isn't the catch.
  const isEcho = (note: EventNote): boolean =>
    world.traced && note.type === 'packet-caught' && note.action === 'drop' && note.rule !== null;
  const notes = notesOf(record).filter((note) => isNarrated(note, level) && isNews(note) && !isEcho(note));

  const exit = exitNoteOf(record);
  return exit === null || isExitAnnounced(exit.why) ? notes : [...notes, exit];
}

function isHeartbeat(action: Action): boolean {
  return action.type === 'tcp-packet' && action.packet.type === 'OP' && action.packet.operation.op === 'ping';
}

/**
 * Whether the sentence needs the node's name as its subject. Notes about actions, caught packets, the script, and real
 * clients name their subject themselves.
 */
export function needsSubject(note: EventNote): boolean {
  if (note.type === 'outside-heard' || note.type === 'outside-lost' || note.type === 'packet-caught') return false;
  return note.type !== 'acted' && note.type !== 'calm' && note.type !== 'script' && note.type !== 'said';
}
