/**
 * The state of leader election: who votes for whom, which votes each server has seen, and the comparisons that led
 * there.
 */

import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { makeNameLookup, type NameLookup } from '../../ensemble/names.ts';
import { processStatus, currentServers, serverContextOf } from '../../ensemble/views.ts';
import { membersOf } from '../../zookeeper/zab/quorum-config.ts';
import { mayLead } from '../../zookeeper/zab/quorum-verifier.ts';
import { voteBeats, type Vote } from '../../zookeeper/zab/vote.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import type { VoteEvent } from '../record/votes.ts';
import { isGrouped } from './sizes.ts';

export interface VoteViewModel {
  readonly candidate: string;
  readonly epoch: number;
  readonly zxid: string;
  readonly sid: number;
}

type VoteOverride = 'weight' | 'own-code' | 'bug';

export interface VoteComparison {
  readonly event: number;
  /** Node and name of the server that compared the votes. */
  readonly node: number;
  readonly server: string;
  readonly round: number;
  readonly mine: VoteViewModel;
  readonly theirs: VoteViewModel;
  readonly isAdopted: boolean;
  /** The first field that differs. */
  readonly field: 'epoch' | 'zxid' | 'sid';
  /** False if a bug or a candidate without weight gave another result than the order of the fields. */
  readonly isByOrder: boolean;
  /** What gave that other result. */
  readonly overriddenBy?: VoteOverride;
  /** The candidate that had left its vote's epoch behind by then; null if neither had. */
  readonly outdated: string | null;
  /** Whether the server is still looking and still holds the vote that came out of this comparison. */
  readonly isCurrent: boolean;
}

/** The votes that one looking server has counted in its round. */
export interface VoteTally {
  readonly node: number;
  readonly name: string;
  readonly round: number;
  readonly candidate: string;
  /** The candidate of each voter, by the voter's name; empty where servers are grouped. */
  readonly seen: Readonly<Record<string, string>>;
  /** How many of those votes are for its own candidate. */
  readonly agree: number;
  /** Whether it has seen a quorum and is waiting for a better vote. */
  readonly isFinalizing: boolean;
}

export interface ElectionViewModel {
  readonly ballots: readonly VoteTally[];
  /** Comparisons of different votes in each server's latest round, newest first. */
  readonly comparisons: readonly VoteComparison[];
}

export const NO_ELECTION: ElectionViewModel = { ballots: [], comparisons: [] };

const COMPARISONS_MAX = 30;
/** Limits the work per frame. Writes count toward this limit too, so an old election eventually isn't shown. */
const EVENTS_MAX = 3000;

export function voteViewModel({ leader, zxid, peerEpoch }: Vote, names: NameLookup): VoteViewModel {
  return { candidate: names.server(leader), epoch: peerEpoch, zxid: names.zxid(zxid), sid: leader };
}

export function electionViewModel(
  ensemble: Ensemble,
  votes: readonly VoteEvent[],
  hasOwnVoteOrder: boolean,
): ElectionViewModel {
  const { world } = ensemble;
  const names = makeNameLookup(ensemble);
  const servers = currentServers(ensemble);
  const ballots = servers.flatMap(({ node, name, refs }): VoteTally[] => {
    const { stage, proposal, recvset, logicalclock: round } = peek(world.parts, refs.election);
    if (
      processStatus(world, node) !== 'up' ||
      peek(world.parts, refs.peer).state !== 'LOOKING' ||
      stage === 'idle' ||
      proposal.leader < 0
    ) {
      return [];
    }

    const seen = isGrouped({ servers })
      ? {}
      : Object.fromEntries(recvset.map(({ sid, leader }) => [names.server(sid), names.server(leader)]));
    const agree = recvset.filter(({ leader }) => leader === proposal.leader).length;
    return [
      { node, name, round, candidate: names.server(proposal.leader), seen, agree, isFinalizing: stage !== 'looking' },
    ];
  });

  const comparisons = comparisonsUpTo(ensemble, votes, ballots, names).map((comparison) =>
    comparison.isByOrder
      ? comparison
      : { ...comparison, overriddenBy: findOverride(ensemble, comparison, hasOwnVoteOrder) },
  );

  return { ballots, comparisons };
}

function findOverride(
  ensemble: Ensemble,
  { node, isAdopted, theirs }: VoteComparison,
  hasOwnVoteOrder: boolean,
): VoteOverride {
  if (!isAdopted && !mayLead(membersOf(serverContextOf(ensemble, node)).verifier, theirs.sid)) return 'weight';
  return hasOwnVoteOrder ? 'own-code' : 'bug';
}

function comparisonsUpTo(
  ensemble: Ensemble,
  votes: readonly VoteEvent[],
  ballots: readonly VoteTally[],
  names: NameLookup,
): VoteComparison[] {
  const end = countUpToEvent(votes, ensemble.world.events);
  const comparisons: VoteComparison[] = [];
  /** Servers whose earlier comparisons belong to a past round, and servers whose vote has changed since. */
  const past = new Set<number>();
  const changed = new Set<number>();
  for (let i = end - 1; i >= Math.max(0, end - EVENTS_MAX) && comparisons.length < COMPARISONS_MAX; i--) {
    const { event, node, note, outdated = null } = votes[i] ?? {};
    if (event === undefined || node === undefined || note === undefined || past.has(node)) continue;
    if (
      note.type === 'election-started' ||
      note.type === 'round-adopted' ||
      note.type === 'left-role' ||
      note.type === 'node-down'
    ) {
      past.add(node);
    } else if (
      (note.type === 'vote-adopted' || note.type === 'vote-kept') &&
      note.mine.leader !== note.theirs.leader &&
      note.mine.leader >= 0
    ) {
      const { mine, theirs } = note;
      const isAdopted = note.type === 'vote-adopted';
      comparisons.push({
        event,
        node,
        server: names.node(node),
        round: theirs.electionEpoch,
        mine: voteViewModel(mine, names),
        theirs: voteViewModel(theirs, names),
        isAdopted,
        field: mine.peerEpoch !== theirs.peerEpoch ? 'epoch' : mine.zxid !== theirs.zxid ? 'zxid' : 'sid',
        isByOrder: voteBeats(theirs, mine) === isAdopted,
        outdated: outdated === null ? null : names.server(outdated),
        isCurrent: !changed.has(node) && ballots.some((ballot) => ballot.node === node),
      });
      if (isAdopted) changed.add(node);
    }
  }

  return comparisons;
}
