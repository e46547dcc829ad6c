/**
 * The cases of the search around leader changes. A first run records what the servers do during one change. Each
 * further run repeats it up to one of those actions, and injects a fault there. A case is encoded in a seed, so that
 * `--seed` can repeat it.
 */

import type { ScriptedRun } from '../script-steps.ts';
import { SITUATIONS } from './situations.ts';

export const SEARCH_STEP = 6;
export const FIRST_SEARCH_SEED = 20_000_000_000_000;

/** An action of a leader change, after which a fault can strike. */
export interface ActionPoint {
  /** Identifies the same action in a repeated change. */
  readonly name: string;
  /** Positions in the quorum of the acting server, and of the message's receiver (-1 for other actions). */
  readonly actor: number;
  readonly receiver: number;
  /** Whether the server writes to its disk in the same response. */
  readonly isDurable: boolean;
  readonly isElection: boolean;
}

const FAULTS = ['none', 'crash', 'restart', 'delay', 'lose', 'repeat'] as const;
type SearchFault = (typeof FAULTS)[number];

const FAULT_CLAUSES: Readonly<Record<SearchFault, string>> = {
  none: 'one quorum after another takes over',
  crash: 'a server crashes during the next leader change',
  restart: 'a server restarts during the next leader change',
  delay: 'another quorum takes over while a message of the next leader change is delayed',
  lose: 'a message of the next leader change arrives too late',
  repeat: 'a server crashes at the same point of several leader changes in a row',
};

export interface SearchCase {
  /** Seeds the network and the timers. All cases of a situation share it, so they're identical up to their faults. */
  readonly worldSeed: number;
  readonly situation: number;
  /** Number of the action, from 1; 0 in the run that records them. */
  readonly point: number;
  readonly fault: SearchFault;
  /**
   * Position in the quorum of the survivor: the one member that also joins the next quorum, with the servers outside
   * this one.
   */
  readonly survivor: number;
  /**
   * For a delayed message: how many actions further a competing election gets than the delayed one (negative for
   * fewer); 0 if it finishes.
   */
  readonly rivalLead: number;
}

/**
 * Decimal place values of the fields in a search seed. The units digit is a variant, which encodes `survivor` and
 * `rivalLead`.
 */
const PLACE = { round: 1_000_000, situation: 10_000, point: 100, fault: 10 } as const;
/** Possible values of `rivalLead`. For a delay fault, the seed's variant digit is 2 * (index in this list) + survivor. */
const RIVAL_LEADS = [0, 1, 2, 4, -1] as const;
const ROUNDS = 1_000_000;

/**
 * Returns the seeds of the fault-free recording runs. `rounds` may be a fraction. The first round ignores `first`, so
 * any bug that it finds in practice, it also finds with an instructor's secret seed.
 */
export function recordingSeeds(first: number, rounds: number): number[] {
  return Array.from({ length: Math.ceil(rounds * SITUATIONS.length) }, (_, i) => {
    const n = Math.floor(i / SITUATIONS.length);
    const round = n === 0 ? 0 : 1 + ((first + n) % ROUNDS);
    return FIRST_SEARCH_SEED + round * PLACE.round + (i % SITUATIONS.length) * PLACE.situation;
  });
}

/** The seeds of the runs that inject a fault at each of the points that the run of `seed` recorded. */
export function faultSeeds(seed: number, points: readonly ActionPoint[], servers: number): number[] {
  const situation = Math.floor(seed / PLACE.situation);
  const election = points.findIndex(({ isElection }) => isElection);
  // Quorum positions of the followers that two leaders can compete for: all but the election's winner, or both if
  // there's no leader.
  const contested = [0, 1].filter((position) => position !== points[election]?.actor);
  return points.flatMap(({ actor, receiver, isDurable }, i) => {
    const isSend = receiver !== -1;
    // In a larger ensemble, trying every survivor would take too long, and the servers that the action involves matter
    // most.
    const isSmall = servers === 3;

    // To save runs, some faults are injected at each action in only half of the situations, since their effect rarely
    // varies.
    const isSampled = i % 2 === situation % 2;
    const leads = isDurable && i < election ? [...RIVAL_LEADS.keys()] : [0];
    const variants: Readonly<Record<SearchFault, readonly number[]>> = {
      none: [],
      crash: isSmall && isDurable ? [0, 1] : isDurable || (isSmall && isSampled) ? [actor] : [],
      restart: isSmall && isDurable && isSend ? [actor] : [],
      delay: isSmall && isSend ? contested.flatMap((survivor) => leads.map((lead) => 2 * lead + survivor)) : [],
      lose: isSend ? [receiver] : [],
      repeat: isSmall && isDurable && !isSend && isSampled ? [1 - actor] : [],
    };

    return FAULTS.flatMap((fault, f) =>
      variants[fault].map((variant) => seed + (i + 1) * PLACE.point + f * PLACE.fault + variant),
    );
  });
}

/** Returns the run that a seed encodes; null if it encodes none. */
export function searchRunFor(seed: number): ScriptedRun | null {
  const code = seed - FIRST_SEARCH_SEED;
  const digits = (place: number, count: number): number => Math.floor(code / place) % count;
  const situation = digits(PLACE.situation, 100);
  const fault = FAULTS[digits(PLACE.fault, 10)];
  const { about, servers } = SITUATIONS[situation] ?? {};
  if (
    code < 0 ||
    digits(PLACE.round, Infinity) > ROUNDS ||
    fault === undefined ||
    about === undefined ||
    servers === undefined
  ) {
    return null;
  }

  const variant = digits(1, 10);
  const [survivor, rivalLead = 0] = fault === 'delay' ? [variant % 2, RIVAL_LEADS[Math.floor(variant / 2)]] : [variant];
  const search = {
    worldSeed: seed - (code % PLACE.situation),
    situation,
    point: digits(PLACE.point, 100),
    fault,
    survivor,
    rivalLead,
  };

  return { about: `${about}, and ${FAULT_CLAUSES[fault]}`, servers, cues: [], search };
}
