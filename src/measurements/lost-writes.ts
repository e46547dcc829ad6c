/** Finds the confirmed writes that the newest leader doesn't have. */

import { epochOf, type Zxid } from '../base/zxid.ts';
import type { Checker } from '../properties/checker.ts';
import { itemAt, makeChunkedList, pushItem } from '../properties/ghost/chunked-list.ts';
import { listSamples, sampleListOf, type RequestSample } from './samples.ts';
import type { EstablishedLeader, MeasurementState } from './state.ts';

export function addConfirmedWrite(state: MeasurementState, { workload, zxid }: RequestSample): void {
  const zxids = state.confirmedWrites.get(workload) ?? makeChunkedList();
  if (zxids.length === 0) state.confirmedWrites.set(workload, zxids);
  pushItem(zxids, zxid);
  // A deposed leader can confirm a write after its successor was established.
  if (epochOf(zxid) < (state.newestLeader?.epoch ?? 0)) state.mayHaveLostWrites = true;
}

/**
 * A slow leader can be established after its successor. A lower epoch doesn't prove that, because wiped servers count
 * from 1 again.
 */
export function adoptLeader(state: MeasurementState, { state: { ghost } }: Checker, leader: EstablishedLeader): void {
  const voters = ghost.servers.flatMap((server) => (server?.isVoter === true ? server : []));
  if (2 * voters.filter(({ currentEpoch }) => currentEpoch > leader.epoch).length > voters.length) return;
  state.newestLeader = leader;
  state.mayHaveLostWrites = true;
}

/** Marks the confirmed writes that the newest leader doesn't have as lost. */
export function findLostWrites(state: MeasurementState, { violations, state: { ghost } }: Checker): void {
  state.mayHaveLostWrites = false;
  const history = ghost.servers[state.newestLeader?.node ?? -1]?.line;

  // A loss violates an invariant, unless a standalone server is its own successor.
  if (
    (violations.length === 0 && state.newestLeader?.epoch !== 0) ||
    state.confirmedWrites.size === 0 ||
    history === undefined
  ) {
    return;
  }

  const known = new Set(history.tail.map(({ zxid }) => zxid));
  for (let i = 0; i < history.agree; i++) known.add(itemAt(ghost.committed, i)?.zxid ?? 0);
  const lost = new Set<Zxid>();
  for (const [workload, zxids] of state.confirmedWrites) {
    const kept = makeChunkedList<Zxid>();
    for (const zxid of zxids.chunks.flat()) {
      if (known.has(zxid)) pushItem(kept, zxid);
      else lost.add(zxid);
    }

    state.confirmedWrites.set(workload, kept);
    const outcomes = state.workloads.get(workload)?.outcomes;
    if (outcomes === undefined) continue;

    outcomes.confirmed -= zxids.length - kept.length;
    outcomes.lost += zxids.length - kept.length;
  }

  if (lost.size === 0) return;
  state.samples = sampleListOf(
    listSamples(state.samples).map((each) => (lost.has(each.zxid) ? { ...each, outcome: 'lost' } : each)),
  );

  state.changes?.push({ type: 'lost', zxids: lost });
}
