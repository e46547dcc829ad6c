/** Explains why a znode or a lock has another owner than a condition says. */

import { matchesPath } from '../../ensemble/request-pattern.ts';
import { isEphemeralCreation } from '../../ensemble/txn-view.ts';
import { serverAt } from '../../ensemble/views.ts';
import { clientsInCondition } from '../../simulation/conditions/client-state.ts';
import { findOwnedZnode, meansNobody, type Ownership } from '../../simulation/conditions/znode-facts.ts';
import { scriptStateOf } from '../../simulation/driver.ts';
import type { Account } from './account.ts';
import { childrenTest, type Change, type PathTest } from './changes.ts';
import { accountForTally } from './children.ts';
import { accountForConnection } from './connection.ts';
import {
  accountForDeviation,
  accountForNone,
  accountForUnwanted,
  isDeletion,
  type ServerViewpoint,
} from './presence.ts';
import { ownerName } from './record.ts';
import { accountForDeletion, visibleChanges } from './znode.ts';

/** Returns null if the znode just isn't ephemeral. */
export function accountForOwnership(view: ServerViewpoint, path: string, fact: Ownership): Account | null {
  const { ensemble } = view;
  const owned = findOwnedZnode(ensemble, serverAt(ensemble, view.server), path, fact);
  const isNobody = meansNobody(ensemble, fact);
  if (owned !== null && isNobody !== fact.not) return accountForUnwanted(view, owned.path);

  const clients = clientsInCondition(ensemble, fact.clients, scriptStateOf(ensemble.world).bindings);
  const isCandidate = (session: string): boolean => isNobody || clients.includes(ownerName(view, session));

  // The right client is first in line, but hasn't heard so.
  if (owned !== null && isCandidate(owned.ephemeralOwner)) {
    const node = view.owners.get(owned.ephemeralOwner)?.node;
    return node === undefined ? { cause: null, steps: [] } : accountForConnection(view, node);
  }

  const isChild = childrenTest(path);
  const isWanted: PathTest = (each) => matchesPath(path, each) || (fact.about === 'holder' && isChild(each));
  const isClaim = (change: Change): boolean => isEphemeralCreation(change) && isCandidate(change.txn.session);
  const lost = findLostClaim(view, isWanted, isClaim);
  if (lost === undefined && owned !== null) return accountForUnwanted(view, owned.path);

  const deviation = accountForDeviation(view, isWanted, { helps: isClaim, hurts: isDeletion });
  if (deviation !== null) return deviation;
  if (lost !== undefined) return accountForDeletion(view, lost);
  if (fact.about === 'owner') return null;

  // What became of other clients' znodes says nothing about these clients.
  if (visibleChanges(view, isChild).length > 0) return { cause: null, steps: [] };
  return accountForNone(view, isChild) ?? accountForTally(view, path);
}

/** Returns the deletion of the last claim, unless one still stands. A later owner only took its place. */
function findLostClaim(
  view: ServerViewpoint,
  isWanted: PathTest,
  isClaim: (change: Change) => boolean,
): Change | undefined {
  const changes = visibleChanges(view, isWanted).filter(({ rollback }) => rollback === undefined);
  const deletions = changes.filter(isDeletion);
  const ends = changes
    .filter(isClaim)
    .map(({ path, txn }) => deletions.find((each) => each.path === path && each.txn.zxid > txn.zxid));

  return ends.includes(undefined) ? undefined : ends.at(-1);
}
