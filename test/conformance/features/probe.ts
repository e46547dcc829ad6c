// Finds out what a release offers: its version, its operations, the keys of its four-letter words, and its
// AdminServer's commands.

import { join } from 'node:path';
import * as op from '../operations.ts';
import { freePorts } from '../reference.ts';
import type { Request } from '../request.ts';
import { SETUPS, type Role, type Setup } from '../setups.ts';
import { Stage } from '../stage.ts';
import type { Target } from '../target.ts';

/** Names or answers by topic, such as `word conf` or `admin ruok`. */
export type Features = Readonly<Record<string, readonly string[]>>;

/** Debian's 3.8.0 is missing, because its AdminServer doesn't start. */
export const PROBED_RELEASES: readonly string[] = ['3.4.14', '3.6.3', '3.9.4'];

export function featuresFile(release: string): string {
  return join(import.meta.dirname, `${release}.txt`);
}

export function featuresText(features: Features): string {
  return Object.entries(features)
    .map(([topic, names]) => `${topic}: ${names.join(' | ')}`.trimEnd() + '\n')
    .join('');
}

export function parseFeatures(text: string): Features {
  const lines = [...text.matchAll(/^([^:]+):(?: (.*))?$/gm)];
  return Object.fromEntries(lines.map(([, topic = '', names]) => [topic.trim(), names?.split(' | ') ?? []]));
}

const OPERATIONS: Readonly<Record<string, Request>> = {
  create: op.create('/a'),
  create2: op.create2('/b'),
  createContainer: op.createContainer('/c'),
  createTTL: op.createTtl('/d'),
  multi: op.multi(op.check('/a')),
  multiRead: op.multiRead(op.getData('/a')),
  getChildren2: op.getChildren2('/a'),
  getEphemerals: op.getEphemerals('/'),
  getAllChildrenNumber: op.getAllChildrenNumber('/a'),
  addWatch: op.addWatch('/a'),
  checkWatches: op.checkWatches('/a', op.ANY),
  removeWatches: op.removeWatches('/a', op.ANY),
  setWatches2: op.setWatches2(0n, {}),
  reconfig: op.reconfig({}),
  whoAmI: op.whoAmI(),
};

export async function probeFeatures(target: Target): Promise<Features> {
  const [port = 0] = await freePorts(1);
  const admin = { 'admin.enableServer': 'true', 'admin.serverAddress': '127.0.0.1', 'admin.serverPort': port };
  const alone = await on(
    target,
    { ...SETUPS.open, settings: { ...SETUPS.open.settings, ...admin } },
    async (stage) => ({
      version: [/version: ([\d.]+)-/.exec(await stage.ask('srvr'))?.[1] ?? ''],
      ...(await wordsOf(stage, 'alone', ['srvr', 'conf', 'envi', 'dirs', 'mntr'])),
      'word hash': [String((await stage.ask('hash')).length)],
      operations: await operationsOf(stage),
      ...(await adminOf(`http://127.0.0.1:${port}/commands`)),
    }),
  );

  const three = await on(target, SETUPS.three, async (stage) => ({
    ...(await wordsOf(stage, 'leader', ['srvr', 'conf', 'mntr'])),
    ...(await wordsOf(stage, 'follower', ['mntr'])),
  }));

  return { ...alone, ...three };
}

async function on(target: Target, setup: Setup, probe: (stage: Stage) => Promise<Features>): Promise<Features> {
  const running = await target.start(setup);
  try {
    return await probe(new Stage({ ...setup, isFresh: true }, running, 'alone'));
  } finally {
    await running.stop();
  }
}

async function wordsOf(stage: Stage, role: Role, words: readonly string[]): Promise<Features> {
  const found: Record<string, string[]> = {};
  for (const word of words) {
    const keys = (await stage.ask(word, role)).split('\n').map((line) => line.replace(/[=:\t].*/, ''));
    found[`word ${word}${role === 'alone' ? '' : ` at ${role}`}`] = stable(keys);
  }
  return found;
}

/**
 * Sorts keys, keeps only the `cnt_` key of each summary, and drops the metrics of single learners and paths, which
 * appear on first use.
 */
function stable(keys: readonly string[]): string[] {
  const isImplied = (key: string): boolean => {
    const count = key.replace(/^(zk_)?(avg|min|max|sum|p\d+)_/, '$1cnt_');
    return count !== key && keys.includes(count);
  };
  return keys.filter((key) => key !== '' && !isImplied(key) && !/_\d_|_per_namespace/.test(key)).toSorted();
}

/**
 * Each operation gets a connection of its own, because a server closes the connection after an operation that it
 * doesn't know.
 */
async function operationsOf(stage: Stage): Promise<string[]> {
  const answers: string[] = [];
  for (const [name, request] of Object.entries(OPERATIONS)) {
    const client = await stage.client(name);
    answers.push(`${name} ${(await client.call(request))?.err ?? 'closed'}`);
    client.drop();
  }
  return answers;
}

async function adminOf(url: string): Promise<Features> {
  const listing = await fetch(url).then(
    (response) => response.text(),
    () => '',
  );

  const names = [...listing.matchAll(/href="\/commands\/(\w+)"/g)].map(([, name = '']) => name).toSorted();
  const found: Record<string, string[]> = { 'admin commands': names };
  for (const name of names.length === 0 ? [] : [...names, 'nonsense']) {
    const response = await fetch(`${url}/${name}`);
    const text = await response.text();
    const fields = text.startsWith('{') ? (JSON.parse(text) as Record<string, unknown>) : {};

    // The properties of the JVM depend on the machine.
    const keys = name === 'system_properties' ? [] : stable(Object.keys(fields));
    found[`admin ${name}`] = [`status ${response.status}`, `error ${JSON.stringify(fields['error'])}`, ...keys];
  }

  return found;
}
