/** Checks the role that a process believes in against the znode that gave it that role. */

import { parentPath } from '../../../zookeeper/server/tree/path.ts';
import { latestAt } from '../history.ts';
import type { Role } from '../roles.ts';
import { znodeAt, type PictureMoment } from './moment.ts';

export interface HeldRole {
  readonly role: Role | null;
  /** Whether it holds a recipe's role without the znode. A new session doesn't bring that back. */
  readonly hasLostZnode: boolean;
}

/** `owned` has the process's ephemeral znodes. A former holder that gets in line again no longer believes in its role. */
export function findHeldRole(moment: PictureMoment, node: number, owned: readonly string[]): HeldRole {
  const { ensemble, eventLog, index, server } = moment;
  const { events } = ensemble.world;
  const { processes, gains } = eventLog.live.application;
  const role = latestAt(processes.get(node), events)?.role ?? null;
  if (role === null || role.recipe === null || !role.isHolder || server === null) return { role, hasLostZnode: false };

  const gainedAt = gains.get(role.name)?.findLast((gain) => gain.role === role)?.event ?? events;
  const createdAt = (path: string): number => index.versions.get(path)?.[0]?.event ?? 0;
  const inLine = owned.filter((path) => parentPath(path) === role.recipe);

  // Under a chroot, the recipe's path isn't the tree's.
  if (znodeAt(moment, role.recipe) === null || inLine.some((path) => createdAt(path) <= gainedAt)) {
    return { role, hasLostZnode: false };
  }

  const hasRejoined = [...index.versions].some(([path, [creation]]) => {
    const isLater = creation !== undefined && creation.event > gainedAt && creation.event <= events;
    return isLater && parentPath(path) === role.recipe && eventLog.sessionOwners.get(creation.session) === node;
  });

  return hasRejoined ? { role: null, hasLostZnode: false } : { role, hasLostZnode: true };
}
