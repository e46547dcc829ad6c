/**
 * Program of a node whose process is a real ZooKeeper server. Each of the process's TCP connections is a pair of
 * threads here, with a link to another node. Partitions, held packets, and crashes therefore affect the real server
 * like any other.
 *
 * Observations of the process (real-action.ts) fill the same memory and disk that a simulated server has. Conditions,
 * invariants, and view models read them there.
 */

import { assert } from '../base/assert.ts';
import { allocate, own, peek, replace, type Parts } from '../base/parts.ts';
import { threadId, type HostInput, type Item } from '../base/step.ts';
import { counterOf, epochOf } from '../base/zxid.ts';
import type { ServerContext } from '../zookeeper/server/context.ts';
import { CLIENT_PORT } from '../zookeeper/server/protocol.ts';
import { bootServer } from '../zookeeper/server/server.ts';
import { COMMIT, FOLLOWER_REQUEST } from '../zookeeper/server/thread-kinds.ts';
import { isQuorumPacket, type QuorumPacket } from '../zookeeper/zab/packet.ts';
import { bootQuorumPeer } from '../zookeeper/zab/quorum-peer.ts';
import { QUORUM_PEER, SYNC } from '../zookeeper/zab/thread-kinds.ts';
import {
  REAL_LISTENER_THREAD,
  REAL_READER_THREAD,
  REAL_SERVER_THREAD,
  REAL_WRITER_THREAD,
  socketOf,
  socketThread,
  type RealServerObservation,
  type RealServerInput,
} from './real-action.ts';
import { applyObservation } from './real-facts.ts';
import {
  listenEffect,
  makeRealServerState,
  noteBroadcast,
  REAL_SERVER_STATE,
  REAL_PORTS,
  startThreadEffect,
  type RealServerConnection,
  type RealServerContext,
} from './real-state.ts';
import type { ServerProgram } from './server-program.ts';

type ConnectAttempt = Extract<RealServerInput, { type: 'dial' }>;
type WriterInput = Extract<RealServerInput, { type: 'say' | 'hang-up' }>;

/** Replaces the simulated server of `program` with a real process. */
export function realServerProgram(program: ServerProgram): ServerProgram {
  return {
    ...program,
    isReal: true,
    hasRealDisk: true,
    edited: () => null,
    allot: (parts: Parts) =>
      Object.assign(program.allot(parts) as ServerContext['refs'], {
        real: allocate(parts, REAL_SERVER_STATE, makeRealServerState()),
      }),
    context: (base, memory) => allowLogGaps(program.context(base, memory) as ServerContext),
    boot: (ctx) => boot(ctx as RealServerContext),
    step: (ctx, input) => step(ctx as RealServerContext, input),
    serviceTimes: () => [0],
  };
}

/**
 * Disables the check for gaps in the log. If the real process loaded a log with a gap, the node that mirrors it must
 * accept that log too.
 */
function allowLogGaps(ctx: ServerContext): ServerContext {
  const { decide } = ctx;
  return Object.assign(ctx, { decide: { ...decide, zab: { ...decide.zab, checksCommittedLog: false } } });
}

function boot(ctx: RealServerContext): void {
  bootServer(ctx);
  bootQuorumPeer(ctx);
  ctx.effects.length = 0; // drops the threads that a simulated server would start
  replace(ctx.parts, ctx.refs.real, makeRealServerState());
  ctx.effects.push(startThreadEffect(threadId(REAL_SERVER_THREAD, 0)), listenEffect(CLIENT_PORT));

  // These threads represent the real process's threads. They are idle, but a script can stall them.
  for (const kind of [QUORUM_PEER, SYNC, FOLLOWER_REQUEST, COMMIT]) {
    ctx.effects.push(startThreadEffect(threadId(kind, 0)));
  }
}

function step(ctx: RealServerContext, input: Item): void {
  switch (ctx.thread.kind) {
    case REAL_SERVER_THREAD:
      return input.type === 'run' ? undefined : applyObservation(ctx, input as RealServerObservation);
    case REAL_LISTENER_THREAD:
      return stepListener(ctx, input as HostInput);
    case REAL_READER_THREAD:
      return stepReader(ctx, input as HostInput | ConnectAttempt);
    case REAL_WRITER_THREAD:
      return stepWriter(ctx, input as HostInput | WriterInput);
    case QUORUM_PEER:
      if (input.type === 'queue') {
        ctx.effects.push({ type: 'enqueue', to: threadId(SYNC, 0), item: { ...input, type: 'log' } });
      }
      break;
    default:
  }
}

function stepListener(ctx: RealServerContext, input: HostInput | { readonly type: 'run' }): void {
  const port = REAL_PORTS[ctx.thread.key];
  assert(port !== undefined, 'a listener has a port');
  if (input.type === 'interrupted') {
    ctx.effects.push({ type: 'unlisten', port });
    ctx.thread.ending = true;
    return;
  }

  if (input.type === 'run') ctx.effects.push({ type: 'listen', port });
  if (input.type === 'accepted') {
    const real = own(ctx.parts, ctx.refs.real);
    const socket = real.next;
    real.next += 1;
    real.connections.set(socket, { link: input.link, port, sid: -1 });
    const item = { type: 'accepted-by-real', port, from: input.from };
    ctx.effects.push(
      startThreadEffect(socketThread(REAL_WRITER_THREAD, socket)),
      startThreadEffect(socketThread(REAL_READER_THREAD, socket), item),
    );
  }

  ctx.thread.blockedOn = { on: 'accept', port };
}

type ReaderInput = HostInput | ConnectAttempt | { readonly type: 'accepted-by-real' };

function stepReader(ctx: RealServerContext, input: ReaderInput): void {
  const socket = socketOf(ctx.thread);
  switch (input.type) {
    case 'dial': {
      own(ctx.parts, ctx.refs.real).connections.set(socket, { link: -1, port: input.port, sid: -1 });
      ctx.effects.push({ type: 'connect', to: input.server, port: input.port });
      ctx.thread.blockedOn = { on: 'connect', deadline: null };
      return;
    }
    case 'connected': {
      const { connections } = own(ctx.parts, ctx.refs.real);
      const port = connections.get(socket)?.port ?? '';
      connections.set(socket, { link: input.link, port, sid: -1 });
      ctx.effects.push(startThreadEffect(socketThread(REAL_WRITER_THREAD, socket)));
      break;
    }
    case 'packet':
      if (isQuorumPacket(input.packet)) recordIncomingPacket(ctx, socket, input.packet);
      break;
    case 'accepted-by-real':
      break;
    default: {
      // The connection was refused, or either side closed it.
      const known = peek(ctx.parts, ctx.refs.real).connections.get(socket);
      if (known !== undefined && known.link !== -1) ctx.effects.push({ type: 'close', link: known.link });
      ctx.effects.push({ type: 'interrupt', thread: socketThread(REAL_WRITER_THREAD, socket) });
      own(ctx.parts, ctx.refs.real).connections.delete(socket);
      ctx.thread.ending = true;
      return;
    }
  }
  const link = peek(ctx.parts, ctx.refs.real).connections.get(socket)?.link;
  if (link === undefined) ctx.thread.ending = true;
  else ctx.thread.blockedOn = { on: 'read', link, deadline: null };
}

function stepWriter(ctx: RealServerContext, input: HostInput | WriterInput | { readonly type: 'run' }): void {
  const socket = socketOf(ctx.thread);
  const known = peek(ctx.parts, ctx.refs.real).connections.get(socket);
  ctx.thread.blockedOn = null;
  switch (input.type) {
    case 'run':
      return;
    case 'say':
      if (known === undefined) break;
      if (isQuorumPacket(input.packet)) recordOutgoingPacket(ctx, known, input.packet);
      ctx.effects.push({ type: 'send', link: known.link, packet: input.packet });
      return;
    case 'hang-up':
      if (known !== undefined) {
        ctx.effects.push({ type: 'interrupt', thread: socketThread(REAL_READER_THREAD, socket) });
      }
      break;
    default:
  }

  ctx.thread.ending = true;
}

/** Records proposals, snapshots and acks that the process receives. */
function recordIncomingPacket(ctx: RealServerContext, socket: number, packet: QuorumPacket): void {
  const real = own(ctx.parts, ctx.refs.real);
  const known = real.connections.get(socket);
  switch (packet.type) {
    case 'PROPOSAL':
    case 'INFORM':
    case 'INFORMANDACTIVATE':
      real.proposals = [...real.proposals, packet.txn];
      return;
    case 'COMMIT':
    case 'COMMITANDACTIVATE':
      real.lastCommit = packet.zxid;
      return;
    case 'SNAP':
      real.snapshot = [];
      real.snapshotZxid = packet.zxid;
      return;
    case 'SNAPDATA':
      real.snapshot = [...real.snapshot, packet.record];
      return;
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO':
      if (known !== undefined) real.connections.set(socket, { ...known, sid: packet.sid });
      return;
    case 'ACK':
      if (known !== undefined) real.acks.set(known.sid, packet.zxid);
      break;
    default:
  }
}

/** Records the decisions that the process's outgoing packets reveal, such as how it synchronizes a learner. */
function recordOutgoingPacket(ctx: RealServerContext, { sid }: RealServerConnection, packet: QuorumPacket): void {
  switch (packet.type) {
    case 'PROPOSAL':
      return noteBroadcast(ctx, packet.txn);
    case 'DIFF':
    case 'TRUNC':
    case 'SNAP': {
      const { lastProcessedZxid } = peek(ctx.parts, ctx.refs.database);
      const unknown = { peerLastZxid: 0, minCommittedLog: 0, maxCommittedLog: 0, proposals: 0, withData: false };
      ctx.note({
        type: 'sync-plan',
        sid,
        mode: packet.type,
        row: '',
        zxid: packet.zxid,
        lastProcessedZxid,
        ...unknown,
      });
      return;
    }
    case 'ACK':
      if (counterOf(packet.zxid) === 0 && !peek(ctx.parts, ctx.refs.peer).serving) {
        ctx.note({ type: 'learner-acked-newleader', epoch: epochOf(packet.zxid), mode: 'DIFF' });
      }
      break;
    default:
  }
}
