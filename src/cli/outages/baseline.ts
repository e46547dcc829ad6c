/**
 * `--baseline`: compares a map with the JSON of an earlier one. Counts of runs depend on the seeds, so they don't
 * count.
 */

import { readFileSync } from 'node:fs';
import { z } from 'zod';
import { joinWithAnd } from '../../base/english.ts';
import { InputError } from '../../scenario/input-error.ts';
import { decodeLeniently } from '../../scenario/share/decode-text.ts';
import { wholeFileLocation } from '../io/scenario-input.ts';
import { cellJson, type CellJson } from './cell-json.ts';

export type Baseline = readonly CellJson[];

export interface WorseCell {
  readonly faults: string[];
  readonly why: string;
}

/** Seeds alone can move an outage by a syncLimit, so it must both double and grow by this much. */
const GROWTH_MS = 5000;

const baselineJson = z.object({ cells: z.array(z.object(cellJson.shape)) });

/** Throws InputError. */
export function readBaseline(path: string): Baseline {
  try {
    return baselineJson.parse(JSON.parse(decodeLeniently(readFileSync(path)))).cells;
  } catch (error) {
    if (!(error instanceof Error)) throw error;

    const isOtherFile = error instanceof z.ZodError || error instanceof SyntaxError;
    const why = isOtherFile ? "it doesn't have a map's cells" : error.message;
    throw new InputError(
      wholeFileLocation('--baseline'),
      `can't read "${path}" (${why}). Make one with \`zablab run MAP --json > before.json\`.`,
    );
  }
}

export function listWorseCells(cells: readonly CellJson[], baseline: Baseline): WorseCell[] {
  const nameOf = ({ faults }: CellJson): string => faults.toSorted().join('+');
  const earlier = new Map(baseline.map((cell) => [nameOf(cell), cell]));

  return cells.flatMap((cell) => {
    const why = explainWorsening(cell, earlier.get(nameOf(cell)));
    return why === null ? [] : { faults: cell.faults, why };
  });
}

function explainWorsening(cell: CellJson, before: CellJson | undefined): string | null {
  if (before === undefined || before.verdict === 'untried') return cell.verdict === 'down' ? 'new, and down' : null;
  if (before.verdict === 'down') return null;
  if (cell.verdict === 'down') return 'now down';
  if (cell.verdict === 'untried') return 'no longer judged';

  const lostSites = cell.sitesDown.filter((site) => !before.sitesDown.includes(site));
  if (lostSites.length > 0) return `now loses ${joinWithAnd(lostSites)}`;

  const [was, is] = [longestOutageMs(before), longestOutageMs(cell)];
  return is >= 2 * was && is - was >= GROWTH_MS ? `its outage grew from ${was / 1000} s to ${is / 1000} s` : null;
}

function longestOutageMs({ leaders }: CellJson): number {
  return Math.max(0, ...Object.values(leaders).map(({ outage }) => outage ?? 0));
}
