/**
 * Finds the proposals that leaders have broadcast but not yet committed. During a partition, more than one server can
 * be leading.
 */

import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { processStatus, currentServers } from '../../ensemble/views.ts';
import type { Proposal } from '../../zookeeper/zab/leader-state.ts';

export interface OutstandingProposal {
  /** The leader's node. */
  readonly node: number;
  readonly proposals: readonly Proposal[];
}

export function outstandingProposals(ensemble: Ensemble): OutstandingProposal[] {
  const { world } = ensemble;
  return currentServers(ensemble)
    .filter(({ node, refs }) => processStatus(world, node) === 'up' && peek(world.parts, refs.peer).state === 'LEADING')
    .map(({ node, refs }) => ({ node, proposals: peek(world.parts, refs.leader).outstandingProposals }));
}
