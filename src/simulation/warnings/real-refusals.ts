/** Warnings for what the model accepts, although a real server would refuse it. */

import { notesOf, type EventNote } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import { isReceivedPacket } from '../../base/step.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { serverProgramOf, voterIdsOf, type ServerProgram } from '../../ensemble/server-program.ts';
import { findServer, isServer, logView, serverContextOf } from '../../ensemble/views.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import { isClientPacket } from '../../zookeeper/server/protocol.ts';
import { bytesOfSetWatches } from '../../zookeeper/server/request-length.ts';
import { bodyOf, type TxnBody } from '../../zookeeper/server/tree/txn-body.ts';
import { serverIn } from '../../zookeeper/zab/quorum-config.ts';
import { isTxn } from '../../zookeeper/zab/txn-log.ts';
import { NO_PLACE, type RunWarning } from './warning.ts';

/** The types that 3.4's SerializeUtils.deserializeTxn doesn't know, apart from reconfig. */
const NEWER_TXNS: readonly TxnBody['type'][] = ['create2', 'createContainer', 'createTTL', 'deleteContainer'];

/** Call this when a process has started. */
export function refusedConfigWarning(ensemble: Ensemble): RunWarning | null {
  const { world } = ensemble;
  const program = serverProgramOf(nodeOf(world, world.record.node));
  const problem = program === null ? null : findConfigProblem(ensemble, program);
  return problem === null
    ? null
    : { kind: 'not-modeled', text: `a real server refuses to start with ${problem}`, place: NO_PLACE };
}

function findConfigProblem(ensemble: Ensemble, { known, specs }: ServerProgram): string | null {
  const hasLoneVoter = voterIdsOf(known).length === 1 && known.servers.length > 1;
  if (hasLoneVoter && ensemble.spec.zoo.standaloneEnabled) {
    return 'observers and only one voter. Add a voter, or set "standaloneEnabled: false" under "ensemble"';
  }

  if (specs.length === 1) return null;

  const { minSessionTimeoutMs, maxSessionTimeoutMs } = serverContextOf(ensemble, ensemble.world.record.node).config;
  if (minSessionTimeoutMs <= maxSessionTimeoutMs) return null;
  return 'a minSessionTimeout (default: 2 ticks) above its maxSessionTimeout (default: 20 ticks). Set both in the "restart"';
}

/**
 * Call this when a server has loaded its files. QuorumPeer.start throws if they don't list it, but hunts restart such
 * servers.
 */
export function omittedServerWarning(ensemble: Ensemble): RunWarning | null {
  const { node } = ensemble.world.record;
  const server = findServer(ensemble, node);
  if (server === undefined || !ensemble.spec.zoo.reconfigEnabled) return null;

  const ctx = serverContextOf(ensemble, node);
  const { stage, quorumVerifier } = peek(ctx.parts, ctx.refs.peer);
  const { sid } = ctx.config;
  if (stage !== 'boot' || quorumVerifier === null || serverIn(quorumVerifier, sid) !== undefined) return null;

  const text = `a real ${server.name} exits with "My id ${sid} not in the peer list", because its dynamic configuration file omits it. Give it a list of servers that includes it`;
  return { kind: 'not-modeled', text, place: NO_PLACE };
}

/**
 * Call this when a packet has been read. It's about the limits under which the server doesn't refuse the request
 * itself.
 */
export function longSetWatchesWarning(ensemble: Ensemble): RunWarning | null {
  const { record } = ensemble.world;
  const packet = record.input !== null && isReceivedPacket(record.input) ? record.input.packet : null;
  const bytes =
    packet !== null && isClientPacket(packet) && packet.type === 'OP' ? bytesOfSetWatches(packet.operation) : 0;
  if (bytes === 0 || !isServer(ensemble, record.node)) return null;

  const { juteMaxBuffer } = serverContextOf(ensemble, record.node).config;
  if (bytes <= juteMaxBuffer || notesOf(record).some(({ type }) => type === 'request-too-long')) return null;

  const text = `a real server closes the connection of a client whose watches take more than jute.maxbuffer (${juteMaxBuffer}) to restore`;
  return { kind: 'not-modeled', text, place: NO_PLACE };
}

/** A server meets a transaction when it logs it, or reads it from its log. */
export function newerTxnWarning(
  ensemble: Ensemble,
  note: Extract<EventNote, { type: 'logged' | 'recovered' }>,
): RunWarning | null {
  const server = findServer(ensemble, ensemble.world.record.node);
  if (server?.preset.startsWith('3.4.') !== true) return null;

  const records = note.type === 'logged' ? [note.txn] : logView(ensemble, server.node).map(({ record }) => record);
  const [kind] = records.filter(isTxn).flatMap((txn) => listNewerKinds(bodyOf(txn)));
  if (kind === undefined) return null;

  const text = `a real ${server.preset} server can't read a ${kind} transaction from its log or its leader, and that failure isn't modeled. Use 3.5 or later with this data`;
  return { kind: 'not-modeled', text, place: NO_PLACE };
}

function listNewerKinds(body: TxnBody): string[] {
  if (body.type === 'multi') return body.txns.flatMap(listNewerKinds);
  if (body.type === 'setData' && body.config !== undefined) return ['reconfig'];
  return NEWER_TXNS.includes(body.type) ? [body.type] : [];
}
