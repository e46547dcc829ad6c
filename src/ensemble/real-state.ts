/** Additional state of a real server's node: the connections of its process, and the transactions observed on them. */

import { makePartKind, own, peek, type Ref } from '../base/parts.ts';
import { threadId, type Effect, type Item, type LinkId } from '../base/step.ts';
import { epochOf, type Zxid } from '../base/zxid.ts';
import type { ServerContext } from '../zookeeper/server/context.ts';
import { CLIENT_PORT } from '../zookeeper/server/protocol.ts';
import { ELECTION_PORT, QUORUM_PORT } from '../zookeeper/zab/packet.ts';
import type { Txn } from '../zookeeper/zab/txn.ts';
import { REAL_LISTENER_THREAD } from './real-action.ts';

export const REAL_PORTS: readonly string[] = [ELECTION_PORT, QUORUM_PORT, CLIENT_PORT];
/** First number for connections that the process accepts. Connections that it opens have lower numbers. */
const FIRST_ACCEPTED = 0x80000;

export interface RealServerConnection {
  readonly link: LinkId;
  readonly port: string;
  /** Server id of the learner, once the learner has sent it; -1 otherwise. */
  readonly sid: number;
}

export interface RealServerState {
  readonly connections: Map<number, RealServerConnection>;
  /** Number for the next accepted connection. */
  next: number;
  /** Transactions that were proposed by or to the process and are not applied yet. */
  proposals: readonly Txn[];
  /** Snapshot records received from the leader so far. */
  snapshot: readonly Item[];
  /** Zxid of the SNAP packet. */
  snapshotZxid: Zxid;
  /** Zxid of the latest COMMIT that the process has received; 0 for none. */
  lastCommit: Zxid;
  /** Last proposal that the process sent as leader; 0 for none. */
  lastBroadcast: Zxid;
  /** Last zxid that each learner has acknowledged, by server id. */
  readonly acks: Map<number, Zxid>;
}

export const REAL_SERVER_STATE = makePartKind<RealServerState>('real-server', {
  copy: (part) => ({ ...part, connections: new Map(part.connections), acks: new Map(part.acks) }),
  essence: ({ connections, proposals, lastBroadcast }) => [connections.size, proposals.length, lastBroadcast],
});

export function makeRealServerState(): RealServerState {
  const nothing = { proposals: [], snapshot: [], snapshotZxid: 0, lastCommit: 0, lastBroadcast: 0 };
  return { connections: new Map(), next: FIRST_ACCEPTED, ...nothing, acks: new Map() };
}

export interface RealServerContext extends ServerContext {
  readonly refs: ServerContext['refs'] & { readonly real: Ref<RealServerState> };
}

const RUN: Item = { type: 'run' };

export function startThreadEffect(thread: number, item = RUN): Effect {
  return { type: 'start', thread, item };
}

export function listenEffect(port: string): Effect {
  return startThreadEffect(threadId(REAL_LISTENER_THREAD, 0, REAL_PORTS.indexOf(port)));
}

export function closePortEffect(port: string): Effect {
  return { type: 'interrupt', thread: threadId(REAL_LISTENER_THREAD, 0, REAL_PORTS.indexOf(port)) };
}

/**
 * Records a leader's new proposal exactly once. It first appears either in the leader's log or in the first packet to a
 * learner.
 */
export function noteBroadcast(ctx: RealServerContext, txn: Txn): void {
  const { state } = peek(ctx.parts, ctx.refs.peer);
  if (state !== 'LEADING' || txn.zxid <= peek(ctx.parts, ctx.refs.real).lastBroadcast) return;

  // Proposals from older epochs are sent only to synchronize a learner.
  if (epochOf(txn.zxid) !== peek(ctx.parts, ctx.refs.peer).acceptedEpoch) return;
  const real = own(ctx.parts, ctx.refs.real);
  real.lastBroadcast = txn.zxid;
  real.proposals = [...real.proposals, txn];
  ctx.note({ type: 'broadcast', zxid: txn.zxid, txn });
}
