/** A client only sees its connection or its session end. Story says why, from the same evidence as the client's history. */

import type { EventNote } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { describeConnectionLoss, describeHangUp, type HangUpCause } from '../../text/connection-loss.ts';
import { describeGivingUp } from '../../text/narration/client.ts';
import { expirationTimeoutMs } from '../../zookeeper/client/client-cnxn.ts';
import { NO_SESSION } from '../../zookeeper/server/protocol.ts';
import type { LeaveReason } from '../../zookeeper/zab/note.ts';
import type { RecordedRun } from '../causes/evidence.ts';
import { explainClientLoss, type ExplainedLoss } from '../causes/lost-connection.ts';
import type { EventLog } from '../record/event-log.ts';

/** A lost connection that can share a sentence with others. */
export interface HangUp {
  readonly client: string;
  readonly server: string;
  readonly cause: HangUpCause;
  /** Why the server left its leader; null unless it was a follower that did. */
  readonly departure: LeaveReason | null;
}

export interface Disconnection {
  readonly text: string;
  readonly hangUp: HangUp | null;
}

/** Returns null unless the latest event's note is about a connection that timed out, or that ended for a known reason. */
export function tellDisconnection(
  run: RecordedRun & { readonly evidence: EventLog },
  note: EventNote,
  names: NameLookup,
): Disconnection | null {
  if (note.type !== 'client-state' || note.server === null) return null;
  if (note.why !== 'eof' && note.why !== 'reset' && note.why !== 'read-timeout') return null;

  const { node } = run.ensemble.world.record;
  const loss = explainClientLoss(run, node, run.evidence.connections);
  if (loss === null && note.why !== 'read-timeout') return null;

  const cause = loss === null ? 'silent' : findSharedCause(loss);
  if (cause === null) {
    return loss && { text: `is disconnected because ${describeConnectionLoss(loss.reason, 'present')}`, hangUp: null };
  }

  const left = loss?.departure?.note;
  const server = names.node(note.server);
  const hangUp = { client: names.node(node), server, cause, departure: left?.role === 'FOLLOWING' ? left.why : null };
  return { text: describeHangUp(cause, { servers: server, serverCount: 1, clientCount: 1 }), hangUp };
}

/**
 * Returns null unless the latest event's note is about a Java client that gave up its session. Curator has a rule of
 * its own.
 */
export function tellGivingUp(
  { connections }: EventLog,
  ensemble: Ensemble,
  note: EventNote,
  names: NameLookup,
): string | null {
  if (note.type !== 'client-expired' || note.by !== 'client' || note.session === NO_SESSION) return null;

  const { world, clients, spec } = ensemble;
  const handle = clients.find(({ node }) => node === world.record.node);
  if (
    handle === undefined ||
    spec.clients.some(({ name, followsCurator }) => name === handle.name && followsCurator === true)
  ) {
    return null;
  }

  const silent = connections.clients.get(handle.node)?.timedOutOn ?? null;
  const client = peek(world.parts, handle.client);
  const limits = { timeoutMs: client.timeoutMs, limitMs: expirationTimeoutMs(client) };
  return describeGivingUp(limits, silent === null ? null : names.node(silent));
}

/**
 * Returns a whole sentence if a server has just told a client that its session expired. A server can be wrong about
 * that, as a deposed leader is.
 */
export function tellExpiryNotice({ world, clients }: Ensemble, note: EventNote, names: NameLookup): string | null {
  const handle = clients.find(({ node }) => node === world.record.node);
  if (handle === undefined || note.type !== 'client-expired' || note.by !== 'server') return null;

  return `${names.node(peek(world.parts, handle.client).server)} tells ${handle.name} that its session has expired`;
}

function findSharedCause({ reason, departure }: ExplainedLoss): HangUpCause | null {
  if (departure !== undefined) return departure.note.role === 'LEADING' ? 'stepped-down' : 'no-leader';
  if (reason.why === 'paused' || reason.why === 'partitioned') return reason.why;
  if (reason.why !== 'crashed') return null;
  return reason.verb === 'kill' || reason.verb === 'stop' || reason.verb === 'power-loss' ? reason.verb : null;
}
