/** Explains a condition on a znode's children through the child that makes it fail. */

import { isPathPattern } from '../../actions/path-pattern.ts';
import { matchesPath } from '../../ensemble/request-pattern.ts';
import { serverAt } from '../../ensemble/views.ts';
import { isInRange, type CountRange, type ZnodeFact } from '../../scenario/condition.ts';
import { resolveChild, childPaths } from '../../simulation/conditions/znode-facts.ts';
import type { Account } from './account.ts';
import { causeOf } from './cause.ts';
import { childrenTest, listChanges, type Change, type PathTest } from './changes.ts';
import {
  accountForDeviation,
  accountForNone,
  accountForUnwanted,
  isCreation,
  isDeletion,
  listAbsences,
  listLingering,
  type ServerViewpoint,
} from './presence.ts';
import { accountForMissing } from './znode.ts';

type Listing = Extract<ZnodeFact, { readonly about: 'children' }>;

/** Returns why the children aren't the listed ones. */
export function accountForChildNames(view: ServerViewpoint, parent: string, { names }: Listing): Account {
  const children = listChildren(view, parent);
  const wanted = names.map((name) => resolveChild(parent, name));

  const missing = wanted.find((pattern) => !children.some((child) => matchesPath(pattern, child)));
  if (missing !== undefined) {
    // A full path may exist under another parent.
    if (!childrenTest(parent)(missing)) return { cause: null, steps: [] };
    return accountForNone(view, (path) => matchesPath(missing, path)) ?? accountForMissing(view, missing);
  }

  const extras = children.filter((child) => !wanted.some((pattern) => matchesPath(pattern, child)));
  return accountForSurplus(view, extras, extras.length) ?? accountForTally(view, parent);
}

/** Returns why the listed children are all there, although `not` denies it. */
export function accountForDeniedChildNames(view: ServerViewpoint, parent: string, { names, isAll }: Listing): Account {
  if (isAll && !names.some(isPathPattern)) return accountForDeniedChildCount(view, parent);

  const listed = listChildren(view, parent).filter((child) =>
    names.some((name) => matchesPath(resolveChild(parent, name), child)),
  );
  const excess = names.length === 1 ? listed.length : 1;

  return accountForSurplus(view, listed, excess) ?? accountForTally(view, parent);
}

/**
 * Returns why there's neither a child less nor a child more. Either would do, so the run decides which one the line
 * means.
 */
export function accountForDeniedChildCount(view: ServerViewpoint, parent: string): Account {
  const [leaving] = findLeaving(view, listChildren(view, parent));
  if (leaving !== undefined) return accountForUnwanted(view, leaving);

  return accountForChildCount(view, parent, { min: listChildren(view, parent).length + 1, max: Infinity });
}

export function accountForChildCount(view: ServerViewpoint, parent: string, wanted: CountRange): Account {
  const isChild = childrenTest(parent);
  const children = listChildren(view, parent);

  if (children.length > wanted.max) {
    return accountForSurplus(view, children, children.length - wanted.max) ?? accountForTally(view, parent);
  }

  if (wanted.min === 1) return accountForNone(view, isChild) ?? accountForTally(view, parent);

  const unseen = listCommitted(view, isChild).filter(({ txn }) => txn.zxid > view.zxid);
  const isRightOnceApplied = isInRange(
    children.length + unseen.filter(isCreation).length - unseen.filter(isDeletion).length,
    wanted,
  );

  const helps = (change: Change): boolean => isRightOnceApplied && isCreation(change);

  return (
    accountForDeviation(view, isChild, { helps, hurts: isDeletion }) ??
    accountForShortage(view, isChild, wanted.min - children.length) ??
    accountForTally(view, parent)
  );
}

/** Returns why `excess` of these znodes haven't gone; null if the run doesn't show which ones the line means. */
export function accountForSurplus(view: ServerViewpoint, paths: readonly string[], excess: number): Account | null {
  const leaving = findLeaving(view, paths);
  const [first] = leaving;
  if (first !== undefined && leaving.size >= excess) return accountForUnwanted(view, first);

  // If all must go, then one that isn't even on its way out is enough to fail the line.
  const staying = paths.find((path) => !leaving.has(path));
  if (staying !== undefined && excess === paths.length) return accountForUnwanted(view, staying);

  return accountForDeviation(view, membershipTest(paths), { helps: () => false, hurts: isCreation });
}

/** Returns those of the znodes that are on their way out. */
function findLeaving(view: ServerViewpoint, paths: readonly string[]): Set<string> {
  const isWanted = membershipTest(paths);
  const unseen = listCommitted(view, isWanted).filter((change) => isDeletion(change) && change.txn.zxid > view.zxid);

  return new Set([...unseen.map(({ path }) => path), ...listLingering(view, isWanted)]);
}

function membershipTest(paths: readonly string[]): PathTest {
  const members = new Set(paths);
  return (path) => members.has(path);
}

/** Returns why `shortage` more of these znodes aren't there; null if the run doesn't show which ones the line means. */
function accountForShortage(view: ServerViewpoint, isWanted: PathTest, shortage: number): Account | null {
  const absences = listAbsences(view, isWanted);
  const unintended = absences.filter(({ cause }) => cause?.kind !== 'deleted');

  if (unintended.length >= shortage) return unintended.at(-1) ?? null;
  if (absences.length === shortage) return unintended.at(-1) ?? absences.at(-1) ?? null;
  return null;
}

/** Returns how many children were created and deleted, provided that this adds up to what the server has. */
export function accountForTally(view: ServerViewpoint, parent: string): Account {
  const changes = listCommitted(view, childrenTest(parent));
  const created = changes.filter(isCreation).length;
  const deleted = changes.filter(isDeletion).length;

  const addsUp = created - deleted === listChildren(view, parent).length;
  return { cause: addsUp ? causeOf('child-tally', { path: parent, created, deleted }) : null, steps: [] };
}

function listChildren({ ensemble, server }: ServerViewpoint, parent: string): string[] {
  return childPaths(ensemble, serverAt(ensemble, server), parent);
}

function listCommitted(view: ServerViewpoint, isWanted: PathTest): Change[] {
  return listChanges(view, isWanted).filter(({ isCommitted, rollback }) => isCommitted && rollback === undefined);
}
