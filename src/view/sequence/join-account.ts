/** Tells a takeover or a rejoin: its votes, its quorums, its waits, and each learner's handshake. */
import { describeLeaveReason } from '../../text/narration/left-role.ts';
import { FACT_TEXT, QUORUM_TEXT, WAIT_TEXT } from '../../text/sequence-rows.ts';
import { JOIN_TITLES, LEADER_FAULTS } from '../../text/sequence-titles.ts';
import { roleAt } from '../facts/processes.ts';
import { groupByKey } from '../logs/collapse.ts';
import { isRead, type Message, type NotedEvent } from '../record/transcript.ts';
import { faultRows, ongoingWait, transitRows, withSilences } from './delays.ts';
import { notesOfType, type ChartSource, type Exchange, type Moment } from './exchange.ts';
import { handshakeRows, isSyncHeader } from './handshake-rows.ts';
import { withPhases } from './phases.ts';
import { distinct, foldRows, LONG_US, makeRow, sortRows, waitRow, type Account, type Row } from './rows.ts';
import { voteRows } from './vote-rows.ts';

export function joinAccount(exchange: Exchange, source: ChartSource): Account {
  const { eventLog, horizon, names, ensemble } = source;
  const end = findEnd(exchange, source);
  const until = end ?? horizon;
  const decision = standingDecision(exchange);
  const sid = decision?.note.leader;
  const leader = notesOfType(exchange, 'established')[0]?.node ?? ensemble.servers.find((server) => server.sid === sid)?.node;

  const isToDead = (vote: Message): boolean => !isRead(vote, horizon.event) && roleAt(eventLog.processes, vote.to, vote.event) === 'down';
  const votes = exchange.messages.filter((each) => each.packet.type === 'NOTIFICATION' && each.event <= until.event && !isToDead(each));
  const handshakes = groupByKey(
    exchange.messages.filter(({ packet }) => packet.type !== 'NOTIFICATION'),
    ({ link }) => String(link),
  );
  const messagesOf = (isLate: boolean): Message[] =>
    handshakes
      .filter(([first]) => first.event > until.event === isLate)
      .flat()
      .sort((a, b) => a.event - b.event);

  const refusals = refusalRows(exchange, source);
  const facts = [
    ...quorumRows(exchange, source),
    ...refusals,
    ...departureRows(exchange, source),
    ...faultRows(source, exchange.event, until.event, []),
  ].filter(({ event }) => event <= until.event);
  const sent = [...voteRows(exchange, votes, facts, source), ...handshakeRows(messagesOf(false), facts, source)];
  // A vote that arrives after the election no longer matters.
  const decided = Math.min(until.event, decision?.event ?? Infinity);
  const matters = ({ packet, received }: Message): boolean => packet.type !== 'NOTIFICATION' || received <= decided;
  const awaited = sent.map((row) => ({ ...row, messages: row.messages.filter(matters) }));
  const arrivals = transitRows(awaited, source);
  const told = withSilences([...facts, ...sent, ...arrivals], source, (next) => explainPause(exchange, next, source), exchange.at);

  const late = sortRows([...handshakeRows(messagesOf(true), [], source), ...refusals.filter(({ event }) => event > until.event)]);
  const learners = handshakes.flatMap(([first]) => (first.event > until.event ? names.node(first.from) : []));
  const [firstLate, ...otherLate] = late;
  const latecomers =
    firstLate === undefined || learners.length === 0
      ? []
      : [foldRows([firstLate, ...otherLate], FACT_TEXT.latecomers(learners, firstLate.at - until.at))];

  const waiting = end === undefined ? ongoingWait(told, source, describeWait(exchange, source), listWaiters(exchange)) : [];
  const rows = withPhases([...sortRows([...told, ...latecomers]), ...waiting], exchange, until, source);
  const cast = { rows, leader, principals: [exchange.node] };
  return exchange.kind === 'takeover' ? headTakeover(cast, exchange, end, source) : headRejoin(cast, exchange, end, source);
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

/** Returns the servers that have come as far as the election has. */
function listWaiters(exchange: Exchange): number[] {
  const turn = lastTurn(exchange, Infinity);
  return turn === undefined ? [exchange.node] : distinct(notesOfType(exchange, turn.type).map(({ node }) => node));
}

/** A rejoin also ends if its server gives up, or if a takeover begins. */
function findEnd(exchange: Exchange, { eventLog, horizon }: ChartSource): Moment | undefined {
  const steps = eventLog.live.steps.filter(
    ({ event, sequence }) => sequence.topic === 'election' && event > exchange.event && event <= horizon.event,
  );
  if (exchange.kind === 'takeover') return steps.find(({ index, sequence }) => index === sequence.count);
  return exchange.notes.find(({ note }) => ['serving', 'established', 'left-role', 'node-down'].includes(note.type)) ?? steps[0];
}

/** Every server notes its own quorum of votes, and the winner's speaks for all. A quorum that a better vote overturned gets no row. */
function quorumRows(exchange: Exchange, { names }: ChartSource): Row[] {
  const agreed = groupByKey(notesOfType(exchange, 'quorum-agrees'), ({ note: { vote } }) => `${vote.leader} ${vote.electionEpoch}`);
  const elections = notesOfType(exchange, 'elected');
  const ofVotes = agreed.flatMap((group) => {
    const { vote } = group[0].note;
    const winner = names.server(vote.leader);
    const elected = elections.find(({ note }) => note.how === 'quorum' && note.leader === vote.leader && note.round === vote.electionEpoch);
    const first = group.find(({ node, at }) => names.node(node) === winner && at - group[0].at < LONG_US) ?? group[0];
    const row = makeRow('quorum', first, QUORUM_TEXT.votes(first.note.voters.map(names.server), winner));
    if (elected === undefined) return group === agreed.at(-1) ? row : [];

    const waiting = group.filter(({ event }) => event <= elected.event);
    const since = waiting.findLast(({ node }) => node === elected.node) ?? first;
    return [
      row,
      waitRow(
        since.at,
        elected,
        WAIT_TEXT.finalize,
        waiting.map(({ node }) => node),
      ),
    ];
  });

  const ofAcks = notesOfType(exchange, 'established').map((established) => {
    const acked = notesOfType(exchange, 'newleader-acked').findLast(
      ({ node, event }) => node === established.node && event <= established.event,
    );
    const members = acked?.note.have.map(names.server) ?? [names.node(established.node)];
    return makeRow('quorum', established, QUORUM_TEXT.synced(members), { nodes: [established.node] });
  });
  return [...ofVotes, ...ofAcks];
}

/** A learner that finds its leader's port closed sleeps before it tries again. */
function refusalRows(exchange: Exchange, { names, eventLog, ensemble }: ChartSource): Row[] {
  const hellos = exchange.messages.filter(({ packet }) => packet.type === 'FOLLOWERINFO' || packet.type === 'OBSERVERINFO');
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

    const leader = ensemble.servers.find(({ sid }) => sid === refused.note.leader);
    const isDown = leader !== undefined && roleAt(eventLog.processes, leader.node, refused.event) === 'down';
    const describe = 'packet' in end && !isDown ? WAIT_TEXT.notListening : WAIT_TEXT.unreachable;
    const row = waitRow(refused.at, end, describe(names.server(refused.note.leader)), [end.node]);
    const last = rows.at(-1);
    if (last?.detail === row.detail && row.at - last.at < LONG_US) rows.splice(-1, 1, { ...last, nodes: [...last.nodes, end.node] });
    else rows.push(row);
  }
  return rows;
}

/** The departures that begin a takeover need no rows. Later ones say why an attempt failed, or whom it was waiting for. */
function departureRows(exchange: Exchange, { names }: ChartSource): Row[] {
  const departures = notesOfType(exchange, 'left-role').filter((each) => hadDecided(exchange, each) || each.at - exchange.at >= LONG_US);

  return groupByKey(departures, ({ at, note }) => `${note.why} ${Math.floor(at / LONG_US)}`).map((group) => {
    const nodes = group.map(({ node }) => node).sort((a, b) => a - b);
    return makeRow('fact', group[0], FACT_TEXT.givesUp(nodes.map(names.node), describeLeaveReason(group[0].note)), { nodes });
  });
}

/** Returns the latest note that says how far the election has come. */
function lastTurn({ notes }: Exchange, upTo: number): NotedEvent['note'] | undefined {
  return notes.findLast(({ event, note }) => event <= upTo && ['election-started', 'quorum-agrees', 'elected'].includes(note.type))?.note;
}

function explainPause(exchange: Exchange, next: Row, { names }: ChartSource): string | null {
  const turn = lastTurn(exchange, next.event - 1);
  if (turn?.type === 'election-started' || turn?.type === 'quorum-agrees') return WAIT_TEXT.votes;

  const isConnected = exchange.messages.some(({ event, packet }) => event < next.event && packet.type !== 'NOTIFICATION');
  if (turn?.type !== 'elected' || (isConnected && next.kind !== 'fact')) return null;
  return (isConnected ? WAIT_TEXT.handshake : WAIT_TEXT.unreachable)(names.server(turn.leader));
}

function describeWait(exchange: Exchange, { names, horizon }: ChartSource): string {
  const last = lastTurn(exchange, horizon.event);
  if (last?.type === 'elected') return WAIT_TEXT.handshake(names.server(last.leader));
  return last?.type === 'quorum-agrees' ? WAIT_TEXT.finalize : WAIT_TEXT.votes;
}

type Cast = Omit<Account, 'title' | 'summary'>;

function headTakeover(cast: Cast, exchange: Exchange, end: Moment | undefined, { eventLog, names }: ChartSource): Account {
  const previous = eventLog.processes.servers.findLast(({ role, event }) => role === 'leader' && event < exchange.event);
  const old = previous === undefined ? null : names.node(previous.node);
  const action = eventLog.live.faults.actions.findLast(
    ({ event, isOnClients }) => !isOnClients && event <= exchange.event && event > (previous?.event ?? 0),
  );
  const verb = old !== null && action?.targets.includes(old) === true ? LEADER_FAULTS[action.verb] : undefined;
  const fault = verb === undefined || action === undefined ? null : { at: action.at, text: `${old} ${verb}` };

  const [departure] = notesOfType(exchange, 'left-role');
  const limit = departure?.event === exchange.event ? departure.note.limit?.name : undefined;
  const isNoticedLate = fault !== null && exchange.at - fault.at >= LONG_US;
  const unnoticed = isNoticedLate
    ? [waitRow(fault.at, exchange, WAIT_TEXT.unnoticed(names.node(exchange.node), limit), [exchange.node])]
    : [];
  const account = { ...cast, rows: [...unnoticed, ...cast.rows], principals: previous === undefined ? [] : [previous.node] };

  const winner = cast.leader === undefined ? null : names.node(cast.leader);
  if (end === undefined) return { ...account, ...JOIN_TITLES.electing(winner, fault?.text) };
  if (winner === null || notesOfType(exchange, 'established').length === 0) return { ...account, ...JOIN_TITLES.calledOff };
  return { ...account, ...JOIN_TITLES.takeover(winner, old, end.at - (fault ?? exchange).at, fault?.text) };
}

function headRejoin(cast: Cast, exchange: Exchange, end: Moment | undefined, { names, eventLog }: ChartSource): Account {
  const learner = names.node(exchange.node);
  const header = exchange.messages.find(isSyncHeader);
  const sync = header && eventLog.live.syncs.findLast(({ link }) => link === header.link);
  const release = end === undefined ? exchange.messages.find(({ packet }) => packet.type === 'UPTODATE') : undefined;
  const serving = notesOfType(exchange, 'serving')[0] ?? release;
  const leader = cast.leader === undefined ? null : names.node(cast.leader);

  const outcome = serving === undefined ? JOIN_TITLES.notServing(end !== undefined) : JOIN_TITLES.serves(serving.at - exchange.at);
  return { ...cast, ...JOIN_TITLES.rejoin(learner, leader, sync?.reason, outcome) };
}
