/** Keeps the former names and texts of built-in scenarios working. */

import { predates } from '../base/version.ts';

/**
 * Directory in `scenarios/` for the earlier texts of built-in lessons, experiments, applications, and bugs. Links and
 * commands of released versions refer to them by their former names, and must still open them.
 */
export const LEGACY_DIRECTORY = 'earlier';

/** Converts the former name of a lesson from the earlier course to its current name. Other names are unchanged. */
export function resolveLegacyName(id: string): string {
  return id.replace(/^lessons\//, `${LEGACY_DIRECTORY}/`);
}

const CHANGED_AFTER_0_4 =
  'distance ensemble-size failover large-snapshot noisy-tenant observers rolling-restart session-timeout slow-disks three-sites'.split(
    ' ',
  );

const CHANGED_AFTER_0_10 = [
  'apps/configuration',
  'apps/service-registry',
  'bugs/epoch-by-old-voters',
  'bugs/trunc-snapshot-not-fsynced',
  'services/read-only-mode',
];

const CHANGED_AFTER_0_12 = ['lessons/11-the-table-by-the-window', 'lessons/an-epoch-nobody-led'];

const CHANGED_AFTER_0_15 = [
  'pitfalls/leading-until-disconnected',
  'pitfalls/no-read-after-reconnect',
  'pitfalls/wiping-a-voter',
];

/**
 * Returns the name of the text that a link from this version meant. A built-in scenario whose run changes keeps its old
 * text.
 */
export function resolveLinkedName(id: string, version: string | null): string {
  if (CHANGED_AFTER_0_15.includes(id) && predates(version, '0.16.0')) return id.replace(/^\w+/, LEGACY_DIRECTORY);
  if (id === 'bugs/zookeeper-3231' && predates(version, '0.14.0')) return `${LEGACY_DIRECTORY}/zookeeper-3231`;
  if (CHANGED_AFTER_0_12.includes(id) && predates(version, '0.13.0')) return resolveLegacyName(id);
  if (id === 'basics/best-log-wins' && predates(version, '0.12.0')) return `${LEGACY_DIRECTORY}/best-log-wins`;
  if (CHANGED_AFTER_0_10.includes(id) && predates(version, '0.11.0')) return id.replace(/^\w+/, LEGACY_DIRECTORY);

  if (id === 'basics/live-ensemble' && predates(version, '0.10.0')) {
    return `${LEGACY_DIRECTORY}/live-ensemble-simple-timing`;
  }

  if (id === 'lessons/08-bob-in-the-rain' && predates(version, '0.7.0')) return resolveLegacyName(id);
  if (!predates(version, '0.5.0')) return id;
  if (id === 'lessons/04-who-gets-the-crown') return resolveLegacyName(id);

  const changed = CHANGED_AFTER_0_4.find((name) => id === `experiments/${name}`);
  return changed === undefined ? id : `${LEGACY_DIRECTORY}/${changed}-experiment`;
}

const REPLACED_SERVICES = ['configuration', 'group-membership', 'leader-election', 'lock', 'naming'].map(
  (name) => `services/${name}`,
);

/**
 * Whether menus leave a built-in scenario out, because a newer lesson or an application has replaced it. It still runs
 * by its name.
 */
export function isSuperseded(id: string): boolean {
  return id.startsWith(`${LEGACY_DIRECTORY}/`) || REPLACED_SERVICES.includes(id);
}
