/**
 * Exports a run for ShiViz (https://bestchai.bitbucket.io/shiviz/): the parser's regular expression, an empty line,
 * then two lines per event. A host's own clock entry counts its logged events. Entries of other hosts are propagated
 * through causes, including events that are not logged.
 */

import { escapeControlChars } from '../../base/text.ts';
import { REPORT_TEXT as WORDS } from '../../text/report.ts';
import { isHeartbeat } from '../../view/space-time/arrows.ts';
import type { RunReportData } from './collect.ts';

const PARSER_REGEX = '(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)';

type VectorClock = readonly number[];

export function formatShiVizLog(report: RunReportData): string {
  const { nodes, events } = report;
  const texts = eventTexts(report);
  const zero: VectorClock = nodes.map(() => 0);
  const known: VectorClock[] = nodes.map(() => zero);
  const after: VectorClock[] = [];
  const out = [PARSER_REGEX, ''];
  for (const { id, node, cause } of events) {
    const because = after[cause - 1] ?? zero;
    if (node === -1) {
      after.push(because);
      continue;
    }

    const text = texts.get(id);
    const clock = (known[node] ?? zero).map(
      (n, i) => Math.max(n, because[i] ?? 0) + (i === node && text !== undefined ? 1 : 0),
    );
    known[node] = clock;
    after.push(clock);
    if (text !== undefined) out.push(`${hostOf(nodes[node])} ${clockText(clock, nodes)}`, text);
  }

  return `${out.join('\n')}\n`;
}

/** Returns a host name without spaces, which ShiViz requires. */
function hostOf(name = ''): string {
  return name.replace(/\s+/g, '_');
}

function clockText(clock: VectorClock, nodes: readonly string[]): string {
  const entries = clock.flatMap((n, i) => (n === 0 ? [] : [`${JSON.stringify(hostOf(nodes[i]))}:${n}`]));
  return `{${entries.join(', ')}}`;
}

/** Returns the text to log for each event: its narration, and all messages except pings. */
function eventTexts({ lines, messages, nodes }: RunReportData): Map<number, string> {
  const texts = new Map<number, string>();
  const add = (event: number, text: string): void => {
    const before = texts.get(event);
    texts.set(event, escapeControlChars((before === undefined ? text : `${before}; ${text}`).replace(/\s+/g, ' ')));
  };

  for (const message of messages.filter((message) => !isHeartbeat(message))) {
    add(message.sent, WORDS.sends(message.title, nodes[message.to] ?? ''));
    add(message.received, WORDS.gets(message.title, nodes[message.from] ?? ''));
  }

  for (const { event, text } of lines) add(event, text);
  return texts;
}
