/**
 * Says where the time went, since a chart isn't to scale. A loss, a hold, and a silence get rows, but a slow message
 * doesn't.
 */

import {
  BLOCKAGE_TEXT,
  DELAY_TEXT,
  FAULT_REASONS,
  MISHAP_REASONS,
  VOTE_TEXT,
  WAIT_TEXT,
} from '../../text/sequence-rows.ts';
import { timeSpanText } from '../../text/time.ts';
import type { Silence } from '../causes/obstacles.ts';
import { proveDelay } from '../causes/proofs.ts';
import { groupByKey } from '../logs/collapse.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import type { FaultSnapshot } from '../record/fault-spans.ts';
import { isRead, type Message } from '../record/transcript.ts';
import { recentCauses, type ChartSource, type Moment } from './exchange.ts';
import { distinct, LONG_US, makeRow, sortRows, waitRow, type Row } from './rows.ts';

/** A time in which a fault stopped a message altogether. */
interface Blockage {
  readonly kind: keyof typeof BLOCKAGE_TEXT;
  readonly since: number;
  readonly end: Moment;
}

/** A trace row's kind ends with the event's effect. */
const DISK_EVENT = />(?:create|append|fsync|rename)$/;

const transitUs = ({ at, receivedAt }: Message): number => receivedAt - at;

function tookLong(message: Message, { horizon }: ChartSource): boolean {
  return isRead(message, horizon.event) && transitUs(message) >= LONG_US;
}

/** Whether it arrived, but only after it was lost or kept back. */
export function wasKeptBack(message: Message, source: ChartSource): boolean {
  return (
    isRead(message, source.horizon.event) && (message.mishap !== null || listBlockages(message, source).length > 0)
  );
}

export function isLate(message: Message, source: ChartSource): boolean {
  return tookLong(message, source) && wasKeptBack(message, source);
}

function isSlow(message: Message, source: ChartSource): boolean {
  return tookLong(message, source) && !isLate(message, source);
}

/** Returns how long the row's slowest message took; '' if none was slow. */
export function describeDelay({ messages }: Row, source: ChartSource): string {
  const [slowest] = messages.filter((each) => isSlow(each, source)).sort((a, b) => transitUs(b) - transitUs(a));
  if (slowest === undefined) return '';

  const fast = messages.filter((each) => isRead(each, source.horizon.event) && !tookLong(each, source));
  const end = (['to', 'from'] as const).find(
    (side) => fast.length > 0 && fast.every((each) => each[side] !== slowest[side]),
  );
  return end === undefined
    ? DELAY_TEXT.all(transitUs(slowest))
    : DELAY_TEXT.one(transitUs(slowest), end, source.names.node(slowest[end]));
}

function snapshotsDuring({ eventLog: { faultSnapshots } }: ChartSource, since: number, until: number): FaultSnapshot[] {
  return faultSnapshots.slice(
    Math.max(0, countUpToEvent(faultSnapshots, since) - 1),
    countUpToEvent(faultSnapshots, until),
  );
}

/** Names the fault that held up a node, or a message to it; null if none did. */
export function faultReason({ eventLog, names }: ChartSource, silence: Silence): string | null {
  const isOwnWork = silence.listener === silence.peer;
  const reason = FAULT_REASONS.find(
    ([kind, isOnLink]) => !(isOnLink && isOwnWork) && proveDelay({ evidence: eventLog }, silence, kind).length > 0,
  );
  return reason?.[2](names.node(silence.listener)) ?? null;
}

function blockageAt({ active, obstacles }: FaultSnapshot, { from, to }: Message): Blockage['kind'] | null {
  const isOnRoute = (nodes: readonly number[]): boolean => nodes[0] === from && nodes[1] === to;
  if (active.some(({ kind, nodes }) => kind === 'paused' && nodes[0] === to)) return 'paused';
  if (obstacles.some(({ source, nodes }) => source === 'cut' && isOnRoute(nodes))) return 'cut';
  return active.some(({ kind, nodes }) => kind === 'held' && isOnRoute(nodes)) ? 'held' : null;
}

/** Returns those that ended before the message arrived, oldest first. */
function listBlockages(message: Message, source: ChartSource): Blockage[] {
  const changes = snapshotsDuring(source, message.event, message.received)
    .map((snapshot) => ({ snapshot, kind: blockageAt(snapshot, message) }))
    .filter(({ kind }, i, all) => kind !== all[i - 1]?.kind);

  return changes.flatMap(({ snapshot, kind }, i) => {
    const end = changes[i + 1]?.snapshot;
    return kind === null || end === undefined ? [] : { kind, since: Math.max(message.at, snapshot.at), end };
  });
}

/** Returns the waits of late messages. The time that a fault blocked them stands above its repair, and the rest below. */
export function transitRows(rows: readonly Row[], source: ChartSource): Row[] {
  return [...blockageRows(rows, source), ...arrivalRows(rows, source)].filter(
    ({ durationUs }) => durationUs >= LONG_US,
  );
}

/** The messages that one repair sets free share a row. */
function blockageRows(rows: readonly Row[], source: ChartSource): Row[] {
  const late = rows
    .flatMap(({ messages }) => messages.filter((each) => isLate(each, source)))
    .sort((a, b) => a.event - b.event);
  const blocked = late.flatMap((message) =>
    listBlockages(message, source).map((blockage) => ({ ...blockage, message })),
  );

  return groupByKey(blocked, ({ kind, end }) => `${kind} ${end.event}`).map((group) => {
    const [{ kind, since, end, message }] = group;
    const receivers = distinct(group.flatMap(({ message: { from, to } }) => (from === message.from ? to : []))).sort(
      (a, b) => a - b,
    );
    const reason = BLOCKAGE_TEXT[kind]({
      sender: source.names.node(message.from),
      receivers: receivers.map(source.names.node),
    });
    return waitRow(since, end, reason, kind === 'cut' ? [message.from] : receivers);
  });
}

/** Returns the start of a message's last stretch, in which nothing blocked it, and why that was slow. */
function lastLeg(message: Message, source: ChartSource): { readonly since: number; readonly reason: string | null } {
  const { from, to, receivedAt, mishap } = message;
  const blockage = listBlockages(message, source).at(-1);
  const { at: since } = blockage?.end ?? message;
  if (blockage?.kind === 'cut') return { since, reason: MISHAP_REASONS.cut };
  if (blockage === undefined && mishap !== null) return { since, reason: MISHAP_REASONS[mishap] };
  return { since, reason: faultReason(source, { listener: to, peer: from, sinceUs: since, untilUs: receivedAt }) };
}

/** The copies of a broadcast share a row if they arrived together. */
function arrivalRows(rows: readonly Row[], source: ChartSource): Row[] {
  const sorted = sortRows(rows);
  return rows.flatMap((row) => {
    const { name, messages, parts } = row;
    const areVotes = messages[0]?.packet.type === 'NOTIFICATION';
    const late = messages.filter((each) => isLate(each, source)).sort((a, b) => a.received - b.received);

    // A repeated vote has arrived with its first copy, and a DIFF or a SNAP with its last packet.
    const arrivals = groupByKey(areVotes ? late : late.toReversed(), ({ from, to }) => `${from} ${to}`).map(
      ([each]) => each,
    );
    const lastFirst = arrivals.sort((a, b) => b.received - a.received);
    const together = groupByKey(
      lastFirst,
      ({ at, received, receivedAt }) =>
        `${countUpToEvent(sorted, received - 1)} ${Math.round((receivedAt - at) / LONG_US)}`,
    );

    // Of folded votes, only the first to arrive ends a wait.
    const areFolded = areVotes && (parts.length > 0 || messages.some(({ from }) => from !== messages[0]?.from));
    return together.slice(areFolded ? -1 : 0).map((group) => {
      const [{ at, received, receivedAt }] = group;
      const nodes = distinct(group.map((each) => each.to)).sort((a, b) => a - b);
      const { since, reason } = lastLeg(group[0], source);
      const isRightBelow = since === at && sorted[countUpToEvent(sorted, received - 1) - 1] === row;
      const single = isRightBelow ? WAIT_TEXT.it : name;
      const what = areFolded ? VOTE_TEXT.some : single;
      return waitRow(
        since,
        { event: received, at: receivedAt },
        WAIT_TEXT.arrival(what, nodes.map(source.names.node), reason),
        nodes,
      );
    });
  });
}

/** Why nothing happened. Without `waiters`, the next row's sender is the one that waits. */
export interface Pause {
  readonly reason: string;
  readonly waiters?: readonly number[];
}

/** Sorts the rows, and adds a wait wherever they leave a long time unexplained. `pauseBefore` can supply its reason. */
export function withSilences(
  rows: readonly Row[],
  source: ChartSource,
  pauseBefore: (next: Row) => Pause | null,
  start: number,
): Row[] {
  const sorted = sortRows(rows);
  const waits = sorted.filter(({ kind }) => kind === 'wait');

  // The time that a message spends on its way is on its own row.
  const arrivals = sorted
    .flatMap(({ messages }) => messages.filter((each) => isSlow(each, source)))
    .sort((a, b) => a.received - b.received);
  let reached = start;

  return sorted.flatMap((row, i) => {
    const since = Math.max(reached, arrivals.findLast(({ received }) => received <= row.event)?.receivedAt ?? 0);
    reached = Math.max(reached, row.at);
    if (row.at - since < LONG_US) return row;

    const until = waits.reduce(
      (start, wait) => (wait.at >= row.at ? Math.min(start, wait.at - wait.durationUs) : start),
      row.at,
    );
    if (until - since < LONG_US) return row;

    const nodes = row.messages[0] === undefined ? row.nodes : [row.messages[0].from];
    const pause = pauseBefore(row);
    const reason =
      pause?.reason ?? explainSilence(source, row, { event: sorted[i - 1]?.event ?? 0, at: since }, nodes[0]);
    return [waitRow(since, { event: row.event, at: until }, reason, pause?.waiters ?? nodes), row];
  });
}

function explainSilence(source: ChartSource, next: Row, since: Moment, node: number | undefined): string {
  if (node === undefined || (next.kind !== 'message' && next.kind !== 'quorum')) return WAIT_TEXT.passes;

  const name = source.names.node(node);
  const causes = recentCauses(source.trace, next.event).filter(({ id }) => id > since.event);
  const isDisk = causes.some((cause) => cause.node === node && DISK_EVENT.test(cause.kind));
  const reason = faultReason(source, { listener: node, peer: node, sinceUs: since.at, untilUs: next.at });
  return reason ?? (isDisk ? WAIT_TEXT.disk(name) : WAIT_TEXT.until(name));
}

/** Returns the wait that's still going on at the cursor, if it's long. Before the last row, it lasts until the horizon. */
export function ongoingWait(
  rows: readonly Row[],
  { cursor, horizon }: ChartSource,
  reason: string,
  nodes: readonly number[],
): Row[] {
  const last = rows.at(-1) ?? horizon;
  const now = last.event <= cursor.event && cursor.event < horizon.event ? cursor : horizon;
  const durationUs = now.at - last.at;
  if (durationUs < LONG_US) return [];
  return [makeRow('wait', now, [WAIT_TEXT.soFar(timeSpanText(durationUs)), reason], { nodes, durationUs })];
}
