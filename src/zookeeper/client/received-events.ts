/** The watch events that a client has received, for the condition `CLIENT received EVENT PATH`. */

import type { Table } from '../../base/table.ts';

/** Counts by event type and path, such as `NodeDeleted /lock`. The least recent comes first. */
export type ReceivedEvents = Table<number>;

const ENTRIES_MAX = 1000;

export function countReceivedEvent(received: ReceivedEvents, event: string, path: string): void {
  const key = `${event} ${path}`;
  const count = (received.get(key) ?? 0) + 1;
  received.delete(key);
  received.set(key, count);
  if (received.size > ENTRIES_MAX) received.delete(received.keys().next().value ?? '');
}
