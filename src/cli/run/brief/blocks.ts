/**
 * A block is one turn of a `repeat`, or one request that a whole group makes. The narration gives it a row instead of
 * its lines.
 */

import type { EventNote } from '../../../actions/note.ts';
import { formatCount, pluralize } from '../../../base/english.ts';
import { escapeControlChars, truncateText } from '../../../base/text.ts';
import { abbreviateReply } from '../../../experiment/line-endings.ts';
import { keyOfPath, listWrittenLines } from '../../../experiment/written-lines.ts';
import type { Scenario, ScriptLine } from '../../../scenario/parse-scenario.ts';
import type { LineObserver } from '../../../simulation/line-observer.ts';
import type { RunResult } from '../../../simulation/result.ts';
import { formatAmount } from '../../../text/measurements.ts';
import type { CheckMark, NarratedLine } from '../narrated-line.ts';
import { LONG_WAIT_US } from './checks.ts';

export interface Block {
  readonly index: number;
  readonly kind: 'turn' | 'group';
  /** The written line that it comes from. */
  readonly key: string;
  readonly lines: ScriptLine[];
  /** What the narration has seen of it so far. */
  readonly workloads: string[];
  readonly reconnected: Set<string>;
  events: readonly [first: number, last: number];
}

const GROUP_MIN = 3;
const REPLY_KINDS_MAX = 3;
const REPLY_LENGTH_MAX = 40;
/** A longer stretch of rows keeps only its ends, and those that went wrong. */
const ROWS_MAX = 10;

/** Returns the block of each script line that has one. */
export function findBlocks({ lines }: Scenario): Map<ScriptLine, Block> {
  const all = new Map<unknown, Block>();
  for (const line of lines) {
    if (line.turn === undefined && (line.verb !== 'operation' || line.async === true)) continue;
    const key = keyOfPath(line.path.slice(0, 2));
    const kind = line.turn === undefined ? 'group' : 'turn';
    const block = all.get(line.turn ?? key) ?? {
      index: all.size,
      kind,
      key,
      lines: [],
      workloads: [],
      reconnected: new Set(),
      events: [0, 0],
    };

    block.lines.push(line);
    all.set(line.turn ?? key, block);
  }

  const blocks = [...all.values()];
  const hasOtherTurn = ({ key, index }: Block): boolean =>
    blocks[index - 1]?.key === key || blocks[index + 1]?.key === key;
  const worthwhile = blocks.filter((block) =>
    block.kind === 'turn' ? hasOtherTurn(block) : block.lines.length >= GROUP_MIN,
  );
  return new Map(worthwhile.flatMap((block) => block.lines.map((line) => [line, block] as const)));
}

/**
 * People learn from elections and synchronizations, and must see notifications and what goes wrong, so a turn's row
 * doesn't stand for those.
 */
const KEPT_IN_TURNS: readonly EventNote['type'][] = [
  'packet-caught',
  'established',
  'sync-plan',
  'session-expired',
  'client-expired',
  'client-event',
  'refused-to-start',
  'bad',
  'program-failed',
  'program-logged',
  'said',
];

/** `client` is the one that the line is about, even if a server is its subject. */
export function standsFor({ kind, lines }: Block, { note }: NarratedLine, client: string): boolean {
  if (kind === 'turn') return note === null || !KEPT_IN_TURNS.includes(note.type);
  const isRoutine = note?.type === 'committed' || (note !== null && 'call' in note && note.type !== 'client-waits');
  return (
    (isRoutine || (note?.type === 'client-session' && note.how === 'created')) &&
    lines.some((line) => line.client === client)
  );
}

/**
 * Returns a function that replaces the lines of each block with its row. The first turn of a `repeat` that goes wrong
 * keeps its lines, and so does one in which an invariant is violated.
 */
export function makeBlockRows(
  scenario: Scenario,
  blocks: readonly Block[],
  { progress }: LineObserver,
  result: RunResult,
): (lines: readonly NarratedLine[]) => NarratedLine[] {
  const failed = new Set(result.expectations.flatMap(({ ok, place }) => (ok ? [] : place)));
  const warned = new Set(result.warnings.map(({ place }) => `${place.line}:${place.column}`));
  const isRefused = (line: ScriptLine): boolean =>
    warned.has(`${line.place.line}:${line.place.column}`) &&
    ['rejected', 'unknown'].includes(progress.get(line)?.status ?? '');
  const markOf = ({ lines }: Block): CheckMark =>
    lines.some(({ place }) => failed.has(place)) ? '✗' : lines.some(isRefused) ? '!' : '✓';
  const firstTroubled = new Map(
    blocks.flatMap((block) => (markOf(block) === '✓' ? [] : [[block.key, block] as const])).reverse(),
  );
  const violations = result.properties.flatMap(({ violation }) => violation?.event ?? []);
  const isNarrated = (block: Block): boolean =>
    block.kind === 'turn' &&
    (firstTroubled.get(block.key) === block ||
      violations.some((event) => event >= block.events[0] && event <= block.events[1]));

  const byIndex = new Map(blocks.map((block) => [block.index, { block, isNarrated: isNarrated(block) }]));
  const firstIndexes = new Map(blocks.map(({ key, index }) => [key, index] as const).reverse());
  const written = new Map(listWrittenLines(scenario.document).map(({ key, text }) => [key, text]));
  const rowsOf = (place: NarratedLine, block: Block, isOpened: boolean): NarratedLine[] => {
    const mark = markOf(block);
    const replies = countReplies(block, progress);
    const text = escapeControlChars(written.get(block.key) ?? '');
    if (block.kind === 'group') return [{ ...place, isRow: false, mark, text: `${text} → ${replies}` }];

    const failures = block.lines.flatMap((line) => (failed.has(line.place) ? `${line.text} failed` : [])).slice(0, 1);
    const facts = isOpened ? [] : [...failures, replies, describeWait(block, progress), ...describeTraffic(block)];
    const it = block.lines[0]?.turn?.it ?? '';

    // A bare number would read as a count of replies.
    const isOrdinal = it === String(block.index - (firstIndexes.get(block.key) ?? 0) + 1);
    const row = {
      ...place,
      mark,
      text: escapeControlChars(
        [isOrdinal ? `turn ${it}` : it, facts.filter((fact) => fact !== '').join('; ')]
          .filter((part) => part !== '')
          .join('  '),
      ),
    };
    if (byIndex.get(block.index - 1)?.block.key === block.key) return [row];

    const verbs = block.lines.map((line) => (line.verb === 'operation' ? (line.text.split(' ')[1] ?? '') : line.verb));
    return [
      {
        ...place,
        text: `${text} (${escapeControlChars(truncateText(verbs.filter((verb, i) => verb !== verbs[i - 1]).join(', ')))})`,
      },
      row,
    ];
  };

  return (lines) =>
    shortenRows(
      lines.flatMap((line) => {
        const own = byIndex.get(line.block ?? -1);
        if (own === undefined) return [line];
        if (line.isRow === true) return rowsOf(line, own.block, own.isNarrated);
        return own.isNarrated ? [line] : [];
      }),
    );
}

function countReplies({ lines }: Block, progress: LineObserver['progress']): string {
  const texts = lines.flatMap((line) => {
    if (line.verb !== 'operation') return [];
    const reply = progress.get(line)?.reply ?? null;
    return reply === null ? 'no reply' : truncateText(abbreviateReply(reply), REPLY_LENGTH_MAX);
  });

  const counts = new Map<string, number>();
  for (const text of texts) counts.set(text, (counts.get(text) ?? 0) + 1);
  if (counts.size === texts.length && texts.length <= REPLY_KINDS_MAX) return texts.join(', ');

  const listed = [...counts].sort(([, a], [, b]) => b - a).slice(0, REPLY_KINDS_MAX);
  const others = texts.length - listed.reduce((sum, [, count]) => sum + count, 0);
  return [
    ...listed.map(([text, count]) => `${formatCount(count)} ${text}`),
    ...(others === 0 ? [] : [pluralize(others, 'other')]),
  ].join(', ');
}

function describeWait({ lines }: Block, progress: LineObserver['progress']): string {
  const waitedUs = lines.reduce((sum, line) => {
    const own = line.verb === 'until' ? progress.get(line) : undefined;
    return own === undefined ? sum : sum + own.at - own.startedAt;
  }, 0);
  return waitedUs < LONG_WAIT_US ? '' : `waited ${formatAmount('us', waitedUs)}`;
}

function describeTraffic({ workloads, reconnected: { size } }: Block): string[] {
  return [...workloads, size === 0 ? '' : `${pluralize(size, 'client')} ${size === 1 ? 'reconnects' : 'reconnect'}`];
}

function shortenRows(lines: readonly NarratedLine[]): NarratedLine[] {
  const shortened: NarratedLine[] = [];
  let stretch: NarratedLine[] = [];
  const close = (): void => {
    const [first, second] = stretch;
    const middle = `${formatCount(stretch.length - 2)} more turns, with the same mark`;
    const isLong = first !== undefined && second !== undefined && stretch.length > ROWS_MAX;
    shortened.push(...(isLong ? [first, { ...second, text: middle }, ...stretch.slice(-1)] : stretch));
    stretch = [];
  };

  for (const line of lines) {
    const isTurn = line.isRow === true && line.mark !== undefined;
    if (!isTurn || line.mark !== stretch[0]?.mark) close();
    (isTurn ? stretch : shortened).push(line);
  }

  close();
  return shortened;
}
