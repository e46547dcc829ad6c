/** Records how the servers compared votes, and the events that make a server's earlier comparisons obsolete. */

import { notesOf, type EventNote } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { findServer, nodeOfSid } from '../../ensemble/views.ts';
import type { Vote } from '../../zookeeper/zab/vote.ts';

export interface VoteEvent {
  readonly event: number;
  readonly at: number;
  readonly node: number;
  readonly note: EventNote;
  /** The ID of a compared vote's candidate that had left that vote's epoch behind by then; null if neither had. */
  readonly outdated: number | null;
}

const VOTE_NOTES = new Set<EventNote['type']>([
  'election-started',
  'round-adopted',
  'vote-adopted',
  'vote-kept',
  'left-role',
  'node-down',
]);

export function recordVotes(votes: VoteEvent[], ensemble: Ensemble): void {
  const { record } = ensemble.world;
  for (const note of notesOf(record)) {
    if (!VOTE_NOTES.has(note.type)) continue;

    const compared = note.type === 'vote-adopted' || note.type === 'vote-kept' ? [note.mine, note.theirs] : [];
    const outdated = compared.find((vote) => isOldVote(ensemble, vote))?.leader ?? null;
    votes.push({ event: record.id, at: record.at, node: record.node, note, outdated });
  }
}

/** A new connection can bring such a vote. */
function isOldVote(ensemble: Ensemble, { leader, peerEpoch }: Vote): boolean {
  const candidate = findServer(ensemble, nodeOfSid(ensemble, leader));
  return candidate !== undefined && peek(ensemble.world.parts, candidate.refs.peer).currentEpoch > peerEpoch;
}
