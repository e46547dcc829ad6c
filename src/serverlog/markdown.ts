/** Formats the verdict of an incident report for a ticket or a chat. */

import { occurrencesText } from './diagnosis/finding.ts';
import { describeWorstIncident, formatIncidentLine, listIncidents } from './incident-lines.ts';
import {
  NO_ROOT_CAUSE,
  otherFindingsHeading,
  explainMissingRootCause,
  describeLeaderOverlap,
  type IncidentReport,
} from './report.ts';
import type { LogQuote } from './source.ts';
import { formatLogTime } from './timeline.ts';

export function formatReportAsMarkdown(report: IncidentReport): string {
  const { rootCause, others, unrecognized, caveats } = report;
  const section = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : [`## ${title}`, lines.join('\n')];
  const evidence = (rootCause?.evidence ?? []).map(
    ({ text, quotes }) =>
      `${text === '' ? '' : `${escapeMarkdown(text)}\n\n`}${quotes.map((quote) => quoteBlock(quote, report)).join('\n')}\n`,
  );

  const parts = [
    `# ${rootCause === null ? NO_ROOT_CAUSE : `Likely root cause: ${escapeMarkdown(rootCause.title)}`}`,
    escapeMarkdown(
      [
        rootCause?.summary ?? explainMissingRootCause(report),
        describeLeaderOverlap(report),
        describeWorstIncident(report),
        ...caveats,
      ]
        .filter((text) => text !== null)
        .join(' ')
        .trim(),
    ),
    ...section('Evidence', evidence),
    ...section(
      'What to do',
      (rootCause?.steps ?? []).map((step) => `- ${escapeMarkdown(step)}`),
    ),
    ...section(
      'Other incidents',
      listIncidents(report)
        .slice(1)
        .map((line) => `- ${escapeMarkdown(formatIncidentLine(line))}`),
    ),
    ...section(
      otherFindingsHeading(report),
      others
        .filter(({ weight }) => weight !== 'harmless')
        .map((each) => `- ${escapeMarkdown(each.title)} (${occurrencesText(each)})`),
    ),
    ...section(
      'Unrecognized warnings and errors',
      unrecognized.slice(0, 10).map((each) => `    ${each.count}× ${quoteBlock(each, report).trimStart()}`),
    ),
  ];

  return `${parts
    .filter((part) => part !== '')
    .map((part) => part.trimEnd())
    .join('\n\n')}\n`;
}

/** An indented code block, which nothing in a log line can break out of. */
function quoteBlock({ file, line, atMs, message, exception }: LogQuote, report: IncidentReport): string {
  return `    ${file}:${line} ${formatLogTime(atMs, report)} ${message}${exception === null ? '' : `\n    ${exception}`}`;
}

function escapeMarkdown(text: string): string {
  return text.replace(/[\\*<[]/g, '\\$&');
}
