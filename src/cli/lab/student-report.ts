/** Formats one student's grade for the terminal: the points, the one thing to fix, and a list of all tests. */

import { escapeControlChars } from '../../base/text.ts';
import { BUG_FINDING_LAB } from '../../lab/find-lab.ts';
import { indexOfFirstMistake, isFileRejected, isPassed, mainReasons } from '../../lab/first-mistake.ts';
import { withoutRepeatedErrors } from '../../lab/grade.ts';
import { isSameRun } from '../../lab/last-failure.ts';
import { LOG_LAB } from '../../lab/replicated-log/log-lab.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import { expectedViolations } from '../../simulation/outcome.ts';
import { LAB_TEXT } from '../../text/labs.ts';
import type { Terminal } from '../io/terminal.ts';
import { wrapLines } from '../io/wrap-lines.ts';
import type { GradeJson, GradingReportJson, RetryJson } from './json.ts';
import { describePartial, linkOf, quotePath } from './report.ts';

type Item = GradeJson['marks'][number];

interface ReportStyle {
  readonly isClass: boolean;
  readonly isDetailed: boolean;
  /** The retry that was printed before this grade. */
  readonly retry: RetryJson | null;
}

const INDENT = ' '.repeat(11);

/** `files` has the file of the failed run for each graded item, or null. */
export function formatGrade(
  grade: GradeJson,
  files: readonly (string | null)[],
  style: ReportStyle,
  terminal: Terminal,
): string {
  const { lab, marks } = grade;
  const first = indexOfFirstMistake(marks);
  const items = withoutRepeatedErrors(marks);
  const views = files.map((file, i) => (file === null ? [] : [howToViewRun(lab, file, marks[i]?.scenario ?? null)]));

  // Lab 7's details are whole runs, so its few reasons are never folded.
  const isFolded = !style.isDetailed && lab !== LOG_LAB.id;
  // Its story quotes whole messages, so it's wrapped even in a pipe.
  const fit = (text: string): string =>
    lab === LOG_LAB.id && !style.isDetailed ? wrapLines(text, terminal.columns) : text;

  const list = items.map((item, i) => {
    const score = formatScore(item, terminal);
    if (i === first) return score;
    if (!isFolded) return score + fit(formatFeedback(item, item.why, views[i], INDENT));
    // An instructor needs a reason for each deduction.
    return style.isClass && !isPassed(item) ? score + indentLines(item.why.slice(0, 1), INDENT) : score;
  });

  const mistake = items[first];
  const isRetried = mistake !== undefined && style.retry !== null && isSameRun(style.retry.mark, mistake);
  const points =
    formatPoints(grade, style.isClass, terminal) + (isRetried ? '' : formatRetryReminder(style.retry, terminal));
  if (mistake === undefined) return `${points}${list.join('')}\n`;

  const where = isFileRejected(marks) ? '' : ` (${escapeControlChars(mistake.title)})`;
  const heading = `  ${terminal.colors.bold(LAB_TEXT.fixFirst)}${where}:\n`;
  const reasons = isFolded ? mainReasons(mistake) : mistake.why;
  const feedback =
    isRetried && isFolded
      ? indentLines([...reasons, "That's the run above."], '    ')
      : formatFeedback(mistake, reasons, views[first], '    ');

  const isMore = isFolded && marks.flatMap(({ why }) => why).length > mainReasons(mistake).length;
  const sections = [
    points + heading + fit(feedback),
    list.join(''),
    indentLines(listAdvice(marks, files, isMore), '  '),
  ];

  return sections.flatMap((section) => (section === '' ? [] : `${section.trimEnd()}\n\n`)).join('');
}

/** Formats what a student reads while the grade is still running. */
export function formatRetry(lab: string, { file, passed, mark }: RetryJson, { colors }: Terminal): string {
  if (passed) return `${LAB_TEXT.passesNow} Grading the rest…\n\n`;

  // A single run of lab 7 isn't minimized, so its story is left to the grade.
  const { story: _, ...brief } = mark;
  const feedback = formatFeedback(
    brief,
    mainReasons(mark),
    file === null ? [] : [howToViewRun(lab, file, mark.scenario)],
    '    ',
  );
  return `${colors.bold(LAB_TEXT.stillFails)}:\n${feedback}\nGrading the rest. Press Ctrl-C to stop.\n\n`;
}

/** A grade may not make that run again, so even full points don't mean that it passes. */
export function formatRetryReminder(retry: RetryJson | null, { colors }: Terminal): string {
  if (retry === null || retry.passed) return '';

  const { file, mark } = retry;
  const run = file ?? (mark.rerun === undefined ? mark.title : `--step ${mark.rerun.step} --seed ${mark.rerun.seed}`);
  return `  ${colors.red(LAB_TEXT.stillFails)} (${escapeControlChars(run)}). Retrying it doesn't change the points.\n`;
}

function formatScore(item: Item, { colors }: Terminal): string {
  const score = `${item.points}/${item.of}`.padStart(7);
  const note = isPassed(item) && item.points < item.of ? ' ✓' : '';
  return `  ${isPassed(item) ? score : colors.red(score)}  ${escapeControlChars(item.title)}${note}\n`;
}

function formatFeedback(
  item: Item,
  reasons: readonly string[],
  view: readonly string[] | undefined,
  indent: string,
): string {
  const { call, output = [], steps = [], story = '', rerun } = item;
  const lines = [
    ...reasons,
    ...(call?.split('\n') ?? []),
    ...(output.length === 0
      ? []
      : ['Your code printed:', ...output.flatMap((each) => each.split('\n')).map((each) => `  ${each}`)]),
    ...(steps.length === 0 ? [] : ['What happened:', ...steps]),
    ...(rerun === undefined
      ? []
      : [`For every event, ${howToAddFlags()} --step ${rerun.step} --seed ${rerun.seed} --level detail`]),
    ...(view ?? []),
  ];
  return indentLines(lines, indent) + (story === '' ? '' : `\n${indentLines(story.split('\n'), '  ')}\n`);
}

function listAdvice(marks: GradeJson['marks'], files: readonly (string | null)[], isMore: boolean): string[] {
  const howToStep = files.some((file) => file !== null)
    ? 'To step through a failing run, open its file with `npx zablab page FILE`.'
    : 'To step through the failing runs, save them by adding --out runs';
  return [
    ...(marks.some(({ withheld }) => withheld !== undefined) ? [LAB_TEXT.withheld] : []),
    ...(isMore ? [`For every failure in full, ${howToAddFlags()} --level detail`] : []),
    ...(linkOf(marks) === '' ? [] : [howToStep]),
  ];
}

/** A lab's `npm test` passes flags on only after `--`. */
function howToAddFlags(): string {
  const { npm_lifecycle_event: name, npm_lifecycle_script: script = '' } = process.env;
  return name === 'test' && script.includes('zablab lab grade') ? 'run npm test --' : 'add';
}

function indentLines(lines: readonly string[], indent: string): string {
  return lines.map((line) => `${indent}${escapeControlChars(line)}\n`).join('');
}

export function formatPoints(grade: GradeJson, isClass: boolean, { colors }: Terminal): string {
  const { student, lab, points, of } = grade;
  const score = `${isClass ? `${escapeControlChars(student)}, ` : ''}${lab}: ${points} of ${of}`;
  const caveats = describePartial(grade).map((text) => ` ${colors.yellow(`(${text})`)}`);
  return `${colors.bold(score)}${caveats.join('')}\n`;
}

function howToViewRun(lab: string, file: string, scenario: string | null): string {
  if (file.endsWith('.svg')) return `Space-time diagram: ${file}`;

  // Lab 6's bugs stay sealed in a run without a violation, such as a near miss, so there `explain` would have nothing
  // to say.
  const revealsBug =
    lab === BUG_FINDING_LAB.id && scenario !== null && expectedViolations(parseScenario(scenario, file)).length > 0;
  return `npx zablab ${revealsBug ? 'explain' : 'run'} ${quotePath(file)}`;
}

export function formatUngradedSubmission(
  ungraded: GradingReportJson['notJudged'][number],
  { colors }: Terminal,
): string {
  return `${colors.bold(`${ungraded.lab}: not graded`)}\n${INDENT}${escapeControlChars(ungraded.why)}\n\n`;
}
