/** An election's votes as rows. Those that lead to the result stand alone, and the others fold. */

import { findServer, nodeOfSid } from '../../ensemble/views.ts';
import { VOTE_TEXT, voteWords } from '../../text/sequence-rows.ts';
import type { Notification } from '../../zookeeper/zab/packet.ts';
import { groupByKey } from '../logs/collapse.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import type { Message } from '../record/transcript.ts';
import { notesOfType, type ChartSource, type Exchange } from './exchange.ts';
import { batchMessages, distinct, foldRows, makeRow, messageRow, sortRows, type Batch, type Row } from './rows.ts';

interface Ballot {
  readonly row: Row;
  readonly vote: Notification;
  /** Whether its sender had already announced it. */
  readonly isRepeat: boolean;
}

/** Up to this many votes in a row never fold. */
const UNFOLDED_MAX = 3;
/** Nor do this many while nothing follows them, because the chart has the room. */
const UNDECIDED_MAX = 10;
/** If more servers than this vote for the winner, even their votes fold. */
const DECISIVE_MAX = 5;
/** Nobody would read more votes than this, and sorting them would slow playback. */
const LISTED_MAX = 2000;

export function voteRows(
  exchange: Exchange,
  votes: readonly Message[],
  dividers: readonly Row[],
  source: ChartSource,
): Row[] {
  const sorted = sortRows(dividers);
  if (votes.length > LISTED_MAX) {
    return groupByKey(votes, ({ event }) => String(countUpToEvent(sorted, event))).map((stretch) =>
      countVotes(stretch, source),
    );
  }

  const stretches = groupByKey(listBallots(votes, dividers, source), ({ row }) =>
    String(countUpToEvent(sorted, row.event)),
  );
  const quorums = notesOfType(exchange, 'quorum-agrees');

  return stretches.flatMap((ballots) => {
    const next = sorted[countUpToEvent(sorted, ballots[0].row.event)];
    const isUndecided = exchange.kind === 'takeover' && next === undefined;
    const hasRoom = ballots.length <= (isUndecided ? UNDECIDED_MAX : UNFOLDED_MAX);
    if (hasRoom && ballots.filter(({ isRepeat }) => isRepeat).length < 2) return ballots.map(({ row }) => row);

    const winner =
      next?.kind === 'quorum' ? quorums.findLast(({ event }) => event <= next.event)?.note.vote.leader : undefined;
    const decisive = ballots.filter(({ vote, isRepeat }) => !isRepeat && vote.leader === winner);
    if (decisive.length > DECISIVE_MAX) return foldBallots(ballots, exchange, source);

    const decisiveRows = decisive.map(({ row }) => row);
    const runs = groupByKey(ballots, (each) =>
      decisive.includes(each) ? null : String(countUpToEvent(decisiveRows, each.row.event)),
    );
    return runs.flatMap((run) => foldBallots(run, exchange, source));
  });
}

/** Its arrows are the votes to and from the last one's candidate. */
function countVotes(votes: Readonly<Batch>, { ensemble }: ChartSource): Row {
  const { packet } = votes.at(-1) ?? votes[0];
  const candidate =
    packet.type === 'NOTIFICATION' ? findServer(ensemble, nodeOfSid(ensemble, packet.leader)) : undefined;
  const messages = votes.filter(({ from, to }) => from === candidate?.node || to === candidate?.node);
  return makeRow(
    'message',
    votes[0],
    [VOTE_TEXT.count(votes.length), candidate === undefined ? '' : VOTE_TEXT.last(candidate.name)],
    {
      messages,
      voteCount: votes.length,
    },
  );
}

/**
 * Only an identical vote from the same process is a repeat, and only a process's own earlier vote is what it switches
 * from.
 */
function listBallots(votes: readonly Message[], dividers: readonly Row[], { names, eventLog }: ChartSource): Ballot[] {
  const exits = eventLog.processes.servers.filter(({ role }) => role === 'down');
  const processOf = ({ from, event }: Message): string =>
    `${from} ${exits.findLast((exit) => exit.node === from && exit.event < event)?.event}`;
  const keyOf = (message: Message): string => {
    const { packet: vote } = message;
    return vote.type === 'NOTIFICATION'
      ? [processOf(message), vote.leader, vote.peerEpoch, vote.zxid, vote.electionEpoch, vote.state].join()
      : '';
  };

  const latest = new Map<string, Notification>();
  const seen = new Set<string>();

  return batchMessages(votes, dividers, keyOf).flatMap((batch) => {
    const [{ packet: vote }] = batch;
    if (vote.type !== 'NOTIFICATION') return [];

    const isRepeat = seen.has(keyOf(batch[0]));
    const row = messageRow(batch, voteWords(vote, isRepeat ? vote : latest.get(processOf(batch[0])), names));
    seen.add(keyOf(batch[0]));
    if (!isRepeat) latest.set(processOf(batch[0]), vote);
    return { row, vote, isRepeat };
  });
}

function foldBallots(ballots: readonly [Ballot, ...Ballot[]], exchange: Exchange, source: ChartSource): Row[] {
  const [first, ...rest] = ballots;
  const count = ballots.reduce((sum, { row }) => sum + row.messages.length, 0);
  if (rest.length === 0 || count <= UNFOLDED_MAX) return ballots.map(({ row }) => row);

  return [
    foldRows(
      [first.row, ...rest.map(({ row }) => row)],
      [VOTE_TEXT.count(count), summarize(ballots, exchange, source)],
    ),
  ];
}

function summarize(ballots: readonly Ballot[], exchange: Exchange, { names }: ChartSource): string {
  const [joined] = exchange.kind === 'rejoin' ? notesOfType(exchange, 'elected') : [];
  if (joined !== undefined && ballots.some(({ vote }) => vote.state === 'LEADING')) {
    return VOTE_TEXT.learns(names.node(joined.node), names.server(joined.note.leader));
  }

  if (ballots.every(({ isRepeat }) => isRepeat)) return VOTE_TEXT.repeated;
  // A server that isn't looking only names its leader, which may be gone.
  const cast = ballots.filter(({ vote }) => vote.state === 'LOOKING');
  const candidates = distinct((cast.length > 0 ? cast : ballots).map(({ vote }) => vote.leader)).filter(
    (sid) => sid >= 0,
  );
  const summary = VOTE_TEXT.candidates(candidates.sort((a, b) => a - b).map(names.server));

  const namesOthers = ballots.some(({ vote }) => vote.leader >= 0 && !candidates.includes(vote.leader));
  return namesOthers ? VOTE_TEXT.withReplies(summary) : summary;
}
