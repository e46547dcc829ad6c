// A leading server without a host. Its Leader object and handlers exist, and tests run its threads one step at a time.

import { own, peek } from '../../src/base/parts.ts';
import { keyOf, kindOf, type Effect, type Item } from '../../src/base/step.ts';
import { makeZxid, type Zxid } from '../../src/base/zxid.ts';
import type { Application } from '../../src/zookeeper/zab/context.ts';
import type { ZabDecisions } from '../../src/zookeeper/zab/decisions.ts';
import {
  allotHandler,
  handlerRef,
  makeLeaderState,
  type LeaderState,
  type LearnerHandlerState,
} from '../../src/zookeeper/zab/leader-state.ts';
import { LEARNER_HANDLER_SENDER, QUORUM_PEER } from '../../src/zookeeper/zab/thread-kinds.ts';
import type { Txn } from '../../src/zookeeper/zab/txn.ts';
import { makePeerConfig, makePeerContext, runStepAs, type PeerContext } from './peer-context.ts';

/** Thread kind that stands for the commit processor. Any kind of the server layer would do. */
const COMMIT_QUEUE = 40;

export interface LeaderOptions {
  readonly voters?: readonly number[];
  readonly observers?: readonly number[];
  readonly epoch?: number;
  readonly decisions?: Partial<ZabDecisions>;
  readonly maxCounter?: number;
}

/** Makes server 1 the leader of term 1, with no learner connected. */
export function makeLeaderContext(options: LeaderOptions = {}): PeerContext {
  const { voters = [1, 2, 3], observers = [], epoch = 1, decisions = {}, maxCounter = 0xffff_ffff } = options;
  const ctx = makePeerContext({ ...makePeerConfig(1, voters, observers), maxCounter }, decisions);
  Object.assign(own(ctx.parts, ctx.refs.peer), { state: 'LEADING', stage: 'role', incarnation: 1 });
  const zxid = makeZxid(epoch, 0);
  Object.assign(own(ctx.parts, ctx.refs.leader), makeLeaderState(1), {
    epoch,
    lastProposed: zxid,
    lastCommitted: zxid,
  });

  const app: Partial<Application> = {
    snapshotBytes: () => 0,
    commitEffect: (_ctx, txn) => ({ type: 'enqueue', to: COMMIT_QUEUE, item: txn }),
    learnerRequestEffect: (_ctx, request) => ({ type: 'enqueue', to: COMMIT_QUEUE, item: request }),
    touchSessions: () => undefined,
    revalidate: () => true,
  };

  Object.assign(ctx.app, app);
  return ctx;
}

export function leaderOf(ctx: PeerContext): LeaderState {
  return own(ctx.parts, ctx.refs.leader);
}

export function handlerOf(ctx: PeerContext, key: number): LearnerHandlerState {
  return own(ctx.parts, handlerRef(peek(ctx.parts, ctx.refs.leader), key)!);
}

/** Adds the handler of a connected learner and returns its key. `fields` set how far its synchronization has progressed. */
export function addHandler(ctx: PeerContext, sid: number, fields: Partial<LearnerHandlerState> = {}): number {
  const key = allotHandler(ctx.parts, leaderOf(ctx), 100 + sid);
  Object.assign(handlerOf(ctx, key), { sid, alive: true, tickOfNextAckDeadline: 15, ...fields });
  return key;
}

/** Adds the handler of a follower that has passed startForwarding, and returns its key. */
export function addFollower(ctx: PeerContext, sid: number): number {
  const key = addHandler(ctx, sid, { stage: 'main', sendingThreadStarted: true });
  leaderOf(ctx).forwardingFollowers.push(key);
  return key;
}

export function addObserver(ctx: PeerContext, sid: number): number {
  const key = addHandler(ctx, sid, { stage: 'main', sendingThreadStarted: true, learnerType: 'OBSERVER' });
  leaderOf(ctx).observingLearners.push(key);
  return key;
}

/** Runs one step as the main thread, or as a thread of term 1, and returns its effects. */
export function runAs(ctx: PeerContext, kind: number, key: number, step: () => unknown): readonly Effect[] {
  return runStepAs(ctx, kind, kind === QUORUM_PEER ? 0 : 1, key, step);
}

export function txnAt(zxid: Zxid): Txn {
  return { type: 'txn', zxid, session: '0', cxid: 0, timeMs: 0, body: { type: 'none' }, digest: '', bytes: 1 };
}

/** Returns the queued packets in order: 'key:TYPE' for learners, 'commit:...' for the CommitProcessor. */
export function queued(effects: readonly Effect[]): string[] {
  return effects.flatMap((effect) => {
    if (effect.type === 'atomic') return queued(effect.effects);
    if (effect.type !== 'enqueue') return [];
    return [`${kindOf(effect.to) === LEARNER_HANDLER_SENDER ? keyOf(effect.to) : 'commit'}:${effect.item.type}`];
  });
}

export function queuedItems(effects: readonly Effect[]): Item[] {
  return effects.flatMap((effect) => {
    if (effect.type === 'atomic') return queuedItems(effect.effects);
    return effect.type === 'enqueue' ? [effect.item] : [];
  });
}

export function signals(effects: readonly Effect[]): string[] {
  return effects.flatMap((effect) => {
    if (effect.type === 'atomic') return signals(effect.effects);
    return effect.type === 'signal' ? [effect.condition] : [];
  });
}
