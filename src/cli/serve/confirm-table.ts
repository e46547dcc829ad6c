/** What `zablab confirm` prints for a directory, or when it chooses the server: a table or a report, and JSON. */

import { relative } from 'node:path';
import { joinWithAnd, pluralize } from '../../base/english.ts';
import { escapeControlChars } from '../../base/text.ts';
import { invariantLabel } from '../../properties/names.ts';
import { firstViolationOf } from '../../real-server/verdict.ts';
import { markBugId } from '../../text/bugs/model-only.ts';
import { tenthsText } from '../../text/time.ts';
import { formatTable, wrapText, type Terminal } from '../io/terminal.ts';
import {
  listRealRuns,
  outcomeOfFile,
  outcomeOfTrial,
  type FileOutcome,
  type FileResult,
  type Trial,
} from './confirm-files.ts';
import { buildConfirmJson, type ConfirmJson } from './confirm-json.ts';
import { describeVerdict, formatConfirmReport } from './confirm-report.ts';

export interface ConfirmedFiles {
  /** The directory or scenario on the command line. */
  readonly named: string;
  /** The real server's ZooKeeper version. */
  readonly release: string;
  readonly results: readonly FileResult[];
  /** More than the results after Ctrl-C or an error. */
  readonly fileCount: number;
  readonly wallMs: number;
}

export interface ConfirmFilesJson {
  readonly formatVersion: 1;
  readonly release: string;
  /** False after Ctrl-C or an error. */
  readonly complete: boolean;
  readonly files: readonly {
    readonly file: string;
    readonly bugs: readonly string[];
    readonly outcome: FileOutcome;
    /** A sentence for people. */
    readonly reason: string;
    /** What `--real` prints for the file's run, and for that of the bug's own scenario. Null if no real server ran it. */
    readonly run: ConfirmJson | null;
    readonly bugRun: ConfirmJson | null;
  }[];
  readonly wallMs: number;
}

const LABELS: Readonly<Record<FileOutcome, string>> = {
  confirmed: 'CONFIRMED',
  'bug-confirmed': 'BUG ONLY',
  same: 'SAME',
  fixed: 'FIXED',
  different: 'DIFFERENT',
  inconclusive: 'INCONCLUSIVE',
  untested: 'UNTESTED',
  refused: 'REFUSED',
};

const OUTCOMES_BESIDES_CONFIRMED = [
  'bug-confirmed',
  'fixed',
  'same',
  'different',
  'inconclusive',
  'untested',
  'refused',
] as const;

export function buildConfirmFilesJson({ release, results, fileCount, wallMs }: ConfirmedFiles): ConfirmFilesJson {
  const runJson = (trial: Trial | null): ConfirmJson | null =>
    trial === null || 'refusal' in trial ? null : buildConfirmJson(trial.named, trial.real, trial.done, trial.wallMs);

  const files = results.map((result) => ({
    file: result.own.named,
    bugs: result.bugs,
    outcome: outcomeOfFile(result),
    reason: describeResult(result),
    run: runJson(result.own),
    bugRun: runJson(result.fallback),
  }));
  return { formatVersion: 1, release, complete: results.length === fileCount, files, wallMs: Math.round(wallMs) };
}

/** Formats a directory's results: the counts, and then a row for each file. */
export function formatConfirmTable(
  all: ConfirmedFiles,
  { colors, columns }: Terminal,
): { answer: string; rest: string } {
  const { named, release, results, fileCount, wallMs } = all;
  const count = (outcome: FileOutcome): number => results.filter((result) => outcomeOfFile(result) === outcome).length;
  const others = OUTCOMES_BESIDES_CONFIRMED.flatMap((each) =>
    count(each) === 0 ? [] : `${count(each)} ${LABELS[each]}`,
  );
  const summary = `ZooKeeper ${release} confirmed ${count('confirmed')} of ${pluralize(results.length, 'file')}`;
  const unfinished =
    results.length === fileCount ? '' : `Interrupted, with ${pluralize(fileCount - results.length, 'file')} left.\n`;

  const cells = results.map((result) => {
    const real = 'real' in result.own ? `real ${result.own.real}` : '';
    return [LABELS[outcomeOfFile(result)], relative(named, result.own.named), real];
  });

  const headings = formatTable(cells, '').split('\n');
  const rows = results.map(
    (result, i) =>
      `${headings[i]?.trimEnd()}\n${wrapText(escapeControlChars(describeResult(result)), columns, '    ')}\n`,
  );

  return {
    answer: `${colors.bold(summary)}${others.length === 0 ? '' : ` (${others.join(', ')})`}, ${tenthsText(wallMs * 1000)}\n${unfinished}`,
    rest: rows.length === 0 ? '' : `\n${rows.join('')}`,
  };
}

/**
 * Formats one file's result: its outcome, and then the report of each real run. `record` is where the first of those
 * was saved.
 */
export function formatConfirmedFile(
  result: FileResult,
  record: string | undefined,
  colors: Terminal['colors'],
): { answer: string; rest: string } {
  const reports = listRealRuns(result).map(
    ({ real, done, wallMs }, i) =>
      formatConfirmReport({ real, ...(i === 0 && record !== undefined && { record }) }, done, wallMs, colors).rest,
  );
  return {
    answer: `${colors.bold(LABELS[outcomeOfFile(result)])}  ${escapeControlChars(describeResult(result))}\n`,
    rest: reports.join(''),
  };
}

function describeResult({ own, fallback, bugs }: FileResult): string {
  if (fallback === null) return describeTrial(own, bugs);
  if ('real' in fallback && outcomeOfTrial(fallback) === 'confirmed') {
    return `${fallback.named} confirms the bug with a real ${fallback.real}${otherBugsText(fallback.done.otherBugs)}, but this file doesn't: ${describeTrial(own, bugs)}`;
  }

  const [first, second] = [describeTrial(own, bugs), describeTrial(fallback, bugs)];
  return first === second
    ? `${first} The same goes for ${fallback.named}.`
    : `${first} With ${fallback.named} instead: ${second}`;
}

function describeTrial(trial: Trial, bugs: readonly string[]): string {
  if ('refusal' in trial) return trial.refusal;

  const { real, done } = trial;
  const violation = firstViolationOf(done.model.result);
  if (outcomeOfTrial(trial) !== 'confirmed' || violation === null) return `${describeVerdict(done)}.`;

  const cause = bugs.length === 0 ? '' : ` with ${joinWithAnd(bugs)}`;
  const lesser =
    done.model.isLesserViolation === true ? " The file's own violation needs the bug in several servers." : '';
  return `a real ${real} violates ${invariantLabel(violation.property)}, as the model does${cause}${otherBugsText(done.otherBugs)}.${lesser}`;
}

function otherBugsText(ids: readonly string[]): string {
  return ids.length === 0 ? '' : ` (${joinWithAnd(ids.map(markBugId))} can cause that too)`;
}
