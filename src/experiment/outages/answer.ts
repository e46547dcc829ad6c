/** A map's answer in words, for the terminal, the page, and the picture alike. */

import { joinFirstFew, joinWithAnd, joinWithOr, pluralize } from '../../base/english.ts';
import { isRelease } from '../../mutations/releases.ts';
import { timeSpanText } from '../../text/time.ts';
import { describeStandstill } from '../../view/facts/standstill-text.ts';
import type { Standstill } from '../../view/facts/standstill.ts';
import { defeatsMajority, longestOutageUs, type FailedRun, type MapCell } from './cells.ts';
import type { Cure } from './cures.ts';
import { listSites } from './faults.ts';
import { describeAlternatives, describeFaults, faultOf, wholeSeconds } from './labels.ts';
import type { OutageMap } from './map.ts';
import type { MapRunKey } from './run-text.ts';

/** The cells that defeat the majority rule for the same reason. */
export interface MapFinding {
  readonly title: string;
  readonly cells: readonly MapCell[];
  /** The one that stayed down most often. */
  readonly example: MapCell;
}

const FINDING_TITLES: Readonly<Record<Standstill['kind'] | 'none', string>> = {
  'unheard-winner': "The election's winner can't hear its voters",
  'leader-cannot-log': "A leader that can't commit stays in office",
  none: 'Writes stay down, with no cause found',
};

export function listFindings(cells: readonly MapCell[]): MapFinding[] {
  return Object.entries(FINDING_TITLES).flatMap(([kind, title]) => {
    const own = cells.filter((cell) => defeatsMajority(cell) && (cell.cause?.kind ?? 'none') === kind);
    const mostDown = ({ leaders }: MapCell): number => Math.max(...leaders.map(({ down }) => down));
    const [example] = own.toSorted((a, b) => mostDown(b) - mostDown(a));
    return example === undefined ? [] : { title, cells: own, example };
  });
}

/** For example, "5 voters in 3 sites, ZooKeeper 3.9.5". */
export function describeLayout({ servers, preset }: OutageMap): string {
  const voters = servers.filter(({ isVoter }) => isVoter).length;
  const observers = servers.length - voters;
  const sites = listSites(servers).length;

  const who = [pluralize(voters, 'voter'), ...(observers === 0 ? [] : [pluralize(observers, 'observer')])];
  const where = sites === 0 ? '' : ` in ${pluralize(sites, 'site')}`;
  return `${joinWithAnd(who)}${where}, ${isRelease(preset) ? 'ZooKeeper' : 'preset'} ${preset}`;
}

export function describeHeadline(map: OutageMap, cells: readonly MapCell[]): string {
  const singles = cells.filter(({ faults }) => faults.length === 1);
  const pairs = cells.filter(({ faults }) => faults.length === 2);
  const sentences = [describeSingles(map, singles), describePairs(pairs)];
  return sentences.filter((sentence) => sentence !== null).join(' ');
}

function describeSingles(map: OutageMap, cells: readonly MapCell[]): string | null {
  const down = cells.filter(({ verdict }) => verdict === 'down').flatMap(({ faults }) => faults);
  if (down.length > 0) {
    return `One fault can keep you down: ${describeAlternatives(down.map((id) => faultOf(map, id)))}.`;
  }

  if (cells.length === 0) return null;
  return cells.some(isUntried) ? 'Not every single fault was judged.' : 'No single fault keeps you down.';
}

function describePairs(cells: readonly MapCell[]): string | null {
  const count = cells.filter(defeatsMajority).length;
  const isPartial = cells.some(isUntried);
  if (count > 0) {
    const pairs = `${isPartial ? 'At least ' : ''}${pluralize(count, 'pair')}`;
    return `${pairs} can keep you down although a healthy majority is still connected.`;
  }

  if (cells.length === 0) return null;
  return isPartial ? 'Not every pair was judged.' : 'No pair kept you down while a healthy majority was connected.';
}

function isUntried({ verdict }: MapCell): boolean {
  return verdict === 'untried';
}

/** Returns a line for each fault that some of the finding's cells start with. */
export function describeFindingRows(map: OutageMap, { cells }: MapFinding): string[] {
  const nameGroup = ({ faults }: MapCell): string => `${faults[0]} ${faults.length}`;

  return [...new Set(cells.map(nameGroup))].map((group) => {
    const own = cells.filter((cell) => nameGroup(cell) === group);
    const first = own.slice(0, 1).flatMap(({ faults }) => faults.slice(0, 1));
    const seconds = own.flatMap(({ faults }) => faults.slice(1)).map((id) => faultOf(map, id));

    const what = [describeFaults(map, first), ...(seconds.length === 0 ? [] : [describeAlternatives(seconds)])];
    return `${what.join(', and ')}. ${describeDownRuns(own)}`;
  });
}

/** Counts only the runs of a cell's leaders under which it went down at all. */
export function describeDownRuns(cells: readonly MapCell[]): string {
  const hit = cells.flatMap(({ leaders }) => leaders.filter(({ down }) => down > 0));
  const down = hit.reduce((sum, leader) => sum + leader.down, 0);
  const runs = hit.reduce((sum, leader) => sum + leader.runs, 0);

  const names = [...new Set(hit.map(({ name }) => name))];
  return `Down in ${down} of ${pluralize(runs, 'run')} that ${joinWithOr(names)} led.`;
}

/** Says what happened in the cell's example. */
export function describeCell(map: OutageMap, cell: MapCell): string {
  const { verdict, cause, hasMajority } = cell;
  if (verdict === 'untried') return "Not all of this cell's runs have a result.";
  if (verdict === 'down' && !hasMajority) return 'No healthy majority is connected, so writes stop until a repair.';
  if (verdict === 'down') {
    return cause === null ? `No writes in ${describeLimit(map)}, and no cause found.` : describeStandstill(cause);
  }

  const seconds = wholeSeconds(longestOutageUs(cell));
  const recovery = seconds === 0 ? 'The quorum is never lost.' : `Writes stop for at most ${seconds} s.`;
  return verdict === 'up' ? recovery : `${recovery} But ${describeSitesDown(cell)}.`;
}

/** For example, "47 to 100 s", or "6 s, in only 1 of 5 tries". The cure must have worked at least once. */
export function describeCureTime({ outagesUs, tries }: Cure): string {
  const [lowest, highest] = [Math.min(...outagesUs), Math.max(...outagesUs)].map((us) => Math.max(1, wholeSeconds(us)));
  const time = lowest === highest ? `${lowest} s` : `${lowest} to ${highest} s`;
  return outagesUs.length === tries ? time : `${time}, in only ${outagesUs.length} of ${tries} tries`;
}

/** Sums up the cells that the headline leaves out, and names those without a verdict. */
export function describeOtherCells(map: OutageMap, cells: readonly MapCell[]): string {
  const singles = cells.filter(({ faults }) => faults.length === 1);
  const pairs = cells.filter(({ faults }) => faults.length === 2);
  const withoutMajority = pairs.filter(({ verdict, hasMajority }) => verdict === 'down' && !hasMajority);
  const untried = cells.filter(isUntried).map(({ faults }) => faults.join('+'));

  return [
    ...countCells(withoutMajority, 'pair', 'leave', 'no connected majority'),
    ...countCells(pairs.filter(isSiteDown), 'pair', 'stop', "only some sites' clients"),
    ...countRecoveries(pairs, 'pair'),
    ...countRecoveries(singles, 'single fault'),
    ...singles.filter(isSiteDown).map((cell) => `If ${describeFaults(map, cell.faults)}, ${describeSitesDown(cell)}.`),
    ...(untried.length === 0 ? [] : [`Not judged, so not known to be safe: ${joinFirstFew(untried)}.`]),
  ].join(' ');
}

function countRecoveries(cells: readonly MapCell[], noun: string): string[] {
  const up = cells.filter(({ verdict }) => verdict === 'up');
  const slowest = wholeSeconds(Math.max(0, ...up.map(longestOutageUs)));
  return countCells(up, noun, 'stop', slowest === 0 ? 'no writes' : `writes for at most ${slowest} s`);
}

function countCells({ length }: readonly MapCell[], noun: string, verb: string, rest: string): string[] {
  return length === 0 ? [] : [`${pluralize(length, noun)} ${verb}${length === 1 ? 's' : ''} ${rest}.`];
}

function isSiteDown({ verdict }: MapCell): boolean {
  return verdict === 'site-down';
}

function describeSitesDown({ sitesDown }: MapCell): string {
  return `clients in ${joinWithAnd(sitesDown)} can't reach the quorum`;
}

/** Returns a sentence and an example for each reason. */
export function describeFailedRuns(failed: readonly FailedRun[]): { text: string; example: MapRunKey }[] {
  return failed
    .filter((run) => failed.find(({ reason }) => reason === run.reason) === run)
    .map(({ key, reason }) => {
      const count = failed.filter((other) => other.reason === reason).length;
      return { text: `${reason}, in ${pluralize(count, 'run')}.`, example: key };
    });
}

export function describeCaveat(map: OutageMap): string {
  return `"Down" means no writes in ${describeLimit(map)}. Counts of runs aren't odds.`;
}

function describeLimit({ limitUs }: OutageMap): string {
  return limitUs % 60_000_000 === 0 ? `${limitUs / 60_000_000} min` : timeSpanText(limitUs);
}
