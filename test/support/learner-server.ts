// A learner that has accepted epoch 2 and waits for synchronization, and the packets that its leader sends.

import { own, peek } from '../../src/base/parts.ts';
import { threadId, type Item } from '../../src/base/step.ts';
import { makeZxid } from '../../src/base/zxid.ts';
import type { QuorumPeerState } from '../../src/zookeeper/zab/context.ts';
import type { ZabDecisions } from '../../src/zookeeper/zab/decisions.ts';
import type { LearnerState } from '../../src/zookeeper/zab/learner-state.ts';
import { beginFollowing, beginObserving } from '../../src/zookeeper/zab/learner.ts';
import { loadDatabase } from '../../src/zookeeper/zab/recovery.ts';
import { QUORUM_PEER } from '../../src/zookeeper/zab/thread-kinds.ts';
import { makePeerConfig } from './peer-context.ts';
import {
  effectsOf,
  give,
  killServer,
  LINK,
  makeServer,
  makeTxn,
  receive,
  runOnQuorumPeer,
  runThread,
  storeEpoch,
  storeLog,
  storeSnapshot,
  type SingleServer,
} from './single-server.ts';

export const z = makeZxid;
export const proposal = (zxid: number): Item => ({ type: 'PROPOSAL', zxid, txn: makeTxn(zxid) }) as Item;
export const commit = (zxid: number): Item => ({ type: 'COMMIT', zxid });
export const inform = (zxid: number): Item => ({ type: 'INFORM', zxid, txn: makeTxn(zxid) }) as Item;
export const NEWLEADER: Item = { type: 'NEWLEADER', zxid: z(2, 0) };
export const UPTODATE: Item = { type: 'UPTODATE', zxid: -1 };

interface Options {
  readonly isVoter?: boolean;
  readonly role?: 'follower' | 'observer';
  readonly decisions?: Partial<ZabDecisions>;
  readonly log?: readonly number[];
}

/**
 * Makes server 3, which has accepted epoch 2 and waits for the first packet of its synchronization. By default its log
 * and tree hold zxid (1,1).
 */
export function makeLearner({
  role = 'follower',
  decisions = {},
  log = [z(1, 1)],
  isVoter = role === 'follower',
}: Options = {}): SingleServer {
  const server = makeServer(isVoter ? makePeerConfig(3, [1, 2, 3]) : makePeerConfig(3, [1, 2], [3]), decisions);
  storeSnapshot(server, 'snapshot.0', []);
  if (log.length > 0) storeLog(server, 'log.100000001', log);
  storeEpoch(server, 'currentEpoch', 1);
  storeEpoch(server, 'acceptedEpoch', 1);
  join(server, role);
  server.performed.length = 0;
  server.calls.length = 0;
  return server;
}

/** Registers the learner with server 1 in `epoch`. Loads the database first if the process has just started. */
export function join(server: SingleServer, role: 'follower' | 'observer' = 'follower', epoch = 2): void {
  const { parts, refs } = server.ctx;
  if (peek(parts, refs.peer).acceptedEpoch === -1) runOnQuorumPeer(server, (ctx) => loadDatabase(ctx));
  const peer = own(parts, refs.peer);
  peer.incarnation += 1;
  peer.state = role === 'follower' ? 'FOLLOWING' : 'OBSERVING';
  peer.currentVote = { leader: 1, zxid: z(1, 1), electionEpoch: 1, peerEpoch: 1 };
  runOnQuorumPeer(server, (ctx) => (role === 'follower' ? beginFollowing(ctx) : beginObserving(ctx)));
  give(server, { type: 'connected', link: LINK } as Item);
  receive(server, { type: 'LEADERINFO', zxid: z(epoch, 0), protocolVersion: 0x10000 } as Item);
}

export function receiveAll(server: SingleServer, ...packets: Item[]): void {
  for (const packet of packets) receive(server, packet);
}

export const DIFF = (zxid: number): Item => ({ type: 'DIFF', zxid });
export const TRUNC = (zxid: number): Item => ({ type: 'TRUNC', zxid });

export function snap(server: SingleServer, zxid: number, tree: readonly number[]): void {
  receiveAll(server, { type: 'SNAP', zxid }, ...snapData(tree), { type: 'SNAPEND' });
}

function snapData(tree: readonly number[]): Item[] {
  return [{ type: 'root' }, ...tree.map((zxid) => ({ type: 'node', zxid }))].map(
    (record) => ({ type: 'SNAPDATA', record }) as Item,
  );
}

export const learnerOf = (server: SingleServer): Readonly<LearnerState> =>
  peek(server.ctx.parts, server.ctx.refs.learner);
export const peerOf = (server: SingleServer): Readonly<QuorumPeerState> => peek(server.ctx.parts, server.ctx.refs.peer);
export const qp = (server: SingleServer): string[] => effectsOf(server, QUORUM_PEER);

export function reboot(server: SingleServer): boolean {
  killServer(server);
  let ok = false;
  runOnQuorumPeer(server, (ctx) => {
    ok = loadDatabase(ctx);
  });
  return ok;
}

/** Runs the threads that the QuorumPeer thread joins during shutdown, until each has ended. */
export function finishShutdown(server: SingleServer): void {
  const thread = server.threads.get(threadId(QUORUM_PEER, 0))!;
  while (thread.blockedOn?.on === 'end') {
    runThread(server, thread.blockedOn.thread);
    give(server, { type: 'ended', thread: thread.blockedOn.thread } as Item);
  }
}

export const roleEnded = (server: SingleServer): boolean => server.outside.some((item) => item.type === 'role-ended');

export const EPOCH_WRITE = [
  'create currentEpoch.tmp',
  'append currentEpoch.tmp',
  'fsync currentEpoch.tmp',
  'rename currentEpoch',
] as const;
