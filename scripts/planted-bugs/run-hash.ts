/** Hashes a hunt's run, which has no trace hash of its own. The build makes the kernel report each event here. */
import { notesOf } from '../../src/actions/note.ts';
import { hashString } from '../../src/base/hash.ts';
import { rollEvent } from '../../src/kernel/trace-hash.ts';
import type { EventRecord } from '../../src/kernel/world.ts';
import { CLIENT_RESULTS } from '../mutation-testing/client-results.ts';

const hash = { lo: 0, hi: 0 };

/** @public Only the edited kernel imports it. */
export function hashEvent(record: EventRecord): void {
  rollEvent(hash, record);
  if (record.notes.length === 0) return;
  // A trace hash leaves out the contents of packets, so it would miss a wrong reply.
  for (const note of notesOf(record)) if (CLIENT_RESULTS.has(note.type)) hash.lo ^= hashString(JSON.stringify(note));
}

export function resetRunHash(): void {
  hash.lo = 0;
  hash.hi = 0;
}

export function currentRunHash(): string {
  return `${hash.lo} ${hash.hi}`;
}
