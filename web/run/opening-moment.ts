/** The built-in scenarios that have a `begin` just before their subject. Those that 0.8 had opened at their start there. */
import { predates } from '../../src/base/version.ts';
import type { RunLink } from '../../src/scenario/link.ts';

const MOVED_OPENINGS: ReadonlySet<string> = new Set([
  'basics/access-control',
  'basics/client-moves',
  'basics/containers-and-ttl',
  'basics/members-change',
  'basics/multi',
  'basics/observer',
  'basics/persistent-watches',
  'basics/quotas',
  'basics/standalone',
  'earlier/read-only-mode',
  'failures/growing-by-hand',
  'failures/long-absence',
  'failures/one-way-partition',
  'failures/stale-sync',
  'failures/upgrade-without-snapshot',
  'services/barrier',
  'services/configuration',
  'services/group-membership',
  'services/kafka-tree',
  'services/leader-election',
  'services/local-sessions',
  'services/lock',
  'services/naming',
  'services/read-only-mode',
  'services/recipes',
  'services/replace-three-of-five',
  'services/rolling-upgrade',
  'sync/sync-01-forced-snapshot',
  'sync/sync-02-nothing-missing',
  'sync/sync-03-one-too-many',
  'sync/sync-04-the-difference',
  'sync/sync-05-from-the-log',
  'sync/sync-06-idle-leader',
  'sync/sync-06-log-turned-off',
  'sync/sync-07-log-too-long',
  'sync/sync-08-gap',
  'sync/sync-09-another-branch',
  'sync/sync-10-read-again',
  'sync/sync-17-across-epochs',
  'sync/sync-60-fresh-learner',
  'sync/sync-61-nothing-committed',
  'sync/sync-61-something-committed',
  'sync/sync-62-later-log-files',
  'sync/sync-62-one-log-file',
]);

/** The scenarios whose `begin` was earlier in 0.8, with its event for the default seed. */
const FORMER_BEGINS: ReadonlyMap<string, number> = new Map([['failures/power-loss-of-all', 444]]);

export const opensAtSubject = (id: string | null): boolean => id !== null && MOVED_OPENINGS.has(id);

/**
 * The event at which a link opens; null for the scenario's `begin`. A link that was copied during playback has a
 * version, but no event.
 */
export function linkedEvent({
  event,
  engine,
  scenario,
}: Pick<RunLink, 'event' | 'engine' | 'scenario'>): number | null {
  const isOld = predates(engine, '0.9.0');
  if (event !== null || !isOld || !('name' in scenario)) return event;
  return opensAtSubject(scenario.name) ? 0 : (FORMER_BEGINS.get(scenario.name) ?? null);
}
