/** Tells a read, a write, or an expiry, with the watches that it fires. */

import { epochOf } from '../../base/zxid.ts';
import { isServer, serverContextOf } from '../../ensemble/views.ts';
import { ACK_TEXT, FACT_TEXT, packetWords, QUORUM_TEXT, WAIT_TEXT, type RowWords } from '../../text/sequence-rows.ts';
import { REQUEST_TITLES, type WriteFate } from '../../text/sequence-titles.ts';
import { isWrite } from '../../zookeeper/server/protocol.ts';
import { allVoters } from '../../zookeeper/zab/quorum-config.ts';
import type { Txn } from '../../zookeeper/zab/txn.ts';
import { groupByKey } from '../logs/collapse.ts';
import { committedUpTo, isCommitted } from '../record/commits.ts';
import { isRead, type Message } from '../record/transcript.ts';
import { znodeChangesOf } from '../record/znode-changes.ts';
import { faultReason, ongoingWait, transitRows, withSilences } from './delays.ts';
import { notesOfType, type ChartSource, type Exchange, type Moment } from './exchange.ts';
import { expiryPrelude } from './expiry-rows.ts';
import { faultRows } from './fault-rows.ts';
import {
  batchMessages,
  distinct,
  LONG_US,
  makeRow,
  messageRow,
  sortRows,
  waitRow,
  type Account,
  type Batch,
  type Row,
} from './rows.ts';

interface Write extends Moment {
  readonly leader: number;
  readonly txn: Txn;
  readonly fate: WriteFate;
  /** Its quorum, or else what became of it. */
  readonly rows: readonly Row[];
}

/** With more acks than this, those on each side of the quorum share a row. */
const SEPARATE_ACKS_MAX = 4;

export function requestAccount(exchange: Exchange, source: ChartSource): Account {
  const { ensemble, names, horizon } = source;
  const { messages } = exchange;
  const write = findWrite(exchange, source);
  const expiry = expiryPrelude(exchange, source);
  const reply = messages.find(({ packet }) => packet.type === 'REPLY' || packet.type === 'CONNECTED');
  const clients = distinct(messages.flatMap(({ from, to }) => [from, to])).filter((node) => !isServer(ensemble, node));

  const hangUps = notesOfType(exchange, 'client-state').map((each) =>
    makeRow('fact', each, FACT_TEXT.noReply(names.node(each.node)), { nodes: [each.node] }),
  );
  const sent = sentRows(exchange, write, source);
  const own = sortRows([
    ...sent,
    ...transitRows(sent, source),
    ...diskRows(exchange, write, source),
    ...(write?.rows ?? []),
    ...hangUps,
  ]);

  const isAbandoned = hangUps.length > 0 || notesOfType(exchange, 'node-down').length > 0;
  const isOpen = write?.fate === 'open' || (messages[0]?.packet.type === 'OP' && reply === undefined && !isAbandoned);
  const faults = faultRows(source, exchange.event, (isOpen ? horizon : (own.at(-1) ?? exchange)).event, clients);
  const lacksQuorum = ({ event, kind }: Row): boolean =>
    write !== undefined && kind !== 'message' && event > write.event && event <= (write.rows[0]?.event ?? Infinity);
  const told = withSilences(
    [...own, ...faults],
    source,
    (next) => (lacksQuorum(next) ? { reason: WAIT_TEXT.quorum } : null),
    exchange.at,
  );

  const [reason, waiter] = write?.fate === 'open' ? [WAIT_TEXT.quorum, write.leader] : [WAIT_TEXT.reply, exchange.node];
  const waiting = isOpen ? ongoingWait(told, source, reason, [waiter]) : [];

  const rows = [
    ...sortRows([...watchRows(exchange, expiry?.rows[0] ?? exchange), ...(expiry?.rows ?? []), ...told]),
    ...waiting,
  ];

  const leader =
    write?.leader ??
    source.eventLog.processes.servers.findLast(({ role, event }) => role === 'leader' && event <= exchange.event)?.node;
  const cast = {
    rows,
    leader,
    principals: [exchange.node, ...messages.slice(0, expiry === null ? 1 : 0).map(({ to }) => to)],
  };
  if (expiry === null) return { ...cast, ...describeRequest(exchange, write, reply, source) };

  const isDone =
    notesOfType(exchange, 'local-session').length > 0 || write?.fate === 'committed' || write?.fate === 'kept';
  return {
    ...cast,
    title: REQUEST_TITLES.expiry(names.node(exchange.node), expiry.client, isDone),
    summary: expiry.summary,
  };
}

function findWrite(exchange: Exchange, { eventLog, names, horizon }: ChartSource): Write | undefined {
  const [proposal] = notesOfType(exchange, 'broadcast');
  if (proposal === undefined) return undefined;

  const {
    event,
    at,
    node: leader,
    note: { txn },
  } = proposal;

  const write = { event, at, leader, txn };
  const [commit] = notesOfType(exchange, 'committed');
  if (commit !== undefined) {
    return {
      ...write,
      fate: 'committed',
      rows: [makeRow('quorum', commit, QUORUM_TEXT.acks(commit.note.acks.map(names.server)), { nodes: [leader] })],
    };
  }

  const changes = eventLog.processes.servers.filter((each) => each.event <= horizon.event);
  const exit = changes.find((each) => each.node === leader && each.event > event);
  const successor = changes.find(({ epoch }) => epoch > epochOf(txn.zxid));
  const rows =
    exit === undefined ? [] : [makeRow('fact', exit, FACT_TEXT.stopsLeading(names.node(leader)), { nodes: [leader] })];
  if (successor === undefined || successor.event < event) {
    return { ...write, fate: exit === undefined ? 'open' : 'orphaned', rows };
  }

  const fate = isCommitted(committedUpTo(eventLog, successor.event), txn.zxid) ? 'kept' : 'dropped';
  const verdict = makeRow('fact', successor, FACT_TEXT[fate](names.node(successor.node)), { nodes: [successor.node] });
  return { ...write, fate, rows: sortRows([...rows, verdict]) };
}

function sentRows({ messages }: Exchange, write: Write | undefined, { names, horizon }: ChartSource): Row[] {
  const quorum = write?.rows.find(({ kind }) => kind === 'quorum');
  const isSpare = (ack: Message): boolean =>
    quorum !== undefined && !isRead(ack, Math.min(quorum.event, horizon.event));
  const isCrowded = messages.filter(({ packet }) => packet.type === 'PROPOSAL').length > SEPARATE_ACKS_MAX;
  const keyOf = (message: Message): string => {
    if (message.packet.type === 'ACK' && isCrowded) return `ACK ${isSpare(message)}`;
    return `${message.from} ${packetWords(message.packet).join()}`;
  };

  const describe = (batch: Batch): RowWords => {
    const [{ packet }] = batch;
    if (packet.type === 'ACK') {
      return [
        'ACK',
        ACK_TEXT.from(
          batch.map(({ from }) => names.node(from)),
          isSpare(batch[0]),
        ),
      ];
    }
    const deleted =
      packet.type === 'COMMIT' && write?.txn.body.type === 'closeSession' ? znodeChangesOf(write.txn) : [];
    return deleted.length === 0 ? packetWords(packet) : FACT_TEXT.deletes(deleted.map(({ path }) => path));
  };

  return batchMessages(messages, write?.rows ?? [], keyOf).map((batch) => messageRow(batch, describe(batch)));
}

/** A server's time runs from when it got the write, because it may queue behind another's fsync. */
function diskRows(exchange: Exchange, write: Write | undefined, source: ChartSource): Row[] {
  const slow = notesOfType(exchange, 'log-synced').flatMap((synced) => {
    const carrier = exchange.messages.find(
      ({ to, packet }) => to === synced.node && (packet.type === 'PROPOSAL' || write === undefined),
    );
    const received =
      carrier !== undefined && isRead(carrier, synced.event)
        ? { event: carrier.received, at: carrier.receivedAt }
        : undefined;

    const since = synced.node === write?.leader ? write : received;
    if (since === undefined || synced.at - since.at < LONG_US) return [];

    const hasRejoined = source.eventLog.processes.servers.some(
      ({ node, event }) => node === synced.node && event > since.event && event < synced.event,
    );
    return hasRejoined ? [] : { since, synced };
  });

  return groupByKey(slow, ({ synced }) => String(Math.floor(synced.at / LONG_US))).map((group) => {
    const [{ since, synced }] = group;
    const nodes = group.map((each) => each.synced.node).sort((a, b) => a - b);
    const wait = { listener: synced.node, peer: synced.node, sinceUs: since.at, untilUs: synced.at };
    return waitRow(since.at, synced, WAIT_TEXT.fsync(nodes.map(source.names.node), faultReason(source, wait)), nodes);
  });
}

const isProposalRead = (message: Message, event: number): boolean =>
  message.packet.type === 'PROPOSAL' && isRead(message, event);

/** `start` is where the rest of the chart begins. */
function watchRows({ watches }: Exchange, start: Moment): Row[] {
  const requests = distinct(watches.map(({ setBy }) => setBy)).sort((a, b) => a.event - b.event);
  return groupByKey(requests, ({ packet }) => packetWords(packet).join()).map((batch) =>
    messageRow(batch, FACT_TEXT.setsWatch(packetWords(batch[0].packet), start.at - batch[0].at)),
  );
}

function describeRequest(
  exchange: Exchange,
  write: Write | undefined,
  reply: Message | undefined,
  source: ChartSource,
): Pick<Account, 'title' | 'summary'> {
  const { names, ensemble, cursor, horizon } = source;
  const { messages, node, at } = exchange;
  const [first] = messages;
  const client = isServer(ensemble, node) ? null : names.node(node);
  const replyUs = reply !== undefined && isRead(reply, horizon.event) ? reply.receivedAt - at : null;

  if (write === undefined) {
    const operation = first?.packet.type === 'OP' ? first.packet.operation : null;
    const isLocal = reply !== undefined && messages.every(({ from, to }) => from === node || to === node);
    const what =
      first?.packet.type === 'CONNECT'
        ? 'connect'
        : REQUEST_TITLES.noun(operation?.op, operation === null || isWrite(operation));
    return REQUEST_TITLES.request({
      client: names.node(node),
      server: names.node(first?.to ?? null),
      what,
      isLocal,
      replyUs,
    });
  }

  const { leader, txn, fate, rows } = write;
  const acks = messages.filter((each) => each.packet.type === 'ACK' && isRead(each, cursor.event)).length;
  const hasOwnAck = notesOfType(exchange, 'log-synced').some(
    (each) => each.node === leader && each.event <= cursor.event,
  );

  // A server that gets the write from the next leader logs it too.
  const loggers = notesOfType(exchange, 'logged').filter(
    ({ node: server, event }) =>
      server === leader || messages.some((each) => each.to === server && isProposalRead(each, event)),
  );

  return REQUEST_TITLES.write({
    client,
    leader: names.node(leader),
    txn,
    fate,
    acks: acks + Number(hasOwnAck),
    voters: fate === 'open' ? allVoters(serverContextOf(ensemble, leader)).length : 0,
    watchers: distinct(messages.flatMap(({ packet, to }) => (packet.type === 'EVENT' ? names.node(to) : []))),
    loggers: distinct(loggers.map((each) => each.node))
      .sort((a, b) => a - b)
      .map(names.node),
    quorumUs: (rows[0]?.at ?? at) - at,
    replyUs,
  });
}
