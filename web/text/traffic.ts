/** Text of the traffic control, and of what clients are doing. */
import { formatCount, pluralize } from '../../src/base/english.ts';
import { timeSpanText } from '../../src/text/time.ts';
import type { ClientActivity } from '../../src/view/live/view-model.ts';
import type { MenuItemText } from './menus.ts';

export const TRAFFIC_TEXT = {
  title: 'Traffic',
  rate: 'Requests per second, from each client',
  off: 'Off',
  kind: 'What they do',
  kinds: { write: 'Write', read: 'Mostly read', lock: 'Take a lock' },
  clients: 'Clients',
  add: 'Add a client',
  remove: 'Remove a client',
  applies: 'Changes apply from now on and are added to the scenario.',
  restarts: 'Adding a client restarts this run, because it has no spare one.',
} as const;

/** The label of the traffic button, for the clients that are sending. */
export function trafficLabel(senders: readonly ClientActivity[]): string {
  if (senders.length === 0) return 'No traffic';
  if (senders.some(({ traffic }) => traffic?.totalRate === null)) return 'Full load';
  const total = Math.round(10 * senders.reduce((sum, { traffic }) => sum + (traffic?.totalRate ?? 0), 0)) / 10;
  return `${pluralize(total, senders.every(({ traffic }) => traffic?.kind === 'write' && traffic.rate === traffic.totalRate) ? 'write' : 'request')}/s`;
}

/** What a connected client is doing; null if it's idle. */
export function activityText({ traffic, latencyUs, waitingWrites, waitingReads }: ClientActivity): string | null {
  if (waitingWrites > 0) return `${pluralize(waitingWrites, 'write')} waiting`;
  if (waitingReads > 0) return `${pluralize(waitingReads, 'read')} waiting`;
  if (traffic === null || traffic.rate === 0) return null;

  const { totalRate } = traffic;
  const rate =
    totalRate === null ? 'busy' : `${totalRate < 1000 ? Number(totalRate.toFixed(3)) : formatCount(totalRate)}/s`;
  return latencyUs === null ? rate : `${rate} · ${timeSpanText(latencyUs)}`;
}

export const REQUEST_ACTIONS = {
  write: (command: string): MenuItemText => ({ label: 'Write', hint: `${command}, step by step` }),
  read: (command: string): MenuItemText => ({ label: 'Read', hint: command }),
  keepWriting: { label: 'Keep writing', hint: 'once a second' },
  stopWriting: { label: 'Stop writing', hint: 'ends its background traffic' },
  other: { label: 'Other request…', hint: 'in the console' },
  moreFaults: { label: 'More faults', hint: 'pause, expire, move' },
} as const;

export const clientHeading = (name: string, server: string | null): string =>
  server === null ? `${name}, not connected` : `${name}, connected to ${server}`;
