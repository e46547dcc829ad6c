/**
 * The forms in which a finished chart can be drawn, from the whole one to the shortest. It imports only types, because
 * the page loads it.
 */

import type { ChartRow, SequenceChart } from './view-model.ts';

/** A wait of this length is most of an outage, so it's the last thing to go. */
const LONG_WAIT_US = 1_000_000;

/**
 * Each form keeps every phase. The votes fold first, then the stragglers and the waits, then the glosses, and then who
 * made each quorum.
 */
export function listForms({ rows, merged }: Pick<SequenceChart, 'rows' | 'merged'>): (readonly ChartRow[])[] {
  if (merged === null) return [rows];

  const withLongWaits = dropWaits(merged.handshakes, LONG_WAIT_US);
  const bare = withLongWaits.map(dropGloss);
  const barest = bare.map((row) => (row.kind === 'quorum' ? { ...row, detail: '' } : row));
  const forms = [rows, merged.votes, merged.handshakes, withLongWaits, bare, barest, dropWaits(barest, Infinity)];
  return forms.filter(
    (form, i) => form === bare || form === barest || form.length < (forms[i - 1]?.length ?? Infinity),
  );
}

/** What was saved during a wait moves to the row above. The heading of the stragglers' waits goes with them. */
function dropWaits(rows: readonly ChartRow[], shorterThanUs: number): ChartRow[] {
  const kept: ChartRow[] = [];
  for (const row of rows) {
    const above = kept.at(-1);
    const isDropped = row.kind === 'wait' && row.durationUs < shorterThanUs;
    if (!isDropped) kept.push(row);
    else if (above !== undefined) kept[kept.length - 1] = { ...above, saves: [...above.saves, ...row.saves] };
  }
  return kept.at(-1)?.phase === 'after' ? kept.slice(0, -1) : kept;
}

function dropGloss(row: ChartRow): ChartRow {
  const hasGloss = row.kind === 'phase' || (row.kind === 'message' && row.fold !== 'summary');
  return { ...row, saves: [], ...(hasGloss && { detail: '' }), ...(row.kind === 'message' && { took: '' }) };
}
