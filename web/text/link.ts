/** Notices about the link that a run was opened from. */
import type { Divergence } from '../../src/scenario/divergence.ts';

const upTo = ({ after, upTo: by }: Divergence): string =>
  after === 0
    ? `The two runs have diverged by event ${by}.`
    : `The two runs are identical up to event ${after} and have diverged by event ${by}.`;

export const SHARED_LINK_TEXT = {
  cannotOpen: 'Couldn’t open this link',
  why: (why: string): string => `${why.charAt(0).toUpperCase()}${why.slice(1)}.`,
  partlyIgnored: 'Part of this link was ignored',
  maybeDamaged: 'This link may be damaged',
  changed: 'It was cut off or edited, so this may not be the run its author saw.',
  unknownScenario: (name: string): string => `it names the scenario "${name}", which doesn’t exist`,
  otherVersion: (made: string, here: string): string => `This link is from version ${made}, and you’re using ${here}`,
  notCompared: 'The link has no trace hash, so Zablab can’t check that this is the same run.',
  sameRun: (event: number): string => `The two runs are identical up to event ${event}, but the verdict may differ.`,
  otherRun: 'This run differs from the one the link’s author saw',
  divergence: (divergence: Divergence, made: string | null, here: string): string =>
    `${upTo(divergence)} ${made === null || made === here ? 'The link is from a different build of this version.' : `The link is from version ${made}, and you’re using ${here}.`}`,
} as const;
