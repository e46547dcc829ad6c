/** Places an exchange's rows on its lines, as seen from the cursor. */

import { FACT_TEXT, FATE_TEXT } from '../../text/sequence-rows.ts';
import { timeSpanText } from '../../text/time.ts';
import { roleAt } from '../facts/processes.ts';
import { isRead, type Message } from '../record/transcript.ts';
import { describeAbsent, listLeavers } from './bystanders.ts';
import { describeDelay, isLate } from './delays.ts';
import { exchangeUpTo, notesOfType, type ChartSource, type Exchange } from './exchange.ts';
import { joinAccount } from './join-account.ts';
import { chartLines, cutsAt, type ChartLine } from './lines.ts';
import { mergeHandshakes, mergeVotes } from './merged-rows.ts';
import { requestAccount } from './request-account.ts';
import { foldRetries } from './retry-loops.ts';
import { distinct, makeRow, type Row, type RowKind } from './rows.ts';
import { findRowAbove, listSaves, type Save } from './saves.ts';

/**
 * flying: it hasn't arrived at the cursor.
 * late: it was lost or kept back, and arrives in a later row.
 * blocked, held: a partition or a rule keeps it back.
 */
export type ArrowState = 'received' | 'flying' | 'late' | 'blocked' | 'held' | 'lost';

/** `from` and `to` are lines. Between groups, it stands for many messages, and `sent` is the event of the first. */
export interface ChartArrow {
  readonly from: number;
  readonly to: number;
  readonly sent: number;
  readonly state: ArrowState;
  /** In a merged row, the line of a learner that the quorum below it didn't wait for. */
  readonly straggler?: number;
}

/** On a line that many servers share, it stands for the first of them. */
export interface ChartSave extends Pick<Save, 'kind' | 'event' | 'value'> {
  readonly line: number;
  readonly isFuture: boolean;
}

export type LineState = 'up' | 'down' | 'logged' | 'applied';

export interface ChartRow {
  readonly key: string;
  readonly kind: RowKind;
  readonly phase: Row['phase'];
  readonly event: number;
  readonly name: string;
  readonly detail: string;
  /** What went wrong with its messages; '' for nothing. */
  readonly trouble: string;
  /** On a takeover's first UPTODATE, the running servers that have no handshake in the chart; '' otherwise. */
  readonly absent: string;
  /** How long a phase or a slow message took; '' for other rows. */
  readonly took: string;
  readonly durationUs: number;
  readonly tense: 'past' | 'current' | 'future';
  readonly arrows: readonly ChartArrow[];
  /** What the servers saved between this row and the next, oldest first. */
  readonly saves: readonly ChartSave[];
  /** The lines that have its sign, such as a clock. */
  readonly marked: readonly number[];
  /** Each line's state from this row on. */
  readonly lines: readonly LineState[];
  /** The line to the left of which a partition runs; -1 for none. */
  readonly barrier: number;
  readonly fold: 'none' | 'folded' | 'unfolded' | 'part' | 'summary';
}

export interface SequenceChart {
  readonly kind: Exchange['kind'];
  readonly event: number;
  readonly at: number;
  readonly title: string;
  /** The time of the event that a takeover's title names; null for any other title. */
  readonly titleAt: number | null;
  readonly summary: string;
  /** Whether it's no longer what is happening at the cursor. */
  readonly isPast: boolean;
  /** Whether it's a takeover whose end isn't known, or isn't to be told yet. */
  readonly isUndecided: boolean;
  /** The followers that have lost their connections to the old leader, up to the cursor. */
  readonly leavers: readonly string[];
  readonly lines: readonly ChartLine[];
  readonly rows: readonly ChartRow[];
  /**
   * What a finished takeover's or rejoin's shorter forms are made of: its rows with the votes merged, and then with the
   * handshakes too.
   */
  readonly merged: { readonly votes: readonly ChartRow[]; readonly handshakes: readonly ChartRow[] } | null;
}

type ListedRow = Row & Pick<ChartRow, 'key' | 'fold'>;

/** What all forms of a chart have in common. */
interface ChartFrame {
  readonly exchange: Exchange;
  readonly lines: readonly ChartLine[];
  readonly saves: readonly Save[];
  readonly isPast: boolean;
}

/** An election in a loop has no end, so only this many rows on each side of the cursor are listed. */
const ROWS_AROUND = 100;
/** An exchange stays current while its effects spread. */
const LINGER_US = 100_000;

/** Returns an exchange's chart. `unfolded` has the keys of the rows whose parts are listed. */
export function sequenceChart(whole: Exchange, source: ChartSource, unfolded: readonly string[]): SequenceChart {
  const { cursor, horizon } = source;
  const { exchange, rows: loops } = foldRetries(exchangeUpTo(whole, horizon.event), source);
  const { kind, event, at } = exchange;
  const isJoin = kind === 'takeover' || kind === 'rejoin';
  const account = isJoin ? joinAccount(exchange, loops, source) : requestAccount(exchange, source);
  const lines = chartLines(account, event, source);
  const isPast =
    account.rows.length > 0 && account.rows.every((row) => cursor.at - (row.messages.at(-1) ?? row).at > LINGER_US);
  const frame = { exchange, lines, saves: listSaves(exchange, source), isPast };

  const all = listRows(account.rows, unfolded, source);
  const rows = placeRows(clipRows(all, findCurrent(all, source)), frame, source);

  // A reader who has unfolded a row wants more detail, and not less.
  const canMerge = isJoin && rows.every(({ tense, fold }) => tense === 'past' && fold !== 'unfolded');
  const merged = canMerge ? placeMergedRows(account.rows, frame, source) : null;

  const { title, titleAt = null, summary, isUndecided = false } = account;
  return {
    kind,
    event,
    at,
    title,
    titleAt,
    summary,
    isPast,
    isUndecided,
    leavers: listLeavers(exchange, source),
    lines,
    rows,
    merged,
  };
}

function placeMergedRows(rows: readonly Row[], frame: ChartFrame, source: ChartSource): SequenceChart['merged'] {
  const votes = mergeVotes(rows, frame.exchange, source);
  if (votes.length > ROWS_AROUND) return null;

  const handshakes = listRows(mergeHandshakes(votes, frame.exchange, source), [], source);
  return {
    votes: placeRows(listRows(votes, [], source), frame, source),
    handshakes: placeRows(handshakes, frame, source).map((row, i) =>
      markStragglers(row, handshakes.slice(i), frame.lines),
    ),
  };
}

/**
 * `below` begins with the row itself. One arrow for all learners would otherwise suggest that the leader waited for
 * them all.
 */
function markStragglers(placed: ChartRow, [row, ...below]: readonly Row[], lines: readonly ChartLine[]): ChartRow {
  const next = below.find(({ kind }) => kind === 'quorum' || kind === 'phase');
  if (row === undefined || row.isSummary === true || next?.kind !== 'quorum') return placed;

  const late = row.messages.filter((message) => !isRead(message, next.event));
  const learners = late.map(({ from, to }) => (next.nodes.includes(from) ? to : from));
  const arrows = placed.arrows.map((arrow) => {
    const straggler = [arrow.from, arrow.to].find((line) =>
      lines[line]?.nodes.every((node) => learners.includes(node)),
    );
    return straggler === undefined ? arrow : { ...arrow, straggler };
  });

  return { ...placed, arrows };
}

function placeRows(listed: readonly ListedRow[], frame: ChartFrame, source: ChartSource): ChartRow[] {
  const { exchange, lines, isPast } = frame;
  const { cursor, horizon } = source;
  const lineOf = new Map(lines.flatMap(({ nodes }, i) => nodes.map((node) => [node, i] as const)));
  const current = findCurrent(listed, source);
  const release = listed.find(({ messages }) => messages.some(({ packet }) => packet.type === 'UPTODATE'));
  const statesAt = makeLineStates(exchange, listed, lines, source);
  const saves = placeSaves(frame.saves, listed, lines, source);

  return listed.map((row, i): ChartRow => {
    const reached = i === current && !isPast ? 'current' : 'past';
    const states = statesAt(row, i);
    const marked = distinct(row.nodes.flatMap((node) => lineOf.get(node) ?? []));
    return {
      key: row.key,
      kind: row.kind,
      phase: row.phase,
      event: row.event,
      name: row.name,
      detail: row.detail,
      durationUs: row.durationUs,
      fold: row.fold,
      tense: i > current ? 'future' : reached,
      trouble: describeTrouble(row, source),
      absent: row === release ? describeAbsent(exchange, lines, source) : '',
      took: row.kind === 'phase' ? timeSpanText(row.durationUs) : describeDelay(row, source),
      saves: saves.get(i) ?? [],
      arrows: placeArrows(row, lineOf, i > current ? horizon.event : cursor.event, source),
      marked: marked.filter((line) => row.kind !== 'wait' || states[line] !== 'down'),
      lines: states,
      barrier: findBarrier(lines, shownEvent(row), source),
    };
  });
}

/** Returns the saves below each row, by its index. A history that's saved in several steps has the last one's mark. */
function placeSaves(
  saves: readonly Save[],
  rows: readonly Row[],
  lines: readonly ChartLine[],
  { cursor }: ChartSource,
): Map<number, ChartSave[]> {
  const placed = new Map<number, ChartSave[]>();
  for (const [line, { nodes }] of lines.entries()) {
    const first = saves.find(({ node }) => nodes.includes(node));
    for (const save of saves.filter(({ node }) => node === first?.node)) {
      const { kind, event, value } = save;
      const index = findRowAbove(rows, save);
      const earlier = placed.get(index) ?? [];
      const isContinued = earlier.at(-1)?.line === line && earlier.at(-1)?.kind === kind;
      placed.set(index, [
        ...(isContinued ? earlier.slice(0, -1) : earlier),
        { kind, event, value, line, isFuture: event > cursor.event },
      ]);
    }
  }
  return new Map([...placed].map(([index, own]) => [index, own.sort((a, b) => a.event - b.event)]));
}

/** A latecomer's handshake unfolds by itself while the cursor is in it, because Story names its messages. */
function listRows(rows: readonly Row[], unfolded: readonly string[], { cursor }: ChartSource): ListedRow[] {
  const counts = new Map<number, number>();
  const list = (row: Row, isPart: boolean): ListedRow[] => {
    const { event, parts, messages } = row;
    counts.set(event, (counts.get(event) ?? 0) + 1);
    const key = `${event} ${counts.get(event)}`;
    if (row.isSummary === true) return [{ ...row, key, fold: 'summary' }];
    if (parts.length === 0) return [{ ...row, key, fold: isPart ? 'part' : 'none' }];

    const isHandshake = messages[0]?.packet.type.endsWith('INFO') === true;
    const isUnderWay = isHandshake && event <= cursor.event && messages.some((each) => !isRead(each, cursor.event - 1));
    if (unfolded.includes(key) === isUnderWay) return [{ ...row, key, fold: 'folded' }];

    const inParts = new Set(parts.flatMap((part) => part.messages));
    return [
      { ...row, key, fold: 'unfolded', messages: messages.filter((each) => !inParts.has(each)) },
      ...parts.flatMap((part) => list(part, true)),
    ];
  };
  return rows.flatMap((row) => list(row, false));
}

function clipRows(rows: readonly ListedRow[], current: number): ListedRow[] {
  const [first, last] = [Math.max(0, current - ROWS_AROUND), current + ROWS_AROUND];
  const summarize = (row: ListedRow | undefined, count: number): ListedRow[] =>
    row === undefined ? [] : [{ ...makeRow('fact', row, FACT_TEXT.more(count)), key: row.key, fold: 'none' }];
  return [
    ...summarize(rows[first - 1], first),
    ...rows.slice(first, last),
    ...summarize(rows[last], rows.length - last),
  ];
}

function findCurrent(rows: readonly Row[], { cursor }: ChartSource): number {
  const reached = rows.findLastIndex(
    ({ kind, event, at }) => kind !== 'phase' && event <= cursor.event && at <= cursor.at,
  );
  const next = rows.findIndex(({ kind }, i) => i > reached && kind !== 'phase');
  const wait = rows[next];
  const isWaiting = wait?.kind === 'wait' && cursor.at > Math.max(wait.at - wait.durationUs, rows[reached]?.at ?? 0);
  return isWaiting ? next : reached;
}

export function arrowState(message: Message, seenUpTo: number, source: ChartSource): ArrowState {
  if (isLate(message, source)) return 'late';
  if (isRead(message, source.horizon.event)) return isRead(message, seenUpTo) ? 'received' : 'flying';

  const packet = source.inFlight(message.event);
  if (packet === undefined) return message.mishap === 'cut' ? 'blocked' : 'lost';
  if (packet.held === null) return 'flying';
  return packet.held === 'rule' ? 'held' : 'blocked';
}

/** An arrow that stands for several messages is received only once all of them are. */
function placeArrows(
  { messages }: Row,
  lineOf: ReadonlyMap<number, number>,
  seenUpTo: number,
  source: ChartSource,
): ChartArrow[] {
  const arrows = new Map<number, ChartArrow>();
  for (const message of messages) {
    const [from, to] = [lineOf.get(message.from), lineOf.get(message.to)];
    if (from === undefined || to === undefined || from === to) continue;

    const key = from * lineOf.size + to;
    const known = arrows.get(key);
    const state = arrowState(message, seenUpTo, source);

    // Votes are sent again and again, so one that's lost says little about the others.
    const isOutdone = message.packet.type === 'NOTIFICATION' ? known?.state === 'lost' : known?.state === 'received';
    if (known === undefined || (isOutdone && state !== known.state)) {
      arrows.set(key, { from, to, sent: message.event, state });
    }
  }
  return [...arrows.values()];
}

export function describeTrouble({ messages }: Pick<Row, 'messages'>, source: ChartSource): string {
  const { horizon, names } = source;
  // The barrier says it all, and an election has no room to repeat it with each vote.
  const isVote = messages[0]?.packet.type === 'NOTIFICATION';
  const unread = messages.filter((each) => !isRead(each, horizon.event) && !(isVote && each.mishap !== 'rule'));
  const fates = (['blocked', 'held', 'lost'] as const).flatMap((state) => {
    const nodes = distinct(
      unread.filter((each) => arrowState(each, horizon.event, source) === state).map(({ to }) => to),
    );
    return nodes.length === 0 ? [] : FATE_TEXT[state](nodes.sort((a, b) => a - b).map(names.node));
  });

  const isResent = messages.some(
    (each) => each.mishap === 'loss' && ['received', 'flying'].includes(arrowState(each, horizon.event, source)),
  );
  return [...fates, ...(isResent ? [FATE_TEXT.resent] : [])].join('; ');
}

/**
 * A bar begins at the message that caused it, or at its arrival if it was late, but only once the cursor has seen the
 * server act.
 */
function makeLineStates(
  exchange: Exchange,
  rows: readonly Row[],
  lines: readonly ChartLine[],
  source: ChartSource,
): (row: Row, index: number) => LineState[] {
  const { cursor, eventLog } = source;
  const startsOf = (type: 'logged' | 'delivered', carrier: RegExp): Map<number, number> => {
    const carriers = exchange.messages.filter(({ packet }) => carrier.test(packet.type));
    const ofLeader = type === 'logged' ? carriers[0] : notesOfType(exchange, 'committed')[0];
    const starts = new Map<number, number>();
    for (const { node, event } of notesOfType(exchange, type)) {
      const message = carriers.find(({ to }) => to === node);
      const cause =
        message === undefined ? ofLeader : carriers.find(({ packet }) => packet.type === message.packet.type);
      const isPrompt = cause !== undefined && (message === undefined || !isLate(message, source));
      const isInChart = message === undefined ? carriers.every(({ from }) => from === node) : isRead(message, event);
      if (event <= cursor.event && isInChart && !starts.has(node)) starts.set(node, isPrompt ? cause.event : event);
    }

    return starts;
  };

  const [logged, applied] = [startsOf('logged', /^(?:PROPOSAL|INFORM)/), startsOf('delivered', /^(?:COMMIT|INFORM)/)];

  const quorumIndex = rows.findIndex(({ kind }) => kind === 'quorum');

  return (row, index) => {
    const upTo = row.kind === 'wait' ? Math.max(row.event, (rows[index + 1]?.event ?? Infinity) - 1) : row.event;
    return lines.map(({ nodes }) => {
      const hasBegun = (starts: ReadonlyMap<number, number>): boolean =>
        nodes.every((node) => starts.has(node) && (starts.get(node) ?? 0) <= upTo);
      const event = shownEvent(row);
      if (
        nodes.every(
          (node) => node !== source.ensemble.outside?.node && roleAt(eventLog.processes, node, event) === 'down',
        )
      ) {
        return 'down';
      }

      if (hasBegun(applied) && index >= quorumIndex) return 'applied';
      return hasBegun(logged) ? 'logged' : 'up';
    });
  };
}

/** A wait or a heading shows the world as it was before its event. */
function shownEvent({ kind, event }: Row): number {
  return kind === 'wait' || kind === 'phase' ? event - 1 : event;
}

function findBarrier(lines: readonly ChartLine[], event: number, source: ChartSource): number {
  const isCut = cutsAt(source, event);
  const serversOf = (side: readonly ChartLine[]): number[] => {
    const servers = side.filter(({ role }) => role !== 'client');
    return (servers.length === 0 ? side : servers).flatMap(({ nodes }) => nodes.slice(0, 1));
  };
  return lines.findIndex(
    (_, i) => i > 0 && serversOf(lines.slice(0, i)).every((a) => serversOf(lines.slice(i)).every((b) => isCut(a, b))),
  );
}
