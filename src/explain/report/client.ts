/** Markdown page about one client: a summary and the client's history. */

import { escapeControlChars } from '../../base/text.ts';
import { invariantLabel } from '../../properties/names.ts';
import { CLIENT_REPORT_TEXT as WORDS } from '../../text/client-history.ts';
import { shortTimeText } from '../../text/time.ts';
import { condenseHistory } from '../../view/client/condense-history.ts';
import type { NarrationLine } from '../../view/client/history.ts';
import type { RunReportData } from './collect.ts';
import { markdownCodeBlock, escapeMarkdown } from './markdown.ts';

const KEY_KINDS: readonly NarrationLine['kind'][] = ['warning', 'expiry', 'missed', 'successor'];

export function clientReportMarkdown(
  { run, violation, explanation }: RunReportData,
  name: string,
  lines: readonly NarrationLine[],
): string {
  const turns = lines.filter(({ kind }) => KEY_KINDS.includes(kind));
  return [
    `# ${escapeMarkdown(escapeControlChars(name))}`,
    '',
    WORDS.about(
      escapeMarkdown(escapeControlChars(run.scenario.document.name)),
      lines.filter(({ kind }) => kind === 'call').length,
    ),
    '',
    ...(violation === null
      ? []
      : [
          WORDS.violated(invariantLabel(violation.property), shortTimeText(violation.at), escapeMarkdown(explanation)),
          '',
        ]),
    `## ${WORDS.turns}`,
    '',
    ...(turns.length === 0 ? [WORDS.quiet] : turns.flatMap(bulletLines)),
    '',
    `## ${WORDS.history}`,
    '',
    ...markdownCodeBlock('', condenseHistory(lines).flatMap(narrationLines).join('\n')),
    '',
  ].join('\n');
}

function bulletLines({ at, text, reasons }: NarrationLine): string[] {
  return [
    `* **${shortTimeText(at)}** ${escapeMarkdown(escapeControlChars(text))}`,
    ...reasons.map((reason) => `  * ${escapeMarkdown(escapeControlChars(reason))}`),
  ];
}

function narrationLines({ at, text, reasons }: NarrationLine): string[] {
  return [
    `${shortTimeText(at).padStart(10)}  ${escapeControlChars(text)}`,
    ...reasons.map((reason) => `${' '.repeat(14)}${escapeControlChars(reason)}`),
  ];
}
