/** Random operations of the recipes in ZooKeeper's documentation. They share a few paths, so that clients compete. */

import { bytesOfUtf8 } from '../../base/bytes.ts';
import type { ClientOperation, Submission } from '../../zookeeper/client/items.ts';
import { OPEN_ACL_UNSAFE } from '../../zookeeper/server/protocol.ts';
import type { RandomInt } from './plan.ts';

/** Parent nodes of the recipes. GUARDED is the node that the holder of the lock writes. */
export const [LOCK, ELECTION, QUEUE, BARRIER, GUARDED] = [
  '/lock',
  '/election',
  '/queue',
  '/barrier',
  '/guarded',
] as const;

/** Creates the parent nodes of all recipes. Without them every recipe fails. */
export function createRecipeParents(): ClientOperation {
  const places = [LOCK, ELECTION, QUEUE, BARRIER, GUARDED];
  return {
    op: 'multi',
    ops: places.map((path) => ({ op: 'create', path, data: null, acl: OPEN_ACL_UNSAFE, mode: 'PERSISTENT' })),
  };
}

export function drawRecipeOperation(below: RandomInt, step: number): Submission {
  const data = bytesOfUtf8(`v${step}`);
  switch (below(16)) {
    case 0:
    case 1:
    case 2:
      return { op: 'lock', path: LOCK };
    case 3:
    case 4:
      return { op: 'unlock', path: LOCK };
    case 5:
    case 6:
      return { op: 'guarded-set', path: LOCK, target: GUARDED, data };
    case 7:
      return { op: 'elect', path: ELECTION };
    case 8:
      return { op: 'resign', path: ELECTION };
    case 9:
    case 10:
      return { op: 'offer', path: QUEUE, data };
    case 11:
    case 12:
      return { op: 'take', path: QUEUE };
    case 13:
    case 14:
      return { op: 'enter', path: BARRIER, size: 2 };
    default:
      return { op: 'leave', path: BARRIER };
  }
}
