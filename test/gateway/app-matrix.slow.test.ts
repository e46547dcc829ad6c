// Tries an application's name in every place of every verb and condition, with `serve --app`, `zablab/gateway`, and
// `zablab/node`. It must work wherever a simulated client's does, or else say why not.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { ACTION_RECORDS, VERB_DEFINED_ACTION_TYPES, VERB_NAMES, VERB_OF_TYPE } from '../../src/actions/catalog.ts';
import { startEnsemble } from '../../src/gateway/library.ts';
import { takeOver } from '../../src/node/take-over.ts';
import { CONDITION_FORMS } from '../../src/scenario/condition.ts';
import { InputError } from '../../src/scenario/input-error.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { parseScriptLines } from '../../src/simulation/parse-line.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { clientOf } from '../real/clients/node-client.ts';
import { memoryTerminal, zablab, runInTerminal } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { sampleOf } from '../support/sample.ts';
import { tcpClient, type TcpClient } from '../support/tcp-client.ts';

const SELECTOR = 'type: REPLY, from: s1, to: s2, client: alice';
const EXAMPLES = new Map<string | undefined, string>([
  ...VERB_DEFINED_ACTION_TYPES.map((type) => [VERB_OF_TYPE.get(type), ACTION_RECORDS[type].example] as const),
  ...['drop', 'hold', 'release', 'deliver', 'duplicate'].map((verb) => [verb, `{ ${SELECTOR} }`] as const),
  ...Object.entries({
    delay: `{ ${SELECTOR}, by: 1ms }`,
    'lose-reply': 'alice',
    'lose-request': 'alice',
    isolate: 's1',
    stall: '{ server: s1, thread: SyncThread, for: 200ms, optional: true }',
    kill: 's1',
  }),
  ...Object.entries({
    pick: 's1, as: picked',
    wait: '1ms',
    say: 'hello',
    until: 'leader elected',
    check: 'leader elected',
  }),
]);
const OPERANDS: Readonly<Record<string, string>> = {
  SERVER: 's1',
  CLIENT: 'alice',
  N: '1',
  ZXID: '1.1',
  PATH: '/a',
  DATA: 'x',
  METRIC: 'znode_count',
  TYPE: 'REPLY',
  NOTE: 'outside-heard',
  THREAD: 'SyncThread',
  EFFECT: 'fsync',
};

/** Each form once for each alternative of its last choice. */
const CONDITIONS = CONDITION_FORMS.flatMap((form) => {
  const plain = form
    .replace(/, such as.*| ?\[.*?\]/g, '')
    .replace('SERVER|CLIENT', 'CLIENT')
    .replace(/\((\w+).*?\)/, '$1');
  const choice = plain.match(/\S+\|\S+/g)?.at(-1) ?? '';
  return choice
    .split('|')
    .map((each) => plain.replace(choice, each).replaceAll(/\b[A-Z]+\b/g, (word) => OPERANDS[word] ?? word));
});

const BASE_LINES = [
  ...VERB_NAMES.map((verb) => `{ ${verb}: ${EXAMPLES.get(verb)?.replace(/^s1, alice$/, '[s1, alice]')} }`),
  ...CONDITIONS.map((condition) => `{ check: "${condition}" }`),
  '{ alice: create /a }',
];

const LINES = BASE_LINES.flatMap((line) =>
  [...line.matchAll(/\b(?:s[123]|alice)\b/g)].map(
    ({ index, 0: name }) => `${line.slice(0, index)}w${line.slice(index + name.length)}`,
  ),
);

const simulated = openRun(parseScenario('name: x\nclients: [alice, w]\n', 'x')).ensemble;

async function errorOf(work: () => unknown): Promise<string | null> {
  try {
    await work();
    return null;
  } catch (error) {
    if (error instanceof InputError) return error.message;
    throw error;
  }
}

interface Host {
  /** Ends all faults and waits until w has a session on s1. */
  readonly prepare: () => Promise<void>;
  /** Returns the error message, or null. */
  readonly run: (line: string) => Promise<string | null>;
  readonly stop: () => Promise<void> | void;
}

const SCENARIO = 'name: x\nclients: [alice]\n';

function reconnecting(port: number, calm: () => Promise<unknown>): Host['prepare'] {
  let client: TcpClient | undefined;
  return async () => {
    client?.socket.destroy();
    await calm();
    client = await tcpClient(port);
    await client.handshake();
  };
}

async function withServe(record: string): Promise<Host> {
  const printed = { out: '', err: '' };
  const scenario = join(newFolder(), 'x.yaml');
  writeFileSync(scenario, SCENARIO);
  let interrupt = (): void => undefined;
  const terminal = memoryTerminal(printed, { interrupt: new Promise((resolve) => (interrupt = resolve)) });
  const ended = runInTerminal(
    ['serve', scenario, '--port', '0', '--control-port', '0', '--app', 'w', '--record', record],
    terminal,
  );

  await vi.waitFor(() => expect(printed.out).toContain('w connects to'), { timeout: 30_000 });
  const [, control = '', port] = /control (\S+)\)\nw connects to \S+?:(\d+)/.exec(printed.out) ?? [];
  const run: Host['run'] = async (body) => {
    const reply = (await (await fetch(`${control}/fault`, { method: 'POST', body })).json()) as { error?: string };
    return reply.error ?? null;
  };

  return {
    prepare: reconnecting(Number(port), () => run('calm: all')),
    run,
    stop: () => (interrupt(), ended.then(() => undefined)),
  };
}

async function withGateway(record: string): Promise<Host> {
  const ensemble = await startEnsemble({ scenario: SCENARIO, apps: ['w'], record });
  const port = Number(ensemble.apps['w']?.split(',')[0]?.split(':')[1]);
  return {
    prepare: reconnecting(port, () => ensemble.script('calm: all')),
    run: (line) => errorOf(() => (line.startsWith('{ check') ? ensemble.script(line) : ensemble.fault(line))),
    stop: ensemble.stop,
  };
}

function withNode(record: string): Promise<Host> {
  const sim = takeOver({ clients: ['alice'] });
  sim.program('w', () => clientOf('127.0.0.1:2181').raw.connect());
  const until = (condition: string): Promise<unknown> =>
    sim
      .until(condition, 1)
      .catch((error: Error) => (error.message.startsWith('timed out') ? null : Promise.reject(error)));
  return Promise.resolve({
    prepare: () => (sim.kill('w'), sim.fault('calm: all'), sim.until('w is connected')),
    run: (line) => errorOf(() => (line.startsWith('{ check') ? until(line.split('"')[1] ?? '') : sim.fault(line))),
    stop: () => (writeFileSync(record, sim.toScenario()), sim.release()),
  });
}

/** These would disturb the servers, which takes real time to repair, so w alone is used. */
const onlyOnW = (line: string): string =>
  line.replace(/^\{ (pause|start): .*w.*/, '{ $1: w }').replace(/^\{ partition.*/, '{ partition: [[w]] }');

test('every verb has an example', () => expect(VERB_NAMES.filter((verb) => !EXAMPLES.has(verb))).toEqual([]));

const HOSTS = [
  ['serve', withServe, ['start', 'kill']],
  ['zablab/gateway', withGateway, ['start', 'kill']],
  ['zablab/node', withNode, []],
] as const;

test.for(sampleOf(HOSTS, 2))('%s', { tags: ['release'] }, async ([, start, impossible]) => {
  const record = join(newFolder(), 'matrix.ndjson');
  const host = await start(record);
  const explained = new Set<string>();
  const wrong: string[] = [];
  let accepted = 0;
  try {
    for (const line of LINES) {
      const isValid = (await errorOf(() => parseScriptLines(simulated, line, 'x', []))) === null;
      if (isValid) await host.prepare();
      const error = await host.run(isValid ? onlyOnW(line) : line);
      if (isValid && /is a real application, so|doesn't run w's process/.test(error ?? '')) {
        explained.add(/\w+/.exec(line)?.[0] ?? '');
      } else if (isValid !== (error === null) || /unknown (?:server|[\w ]*client[\w ]*) "w"/.test(error ?? '')) {
        wrong.push(`${line}: ${error}`);
      } else if (isValid) accepted += 1;
    }
  } finally {
    await host.stop();
  }

  expect(wrong).toEqual([]);
  expect(accepted).toBeGreaterThan(50);
  expect([...explained]).toEqual([...impossible, 'stall', 'unstall', 'open', 'workload', 'recover', 'w']);
  expect((await zablab(['replay', record])).out).toContain('The replay matches the recording.');
  if (start !== withGateway) return;

  expect((await zablab(['run', record])).out).toContain('the link from w to s2 now has');
  expect((await zablab(['run', record, '--client', 'w'])).out).toContain('is connected with session');
});
