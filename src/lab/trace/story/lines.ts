/** Lays out a story's rows as plain text. */

import { escapeControlChars } from '../../../base/text.ts';
import { shortTimeText } from '../../../text/time.ts';
import type { LabTrace } from '../schema.ts';
import { placeText } from './citations.ts';
import type { Citation, StoryRow, TraceStory } from './rows.ts';

/** The steps to the violation, or the main events of a run without one. */
export function briefRows({ rows, verdict }: TraceStory): readonly StoryRow[] {
  return verdict === null ? rows : rows.filter(({ level }) => level === 'steps');
}

/** Two spaces precede each text, which is where a terminal continues a line that it wraps. */
export function formatRows(
  { events }: LabTrace,
  { opening }: TraceStory,
  rows: readonly StoryRow[],
  isDetailed = false,
): string[] {
  const timeOf = (row: StoryRow): string => shortTimeText(events[row.event - 1]?.at ?? 0);
  const shown = isDetailed ? rows : joinSimultaneous(rows, timeOf);
  const lines = shown.flatMap((row) => {
    const { event, step, text, remarks, briefRemarks, citation } = row;
    const number = step === null ? '' : `${event === opening ? '> ' : ''}${step}.`;
    const margin = `${timeOf(row).padStart(8)} ${number.padStart(5)}  `;
    const place = citation === null || (step === null && !isDetailed) ? '' : ` (${citationText(citation)})`;
    return [
      margin + text + place,
      ...(isDetailed ? remarks : briefRemarks).map((remark) => `${' '.repeat(margin.length + 2)}${remark}`),
    ];
  });

  const start = rows.find(({ event }) => event === opening);
  const advice = start === undefined || start === rows.at(-1) ? [] : [`Look at number ${start.step} first.`];
  return [...lines, ...advice].map((line) => escapeControlChars(line));
}

/** Puts the faults and elections between two steps on one line if they have the same time. */
function joinSimultaneous(rows: readonly StoryRow[], timeOf: (row: StoryRow) => string): StoryRow[] {
  const isBare = ({ level, step, briefRemarks }: StoryRow): boolean =>
    level === 'steps' && step === null && briefRemarks.length === 0;
  const joined: StoryRow[] = [];
  for (const row of rows) {
    const last = joined.at(-1);
    const continues = last !== undefined && isBare(last) && isBare(row) && timeOf(last) === timeOf(row);
    if (continues) joined[joined.length - 1] = { ...last, text: `${last.text} ${row.text}` };
    else joined.push(row);
  }
  return joined;
}

function citationText({ line, helper, caller }: Citation): string {
  if (helper !== null) return `${placeText(line)}, through ${placeText(helper)}`;
  return caller === null ? placeText(line) : `${placeText(line)}, called from ${placeText(caller)}`;
}
