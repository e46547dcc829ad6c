/** Prints an incident report: the verdict first, then the timeline. */

import { pluralize } from '../../base/english.ts';
import { escapeControlChars } from '../../base/text.ts';
import { knownBugText, occurrencesText, type Finding } from '../../serverlog/diagnosis/finding.ts';
import { describeWorstIncident, formatIncidentLine, listIncidents } from '../../serverlog/incident-lines.ts';
import { formatDate, formatTimeOfDay, hasDate } from '../../serverlog/read/timestamp.ts';
import {
  formatLogEvent,
  NO_ROOT_CAUSE,
  otherFindingsHeading,
  explainMissingRootCause,
  describeLeaderOverlap,
  type IncidentReport,
} from '../../serverlog/report.ts';
import type { LogEvent, LogQuote } from '../../serverlog/source.ts';
import { formatLogTime } from '../../serverlog/timeline.ts';
import { bugScenarioId } from '../../text/bugs/entry.ts';
import { formatTable, wrapText, type Terminal } from '../io/terminal.ts';

const LISTED_MAX = 10;
const SHORT_LISTED_MAX = 3;
/** A report with more events than this doesn't fit on a screen. */
const SHORT_EVENTS_MAX = 5;

export function* streamLogReportText(
  report: IncidentReport,
  events: readonly LogEvent[],
  isShort: boolean,
  terminal: Terminal,
): Generator<string> {
  const { colors, columns } = terminal;
  const paragraph = (text: string | null): string =>
    text === null || text === '' ? '' : `${wrapText(text, columns, '')}\n`;
  const section = (title: string, body: string): string => (body === '' ? '' : `\n${colors.bold(title)}\n${body}`);
  const { rootCause, others, unrecognized, warnings, servers, caveats } = report;
  yield `${colors.bold(wrapText(rootCause === null ? NO_ROOT_CAUSE : `Likely root cause: ${rootCause.title}`, columns, ''))}\n`;
  yield paragraph(rootCause?.summary ?? explainMissingRootCause(report)) + paragraph(describeLeaderOverlap(report));
  yield paragraph(describeWorstIncident(report));
  if (rootCause !== null) {
    yield section('Evidence', evidenceText(rootCause, report, columns));
    yield section(
      'What to do',
      stepsOf(rootCause)
        .map((step) => formatListItem('  - ', step, columns))
        .join(''),
    );
  }

  const otherIncidents = listIncidents(report).slice(1);
  yield section(
    'Other incidents',
    otherIncidents.map((line) => formatListItem('  - ', formatIncidentLine(line), columns)).join(''),
  );

  const isCut = isShort && events.length > SHORT_EVENTS_MAX;
  const findings = (isHarmless: boolean): string => {
    const all = others.filter(({ weight }) => (weight === 'harmless') === isHarmless);
    if (!isCut) return all.map((each) => findingText(each, columns)).join('');
    const titles = all.slice(0, SHORT_LISTED_MAX).map(({ title }) => formatListItem('  - ', title, columns));
    return titles.join('') + (all.length > SHORT_LISTED_MAX ? `  … and ${all.length - SHORT_LISTED_MAX} more\n` : '');
  };

  yield section(otherFindingsHeading(report), findings(false)) + section('Probably harmless', findings(true));
  const listedMax = isCut ? SHORT_LISTED_MAX : LISTED_MAX;
  const rows = unrecognized.slice(0, listedMax).map((each) => quoteText(each, `  ${each.count}× `, report, columns));
  const more =
    unrecognized.length > listedMax
      ? `  … and ${unrecognized.length - listedMax} more kinds, which --json lists\n`
      : '';

  yield section(
    `Unrecognized warnings and errors (${warnings.unrecognized} of ${warnings.total})`,
    rows.join('') + more,
  );

  const sources = servers.map(({ name, files, lines, role, release }) => [
    name,
    files.filter((file) => file !== name).join(', '),
    [`${role ?? 'other'} log`, pluralize(lines, 'message'), ...(release === null ? [] : [`ZooKeeper ${release}`])].join(
      ', ',
    ),
  ]);

  yield section(
    'Input',
    formatTable(sources, '  ', columns) +
      caveats.map((caveat) => colors.yellow(formatListItem('  ', caveat, columns))).join(''),
  );

  if (isCut) {
    yield `\nFor the details and a timeline of ${pluralize(events.length, 'event')}, add --level story\n`;
    return;
  }

  yield section(
    'Timeline',
    events.length === 0
      ? '  No events. These lines mention no election, synchronization, session, or problem.\n'
      : '\n',
  ).trimEnd();

  yield '\n';
  yield* timelinePieces(report, events, terminal);
}

/** Formats a list item: the marker, followed by the text with a hanging indent. */
function formatListItem(marker: string, text: string, columns: number): string {
  return `${marker}${wrapText(text, columns, ' '.repeat(marker.length)).trimStart()}\n`;
}

function stepsOf({ steps, scenario, bug, release }: Finding): string[] {
  return [
    ...steps,
    ...(bug === null ? [] : [`${knownBugText(bug, release)}: zablab run ${bugScenarioId({ id: bug })}`]),
    ...(scenario === null ? [] : [`Simulate this kind of failure: zablab run ${scenario}`]),
  ];
}

function evidenceText({ evidence }: Finding, report: IncidentReport, columns: number): string {
  return evidence
    .map(({ text, quotes }, i) => {
      const head = text === '' ? '' : formatListItem(evidence.length === 1 ? '  ' : `  ${i + 1}. `, text, columns);
      return (
        head + quotes.map((quote) => quoteText(quote, evidence.length === 1 ? '  ' : '     ', report, columns)).join('')
      );
    })
    .join('');
}

function quoteText(
  { file, line, atMs, message, exception }: LogQuote,
  marker: string,
  report: IncidentReport,
  columns: number,
): string {
  const indent = ' '.repeat(marker.length + 2);
  const lines = [message, exception ?? '']
    .filter((text) => text !== '')
    .map((text) => `${wrapText(text, columns, indent)}\n`);
  return `${marker}${escapeControlChars(file)}:${line}${atMs === 0 ? '' : ` at ${formatLogTime(atMs, report)}`}\n${lines.join('')}`;
}

function findingText(finding: Finding, columns: number): string {
  const { title, count, evidence, summary, weight } = finding;
  const [quote] = evidence[0]?.quotes ?? [];
  const where = [
    ...(count > 1 ? [occurrencesText(finding)] : []),
    ...(quote === undefined ? [] : [`${quote.file}:${quote.line}`]),
  ].join(', ');
  return formatListItem(
    '  - ',
    [`${title} (${where}).`, summary, ...(weight === 'harmless' ? [] : stepsOf({ ...finding, scenario: null }))].join(
      ' ',
    ),
    columns,
  );
}

function* timelinePieces(
  { servers }: IncidentReport,
  events: readonly LogEvent[],
  { colors, columns }: Terminal,
): Generator<string> {
  const width = Math.max(0, ...servers.map(({ name }) => name.length));
  let day = '';
  for (const event of events) {
    const date = hasDate(event.atMs) ? formatDate(event.atMs) : day;
    if (date !== day) yield `${date}\n`;
    day = date;
    const line = formatListItem(
      `${event.atMs === 0 ? ' '.repeat(12) : formatTimeOfDay(event.atMs)}  ${escapeControlChars(event.server).padEnd(width)}  `,
      formatLogEvent(event),
      columns,
    );

    yield event.level === 'ERROR' || event.level === 'FATAL' ? `${colors.red(line.trimEnd())}\n` : line;
  }
}
