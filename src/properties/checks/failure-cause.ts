/**
 * I-CAUSE: nothing fails without a cause. The other invariants accept an ensemble that keeps its data safe while it
 * drops healthy followers or refuses valid requests. This one asks for a reason each time a server loses its role or
 * exits, and each time a client is disconnected, loses its session, is refused, or has to wait. The reasons are in
 * ../causes.
 *
 * Nothing justifies replacing a client's session without the client's knowledge. Exercised by a reply at a time when no
 * fault is recent.
 */

import type { EventNote } from '../../actions/note.ts';
import { unreachable } from '../../base/assert.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { DISCONNECT_REASONS } from '../../text/connection-loss.ts';
import { describeLeaveReason } from '../../text/narration/left-role.ts';
import type { LossReason } from '../../zookeeper/client/note.ts';
import type { ErrorCode } from '../../zookeeper/server/protocol.ts';
import type { LeaveReason } from '../../zookeeper/zab/note.ts';
import {
  hadClientFault,
  isReplyDelayJustified,
  isDisconnectJustified,
  isErrorJustified,
  isSessionExpiryJustified,
  isFailedConnectJustified,
  isReconnectWaitJustified,
  isConnectionFailure,
  isTooEarlyToGiveUp,
} from '../causes/client-failures.ts';
import { recentFaultsMemory, clientFaultHistory, type RecentFaults } from '../causes/recent-faults.ts';
import {
  findTruncationBeforeSnapshot,
  isExitJustified,
  isRoleLossJustified,
  type FailureContext,
} from '../causes/server-failures.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOf, NoteOrigin } from '../fact.ts';
import { sidOfNode, type ClientGhost, type ServerGhost } from '../ghost/ghost.ts';
import { identifyCall, describeCall, toHistoryEntry, type CallIdentity } from '../history/history.ts';
import { defineInvariant } from '../property.ts';

interface Failure<Kind, Operands> {
  readonly property: 'I-CAUSE';
  readonly kind: Kind;
  readonly operands: Operands;
}

type Finding =
  | Failure<'lost-role', { readonly sid: number; readonly role: string; readonly why: LeaveReason }>
  | Failure<'exit', { readonly sid: number }>
  /** The learner `sid`, whose history ends at `last`, exited after a TRUNC that had nothing to discard. */
  | Failure<'needless-truncation', { readonly sid: number; readonly leader: number; readonly last: Zxid }>
  | Failure<'disconnected' | 'turned-away', { readonly client: string; readonly sid: number; readonly why: LossReason }>
  | Failure<'not-connected' | 'gave-up' | 'auth-failed', { readonly client: string }>
  | Failure<'expired' | 'session-changed', { readonly client: string; readonly session: string }>
  | Failure<'refused' | 'delayed', { readonly call: CallIdentity; readonly error: ErrorCode }>;

export const failureCauseInvariant = defineInvariant({
  id: 'I-CAUSE',
  isOptional: true,
  isHunted: true,
  statement: 'every lost role, exit, disconnect, lost session, refusal, and delay has a cause, such as a recent fault',
  exercisedBy: 'a client receives a reply while no fault is recent',
  memory: recentFaultsMemory,
  types: [
    'left-role',
    'node-down',
    'client-state',
    'client-attempt-failed',
    'client-expired',
    'client-session',
    'client-returned',
  ],
  onNote: checkNote,
  atEnd: checkEnd,
  sentence,
});

function failure<Kind extends Finding['kind'], Operands>(kind: Kind, operands: Operands): Failure<Kind, Operands> {
  return { property: 'I-CAUSE', kind, operands };
}

function checkNote(
  { ghost, counts }: CheckState,
  note: EventNote,
  { node, at }: NoteOrigin,
  past: RecentFaults,
): Finding | null {
  if (ghost.reader === null) return null;
  const moment: FailureContext = { past, ghost, spec: ghost.reader.spec, at };
  const server = ghost.servers[node];
  const client = ghost.clients[node];
  if (server !== undefined) return checkServer(moment, server, note);
  if (client === undefined) return null;
  if (note.type !== 'client-returned') return checkClient(moment, client, note);

  if (note.zxid !== -1 && !hadClientFault(moment, client)) counts['I-CAUSE'] += 1;
  return checkReply(moment, client, note);
}

function checkServer(moment: FailureContext, server: ServerGhost, note: EventNote): Finding | null {
  const { sid } = server;
  if (note.type === 'left-role') {
    return isRoleLossJustified(moment, server, note)
      ? null
      : failure('lost-role', { sid, role: note.role, why: note.why });
  }
  return note.type === 'node-down' && note.how === 'exit' ? checkExit(moment, server) : null;
}

/**
 * A TRUNC excuses an exit only if the learner has something to discard. Otherwise the next synchronization would end
 * the same way.
 */
function checkExit(moment: FailureContext, server: ServerGhost): Finding | null {
  if (isExitJustified(moment, server)) return null;

  const { sid } = server;
  const truncation = findTruncationBeforeSnapshot(moment, server);
  if (truncation === null) return failure('exit', { sid });
  return truncation.isNeedless
    ? failure('needless-truncation', { sid, leader: truncation.leader, last: truncation.peerLastZxid })
    : null;
}

function checkClient(moment: FailureContext, client: ClientGhost, note: EventNote): Finding | null {
  const { name, session, node } = client;
  switch (note.type) {
    case 'client-state':
      if (note.why === 'auth-failed') {
        return clientFaultHistory(moment.past, node).hasBadAuth ? null : failure('auth-failed', { client: name });
      }
      if (!isConnectionFailure(note.why) || isDisconnectJustified(moment, client, note)) return null;
      return failure('disconnected', { client: name, sid: sidOfNode(moment.ghost, client.server), why: note.why });
    case 'client-attempt-failed':
      if (!isConnectionFailure(note.why) || isFailedConnectJustified(moment, client, note)) return null;
      return failure('turned-away', { client: name, sid: sidOfNode(moment.ghost, note.server), why: note.why });
    case 'client-expired':
      if (isSessionExpiryJustified(moment, client, note)) {
        return note.by === 'client' && isTooEarlyToGiveUp(moment, client) ? failure('gave-up', { client: name }) : null;
      }
      return clientFaultHistory(moment.past, node).hasSession
        ? failure('expired', { client: name, session })
        : failure('not-connected', { client: name });
    case 'client-session':
      return note.session !== session && clientFaultHistory(moment.past, node).hasSession
        ? failure('session-changed', { client: name, session })
        : null;
    default:
      return null;
  }
}

function checkReply(moment: FailureContext, client: ClientGhost, note: NoteOf<'client-returned'>): Finding | null {
  if (note.zxid === -1) return null;
  const { result } = note;
  const errors =
    result?.op === 'multi' || result?.op === 'multiRead' ? result.results.map(({ error }) => error) : [note.error];
  const error = errors.find((each) => !isErrorJustified(moment, client, note, each));
  if (error === undefined && isReplyDelayJustified(moment, client, note.call)) return null;

  const entry = toHistoryEntry(note, client.name);
  return entry?.type === 'returned'
    ? failure(error === undefined ? 'delayed' : 'refused', { call: identifyCall(entry), error: error ?? 'OK' })
    : null;
}

function checkEnd({ ghost }: CheckState, at: number, past: RecentFaults): Finding | null {
  const spec = ghost.reader?.spec;
  if (spec === undefined) return null;
  const waiting = ghost.clients.find(
    (client) => client !== undefined && !isReconnectWaitJustified({ past, ghost, spec, at }, client),
  );
  return waiting === undefined ? null : failure('not-connected', { client: waiting.name });
}

function sentence(f: Finding, w: NameLookup): string {
  switch (f.kind) {
    case 'lost-role': {
      const what = f.operands.role === 'LEADING' ? 'stepped down' : 'left its leader';
      return `${w.server(f.operands.sid)} ${what} (${describeLeaveReason(f.operands)}), but no fault explains it`;
    }
    case 'exit':
      return `${w.server(f.operands.sid)} exited even though nothing stopped it and its disk is healthy`;
    case 'needless-truncation':
      return `${w.server(f.operands.sid)} exited after a TRUNC that it didn't need: its history ends at ${w.zxid(f.operands.last)}, which ${w.server(f.operands.leader)} has too`;
    case 'disconnected':
      return `${f.operands.client} lost its connection to ${w.server(f.operands.sid)} (${DISCONNECT_REASONS[f.operands.why]}), but no fault explains it`;
    case 'turned-away':
      return `${f.operands.client} couldn't connect to ${w.server(f.operands.sid)} (${DISCONNECT_REASONS[f.operands.why]}), but no fault explains it`;
    case 'not-connected':
      return `${f.operands.client} never got a connection even though every server was serving`;
    case 'gave-up':
      return `${f.operands.client} stopped trying to connect before its session timeout had passed`;
    case 'auth-failed':
      return `${f.operands.client}'s credentials were rejected even though they are valid`;
    case 'expired':
      return `${f.operands.client} was told that session ${w.session(f.operands.session)} had expired, but no server had expired it`;
    case 'session-changed':
      return `${f.operands.client} asked to resume session ${w.session(f.operands.session)} and got a different one`;
    case 'refused':
      return `${describeCall(f.operands.call, w)} failed with ${f.operands.error}, but nothing in the run explains it`;
    case 'delayed':
      return `${describeCall(f.operands.call, w)} took far longer than the network and disks explain`;
    default:
      return unreachable(f);
  }
}
