/**
 * What a run must remember to explain a failed line. The commits and the lost connections are those of a client's
 * history.
 */

import type { Action } from '../../actions/action.ts';
import { exitNoteOf, notesOf, type EventNote } from '../../actions/note.ts';
import { sessionRecordOf } from '../../actions/script-memory.ts';
import type { SessionRecord } from '../../actions/session-record.ts';
import { forkEnsemble, type Ensemble, type ServerHandle } from '../../ensemble/ensemble.ts';
import { makeNameLookup, type NameLookup } from '../../ensemble/names.ts';
import { clientView, currentServers } from '../../ensemble/views.ts';
import type { NoteOf, NoteType } from '../../properties/fact.ts';
import { isExitAnnounced } from '../../text/narration/exits.ts';
import type { CauseEvidence } from '../../view/causes/evidence.ts';
import { makeClientActivityLog, recordClientActivity, type ClientActivityLog } from '../../view/client/activity-log.ts';
import { countUpToEvent } from '../../view/record/binary-search.ts';
import { commitRecordUpTo, type CommitRecord } from '../../view/record/commits.ts';
import { makeRequestRecord, recordRequests, type RequestRecord } from '../../view/record/requests.ts';
import { errorOf, isSequence } from '../../zookeeper/client/sequence.ts';
import type { RecordedNote } from '../steps/history.ts';
import { recordCatches, type CatchRecord } from './caught-packets.ts';

export interface Moment {
  readonly event: number;
  readonly at: number;
}

interface SessionOwner {
  readonly node: number;
  readonly timeoutMs: number;
}

export interface LineRecord {
  readonly activity: ClientActivityLog;
  readonly evidence: CauseEvidence;
  readonly commits: CommitRecord;
  /** It isn't rewound, so an earlier scene must ignore the later stages. */
  readonly requests: RequestRecord;
  readonly catches: CatchRecord;
  readonly owners: Map<string, SessionOwner>;
  /** Clients' attempts to connect, which aren't narrated. */
  readonly failedConnects: RecordedNote[];
  /** Servers' replies to setWatches, and the watch events that they sent. */
  readonly watchNotes: RecordedNote<NoteOf<'replied' | 'watch-fired'>>[];
  /** The script's calls that their clients haven't taken up yet, by number. */
  readonly submitted: Map<number, RecordedNote<NoteOf<'client-invoked'>>>;
  /** The ensemble at the latest errors and expiries, by event. A cause may have to describe one of those moments. */
  readonly pasts: Map<number, Ensemble>;
  /** The ensemble after the first event, when its disks still hold what the run began with. */
  start: Ensemble | null;
}

/** A run at the moment when a line failed, or at an earlier one. */
export interface Scene extends LineRecord {
  readonly ensemble: Ensemble;
  readonly sessions: SessionRecord;
  readonly names: NameLookup;
}

const PASTS_MAX = 200;
const FIRST_PASTS = 20;

export function makeLineRecord(): LineRecord {
  const activity = makeClientActivityLog();
  const { memory: evidence, commits } = activity;
  const requests = makeRequestRecord();
  return {
    activity,
    evidence,
    commits,
    requests,
    catches: { blocking: [], clientBlockers: new Map(), heldSessions: new Map(), sessionBlockers: new Map() },
    owners: new Map(),
    failedConnects: [],
    watchNotes: [],
    submitted: new Map(),
    pasts: new Map(),
    start: null,
  };
}

export function makeScene(record: LineRecord, ensemble: Ensemble): Scene {
  const names = makeNameLookup(ensemble);
  const owner = (session: string): string | null => {
    const node = record.owners.get(session)?.node;
    return node === undefined ? null : names.node(node);
  };
  return { ...record, sessions: sessionRecordOf(ensemble.world), ensemble, names: { ...names, owner } };
}

/** The run as it was just after an error or an expiry. Null if that moment is no longer kept. */
export function rewindScene(scene: Scene, event: number): Scene | null {
  if (event === scene.ensemble.world.events) return scene;
  const ensemble = scene.pasts.get(event);
  if (ensemble === undefined) return null;

  const cut = <T extends { readonly event: number }>(list: readonly T[]): T[] =>
    list.slice(0, countUpToEvent(list, event));
  const { entries, hearings, faultSnapshots, disconnects, details, catches, timeouts } = scene.evidence;
  const evidence = {
    entries: cut(entries),
    hearings: cut(hearings),
    faultSnapshots: cut(faultSnapshots),
    disconnects: cut(disconnects),
    details: cut(details),
    catches: cut(catches),
    timeouts: cut(timeouts),
  };

  const commits = commitRecordUpTo(scene.commits, event);
  return makeScene(
    { ...scene, evidence, commits, failedConnects: cut(scene.failedConnects), watchNotes: cut(scene.watchNotes) },
    ensemble,
  );
}

/** The run must be traced. */
export function recordLineEvent(record: LineRecord, ensemble: Ensemble): void {
  record.start ??= forkEnsemble(ensemble);
  recordClientActivity(record.activity, ensemble);
  recordRequests(record.requests, ensemble);
  recordCatches(record.catches, record.evidence, ensemble);
  const { id: event, at, node } = ensemble.world.record;

  // The evidence has the other exits already, from the narration.
  const exit = exitNoteOf(ensemble.world.record);
  if (exit !== null && isExitAnnounced(exit.why)) record.evidence.entries.push({ event, at, node, notes: [exit] });

  for (const note of notesOf(ensemble.world.record)) {
    if (note.type === 'client-session') record.owners.set(note.session, { node, timeoutMs: note.timeoutMs });
    else if (note.type === 'acted' && note.applied) recordSubmission(record, { event, at }, note.action);
    else if (note.type === 'client-invoked' && record.submitted.get(note.call)?.node === node) {
      record.submitted.delete(note.call);
    } else if (note.type === 'client-attempt-failed') record.failedConnects.push({ event, at, node, note });
    else if (note.type === 'watch-fired' || (note.type === 'replied' && note.operation.op.startsWith('setWatches'))) {
      record.watchNotes.push({ event, at, node, note });
    }
    if (isExpiryNote(note) || (note.type === 'client-returned' && errorOf(note) !== 'OK')) keepPast(record, ensemble);
  }
}

/** Whether a server decides to expire a session, or a client gives its own up. */
export function isExpiryNote(note: EventNote): boolean {
  return (
    note.type === 'session-expired' ||
    note.type === 'client-expired' ||
    (note.type === 'local-session' && note.what === 'expired')
  );
}

function recordSubmission({ submitted }: LineRecord, moment: Moment, action: Action): void {
  if (action.type !== 'invoke' || isSequence(action.operation)) return;
  const { node, call, operation } = action;
  submitted.set(call, { ...moment, node, note: { type: 'client-invoked', call, operation } });
}

function keepPast({ pasts }: LineRecord, ensemble: Ensemble): void {
  const { events } = ensemble.world;
  if (!pasts.has(events)) pasts.set(events, forkEnsemble(ensemble));
  if (pasts.size <= PASTS_MAX) return;

  // A workload's errors must not push out the expiries, or the first errors.
  const { known } = sessionRecordOf(ensemble.world);
  const isExpiry = (event: number): boolean =>
    known.some(({ decision, givenUp }) => decision?.event === event || givenUp?.event === event);
  const kept = [...pasts.keys()].slice(FIRST_PASTS);
  pasts.delete(kept.find((event) => event !== events && !isExpiry(event)) ?? Math.min(...kept));
}

/** Returns the servers in a client's connect string. Removed ones count only if it has no others. */
export function listKnownServers(ensemble: Ensemble, node: number): number[] {
  const { name } = clientView(ensemble, node);
  const listed = ensemble.spec.clients.find((each) => each.name === name)?.servers ?? [];
  const isListed = (server: ServerHandle): boolean => listed.length === 0 || listed.includes(server.name);

  const current = currentServers(ensemble).filter(isListed);
  const known = current.length > 0 ? current : ensemble.servers.filter(isListed);
  return known.map((server) => server.node);
}

/** The narrated notes of one type, oldest first. With `node`, only that node's. */
export function findNotes<T extends NoteType>(
  { evidence }: LineRecord,
  type: T,
  node?: number,
): RecordedNote<NoteOf<T>>[] {
  const isWanted = (note: EventNote): note is NoteOf<T> => note.type === type;
  return evidence.entries.flatMap((entry) =>
    node === undefined || entry.node === node
      ? entry.notes.filter(isWanted).map((note) => ({ event: entry.event, at: entry.at, node: entry.node, note }))
      : [],
  );
}

export function ownerName({ names }: Scene, session: string): string {
  return names.owner?.(session) ?? names.holder(session);
}
