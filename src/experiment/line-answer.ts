/** What an answer says about the script's own lines. */

import { pluralize } from '../base/english.ts';
import { shortenMiddle } from '../base/text.ts';
import { describeRuns, emphasize, type Sentence } from './describe-runs.ts';
import { NOT_REACHED, TIMED_OUT } from './line-endings.ts';
import { compareLines, SLOW_REPLY_US, type ComparedLine, type RunEnding } from './line-table.ts';
import type { RunOutcome } from './outcome.ts';
import { summarize, type Summary } from './summary.ts';

/** Later failures often follow from the first, and the table has them all. */
const NAMED_MAX = 2;
const REPLIES_MAX = 3;
const QUOTE_LENGTH_MAX = 80;

/**
 * The script's lines that failed come first, and then requests that got an error. Within each, those that tell the runs
 * apart do. Of those that fail in the same runs, only the first is named. The line that's `answered` has a sentence of
 * its own.
 */
export function describeFailedLines(summary: Summary, answered: ComparedLine | null): Sentence[] {
  const troubled = compareLines(summary).flatMap((line) => {
    if (line.key === answered?.key) return [];
    const wrong = line.endings.flat().filter(({ verdict }) => verdict === 'failed' || verdict === 'error');
    const rank =
      2 * Number(wrong.every(({ verdict }) => verdict === 'error')) +
      Number(runsOf(wrong).length === summary.runs.length);
    return line.section === 'script' && wrong.length > 0 ? [{ line, wrong, rank }] : [];
  });

  const ranked = troubled.toSorted((a, b) => a.rank - b.rank);
  const places = ranked.map(({ wrong }) => describeRuns(summary, runsOf(wrong)));
  const named = ranked.filter((_, i) => places.indexOf(places[i] ?? '') === i).slice(0, NAMED_MAX);
  const rest = troubled.length - named.length;
  return [
    ...troubled.filter((each) => named.includes(each)).map(({ line, wrong }) => describeFailure(summary, line, wrong)),
    ...(rest === 0 ? [] : [[`${pluralize(rest, 'other line')} failed too`]]),
  ];
}

/**
 * The script's last line, if it's a request that expects nothing. Its replies are what a script without measurements
 * asks for.
 */
export function findQuestion(summary: Summary): ComparedLine | null {
  const last = compareLines(summary).findLast(({ section }) => section === 'script');
  if (last === undefined || describeReplies(summary, last).length === 0) return null;
  return last.endings.flat().every(({ verdict }) => verdict === 'ok' || verdict === 'error') ? last : null;
}

/**
 * Says what a line that runs once returned in which runs. Empty if it has no reply, or too many different ones for a
 * sentence.
 */
export function describeReplies(summary: Summary, line: ComparedLine): Sentence {
  const endings = line.endings.flat();
  const texts = [...new Set(endings.map(({ text }) => text))];
  const isOnePerRun = runsOf(endings).length === endings.length;
  if (
    endings.length === 0 ||
    texts.length > REPLIES_MAX ||
    !isOnePerRun ||
    endings.some(({ kind }) => kind !== 'reply')
  ) {
    return [];
  }

  const parts = texts.map((text) => {
    const own = endings.filter((each) => each.text === text);
    const detail = describeDetail(own.filter(({ verdict }) => verdict === 'error'));
    return [emphasize(text), ` ${describeRuns(summary, runsOf(own))}${detail}`];
  });

  return [
    line.section === 'events' ? `the client "${line.actor}" received ` : `${quoteLine(line)} returned `,
    ...parts.flatMap((part, i) => (i === 0 ? part : [i === parts.length - 1 ? ', and ' : ', ', ...part])),
  ];
}

/**
 * Returns a summary whose one measurement is the line's wait, under the line's text. Null unless each run waited there
 * once, or some waited long for a plain `ok`.
 */
export function measureWait({ experiment, runs }: Summary, line: ComparedLine): Summary | null {
  const endings = line.endings.flat();
  if (endings.length !== runs.length || runsOf(endings).length !== runs.length) return null;

  const isSlowReply =
    endings.every(({ kind, text }) => kind === 'reply' && text === 'ok') &&
    endings.some(({ tookUs }) => tookUs >= SLOW_REPLY_US);
  if (endings.some(({ kind, count }) => count > 1 || (kind !== 'wait' && !isSlowReply))) return null;

  const outcomes = endings.map(({ run, tookUs }): RunOutcome => ({
    ...run,
    measurements: [{ name: line.text, kind: 'wait', unit: 'us', value: tookUs }],
  }));

  return summarize(experiment, outcomes);
}

/** Gives the detail that the failures share, or else that of the first. */
export function describeDetail(wrong: readonly RunEnding[]): string {
  const [first] = wrong;
  if (first === undefined || first.detail === '') return '';
  if (wrong.every(({ detail }) => detail === first.detail)) {
    return first.verdict === 'error' ? `, because ${first.detail}` : ` (${first.detail})`;
  }
  return ` (in one of them, ${first.detail})`;
}

function describeFailure(summary: Summary, line: ComparedLine, wrong: readonly RunEnding[]): Sentence {
  const runs = new Set(runsOf(wrong));
  const replies = [...new Set(wrong.flatMap(({ kind, text }) => (kind === 'reply' ? text : [])))];
  const expected = new Set(wrong.flatMap((each) => (each.kind === 'reply' ? each.expected : [])));
  const [wanted = ''] = expected.size === 1 ? expected : [];
  const returned = [
    'returned ',
    emphasize(replies.length > REPLIES_MAX ? `${replies.length} different replies` : replies.join(' or ')),
    wanted === '' || wanted === 'ok' ? '' : ` instead of ${shortenMiddle(wanted, QUOTE_LENGTH_MAX)}`,
  ];

  const others = new Set(wrong.flatMap(({ kind, text }) => (kind === 'reply' ? [] : (PREDICATES[text] ?? 'failed'))));
  const predicates = [...(replies.length === 0 ? [] : [returned]), ...[...others].map((text) => [emphasize(text)])];
  const isPartial = line.endings.flat().filter(({ run }) => runs.has(run)).length > wrong.length;
  return [
    `${describeRuns(summary, [...runs])}, ${quoteLine(line)} `,
    ...predicates.flatMap((each, i) => (i === 0 ? each : [' or ', ...each])),
    isPartial ? ' at least once' : '',
    describeDetail(wrong),
  ];
}

const PREDICATES: Readonly<Record<string, string>> = { [TIMED_OUT]: TIMED_OUT, [NOT_REACHED]: "wasn't reached" };

function quoteLine({ text }: ComparedLine): string {
  return `"${shortenMiddle(text, QUOTE_LENGTH_MAX)}"`;
}

function runsOf(endings: readonly RunEnding[]): RunOutcome[] {
  return [...new Set(endings.map(({ run }) => run))];
}
