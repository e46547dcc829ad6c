/** Records how the servers compared votes, and the events that make a server's earlier comparisons obsolete. */

import { notesOf, type EventNote } from '../../actions/note.ts';
import type { EventRecord } from '../../kernel/world.ts';

export interface VoteEvent {
  readonly event: number;
  readonly at: number;
  readonly node: number;
  readonly note: EventNote;
}

const VOTE_NOTES = new Set<EventNote['type']>([
  'election-started',
  'round-adopted',
  'vote-adopted',
  'vote-kept',
  'left-role',
  'node-down',
]);

export function recordVotes(votes: VoteEvent[], record: EventRecord): void {
  for (const note of notesOf(record)) {
    if (VOTE_NOTES.has(note.type)) votes.push({ event: record.id, at: record.at, node: record.node, note });
  }
}
