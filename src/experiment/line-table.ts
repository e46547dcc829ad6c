/** The table of an experiment's lines: a row for each line that its author wrote, and a cell for each setting. */

import { formatCount, pluralize } from '../base/english.ts';
import { formatAmount } from '../text/measurements.ts';
import { describeSetting, describeSettings, isDescribedExactly } from './describe-runs.ts';
import type { Experiment } from './experiment.ts';
import { ALREADY_TRUE, TIMED_OUT, type LineEnding } from './line-endings.ts';
import type { RunOutcome } from './outcome.ts';
import { listAsked, type Summary } from './summary.ts';
import { keyOfWatchEvents, type WrittenLine } from './written-lines.ts';

export type LineMark = 'none' | 'passed' | 'warning' | 'failed';

export interface RunEnding extends LineEnding {
  readonly run: RunOutcome;
}

export interface LineCell {
  readonly text: string;
  readonly mark: LineMark;
  /** The first run in which the line went wrong; null if it didn't. */
  readonly example: RunOutcome | null;
}

/** A written line with its endings, by setting. */
export interface ComparedLine extends WrittenLine {
  readonly endings: readonly (readonly RunEnding[])[];
}

export interface LineRow extends Pick<WrittenLine, 'key' | 'text' | 'depth'> {
  readonly mark: LineMark;
  /** One for each setting. */
  readonly cells: readonly LineCell[];
}

export interface LineTable {
  readonly rows: readonly LineRow[];
  /** Whether lines that neither fail nor differ are left out. */
  readonly isAbridged: boolean;
}

/** With more settings, they no longer fit side by side. */
export const SETTING_COLUMNS_MAX = 4;
const ROWS_MAX = 16;
const GROUPS_MAX = 12;
const RESULTS_MAX = 3;
/** A first request can wait this long just for its connection. */
export const SLOW_REPLY_US = 2_000_000;
/** Smaller differences between waits are ordinary jitter. */
const WAIT_GAP_US = 250_000;
const WAIT_RATIO = 1.25;

const MARKS: Readonly<Record<LineEnding['verdict'], LineMark>> = {
  ok: 'none',
  met: 'passed',
  allowed: 'warning',
  error: 'warning',
  failed: 'failed',
};
const WORST_FIRST: readonly LineMark[] = ['failed', 'warning', 'passed'];

export function compareLines({ experiment, rows }: Summary): ComparedLine[] {
  const script = experiment.lines.filter(({ section }) => section === 'script');
  const events = script.map(({ key, actor }): WrittenLine => ({
    key: keyOfWatchEvents(key),
    section: 'events',
    text: `watch events for ${actor}`,
    actor,
    depth: 0,
  }));

  const lines = [...script, ...events, ...experiment.lines.slice(script.length)].map((line) => ({
    ...line,
    endings: rows.map((): RunEnding[] => []),
  }));

  const byKey = new Map(lines.map(({ key, endings }) => [key, endings]));
  for (const run of rows.flat()) {
    for (const ending of run.lines) byKey.get(ending.key)?.[run.setting]?.push({ ...ending, run });
  }

  return lines.filter(({ section, endings }) => section !== 'events' || endings.some((own) => own.length > 0));
}

/**
 * Below a table of measurements, only the script's lines that went wrong get a row. Without `show`, so do those whose
 * replies differ.
 */
export function tabulateLines(summary: Summary): LineTable {
  const { experiment, runs } = summary;
  const lines = runs.length === 0 ? [] : compareLines(summary);
  const isMeasured = listAsked(summary).length > 0;
  const isAbridged = isMeasured || lines.length > ROWS_MAX || experiment.settings.length > SETTING_COLUMNS_MAX;
  const isNotable = (line: ComparedLine): boolean => {
    const isTroubled = line.endings.some((own) => own.some(wentWrong));
    if (!isMeasured) return isTroubled || haveRepliesDiffered(line) || haveWaitsDiffered(line);
    return line.section !== 'expect' && (isTroubled || (!experiment.hasShow && haveRepliesDiffered(line)));
  };

  const rows = (isAbridged ? lines.filter(isNotable) : lines).map(({ key, section, text, depth, endings }): LineRow => {
    const cells = endings.map(makeCell);
    return {
      key,
      text: section === 'expect' ? `expect: ${text}` : text,
      depth: isAbridged ? 0 : depth,
      mark: worstMark(cells),
      cells,
    };
  });

  return { rows: isMeasured ? rows : [...rows, ...listQuorumRow(summary)], isAbridged };
}

export function wentWrong({ verdict }: LineEnding): boolean {
  return verdict === 'failed' || verdict === 'error' || verdict === 'allowed';
}

/** Whether two runs got different results from this line. */
export function haveRepliesDiffered({ endings }: ComparedLine): boolean {
  const byRun = new Map<RunOutcome, string>();
  for (const { run, kind, text } of endings.flat()) {
    if (kind !== 'wait') byRun.set(run, `${byRun.get(run) ?? ''}\n${text}`);
  }
  return new Set(byRun.values()).size > 1;
}

export function haveWaitsDiffered({ endings }: ComparedLine): boolean {
  const medians = endings.filter((own) => own.length > 0).map((own) => medianOf(own.map(({ tookUs }) => tookUs)));
  const [least, most] = [Math.min(...medians), Math.max(...medians)];
  return (
    isClearlyLonger(most, least) &&
    (most >= SLOW_REPLY_US || endings.some((own) => own.some(({ kind }) => kind === 'wait')))
  );
}

export function isAlike({ cells }: LineRow): boolean {
  return cells.every(({ text, mark }) => text === cells[0]?.text && mark === cells[0].mark);
}

/**
 * Lists a row's cells one below the other, for settings that don't fit side by side. Like cells share an entry, and
 * failures come first if not all fit.
 */
export function groupCells(experiment: Experiment, { cells }: LineRow): (LineCell & { readonly settings: string })[] {
  const byResult = new Map<string, number[]>();
  for (const [i, { text, mark }] of cells.entries()) {
    byResult.set(`${mark} ${text}`, [...(byResult.get(`${mark} ${text}`) ?? []), i]);
  }

  const groups = [...byResult.values()];
  const [rest] = groups.filter((own) => !isDescribedExactly(experiment, own)).sort((a, b) => b.length - a.length);
  const entryOf = (setting: number | undefined, settings: string): (LineCell & { readonly settings: string })[] => {
    const cell = cells[setting ?? -1];
    return cell === undefined ? [] : [{ ...cell, settings }];
  };

  const all = [
    ...groups.flatMap((own) => {
      if (isDescribedExactly(experiment, own)) {
        return entryOf(own[0], describeSettings(experiment, own) || 'every setting');
      }
      return own === rest ? [] : own.flatMap((setting) => entryOf(setting, describeSetting(experiment, setting)));
    }),
    ...entryOf(rest?.[0], 'other settings'),
  ];
  if (all.length <= GROUPS_MAX) return all;

  const kept = all.toSorted((a, b) => Number(a.example === null) - Number(b.example === null)).slice(0, GROUPS_MAX - 1);
  return [
    ...kept,
    { settings: `${formatCount(all.length - kept.length)} more`, text: '…', mark: 'none', example: null },
  ];
}

function listQuorumRow({ rows }: Summary): LineRow[] {
  const cells = rows.map((runs): LineCell => {
    const lost = runs.filter(({ end }) => end?.leader === null);
    const counts = Object.entries({
      yes: runs.filter(({ end }) => end !== null).length - lost.length,
      no: lost.length,
    });
    const text = counts.flatMap(([word, count]) =>
      count === 0 ? [] : runs.length === 1 ? word : `${formatCount(count)} ${word}`,
    );
    return { text: text.join(', '), mark: lost.length === 0 ? 'none' : 'warning', example: lost[0] ?? null };
  });
  return worstMark(cells) === 'none'
    ? []
    : [{ key: 'quorum', text: 'quorum at the end', depth: 0, mark: 'warning', cells }];
}

function worstMark(marked: readonly { readonly mark: LineMark }[]): LineMark {
  return WORST_FIRST.find((wanted) => marked.some(({ mark }) => mark === wanted)) ?? 'none';
}

function makeCell(endings: readonly RunEnding[]): LineCell {
  const groups = new Map<string, RunEnding[]>();
  for (const ending of endings) {
    const name = ending.kind === 'wait' ? '' : ending.text;
    const group = groups.get(name) ?? [];
    group.push(ending);
    groups.set(name, group);
  }

  const sorted = [...groups.values()].sort(
    (a, b) => Number(a.some(wentWrong)) - Number(b.some(wentWrong)) || countOf(b) - countOf(a),
  );
  const fine = sorted.filter((group) => !group.some(wentWrong));
  const isCounted = countOf(endings) > 1;
  const describe = (group: readonly RunEnding[]): string => {
    if (group[0]?.kind !== 'wait') {
      return `${isCounted ? `${formatCount(countOf(group))} ` : ''}${describeGroup(group)}`;
    }
    return sorted.length === 1
      ? describeWait(group)
      : `${formatCount(countOf(group))} met after ${describeWait(group)}`;
  };

  const listed = fine.length > RESULTS_MAX ? sorted.slice(fine.length) : sorted;
  const counted = fine.length > RESULTS_MAX ? [`${pluralize(countOf(fine.flat()), 'reply', 'replies')} that vary`] : [];
  return {
    text: [...counted, ...listed.map(describe)].join(', '),
    mark: worstMark(endings.map(({ verdict }) => ({ mark: MARKS[verdict] }))),
    example: (endings.find(({ verdict }) => verdict === 'failed') ?? endings.find(wentWrong))?.run ?? null,
  };
}

function describeGroup(group: readonly RunEnding[]): string {
  const text = group[0]?.text ?? '';
  const times = group.map(({ tookUs }) => tookUs);
  const [median, longest] = [medianOf(times), longestOf(times)];
  if (group.some(({ count }) => count > 1) || median < SLOW_REPLY_US) {
    return longest < SLOW_REPLY_US && text !== TIMED_OUT ? text : `${text} (up to ${formatAmount('us', longest)})`;
  }

  return `${text} (${formatAmount('us', median)})`;
}

/**
 * Gives the median of the seeds, and the longest wait too if the median hides it. A line with several turns gets only
 * the longest.
 */
function describeWait(group: readonly RunEnding[]): string {
  if (group.every(({ text }) => text === ALREADY_TRUE)) return ALREADY_TRUE;
  const times = group.map(({ tookUs }) => tookUs);
  const [median, longest] = [medianOf(times), longestOf(times)];
  if (countOf(group) > new Set(group.map(({ run }) => run)).size) return `up to ${formatAmount('us', longest)}`;
  return (
    formatAmount('us', median) + (isClearlyLonger(longest, median) ? ` (up to ${formatAmount('us', longest)})` : '')
  );
}

function isClearlyLonger(longUs: number, shortUs: number): boolean {
  return longUs > WAIT_RATIO * shortUs && longUs - shortUs >= WAIT_GAP_US;
}

function countOf(endings: readonly LineEnding[]): number {
  return endings.reduce((sum, { count }) => sum + count, 0);
}

function medianOf(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
}

function longestOf(values: readonly number[]): number {
  return values.reduce((most, value) => Math.max(most, value), 0);
}
