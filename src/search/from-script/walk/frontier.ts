/** Keeps a batch's forks, and draws the next fork and move. Rare moments, few faults, and untried moves come first. */

import { incrementTally, type Tally } from '../../hunt/observations.ts';
import type { RandomInt } from '../../strategies/plan.ts';
import type { Moment } from './moments.ts';
import { listMoves, type Move, type Provocation } from './moves.ts';
import { forkWalk, type Fork, type Walk } from './walk.ts';

interface BranchRecord {
  readonly forks: KeptFork[];
  /** By the move's name. */
  readonly tries: Tally;
}

interface MomentRecord {
  readonly branch: BranchRecord;
  readonly variants: Set<string>;
  /** By the move's name. */
  readonly tries: Tally;
  walks: number;
  /** The number of the last walk that counted. */
  lastWalk: number;
  fewestFaults: number;
}

interface KeptFork {
  readonly fork: Fork;
  readonly moment: Moment;
  readonly record: MomentRecord;
  /** Null until the first draw, which comes after the provocations are known. */
  untried: Move[] | null;
}

export interface Frontier {
  /** Refused writes minus accepted ones, by site. */
  readonly refusals: Map<string, number>;
  readonly branches: Map<string, BranchRecord>;
  readonly moments: Map<string, MomentRecord>;
  readonly forks: KeptFork[];
  /** The number of finished walks. */
  walks: number;
}

const VARIANTS_MAX = 3;
const DEPTH_MAX = 4;
/** Bounds a batch's memory. */
const FORKS_MAX = 400;
const DRAW_STEPS = 0x4000_0000;

export function makeFrontier(): Frontier {
  return { refusals: new Map(), branches: new Map(), moments: new Map(), forks: [], walks: 0 };
}

/** Keeps a fork if the moment has few like it. Returns whether no walk had reached the moment before. */
export function offerMoment(frontier: Frontier, walk: Walk, moment: Moment): boolean {
  const known = frontier.moments.get(moment.key);
  const record = known ?? {
    branch: branchRecord(frontier, moment.branch),
    variants: new Set(),
    tries: new Map(),
    walks: 0,
    lastWalk: -1,
    fewestFaults: Infinity,
  };
  frontier.moments.set(moment.key, record);
  if (record.lastWalk !== frontier.walks) record.walks += 1;
  record.lastWalk = frontier.walks;

  const faults = countFaults(walk);
  const isNewVariant = record.variants.size < VARIANTS_MAX && !record.variants.has(moment.variant);
  const hasRoom = walk.depth < DEPTH_MAX && frontier.forks.length < FORKS_MAX;
  if (hasRoom && (isNewVariant || faults < record.fewestFaults)) {
    record.variants.add(moment.variant);
    record.fewestFaults = Math.min(record.fewestFaults, faults);

    const kept = { fork: forkWalk(walk), moment, record, untried: null };
    record.branch.forks.push(kept);
    frontier.forks.push(kept);
  }

  return known === undefined;
}

export function countWalk(frontier: Frontier, { writes }: Walk): void {
  const { refusals } = frontier;
  frontier.walks += 1;
  for (const { site, isRefused } of writes) refusals.set(site, (refusals.get(site) ?? 0) + (isRefused ? 1 : -1));
}

/** Returns null once every move has been tried at every fork. */
export function drawMove(
  { forks, branches, walks, refusals }: Frontier,
  provocations: readonly Provocation[],
  below: RandomInt,
): { fork: Fork; move: Move } | null {
  const listChoices = (kept: KeptFork, share: number, tries: Tally) => {
    kept.untried ??= listMoves(kept.fork.simulation.ensemble, kept.moment, provocations);
    return kept.untried.map((move) => ({ kept, move, chance: share * chanceOf(kept, move, tries, refusals) }));
  };

  // Deep walks keep finding rare moments, which would leave the common ones untried, so those get every other walk.
  const plainChoices = (walks % 2 === 0 ? [...branches.values()] : []).flatMap((branch) => {
    const plain = listPlainForks(branch);
    return plain.flatMap((kept) => listChoices(kept, 1 / plain.length, branch.tries));
  });
  const choices =
    plainChoices.length > 0
      ? plainChoices
      : forks.flatMap((kept) => listChoices(kept, rarityOf(kept), kept.record.tries));

  const total = choices.reduce((sum, { chance }) => sum + chance, 0);
  let left = (total * below(DRAW_STEPS)) / DRAW_STEPS;
  const chosen = choices.find(({ chance }) => (left -= chance) < 0) ?? choices.at(-1);
  if (chosen === undefined) return null;

  const { kept, move } = chosen;
  kept.untried = kept.untried?.filter((each) => each !== move) ?? null;
  incrementTally(kept.record.tries, move.name);
  incrementTally(kept.record.branch.tries, move.name);
  return { fork: kept.fork, move };
}

/**
 * Returns the forks without a fault under way, or else the one with the fewest faults. A bug may need certain data, so
 * similar moves shouldn't all meet the same fork.
 */
function listPlainForks({ forks }: BranchRecord): KeptFork[] {
  const calm = forks.filter(({ fork }) => countFaults(fork) === fork.depth);
  return calm.length > 0 ? calm : forks.toSorted((a, b) => countFaults(a.fork) - countFaults(b.fork)).slice(0, 1);
}

/** The weight is squared, so that the many unlikely moves together don't outweigh the few likely ones. */
function chanceOf({ fork, moment }: KeptFork, move: Move, tries: Tally, refusals: Frontier['refusals']): number {
  let weight = move.weight / (1 + countFaults(fork) / 2) / (1 + 4 * (tries.get(move.name) ?? 0));
  if ((refusals.get(moment.site) ?? 0) > 0) weight /= 4;
  if (moment.process.faults?.length === 0) weight /= 2;
  if (moment.isInHelper) weight /= 2;
  return weight * weight;
}

function rarityOf({ record: { branch, walks } }: KeptFork): number {
  return 1 / (branch.forks.length * branch.forks.length * walks);
}

/** A fault that's still under way counts twice, because a process that's down or cut off can't join a race. */
function countFaults({ depth, repairs }: Pick<Fork, 'depth' | 'repairs'>): number {
  return repairs.reduce((sum, { lines }) => sum + lines.length, depth);
}

function branchRecord({ branches }: Frontier, branch: string): BranchRecord {
  const record = branches.get(branch) ?? { forks: [], tries: new Map() };
  branches.set(branch, record);
  return record;
}
