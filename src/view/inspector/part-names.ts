/** Names each part of the simulation's state and the node that owns it, for the list of an event's changes. */

import { peek, type Ref } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { DiskPart } from '../../kernel/disk-state.ts';
import { threadName } from '../../kernel/enabled-events.ts';
import { openLinks } from '../../kernel/network-faults.ts';
import { LINK, type LinkPart } from '../../kernel/network-state.ts';
import { THREAD, type ThreadPart } from '../../kernel/thread-state.ts';
import { STATE_PART_LABELS } from '../../text/narration/events.ts';

export interface StatePartName {
  /** Node index; -1 for the network and the script. */
  readonly node: number;
  readonly name: string;
}

/** Returns the names of all parts, keyed by slot. */
export function nameStateParts(ensemble: Ensemble): Map<number, StatePartName> {
  const { world } = ensemble;
  const names = new Map<number, StatePartName>();
  names.set(world.network, { node: -1, name: STATE_PART_LABELS.network });
  names.set(world.driver, { node: -1, name: STATE_PART_LABELS.script });
  names.set(world.links, { node: -1, name: STATE_PART_LABELS.connections });
  for (const { index, part, disk, memory } of world.nodes) {
    names.set(part, { node: index, name: STATE_PART_LABELS.process });
    names.set(disk, { node: index, name: STATE_PART_LABELS.disk });
    nameMemory(names, index, memory);
    nameFiles(names, ensemble, index, disk);
  }

  for (let slot = 0; slot < world.parts.values.length; slot++) {
    if (world.parts.kinds[slot] !== THREAD) continue;
    const { node, id } = peek<ThreadPart>(world.parts, slot);
    names.set(slot, { node, name: STATE_PART_LABELS.thread(threadLabel(ensemble, node, id)) });
  }

  for (let slot = 0; slot < world.parts.values.length; slot++) {
    if (world.parts.kinds[slot] === LINK) {
      names.set(slot, { node: -1, name: linkLabel(ensemble, peek<LinkPart>(world.parts, slot)) });
    }
  }

  return names;
}

function nameMemory(names: Map<number, StatePartName>, node: number, memory: unknown): void {
  for (const [name, ref] of Object.entries(memory ?? {})) {
    const slots: readonly unknown[] = Array.isArray(ref) ? ref : [ref];
    for (const slot of slots) if (typeof slot === 'number') names.set(slot, { node, name });
  }
}

function nameFiles(names: Map<number, StatePartName>, { world }: Ensemble, node: number, disk: Ref<DiskPart>): void {
  for (const [file, ref] of peek(world.parts, disk).files) names.set(ref, { node, name: STATE_PART_LABELS.file(file) });
}

/** Returns the thread's name without its node, such as `QuorumPeer` or `LearnerHandler[2]#1`. */
export function threadLabel({ world }: Ensemble, node: number, id: number): string {
  const name = threadName(world, node, id);
  return name.slice(name.indexOf('.') + 1);
}

function linkLabel({ world }: Ensemble, { port, ends }: Readonly<LinkPart>): string {
  const name = (node: number): string => world.nodes[node]?.name ?? String(node);
  return STATE_PART_LABELS.connection(port, name(ends[0].node), name(ends[1].node));
}

/** Returns the node at the other end of a connection; null if the connection is closed. */
export function connectionPeer({ world }: Ensemble, node: number, link: number): number | null {
  const found = openLinks(world).find(({ id }) => id === link);
  if (found === undefined) return null;
  return found.ends[0].node === node ? found.ends[1].node : found.ends[0].node;
}
