/**
 * Draws one write or one election: its requests, its answers in order, and the answers that formed the quorum. Messages are found through the causes
 * of events, so messages of concurrent writes never mix in.
 */
import { kindOf } from '../../base/step.ts';
import { traceRowAt, type Trace, type TraceRow } from '../../ensemble/trace.ts';
import { CONTAINER_MANAGER, SESSION_TRACKER } from '../../zookeeper/server/thread-kinds.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { QuorumRound, QuorumRoundEvent, ElectionRound, ReceivedVote, WriteRound } from './quorum-rounds.ts';
import { findLoggedTxn, type LogHistory } from '../record/log-history.ts';
import { znodeChangesOf } from '../record/znode-changes.ts';
import type { RoleChange } from '../facts/processes.ts';
import { voteChanges } from '../stage/vote-cards.ts';
import { visitArrowsSince, arrowSentBy, type Arrow, type SpaceTimeDiagram } from './recorder.ts';

/**
 * way: message between the client and the leader.
 * ask: request for a vote or an acknowledgement.
 * counted: answer that is part of the quorum.
 * late: answer after the quorum.
 * commit: the leader's COMMIT to a server other than the client's.
 */
export type QuorumRoundArrowKind = 'way' | 'ask' | 'counted' | 'late' | 'commit';

export interface QuorumRoundArrow extends Arrow {
  readonly kind: QuorumRoundArrowKind;
  /** Whether the packet was lost before a node read it. */
  readonly isLost: boolean;
  /** Horizontal positions of the arrow's ends. An unread packet ends one position after its start. */
  readonly start: number;
  readonly end: number;
}

export interface QuorumRoundRow {
  readonly node: number;
  readonly part: 'client' | 'leader' | 'voter' | 'silent' | 'down' | 'observer';
}

/** A write's progress on one server: the horizontal positions at which it's on disk and at which it's applied; -1 for never. */
export interface RecordProgress {
  readonly node: number;
  readonly logged: number;
  readonly applied: number;
}

/** The vote that a server holds from a horizontal position on. */
export interface PlacedVote {
  readonly node: number;
  readonly place: number;
  /** Name of the server that it votes for. */
  readonly name: string;
  readonly isForCandidate: boolean;
}

export interface QuorumRoundViewModel {
  readonly agreement: QuorumRound;
  readonly rows: readonly QuorumRoundRow[];
  readonly passages: readonly QuorumRoundArrow[];
  /** Width of the diagram, in horizontal positions. */
  readonly length: number;
  readonly begins: number;
  /** Horizontal position at which the quorum was complete; -1 for never. */
  readonly quorum: number;
  /** Horizontal position at which the write or election took effect; -1 for never. */
  readonly settled: number;
  readonly records: readonly RecordProgress[];
  /** Votes of an election; empty for a write. */
  readonly cards: readonly PlacedVote[];
  /** Text that the write stores; '' for none. */
  readonly written: string;
  /**
   * Virtual microseconds to the quorum, and to the client's reply or the new leader's service; null for never. They count from the client's call, else
   * from the first event of the write or election.
   */
  readonly safeAfter: number | null;
  readonly confirmedAfter: number | null;
  /** Horizontal position of each drawn event, in event order. The cursor is drawn at the last event that has happened. */
  readonly places: readonly (readonly [event: number, place: number])[];
  /** Virtual time of each entry of `places`. */
  readonly times: readonly number[];
}

export interface QuorumRoundSource {
  readonly diagram: SpaceTimeDiagram;
  readonly trace: Trace;
  readonly logs: LogHistory;
  readonly agreementEvents: readonly QuorumRoundEvent[];
  readonly servers: readonly { readonly node: number; readonly sid: number; readonly name: string }[];
  /** Ids of the events that sent the packets now in flight. */
  readonly onWay: ReadonlySet<number>;
}

type UnplacedArrow = Omit<QuorumRoundArrow, 'start' | 'end' | 'isLost'>;

export function quorumRoundViewModel(source: QuorumRoundSource, agreement: QuorumRound): QuorumRoundViewModel {
  const found = agreement.kind === 'write' ? messagesOfWrite(source, agreement) : messagesOfElection(source, agreement);
  const settled = agreement.kind === 'election' && agreement.fate === 'established' ? agreement.ended : (agreement.quorum?.event ?? 0);
  const places = assignPositions(agreement, found, settled);
  const at = new Map(places);
  const passages = found.map((each): QuorumRoundArrow => {
    const start = at.get(each.sent) ?? 0;
    const isRead = each.received !== 0;
    return { ...each, isLost: !isRead && !source.onWay.has(each.sent), start, end: isRead ? (at.get(each.received) ?? start) : start + 1 };
  });
  const quorum = agreement.quorum === null ? -1 : (at.get(agreement.quorum.event) ?? -1) + 1;
  const settledAt = settled === 0 ? -1 : settled === agreement.quorum?.event ? quorum + 1 : (at.get(settled) ?? -1);
  const begins = at.get(agreement.event) ?? 0;
  return {
    agreement,
    rows: rowsOf(source, agreement, found),
    passages,
    length: Math.max(...places.map(([, place]) => place), ...passages.map(({ end }) => end), quorum + 1),
    begins,
    quorum,
    settled: settledAt,
    records: agreement.kind === 'write' ? recordsOf(passages, { node: agreement.node, logged: begins, applied: settledAt }) : [],
    cards: agreement.kind === 'election' ? placeVotes(source, agreement, places) : [],
    written: agreement.kind === 'write' ? writtenText(source.logs, agreement.zxid) : '',
    ...delaysOf(source, agreement, found),
    places,
    times: places.map(([event]) => traceRowAt(source.trace, event)?.at ?? 0),
  };
}

/**
 * Returns where each server logged and applied the write. A follower has logged it at its ack, and applied it after both its ack and the
 * COMMIT.
 */
function recordsOf(passages: readonly QuorumRoundArrow[], leaders: RecordProgress): RecordProgress[] {
  const acks = passages.filter(({ kind }) => kind === 'counted' || kind === 'late');
  const followers = acks.map(({ from, start }): RecordProgress => {
    const commit = passages.find(({ name, to, received }) => name === 'COMMIT' && to === from && received > 0);
    return { node: from, logged: start, applied: commit === undefined ? -1 : Math.max(start, commit.end) };
  });
  return [leaders, ...followers];
}

/**
 * Places each vote at the last drawn event before it, which is the message that changed the server's vote. A later vote replaces one at the
 * same position.
 */
function placeVotes(
  { agreementEvents, servers }: QuorumRoundSource,
  election: ElectionRound,
  places: QuorumRoundViewModel['places'],
): PlacedVote[] {
  const cards = new Map<string, PlacedVote>();
  for (const { event, node, leader } of voteChanges(agreementEvents, election)) {
    const place = places.findLast(([each]) => each <= event)?.[1] ?? places[0]?.[1] ?? 0;
    const name = servers.find(({ sid }) => sid === leader)?.name ?? '';
    cards.set(`${node} ${place}`, { node, place, name, isForCandidate: leader === election.sid });
  }
  return [...cards.values()];
}

function writtenText(logs: LogHistory, zxid: Zxid): string {
  const txn = findLoggedTxn(logs, zxid);
  const [change] = txn === null ? [] : znodeChangesOf(txn);
  return change?.text ?? '';
}

function delaysOf(
  { trace }: QuorumRoundSource,
  agreement: QuorumRound,
  found: readonly UnplacedArrow[],
): Pick<QuorumRoundViewModel, 'safeAfter' | 'confirmedAfter'> {
  const { event, quorum } = agreement;
  const way = found.filter(({ kind }) => kind === 'way');
  const begun = Math.min(event, way[0]?.sent ?? event);
  const since = (id: number): number => (traceRowAt(trace, id)?.at ?? 0) - (traceRowAt(trace, begun)?.at ?? 0);
  const reply = way.findLast(({ name, received }) => name === 'REPLY' && received > 0);
  const confirmed = agreement.kind === 'election' && agreement.fate === 'established' ? agreement.ended : reply?.received;
  return { safeAfter: quorum === null ? null : since(quorum.event), confirmedAfter: confirmed === undefined ? null : since(confirmed) };
}

// The messages of a write.

function messagesOfWrite(source: QuorumRoundSource, write: WriteRound): UnplacedArrow[] {
  const { diagram, trace } = source;
  const way = requestArrows(source, write.event);
  const client = way[0]?.from ?? -1;
  const asks: UnplacedArrow[] = [];
  const answers: UnplacedArrow[] = [];
  const open = new Set<number>();
  visitArrowsSince(diagram, write.event, (arrow) => {
    if (arrow.zxid !== write.zxid) return false;
    if (arrow.name === 'PROPOSAL' && traceRowAt(trace, arrow.sent)?.cause === write.event) {
      asks.push({ ...arrow, kind: 'ask' });
      open.add(arrow.to);
    } else if (arrow.name === 'ACK' && arrow.to === write.node && open.delete(arrow.from)) {
      const isCounted = write.quorum === null || (arrow.received > 0 && arrow.received <= write.quorum.event);
      answers.push({ ...arrow, kind: isCounted && arrow.received > 0 ? 'counted' : 'late' });
    }
    return answers.length >= write.voters.length - 1 && open.size === 0;
  });
  const back = write.quorum === null || client === -1 ? [] : replyArrows(source, write.quorum.event, client);
  const commits = write.quorum === null ? [] : commitsOf(source, write, write.quorum.event);
  return [...way, ...asks, ...answers, ...back, ...commits.filter(({ sent }) => back.every((each) => each.sent !== sent))];
}

function commitsOf({ diagram }: QuorumRoundSource, { node, zxid, voters }: WriteRound, quorum: number): UnplacedArrow[] {
  const commits: UnplacedArrow[] = [];
  let seen = 0;
  visitArrowsSince(diagram, quorum, (arrow) => {
    seen += 1;
    if (arrow.name === 'COMMIT' && arrow.zxid === zxid && arrow.from === node) commits.push({ ...arrow, kind: 'commit' });
    return commits.length >= voters.length - 1 || seen > REPLY_SEARCH_MAX;
  });
  return commits;
}

/** Leader threads that start writes without a client: they close expired sessions and delete empty containers. */
const CLIENTLESS_WRITE_THREADS: readonly number[] = [SESSION_TRACKER, CONTAINER_MANAGER];

/** Returns the messages from the client's call to the leader's proposal. */
function requestArrows({ diagram, trace, servers }: QuorumRoundSource, proposal: number): UnplacedArrow[] {
  const way: UnplacedArrow[] = [];
  for (const { id, node, thread } of causesBefore(trace, proposal)) {
    if (node === -1 || CLIENTLESS_WRITE_THREADS.includes(kindOf(thread))) return [];
    const arrow = arrowSentBy(diagram, id);
    if (arrow !== null && arrow.to !== node && arrow.received <= proposal) way.unshift({ ...arrow, kind: 'way' });
    if (servers.every((server) => server.node !== node)) return way;
  }
  return [];
}

/** Number of arrows searched after the commit for the reply to the client. */
const REPLY_SEARCH_MAX = 5000;

/** Returns the messages from the commit to the client's reply. */
function replyArrows({ diagram, trace }: QuorumRoundSource, commit: number, client: number): UnplacedArrow[] {
  let way: UnplacedArrow[] = [];
  let seen = 0;
  visitArrowsSince(diagram, commit, (arrow) => {
    seen += 1;
    if (arrow.to !== client) return seen > REPLY_SEARCH_MAX;
    const between: UnplacedArrow[] = [{ ...arrow, kind: 'way' }];
    for (const { id } of causesBefore(trace, arrow.sent)) {
      if (id === commit) way = between;
      if (id <= commit) break;
      const before = arrowSentBy(diagram, id);
      if (before !== null) between.unshift({ ...before, kind: 'way' });
    }
    return way.length > 0 || seen > REPLY_SEARCH_MAX;
  });
  return way;
}

function* causesBefore(trace: Trace, event: number): Generator<TraceRow> {
  for (let step = causeOf(trace, event); step !== null; step = causeOf(trace, step.id)) yield step;
}

function causeOf(trace: Trace, event: number): TraceRow | null {
  const cause = traceRowAt(trace, event)?.cause ?? 0;
  return cause === 0 ? null : traceRowAt(trace, cause);
}

// The messages of an election.

function messagesOfElection(source: QuorumRoundSource, election: ElectionRound): UnplacedArrow[] {
  const { event, node, sid, quorum, ended } = election;
  const votes = election.votes.filter((vote) => vote.sid !== sid).flatMap((vote) => voteArrow(source, election, vote) ?? []);
  const asks = new Map<number, Arrow>();
  visitArrowsSince(source.diagram, event, (arrow) => {
    if (ended !== 0 && arrow.sent > ended) return true;
    if (arrow.from !== node || arrow.name !== 'NOTIFICATION') return false;
    const vote = votes.find(({ from }) => from === arrow.to);
    // The voter answered the last notification that it read before it sent its vote.
    if (!asks.has(arrow.to) || (vote !== undefined && arrow.received > 0 && arrow.received < vote.sent)) asks.set(arrow.to, arrow);
    return false;
  });
  return [
    // A partition can delay a message until after the election. Such a message is drawn as unread.
    ...[...asks.values()].map((arrow): UnplacedArrow => ({
      ...arrow,
      received: ended !== 0 && arrow.received > ended ? 0 : arrow.received,
      kind: 'ask',
    })),
    ...votes.map((arrow): UnplacedArrow => ({ ...arrow, kind: quorum === null || arrow.received <= quorum.event ? 'counted' : 'late' })),
  ];
}

function voteArrow({ diagram, trace, servers }: QuorumRoundSource, { node }: ElectionRound, { sid, event }: ReceivedVote): Arrow | null {
  const voter = servers.find((server) => server.sid === sid)?.node;
  for (const step of causesBefore(trace, event)) {
    if (step.node === node) continue;
    const arrow = arrowSentBy(diagram, step.id);
    return arrow !== null && arrow.from === voter && arrow.to === node ? arrow : null;
  }
  return null;
}

// Horizontal positions reserved for the arrows of a broadcast to spread out.

const FAN_OUT_WIDTH = 3;

/** Spaces events by their order, not by their time. Consecutive requests share one position, so they fan out from it. */
function assignPositions(agreement: QuorumRound, found: readonly UnplacedArrow[], settled: number): (readonly [number, number])[] {
  const { event, quorum } = agreement;
  const requested = new Set(found.filter(({ kind }) => kind === 'ask' || kind === 'commit').map(({ sent }) => sent));
  const ends = found.flatMap(({ sent, received }) => (received === 0 ? [sent] : [sent, received]));
  const events = [...new Set([event, ...ends, ...(settled === 0 ? [] : [settled]), ...(quorum === null ? [] : [quorum.event])])];
  let place = -1;
  let isFan = false;
  return events
    .sort((a, b) => a - b)
    .map((each) => {
      const isRequested = requested.has(each) || each === event;
      // Leaves room for the requests to fan out; otherwise their arrows would overlap.
      if (!isRequested && isFan) place += FAN_OUT_WIDTH;
      else if (!isFan || !isRequested) place += 1;
      isFan = isRequested;
      const here = [each, place] as const;
      // Leaves room for the quorum line and for the event that the quorum settles.
      if (each === quorum?.event) place += 2;
      return here;
    });
}

// Rows

function rowsOf(
  { diagram, servers }: QuorumRoundSource,
  { node, event, voters }: QuorumRound,
  found: readonly UnplacedArrow[],
): QuorumRoundRow[] {
  const answers = found.filter(({ kind }) => kind === 'counted' || kind === 'late');
  const answered = answers.toSorted((a, b) => (a.received || Infinity) - (b.received || Infinity)).map(({ from }) => from);
  // Omits servers that are added later: they have no line at this event.
  const isKnown = (server: (typeof servers)[number]): boolean =>
    voters.includes(server.sid) || processStateAt(diagram, server.node, event) !== null;
  const isThere = (each: number): boolean => servers.some((server) => server.node === each);
  const clients = [...new Set(found.flatMap(({ from, to }) => [from, to]))].filter((each) => !isThere(each));
  const others = servers.filter((server) => server.node !== node && !answered.includes(server.node) && isKnown(server));
  const rest = others.map(({ node: each, sid }): QuorumRoundRow => {
    const isDown = (processStateAt(diagram, each, event) ?? 'down') === 'down';
    return { node: each, part: isDown ? 'down' : voters.includes(sid) ? 'silent' : 'observer' };
  });
  const order = ['silent', 'observer', 'down'];
  return [
    ...clients.map((each): QuorumRoundRow => ({ node: each, part: 'client' })),
    { node, part: 'leader' },
    ...answered.map((each): QuorumRoundRow => ({ node: each, part: 'voter' })),
    ...rest.sort((a, b) => order.indexOf(a.part) - order.indexOf(b.part) || a.node - b.node),
  ];
}

function processStateAt({ changes }: SpaceTimeDiagram, node: number, event: number): RoleChange['role'] | null {
  return changes.findLast((change) => change.node === node && change.event <= event)?.role ?? null;
}

/** Returns the index of the latest write or election that has begun by this event, or else 0; -1 if there are none at all. */
export function quorumRoundAt(agreements: readonly QuorumRound[], event: number): number {
  const next = agreements.findIndex((agreement) => agreement.event > event);
  return next === -1 ? agreements.length - 1 : Math.max(0, next - 1);
}
