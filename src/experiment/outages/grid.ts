/** A map's cells as a grid, for the page and the picture alike. */

import { pluralize } from '../../base/english.ts';
import { longestOutageUs, type MapCell } from './cells.ts';
import { describeFault, wholeSeconds } from './labels.ts';
import type { OutageMap } from './map.ts';

export function lookOf(cell: MapCell): MapCell['verdict'] | 'no-majority' | 'unaffected' {
  if (cell.verdict === 'down' && !cell.hasMajority) return 'no-majority';
  return cell.verdict === 'up' && longestOutageUs(cell) === 0 ? 'unaffected' : cell.verdict;
}

/** What the cell shows. A count of runs is its worst leader's. */
export function markCell(cell: MapCell): string {
  const { verdict, hasMajority, leaders, example, sitesDown } = cell;
  if (verdict === 'untried') return '?';
  if (verdict === 'site-down') return sitesDown.length === 1 ? sitesDown.join() : pluralize(sitesDown.length, 'site');
  if (verdict === 'up') return longestOutageUs(cell) === 0 ? '0' : `${wholeSeconds(longestOutageUs(cell))} s`;

  const worst = leaders.find(({ name }) => name === example?.leader);
  return hasMajority && worst !== undefined ? `${worst.down}/${worst.runs}` : '×';
}

export const MARK_LEGEND = [
  { look: 'down', mark: '9/10', meaning: 'Down despite a majority, in this many runs' },
  { look: 'no-majority', mark: '×', meaning: 'No connected majority' },
  { look: 'site-down', mark: 'site', meaning: "Only this site's clients are down" },
  { look: 'up', mark: '10 s', meaning: 'The longest that writes stop' },
] as const;

/** Returns the lower triangle: for each fault, its pairs with the earlier ones, and then itself. A gap is no new fault. */
export function arrangeGrid(map: OutageMap, cells: readonly MapCell[]): { label: string; cells: (MapCell | null)[] }[] {
  const byFaults = new Map(cells.map((cell) => [cell.faults.join('+'), cell]));

  return map.faults.map((fault, row) => ({
    label: describeFault(fault),
    cells: map.faults
      .slice(0, row + 1)
      .map(({ id }) => byFaults.get(id === fault.id ? id : `${id}+${fault.id}`) ?? null),
  }));
}
