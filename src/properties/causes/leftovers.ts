/**
 * Finds what a settled ensemble or a connected client should have cleaned up. None of it does harm until a disk or a
 * limit is reached.
 */

import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { serverRefsAt } from '../../ensemble/memory.ts';
import { specOfServer } from '../../ensemble/server-program.ts';
import { recordAt } from '../../kernel/file.ts';
import { openLinks } from '../../kernel/network-faults.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import type { World } from '../../kernel/world.ts';
import { isSeal } from '../../zookeeper/zab/snapshot-file.ts';

export type Leftover = 'old-snapshots' | 'orphaned-watches' | 'old-socket';

/** `hasPurged` says whether a purge has been due since the server's last snapshot. */
export function findServerLeftover({ world }: Ensemble, node: number, hasPurged: boolean): Leftover | null {
  if (hasPurged && countSealedSnapshots(world, node) > specOfServer(world, node).zoo.snapRetainCount) {
    return 'old-snapshots';
  }

  const refs = serverRefsAt(world, node);
  const open = peek(world.parts, refs.connections).slots.map((connection) => connection?.id);
  const { data, child } = peek(world.parts, refs.watches);
  const watchers = [...data.byPath.values(), ...child.byPath.values()].flat();
  return watchers.every((id) => open.includes(id)) ? null : 'orphaned-watches';
}

function countSealedSnapshots(world: World, node: number): number {
  const { files } = peek(world.parts, nodeOf(world, node).disk);
  return [...files].filter(([name, ref]) => {
    const file = peek(world.parts, ref);
    const last = /^snapshot\.[0-9a-f]+$/.test(name) && file.length > 0 ? recordAt(file, file.length - 1) : null;
    return last !== null && isSeal(last) && last.records === file.length - 1;
  }).length;
}

/** A client has one connection at a time. */
export function findClientLeftover({ world }: Ensemble, node: number): Leftover | null {
  return openLinks(world).filter(({ ends: [own] }) => own.node === node && own.state === 'open').length > 1
    ? 'old-socket'
    : null;
}
