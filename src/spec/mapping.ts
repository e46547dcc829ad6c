/**
 * Maps a server's events to steps. Wherever possible, a step comes from what the server does to its disk and its
 * connections, so it doesn't depend on what the server believes. This file decides which step happened, and never
 * whether it was allowed: that's up to the rules.
 */

import type { EventNote } from '../actions/note.ts';
import { peek } from '../base/parts.ts';
import { keyOf, type Effect, type LinkId } from '../base/step.ts';
import { kindOf } from '../base/step.ts';
import { counterOf, epochOf } from '../base/zxid.ts';
import { serverRefsAt } from '../ensemble/memory.ts';
import type { DiskPart } from '../kernel/disk-state.ts';
import { nodeOf } from '../kernel/node-index.ts';
import type { World } from '../kernel/world.ts';
import type { ServerRefs } from '../zookeeper/server/server-state.ts';
import { handlerRef } from '../zookeeper/zab/leader-state.ts';
import { isQuorumPacket, type ServerState } from '../zookeeper/zab/packet.ts';
import { configIn, type QuorumConfig } from '../zookeeper/zab/quorum-config.ts';
import { PURGE } from '../zookeeper/zab/thread-kinds.ts';
import { durableAfter, durableEpoch, durableHistory, historyAt } from './durable.ts';
import { describeStep, type Firing } from './firing.ts';
import type { Refinement, StepListener } from './refinement.ts';
import type { RuleArguments } from './rule.ts';
import type { ScopeLimit } from './scope-limits.ts';
import { at, commonPrefix, isPrefix, NONE, transactionsOf, type Config, type Zab } from './state.ts';
import { mayFire, RULES, scopeOf, type RuleName } from './step.ts';

/** An event of one server. */
export interface Moment {
  readonly refinement: Refinement;
  readonly zab: Zab;
  readonly world: World;
  readonly server: number;
  readonly onStep: StepListener | undefined;
}

export function mapEffect(moment: Moment, effect: Effect): void {
  switch (effect.type) {
    case 'send':
      return mapSend(moment, effect);
    case 'fsync':
      // The thread's event only starts the fsync. The disk's event completes it.
      return moment.world.record.actor === 'disk' ? mapFsync(moment, effect.files) : undefined;
    case 'create':
    case 'rename':
    case 'truncate':
    case 'delete':
      return mapDisk(moment);
    case 'exit':
      return stop(moment);
    default:
  }
}

export function mapNote(moment: Moment, note: EventNote): void {
  const { zab, world, server } = moment;
  switch (note.type) {
    case 'state':
      return mapRole(moment, note.state);
    case 'epoch-proposed':
      mapConfig(moment);
      requireFollowers(moment, note.from, at(zab.servers, server).config);
      // The leader is its own follower, but sends itself no packets, so its follower steps are inferred.
      fire(moment, 'reportEpoch', { peer: server, epoch: at(zab.servers, server).acceptedEpoch });
      return fire(moment, 'proposeEpoch', { epoch: note.epoch });
    case 'sync-plan':
      return mapSyncPlan(moment);
    case 'established':
      return mapEstablished(moment, note.epoch);
    case 'broadcast':
      return mapProposal(moment, note);
    case 'committed':
      return mapCommit(moment, note);
    case 'config-activated':
      return mapConfig(moment);
    case 'delivered':
      // Skips log replay, which the note 'recovered' covers, and transactions that the leader resends after a SNAP that
      // already holds them.
      if (
        note.via === 'recovery' ||
        (note.via === 'sync' && isPrefix(zab, note.zxid, at(zab.servers, server).applied))
      ) {
        return;
      }
      return fire(moment, 'deliver', { zxid: note.zxid });
    case 'recovered':
      return fire(moment, 'load', { zxid: historyAt(zab, note.lastProcessedZxid) });
    case 'snapshot-installed':
      return fire(moment, 'load', { zxid: historyAt(zab, note.zxid) });
    case 'serving': {
      if (!note.serving) return stop(moment);
      const epoch = peek(world.parts, refsOf(moment).peer).currentEpoch;
      becomePrimary(moment, epoch);
      return fire(moment, 'serve', { epoch });
    }
    case 'node-down':
      stop(moment);
      return note.how === 'removed' ? undefined : mapDisk(moment);
    default:
  }
}

function fire(
  { refinement, zab, world, server, onStep }: Moment,
  rule: RuleName,
  args: Partial<RuleArguments> = {},
): void {
  if (refinement.end !== null) return;
  const step = {
    rule,
    server,
    peer: args.peer ?? 0,
    epoch: args.epoch ?? 0,
    zxid: args.zxid ?? 0,
    config: args.config ?? zab.firstConfig,
  };

  const scope = scopeOf(zab, step);
  onStep?.(zab, step);
  refinement.steps += 1;
  if (mayFire(RULES[rule], scope)) RULES[rule].effect(scope);
  else if (isPromiseOfNonVoter(zab, step)) {
    refinement.end = { type: 'out-of-scope', event: world.record.id, limit: 'non-voter' };
  } else {
    refinement.end = {
      type: 'broken',
      event: world.record.id,
      firing: { ...describeStep(zab, step), ...purgeOf(world) },
    };
  }
}

function purgeOf({ record: { effect, thread } }: World): Pick<Firing, 'purgedFile'> {
  return effect?.type === 'delete' && kindOf(thread) === PURGE ? { purgedFile: effect.file } : {};
}

/**
 * Whether the step promises something about the disk of a follower that has no vote in the epoch. No leader relies on
 * such a promise.
 */
function isPromiseOfNonVoter(
  zab: Zab,
  { rule, server, epoch }: { rule: RuleName; server: number; epoch: number },
): boolean {
  const e = zab.epochs[epoch];
  if (e === undefined || e.leader === NONE || !['adoptEpoch', 'ackNewLeader', 'ack'].includes(rule)) return false;
  return ![e.config, e.nextConfig].some((config) => config?.verifier.voters.includes(at(zab.servers, server).sid));
}

function leaveScope({ refinement, world }: Moment, limit: ScopeLimit): void {
  refinement.end ??= { type: 'out-of-scope', event: world.record.id, limit };
}

function stop(moment: Moment): void {
  if (at(moment.zab.servers, moment.server).isServing) fire(moment, 'stop');
}

/** A message takes effect when it's sent. By the time an ack arrives, the follower may have accepted a later epoch. */
function mapSend(moment: Moment, { link, packet }: Extract<Effect, { type: 'send' }>): void {
  const { zab, world, server } = moment;
  if (packet.type === 'UPTODATE') return mapUpToDate(moment, link);

  const learner = peek(world.parts, refsOf(moment).learner);
  if (link !== learner.link || !isQuorumPacket(packet) || at(zab.servers, server).isObserver) return;

  const epoch = learner.newEpoch;
  // The ack of UPTODATE looks the same as that of NEWLEADER, and promises nothing.
  if (packet.type === 'ACK' && counterOf(packet.zxid) > 0) return fire(moment, 'ack', { epoch, zxid: packet.zxid });
  if (packet.type === 'ACK' && learner.stage === 'newleader') return fire(moment, 'ackNewLeader', { epoch });

  const peer = zab.servers.findIndex(({ sid }) => sid === learner.leader);
  if (packet.type === 'FOLLOWERINFO') return fire(moment, 'reportEpoch', { peer, epoch: epochOf(packet.zxid) });

  // A currentEpoch of -1 tells the leader not to count this ACKEPOCH.
  if (packet.type === 'ACKEPOCH' && packet.currentEpoch !== -1) {
    fire(moment, 'promise', { peer, epoch, zxid: historyAt(zab, packet.zxid) });
  }
}

function mapUpToDate(moment: Moment, link: LinkId): void {
  const peer = learnerOn(moment, link);
  if (peer === NONE) return;

  const epoch = peek(moment.world.parts, refsOf(moment, peer).learner).newEpoch;
  becomePrimary(moment, epoch);
  fire(moment, 'admit', { peer, epoch });
}

function mapSyncPlan(moment: Moment): void {
  const { world } = moment;
  endDiscovery(moment);
  const leader = peek(world.parts, refsOf(moment).leader);
  const handler = handlerRef(leader, keyOf(world.record.thread));
  const peer = handler === null ? NONE : learnerOn(moment, peek(world.parts, handler).link);
  if (peer !== NONE) fire(moment, 'sendHistory', { peer, epoch: leader.epoch });
}

/**
 * Returns the learner at the other end of a leader's connection. NONE if it has left that connection, so nobody
 * receives what is sent there.
 */
function learnerOn(moment: Moment, link: LinkId): number {
  return moment.zab.servers.findIndex(
    (_, peer) => peek(moment.world.parts, refsOf(moment, peer).learner).link === link,
  );
}

function mapFsync(moment: Moment, [name, ...others]: readonly string[]): void {
  const { history, acceptedEpoch, isObserver } = at(moment.zab.servers, moment.server);
  // After a SNAP from a later epoch, the log may still hold dead transactions that only a full scan knows to skip.
  const isUsual = name !== undefined && others.length === 0 && epochOf(history) === acceptedEpoch && !isObserver;
  const zxids = isUsual ? durableAfter(moment.world.parts, diskOf(moment), name, history) : null;
  if (zxids === null) return mapDisk(moment);

  for (const zxid of zxids) fire(moment, 'accept', { zxid });
}

/** Compares the disk with the specification's copy, and fires the rules that explain the difference. */
function mapDisk(moment: Moment): void {
  const { zab, world, server } = moment;
  const me = at(zab.servers, server);
  const disk = diskOf(moment);
  if (!me.isObserver) mapHistory(moment);
  const accepted = durableEpoch(world.parts, disk, 'acceptedEpoch');
  if (accepted !== me.acceptedEpoch) fire(moment, 'acceptEpoch', { epoch: accepted });
  const current = durableEpoch(world.parts, disk, 'currentEpoch');
  if (me.isObserver || current === me.currentEpoch) return;

  const { state } = peek(world.parts, refsOf(moment).peer);
  // ZOOKEEPER-4269: a starting server may take its currentEpoch from the temporary file of a write that an earlier
  // crash interrupted.
  if (state === 'LOOKING' && current > me.currentEpoch) return leaveScope(moment, 'leftover-epoch');

  const isLeading = state === 'LEADING';
  if (isLeading) endDiscovery(moment);
  fire(moment, 'adoptEpoch', { epoch: current });

  // The leader acks its own NEWLEADER when it saves currentEpoch, even if its followers' acks have already established
  // it.
  if (isLeading) fire(moment, 'ackNewLeader', { epoch: current });
}

function mapHistory(moment: Moment): void {
  const { zab, world, server } = moment;
  const me = at(zab.servers, server);
  const { history, stray } = durableHistory(zab, world.parts, diskOf(moment));
  const kept = commonPrefix(zab, me.history, history);
  if (kept !== me.history) fire(moment, 'truncate', { epoch: me.acceptedEpoch, zxid: kept });
  for (const zxid of transactionsOf(zab, history, kept)) fire(moment, 'accept', { zxid });
  if (stray !== NONE) fire(moment, 'accept', { zxid: stray });
}

/** No note marks the end of discovery, so its steps fire when the leader first acts on the result. */
function endDiscovery(moment: Moment): void {
  const { zab, world, server } = moment;
  const { epoch, summary, electingFollowers } = peek(world.parts, refsOf(moment).leader);
  if (zab.epochs[epoch]?.leader === server) return;

  requireFollowers(moment, electingFollowers, at(zab.servers, server).config);
  const zxid = historyAt(zab, summary.lastZxid);
  fire(moment, 'promise', { peer: server, epoch, zxid });
  fire(moment, 'chooseHistory', { epoch, zxid });
}

/** Fires the Zab paper's ready(e) when the leader first acts as the primary, because no event note marks that moment. */
function becomePrimary(moment: Moment, epoch: number): void {
  const e = moment.zab.epochs[epoch];
  if (e?.leader === moment.server && !e.isReady) fire(moment, 'ready', { epoch });
}

function mapEstablished(moment: Moment, epoch: number): void {
  const { lastSeenQuorumVerifier: seen, quorumVerifier: current } = peek(moment.world.parts, refsOf(moment).peer);
  // Uses the newer configuration, because the leader may have activated lastSeenQuorumVerifier later in this same
  // event.
  const config = configOf(moment, (seen?.version ?? 0) > (current?.version ?? 0) ? seen : current);
  const old = moment.zab.epochs[epoch]?.config ?? moment.zab.firstConfig;
  for (const each of [old, config]) {
    requireFollowers(moment, peek(moment.world.parts, refsOf(moment).leader).newLeaderAcks, each);
  }

  if (config.version > old.version) {
    fire(moment, 'proposeConfig', { epoch, config });
    fire(moment, 'commitConfig', { epoch, config });
  }

  fire(moment, 'establish', { epoch });
}

/**
 * Stops checking if the leader counted a server that a reconfiguration made a voter but that still runs as an observer.
 * The rules don't track an observer's disk, so they can't tell whether that's safe.
 */
function requireFollowers(moment: Moment, counted: readonly number[], { verifier }: Config): void {
  if (
    moment.zab.servers.some(
      ({ sid, isObserver }) => isObserver && counted.includes(sid) && verifier.voters.includes(sid),
    )
  ) {
    leaveScope(moment, 'observer-counted');
  }
}

function mapProposal(moment: Moment, { zxid, txn }: Extract<EventNote, { type: 'broadcast' }>): void {
  const epoch = epochOf(zxid);
  becomePrimary(moment, epoch);
  fire(moment, 'propose', { epoch, zxid });
  const config = configIn(txn);
  if (config !== null) fire(moment, 'proposeConfig', { epoch, config: configOf(moment, config) });
}

function mapCommit(moment: Moment, { zxid, acks }: Extract<EventNote, { type: 'committed' }>): void {
  const { zab, server } = moment;
  const epoch = epochOf(zxid);
  if (acks.includes(at(zab.servers, server).sid)) fire(moment, 'ack', { epoch, zxid });
  const config = zab.epochs[epoch]?.nextConfig;
  if (config?.version === zxid) fire(moment, 'commitConfig', { epoch, config });
  else fire(moment, 'commit', { epoch, zxid });
}

/**
 * Fires a reconfiguration's commit step. The leader commits it only after writing its configuration file, and no note
 * marks that commit.
 */
export function mapConfigWritten(moment: Moment): void {
  const { epoch, lastCommitted } = peek(moment.world.parts, refsOf(moment).leader);
  const e = moment.zab.epochs[epoch];
  if (e?.leader !== moment.server) return;

  const zxid = e.config.version;
  if (epochOf(zxid) === epoch && e.committed < zxid && zxid <= lastCommitted) fire(moment, 'commit', { epoch, zxid });
}

/** Rereads a prospective leader's active configuration, because a restart can change it without an event note. */
function mapConfig(moment: Moment): void {
  const { zab, world, server } = moment;
  const config = configOf(moment, peek(world.parts, refsOf(moment).peer).quorumVerifier);
  if (config.version !== at(zab.servers, server).config.version) fire(moment, 'activateConfig', { config });
}

/** ZooKeeper gives the first configuration the version e.0 of the first leader. */
function configOf({ zab }: Moment, config: QuorumConfig | null): Config {
  return config === null || counterOf(config.version) === 0 ? zab.firstConfig : config;
}

function mapRole(moment: Moment, state: ServerState): void {
  const { zab, world, server } = moment;
  if (state === 'LOOKING' || (state === 'OBSERVING') === at(zab.servers, server).isObserver) return;
  if (state === 'OBSERVING') return fire(moment, 'demote');

  const disk = diskOf(moment);
  fire(moment, 'promote', {
    epoch: durableEpoch(world.parts, disk, 'currentEpoch'),
    zxid: durableHistory(zab, world.parts, disk).history,
  });
}

function refsOf({ refinement, world, server }: Moment, peer = server): ServerRefs {
  return serverRefsAt(world, at(refinement.nodes, peer));
}

function diskOf({ refinement, world, server }: Moment): Readonly<DiskPart> {
  return peek(world.parts, nodeOf(world, at(refinement.nodes, server)).disk);
}
