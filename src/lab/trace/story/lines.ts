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

export function formatRows({ events }: LabTrace, { opening }: TraceStory, rows: readonly StoryRow[], isDetailed = false): string[] {
  const lines = rows.flatMap(({ event, step, text, remarks, briefRemarks, citation }) => {
    const number = step === null ? '' : `${event === opening ? '> ' : ''}${step}.`;
    const margin = `${shortTimeText(events[event - 1]?.at ?? 0).padStart(8)} ${number.padStart(5)} `;
    const place = citation === null || (step === null && !isDetailed) ? '' : ` (${citationText(citation)})`;
    return [margin + text + place, ...(isDetailed ? remarks : briefRemarks).map((remark) => `${' '.repeat(margin.length + 2)}${remark}`)];
  });

  const start = rows.find(({ event }) => event === opening);
  const advice = start === undefined || start === rows.at(-1) ? [] : [`Look at number ${start.step} first: ${start.text}`];
  return [...lines, ...advice].map((line) => escapeControlChars(line));
}

function citationText({ line, helper, caller }: Citation): string {
  if (helper !== null) return `${placeText(line)}, through ${placeText(helper)}`;
  return caller === null ? placeText(line) : `${placeText(line)}, called from ${placeText(caller)}`;
}
