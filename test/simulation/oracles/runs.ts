// Short seeded runs with every kind of fault, and with writes that those faults interrupt.

import { notesOf } from '../../../src/actions/note.ts';
import { drawBelow, makeKey, streamOf } from '../../../src/base/random.ts';
import type { Ensemble } from '../../../src/ensemble/ensemble.ts';
import { runNext } from '../../../src/kernel/run.ts';
import { formatScenario, generateScenario } from '../../support/generated-scenarios.ts';

const SETUP = [
  'until: all serving',
  'admin: multi { create /k v; create /lock; create -e /e }',
  'app2: addWatch /lock',
  'admin: lock /lock',
  'workload: { clients: app, do: get /k, rate: 12/min }',
];
const WRITES = [
  'admin: unlock /lock',
  'app1: lock /lock',
  'admin: set /k x',
  'app2: set /k y',
  'admin: delete /e',
  'app1: create -e /e',
];
const TIMED_FAULTS = ['kill', 'stop', 'restart', 'power-loss', 'pause', 'isolate'];
const TARGETS = ['leader', 'followers', 's1', 'all'];

const PROGRAM =
  'export async function reporter(zk) { for (let reads = 1; reads < 4; reads++) { await zk.sleep(700); zk.report({ reads }); } }';

export function generateShortRun(seed: number, hasProgram = false): string {
  const [key, stream] = [makeKey(String(seed)), streamOf('short-runs')];
  let draws = 0;
  const pick = (choices: readonly string[]): string => choices[drawBelow(key, stream, draws++, choices.length)]!;

  const write = (): string[] => [
    `{ ${pick(WRITES)}, async: true }`,
    `wait: ${pick(['1ms', '2ms', '100ms', '1s', '3s'])}`,
  ];

  const timedFault = `{ ${pick(TIMED_FAULTS)}: ${pick(TARGETS)}, for: ${pick(['50ms', '1s', '5s'])} }`;
  const drawn = generateScenario(seed).faults.flatMap((line) => (line.startsWith('wait:') ? write() : line));
  const faults = seed % 2 === 0 ? [timedFault, ...drawn] : [...drawn, ...write(), timedFault];

  const reporter = hasProgram ? `, { name: reporter, run: reporter, program: { app.js: "${PROGRAM}" } }` : '';
  const header = [
    `seed: ${seed}`,
    `ensemble: { servers: 3, syncLimit: 2${pick(['', '', '', ', observers: 1'])} }`,
    `clients: [admin, { name: app, count: 2, timeout: 4s }${reporter}]`,
  ];

  return formatScenario({ header, setup: SETUP, faults }, [...write(), ...(hasProgram ? ['kill: reporter'] : [])]);
}

const TAIL_US = 1_500_000;

/** Plays the script without the invariants, which would cost more than the run. */
export function playUnchecked({ world }: Ensemble, onEvent: () => void): void {
  let endsAt = Infinity;

  while (world.now < endsAt && runNext(world)) {
    onEvent();
    if (notesOf(world.record).some((note) => note.type === 'script' && note.what === 'done')) {
      endsAt = world.now + TAIL_US;
    }
  }
}
