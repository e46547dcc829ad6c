/**
 * Markdown report for the maintainers of ZooKeeper: effect, affected releases, schedule in terms of the Java code, and
 * how to reproduce the bug on a real server.
 */

import type { EventNote } from '../../actions/note.ts';
import { escapeControlChars } from '../../base/text.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import type { Mutation } from '../../mutations/mutation.ts';
import { bugEvidenceOf, evidenceText } from '../../text/bugs/evidence.ts';
import { JAVA_METHODS } from '../../text/java-methods.ts';
import { MAINTAINER_TEXT as WORDS } from '../../text/maintainer-report.ts';
import { describeNote } from '../../text/narration/narrate.ts';
import { shortTimeText } from '../../text/time.ts';
import { explanationMarkdown } from '../explanation-text.ts';
import type { Explanation } from '../steps/explanation.ts';
import type { RunReportData } from './collect.ts';
import { markdownInlineCode, markdownCodeBlock, escapeMarkdown } from './markdown.ts';

/** Maximum number of steps shown. The last ones are kept; the main report has all of them. */
const STEPS_MAX = 120;

/**
 * Returns the text of the report. `hasScript` says that the report comes with a script that reproduces the bug on real
 * servers.
 */
export function maintainerReportMarkdown(
  report: RunReportData,
  summary: Explanation | null,
  mutation: Mutation,
  hasScript: boolean,
): string {
  const { run, explanation } = report;
  const { name, about } = run.scenario.document;
  const steps = scheduleRows(report);
  const shown = steps.slice(-STEPS_MAX);
  return [
    `# ${escapeMarkdown(escapeControlChars(name))}`,
    '',
    ...(summary === null ? [] : explanationMarkdown(summary)),
    `## ${WORDS.effect}`,
    '',
    escapeMarkdown(explanation),
    ...(about === undefined ? [] : ['', escapeMarkdown(about)]),
    '',
    `## ${WORDS.releases}`,
    '',
    mutation.versions === '' ? WORDS.unreleased : WORDS.present(mutation.versions),
    `${evidenceText(bugEvidenceOf(mutation))}.`,
    '',
    `## ${WORDS.schedule}`,
    '',
    WORDS.about,
    ...(shown.length < steps.length ? [WORDS.shortened(steps.length - shown.length)] : []),
    '',
    rowText(WORDS.columns),
    rowText(WORDS.columns.map(() => '---')),
    ...shown.map(rowText),
    '',
    `## ${WORDS.reproduce}`,
    '',
    ...howToReproduce(mutation, hasScript),
    '',
  ].join('\n');
}

function rowText(cells: readonly string[]): string {
  return `| ${cells.map((cell) => cell.replaceAll('|', String.raw`\|`)).join(' | ')} |`;
}

/** Returns the steps of the schedule, from the first action other than a server start. */
function scheduleRows({ run, events, violation }: RunReportData): string[][] {
  const names = makeNameLookup(run.ensemble);
  const first = events.findIndex(({ notes }) =>
    notes.some((note) => note.type === 'acted' && note.action.type !== 'start'),
  );
  const shown = events.filter(({ id }, i) => i >= first && (violation === null || id <= violation.event));
  const steps = shown.flatMap(({ at, node, notes }) =>
    notes
      .filter((note) => isStep(note, notes))
      .map((note) => {
        const method = JAVA_METHODS[note.type];
        const who = note.type === 'acted' ? 'script' : names.node(node);
        return [
          shortTimeText(at),
          who,
          escapeMarkdown(stepText(describeNote(note, names))),
          method === undefined ? '' : markdownInlineCode(method),
        ];
      }),
  );

  return collapseRepeats(steps);
}

/** Maximum number of times that the same step is listed between two script lines. */
const REPEATS_MAX = 2;

/** Replaces steps that servers keep repeating with a count of the repetitions. */
function collapseRepeats(steps: readonly string[][]): string[][] {
  const listed: string[][] = [];
  const times = new Map<string, number>();
  let repeats = 0;
  for (const [i, row] of steps.entries()) {
    const [, who = '', step = ''] = row;
    if (who === 'script') times.clear();
    const count = (times.get(`${who} ${step}`) ?? 0) + 1;
    times.set(`${who} ${step}`, count);
    if (count > REPEATS_MAX) repeats += 1;
    if (repeats > 0 && (count <= REPEATS_MAX || i === steps.length - 1)) {
      listed.push([(count > REPEATS_MAX ? row : steps[i - 1])?.[0] ?? '', '', WORDS.repeated(repeats), '']);
      repeats = 0;
    }

    if (count <= REPEATS_MAX) listed.push(row);
  }

  return listed;
}

/** Strips Zablab's own rule IDs, such as [SYNC-07], from a sentence. */
function stepText(sentence: string): string {
  return sentence.replaceAll(/ \[[A-Z]+-\d+\]/g, '');
}

/** Whether a note is shown as a step. Epochs that were only read while the database was loaded are omitted. */
function isStep(note: EventNote, notes: readonly EventNote[]): boolean {
  if (note.type === 'serving') return note.serving;
  if (note.type === 'acted' || note.type === 'client-returned') return true;
  if (note.type === 'current-epoch' || note.type === 'accepted-epoch') {
    return !notes.some(({ type }) => type === 'recovered');
  }
  return JAVA_METHODS[note.type] !== undefined;
}

function howToReproduce(mutation: Mutation, hasScript: boolean): string[] {
  if (hasScript) return [WORDS.byScript, '', ...markdownCodeBlock('sh', WORDS.scriptCommand)];
  const server = bugEvidenceOf(mutation).confirmedAs;
  const command = `npx zablab confirm scenario.yaml --real ${server ?? 's1'} --jar apache-zookeeper-bin`;
  return [server === null ? WORDS.unconfirmed : WORDS.byConfirm(server), '', ...markdownCodeBlock('sh', command)];
}
