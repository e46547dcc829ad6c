/** Explains a stalled write by its acks: how many it has, how many it needs, and why each other voter gave none. */

import { peek } from '../../base/parts.ts';
import type { Item } from '../../base/step.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { ServerHandle } from '../../ensemble/ensemble.ts';
import { canLog, isRunning } from '../../ensemble/health.ts';
import { clientView, logView, serverAt, serverContextOf } from '../../ensemble/views.ts';
import { isBlocked } from '../../kernel/link-path.ts';
import { cutsAmong, faultsOn, type Proof } from '../../view/causes/proofs.ts';
import { findStandstill, makeElectionHistory } from '../../view/facts/standstill.ts';
import { outstandingProposals } from '../../view/logs/proposals.ts';
import { membersOf } from '../../zookeeper/zab/quorum-config.ts';
import { isCut } from './account.ts';
import { explainBlockedPacket } from './caught-packets.ts';
import { causeOf, describeCause, type CauseOf } from './cause.ts';
import type { Scene } from './record.ts';
import { explainStopped, findStop } from './servers.ts';
import type { MissingAck } from './wordings/acks.ts';

interface SilentVoter {
  readonly missing: MissingAck;
  readonly blames: Proof;
}

/**
 * Returns why the oldest uncommitted write of a client's session has no quorum. Null if no running leader waits for its
 * acks, or if a count can't say what's missing, as with weighted groups or during a reconfiguration.
 */
export function explainMissingAcks(scene: Scene, client: number): CauseOf<'unacked'> | null {
  const { ensemble, names } = scene;
  const { session } = clientView(ensemble, client);
  const stalled = outstandingProposals(ensemble).flatMap(({ node, proposals }) => {
    const proposal = proposals.find(({ txn }) => txn.session === session);
    return proposal === undefined ? [] : { node, proposal };
  });

  // A deposed leader may still hold a write that the client gave up before it moved on.
  const newest = stalled.toSorted((a, b) => a.proposal.txn.zxid - b.proposal.txn.zxid).at(-1);
  if (newest === undefined || !isRunning(ensemble.world, newest.node)) return null;

  const leader = serverAt(ensemble, newest.node);
  const { txn, acks, joint } = newest.proposal;
  const { voters, groups } = membersOf(serverContextOf(ensemble, leader.node)).verifier;
  const needed = Math.floor(voters.length / 2) + 1;
  if (joint !== null || groups !== undefined || acks.length >= needed) return null;

  const silent = voters
    .filter((sid) => !acks.includes(sid))
    .flatMap((sid) => ensemble.servers.findLast((each) => each.sid === sid) ?? [])
    .map((voter) => explainSilentVoter(scene, voter, leader, txn.zxid));
  const standstill = findStandstill(ensemble, makeElectionHistory());
  const facts = {
    standstill: standstill?.kind === 'leader-cannot-log' && standstill.leader === leader.name ? standstill : null,
    leader: leader.name,
    client: names.node(client),
    zxid: names.zxid(txn.zxid),
    acks: acks.length,
    needed,
    missing: silent.map(({ missing }) => missing),
  };
  return causeOf('unacked', facts, { blames: silent.flatMap(({ blames }) => blames) });
}

/** Returns where a voter's ack is stuck. Without an evident fault, it says how far the proposal got. */
function explainSilentVoter(scene: Scene, voter: ServerHandle, leader: ServerHandle, zxid: Zxid): SilentVoter {
  const { ensemble } = scene;
  const { name, node } = voter;
  const how = findStop(scene, node);
  if (how !== null) return { missing: { name, why: how }, blames: explainStopped(scene, [node])?.blames ?? [] };

  if (isCut(scene, node, leader.node)) {
    const hears = !isBlocked(ensemble.world, leader.node, node);
    const isHeard = !isBlocked(ensemble.world, node, leader.node);
    const oneWay = hears ? 'cut-to-leader' : 'cut-from-leader';
    const why = hears || isHeard ? oneWay : 'cut-off';
    return { missing: { name, why }, blames: cutsAmong(scene, [node, leader.node]) };
  }

  if (voter !== leader && !isForwardedTo(scene, voter, leader)) {
    return { missing: { name, why: 'outside' }, blames: [] };
  }

  const isAbout = (type: string) => (packet: Item) => packet.type === type && packet.zxid === zxid;
  const caught =
    explainBlockedPacket(scene, node, isAbout('PROPOSAL'), leader.node) ??
    explainBlockedPacket(scene, leader.node, isAbout('ACK'), node);
  const deed = describeCause(caught, new Map());
  if (caught !== null && deed !== null) return { missing: { name, why: 'caught', deed }, blames: caught.blames };

  const record = logView(ensemble, node).findLast((each) => each.zxid === zxid);
  if (record?.synced !== true && !canLog(ensemble.world, node)) {
    return { missing: { name, why: 'stalled' }, blames: faultsOn(scene, node, ['stalled']) };
  }

  if (record === undefined) return { missing: { name, why: 'unlogged' }, blames: [] };
  return { missing: { name, why: record.synced ? 'unheard' : 'unsynced' }, blames: [] };
}

/** Whether the leader sends its proposals to this server. */
function isForwardedTo({ ensemble: { world } }: Scene, { sid }: ServerHandle, leader: ServerHandle): boolean {
  const { handlers, forwardingFollowers } = peek(world.parts, leader.refs.leader);
  return handlers.some(({ key, ref }) => forwardingFollowers.includes(key) && peek(world.parts, ref).sid === sid);
}
