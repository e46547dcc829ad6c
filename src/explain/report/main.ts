/** Main Markdown report: the violation, the narration of the run, and the scenario. */

import { escapeControlChars } from '../../base/text.ts';
import { invariantLabel } from '../../properties/names.ts';
import { formatTranscriptLine } from '../../simulation/transcript.ts';
import { REPORT_TEXT as WORDS } from '../../text/report.ts';
import { shortTimeText } from '../../text/time.ts';
import { explanationMarkdown } from '../explanation-text.ts';
import type { Explanation } from '../steps/explanation.ts';
import type { RunReportData } from './collect.ts';
import { markdownInlineCode, markdownCodeBlock, escapeMarkdown } from './markdown.ts';

export interface MainReportOptions {
  readonly steps: Explanation | null;
  readonly version: string;
  /** Whether the report comes with a chart of when the bug takes effect. */
  readonly hasOnset: boolean;
  /** Whether the run was complete. False if Ctrl-C interrupted it. */
  readonly isComplete: boolean;
}

export function mainReportMarkdown(
  report: RunReportData,
  scenarioText: string,
  { steps, version, hasOnset, isComplete }: MainReportOptions,
): string {
  const { run, result, lines, violation, explanation } = report;
  const { document } = run.scenario;
  const shown = violation === null ? lines : lines.filter(({ event }) => event <= violation.event);
  return [
    `# ${escapeMarkdown(escapeControlChars(document.name))}`,
    '',
    ...(steps === null ? [] : explanationMarkdown(steps)),
    violation === null
      ? WORDS.nothing
      : WORDS.violated(
          invariantLabel(violation.property),
          violation.event,
          shortTimeText(violation.at),
          escapeMarkdown(explanation),
        ),
    ...(isComplete ? [] : ['', WORDS.cutShort]),
    ...(document.about === undefined ? [] : ['', escapeMarkdown(document.about)]),
    '',
    `## ${WORDS.run}`,
    '',
    `* ${WORDS.seed(markdownInlineCode(run.seed))}`,
    `* ${WORDS.setting(
      run.preset,
      run.mutations.map(({ id }) => id),
    )}`,
    `* ${WORDS.version(version)}`,
    `* ${WORDS.trace(result.traceHash, result.events)}`,
    '',
    `## ${WORDS.narration}`,
    '',
    ...markdownCodeBlock('', shown.map(formatTranscriptLine).join('\n')),
    '',
    `## ${WORDS.viewModel}`,
    '',
    `![${WORDS.viewModel}](space-time.svg)`,
    '',
    ...(hasOnset ? [`## ${WORDS.onset}`, '', `![${WORDS.onset}](onset.svg)`, ''] : []),
    `## ${WORDS.scenario}`,
    '',
    ...markdownCodeBlock('yaml', scenarioText.trimEnd()),
    '',
    WORDS.again,
    '',
  ].join('\n');
}
