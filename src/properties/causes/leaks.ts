/** Finds threads and sockets that a process has leaked. Only meaningful once the ensemble has been stable for a while. */

import { peek } from '../../base/parts.ts';
import { keyOf, kindOf, type LinkId } from '../../base/step.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { threadNameOf } from '../../ensemble/thread-names.ts';
import { openLinks } from '../../kernel/network-faults.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import type { World } from '../../kernel/world.ts';

export interface ResourceLeak {
  readonly name: string;
  readonly what: string;
}

/** `settledAt` is the time by which anything that was closed must have been noticed. */
export function findResourceLeak({ world, spec }: Ensemble, settledAt: number): ResourceLeak | null {
  // Read-only clients are exempt: the model leaves a socket open when their probe for a read-write server gets no reply
  // (CLI-15).
  const searchers = spec.clients.flatMap(({ name, canBeReadOnly }) => (canBeReadOnly ? [name] : []));
  return leakedThread(world) ?? leakedSocket(world, settledAt, searchers);
}

function leakedThread({ nodes, parts }: World): ResourceLeak | null {
  for (const { name, part } of nodes) {
    const places = [...peek(parts, part).threads.keys()].map((id) => ({ kind: kindOf(id), key: keyOf(id) }));
    // A replacement thread has the same kind and key as the old one. One old thread may still be exiting, so only a
    // third is a leak.
    const crowded = places.find(
      ({ kind, key }) => places.filter((other) => other.kind === kind && other.key === key).length > 2,
    );
    if (crowded !== undefined) {
      return { name, what: `several ${threadNameOf(crowded.kind)} threads that should have ended` };
    }
  }
  return null;
}

function leakedSocket(world: World, settledAt: number, exempt: readonly string[]): ResourceLeak | null {
  for (const { id, ends, flows, port } of openLinks(world)) {
    for (const side of [0, 1] as const) {
      const isOver = (flows[side === 0 ? 1 : 0].end?.at ?? Infinity) < settledAt;
      const name = world.nodes[ends[side].node]?.name ?? '';
      if (
        isOver &&
        ends[side].state === 'open' &&
        !exempt.includes(name) &&
        !awaitsListener(world, ends[side].node, port, id)
      ) {
        return { name, what: `a socket on the ${port} port that the other side closed long ago` };
      }
    }
  }
  return null;
}

/**
 * The election port's listener reads each handshake itself, so a silent peer keeps later sockets in the backlog until
 * that read times out.
 */
function awaitsListener(world: World, node: number, port: string, id: LinkId): boolean {
  const { ports, threads } = peek(world.parts, nodeOf(world, node).part);
  if (port !== 'election' || ports.get(port)?.backlog.some(({ link }) => link === id) !== true) return false;

  return [...threads.values()]
    .map((slot) => peek(world.parts, slot))
    .some(
      ({ kind, waitsFor, waitsUntil }) =>
        threadNameOf(kind) === 'Listener' && waitsFor === 'read' && waitsUntil < Infinity,
    );
}
