/**
 * QuorumPeer: the start of a server process and its main loop. The loop looks for a leader, takes the elected role, and
 * looks again after that role's shutdown. Each role has its own module; this one passes inputs to them.
 */

import { assert } from '../../base/assert.ts';
import { own, peek, replace } from '../../base/parts.ts';
import { type ExitReason, threadId, type Item } from '../../base/step.ts';
import { waitToTakeRole } from './config-lock.ts';
import type { ZabContext } from './context.ts';
import { makeDatabase } from './database.ts';
import { assignEpoch, isEpochWritten } from './epoch-file.ts';
import { beginLookForLeader, bootElection, stepLookForLeader } from './fast-leader-election.ts';
import { makeLeaderState, releaseHandlers } from './leader-state.ts';
import { beginLeading, stepLeader } from './leader.ts';
import { makeLearnerState, makeSyncThreadState } from './learner-state.ts';
import { beginFollowing, beginObserving, stepLearner } from './learner.ts';
import type { ServerState } from './packet.ts';
import { makeQuorumPeer } from './peer-state.ts';
import { startPurgeTask } from './purge-task.ts';
import { isParticipant, loadConfig } from './quorum-config.ts';
import { awaitReadOnly, endReadOnly, rememberServedZxid } from './read-only.ts';
import { isFailedSnapshotSync, lastLoggedZxid, loadDatabase } from './recovery.ts';
import { beginStandalone, stepStandalone } from './standalone.ts';
import { QUORUM_PEER } from './thread-kinds.ts';
import { setZabState } from './zab-state.ts';

/**
 * A real learner that can't write to its disk rejoins hundreds of times a second, for as long as that lasts. The
 * attempts are all alike, so the model makes only the first ones at that pace.
 */
const QUICK_REJOINS_MAX = 20;
const SLOW_REJOIN_US = 400_000;

/** Starts the process with empty memory. The election begins once the database is loaded. */
export function bootQuorumPeer(ctx: ZabContext): void {
  const { parts, refs } = ctx;
  releaseHandlers(parts, refs.leader);
  if (peek(parts, refs.peer).serving) rememberServedZxid(ctx);
  replace(parts, refs.peer, makeQuorumPeer());
  replace(parts, refs.database, makeDatabase(peek(parts, refs.database).lastServedZxid));
  replace(parts, refs.leader, makeLeaderState(-1));
  replace(parts, refs.learner, makeLearnerState());
  replace(parts, refs.sync, makeSyncThreadState());
  ctx.effects.push({ type: 'start', thread: threadId(QUORUM_PEER, 0), item: { type: 'boot' } });
}

/** Runs one step of the main thread. */
export function stepQuorumPeer(ctx: ZabContext, input: Item): void {
  const { stage } = peek(ctx.parts, ctx.refs.peer);
  if (input.type === 'interrupted') own(ctx.parts, ctx.refs.peer).stopping = true;
  if (stage !== 'boot' && isFailedSnapshotSync(input)) return exit(ctx, 'snapshot-failed');

  switch (stage) {
    case 'boot':
      return boot(ctx, input);
    case 'looking':
      return look(ctx, input);
    case 'config-lock':
      return input.type === 'interrupted' ? exit(ctx, 'stopped') : beginElectedRole(ctx);
    case 'role':
      if (input.type === 'role-ended') return onRoleEnded(ctx);
      return input.type === 'take-role' ? beginRole(ctx) : stepRole(ctx, input);
    case 'delay':
      return input.type === 'interrupted' ? exit(ctx, 'stopped') : startLooking(ctx);
  }
}

/** QuorumPeer.start: loads the database, then starts the election's threads (ID-13 to ID-15, ID-22). */
function boot(ctx: ZabContext, input: Item): void {
  if (isEpochWritten(input)) return assignEpoch(ctx, input.file, input.epoch);
  switch (input.type) {
    case 'boot':
      loadConfig(ctx);
      if (!loadDatabase(ctx)) return exit(ctx, 'refused-to-start');
      ctx.effects.push({ type: 'continue', item: { type: 'loaded' } });
      return;
    case 'loaded':
      startPurgeTask(ctx);
      if (ctx.config.standalone) return beginStandalone(ctx);
      bootElection(ctx);
      enterLooking(ctx);
      ctx.effects.push({ type: 'continue', item: { type: 'look' } });
      return;
    case 'look':
      return startLooking(ctx);
    default:
      // Either an I/O error while the server wrote its first files, or a request to stop.
      return exit(ctx, input.type === 'interrupted' ? 'stopped' : 'io-error-at-start');
  }
}

function enterLooking(ctx: ZabContext): void {
  const peer = own(ctx.parts, ctx.refs.peer);
  peer.state = 'LOOKING';
  peer.reconfigFlag = false;
  ctx.note({ type: 'state', state: 'LOOKING', epoch: peer.currentEpoch });
  setZabState(ctx, 'ELECTION');
}

/**
 * Starts an election. Loads the database first if the last role cleared it, because the vote contains its last zxid
 * (ID-21).
 */
function startLooking(ctx: ZabContext): void {
  own(ctx.parts, ctx.refs.peer).stage = 'looking';
  lastLoggedZxid(ctx);
  if (!peek(ctx.parts, ctx.refs.database).initialized) return;

  awaitReadOnly(ctx);
  beginLookForLeader(ctx);
}

function look(ctx: ZabContext, input: Item): void {
  if (input.type === 'look') return startLooking(ctx);
  if (input.type === 'interrupted') return exit(ctx, 'stopped');
  if (stepLookForLeader(ctx, input)) beginElectedRole(ctx);
}

function beginElectedRole(ctx: ZabContext): void {
  if (waitToTakeRole(ctx)) own(ctx.parts, ctx.refs.peer).stage = 'config-lock';
  else beginRole(ctx);
}

function beginRole(ctx: ZabContext): void {
  endReadOnly(ctx);
  const peer = own(ctx.parts, ctx.refs.peer);
  assert(peer.plan === null, () => `a role begins before ${peer.plan?.name} has ended`);
  peer.stage = 'role';
  peer.incarnation += 1;
  peer.failed = false;
  switch (peer.state) {
    case 'LEADING':
      return beginLeading(ctx);
    case 'FOLLOWING':
      return beginFollowing(ctx);
    case 'OBSERVING':
      return beginObserving(ctx);
    case 'LOOKING':
      // The election ended without a leader (ELEC-36, ELEC-37).
      return startLooking(ctx);
  }
}

function stepRole(ctx: ZabContext, input: Item): void {
  if (ctx.config.standalone) stepStandalone(ctx, input);
  else if (peek(ctx.parts, ctx.refs.peer).state === 'LEADING') stepLeader(ctx, input);
  else stepLearner(ctx, input);
}

/**
 * Takes the role that a reconfiguration has assigned, without an election (RCFG-22). Returns false if none was
 * assigned.
 */
function takeNamedRole(ctx: ZabContext): boolean {
  const { reconfigFlag, currentVote } = peek(ctx.parts, ctx.refs.peer);
  if (!reconfigFlag || currentVote === null) return false;

  const peer = own(ctx.parts, ctx.refs.peer);
  peer.reconfigFlag = false;
  peer.state = currentVote.leader === ctx.config.sid ? 'LEADING' : isParticipant(ctx) ? 'FOLLOWING' : 'OBSERVING';
  ctx.note({ type: 'state', state: peer.state, epoch: peer.currentEpoch });
  ctx.effects.push({ type: 'continue', item: { type: 'take-role' } });
  return true;
}

/** QuorumPeer.updateServerState. */
function onRoleEnded(ctx: ZabContext): void {
  const { state, stopping } = peek(ctx.parts, ctx.refs.peer);
  if (stopping) return exit(ctx, 'stopped');
  if (takeNamedRole(ctx)) return;

  enterLooking(ctx);
  const delayUs = electionDelayUs(ctx, state);
  own(ctx.parts, ctx.refs.peer).stage = delayUs === null ? 'looking' : 'delay';
  if (delayUs === null) ctx.effects.push({ type: 'continue', item: { type: 'look' } });
  else ctx.thread.blockedOn = { on: 'sleep', until: ctx.now + delayUs };
}

/** Returns how long the server waits before it looks for a leader again; null if it doesn't. */
function electionDelayUs(ctx: ZabContext, formerState: ServerState): number | null {
  const { diskFailures } = peek(ctx.parts, ctx.refs.peer);
  if (formerState !== 'LEADING' && diskFailures >= QUICK_REJOINS_MAX) return SLOW_REJOIN_US;

  // ELEC-40: an observer waits a random time, so that not all observers return at once.
  const { observerElectionDelayUs } = ctx.config;
  if (formerState !== 'OBSERVING' || observerElectionDelayUs <= 0) return null;
  return ctx.draw('observer-election-delay', observerElectionDelayUs);
}

function exit(ctx: ZabContext, reason: ExitReason): void {
  ctx.effects.push({ type: 'exit', reason });
}
