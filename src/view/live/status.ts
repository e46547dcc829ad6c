/** Picks the one thing that best describes the ensemble's state, for the caption between steps. */

import { sessionRecordOf } from '../../actions/script-memory.ts';
import { findLatestSession } from '../../actions/session-record.ts';
import { isShuttingDown } from '../../actions/verbs/stop.ts';
import { firstIndexBeyond } from '../../base/binary-search.ts';
import { peek } from '../../base/parts.ts';
import type { ClientHandle, Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import {
  absentServers,
  isClientCutOff,
  isQuorum,
  isQuorumPossible,
  isRunning,
  listServersInContact,
  type Absence,
  type WorkingQuorum,
} from '../../ensemble/health.ts';
import { currentServers, isRemoved, processStatus } from '../../ensemble/views.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import type { World } from '../../kernel/world.ts';
import { NO_SESSION } from '../../zookeeper/server/protocol.ts';
import { isFrozen } from '../application/picture/stalls.ts';
import { configsKnownToServer, listDestroyedVoters } from '../facts/membership.ts';
import type { RunMoment } from '../facts/session-deadline.ts';
import type { Standstill } from '../facts/standstill.ts';
import { doTreesDiffer } from '../logs/gap.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import { findRollback } from '../record/commits.ts';
import type { EventLog } from '../record/event-log.ts';
import { findFirstWait, type Countdown, type Wait } from './countdowns.ts';
import { findHoldup, isForSyncLimit, type Holdup } from './holdup.ts';
import { clientTraffic } from './traffic.ts';

export interface AbsentServer {
  readonly name: string;
  readonly why: Absence | 'diverged' | 'destroyed';
}

/** The server that a quorum has voted for, and what it's still waiting for. */
export interface Favorite {
  readonly name: string;
  readonly awaits: 'votes' | 'better-vote' | 'followers';
}

type LeaderLoss = 'stopping' | 'down' | 'destroyed' | 'paused' | 'stepped-down' | 'no-quorum';

export type Condition =
  | ({ readonly kind: 'countdown' } & Wait)
  | { readonly kind: 'not-started' }
  | { readonly kind: 'no-quorum' }
  | { readonly kind: 'standstill'; readonly cause: Standstill }
  /** The servers that could form a quorum are still following a leader that can't. */
  | {
      readonly kind: 'unnoticed';
      readonly leader: string;
      readonly why: LeaderLoss;
    }
  | { readonly kind: 'electing'; readonly favorite: Favorite | null; readonly holdup: Holdup | null }
  /** Clients that `haveClosed` their sessions on purpose are named only if no others are away. */
  | {
      readonly kind: 'reconnecting';
      readonly leader: string;
      readonly clients: readonly string[];
      readonly haveClosed: boolean;
    }
  | {
      readonly kind: 'working';
      readonly leader: string;
      /** Number of servers that work with the leader, including itself. */
      readonly servers: number;
      readonly absent: readonly AbsentServer[];
      /** Whether the failure of any one more voter would end the quorum. */
      readonly isFragile: boolean;
      /** Whether every client that was ever started is connected. */
      readonly areClientsConnected: boolean;
    };

/** A server is behind if it lacks a write that was committed this long ago. */
const BEHIND_US = 1_000_000;
/**
 * Order in which countdowns are picked for the caption. Servers' timeouts come first, because they explain why clients
 * are waiting.
 */
const PRIORITY: readonly Countdown['kind'][] = ['follower', 'leader', 'session', 'connection', 'joining'];

/** Returns the members of the working quorum that aren't in sync with its leader. */
export function listLaggards(
  ensemble: Ensemble,
  eventLog: EventLog,
  { leader, members }: WorkingQuorum,
  time: number,
): AbsentServer[] {
  const { parts, events } = ensemble.world;
  const { txns } = eventLog.commits;
  const appliedOn = ({ refs }: ServerHandle): number => peek(parts, refs.database).lastProcessedZxid;
  const older = firstIndexBeyond(countUpToEvent(txns, events), (i) => (txns[i]?.at ?? Infinity) > time - BEHIND_US);
  const commit = txns[older - 1];
  const settled =
    commit === undefined || findRollback(eventLog.commits, commit, events) !== undefined ? 0 : commit.txn.zxid;
  const epoch = peek(parts, leader.refs.peer).currentEpoch;

  return members.flatMap((member): AbsentServer[] => {
    const { node, name } = member;
    const sync = eventLog.live.syncs.findLast(
      (each) => each.node === node && each.epoch === epoch && each.event <= events,
    );
    if (sync?.end?.outcome === 'differs') return [{ name, why: 'diverged' }];
    if (appliedOn(member) < Math.max(settled, sync?.gap.last ?? 0)) return [{ name, why: 'behind' }];
    return doTreesDiffer(ensemble, { node, leaderNode: leader.node, epoch }) ? [{ name, why: 'diverged' }] : [];
  });
}

/** Returns the condition that best describes the ensemble at `time`. */
export function findCondition(
  { ensemble, eventLog, quorum }: RunMoment,
  countdowns: readonly Countdown[],
  time: number,
  laggards: readonly AbsentServer[] = [],
): Condition {
  const holdup = findHoldup(ensemble, eventLog, time);
  if (holdup?.standstill) return { kind: 'standstill', cause: holdup.standstill };
  if (holdup !== null) return heldUpCondition(ensemble, holdup);

  // Without a working leader, it doesn't matter who waits to reach a server. With one, an old leader's step-down doesn't.
  const ignored: readonly Countdown['kind'][] = quorum === null ? ['connection', 'joining'] : ['leader'];
  const { world } = ensemble;
  const clients = ensemble.clients.filter((client) => isReconnecting(world, client));

  // Reconnecting routinely takes a second or two, so the session is worth a mention only once half of its time is gone.
  const isRoutine = ({ kind, node, endsAt, lengthUs }: Countdown): boolean =>
    kind === 'session' && endsAt - world.now > lengthUs / 2 && clients.some((client) => client.node === node);

  // While a majority can elect a leader, that matters more than the timeouts of the servers outside it.
  const majority = quorum === null ? listServersInContact(ensemble) : [];
  const isAside = ({ kind, node }: Countdown): boolean =>
    (kind === 'leader' || kind === 'follower') && majority.length > 0 && majority.every((each) => each.node !== node);
  const notable = countdowns.filter((each) => !ignored.includes(each.kind) && !isRoutine(each) && !isAside(each));
  const wait = findFirstWait(notable, PRIORITY);
  if (wait !== null) return { kind: 'countdown', ...wait };

  if (quorum === null) return leaderlessCondition(ensemble);
  const { leader, members } = quorum;
  if (isShuttingDown(world, leader.node)) return { kind: 'unnoticed', leader: leader.name, why: 'stopping' };

  const started = ensemble.clients.filter(({ node }) => peek(world.parts, nodeOf(world, node).part).process !== 0);
  const connected = started.filter(
    ({ node, client }) => isRunning(world, node) && peek(world.parts, client).state === 'CONNECTED',
  );

  // A client that's cut off and has lost its session may never be back, so it mustn't hide how the others fare.
  const isAwaited = ({ node, client }: ClientHandle): boolean =>
    connected.length === 0 || !isClientCutOff(ensemble, node) || peek(world.parts, client).session !== NO_SESSION;
  if (clients.some(isAwaited)) {
    const dropped = clients.filter(({ client }) => !peek(world.parts, client).closing);
    const haveClosed = dropped.length === 0;
    return {
      kind: 'reconnecting',
      leader: leader.name,
      clients: (haveClosed ? clients : dropped).map(({ name }) => name),
      haveClosed,
    };
  }

  const needed = members.filter((member) => !isQuorum(ensemble, leader, members.toSpliced(members.indexOf(member), 1)));
  const destroyed = listDestroyedVoters(ensemble, configsKnownToServer(ensemble, leader));
  const absent = [
    ...absentServers(ensemble, quorum),
    ...destroyed.map(({ name }): AbsentServer => ({ name, why: 'destroyed' })),
  ];
  const isFragile = needed.length === members.length && absent.length > 0;
  const areClientsConnected = connected.length === started.length;
  const servers = members.length - laggards.length;
  return {
    kind: 'working',
    leader: leader.name,
    servers,
    absent: [...absent, ...laggards],
    isFragile,
    areClientsConnected,
  };
}

/** Whether a client that has had a session is on its way back, with that session or with a new one. */
function isReconnecting(world: World, { node, client }: ClientHandle): boolean {
  if (!isRunning(world, node) || isFrozen(world, node)) return false;

  const own = peek(world.parts, client);
  if (own.state === 'CONNECTING') return findLatestSession(sessionRecordOf(world), node) !== undefined;

  // A workload opens a new session at its next request.
  const traffic = clientTraffic(own, world.now);
  return own.state === 'CLOSED' && traffic !== null && traffic.rate !== 0;
}

function heldUpCondition(ensemble: Ensemble, holdup: Holdup): Condition {
  const { wait, failing } = holdup;
  const isLeaderUnmissed = wait !== null && isForSyncLimit(wait) && failing === null;
  return isLeaderUnmissed
    ? { kind: 'countdown', ...wait }
    : { kind: 'electing', favorite: findFavorite(ensemble), holdup };
}

function leaderlessCondition(ensemble: Ensemble): Condition {
  const { world } = ensemble;
  if (world.now === 0) return { kind: 'not-started' };
  if (!isQuorumPossible(ensemble)) return { kind: 'no-quorum' };

  const servers = currentServers(ensemble);
  const running = servers.filter(({ node }) => processStatus(world, node) === 'starting' || isRunning(world, node));
  const followed = running.map(({ refs }) => {
    const { state, serving } = peek(world.parts, refs.peer);
    return !serving ? null : state === 'LEADING' ? undefined : peek(world.parts, refs.learner).leader;
  });

  const leader = followed.includes(null) ? undefined : ensemble.servers.findLast(({ sid }) => followed.includes(sid));
  if (leader === undefined) return { kind: 'electing', favorite: findFavorite(ensemble), holdup: null };

  return { kind: 'unnoticed', leader: leader.name, why: findLeaderLoss(ensemble, leader) };
}

function findLeaderLoss(ensemble: Ensemble, { node, refs }: ServerHandle): LeaderLoss {
  const { world } = ensemble;
  if (isRemoved(ensemble, node)) return 'destroyed';
  if (!isRunning(world, node)) return processStatus(world, node) === 'up' ? 'paused' : 'down';

  const isLeading =
    peek(world.parts, refs.peer).state === 'LEADING' && peek(world.parts, refs.leader).stage !== 'shutdown';
  return isLeading ? 'no-quorum' : 'stepped-down';
}

function findFavorite(ensemble: Ensemble): Favorite | null {
  const { world } = ensemble;
  const running = currentServers(ensemble).filter(({ node }) => isRunning(world, node));
  const voteOf = ({ refs }: ServerHandle): number | undefined => {
    const { state, currentVote, serving } = peek(world.parts, refs.peer);
    const { stage, proposal } = peek(world.parts, refs.election);
    if (stage !== 'idle') return proposal.leader;

    // A server that still serves has only its vote from the last election.
    return state === 'LOOKING' || serving ? undefined : currentVote?.leader;
  };

  // A follower that has synchronized with a candidate hasn't yet noticed that the candidate's last term is over.
  const isLeftOver = (voter: ServerHandle, candidate: ServerHandle): boolean =>
    peek(world.parts, candidate.refs.peer).state === 'LOOKING' &&
    peek(world.parts, voter.refs.peer).state === 'FOLLOWING' &&
    peek(world.parts, voter.refs.learner).newLeaderAcked;

  const votersFor = (candidate: ServerHandle): ServerHandle[] =>
    running.filter((voter) => voteOf(voter) === candidate.sid && !isLeftOver(voter, candidate));
  const favorite = running.find((each) => voteOf(each) === each.sid && isQuorum(ensemble, each, votersFor(each)));
  if (favorite === undefined) return null;

  const { name, refs } = favorite;
  const { state, serving } = peek(world.parts, refs.peer);
  if (state === 'LEADING') return serving ? null : { name, awaits: 'followers' };
  return { name, awaits: peek(world.parts, refs.election).stage === 'looking' ? 'votes' : 'better-vote' };
}
