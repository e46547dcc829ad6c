/** Merges a finished takeover's or rejoin's rows, so that their number no longer depends on the size of the ensemble. */

import { MERGED_TEXT, VOTE_TEXT, winReason, type RowWords } from '../../text/sequence-rows.ts';
import type { Notification } from '../../zookeeper/zab/packet.ts';
import { serverStateAt } from '../facts/processes.ts';
import { groupByKey } from '../logs/collapse.ts';
import { isRead, type Message } from '../record/transcript.ts';
import { listWins, notesOfType, type ChartSource, type Exchange, type Moment } from './exchange.ts';
import { describeAlike, isHandshakeStep, isHello, isSyncHeader } from './handshake-rows.ts';
import { makeRow, type Batch, type Row } from './rows.ts';

/** Votes that are sent in these phases only answer the servers that haven't noticed the election's end. */
const DECIDED_PHASES: readonly Row['phase'][] = ['discovery', 'sync', 'after'];

const isVote = ({ packet }: Message): boolean => packet.type === 'NOTIFICATION';
const isVoteRow = ({ kind, messages }: Row): boolean => kind === 'message' && messages.some(isVote);

/** Gives each election one row for all of its votes, which says who won and why. */
export function mergeVotes(rows: readonly Row[], exchange: Exchange, source: ChartSource): Row[] {
  return splitElections(rows).flatMap((election) => {
    const own = election.filter(isVoteRow);
    const [first] = own;
    if (first === undefined) return election;

    const votes = own.flatMap((row) => row.messages);
    const count = own.reduce((sum, row) => sum + (row.voteCount ?? row.messages.length), 0);
    const { outcome, messages } = findOutcome(election, votes, exchange, source);
    const merged = makeRow('message', first, [VOTE_TEXT.count(count), outcome], { messages, isSummary: true });
    return election.flatMap((row) => (row === first ? merged : own.includes(row) ? [] : row));
  });
}

/**
 * Gives each step of the handshake one row, where its first message was. Each way to synchronize keeps a row of its
 * own.
 */
export function mergeHandshakes(rows: readonly Row[], exchange: Exchange, source: ChartSource): Row[] {
  const elections = splitElections(rows);
  const departures = new Set(notesOfType(exchange, 'left-role').map(({ event }) => event));

  return elections.flatMap((election) => {
    const sent = election.flatMap((row) => (row.kind === 'message' ? row.messages.filter(isHandshakeStep) : []));
    const steps = groupByKey(sent, nameStep);

    return election.flatMap((row) => {
      // The servers that gave up explain why an election failed. In the last one, they were only slow to join.
      if (row.kind === 'fact' && departures.has(row.event)) {
        return election === elections.at(-1) && sent.length > 0 ? [] : row;
      }
      if (row.kind !== 'message' || isVoteRow(row)) return row;

      const begun = steps.filter(([first]) => row.messages.includes(first));
      return begun
        .flatMap((step) => (isSyncHeader(step[0]) ? groupByKey(step, ({ packet }) => packet.type) : [step]))
        .map((messages) => {
          return makeRow('message', row, describeMerged(messages, source), { messages });
        });
    });
  });
}

function nameStep(message: Message): string {
  if (isHello(message)) return 'hello';
  return isSyncHeader(message) ? 'sync' : message.packet.type;
}

function describeMerged(messages: Readonly<Batch>, source: ChartSource): RowWords {
  const [name, detail] = describeAlike(messages, source);
  const isMixed = messages.some(({ packet }) => packet.type !== name);
  return [isMixed ? MERGED_TEXT.hellos : name, detail];
}

/** Each part has one election, or one wait for it, with the handshakes that followed. */
function splitElections(rows: readonly Row[]): Row[][] {
  const parts: Row[][] = [[]];
  for (const row of rows) {
    if (row.kind === 'phase' && !DECIDED_PHASES.includes(row.phase)) parts.push([]);
    parts.at(-1)?.push(row);
  }
  return parts;
}

/**
 * `messages` are the votes to draw: those that reached the winner, because only they are sure to have competed with its
 * own.
 */
function findOutcome(
  election: readonly Row[],
  votes: readonly Message[],
  exchange: Exchange,
  source: ChartSource,
): { readonly outcome: string; readonly messages: readonly Message[] } {
  const { names, ensemble, eventLog } = source;
  const [start, end] = [election[0]?.event ?? 0, election.at(-1)?.event ?? 0];
  const isOwn = ({ event }: Moment): boolean => start <= event && event <= end;
  const win = listWins(exchange, source).findLast(isOwn);
  const elected = win ?? notesOfType(exchange, 'elected').find(isOwn);
  if (elected === undefined) return { outcome: MERGED_TEXT.noWinner, messages: votes };

  const { leader } = elected.note;
  if (exchange.kind === 'rejoin') {
    return { outcome: VOTE_TEXT.learns(names.node(elected.node), names.server(leader)), messages: votes };
  }

  if (win === undefined) {
    return { outcome: MERGED_TEXT.settles(names.node(elected.node), names.server(leader)), messages: votes };
  }

  const { node } = win;
  const sent = votes.filter(({ from }) => from === node);

  // An answer from an earlier round may still be for the old leader. A candidate's vote for itself shows its log in any
  // round.
  const round = Math.max(...sent.map((vote) => castVote(vote)?.electionEpoch ?? 0));
  const isCounted = (message: Message): boolean => {
    const [vote, sender] = [castVote(message), ensemble.servers.find((server) => server.node === message.from)];
    return (
      vote !== null &&
      serverStateAt(eventLog.processes, message.from, message.event).membership !== 'observer' &&
      (vote.electionEpoch === round || vote.leader === sender?.sid)
    );
  };

  const received = votes.filter((vote) => vote.to === node && isRead(vote, end) && isCounted(vote));
  const known = [...sent.filter(isCounted), ...received].flatMap((vote) => castVote(vote) ?? []);
  const latest = new Map(known.map((vote) => [vote.leader, vote]));

  const winning = latest.get(leader);
  const rivals = [...latest.values()].filter((vote) => vote !== winning);
  const outcome = MERGED_TEXT.wins(names.node(node), winning === undefined ? null : winReason(winning, rivals));
  return { outcome, messages: received.length === 0 ? votes : received };
}

/** Returns null for an observer's question, and for the answer of a server that has a leader. */
function castVote({ packet }: Message): Notification | null {
  return packet.type === 'NOTIFICATION' && packet.state === 'LOOKING' && packet.leader >= 0 ? packet : null;
}
