/** Progress of the slow work on a large database: loading it, receiving it from the leader, and writing it to disk. */

import { peek } from '../../base/parts.ts';
import { threadId } from '../../base/step.ts';
import { zxidHex } from '../../base/zxid.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { serverContextOf } from '../../ensemble/views.ts';
import { localTimeAt } from '../../kernel/clock.ts';
import { qualityOf } from '../../kernel/link-path.ts';
import { nodeOf, threadRef } from '../../kernel/node-index.ts';
import { isUp } from '../../kernel/node.ts';
import { snapshotBytes } from '../../zookeeper/server/tree/fuzzy-snapshot.ts';
import { temporaryOf } from '../../zookeeper/zab/epoch-file.ts';
import { sizeFieldIfLarge } from '../../zookeeper/zab/note.ts';
import { QUORUM_PEER } from '../../zookeeper/zab/thread-kinds.ts';

export interface TransferViewModel {
  /** A SNAP is received completely, and then written. */
  readonly phase: 'load' | 'receive' | 'write';
  readonly node: number;
  /** The leader that sends the snapshot; null for a load. */
  readonly from: number | null;
  readonly doneBytes: number;
  readonly totalBytes: number;
  /** Time left before that leader gives up on its quorum (initLimit); null if it isn't waiting for one. */
  readonly leaderWaitsUs: number | null;
  readonly initLimitUs: number;
  /**
   * The time that all phases take at best, and the part of it that's left. Other work on the same disk or link adds to
   * both.
   */
  readonly lengthUs: number;
  readonly leftUs: number;
  /** Virtual time at which these figures hold. */
  readonly at: number;
}

export function transferViewModels(ensemble: Ensemble): TransferViewModel[] {
  return ensemble.servers.flatMap((server) => {
    const transfer = isUp(ensemble.world, server.node)
      ? (snapTransfer(ensemble, server) ?? load(ensemble, server))
      : null;
    return transfer === null || sizeFieldIfLarge(transfer.totalBytes).bytes === undefined
      ? []
      : [withTimes(ensemble, transfer)];
  });
}

type Progress = Omit<TransferViewModel, 'initLimitUs' | 'lengthUs' | 'leftUs' | 'at'>;

function withTimes(ensemble: Ensemble, progress: Progress): TransferViewModel {
  const { world, spec } = ensemble;
  const { phase, node, from, doneBytes, totalBytes } = progress;
  const { initLimit, tickUs } = serverContextOf(ensemble, from ?? node).config;
  const { disk = Infinity, bandwidth = Infinity } = spec.hardware ?? {};
  const diskUs = totalBytes / disk;
  const sendUs =
    from === null ? 0 : totalBytes / Math.min(disk, bandwidth, qualityOf(world, from, node).bandwidth ?? Infinity);
  const rest = 1 - doneBytes / totalBytes;
  const leftUs = phase === 'receive' ? rest * sendUs + diskUs : rest * diskUs;
  return { ...progress, initLimitUs: initLimit * tickUs, lengthUs: sendUs + diskUs, leftUs, at: world.now };
}

function snapTransfer(ensemble: Ensemble, { node, refs }: ServerHandle): Progress | null {
  const { world, servers } = ensemble;
  const { syncMode, stage, leader: sid } = peek(world.parts, refs.learner);
  if (syncMode !== 'SNAP' || stage === 'idle' || stage === 'shutdown') return null;

  const leader = servers.findLast((each) => each.sid === sid);
  if (leader === undefined) return null;

  const ctx = serverContextOf(ensemble, node);
  const ownBytes = snapshotBytes(ctx);
  const { stage: leaderStage, waitDeadline } = peek(world.parts, leader.refs.leader);
  const { clock } = peek(world.parts, nodeOf(world, leader.node).part);
  const isAwaited = leaderStage === 'newleader-ack' && isUp(world, leader.node);
  const common = {
    node,
    from: leader.node,
    leaderWaitsUs: isAwaited ? Math.max(0, waitDeadline - localTimeAt(clock, world.now)) : null,
  };

  if (stage === 'snapshot') {
    return {
      ...common,
      phase: 'receive',
      doneBytes: ownBytes,
      totalBytes: Math.max(ownBytes, snapshotBytes(serverContextOf(ensemble, leader.node))),
    };
  }

  const name = `snapshot.${zxidHex(peek(world.parts, refs.database).lastProcessedZxid)}`;
  const file = [temporaryOf(name), name].find((each) => ctx.disk.exists(each));
  return {
    ...common,
    phase: 'write',
    doneBytes: file === undefined ? 0 : Math.min(ownBytes, ctx.disk.bytes(file)),
    totalBytes: ownBytes,
  };
}

/**
 * A load is one event, after which the main thread pays for it by waiting. Its progress follows from the time that is
 * left.
 */
function load(ensemble: Ensemble, { node, refs }: ServerHandle): Progress | null {
  const { world, spec } = ensemble;
  const thread = threadRef(world, node, threadId(QUORUM_PEER, 0));
  if (spec.hardware === null || thread === null || peek(world.parts, refs.peer).stage === 'role') return null;

  const leftBytes = (peek(world.parts, thread).readyAt - world.now) * spec.hardware.disk;
  if (leftBytes <= 0) return null;

  const totalBytes = snapshotBytes(serverContextOf(ensemble, node));
  return {
    phase: 'load',
    node,
    from: null,
    doneBytes: Math.max(0, totalBytes - leftBytes),
    totalBytes,
    leaderWaitsUs: null,
  };
}
