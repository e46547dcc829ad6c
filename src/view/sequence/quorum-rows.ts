/** The three quorums of a takeover: of votes, of promises, and of synchronized servers. */

import { QUORUM_TEXT, WAIT_TEXT } from '../../text/sequence-rows.ts';
import { groupByKey } from '../logs/collapse.ts';
import { isRead, type Message, type NotedEvent } from '../record/transcript.ts';
import { notesOfType, type ChartSource, type Exchange, type Moment } from './exchange.ts';
import { makeRow, waitRow, type Row } from './rows.ts';

export function quorumRows(exchange: Exchange, source: ChartSource): Row[] {
  const { names } = source;
  const ofPromises = notesOfType(exchange, 'epoch-acked').flatMap((acked) => {
    const { quorum } = acked.note;
    return quorum === undefined
      ? []
      : makeRow('quorum', acked, QUORUM_TEXT.promised(quorum.map(names.server)), { nodes: [acked.node] });
  });

  const ofAcks = notesOfType(exchange, 'established').map((established) => {
    const acked = notesOfType(exchange, 'newleader-acked').findLast(
      ({ node, event }) => node === established.node && event <= established.event,
    );
    const members = acked?.note.have.map(names.server) ?? [names.node(established.node)];
    return makeRow('quorum', established, QUORUM_TEXT.synced(members), { nodes: [established.node] });
  });
  return [...voteQuorumRows(exchange, source), ...ofPromises, ...ofAcks];
}

/**
 * Every server notes its own quorum of votes, and the first speaks for all. A quorum that a better vote overturned gets
 * no row.
 */
function voteQuorumRows(exchange: Exchange, source: ChartSource): Row[] {
  const { names } = source;
  const agreed = groupByKey(
    notesOfType(exchange, 'quorum-agrees'),
    ({ note: { vote } }) => `${vote.leader} ${vote.electionEpoch}`,
  );
  const elections = notesOfType(exchange, 'elected');

  return agreed.flatMap((group) => {
    const [first] = group;
    const { vote, voters } = first.note;
    const words = QUORUM_TEXT.votes(voters.map(names.server), names.server(vote.leader));
    const elected = elections.find(
      ({ note }) => note.how === 'quorum' && note.leader === vote.leader && note.round === vote.electionEpoch,
    );
    const complete = findCompletion(exchange, first, elected, source);
    if (elected === undefined) {
      // A server can still count a quorum after the others have found a better vote.
      const isOverturned = group !== agreed.at(-1) || elections.some(({ note }) => note.round === vote.electionEpoch);
      return !isOverturned && complete !== undefined ? makeRow('quorum', complete, words) : [];
    }

    const waiting = group.filter(({ event }) => event <= elected.event);
    const since = waiting.findLast(({ node }) => node === elected.node) ?? first;
    const nodes = waiting.map(({ node }) => node);
    return [makeRow('quorum', complete ?? first, words), waitRow(since.at, elected, WAIT_TEXT.finalize, nodes)];
  });
}

/**
 * Returns when the quorum's last vote arrived, or left if nobody waited for it; undefined until then. A server counts
 * its own vote before it sends it.
 */
function findCompletion(
  { messages }: Exchange,
  agreed: NotedEvent<'quorum-agrees'>,
  elected: Moment | undefined,
  { horizon }: ChartSource,
): Moment | undefined {
  const { vote } = agreed.note;
  const isOwnVote = ({ from, packet }: Message): boolean =>
    from === agreed.node &&
    packet.type === 'NOTIFICATION' &&
    packet.leader === vote.leader &&
    packet.electionEpoch === vote.electionEpoch;

  const copies = messages.filter(isOwnVote);
  const upTo = (elected ?? horizon).event;
  if (copies.some(({ event }) => event < agreed.event)) return agreed;

  const arrived = copies.find((copy) => isRead(copy, upTo));
  if (arrived !== undefined) return { event: arrived.received, at: arrived.receivedAt };

  const sent = copies.findLast(({ event }) => event < upTo);
  return elected && sent && { event: sent.event + 1, at: sent.at };
}
