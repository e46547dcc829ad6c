/** Finds the text that a stored link means, because a link holds only a built-in scenario's name. */

import { predates } from '../../base/version.ts';

/**
 * A link to `name` from before the version `replacedIn` means `file` in scenarios/earlier. The version is null if no
 * scenario has that name today.
 */
const EARLIER_TEXTS: readonly (readonly [name: string, replacedIn: string | null, file: string])[] = [
  ['lessons/04-who-gets-the-crown', '0.5.0', '04-who-gets-the-crown'],
  ['experiments/distance', '0.5.0', 'distance-experiment'],
  ['experiments/ensemble-size', '0.5.0', 'ensemble-size-experiment'],
  ['experiments/failover', '0.5.0', 'failover-experiment'],
  ['experiments/large-snapshot', '0.5.0', 'large-snapshot-experiment'],
  ['experiments/noisy-tenant', '0.5.0', 'noisy-tenant-experiment'],
  ['experiments/observers', '0.5.0', 'observers-experiment'],
  ['experiments/rolling-restart', '0.5.0', 'rolling-restart-experiment'],
  ['experiments/session-timeout', '0.5.0', 'session-timeout-experiment'],
  ['experiments/slow-disks', '0.5.0', 'slow-disks-experiment'],
  ['experiments/three-sites', '0.5.0', 'three-sites-experiment'],
  ['lessons/08-bob-in-the-rain', '0.7.0', '08-bob-in-the-rain'],
  ['basics/live-ensemble', '0.10.0', 'live-ensemble-simple-timing'],
  ['apps/configuration', '0.11.0', 'configuration'],
  ['apps/service-registry', '0.11.0', 'service-registry'],
  ['bugs/epoch-by-old-voters', '0.11.0', 'epoch-by-old-voters'],
  ['bugs/trunc-snapshot-not-fsynced', '0.11.0', 'trunc-snapshot-not-fsynced'],
  ['services/read-only-mode', '0.11.0', 'read-only-mode'],
  ['basics/best-log-wins', '0.12.0', 'best-log-wins'],
  ['lessons/11-the-table-by-the-window', '0.13.0', '11-the-table-by-the-window'],
  ['lessons/an-epoch-nobody-led', '0.13.0', 'an-epoch-nobody-led'],
  ['bugs/zookeeper-3231', '0.14.0', 'zookeeper-3231'],
  ['pitfalls/leading-until-disconnected', '0.16.0', 'leading-until-disconnected'],
  ['pitfalls/no-read-after-reconnect', '0.16.0', 'no-read-after-reconnect'],
  ['pitfalls/wiping-a-voter', '0.16.0', 'wiping-a-voter'],
  ['lessons/02-path-of-a-write', null, '02-path-of-a-write'],
  ['lessons/03-four-servers', null, '03-four-servers'],
  ['lessons/04-who-wins-an-election', null, '04-who-wins-an-election'],
  ['lessons/05-two-who-think-they-lead', null, '05-two-who-think-they-lead'],
  ['lessons/06-half-done-write', null, '06-half-done-write'],
  ['lessons/07-coming-back', null, '07-coming-back'],
  ['lessons/08-on-disk', null, '08-on-disk'],
  ['lessons/09-my-friend-has-seen-it', null, '09-my-friend-has-seen-it'],
  ['lessons/10-am-i-still-alive', null, '10-am-i-still-alive'],
  ['lessons/11-nodes-that-go-with-their-owner', null, '11-nodes-that-go-with-their-owner'],
  ['lessons/12-a-watch-rings-once', null, '12-a-watch-rings-once'],
  ['lessons/13-a-lock-a-herd-a-long-pause', null, '13-a-lock-a-herd-a-long-pause'],
  ['lessons/14-growing-and-shrinking', null, '14-growing-and-shrinking'],
  ['lessons/15-take-it-apart', null, '15-take-it-apart'],
  ['lessons/first-five-minutes', null, 'first-five-minutes'],
];

export function resolveLinkedName(id: string, version: string | null): string {
  const [, , file] =
    EARLIER_TEXTS.find(([name, replacedIn]) => name === id && (replacedIn === null || predates(version, replacedIn))) ??
    [];
  return file === undefined ? id : `earlier/${file}`;
}
