// Seeded scenarios whose last line may fail, after up to three faults, with observers, a workload, or a program.

import { drawBelow, makeKey, streamOf } from '../../src/base/random.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';

// `<a|b>` is a choice, S and T are two different servers, and `;` separates lines.
const ENSEMBLES = [
  'servers: 3',
  'servers: 3',
  'servers: 3, observers: 1',
  'servers: 5',
  'servers: 4',
  'servers: 3, observers: 2',
];
const FAULTS = [
  'kill: <S|S|leader|follower|ann>',
  'kill: S; kill: T',
  'kill: S; wait: <100ms|2s>; start: S',
  '<stop|restart>: <S|leader>',
  'power-loss: <S|leader>',
  'pause: <S|leader|ann>',
  '{ pause: <leader|ann>, as: NAME }; wait: <1s|7s>; resume: NAME',
  'isolate: <S|leader|ann>',
  'isolate: <S|leader>; wait: <1s|7s>; heal: all',
  'partition: [[S, <T|ann>]]',
  'cut: S > T',
  'cut-off: ann',
  'cut-off: ann; wait: <2s|7s>; let-back: ann',
  '<expire|disconnect|close>: ann',
  '<lose-reply|lose-request>: { client: ann }',
  'disk: { server: <S|all>, <full: true|slow: 50> }',
  'link: { from: leader, to: follower, latency: 400ms }',
  'hold: { type: COMMIT, to: S }',
  'dns: { server: S, resolves: false }',
  'drop: { type: NOTIFICATION, to: S }; kill: leader',
  '{ kill: all, as: NAME }; wipe: NAME; start: NAME',
];
const REQUESTS = [
  'bob: set /k b',
  'ann: set /k a',
  'bob: create /n',
  'bob: delete /d/e',
  'bob: create -e /d/e',
  'bob: set /k b; bob: set /k c',
];
const CONDITIONS = [
  '<S|all> serving',
  'S is <LEADING|FOLLOWING|LOOKING|OBSERVING>',
  '<leader elected|new leader|no leader>',
  'ann is <connected|connected|closed|connecting>',
  'ann is connected to S',
  'session of ann <known|unknown> on all',
  '/k = <a|b|0> on <all|S>',
  '/d/e <exists|missing> on <all|S>',
  'same tree on all',
  '<all serving|leader elected|ann is connected|/d/e exists on all>',
  '<all serving|leader elected|ann is connected|/d/e missing on all>',
  'ann received <NodeDataChanged /k|NodeDataChanged /k 2 times|NodeChildrenChanged /d|NodeDeleted /k>',
];
const REPLIES = [
  '{ <ann|bob>: get /k, expect: "<0|a|b>" }',
  '{ <ann|bob>: set <|-v 0 |-v 1 >/k z, expect: <ok|ok|CONNECTIONLOSS|BADVERSION> }',
  '{ bob: <delete /d|create -e /d/e|delete /n|create /n/x>, expect: ok }',
  '{ ann: <create /n|get /k>, expect: <ok|SESSIONEXPIRED|NONODE> }',
  '{ bob: ls /d, expect: "<|e|e, f>" }',
  '{ <ann|bob>: set /k z, expect: ok }',
  '{ <ann|bob>: set /k z, expect: ok, within: 2s }',
  '{ bob: lock /l, within: 3s }',
];
const PROGRAM = `program:
  main.mjs: |
    export async function w(zk) {
      while (!(await zk.exists('/k').catch(() => null))) await zk.sleep(100);
      const read = async (watch) => zk.report({ k: (await zk.get('/k', watch)).text });
      await read(() => read().catch(() => {})).catch(() => {});
    }`;

export function generateFailure(seed: number): string {
  let draws = 0;
  const pick = <T>(items: readonly T[]): T =>
    items[drawBelow(makeKey(String(seed)), streamOf('failures'), draws++, items.length)]!;
  const expand = (text: string, i = 0): string => {
    const first = pick([1, 2, 3]);
    const words: Record<string, string> = { S: `s${first}`, T: `s${(first % 3) + 1}`, NAME: `picked${i}` };
    const chosen = text.replaceAll(/<([^<>]*\|[^<>]*)>/g, (_, choices: string) => pick(choices.split('|')));
    return chosen.replaceAll(/\b(?:S|T|NAME)\b/g, (word) => words[word]!);
  };

  const extra = pick(['', '', 'workload', 'program']);
  const clients = [
    expand('{ name: ann, timeout: <4s|10s><|, servers: S|, servers: [S, T]> }'),
    expand('{ name: bob<|, servers: S> }'),
    ...(extra === '' ? [] : [extra === 'program' ? '{ name: w, run: w }' : 'app']),
  ];

  const setup =
    'until: all serving; bob: create /k 0; bob: create /d; bob: create /l; ann: create -e /d/e; ann: lock /l';
  const watches = expand('<ann: get -w /k|ann: ls -w /d|ann: addWatch /k>');
  const load = extra === 'workload' ? [expand('workload: { clients: app, do: <set /d x|get /k>, rate: 5/s }')] : [];
  const request = (): string[] =>
    pick(REQUESTS)
      .split('; ')
      .map((line) => `{ ${line}, async: true }`);

  const faults = Array.from({ length: pick([0, 1, 1, 2, 2, 2, 3]) }, (_, i) => [
    expand(pick(FAULTS), i),
    ...(pick([true, false]) ? request() : []),
    ...pick([[], ['wait: 50ms'], ['wait: 1s'], ['wait: 6s']]),
  ]);

  const special = {
    program: ['w reports k <b|c>'],
    workload: ['app has <outage below 1s|errors below 1|p99 below 5ms>'],
  }[extra];

  const condition = expand(
    pick([...CONDITIONS, ...(extra === 'program' ? [...special!, ...special!, ...special!] : [])]),
  );
  const endings = [`check: ${condition}`, `{ until: ${condition}, within: 3s }`, expand(pick(REPLIES))];
  const isMeasured = extra === 'workload' && pick([true, false, false]);
  const lines = [
    setup,
    watches,
    ...load,
    ...pick([[], [...request(), 'wait: 100ms']]),
    ...faults.flat(),
    isMeasured ? 'wait: 3s' : pick(endings),
  ];

  return [
    `name: Generated failure ${seed}`,
    `seed: ${seed}`,
    `ensemble: { ${pick(ENSEMBLES)}, tickTime: ${pick(['500ms', '2s'])} }`,
    `clients: [${clients.join(', ')}]`,
    ...(extra === 'program' ? [PROGRAM] : []),
    'script:',
    ...lines.flatMap((line) => line.split('; ')).map((line) => `  - ${line}`),
    ...(isMeasured ? [`expect: [${expand(special![0]!)}]`] : []),
    '',
  ].join('\n');
}

/**
 * The generated scenarios in which a line fails and no invariant does, from this seed on. Programs must have been
 * loaded. A fault that never fired doesn't count, because it has no history to explain.
 */
export function* listFailures(count: number, firstSeed = 1) {
  for (let seed = firstSeed, found = 0; found < count; seed++) {
    const text = generateFailure(seed);
    const { expectations, unexpected } = runToEnd(openRun(parseScenario(text, 't'), {}));
    if (expectations.every(({ ok, isUnfired }) => ok || isUnfired === true) || unexpected.length > 0) continue;

    found += 1;
    yield { seed, text, expectations };
  }
}
