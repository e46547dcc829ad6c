/** The number that the log's labels compare a proposal's acks with. */
import type { StageViewModel } from '../../../src/view/stage/stage.ts';

/** Returns null if no single number decides: servers have weights or groups, or a reconfiguration needs two quorums. */
export function neededAcks({ quorum, nextQuorum }: StageViewModel): number | null {
  return quorum.of === 'servers' && nextQuorum === null ? quorum.needed : null;
}
