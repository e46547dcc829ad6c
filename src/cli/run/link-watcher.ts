/** Checks, while a run from a web UI link executes, that it matches the run in which the link was created. */

import { hashText } from '../../base/hash.ts';
import { describeOtherVersion } from '../../base/version.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { checkpointEvents, type RunLink } from '../../scenario/link.ts';
import { findDivergenceFromLink } from '../../scenario/read-link.ts';

export interface LinkDivergenceChecker {
  readonly onEvent: (ensemble: Ensemble) => void;
  /** Returns a message if the run has diverged from the link's run, or if another version made the link; else null. */
  readonly verdict: () => string | null;
}

export function makeLinkDivergenceChecker(link: RunLink): LinkDivergenceChecker {
  const { event, engine } = link;
  const wanted = new Set(event === null ? [] : [...checkpointEvents(event), event]);
  const hashes = new Map<number, string>();
  return {
    onEvent: ({ world }) => {
      if (wanted.has(world.events)) hashes.set(world.events, hashText(world.hash));
    },
    verdict: () => {
      const divergence = findDivergenceFromLink(link, (at) => hashes.get(at) ?? null);
      const origin = describeOtherVersion('link', engine, divergence !== null);
      if (divergence === null) return origin && `${origin}.`;

      const same = divergence.after === 0 ? '' : ` match through event ${divergence.after} but`;
      const where = `The two runs${same} have diverged by event ${divergence.upTo}.`;
      return `${origin ?? 'this run differs from the one in the link'}. ${where}`;
    },
  };
}
