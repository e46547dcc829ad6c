/** Losing only a session or a reconfiguration violates I-LOSS too, but it's a lesser harm than losing a client's data. */

import { isSessionWrite } from '../../ensemble/txn-view.ts';
import type { Violation } from '../../properties/catalog.ts';
import { listLostTxns } from '../../properties/checks/no-loss.ts';
import type { GhostState } from '../../properties/ghost/ghost.ts';
import { configIn } from '../../zookeeper/zab/quorum-config.ts';

/** `ghost` must be the state at the violation. */
export function isLostWrite(ghost: GhostState, violation: Violation): boolean {
  const lost = violation.property === 'I-LOSS' ? listLostTxns(ghost, violation) : [];
  return lost.some((txn) => isSessionWrite(txn) && configIn(txn) === null);
}
