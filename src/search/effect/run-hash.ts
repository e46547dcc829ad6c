/** Hashes a hunt's run, to tell whether a change made any difference to it. */

import { notesOf } from '../../actions/note.ts';
import { hashString, type Hash64 } from '../../base/hash.ts';
import { rollEvent } from '../../kernel/trace-hash.ts';
import type { EventRecord } from '../../kernel/world.ts';

/** Notes that report what a client's application gets to see. */
export const CLIENT_RESULTS: ReadonlySet<string> = new Set([
  'client-returned',
  'client-sequence-done',
  'client-event',
  'client-state',
]);

export function addToRunHash(hash: Hash64, record: EventRecord): void {
  rollEvent(hash, record);
  if (record.notes.length === 0) return;
  // A trace hash leaves out the contents of packets, so it would miss a wrong reply.
  for (const note of notesOf(record)) if (CLIENT_RESULTS.has(note.type)) hash.lo ^= hashString(JSON.stringify(note));
}

export function runHashText({ lo, hi }: Hash64): string {
  return `${lo} ${hi}`;
}
