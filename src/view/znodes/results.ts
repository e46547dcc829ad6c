/** Finds znodes by part of their paths, and steps through a list of matches or differences. */

import { peek } from '../../base/parts.ts';
import { inTreeOrder } from './order.ts';
import type { Overlay } from './overlay.ts';

export interface ZnodeResults {
  readonly count: number;
  /** The place of the selected znode, from 1; 0 if it isn't a result. */
  readonly position: number;
  /** The page of results that has the selected one, in tree order. */
  readonly paths: readonly string[];
  /** Both wrap around, and are null without results. */
  readonly next: string | null;
  readonly previous: string | null;
}

const PAGE = 60;

export function listResults(paths: Iterable<string>, selected: string | null): ZnodeResults {
  const all = inTreeOrder(paths);
  const index = selected === null ? -1 : all.indexOf(selected);
  const from = Math.max(0, index - (index % PAGE));
  return {
    count: all.length,
    position: index + 1,
    paths: all.slice(from, from + PAGE),
    next: all[index + 1] ?? all[0] ?? null,
    previous: all[index - 1] ?? all.at(-1) ?? null,
  };
}

/**
 * Finds the paths that contain every word, ignoring case. One has to reach into the znode's own name, or else all
 * descendants of a match would be listed too.
 */
export function findZnodes({ ensemble, copies }: Overlay, text: string, selected: string | null): ZnodeResults {
  const words = text.toLowerCase().match(/\S+/g) ?? [];
  const found = new Set<string>();
  const chunks = words.length === 0 ? [] : copies.flatMap(([{ refs }]) => refs.chunks);
  for (const chunk of chunks) {
    for (const key of peek(ensemble.world.parts, chunk).keys()) {
      const path = key.toLowerCase() || '/';
      const reachesName = words.some((word) => path.includes(word, path.lastIndexOf('/') + 1 - word.length));
      if (reachesName && words.every((word) => path.includes(word))) found.add(key || '/');
    }
  }

  return listResults(found, selected);
}
