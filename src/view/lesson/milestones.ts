/**
 * The latest election, ack count, synchronization, and refused connection. Each has its event, so a lesson can keep
 * showing it.
 */

import { peek } from '../../base/parts.ts';
import { epochOf, zxidText } from '../../base/zxid.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { serverView } from '../../ensemble/views.ts';
import type { SyncMode } from '../../zookeeper/zab/note.ts';
import { voteBeats, type Vote } from '../../zookeeper/zab/vote.ts';
import { configsKnownToServer, quorumSize } from '../facts/membership.ts';
import { peerRoleOf } from '../facts/processes.ts';
import { filterHighlights, highlightsSinceLastCrash, type LessonHighlight } from '../record/highlights.ts';
import { findLoggedTxn, type LogHistory } from '../record/log-history.ts';
import { znodeChangesOf } from '../record/znode-changes.ts';
import { sessionOwner } from './client-activity.ts';

/** The fields of a vote, in the order in which they're compared. */
export const VOTE_FIELDS = ['epoch', 'zxid', 'id'] as const;
export type VoteField = (typeof VOTE_FIELDS)[number];

/** A server's first vote, which is for itself, and the candidate that it supports now. */
export interface ElectionCandidate extends Readonly<Record<VoteField, string>> {
  readonly name: string;
  readonly votesFor: string;
}

export interface LessonElection {
  /** The event at which the last candidate joined. */
  readonly event: number;
  readonly candidates: readonly ElectionCandidate[];
  /** Why the winner beat the runner-up; null until a server has switched its vote. */
  readonly decision: {
    readonly field: VoteField;
    readonly winner: ElectionCandidate;
    readonly loser: ElectionCandidate;
  } | null;
}

export interface AckCount {
  /** The event of the commit; null while the leader is still counting. */
  readonly committedAt: number | null;
  readonly zxid: string;
  readonly from: readonly string[];
  /** null if servers have weights or groups, because then no single number is enough. */
  readonly needed: number | null;
}

export interface LessonSync {
  readonly event: number;
  readonly mode: SyncMode;
  readonly leader: string;
}

export interface RefusedClient {
  readonly event: number;
  readonly client: string;
  readonly clientZxid: string;
  readonly serverZxid: string;
}

const nameOfSid = ({ servers }: Ensemble, sid: number): string =>
  servers.findLast((each) => each.sid === sid)?.name ?? String(sid);

/**
 * Returns null unless at least two servers took part. A lone server that joins a working leader isn't an election worth
 * drawing.
 */
export function latestElection(ensemble: Ensemble, highlights: readonly LessonHighlight[]): LessonElection | null {
  const event = filterHighlights(highlights, 'election-started').at(-1)?.event ?? 0;
  const previous = filterHighlights(highlights, 'established').findLast((each) => each.event < event)?.event ?? 0;
  const entrants = ensemble.servers.flatMap(
    ({ node, name, sid, refs }): { readonly vote: Vote; readonly candidate: ElectionCandidate }[] => {
      const start = filterHighlights(highlightsSinceLastCrash(highlights, node), 'election-started', node).at(-1);
      if (start === undefined || start.event < previous || start.note.vote.leader !== sid) return [];

      const { vote } = start.note;
      const votesFor = nameOfSid(ensemble, peek(ensemble.world.parts, refs.election).proposal.leader);
      return [
        {
          vote,
          candidate: { name, votesFor, epoch: String(vote.peerEpoch), zxid: zxidText(vote.zxid), id: String(sid) },
        },
      ];
    },
  );
  if (entrants.length < 2) return null;

  const candidates = entrants.map(({ candidate }) => candidate);
  const ranked = entrants.toSorted((a, b) => (voteBeats(a.vote, b.vote) ? -1 : 1)).map(({ candidate }) => candidate);
  const winner = ranked.find(({ name }) => ranked.some((other) => other.name !== name && other.votesFor === name));
  const loser = ranked.find(
    (each, i) => winner !== undefined && i > ranked.indexOf(winner) && each.votesFor === winner.name,
  );
  const field = VOTE_FIELDS.find((each) => winner?.[each] !== loser?.[each]);
  return {
    event,
    candidates,
    decision: winner === undefined || loser === undefined || field === undefined ? null : { field, winner, loser },
  };
}

/** Counts the acks for a leader's latest write to the user's znodes. */
export function ackCount(
  ensemble: Ensemble,
  highlights: readonly LessonHighlight[],
  logs: LogHistory,
  server: ServerHandle,
): AckCount | null {
  if (peerRoleOf(ensemble.world, server.node) !== 'leader') return null;

  const { currentEpoch } = serverView(ensemble, server.node);
  const { voters } = configsKnownToServer(ensemble, server).current.verifier;
  const count = (zxid: number, sids: readonly number[], committedAt: number | null): AckCount => ({
    committedAt,
    zxid: zxidText(zxid),
    from: sids.filter((sid) => voters.includes(sid)).map((sid) => nameOfSid(ensemble, sid)),
    needed: quorumSize(ensemble, server),
  });

  const open = peek(ensemble.world.parts, server.refs.leader).outstandingProposals.findLast(
    ({ txn }) => znodeChangesOf(txn).length > 0,
  );
  if (open !== undefined) return count(open.txn.zxid, open.acks, null);

  const done = filterHighlights(highlights, 'committed', server.node).findLast(({ note }) => {
    const txn = epochOf(note.zxid) === currentEpoch ? findLoggedTxn(logs, note.zxid) : null;
    return txn !== null && znodeChangesOf(txn).length > 0;
  });

  return done === undefined ? null : count(done.note.zxid, done.note.acks, done.event);
}

/** Returns null for an empty DIFF, which changes nothing. */
export function latestSync(
  ensemble: Ensemble,
  highlights: readonly LessonHighlight[],
  { node, sid }: ServerHandle,
): LessonSync | null {
  const plan = filterHighlights(highlightsSinceLastCrash(highlights, node), 'sync-plan').findLast(
    ({ note }) => note.sid === sid,
  );
  if (plan === undefined || (plan.note.mode === 'DIFF' && plan.note.proposals === 0)) return null;
  return { event: plan.event, mode: plan.note.mode, leader: ensemble.world.nodes[plan.node]?.name ?? '' };
}

export function latestRefusal(
  ensemble: Ensemble,
  highlights: readonly LessonHighlight[],
  { node }: ServerHandle,
): RefusedClient | null {
  const refusal = filterHighlights(highlights, 'connect-refused-newer-zxid', node).at(-1);
  const client = refusal === undefined ? undefined : sessionOwner(ensemble, refusal.note.session)?.client;
  if (refusal === undefined || client === undefined) return null;

  const { lastZxidSeen, lastProcessedZxid } = refusal.note;
  return { event: refusal.event, client, clientZxid: zxidText(lastZxidSeen), serverZxid: zxidText(lastProcessedZxid) };
}

/** A server that a prospective leader turned away for having a more recent history. */
export interface RefusedFollower {
  readonly event: number;
  readonly name: string;
}

export function latestRefusedFollower(
  { servers }: Ensemble,
  highlights: readonly LessonHighlight[],
  { node }: ServerHandle,
): RefusedFollower | null {
  const refusal = filterHighlights(highlights, 'follower-ahead', node).at(-1);
  const follower = servers.find(({ sid }) => sid === refusal?.note.sid);
  return refusal === undefined || follower === undefined ? null : { event: refusal.event, name: follower.name };
}
