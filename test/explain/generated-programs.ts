// Seeded programs that keep several requests in flight, under faults. No two lines make the same request, so a packet
// tells its line.

import { drawBelow, makeKey, streamOf } from '../../src/base/random.ts';

export interface GeneratedProgram {
  readonly text: string;
  /** By client, operation, path, and data, such as `ann setData /a v7`. */
  readonly lines: ReadonlyMap<string, number>;
}

interface Request {
  readonly code: string;
  readonly key: string;
}

const CLIENTS = ['ann', 'bob'];
// One path is the start of another, and the parent of a third.
const PATHS = ['/a', '/a', '/ab', '/a/b'];

export function generateProgram(seed: number): GeneratedProgram {
  let draws = 0;
  const pick = <T>(items: readonly T[]): T =>
    items[drawBelow(makeKey(String(seed)), streamOf('programs'), draws++, items.length)]!;

  const source: string[] = [];
  const lines = new Map<string, number>();
  const values: string[] = [];
  for (const client of CLIENTS) {
    source.push(
      `export async function ${client}(zk) {`,
      '  const retry = (call) => call().catch(() => call());',
      `  let all = await zk.create('/a', 'first').catch(() => {});`,
    );
    lines.set(`${client} create /a first`, source.length);

    for (let burst = 0; burst < 3; burst++) {
      source.push(
        `  await zk.sleep(${pick([50, 200, 400, 900])});`,
        `  if (zk.state === 'CLOSED') zk.open();`,
        '  all = [];',
      );
      for (let count = pick([2, 3, 4]); count > 0; count--) {
        const value = `v${source.length + 1}`;
        const { code, key } = pick(listRequests(pick(PATHS), value));
        if (lines.has(`${client} ${key}`)) continue;

        source.push(`  all.push(${pick([code, code, `retry(() => ${code})`])}.catch((error) => error.code));`);
        lines.set(`${client} ${key}`, source.length);
        if (key.endsWith(` /a ${value}`)) values.push(value);
      }
      source.push('  all = await Promise.all(all);');
    }
    source.push(`  zk.assert(${pick(['true', 'true', 'false'])}, 'unexpected results');`, '}');
  }

  const rules = ['lose-reply ann', 'lose-request ann', 'lose-reply bob', 'lose-request bob'].filter(() =>
    pick([true, false, false]),
  );
  const losses = rules
    .map((rule) => rule.split(' '))
    .map(([verb = '', client]) => [{ [verb]: { client, skip: pick([0, 1, 2, 4]) } }]);
  const faults = Array.from({ length: pick([0, 1, 2]) }, () => pick(listFaults(pick(CLIENTS))));
  const slow = CLIENTS.map((to) => ({ link: { from: 's1', to, latency: pick(['1ms', '50ms', '150ms']) } }));
  const rule = pick([true, true, false]) ? { always: [`/a != ${pick([...values, 'v0'])} on leader`] } : {};

  const text = JSON.stringify({
    seed,
    program: { 'app.js': source.join('\n') },
    ensemble: { tickTime: '500ms' },
    clients: CLIENTS.map((name) => ({ name, run: name, timeout: '3s', servers: pick(['s1', 's1', 's1, s3']) })),
    script: [
      ...slow,
      { until: 'all serving' },
      ...[...losses, ...faults].flatMap((each) => [{ wait: pick(['10ms', '120ms', '450ms']) }, ...each]),
      { wait: '2s' },
    ],
    eventually: [pick(['/a = never on leader', '/a has 99 children on leader'])],
    ...rule,
  });

  return { text, lines };
}

function listRequests(path: string, value: string): Request[] {
  const create = (target: string, options = '{}'): Request => ({
    code: `zk.create('${target}', '${value}', ${options})`,
    key: `create ${target} ${value}`,
  });
  const set = (version: number): Request => ({
    code: `zk.set('${path}', '${value}', ${version})`,
    key: `setData ${path} ${value}`,
  });
  return [
    create(path),
    create(path),
    create(path, '{ ephemeral: true }'),
    create('/a/n-', '{ sequential: true }'),
    set(-1),
    set(-1),
    set(0),
    {
      code: `zk.multi([{ set: '${path}', data: '${value}' }, { create: '/a/${value}' }])`,
      key: `multi ${path} ${value}`,
    },
    { code: `zk.delete('${path}')`, key: `delete ${path} ` },
    { code: `zk.get('${path}')`, key: `getData ${path} ` },
  ];
}

function listFaults(client: string): object[][] {
  const busy = { until: `OP from ${client} to all in flight`, within: '3s' };
  return [
    [busy, { kill: client }, { wait: '100ms' }, { start: client }],
    [busy, { kill: client }, { wait: '100ms' }, { start: client }],
    [busy, { expire: client }],
    [busy, { disconnect: client }],
    [busy, { pause: client, for: '1s' }],
    [{ 'cut-off': client, for: '4s' }],
    [{ kill: 's3', for: '500ms' }],
    [{ hold: { type: 'COMMIT', to: 's1' }, for: '1s' }],
  ];
}
