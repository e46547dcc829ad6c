/** Tells a takeover or a rejoin: its votes, its quorums, its waits, and each learner's handshake. */

import { peek } from '../../base/parts.ts';
import { findServer, nodeOfSid, serverAt } from '../../ensemble/views.ts';
import { describeLeaveReason } from '../../text/narration/left-role.ts';
import { FACT_TEXT, WAIT_TEXT } from '../../text/sequence-rows.ts';
import { JOIN_TITLES, LEADER_FAULTS } from '../../text/sequence-titles.ts';
import { roleAt } from '../facts/processes.ts';
import { groupByKey } from '../logs/collapse.ts';
import { isRead, type Message, type NotedEvent } from '../record/transcript.ts';
import { ongoingWait, transitRows, withSilences, type Pause } from './delays.ts';
import { listWins, notesOfType, type ChartSource, type Exchange, type Moment } from './exchange.ts';
import { faultRows } from './fault-rows.ts';
import { handshakeRows, isCrowded, isHello, isSyncHeader } from './handshake-rows.ts';
import { withPhases } from './phases.ts';
import { quorumRows } from './quorum-rows.ts';
import { distinct, foldRows, LONG_US, makeRow, sortRows, waitRow, type Account, type Batch, type Row } from './rows.ts';
import { voteRows } from './vote-rows.ts';

const TURNS: readonly NotedEvent['note']['type'][] = ['election-started', 'quorum-agrees', 'elected'];

export function joinAccount(exchange: Exchange, loops: readonly Row[], source: ChartSource): Account {
  const { eventLog, horizon, ensemble } = source;
  const end = findEnd(exchange, source);
  const until = end ?? horizon;
  const decision = standingDecision(exchange);
  const chosen = decision && findServer(ensemble, nodeOfSid(ensemble, decision.note.leader));
  const leader = notesOfType(exchange, 'established')[0]?.node ?? chosen?.node;

  const isToDead = (vote: Message): boolean =>
    !isRead(vote, horizon.event) && roleAt(eventLog.processes, vote.to, vote.event) === 'down';
  const votes = exchange.messages.filter(
    (each) => each.packet.type === 'NOTIFICATION' && each.event <= until.event && !isToDead(each),
  );
  const handshakes = groupByKey(
    exchange.messages.filter(({ packet }) => packet.type !== 'NOTIFICATION'),
    ({ link }) => String(link),
  );

  // In a crowd, the learners that the quorum didn't need would repeat every row.
  const isSelective = end !== undefined && isCrowded(exchange) && notesOfType(exchange, 'established').length > 0;
  const isLatecomer = (handshake: Readonly<Batch>): boolean =>
    isSelective
      ? !handshake.some((each) => each.packet.type === 'ACK' && isRead(each, until.event))
      : handshake[0].event > until.event;

  const messagesOf = (isLate: boolean): Message[] =>
    handshakes
      .filter((handshake) => isLatecomer(handshake) === isLate)
      .flat()
      .sort((a, b) => a.event - b.event);

  const refusals = refusalRows(exchange, source);
  const facts = [
    ...quorumRows(exchange, source),
    ...refusals,
    ...loops,
    ...departureRows(exchange, source),
    ...faultRows(source, exchange.event, until.event, []),
  ].filter(({ event }) => event <= until.event);

  const sent = [
    ...voteRows(exchange, votes, facts, source),
    ...handshakeRows(exchange, messagesOf(false), facts, source),
  ];

  // A vote that arrives after the election no longer matters.
  const decided = Math.min(until.event, decision?.event ?? Infinity);
  const matters = ({ packet, received }: Message): boolean => packet.type !== 'NOTIFICATION' || received <= decided;
  const awaited = sent.map((row) => ({ ...row, messages: row.messages.filter(matters) }));
  const arrivals = transitRows(awaited, source);
  const told = withSilences(
    [...facts, ...sent, ...arrivals],
    source,
    (next) => explainPause(exchange, next, source),
    exchange.at,
  );

  const late = sortRows([
    ...handshakeRows(exchange, messagesOf(true), [], source),
    ...refusals.filter(({ event }) => event > until.event),
  ]);

  const latecomers = foldLatecomers(late, handshakes.filter(isLatecomer), until, told.at(-1) ?? until, source);

  const phased = withPhases(sortRows([...told, ...latecomers]), exchange, until, source);
  const waiters = listWaiters(exchange, source);
  const isWaiting = end === undefined && waiters.length > 0;
  const rows = [...phased, ...(isWaiting ? ongoingWait(phased, source, describeWait(exchange, source), waiters) : [])];
  const cast = { rows, leader, principals: [exchange.node] };
  return exchange.kind === 'takeover'
    ? headTakeover(cast, exchange, end, source)
    : headRejoin(cast, exchange, end, source);
}

/** Returns the latest choice of a leader, unless a server that had chosen has started over since. */
function standingDecision(exchange: Exchange): NotedEvent<'elected'> | undefined {
  const last = notesOfType(exchange, 'elected').at(-1);
  const restart = notesOfType(exchange, 'election-started').findLast((each) => hadDecided(exchange, each));
  return (restart?.event ?? 0) > (last?.event ?? 0) ? undefined : last;
}

function hadDecided({ notes }: Exchange, { node, event }: Pick<NotedEvent, 'node' | 'event'>): boolean {
  return notes.some((each) => each.note.type === 'elected' && each.node === node && each.event < event);
}

/** Those that began before the takeover's end stand below `last`, its last row. */
function foldLatecomers(
  [first, ...rest]: readonly Row[],
  handshakes: readonly Readonly<Batch>[],
  end: Moment,
  last: Moment,
  { names, horizon }: ChartSource,
): Row[] {
  if (first === undefined || handshakes.length === 0) return [];

  const learners = distinct(handshakes.map(([{ from }]) => from));
  const releases = handshakes.flat().filter((each) => each.packet.type === 'UPTODATE' && isRead(each, horizon.event));
  const haveJoined = learners.every((node) => releases.some(({ to }) => to === node));
  const words = FACT_TEXT.latecomers(learners.map(names.node), haveJoined, first.at - end.at);

  const { event, at } = first.event > end.event ? first : last;
  return [{ ...foldRows([first, ...rest], words), event, at }];
}

/** Returns the running servers that have come as far as the election has. */
function listWaiters(exchange: Exchange, { horizon }: ChartSource): number[] {
  const turns = listTurns(exchange, horizon.event);
  return distinct(turns.filter(({ note }) => note.type === turns.at(-1)?.note.type).map(({ node }) => node));
}

/** Returns the running servers that haven't settled on a leader. */
function listLookers(exchange: Exchange, upTo: number): number[] {
  const latest = new Map(listTurns(exchange, upTo).map(({ node, note }) => [node, note.type]));
  return [...latest].flatMap(([node, type]) => (type === 'elected' ? [] : node));
}

/** A rejoin also ends if its server gives up, or if a takeover begins. */
function findEnd(exchange: Exchange, { eventLog, horizon }: ChartSource): Moment | undefined {
  const steps = eventLog.live.steps.filter(
    ({ event, sequence }) => sequence.topic === 'election' && event > exchange.event && event <= horizon.event,
  );
  if (exchange.kind === 'takeover') return steps.find(({ index, sequence }) => index === sequence.count);
  return (
    exchange.notes.find(({ note }) => ['serving', 'established', 'left-role', 'node-down'].includes(note.type)) ??
    steps[0]
  );
}

/** A learner that finds its leader's port closed sleeps before it tries again. */
function refusalRows(exchange: Exchange, { names, eventLog, ensemble }: ChartSource): Row[] {
  const hellos = exchange.messages.filter(isHello);
  const ends = [...hellos.map((each) => ({ ...each, node: each.from })), ...notesOfType(exchange, 'left-role')].sort(
    (a, b) => a.event - b.event,
  );
  const rows: Row[] = [];

  for (const end of ends) {
    const since = ends.findLast(({ node, event }) => node === end.node && event < end.event)?.event ?? 0;
    const refused = notesOfType(exchange, 'connect-refused').find(
      ({ node, event }) => node === end.node && event > since && event <= end.event,
    );
    if (refused === undefined || end.at - refused.at < LONG_US) continue;

    const leader = findServer(ensemble, nodeOfSid(ensemble, refused.note.leader));
    const isDown = leader !== undefined && roleAt(eventLog.processes, leader.node, refused.event) === 'down';
    const describe = 'packet' in end && !isDown ? WAIT_TEXT.notListening : WAIT_TEXT.unreachable;
    const row = waitRow(refused.at, end, describe(names.server(refused.note.leader)), [end.node]);
    const last = rows.at(-1);
    if (last?.detail === row.detail && row.at - last.at < LONG_US) {
      rows.splice(-1, 1, { ...last, nodes: [...last.nodes, end.node] });
    } else rows.push(row);
  }

  return rows;
}

/** The departures that begin a takeover need no rows. Later ones say why an attempt failed, or whom it was waiting for. */
function departureRows(exchange: Exchange, { names }: ChartSource): Row[] {
  const departures = notesOfType(exchange, 'left-role').filter(
    (each) => hadDecided(exchange, each) || each.at - exchange.at >= LONG_US,
  );

  return groupByKey(departures, ({ at, note }) => `${note.why} ${Math.floor(at / LONG_US)}`).map((group) => {
    const nodes = distinct(group.map(({ node }) => node)).sort((a, b) => a - b);
    return makeRow('fact', group[0], FACT_TEXT.givesUp(nodes.map(names.node), describeLeaveReason(group[0].note)), {
      nodes,
    });
  });
}

/** Returns the notes that say how far the election has come. What a process did ends with it. */
function listTurns(exchange: Exchange, upTo: number): NotedEvent[] {
  const exits = notesOfType(exchange, 'node-down').filter(({ event }) => event <= upTo);
  return exchange.notes.filter(
    ({ event, node, note }) =>
      event <= upTo && TURNS.includes(note.type) && !exits.some((exit) => exit.node === node && exit.event > event),
  );
}

function explainPause(exchange: Exchange, next: Row, { names, eventLog, ensemble }: ChartSource): Pause | null {
  if (ensemble.servers.every(({ node }) => roleAt(eventLog.processes, node, next.event - 1) === 'down')) {
    return { reason: WAIT_TEXT.allDown };
  }

  const last = listTurns(exchange, next.event - 1).at(-1);
  const turn = last?.note;
  if (turn?.type === 'election-started' || turn?.type === 'quorum-agrees') {
    return { reason: WAIT_TEXT.votes, waiters: listLookers(exchange, next.event - 1) };
  }

  const isConnected = exchange.messages.some(
    ({ event, packet }) => event < next.event && packet.type !== 'NOTIFICATION',
  );
  if (last === undefined || turn?.type !== 'elected' || (isConnected && next.kind !== 'fact')) return null;

  const leader = names.server(turn.leader);
  if (isConnected) return { reason: WAIT_TEXT.handshake(leader) };

  // Only the server that has decided is known to be waiting. The others may not even have noticed.
  const describe = names.node(last.node) === leader ? WAIT_TEXT.followers : WAIT_TEXT.unreachable;
  return { reason: describe(leader), waiters: [last.node] };
}

function describeWait(exchange: Exchange, { names, horizon, ensemble }: ChartSource): string {
  const last = listTurns(exchange, horizon.event).at(-1);
  if (last?.note.type === 'elected') return WAIT_TEXT.handshake(names.server(last.note.leader));
  if (last?.note.type !== 'quorum-agrees') return WAIT_TEXT.votes;

  // A vote that arrives during the final wait sends the server back to counting.
  const { stage } = peek(ensemble.world.parts, serverAt(ensemble, last.node).refs.election);
  return stage === 'looking' ? WAIT_TEXT.votes : WAIT_TEXT.finalize;
}

type Cast = Omit<Account, 'title' | 'summary'>;

function headTakeover(cast: Cast, exchange: Exchange, end: Moment | undefined, source: ChartSource): Account {
  const { eventLog, names } = source;
  const previous = eventLog.processes.servers.findLast(
    ({ role, event }) => role === 'leader' && event < exchange.event,
  );
  const old = previous === undefined ? null : names.node(previous.node);
  const action = eventLog.live.faults.actions.findLast(
    ({ event, isOnClients }) => !isOnClients && event <= exchange.event && event > (previous?.event ?? 0),
  );
  const verb = old !== null && action?.targets.includes(old) === true ? LEADER_FAULTS[action.verb] : undefined;
  const fault = verb === undefined || action === undefined ? null : { at: action.at, text: `${old} ${verb}` };

  const [departure] = notesOfType(exchange, 'left-role');
  const limit = departure?.event === exchange.event ? departure.note.limit?.name : undefined;
  const isLate = fault !== null && exchange.at - fault.at >= LONG_US;
  const leadIn = isLate
    ? [waitRow(fault.at, exchange, WAIT_TEXT.beforeElection(names.node(exchange.node), limit), [exchange.node])]
    : [];
  const account = {
    ...cast,
    rows: [...leadIn, ...cast.rows],
    principals: previous === undefined ? [] : [previous.node],
  };

  const winner = cast.leader === undefined ? null : names.node(cast.leader);
  if (end === undefined) {
    // The others may have settled on a server that hasn't won, or that has given up since.
    const win = listWins(exchange, source).findLast(({ node }) => node === cast.leader);
    if (win === undefined || roleAt(eventLog.processes, win.node, source.horizon.event) !== 'elected') {
      return { ...account, ...JOIN_TITLES.electing(null, fault?.text), leader: undefined, isUndecided: true };
    }
    return { ...account, ...JOIN_TITLES.electing(winner, fault?.text), titleAt: win.at, isUndecided: true };
  }

  if (winner === null || notesOfType(exchange, 'established').length === 0) {
    return { ...account, ...JOIN_TITLES.calledOff, titleAt: end.at };
  }

  const heading = JOIN_TITLES.takeover(winner, old, end.at - (fault ?? exchange).at, fault?.text);
  return { ...account, ...heading, titleAt: end.at };
}

function headRejoin(
  cast: Cast,
  exchange: Exchange,
  end: Moment | undefined,
  { names, eventLog }: ChartSource,
): Account {
  const learner = names.node(exchange.node);
  const header = exchange.messages.find(isSyncHeader);
  const sync = header && eventLog.live.syncs.findLast(({ link }) => link === header.link);
  const release = end === undefined ? exchange.messages.find(({ packet }) => packet.type === 'UPTODATE') : undefined;
  const serving = notesOfType(exchange, 'serving')[0] ?? release;
  const leader = cast.leader === undefined ? null : names.node(cast.leader);

  const tookUs = serving === undefined ? null : serving.at - exchange.at;
  return {
    ...cast,
    ...JOIN_TITLES.rejoin({ learner, leader, reason: sync?.reason, tookUs, isOver: end !== undefined }),
  };
}
