/**
 * Fits Story's rows and their messages into the Messages pane. Each of their events gets a column, however much time
 * lies between them.
 */
import type { TraceAction } from '../../../src/lab/trace/schema.ts';
import type { StoryRow } from '../../../src/lab/trace/story/rows.ts';
import { deliveredAction, subjectOf } from '../../../src/lab/trace/arrivals.ts';
import type { TracedRun } from '../../run/lab-trace/indexed-trace.ts';
import { storyArrowText } from '../../text/trace.ts';
import { listLineChanges, partitionsOf } from './diagram-data.ts';
import { placeBadge, placeLabel, type Box, type Point, type Size } from './label-placement.ts';

interface Message {
  /** The event of the row that's about it. */
  readonly row: number;
  readonly action: TraceAction;
  readonly sent: number;
  readonly received: number;
}

export interface StoryArrow extends Message {
  readonly from: Point;
  readonly to: Point;
  readonly text: string;
  /** Null if the text would cover another one. */
  readonly label: Box | null;
}

interface Span {
  readonly kind: 'leading' | 'down' | 'partition';
  readonly from: number;
  readonly to: number;
}

interface StoryLayout {
  readonly lanes: readonly { readonly name: string; readonly y: number; readonly spans: readonly Span[] }[];
  readonly marks: readonly { readonly row: StoryRow; readonly at: Point; readonly badge: Box | null }[];
  readonly arrows: readonly StoryArrow[];
}

export const LANE_START_PX = 44;
const RIGHT_MARGIN_PX = 14;
const VERTICAL_MARGIN_PX = 28;
const LANE_GAP_MAX_PX = 130;
const ROW_PX = 64;
const ROWS_AHEAD = 2;

/** Returns as many rows around the present one as the width has room for. */
export function nearbyRows(rows: readonly StoryRow[], present: StoryRow, width: number): readonly StoryRow[] {
  const count = Math.max(ROWS_AHEAD + 1, Math.floor(width / ROW_PX));
  const end = Math.max(count, rows.indexOf(present) + 1 + ROWS_AHEAD);
  return rows.slice(0, end).slice(-count);
}

export function layOutStory(run: TracedRun, rows: readonly StoryRow[], present: number, size: Size): StoryLayout {
  const nodeOf = (event: number): string => subjectOf(run.events[event - 1]);
  const messages = listMessages(run, rows, present);
  const events = [...rows.map(({ event }) => event), ...messages.flatMap(({ sent, received }) => [sent, received])];
  const columns = [...new Set(events)].sort((a, b) => a - b);
  const xOf = makeColumnScale(columns, size.width);

  // With a client on each side of the servers, fewer arrows cross.
  const clients = run.clients.filter((name) => columns.some((event) => nodeOf(event) === name));
  const names = [...clients.slice(0, 1), ...run.servers, ...clients.slice(1)];
  const gap = Math.min(LANE_GAP_MAX_PX, (size.height - 2 * VERTICAL_MARGIN_PX) / Math.max(1, names.length - 1));
  const yOf = (name: string): number => size.height / 2 + gap * (names.indexOf(name) - (names.length - 1) / 2);

  // A step of the network has no lane.
  const pointOf = (event: number): Point => ({
    x: xOf(event),
    y: nodeOf(event) === '' ? VERTICAL_MARGIN_PX : yOf(nodeOf(event)),
  });

  const taken: Box[] = [];
  const marks = rows
    .filter(({ event, step }) => step !== null || nodeOf(event) !== '')
    .map((row) => {
      const at = pointOf(row.event);
      const isReachedFromAbove = messages.some(
        ({ sent, received }) => received === row.event && pointOf(sent).y < at.y,
      );
      return { row, at, badge: row.step === null ? null : placeBadge(at, isReachedFromAbove, taken, size) };
    });

  const arrows = messages.map((message) => {
    const from = pointOf(message.sent);
    const to = pointOf(message.received);
    const text = storyArrowText(message.action, run.deliveries.get(message.action)?.[0] !== message.received);
    return { ...message, from, to, text, label: placeLabel(text, from, to, taken, size) };
  });

  const spans = listSpans(run).map((span) => ({ ...span, from: xOf(span.from), to: xOf(span.to) }));
  const lanes = names.map((name) => ({
    name,
    y: yOf(name),
    spans: spans.filter(({ node, from, to }) => run.names[node] === name && from < to),
  }));

  return { lanes, marks, arrows };
}

/** Returns each message once. Those of the present row come first, so that their labels get room. */
function listMessages(run: TracedRun, rows: readonly StoryRow[], present: number): Message[] {
  const messages = new Map<number, Message>();
  for (const row of rows.toSorted((a, b) => Number(b.event === present) - Number(a.event === present))) {
    for (const received of new Set([row.event, ...row.messages])) {
      const event = run.events[received - 1];
      if (event?.type !== 'receive' || messages.has(received)) continue;

      const action = deliveredAction(run, event);
      if (action !== undefined) messages.set(received, { row: row.event, action, sent: event.cause, received });
    }
  }
  return [...messages.values()];
}

/** An event without a column lies halfway between its neighbors. */
function makeColumnScale(columns: readonly number[], width: number): (event: number) => number {
  const columnPx = (width - LANE_START_PX - RIGHT_MARGIN_PX) / columns.length;
  return (event) => {
    const before = columns.findLastIndex((each) => each < event) + 1;
    return LANE_START_PX + columnPx * (columns[before] === event ? before + 0.5 : before);
  };
}

/** Returns the events between which each server leads, is down, or is cut off. */
function listSpans(run: TracedRun): (Span & { readonly node: number })[] {
  const spans = partitionsOf(run).map(({ node, from, to }): Span & { node: number } => {
    const hasEnded = to.event > from.event && run.events[to.event - 1]?.type === 'network';
    return { kind: 'partition', node, from: from.event, to: hasEnded ? to.event : Infinity };
  });

  const nextChanges = new Map<number, number>();
  for (const { node, role, event } of listLineChanges(run).toReversed()) {
    const span = { node, from: event, to: nextChanges.get(node) ?? Infinity };
    if (role === 'leader' || role === 'down') spans.push({ ...span, kind: role === 'leader' ? 'leading' : 'down' });
    nextChanges.set(node, event);
  }
  return spans;
}
