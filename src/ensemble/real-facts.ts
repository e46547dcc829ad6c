/** Mirrors a real server in its node's simulated memory and disk, based on observations of its process. */

import { assert, unreachable } from '../base/assert.ts';
import { own, peek } from '../base/parts.ts';
import { threadId, type Item, type PartialWrite } from '../base/step.ts';
import { epochOf, type Zxid } from '../base/zxid.ts';
import { COMMIT } from '../zookeeper/server/thread-kinds.ts';
import { clearDatabase } from '../zookeeper/zab/database.ts';
import { assignEpoch, epochFileEffects } from '../zookeeper/zab/epoch-file.ts';
import { ELECTION_PORT, QUORUM_PORT, type ServerState } from '../zookeeper/zab/packet.ts';
import { fastForward, restoreDatabase } from '../zookeeper/zab/recovery.ts';
import { pushWholeSnapshot } from '../zookeeper/zab/snapshot-file.ts';
import { QUORUM_PEER } from '../zookeeper/zab/thread-kinds.ts';
import { isTxn, nextTxn, readLogFrom } from '../zookeeper/zab/txn-log.ts';
import type { Txn } from '../zookeeper/zab/txn.ts';
import type { RealServerObservation } from './real-action.ts';
import { closePortEffect, listenEffect, noteBroadcast, type RealServerContext } from './real-state.ts';

/** Bytes that a log record adds to its transaction: checksum, length and end mark (DISK-02). */
const RECORD_BYTES = 13;

const PARTIAL_APPEND: PartialWrite = { type: 'partial-append' };

/** An observation whose simulated disk operations have completed. */
interface CompletedObservation extends Item {
  readonly type: 'performed';
  readonly fact: RealServerObservation;
}

export function applyObservation(ctx: RealServerContext, input: RealServerObservation | CompletedObservation): void {
  ctx.thread.blockedOn = null;
  if (input.type === 'performed') return onPerformed(ctx, input.fact);
  switch (input.type) {
    case 'state':
      return onState(ctx, input.state);
    case 'refused-to-start': {
      const [zxid = -1, last = -1] = input.operands;
      if (input.why === 'hole-in-log') {
        ctx.note({ type: 'bad', what: 'commit', zxid, expected: last + 1, why: 'hole-in-committed-log' });
      }
      return ctx.note(input);
    }
    case 'null-pointer': {
      const { lastCommit: zxid } = peek(ctx.parts, ctx.refs.real);
      return ctx.note({ type: 'bad', what: 'commit', zxid, expected: -1, why: 'null-pointer' });
    }
    case 'zab-state':
      own(ctx.parts, ctx.refs.peer).zabState = input.zabState;
      return ctx.note(input);
    case 'serving':
      if (peek(ctx.parts, ctx.refs.peer).serving === input.serving) return;
      own(ctx.parts, ctx.refs.peer).serving = input.serving;
      return ctx.note(input);
    case 'epoch':
      ctx.effects.push(...epochFileEffects(input.file, input.epoch));
      return awaitEffects(ctx, input);
    case 'queued':
      // Enqueues the transaction from the thread that does so in the real server, so that a script can wait for this
      // event.
      ctx.effects.push({ type: 'enqueue', to: threadId(QUORUM_PEER, 0), item: { type: 'queue', zxid: input.zxid } });
      return;
    case 'committing':
      ctx.effects.push({ type: 'enqueue', to: threadId(COMMIT, 0), item: { type: 'commit', zxid: input.zxid } });
      return;
    case 'logged':
      return onLogged(ctx, input);
    case 'log-partial':
      return onPartial(ctx, input);
    case 'log-synced':
      ctx.effects.push({ type: 'fsync', files: input.files.filter((file) => ctx.disk.exists(file)) });
      return awaitEffects(ctx, input);
    case 'log-cut':
      ctx.effects.push(
        input.records === 0
          ? { type: 'delete', file: input.file }
          : { type: 'truncate', file: input.file, records: input.records },
      );
      return awaitEffects(ctx, input);
    case 'snapshot-saved':
      saveSnapshot(ctx, input.zxid, input.isSynced);
      return awaitEffects(ctx, input);
    case 'database':
      return onDatabase(ctx, input.how);
    case 'applied':
      return onApplied(ctx, input);
    case 'committed':
      return onCommitted(ctx, input.zxid);
    case 'established': {
      const { lastProcessedZxid: history } = peek(ctx.parts, ctx.refs.database);
      return ctx.note({ type: 'established', epoch: peek(ctx.parts, ctx.refs.peer).acceptedEpoch, history });
    }
    default:
      return unreachable(input);
  }
}

/**
 * Writes the tree as the snapshot named `zxid`. The tree may already contain later transactions, as in any fuzzy
 * snapshot (DISK-13).
 */
function saveSnapshot(ctx: RealServerContext, zxid: Zxid, isSynced: boolean): void {
  const database = own(ctx.parts, ctx.refs.database);
  const { lastProcessedZxid } = database;
  database.lastProcessedZxid = zxid;
  ctx.note({ type: 'snapshot-begun', zxid });
  pushWholeSnapshot(ctx, zxid, isSynced);
  database.lastProcessedZxid = lastProcessedZxid;
}

function awaitEffects(ctx: RealServerContext, fact: RealServerObservation): void {
  const item: CompletedObservation = { type: 'performed', fact };
  ctx.effects.push({ type: 'continue', item });
}

function onPerformed(ctx: RealServerContext, fact: RealServerObservation): void {
  switch (fact.type) {
    case 'epoch':
      return assignEpoch(ctx, fact.file, fact.epoch);
    case 'log-partial':
      return onPartial(ctx, fact);
    case 'log-synced':
      return ctx.note({ type: 'log-synced', zxid: fact.zxid });
    case 'log-cut':
      // ZKDatabase.truncateLog clears the database before it truncates the log.
      if (peek(ctx.parts, ctx.refs.database).initialized) clearDatabase(ctx);
      return ctx.note({ type: 'truncated', zxid: lastLogged(ctx) });
    case 'snapshot-saved':
      return ctx.note({ type: 'snapshot-done', zxid: fact.zxid });
    case 'logged':
      return onLogged(ctx, fact);
    default:
      assert(false, `nothing follows ${fact.type}`);
  }
}

/** Records the new state, and opens or closes the ports that depend on it. */
function onState(ctx: RealServerContext, state: ServerState): void {
  const peer = own(ctx.parts, ctx.refs.peer);
  if (peer.state === 'LEADING' && state !== 'LEADING') ctx.effects.push(closePortEffect(QUORUM_PORT));
  if (state === 'LEADING') {
    Object.assign(own(ctx.parts, ctx.refs.real), { lastBroadcast: 0 });
    own(ctx.parts, ctx.refs.real).acks.clear();
    ctx.effects.push(listenEffect(QUORUM_PORT));
  }

  if (peer.stage === 'boot') ctx.effects.push(listenEffect(ELECTION_PORT));
  peer.stage = state === 'LOOKING' ? 'looking' : 'role';
  peer.state = state;
  ctx.note({ type: 'state', state, epoch: peer.currentEpoch });
}

function onLogged(ctx: RealServerContext, fact: Extract<RealServerObservation, { type: 'logged' }>): void {
  const { file, txn } = fact;
  if (!ctx.disk.exists(file)) {
    ctx.effects.push({ type: 'create', file });
    return awaitEffects(ctx, fact);
  }

  noteBroadcast(ctx, txn);
  ctx.effects.push({ type: 'append', file, record: txn, bytes: txn.bytes + RECORD_BYTES });
  ctx.note({ type: 'logged', zxid: txn.zxid, txn });
}

function onPartial(ctx: RealServerContext, fact: Extract<RealServerObservation, { type: 'log-partial' }>): void {
  const { file } = fact;
  if (ctx.disk.exists(file)) ctx.effects.push({ type: 'append', file, record: PARTIAL_APPEND, bytes: 0 });
  else {
    ctx.effects.push({ type: 'create', file });
    awaitEffects(ctx, fact);
  }
}

function lastLogged(ctx: RealServerContext): Zxid {
  const reader = readLogFrom(ctx, 0);
  let last: Zxid = 0;
  for (let txn = nextTxn(ctx, reader); txn !== null; txn = nextTxn(ctx, reader)) last = txn.zxid;
  return last;
}

function onDatabase(ctx: RealServerContext, how: 'loaded' | 'fast-forwarded' | 'received'): void {
  if (how === 'loaded') return void restoreDatabase(ctx);
  if (how === 'fast-forwarded') return fastForward(ctx);

  const real = own(ctx.parts, ctx.refs.real);
  const { snapshot, snapshotZxid: zxid } = real;
  real.snapshot = [];
  real.proposals = real.proposals.filter((txn) => txn.zxid > zxid);
  ctx.app.clear(ctx);
  for (const record of snapshot) ctx.app.restoreRecord(ctx, record);
  ctx.app.restored(ctx, zxid);
  Object.assign(own(ctx.parts, ctx.refs.database), { initialized: true, lastProcessedZxid: zxid });
  ctx.note({ type: 'snapshot-installed', zxid });
}

/** Applies a transaction that the process has applied. Its content comes from an observed proposal or from the log. */
function onApplied(
  ctx: RealServerContext,
  { zxid, isCommit }: Extract<RealServerObservation, { type: 'applied' }>,
): void {
  const { proposals } = peek(ctx.parts, ctx.refs.real);
  const txn = proposals.find((each) => each.zxid === zxid) ?? txnInLog(ctx, zxid);
  if (txn === null) return;

  if (proposals.length > 0) own(ctx.parts, ctx.refs.real).proposals = proposals.filter((each) => each.zxid > zxid);
  ctx.app.applyTxn(ctx, txn, 'leader');
  ctx.note({
    type: 'delivered',
    zxid,
    txn,
    via: isCommit === true || peek(ctx.parts, ctx.refs.peer).serving ? 'commit' : 'sync',
  });
}

function txnInLog(ctx: RealServerContext, zxid: Zxid): Txn | null {
  const reader = readLogFrom(ctx, zxid);
  let txn = nextTxn(ctx, reader);
  while (txn !== null && txn.zxid < zxid) txn = nextTxn(ctx, reader);
  return txn !== null && txn.zxid === zxid && isTxn(txn) ? txn : null;
}

/** Notes the commit and the servers that acknowledged it. The leader counts if the transaction is in its own log. */
function onCommitted(ctx: RealServerContext, zxid: Zxid): void {
  const { acks } = peek(ctx.parts, ctx.refs.real);
  const learners = [...acks].flatMap(([sid, acked]) =>
    acked >= zxid && epochOf(acked) === epochOf(zxid) ? [sid] : [],
  );
  const own_ = txnInLog(ctx, zxid) === null ? [] : [ctx.config.sid];
  ctx.note({ type: 'committed', zxid, acks: [...own_, ...learners].sort((a, b) => a - b) });
}
