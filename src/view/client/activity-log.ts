/**
 * Records what every client does and hears. One client is selected afterward (history.ts), because it may be identified
 * by a znode that it owned. The run should be traced, or the servers' reasons for closing connections are missing.
 */

import type { Action } from '../../actions/action.ts';
import { notesOf, type EventNote } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import { applicationsOf, endpointOfApp } from '../../ensemble/applications.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { isExternalClientCutOff } from '../../ensemble/external-clients-state.ts';
import { makeNameLookup, type NameLookup } from '../../ensemble/names.ts';
import { appendTraceRow, makeTrace, type Trace } from '../../ensemble/trace.ts';
import { CLIENT_HISTORY_TEXT as WORDS } from '../../text/client-history.ts';
import { describeConnectionLoss, DISCONNECT_REASONS } from '../../text/connection-loss.ts';
import { describeHandshake } from '../../text/narration/authentication.ts';
import { describeReturn } from '../../text/narration/client.ts';
import { describeNoteAt } from '../../text/narration/event-lines.ts';
import { describeNote } from '../../text/narration/narrate.ts';
import { describeResult } from '../../text/narration/operations.ts';
import { NO_SESSION, type ErrorCode, type Operation, type ServerPacket } from '../../zookeeper/server/protocol.ts';
import {
  closedLink,
  makeConnectionHistory,
  recordConnections,
  type ConnectionHistory,
} from '../causes/connection-history.ts';
import { makeCauseEvidence, recordCauseEvidence, type CauseEvidence, type RecordedRun } from '../causes/evidence.ts';
import { explainClientLoss, explainLostConnection, type ExplainedLoss } from '../causes/lost-connection.ts';
import { explainExpiry } from '../causes/session-expiry.ts';
import { makeCommitRecord, recordCommits, type CommitRecord } from '../record/commits.ts';
import { indexCommit, makeCommittedChanges, type CommittedChanges, type Moment } from './committed-changes.ts';
import { pendingWatches, type Call, type SessionRecord } from './session-record.ts';

/**
 * A simulated client, an application, or one connection of a real client. A real client with several connections has
 * several entries.
 */
export interface ClientSource {
  /** Name of the client, or address of the connection. */
  readonly name: string;
  /** Application that the connection belongs to; '' if unknown. */
  readonly app: string;
  readonly sessions: Set<string>;
  /** The latest connection, or attempt to connect. */
  connection: ConnectionState;
}

interface ConnectionState {
  readonly server: number;
  /** Event that opened the connection. */
  readonly since: number;
  /** A real client's link, once the client has seen it close; -1 before. */
  link: number;
  /** The session's entry for this connection, once the server has accepted it. */
  span: SessionRecord['connections'][number] | null;
  lastError: ErrorCode;
  hasRequests: boolean;
}

export interface StatusLine extends Moment {
  readonly voice: string;
  readonly text: string;
  /** Whether the line shows that the client was running and connected. */
  readonly isAwake: boolean;
  /**
   * `connect` is a step toward a connection, `attempt` a failed attempt, and `loss` the end of a connection against the
   * client's will.
   */
  readonly kind: 'news' | 'connect' | 'attempt' | 'loss';
}

export interface Expiry extends Moment {
  readonly text: string;
  readonly session: string;
  readonly reasons: readonly string[];
}

export interface ClientActivityLog {
  readonly voices: Map<string, ClientSource>;
  readonly calls: Call[];
  /** Unanswered calls, by client or connection (key of `voices`) and call number. */
  readonly open: Map<string, Call>;
  readonly said: StatusLine[];
  /** The sessions that clients have received, oldest first. */
  readonly sessions: Map<string, SessionRecord>;
  readonly commits: CommitRecord;
  readonly committed: CommittedChanges;
  /** Why each simulated client lost its connection, by event, if there's evidence. */
  readonly losses: Map<number, ExplainedLoss>;
  readonly expiries: Expiry[];
  /** Session id, application, or key in `voices`, for each name that a user assigned to a real client. */
  readonly assignedNames: Map<string, string>;
  readonly connections: ConnectionHistory;
  readonly memory: CauseEvidence;
  readonly trace: Trace;
  /** The latest event. */
  now: Moment;
}

const NARRATED_NOTES: readonly EventNote['type'][] = ['client-expired', 'client-event', 'node-up', 'node-resumed'];
const INACTIVE_NOTES: readonly EventNote['type'][] = ['node-down', 'node-paused'];

export function makeClientActivityLog(): ClientActivityLog {
  return {
    voices: new Map(),
    calls: [],
    open: new Map(),
    said: [],
    sessions: new Map(),
    commits: makeCommitRecord(),
    committed: makeCommittedChanges(),
    losses: new Map(),
    expiries: [],
    assignedNames: new Map(),
    connections: makeConnectionHistory(),
    memory: makeCauseEvidence(),
    trace: makeTrace(),
    now: { event: 0, at: 0 },
  };
}

/** Records the latest event. */
export function recordClientActivity(ledger: ClientActivityLog, ensemble: Ensemble): void {
  recordCauseEvidence(ledger.memory, ensemble);
  const { record } = ensemble.world;
  appendTraceRow(ledger.trace, record);
  ledger.now = { event: record.id, at: record.at };
  for (const app of applicationsOf(ensemble).keys()) sourceFor(ledger, appKey(app), app, app);
  recordConnections(ledger.connections, ensemble);
  for (const commit of recordCommits(ledger.commits, ensemble)) indexCommit(ledger.committed, commit);
  for (const note of notesOf(record)) {
    if (note.type === 'session-expired') recordExpiry(ledger, ensemble, note);
    else if (note.type === 'outside-heard') recordPacket(ledger, ensemble, note);
    else if (note.type === 'outside-lost') recordRealLoss(ledger, ensemble, note);
    else if (note.type !== 'acted') recordSimulatedClient(ledger, ensemble, note);
    else if (note.applied) recordAction(ledger, ensemble, note.action);
  }
}

export function appKey(app: string): string {
  return `app ${app}`;
}

function recordExpiry(
  ledger: ClientActivityLog,
  ensemble: Ensemble,
  note: Extract<EventNote, { type: 'session-expired' }>,
): void {
  const { node } = ensemble.world.record;
  const { session } = note;
  const names = makeNameLookup(ensemble);
  const { facts, steps } = explainExpiry(ensemble, { ...ledger.now, node, session }, ledger.memory, names);
  ledger.expiries.push({
    ...ledger.now,
    session,
    text: `${names.node(node)} ${describeNote(note, { ...names, session: nameSession(ledger, names) })}`,
    reasons: [...facts, ...steps.map(({ subject, text }) => `${subject} ${text}`.trim())],
  });
}

/**
 * Returns a function that names a session along with its owner. For real clients, the ensemble's own names give only
 * the address.
 */
function nameSession({ voices }: ClientActivityLog, { session }: NameLookup): (id: string) => string {
  return (id) => {
    const text = session(id);
    const owner = [...voices.values()].findLast(({ sessions }) => sessions.has(id));
    return owner === undefined || text.endsWith(')') ? text : `${text} of ${owner.name}`;
  };
}

function sourceFor(ledger: ClientActivityLog, key: string, name: string, app = ''): ClientSource {
  const source = ledger.voices.get(key) ?? { name, app, sessions: new Set<string>(), connection: newConnection(-1, 0) };
  ledger.voices.set(key, source);
  return source;
}

function newConnection(server: number, since: number): ConnectionState {
  return { server, since, link: -1, span: null, lastError: 'OK', hasRequests: false };
}

function latestSession({ sessions }: ClientActivityLog, source: ClientSource | undefined): SessionRecord | undefined {
  return sessions.get([...(source?.sessions ?? [])].at(-1) ?? '');
}

function recordStatus(
  ledger: ClientActivityLog,
  voice: string,
  text: string,
  kind: StatusLine['kind'] = 'news',
  isAwake = true,
): void {
  ledger.said.push({ ...ledger.now, voice, text, kind, isAwake });
}

function recordConnected(ledger: ClientActivityLog, source: ClientSource, id: string, owner: string): void {
  const session = ledger.sessions.get(id) ?? { id, owner, connections: [], calls: [], watchEvents: [] };
  ledger.sessions.set(id, session);
  source.sessions.add(id);
  source.connection.span = { from: ledger.now, to: null };
  session.connections.push(source.connection.span);
}

function recordDisconnected({ now }: ClientActivityLog, { connection: { span } }: ClientSource): void {
  if (span !== null) span.to ??= now;
}

function recordCall(ledger: ClientActivityLog, voice: string, number: number, operation: Operation, xid: number): void {
  const call: Call = { ...ledger.now, voice, operation, xid, answer: null };
  ledger.calls.push(call);
  ledger.open.set(`${voice} ${number}`, call);
}

/** Completes a call and returns it. */
function recordAnswer(
  ledger: ClientActivityLog,
  voice: string,
  number: number,
  { describe, error, result }: Omit<NonNullable<Call['answer']>, keyof Moment>,
): Call | undefined {
  const call = ledger.open.get(`${voice} ${number}`);
  if (call !== undefined) call.answer = { ...ledger.now, describe, error, result };
  ledger.open.delete(`${voice} ${number}`);
  const source = ledger.voices.get(voice);
  if (source !== undefined) source.connection.lastError = error;
  return call;
}

/** Records connections, packets and names of real clients. */
function recordAction(ledger: ClientActivityLog, ensemble: Ensemble, action: Action): void {
  if (action.type === 'tcp-open') {
    const voice = `c${action.connection}`;
    sourceFor(ledger, voice, action.address, action.app).connection = newConnection(action.server, ledger.now.event);
    recordStatus(ledger, voice, WORDS.connects(makeNameLookup(ensemble).node(action.server)), 'connect');
  } else if (action.type === 'tcp-packet') recordRequest(ledger, action);
  else if (action.type === 'app-process') {
    const [app = ''] = [...applicationsOf(ensemble)].find(([, { endpoint }]) => endpoint === action.endpoint) ?? [];
    recordStatus(
      ledger,
      appKey(app),
      WORDS.process[action.change],
      'news',
      action.change === 'resume' || action.change === 'start',
    );
  } else if (action.type === 'name-client' && !('node' in action.client)) {
    const { client } = action;
    ledger.assignedNames.set(
      action.name,
      'session' in client ? client.session : 'app' in client ? appKey(client.app) : `c${client.connection}`,
    );
  } else if (action.type === 'tcp-close') {
    const cause = endRealConnection(ledger, ensemble, action.connection);
    if (cause === null) recordStatus(ledger, `c${action.connection}`, WORDS.leaves);
    else recordLostConnection(ledger, ensemble, `c${action.connection}`, cause, WORDS.leavesAfter);
  }
}

function recordRequest(
  ledger: ClientActivityLog,
  { packet, connection }: Extract<Action, { type: 'tcp-packet' }>,
): void {
  const voice = `c${connection}`;
  const source = ledger.voices.get(voice);
  if (source === undefined) return;

  if (packet.type === 'CONNECT' && packet.session !== NO_SESSION) source.sessions.add(packet.session);
  if (packet.type === 'TLS') recordStatus(ledger, voice, describeHandshake(packet));
  if (packet.type !== 'OP' || packet.operation.op === 'ping') return;

  recordCall(ledger, voice, packet.xid, packet.operation, packet.xid);
  latestSession(ledger, source)?.calls.push(...ledger.calls.slice(-1));
  source.connection.hasRequests ||= packet.operation.op !== 'auth' && packet.operation.op !== 'sasl';
}

function recordPacket(
  ledger: ClientActivityLog,
  ensemble: Ensemble,
  note: Extract<EventNote, { type: 'outside-heard' }>,
): void {
  const voice = `c${note.connection}`;
  const packet: ServerPacket = note.packet;
  const source = ledger.voices.get(voice);
  if (packet.type === 'REPLY') {
    return void recordAnswer(ledger, voice, packet.xid, {
      ...packet,
      describe: () => describeResult(packet.error, packet.result),
    });
  }

  const isConnected = packet.type === 'CONNECTED' && packet.session !== NO_SESSION;
  if (isConnected && source !== undefined) recordConnected(ledger, source, packet.session, source.app);
  if (packet.type === 'EVENT') {
    latestSession(ledger, source)?.watchEvents.push({ ...ledger.now, type: packet.event, path: packet.path });
  }

  recordStatus(ledger, voice, describeWithoutName(ensemble, note), isConnected ? 'connect' : 'news');
}

function recordRealLoss(
  ledger: ClientActivityLog,
  ensemble: Ensemble,
  note: Extract<EventNote, { type: 'outside-lost' }>,
): void {
  const voice = `c${note.connection}`;
  const source = ledger.voices.get(voice);
  if (source !== undefined) source.connection.link = closedLink(ensemble.world.record);
  const cause = endRealConnection(ledger, ensemble, note.connection);

  // The server hangs up after its last word, which has a line of its own.
  const isFinished =
    ledger.connections.closed.get(closedLink(ensemble.world.record))?.why === 'server-closed' &&
    source?.connection.lastError === 'OK';
  if (cause === null && isFinished) recordStatus(ledger, voice, WORDS.finished, 'news', false);
  else recordLostConnection(ledger, ensemble, voice, cause ?? DISCONNECT_REASONS[note.how], WORDS.lost);
}

function describeWithoutName(ensemble: Ensemble, note: Extract<EventNote, { type: 'outside-heard' }>): string {
  const names = makeNameLookup(ensemble);
  const [sentence, name] = [describeNote(note, names), names.connection(note.connection)];
  return sentence.startsWith(`${name} `) ? sentence.slice(name.length + 1) : sentence;
}

/** Ends a real client's connection, and returns the cause; null if unknown. */
function endRealConnection(ledger: ClientActivityLog, ensemble: Ensemble, connection: number): string | null {
  const { world, outside } = ensemble;
  const source = ledger.voices.get(`c${connection}`);
  if (source === undefined || outside === null) return null;

  recordDisconnected(ledger, source);
  const session = [...source.sessions].at(-1) ?? '';
  const isCutOff = isExternalClientCutOff(peek(world.parts, outside.outside), { session, app: source.app });
  const who = { client: endpointOfApp(ensemble, source.app), connection, session, isCutOff };
  const run = recordedRun(ledger, ensemble);
  const watchesToRestore = (): string[] => listWatchesToRestore(ledger, source);
  const loss = explainLostConnection(run, { ...source.connection, ...who, watchesToRestore }, ledger.connections);
  return loss && describeConnectionLoss(loss.reason, 'present');
}

function recordedRun({ trace, memory }: ClientActivityLog, ensemble: Ensemble): RecordedRun {
  return { ensemble, trace, evidence: memory };
}

function listWatchesToRestore(ledger: ClientActivityLog, source: ClientSource): string[] {
  const session = latestSession(ledger, source);
  return session === undefined || source.connection.hasRequests ? [] : pendingWatches(session);
}

/**
 * Records the end of a connection with its cause. If the server never answered, one line replaces the one that opened
 * the connection.
 */
function recordLostConnection(
  ledger: ClientActivityLog,
  ensemble: Ensemble,
  voice: string,
  cause: string,
  words: (cause: string) => string,
): void {
  const { server = -1, since = -1 } = ledger.voices.get(voice)?.connection ?? {};
  const last = ledger.said.findLastIndex((line) => line.voice === voice);
  if (ledger.said[last]?.event !== since) return recordStatus(ledger, voice, words(cause), 'loss', false);

  ledger.said.splice(last, 1);
  recordStatus(ledger, voice, WORDS.fails(makeNameLookup(ensemble).node(server), cause), 'attempt', false);
}

function recordSimulatedClient(ledger: ClientActivityLog, ensemble: Ensemble, note: EventNote): void {
  const { node } = ensemble.world.record;
  const client = ensemble.clients.find((each) => each.node === node);
  if (client === undefined) return;

  const voice = `n${node}`;
  const source = sourceFor(ledger, voice, client.name);
  const say = (kind: StatusLine['kind'], isAwake = true): void =>
    recordStatus(ledger, voice, describeNoteAt(note, client.name, makeNameLookup(ensemble)), kind, isAwake);
  if (note.type === 'client-invoked') recordCall(ledger, voice, note.call, note.operation, 0);
  else if (note.type === 'client-returned') {
    const call = recordAnswer(ledger, voice, note.call, { ...note, describe: () => describeReturn(note) });
    if (call === undefined) return;
    call.xid = note.xid;
    ledger.sessions.get(note.session)?.calls.push(call);
  } else if (note.type === 'client-dials') source.connection = newConnection(note.server, ledger.now.event);
  else if (note.type === 'client-session') {
    recordConnected(ledger, source, note.session, client.name);
    say('connect');
  } else if (note.type === 'client-attempt-failed') {
    const cause = causeOfSimulatedLoss(ledger, ensemble, source) ?? DISCONNECT_REASONS[note.why];
    recordStatus(ledger, voice, WORDS.fails(makeNameLookup(ensemble).node(note.server), cause), 'attempt', false);
  } else if (note.type === 'client-state') {
    if (note.state !== 'CONNECTED') recordDisconnected(ledger, source);
    const isLoss = note.state === 'CONNECTING' && note.server !== null;
    const cause = isLoss ? causeOfSimulatedLoss(ledger, ensemble, source) : null;
    if (cause !== null) recordStatus(ledger, voice, WORDS.lost(cause), 'loss');
    else say(isLoss ? 'loss' : note.state === 'CONNECTED' ? 'connect' : 'news');
  } else if (INACTIVE_NOTES.includes(note.type)) say('news', false);
  else if (NARRATED_NOTES.includes(note.type)) say('news');

  if (note.type === 'node-down') recordDisconnected(ledger, source);
  if (note.type === 'client-event') {
    ledger.sessions.get(note.session)?.watchEvents.push({ ...ledger.now, type: note.event, path: note.path });
  }
}

function causeOfSimulatedLoss(ledger: ClientActivityLog, ensemble: Ensemble, source: ClientSource): string | null {
  const run = recordedRun(ledger, ensemble);
  const loss = explainClientLoss(run, ensemble.world.record.node, ledger.connections, () =>
    listWatchesToRestore(ledger, source),
  );
  if (loss === null) return null;

  ledger.losses.set(ledger.now.event, loss);
  return describeConnectionLoss(loss.reason, 'present');
}
