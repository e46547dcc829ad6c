/** Decides which runs a map needs, and sums up each cell's runs. Neither depends on the order in which they finish. */

import { invariantLabel } from '../../properties/names.ts';
import type { Standstill } from '../../view/facts/standstill.ts';
import type { Cure } from './cures.ts';
import type { OutageMap } from './map.ts';
import type { OutageOutcome, ServerVote } from './measure.ts';
import type { MapRunKey } from './run-text.ts';

/** The finished runs, by `nameRun`. A run that ended with an error has that error's message. */
export type MapResults = ReadonlyMap<string, OutageOutcome | string>;

export interface LeaderResult {
  readonly name: string;
  readonly runs: number;
  readonly down: number;
  /** The longest outage of the runs that recovered; null if none did. */
  readonly outageUs: number | null;
}

export interface MapCell {
  readonly faults: readonly string[];
  /** `site-down` means that only some sites' clients stay down. Without all of its runs, a cell is `down` or `untried`. */
  readonly verdict: 'down' | 'site-down' | 'up' | 'untried';
  /** The rest describes its worst run. */
  readonly leaders: readonly LeaderResult[];
  readonly example: MapRunKey | null;
  readonly faultEvent: number;
  readonly hasMajority: boolean;
  readonly sitesDown: readonly string[];
  readonly cause: Standstill | null;
  readonly votes: readonly ServerVote[];
  /** Null unless they were tried. */
  readonly cures: readonly Cure[] | null;
}

/** A run that violated an invariant, or that ended without a result. */
export interface FailedRun {
  readonly key: MapRunKey;
  readonly reason: string;
}

interface JudgedRun extends OutageOutcome {
  readonly key: MapRunKey;
}

/** A stall depends on who has which write, and who speaks first. These further seeds find what one seed misses. */
const FURTHER_SEEDS = 9;

export function nameRun({ faults, leader, seed }: MapRunKey): string {
  return `${faults.join('+')} ${leader} ${seed}`;
}

/** Returns every run that the map is known to need, given those that have finished. */
export function listRuns(map: OutageMap, results: MapResults): MapRunKey[] {
  return map.cells.flatMap((faults) => listCellRuns(map, faults, results));
}

export function listPendingRuns(map: OutageMap, results: MapResults): MapRunKey[] {
  return listRuns(map, results).filter((key) => !results.has(nameRun(key)));
}

export function summarizeCells(map: OutageMap, results: MapResults): MapCell[] {
  return map.cells.map((faults) => summarizeCell(map, faults, results));
}

export function listFailedRuns(map: OutageMap, results: MapResults): FailedRun[] {
  return listRuns(map, results).flatMap((key) => {
    const result = results.get(nameRun(key));
    if (result === undefined) return [];
    if (typeof result === 'string') return { key, reason: `Ended with an error: ${result}` };

    const reasons = [
      ...result.unmet.slice(0, 1).map((line) => `A line failed: ${line}`),
      ...(result.status === 'cut-short' ? ['Took too many events to judge'] : []),
      ...result.violated.map((id) => `${invariantLabel(id)} is violated`),
    ];
    return reasons.map((reason) => ({ key, reason }));
  });
}

/** Whether the majority rule says that writes go on, and they don't. */
export function defeatsMajority({ verdict, hasMajority }: MapCell): boolean {
  return verdict === 'down' && hasMajority;
}

export function longestOutageUs({ leaders }: MapCell): number {
  return Math.max(0, ...leaders.map(({ outageUs }) => outageUs ?? 0));
}

function listCellRuns(map: OutageMap, faults: readonly string[], results: MapResults): MapRunKey[] {
  const { first, last } = map.seeds;

  return map.leaders.flatMap(({ name: leader }) => {
    const keysFrom = (seed: number, length: number): MapRunKey[] =>
      Array.from({ length }, (_, i) => ({ faults, leader, seed: String(seed + i) }));

    const usual = keysFrom(first, last - first + 1);
    const needsMore = usual.some((key) => mayStall(results.get(nameRun(key))));
    return needsMore ? [...usual, ...keysFrom(last + 1, FURTHER_SEEDS)] : usual;
  });
}

/** Without a cut, the best vote reaches everyone. Without an outage, nobody votes. */
function mayStall(result: OutageOutcome | string | undefined): boolean {
  return typeof result === 'object' && result.hasCut && result.hasMajority && result.outageUs > 0;
}

function summarizeCell(map: OutageMap, faults: readonly string[], results: MapResults): MapCell {
  const keys = listCellRuns(map, faults, results);
  const runs = keys.flatMap((key): JudgedRun[] => {
    const result = results.get(nameRun(key));
    const isJudged = typeof result === 'object' && (result.status === 'recovered' || result.status === 'down');
    return isJudged ? [{ ...result, key }] : [];
  });

  const leaders = map.leaders.map(({ name }) => summarizeLeader(name, runs));
  const worst = findWorstRun(runs, leaders);
  const { faultEvent = 0, hasMajority = false, sitesDown = [], cause = null, votes = [] } = worst ?? {};
  const verdict = judge(worst, runs.length === keys.length);
  return {
    faults,
    verdict,
    leaders,
    example: worst?.key ?? null,
    faultEvent,
    hasMajority,
    sitesDown,
    cause,
    votes,
    cures: null,
  };
}

function summarizeLeader(name: string, runs: readonly JudgedRun[]): LeaderResult {
  const own = runs.filter(({ key }) => key.leader === name);
  const outages = own.filter(({ status }) => status === 'recovered').map(({ outageUs }) => outageUs);
  const outageUs = outages.length === 0 ? null : Math.max(...outages);
  return { name, runs: own.length, down: own.length - outages.length, outageUs };
}

function findWorstRun(runs: readonly JudgedRun[], leaders: readonly LeaderResult[]): JudgedRun | undefined {
  const rankOf = ({ key, status, hasMajority, sitesDown, outageUs }: JudgedRun): number[] => {
    if (status === 'recovered') return [0, sitesDown.length, outageUs];
    return [1, Number(hasMajority), leaders.find(({ name }) => name === key.leader)?.down ?? 0];
  };
  const compare = (a: JudgedRun, b: JudgedRun): number => {
    const other = rankOf(a);
    return (
      rankOf(b)
        .map((rank, i) => rank - (other[i] ?? 0))
        .find((difference) => difference !== 0) ?? 0
    );
  };

  return runs.toSorted(compare)[0];
}

function judge(worst: JudgedRun | undefined, hasAllRuns: boolean): MapCell['verdict'] {
  if (worst?.status === 'down') return 'down';
  if (worst === undefined || !hasAllRuns) return 'untried';
  return worst.sitesDown.length > 0 ? 'site-down' : 'up';
}
