/** Test sequences that focus on clients: switching servers, watches, ending sessions, and competing recipes. */

import { bytesOfUtf8 } from '../../base/bytes.ts';
import type { Submission } from '../../zookeeper/client/items.ts';
import { OPEN_ACL_UNSAFE, READ_ACL_UNSAFE } from '../../zookeeper/server/protocol.ts';
import { COMMIT, COMMIT_WORKER, FOLLOWER_REQUEST } from '../../zookeeper/server/thread-kinds.ts';
import { QUORUM_PEER, SYNC } from '../../zookeeper/zab/thread-kinds.ts';
import type { EpisodeMove, TargetRole } from './episode-moves.ts';
import { pickFrom, type RandomInt } from './plan.ts';
import { BARRIER, ELECTION, GUARDED, LOCK } from './recipe-operations.ts';
import {
  faultMove,
  WAIT_FOR_REPLIES,
  FINISH_PENDING_CALLS,
  stallAfterStep,
  WAIT_FOR_ALL_JOINED,
  overwriteMove,
  START_SERVER,
  waitMove,
} from './theme-moves.ts';

/** Ensemble limits that reduce the I-LIVE deadline for a reply to 4.4 s. */
export const REQUEST_BURST_LIMITS = { initLimit: '3', maxSessionTimeout: '20s' } as const;
const WAIT_UNTIL_IDLE: EpisodeMove = waitMove(4_500_000);
const LONG_WAIT_FOR_REPLIES: EpisodeMove = { type: 'until', what: 'answered', withinUs: 5_000_000 };

/** A client sets a watch while another changes the node, and the server is slow to process both. */
export function watchRaceMoves(below: RandomInt): EpisodeMove[] {
  const read = (watch: boolean): EpisodeMove => ({
    type: 'invoke',
    who: 0,
    operation: { op: 'getData', path: '/a', watch },
  });
  return [
    faultMove('follower', START_SERVER), // has no effect on a running server, but lets later moves refer to it as `touched`
    { type: 'client', what: 'move', to: 'touched', who: 0 },
    ...FINISH_PENDING_CALLS,
    read(true),
    stallAfterStep('touched', pickFrom(below, [COMMIT_WORKER, COMMIT_WORKER, COMMIT]), below),
    overwriteMove(below, 1),
    waitMove(pickFrom(below, [3000, 10_000])),
    read(false),
    waitMove(60_000),
    read(false),
    WAIT_FOR_REPLIES,
  ];
}

/** A client moves between servers, reads and writes the same node at each, and returns to the first. One server is slow. */
export function changingServerMoves(below: RandomInt): EpisodeMove[] {
  const pick = <T>(list: readonly T[]): T => pickFrom(below, list);
  const forUs = pick([10_000, 30_000, 100_000]);
  const goTo = (to: TargetRole): EpisodeMove[] => [
    { type: 'client', what: 'move', to, who: 0 },
    ...FINISH_PENDING_CALLS,
    { type: 'invoke', who: 0, operation: { op: 'getData', path: '/a', watch: false } },
    overwriteMove(below, 0),
    waitMove(pick([1000, 3000, 10_000])),
  ];
  return [
    faultMove('any', { type: 'stall', kind: pick([FOLLOWER_REQUEST, FOLLOWER_REQUEST, COMMIT]), newest: false, forUs }),
    ...goTo('touched'),
    ...goTo('any'),
    ...goTo('touched'),
    waitMove(forUs),
  ];
}

/**
 * A request is delayed in its server while the client closes its session or lets it expire. Slow log threads delay the
 * end of the session.
 */
export function sessionEndMoves(below: RandomInt): EpisodeMove[] {
  const pick = <T>(list: readonly T[]): T => pickFrom(below, list);
  const data = bytesOfUtf8('e');
  const isClosing = below(2) === 0;
  const slow = (forUs: number): EpisodeMove =>
    faultMove('follower', { type: 'stall', kind: SYNC, newest: false, forUs });
  const late: Submission = pick([
    { op: 'create', path: '/late-', data, acl: OPEN_ACL_UNSAFE, mode: 'EPHEMERAL_SEQUENTIAL' },
    { op: 'create', path: '/late-', data, acl: OPEN_ACL_UNSAFE, mode: 'EPHEMERAL_SEQUENTIAL' },
    { op: 'setData', path: '/a', data: null, version: -1 },
  ] as const);

  const forUs = isClosing ? pick([2000, 10_000, 30_000]) : pick([500_000, 800_000, 1_300_000, 1_600_000]);
  return [
    faultMove('follower', { type: 'stall', kind: FOLLOWER_REQUEST, newest: false, forUs }),
    { type: 'client', what: 'move', to: 'touched', who: 0 },
    waitMove(10_000),
    WAIT_FOR_REPLIES,
    slow(forUs + 50_000),
    slow(forUs + 50_000),
    { type: 'invoke', who: 0, operation: late },
    waitMove(pick([1000, 3000])),
    ...(isClosing
      ? ([
          { type: 'client', what: 'move', to: 'any', who: 0 },
          waitMove(pick([3000, 10_000])),
          {
            type: 'invoke',
            who: 0,
            operation: pick([{ op: 'closeSession' }, { op: 'setData', path: '/a', data, version: -1 }] as const),
          },
        ] as const)
      : ([{ type: 'client', what: 'kill', to: 'any', who: 0 }] as const)),
    waitMove(forUs + 100_000),
    { type: 'start-all' },
    WAIT_FOR_ALL_JOINED,
  ];
}

/**
 * A follower is slow to receive a write that has already completed on the leader. The follower's client calls sync and
 * then reads.
 */
export function syncThenReadMoves(below: RandomInt): EpisodeMove[] {
  const forUs = pickFrom(below, [30_000, 100_000]);
  return [
    faultMove('follower', START_SERVER),
    { type: 'client', what: 'move', to: 'touched', who: 0 },
    { type: 'client', what: 'move', to: 'leader', who: 1 },
    ...FINISH_PENDING_CALLS,
    faultMove('touched', { type: 'stall', kind: QUORUM_PEER, newest: false, forUs }),
    overwriteMove(below, 1),
    waitMove(pickFrom(below, [6000, 10_000])),
    { type: 'invoke', who: 0, operation: { op: 'sync', path: '/a' } },
    ...FINISH_PENDING_CALLS,
    { type: 'invoke', who: 0, operation: { op: 'getData', path: '/a', watch: false } },
    waitMove(forUs),
    WAIT_FOR_REPLIES,
  ];
}

/** Connects two clients to the same follower, which must report both sessions to the leader. */
export function sharedFollowerMoves(): EpisodeMove[] {
  const goTo = (who: number): EpisodeMove => ({ type: 'client', what: 'move', to: 'touched', who });
  return [WAIT_FOR_ALL_JOINED, faultMove('follower', START_SERVER), goTo(1), goTo(2)];
}

/**
 * Creates a container whose only child is then deleted, and a znode with a short TTL. The leader must delete both. It
 * also creates and deletes a znode under a quota, whose count must end up unchanged. To test ACLs, one znode is
 * accessible only to this client, and another is made read-only while a write to it is in flight.
 */
export function expiringZnodeMoves(): EpisodeMove[] {
  const made = { data: null, acl: OPEN_ACL_UNSAFE } as const;
  const operations: readonly Submission[] = [
    { op: 'auth', scheme: 'digest', auth: bytesOfUtf8('u0:p') },
    { op: 'create', path: '/own', ...made, acl: [{ perms: 31, scheme: 'auth', id: '' }], mode: 'PERSISTENT' },
    { op: 'create', path: '/sealed', ...made, mode: 'PERSISTENT' },
    { op: 'setACL', path: '/sealed', acl: READ_ACL_UNSAFE, version: -1 },
    { op: 'setData', path: '/sealed', data: null, version: -1 },
    { op: 'createTTL', path: '/short', ...made, mode: 'PERSISTENT_WITH_TTL', ttlMs: 300 },
    { op: 'createContainer', path: '/holder', ...made, mode: 'CONTAINER' },
    { op: 'create', path: '/holder/x', ...made, mode: 'PERSISTENT' },
    { op: 'delete', path: '/holder/x', version: -1 },
  ];

  const below: readonly Submission[] = [
    { op: 'create', path: '/a/counted', ...made, mode: 'PERSISTENT' },
    { op: 'delete', path: '/a/counted', version: -1 },
  ];

  const ask = (operation: Submission): EpisodeMove => ({ type: 'invoke', who: 1, operation });
  return [
    ...operations.map(ask),
    ask({ op: 'setquota', path: '/a', limit: 'count', value: 100 }),
    waitMove(60_000), // lets setquota finish its series of requests
    ...below.map(ask),
    waitMove(10_000),
  ];
}

/**
 * Clients of one idle server repeatedly send requests at almost the same time. They then stay silent until all have
 * replies, so no later request can wake a stuck server.
 */
export function requestBurstMoves(below: RandomInt): EpisodeMove[] {
  const ask = (who: number): EpisodeMove => {
    const read: Submission = { op: 'getData', path: '/a', watch: false };
    return below(3) === 0 ? overwriteMove(below, who) : { type: 'invoke', who, operation: read };
  };
  const gathering = [0, 1, 2].map((who): EpisodeMove => ({ type: 'client', what: 'move', to: 'touched', who }));
  const round = (): EpisodeMove[] => [
    ask(0),
    waitMove(below(300)),
    ask(1),
    waitMove(below(300)),
    ask(2),
    waitMove(300),
    LONG_WAIT_FOR_REPLIES,
  ];
  return [faultMove('any', START_SERVER), ...gathering, WAIT_UNTIL_IDLE, ...Array.from({ length: 20 }, round).flat()];
}

/** Several clients use the same recipe. One of them fails or pauses, and the others continue. */
export function competingRecipeMoves(below: RandomInt): EpisodeMove[] {
  const pick = <T>(list: readonly T[]): T => pickFrom(below, list);
  const by = (who: number, operation: Submission): EpisodeMove[] => [
    { type: 'invoke', who, operation },
    waitMove(pick([0, 3000, 30_000])),
  ];

  const all = (operation: Submission): EpisodeMove[] => [0, 1, 2].flatMap((who) => by(who, operation));
  const one = below(3);
  const ends: EpisodeMove = { type: 'client', what: pick(['kill', 'disconnect']), to: 'any', who: one };
  const data = bytesOfUtf8(`v${below(1000)}`);
  const write: Submission = { op: 'guarded-set', path: LOCK, target: GUARDED, data };
  switch (below(3)) {
    case 0: {
      const [take, give] = pick([
        [
          { op: 'lock', path: LOCK },
          { op: 'unlock', path: LOCK },
        ],
        [
          { op: 'elect', path: ELECTION },
          { op: 'resign', path: ELECTION },
        ],
      ] as const);
      return [
        ...all(take),
        waitMove(30_000),
        ends,
        waitMove(pick([30_000, 1_500_000])),
        ...all(give),
        { type: 'start-all' },
        WAIT_FOR_REPLIES,
      ];
    }
    case 1: {
      const enter: Submission = { op: 'enter', path: BARRIER, size: 2 };
      return [
        ...by(0, enter),
        ...by(1, enter),
        waitMove(30_000),
        ...by(below(2), { op: 'leave', path: BARRIER }),
        waitMove(30_000),
        ...all({ op: 'leave', path: BARRIER }),
      ];
    }
    default:
      return [
        ...by(0, { op: 'lock', path: LOCK }),
        ...by(0, write),
        ...by(1, { op: 'lock', path: LOCK }),
        { type: 'client', what: 'pause', to: 'any', who: 0 },
        waitMove(pick([1_500_000, 2_500_000])),
        ...by(1, write),
        { type: 'client', what: 'resume', to: 'any', who: 0 },
        waitMove(pick([30_000, 300_000])),
        { type: 'client', what: 'open', to: 'any', who: 0 },
        waitMove(300_000),
        ...by(0, write),
        ...by(1, { op: 'unlock', path: LOCK }),
        WAIT_FOR_REPLIES,
      ];
  }
}
