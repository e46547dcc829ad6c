/**
 * The mistakes that `bench applications` hunts for. The planted ones were written after the hunt, so don't tune the
 * hunt on them.
 */

import { assert } from '../../base/assert.ts';
import { HELPERS_SOURCE } from '../../library/sandbox/package-files.ts';
import { withAddedFile } from '../../scenario/programs/embed.ts';
import { withOption } from '../../scenario/programs/options.ts';
import { readBuiltInScenario } from '../io/scenario-input.ts';

/** Each built-in application, with the option that guards against its classic mistake. */
const SAFEGUARDS = {
  'master-failover': 'fencing',
  'service-registry': 'checkOwner',
  configuration: 'compareZxids',
  'shard-assignment': 'checkAtTakeover',
  lock: 'findOwnZnode',
} as const;

/** Each replaces the first occurrence of some code. None of them shows without a fault. */
const PLANTED: readonly (readonly [app: keyof typeof SAFEGUARDS, right: string, wrong: string])[] = [
  [
    'master-failover',
    'stat?.ephemeralOwner === zk.session',
    "stat && (await zk.get(path).catch(ignore('NONODE')))?.text === zk.name",
  ],
  ['master-failover', '{ czxid: token }', '{ version: token }'],
  ['master-failover', 'newest = token;', 'if (edit !== undefined) newest = token;'],
  ['service-registry', "if (zk.state === 'CLOSED') zk.open();", "if (zk.state === 'CLOSED') return;"],
  ['service-registry', 'Promise.race([fired, zk.sessionEnd()])', 'fired'],
  ['configuration', "ignore('CONNECTIONLOSS', 'SESSIONEXPIRED')", "ignore('CONNECTIONLOSS')"],
  ['configuration', 'host.stat.mzxid !== password.stat.mzxid', 'host.stat.mzxid > password.stat.mzxid'],
  ['shard-assignment', "if (zk.state === 'CLOSED') zk.open();", ''],
  ['lock', 'zk.exists(ahead, watch));', "zk.exists(ahead, watch)); if (zk.state !== 'CLOSED') return name;"],
  ['lock', 'if ((await read(watcher)) === null) return;', 'await read(watcher);'],
];

export function correctApplications(): string[] {
  return Object.keys(SAFEGUARDS).map((app) => readBuiltInScenario(`apps/${app}`));
}

export function classicMistakes(): string[] {
  return Object.entries(SAFEGUARDS).map(([app, option]) =>
    withOption(readBuiltInScenario(`apps/${app}`), option, 'false'),
  );
}

export function plantedMistakes(): string[] {
  return PLANTED.map(([app, right, wrong]) => {
    // Some mistakes are in the helpers, so the application gets its own copy of them.
    const text = withAddedFile(
      readBuiltInScenario(`apps/${app}`).replaceAll("'zablab'", "'./session.ts'"),
      'session.ts',
      HELPERS_SOURCE,
    );
    assert(text.includes(right), () => `apps/${app} has the code ${right}`);
    return text.replace(right, wrong);
  });
}
