/** The settings that `restart` shares with `ensemble`: as a script writes them, and as an action stores them. */

import * as z from 'zod/mini';
import { formatDuration } from '../base/duration.ts';
import type { ServerSettings } from '../ensemble/server-settings.ts';
import { DURATION_SHAPE, integerShape, optionalField, type ParsedValue } from './value-shape.ts';

export const SETTING_SHAPES = {
  tickTime: optionalField(DURATION_SHAPE, 'Length of a tick.'),
  initLimit: optionalField(integerShape(1, 10_000), 'Ticks allowed for a follower to connect and synchronize.'),
  syncLimit: optionalField(integerShape(1, 10_000), 'Ticks of silence before a leader and a follower disconnect.'),
  minSessionTimeout: optionalField(DURATION_SHAPE, 'Shortest session timeout that the server grants.'),
  maxSessionTimeout: optionalField(DURATION_SHAPE, 'Longest session timeout that the server grants.'),
  'jute.maxbuffer': optionalField(
    { ...integerShape(1024, 1_000_000_000), unitBytes: 1 },
    'Longest request in bytes. Clients keep their own limit.',
  ),
  maxClientCnxns: optionalField(
    integerShape(0, 1_000_000),
    'Maximum number of connections from one address. 0 means no limit.',
  ),
  snapCount: optionalField(integerShape(2, 100_000_000), 'Transactions between snapshots.'),
  snapRetainCount: optionalField(integerShape(3, 1_000_000), 'Number of snapshots that a purge keeps.'),
  purgeInterval: optionalField(DURATION_SHAPE, 'How often old snapshots and logs are deleted.'),
  'autopurge.snapRetainCount': optionalField(
    { is: 'setting', name: 'autopurge.snapRetainCount' },
    'The same as `snapRetainCount`.',
  ),
  'autopurge.purgeInterval': optionalField(
    { is: 'setting', name: 'autopurge.purgeInterval' },
    'The same as `purgeInterval`. A plain number means hours.',
  ),
  'snapshot.trust.empty': optionalField(
    { is: 'setting', name: 'snapshot.trust.empty' },
    'Lets the server start from a log that has no snapshot, as data from 3.4 may require.',
  ),
};

type WrittenSettings = ParsedValue<{ is: 'map'; fields: typeof SETTING_SHAPES }>;

const atLeast = (min: number) => z.exactOptional(z.int().check(z.minimum(min)));

export const SETTING_FIELDS = {
  tickTimeMs: atLeast(1),
  initLimit: atLeast(1),
  syncLimit: atLeast(1),
  minSessionTimeoutMs: atLeast(0),
  maxSessionTimeoutMs: atLeast(0),
  juteMaxBuffer: atLeast(1024),
  maxClientCnxns: atLeast(0),
  snapCount: atLeast(2),
  snapRetainCount: atLeast(3),
  purgeIntervalMs: atLeast(0),
  trustsEmptySnapshot: z.exactOptional(z.boolean()),
} satisfies Record<keyof ServerSettings, unknown>;

/** ZooKeeper's name wins over the short one. */
export function parseServerSettings(written: WrittenSettings): ServerSettings {
  const toMs = (us: number | undefined, min = 0) =>
    us === undefined ? undefined : Math.max(min, Math.floor(us / 1000));

  return pickServerSettings({
    ...written,
    tickTimeMs: toMs(written.tickTime, 1),
    minSessionTimeoutMs: toMs(written.minSessionTimeout),
    maxSessionTimeoutMs: toMs(written.maxSessionTimeout),
    juteMaxBuffer: written['jute.maxbuffer'],
    purgeIntervalMs: toMs(written.purgeInterval),
    ...written['autopurge.snapRetainCount']?.zoo,
    ...written['autopurge.purgeInterval']?.zoo,
    ...written['snapshot.trust.empty']?.zoo,
  });
}

/** Returns the settings that are present among an action's fields. */
export function pickServerSettings(fields: {
  readonly [K in keyof ServerSettings]?: ServerSettings[K] | undefined;
}): ServerSettings {
  return Object.fromEntries(
    Object.entries(fields).filter(([key, value]) => key in SETTING_FIELDS && value !== undefined),
  );
}

/** Returns the name and value of each setting, as a script would write them. */
export function listWrittenSettings(settings: ServerSettings): (readonly [string, string | number | boolean])[] {
  const toDuration = (ms: number | undefined) => (ms === undefined ? undefined : formatDuration(1000 * ms));
  const written = {
    tickTime: toDuration(settings.tickTimeMs),
    initLimit: settings.initLimit,
    syncLimit: settings.syncLimit,
    minSessionTimeout: toDuration(settings.minSessionTimeoutMs),
    maxSessionTimeout: toDuration(settings.maxSessionTimeoutMs),
    'jute.maxbuffer': settings.juteMaxBuffer,
    maxClientCnxns: settings.maxClientCnxns,
    snapCount: settings.snapCount,
    snapRetainCount: settings.snapRetainCount,
    purgeInterval: toDuration(settings.purgeIntervalMs),
    'snapshot.trust.empty': settings.trustsEmptySnapshot,
  };

  return Object.entries(written).flatMap(([name, value]) => (value === undefined ? [] : [[name, value] as const]));
}
