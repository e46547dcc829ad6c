/**
 * Updates the metrics of a server. The meter observes the inputs of all threads and their notes, so the threads' own
 * code counts nothing. Each value is measured where ServerMetrics measures it in a real server.
 */

import { own, peek } from '../../../base/parts.ts';
import { isReceivedPacket, type Item } from '../../../base/step.ts';
import type { Zxid } from '../../../base/zxid.ts';
import type { ZabNote } from '../../zab/note.ts';
import { isQuorumPacket, type QuorumPacket } from '../../zab/packet.ts';
import { LEARNER_HANDLER, QUORUM_PEER, SYNC } from '../../zab/thread-kinds.ts';
import type { Txn } from '../../zab/txn.ts';
import type { ServerContext } from '../context.ts';
import type { ServerNote } from '../note.ts';
import { isClientPacket, NO_SESSION, type WatchEventType } from '../protocol.ts';
import { CLIENT_READER, COMMIT, FOLLOWER_REQUEST, PREP, REQUEST_THROTTLER } from '../thread-kinds.ts';
import { add, increase, makeServerMetrics, observe, type ServerMetrics, type SummaryName } from './server-metrics.ts';

/** Starts new metrics when the server's process starts. */
export function beginMetrics(ctx: ServerContext): void {
  own(ctx.parts, ctx.refs.stats).metrics = makeServerMetrics(ctx.now);
}

/** Counts an input before its thread processes it. `waiting` is the number of items behind it in the mailbox. */
export function meterInput(ctx: ServerContext, input: Item, waiting: number): void {
  const { metrics } = own(ctx.parts, ctx.refs.stats);
  if (metrics === null) return;
  switch (ctx.thread.kind) {
    case CLIENT_READER:
      return meterReader(ctx, metrics, input);
    case PREP:
      if (input.type !== 'request') return;
      add(metrics, 'prep_processor_request_queued');
      return observe(metrics, 'prep_processor_queue_size', waiting);
    case FOLLOWER_REQUEST:
      return observe(metrics, 'learner_request_processor_queue_size', waiting);
    case COMMIT:
      if (input.type === 'commit') add(metrics, 'request_commit_queued');
      return;
    case SYNC:
      return meterSync(ctx, metrics, input, waiting);
    case QUORUM_PEER:
      return meterLearner(ctx, metrics, input);
    case LEARNER_HANDLER:
      if (packetOf(input)?.type === 'REVALIDATE') add(metrics, 'revalidate_count');
      return;
    case REQUEST_THROTTLER:
      if (input.type === 'timeout') add(metrics, 'request_throttle_wait_count');
      break;
    default:
  }
}

function packetOf(input: Item): QuorumPacket | null {
  return isReceivedPacket(input) && isQuorumPacket(input.packet) ? input.packet : null;
}

function meterReader(ctx: ServerContext, metrics: ServerMetrics, input: Item): void {
  if (input.type === 'timeout') add(metrics, 'sessionless_connections_expired');
  if (!isReceivedPacket(input) || !isClientPacket(input.packet)) return;

  if (input.packet.type === 'TLS' && input.packet.failure !== null) add(metrics, 'unsuccessful_handshake');
  if (input.packet.type !== 'CONNECT') return;
  if (peek(ctx.parts, ctx.refs.connections).published === -1) return;

  add(metrics, 'connection_request_count');
  if (input.packet.session !== NO_SESSION) add(metrics, 'connection_revalidate_count');
  observe(metrics, 'connection_token_deficit', 0);
}

function meterSync(ctx: ServerContext, metrics: ServerMetrics, input: Item, waiting: number): void {
  const { underWay: inProgress } = metrics;
  switch (input.type) {
    case 'log':
    case 'process':
      return observe(metrics, 'sync_processor_queue_size', waiting);
    case 'flush':
    case 'timeout':
    case 'request-of-death':
      inProgress.fsync = ctx.now;
      return;
    case 'flushed':
      // A flush without files takes no time and does not count.
      if ('files' in input && Array.isArray(input.files) && input.files.length > 0) {
        end(metrics, 'fsynctime', 'fsync', ctx.now);
      }
      return;
    case 'failed':
      add(metrics, 'unrecoverable_error_count');
      break;
    default:
  }
}

/** Counts the packets of Follower.processPacket and Observer.processPacket. Packets during synchronization do not count. */
function meterLearner(ctx: ServerContext, metrics: ServerMetrics, input: Item): void {
  const packet = packetOf(input);
  if (packet === null || peek(ctx.parts, ctx.refs.peer).zabState !== 'BROADCAST') return;

  const { underWay: inProgress } = metrics;
  const nowMs = msOf(ctx.now);
  switch (packet.type) {
    case 'PROPOSAL':
      add(metrics, 'learner_proposal_received_count');
      return observe(metrics, 'proposal_latency', nowMs - packet.txn.timeMs);
    case 'COMMIT':
    case 'COMMITANDACTIVATE': {
      add(metrics, 'learner_commit_received_count');
      const txn = inProgress.txns.find(({ zxid }) => zxid === packet.zxid);
      return txn === undefined ? undefined : observe(metrics, 'commit_propagation_latency', nowMs - txn.timeMs);
    }
    case 'INFORM':
    case 'INFORMANDACTIVATE':
      add(metrics, 'learner_commit_received_count');
      return observe(metrics, 'commit_propagation_latency', nowMs - packet.txn.timeMs);
    default:
  }
}

/** Updates the metrics that count an event, given the note that the server emitted about it. */
export function meterNote(ctx: ServerContext, note: ServerNote | ZabNote): void {
  const { metrics } = own(ctx.parts, ctx.refs.stats);
  if (metrics === null) return;

  const { underWay: inProgress } = metrics;
  const nowMs = msOf(ctx.now);
  switch (note.type) {
    case 'state':
    case 'zab-state':
      return meterState(ctx, metrics, note);
    case 'recovered':
      observe(metrics, 'dbinittime', msOf(ctx.now - inProgress.bootedAt));
      // A new server has no log to load.
      return note.snapshot === -1 ? undefined : observe(metrics, 'startup_txns_loaded', note.replayed);
    case 'broadcast':
      if (!ctx.config.standalone) add(metrics, 'proposal_count');
      return remember(metrics, note.txn);
    case 'logged':
      if (ctx.thread.kind === SYNC) add(metrics, 'sync_processor_request_queued');
      inProgress.unsynced.push(note.txn);
      return remember(metrics, note.txn);
    case 'log-synced':
      return meterSynced(metrics, note.zxid, nowMs);
    case 'committed': {
      if (ctx.config.standalone) return;
      add(metrics, 'commit_count');
      const txn = inProgress.txns.find(({ zxid }) => zxid === note.zxid);
      return txn === undefined ? undefined : observe(metrics, 'quorum_ack_latency', nowMs - txn.timeMs);
    }
    case 'delivered':
      while ((inProgress.txns[0]?.zxid ?? Infinity) <= note.zxid) inProgress.txns.shift();
      return note.via === 'commit' ? observe(metrics, 'propagation_latency', nowMs - note.txn.timeMs) : undefined;
    case 'sync-plan':
      add(metrics, note.mode === 'SNAP' ? 'snap_count' : 'diff_count');
      return;
    case 'snapshot-begun':
      inProgress.snapshot = ctx.now;
      return;
    case 'snapshot-done':
      return end(metrics, 'snapshottime', 'snapshot', ctx.now);
    case 'session-expired':
      add(metrics, 'stale_sessions_expired');
      return;
    case 'digest':
      if (note.digest !== note.expected) add(metrics, 'digest_mismatches_count');
      return;
    case 'watch-fired':
    case 'watch-withheld':
      return meterWatch(metrics, note);
    default:
  }
}

function msOf(us: number): number {
  return Math.floor(us / 1000);
}

type Moment = 'looking' | 'unavailable' | 'synchronization' | 'snapshot' | 'fsync';

/** Ends the timed phase `moment`, such as an fsync, and adds its duration in milliseconds to the summary `name`. */
function end(metrics: ServerMetrics, name: SummaryName, moment: Moment, now: number): void {
  const since = metrics.underWay[moment];
  if (since !== null) observe(metrics, name, msOf(now - since));
  metrics.underWay[moment] = null;
}

/** Measures elections, synchronizations and times without a leader, as FastLeaderElection and QuorumPeer.setZabState do. */
function meterState(
  ctx: ServerContext,
  metrics: ServerMetrics,
  note: Extract<ZabNote, { type: 'state' | 'zab-state' }>,
): void {
  const { underWay: inProgress } = metrics;
  const { state } = peek(ctx.parts, ctx.refs.peer);
  if (note.type === 'state') {
    if (note.state === 'LOOKING') {
      add(metrics, 'looking_count');
      inProgress.looking ??= ctx.now;
      inProgress.unavailable ??= ctx.now;
    } else if (note.state !== 'OBSERVING') end(metrics, 'election_time', 'looking', ctx.now);
    return;
  }

  if (note.zabState === 'SYNCHRONIZATION') inProgress.synchronization = ctx.now;
  if (note.zabState !== 'BROADCAST') return;

  if (state === 'FOLLOWING') end(metrics, 'follower_sync_time', 'synchronization', ctx.now);
  if (state === 'OBSERVING') end(metrics, 'observer_sync_time', 'synchronization', ctx.now);
  if (state === 'LEADING' && inProgress.unavailable !== null) {
    observe(metrics, 'leader_unavailable_time', msOf(ctx.now - inProgress.unavailable));
  }

  end(metrics, 'unavailable_time', 'unavailable', ctx.now);
}

/** Adds a transaction once: a leader notes it both when proposing and when logging it. */
function remember({ underWay: { txns } }: ServerMetrics, txn: Txn): void {
  if ((txns.at(-1)?.zxid ?? -1) < txn.zxid) txns.push(txn);
}

function meterSynced(metrics: ServerMetrics, zxid: Zxid, nowMs: number): void {
  const { underWay: inProgress } = metrics;
  const later = inProgress.unsynced.findIndex((txn) => txn.zxid > zxid);
  const synced = inProgress.unsynced.splice(0, later === -1 ? Infinity : later);
  if (synced.length > 0) observe(metrics, 'sync_processor_batch_size', synced.length);
  for (const { timeMs } of synced) observe(metrics, 'proposal_ack_creation_latency', nowMs - timeMs);
}

const WATCH_SUMMARIES: Readonly<Record<WatchEventType, SummaryName>> = {
  NodeCreated: 'node_created_watch_count',
  NodeDeleted: 'node_deleted_watch_count',
  NodeDataChanged: 'node_changed_watch_count',
  NodeChildrenChanged: 'node_children_watch_count',
};

/** Counts a fired watch. All watches on one node that one transaction fires make up one value of the summary. */
function meterWatch(
  metrics: ServerMetrics,
  { event, path, zxid }: Extract<ServerNote, { type: 'watch-fired' | 'watch-withheld' }>,
): void {
  const { fired } = metrics.underWay;
  if (fired !== null && fired.event === event && fired.path === path && fired.zxid === zxid) {
    increase(metrics, WATCH_SUMMARIES[event], fired.count);
    fired.count += 1;
  } else {
    observe(metrics, WATCH_SUMMARIES[event], 1);
    metrics.underWay.fired = { event, path, zxid, count: 1 };
  }
}
