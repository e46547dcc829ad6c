/** Finds out why a client lost its connection: the reason from the event that closed it, and the fault from its causes. */

import type { Action } from '../../actions/action.ts';
import { bytesLength, bytesOfUtf8 } from '../../base/bytes.ts';
import { peek } from '../../base/parts.ts';
import { zxidText } from '../../base/zxid.ts';
import { isClientCutOff } from '../../ensemble/health.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import { findServer, serverView } from '../../ensemble/views.ts';
import { describeFault, type ConnectionLoss } from '../../text/connection-loss.ts';
import type { ErrorCode } from '../../zookeeper/server/protocol.ts';
import { faultActionAt, lastingOnsetsAt } from '../record/fault-spans.ts';
import type { ConnectionHistory, Departure, ServerClose } from './connection-history.ts';
import { timeoutAt, type RecordedRun } from './evidence.ts';
import {
  cutsAmong,
  faultsOn,
  ENDS_PROCESS,
  proveConnectionCut,
  proveConnectionEnd,
  proveStop,
  proveBlocked,
  proveCause,
  proveRule,
  proveTimeout,
  type Proof,
} from './proofs.ts';

export interface LostConnection {
  /** Endpoint of the client: its node, its application, or the node that stands for all real clients. */
  readonly client: number;
  readonly server: number;
  /** Session of the connection; '' for none. */
  readonly session: string;
  /** Event that opened the connection. */
  readonly since: number;
  /** Number of a real client's connection; null for a simulated client. */
  readonly connection: number | null;
  readonly isCutOff: boolean;
  /** The link that the client saw close; -1 if it gave up by itself. */
  readonly link: number;
  /** Error of the last reply. */
  readonly lastError: ErrorCode;
  /** Returns the paths that the client watches, unless it has already sent a request on this connection. */
  readonly watchesToRestore: () => readonly string[];
}

export interface ExplainedLoss {
  readonly reason: ConnectionLoss;
  /** The reason names the last of these. */
  readonly faults: Proof;
  /** Set if the server dropped its clients because it left its role. */
  readonly departure?: Departure;
}

/** Sizes of setWatches and setWatches2 without their paths. */
const SET_WATCHES_BYTES = [28, 36];

/**
 * Says why the latest event ended a simulated client's connection, or its attempt to connect. Returns null if there's
 * no evidence for any cause.
 */
export function explainClientLoss(
  run: RecordedRun,
  client: number,
  history: ConnectionHistory,
  watchesToRestore: LostConnection['watchesToRestore'] = () => [],
): ExplainedLoss | null {
  const own = history.clients.get(client);
  if (own === undefined) return null;

  const loss = { ...own, client, connection: null, isCutOff: isClientCutOff(run.ensemble, client), watchesToRestore };
  const timeout = timeoutAt(run.evidence, run.ensemble.world.events);
  if (timeout === undefined) return explainLostConnection(run, loss, history);

  // What goes on behind the server has an account of its own.
  const isDirect = timeout.holders.every(({ nodes }) => nodes.every((node) => node === client || node === own.server));
  const faults = isDirect ? (proveTimeout(run.evidence, timeout.event) ?? []) : [];
  const fault = lastAction(run, faults);
  const isOwnPause = fault?.type === 'pause' && fault.node === client;
  return isOwnPause ? blame({ why: 'client-paused' }, faults) : explainSilence(run, loss, faults);
}

/** Returns null if there is no evidence for any cause. */
export function explainLostConnection(
  run: RecordedRun,
  loss: LostConnection,
  history: ConnectionHistory,
): ExplainedLoss | null {
  const close = history.closed.get(loss.link);
  if (close === undefined || close.event < loss.since) {
    return explainBrokenLink(run, loss) ?? explainRealClient(run, loss) ?? explainDeadServer(run, loss, history);
  }

  const server = makeNameLookup(run.ensemble).node(loss.server);
  if (close.why === 'lose-reply' || close.why === 'lose-request') {
    const rules = close.notes.flatMap((note) => (note.type === 'packet-dropped' ? (note.rule ?? []) : []));
    return blame(
      { why: 'reset', verb: close.why },
      rules.flatMap((rule) => proveRule(run, rule)),
    );
  }

  if (close.why === 'not-serving' || close.why === 'server-shutdown') return explainShutdown(run, loss, close, history);
  if (close.why === 'session-closed' || close.why === 'expired') {
    const isExpired = close.why === 'expired' || history.expired.has(loss.session);
    return blame(isExpired ? { why: 'expired' } : { why: 'closed', server, code: close.why });
  }

  const reason =
    close.why === 'server-closed' ? explainHangUp(server, loss, history) : explainRefusal(server, loss, close);
  return reason && blame(reason);
}

function blame(reason: ConnectionLoss, faults: Proof = []): ExplainedLoss {
  return { reason, faults };
}

function lastAction({ evidence }: RecordedRun, faults: Proof): Action | null {
  return faultActionAt(evidence.faultSnapshots, faults.at(-1) ?? -1);
}

/** Returns null unless a cut or a server's fault that still lasts has let nothing through. */
function explainSilence(run: RecordedRun, loss: LostConnection, faults: Proof): ExplainedLoss | null {
  const { events } = run.ensemble.world;
  const fault = lastAction(run, faults);
  if (fault === null || fault.type === 'app-process' || ('node' in fault && fault.node !== loss.server)) return null;
  if (!lastingOnsetsAt(run.evidence.faultSnapshots, events).includes(faults.at(-1) ?? -1)) return null;

  const server = makeNameLookup(run.ensemble).node(loss.server);
  if (fault.type === 'pause') return blame({ why: 'paused', server }, faults);
  if (ENDS_PROCESS.includes(fault.type)) return blame({ why: 'crashed', server, verb: fault.type }, faults);
  if (!cutsAmong(run, [loss.client, loss.server]).some((cut) => faults.includes(cut))) return null;
  return blame(loss.isCutOff ? { why: 'cut-off' } : { why: 'partitioned', server }, faults);
}

/** Explains a server that closed its connections because it didn't serve. */
function explainShutdown(
  run: RecordedRun,
  loss: LostConnection,
  { event, why, servedAt }: ServerClose,
  history: ConnectionHistory,
): ExplainedLoss {
  const names = makeNameLookup(run.ensemble);
  const server = names.node(loss.server);
  if (servedAt === null) return blame({ why: 'starting', server });

  const departure = history.left.get(servedAt);
  if (departure === undefined || departure.note.why === 'stopped') {
    const faults = proveStop(run, loss.server, servedAt).filter((stop) => stop < event);
    return blame(
      faults.length > 0 ? { why: 'crashed', server, verb: 'stop' } : { why: 'closed', server, code: why },
      faults,
    );
  }

  if (departure.note.why === 'reconfigured') return blame({ why: 'reconfigured', server });

  const faults = proveCause(run, departure.event);
  const fault = lastAction(run, faults);
  return { reason: { why: 'left-quorum', server, fault: fault && describeFault(fault, names) }, faults, departure };
}

/** Returns null unless a fault ended the connection without the server's doing. */
function explainBrokenLink(run: RecordedRun, loss: LostConnection): ExplainedLoss | null {
  // A reset that answers the client's own packet has that packet for its cause. The first of these had ended it by then.
  const ends = proveConnectionEnd(run, loss);
  const chained = proveCause(run, run.ensemble.world.events).filter((fault) => ends.includes(fault));
  const faults = chained.length > 0 ? chained : ends.slice(0, 1);
  const verb = lastAction(run, faults)?.type;
  if (verb === undefined) return null;
  if (verb === 'close' || verb === 'break') return blame({ why: 'reset', verb }, faults);

  const name = makeNameLookup(run.ensemble).node(loss.server);
  return blame(
    verb === 'restart' ? { why: 'restarted', server: name } : { why: 'crashed', server: name, verb },
    faults,
  );
}

/** A real client's reasons lie outside the run, so this can only say what's in its way at that moment. */
function explainRealClient(run: RecordedRun, loss: LostConnection): ExplainedLoss | null {
  const { world, outside } = run.ensemble;
  if (loss.connection === null || outside === null) return null;

  const names = makeNameLookup(run.ensemble);
  const blocker = proveBlocked(run, {
    listener: loss.client,
    peer: loss.server,
    sinceUs: world.now,
    untilUs: world.now,
  });
  const silence = explainSilence(run, loss, blocker);
  if (silence !== null || loss.isCutOff) return silence ?? blame({ why: 'cut-off' });

  const cuts = proveConnectionCut(run, loss);
  if (cuts.length > 0) return blame({ why: 'partitioned', server: names.node(loss.server) }, cuts);

  const move = peek(world.parts, outside.outside).moves.get(loss.session);
  if (move === undefined || move.server === loss.server) return null;
  return blame({ why: 'redirected', server: names.node(move.server) });
}

/** Explains a refusal, or a connection whose process has exited by itself. */
function explainDeadServer(run: RecordedRun, loss: LostConnection, history: ConnectionHistory): ExplainedLoss | null {
  const server = findServer(run.ensemble, loss.server)?.name;
  if (server === undefined) return null;

  const { power } = serverView(run.ensemble, loss.server);
  if (power === 'down' || power === 'off') {
    const faults = faultsOn(run, loss.server, [power]);
    const verb = lastAction(run, faults)?.type;
    return verb === undefined ? blame({ why: 'down', server }) : blame({ why: 'crashed', server, verb }, faults);
  }

  if ((history.started.get(loss.server) ?? -1) > loss.since) return blame({ why: 'restarted', server });
  return history.serving.has(loss.server) ? null : blame({ why: 'starting', server });
}

/** Explains why a server closed the connection in an orderly way, after its last packet. */
function explainHangUp(
  server: string,
  { session, since, lastError }: LostConnection,
  { rejected, expired }: ConnectionHistory,
): ConnectionLoss | null {
  const { event = -1, note = null } = rejected.get(session) ?? {};
  if (event > since && note?.type === 'session-moved') return { why: 'moved' };
  if (event > since && note?.type === 'session-invalid' && note.why === 'bad-password') return { why: 'bad-password' };
  if (event > since && expired.has(session)) return { why: 'expired' };
  return lastError === 'OK' ? null : { why: 'rejected', server, error: lastError };
}

function explainRefusal(server: string, loss: LostConnection, { why, notes }: ServerClose): ConnectionLoss {
  for (const note of notes) {
    if (note.type === 'too-many-connections') {
      return { why: 'too-many', server, host: note.host, setting: note.setting, limit: note.limit };
    }
    if (note.type === 'request-too-long') {
      const watches = note.restoresWatches === true ? loss.watchesToRestore().length : 0;
      return { why: 'too-long', bytes: note.bytes, limit: note.limit, watches };
    }
    if (note.type === 'connect-refused-newer-zxid') {
      return { why: 'ahead', server, seen: zxidText(note.lastZxidSeen), last: zxidText(note.lastProcessedZxid) };
    }
  }

  // Recordings have only the length of a frame that was too long, in this sentence (gateway/packet-reader.ts).
  const [, bytes, limit] = /^a frame of (\d+) bytes, expected 0 to (\d+)$/.exec(why)?.map(Number) ?? [];
  if (bytes === undefined || limit === undefined) return { why: 'closed', server, code: why };

  const watches = loss.watchesToRestore();
  const pathBytes = watches.reduce((sum, path) => sum + 4 + bytesLength(bytesOfUtf8(path)), 0);
  return { why: 'too-long', bytes, limit, watches: SET_WATCHES_BYTES.includes(bytes - pathBytes) ? watches.length : 0 };
}
