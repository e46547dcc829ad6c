// The order of files, packets and events when the members change.

import { describe, expect, test } from 'vitest';
import { notesOf } from '../../src/actions/note.ts';
import { peek } from '../../src/base/parts.ts';
import { kindOf, type Effect } from '../../src/base/step.ts';
import { nodeOf } from '../../src/kernel/node-index.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun, type Run } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../src/simulation/simulation.ts';
import { PREP } from '../../src/zookeeper/server/thread-kinds.ts';

const HEAD = 'name: x\nensemble: { servers: 3, reconfigEnabled: true, skipACL: true }\n';
const BOTH = 'clients: [{ name: alice, servers: s1 }, { name: bob, servers: s3 }]\n';
const CONNECTED = ['until: all serving', 'until: alice is connected', 'until: bob is connected'];

function openScript(lines: readonly string[], head = HEAD + BOTH, seed = '1'): Run {
  const script = lines.map((line) => `  - ${line}\n`).join('');
  return openRun(parseScenario(`${head}script:\n${script}`, 'x.yaml'), { seed, guard: true });
}

/** Runs to the end and collects what `find` returns for each event. */
function collect(run: Run, find: (world: Run['ensemble']['world']) => readonly string[]): string[] {
  const simulation = openSimulation(run);
  const found: string[] = [];
  simulation.onEvent = ({ world }) => void found.push(...find(world));
  advanceSimulation(simulation);
  return found;
}

test.for(['1', '2', '3', '4'])(
  'seed %s: a client is notified of the new membership before its server changes roles',
  (seed) => {
    const script = [
      ...CONNECTED,
      'alice: config -w',
      'bob: reconfig -add server.1=s1:2888:3888:observer;2181',
      'wait: 1s',
    ];
    const received = collect(openScript(script, undefined, seed), ({ record }) =>
      notesOf(record).flatMap((note) => {
        if (note.type === 'client-event') return ['event'];
        return note.type === 'client-state' && note.state === 'CONNECTING' ? ['closed'] : [];
      }),
    );
    expect(received.slice(-2)).toEqual(['event', 'closed']);
  },
);

test('a persistent watch fires twice for a new membership, once from the server and once from the transaction [RCFG-34]', () => {
  const script = [
    ...CONNECTED,
    'alice: addWatch -m PERSISTENT /zookeeper/config',
    'bob: reconfig -remove 2',
    'wait: 1s',
  ];
  const received = collect(openScript(script), ({ record }) =>
    notesOf(record).flatMap(({ type }) => (type === 'client-event' ? [type] : [])),
  );
  expect(received).toEqual(['client-event', 'client-event']);
});

function partsOf(effect: Effect | null): readonly Effect[] {
  return effect === null ? [] : effect.type === 'atomic' ? effect.effects : [effect];
}

test('the leader writes the new configuration into its file before it tells the others [BCAST-12]', () => {
  const order = collect(openScript([...CONNECTED, 'bob: reconfig -remove 1']), ({ record: { node, effect } }) =>
    partsOf(node === 2 ? effect : null).flatMap((each) => {
      if (each.type === 'rename' && each.to === 'zoo.cfg.dynamic') return ['file'];
      return each.type === 'enqueue' && each.item.type === 'COMMITANDACTIVATE' ? ['packet'] : [];
    }),
  );
  // The first file contains the configuration with which the servers started.
  expect(order).toEqual(['file', 'file', 'packet', 'packet']);
});

test('no later write overtakes a reconfiguration while the leader writes its file [BCAST-10]', () => {
  const writes = [1, 2, 3, 4, 5, 6].map((n) => `bob: create /n${n} x\n    async: true`);
  const script = [
    ...CONNECTED,
    'disk: { server: s3, slow: 20 }',
    'alice: reconfig -remove 2\n    async: true',
    ...writes,
    'wait: 5s',
  ];

  const { properties, servers } = runToEnd(openScript(script));
  expect(properties.filter(({ status }) => status === 'violated')).toEqual([]);
  expect(new Set(servers.map(({ zxid }) => zxid)).size).toBe(1);
});

const SAME_MEMBERS = 'reconfig -add server.2=s2:2888:3888;2181';

/**
 * Bob's reconfig reaches the leader, s3, while a stalled thread has yet to write the configuration that Alice asked
 * for.
 */
const OVERLAPPING_RECONFIGS = [
  ...CONNECTED,
  'disk: { server: s1, slow: 20 }',
  'disk: { server: s2, slow: 20 }',
  `alice: ${SAME_MEMBERS}\n    async: true`,
  'until: s3 noted reconfig-committed',
  'stall: { server: s3, thread: LearnerHandler, for: 200ms }',
];

test.for(['fixed', 'master', '3.8.0'])(
  "%s: a reconfig waits for the previous configuration's file, and then succeeds",
  (preset) => {
    const script = [...OVERLAPPING_RECONFIGS, `bob: ${SAME_MEMBERS}\n    expect: ok`];
    const head = `${HEAD}${BOTH}preset: ${preset}\n`;
    const order = collect(openScript(script, head), ({ record: { node, effect } }) => {
      if (node !== 2) return [];
      if (effect?.type === 'delete') return [`delete ${effect.file}`];
      return effect?.type === 'rename' ? [`write ${effect.to}`] : [];
    });

    const reconfiguration = ['write zoo.cfg.dynamic.next', 'write zoo.cfg.dynamic', 'delete zoo.cfg.dynamic.next'];
    expect(order.slice(-6)).toEqual([...reconfiguration, ...reconfiguration]);
    expect(runToEnd(openScript(script, head)).expectations.filter(({ ok }) => !ok)).toEqual([]);
  },
);

test('a restarted leader remembers the second of two overlapping reconfigs', () => {
  const script = [
    ...OVERLAPPING_RECONFIGS,
    `bob: ${SAME_MEMBERS}\n    async: true`,
    'until: s3 noted reconfig-committed',
    'kill: s1, s2, s3',
    'start: s1, s2, s3',
    'until: all serving',
  ];
  const { properties } = runToEnd(openScript(script, `${HEAD}${BOTH}check: [I-SPEC]\n`));
  expect(properties.filter(({ status }) => status === 'violated').map(({ id }) => id)).toEqual([]);
});

test('PrepRequestProcessor ends with its leader, even after a reconfig had to wait', () => {
  const script = [
    ...OVERLAPPING_RECONFIGS,
    'stall: { server: s3, thread: LearnerHandler, for: 20s }',
    `bob: ${SAME_MEMBERS}\n    async: true`,
    'until: s3 is LOOKING',
    'wait: 10ms',
  ];

  const run = openScript(script, HEAD + BOTH);
  const kindsOf = ({ ensemble: { world } }: Run) =>
    [...peek(world.parts, nodeOf(world, 2).part).threads.keys()].map(kindOf);
  expect(runToEnd(run).expectations.filter(({ ok }) => !ok)).toEqual([]);
  expect(kindsOf(run)).not.toContain(PREP);
});

/**
 * The leader, s3, is held up in the middle of a reconfiguration with a write behind it, and loses its followers
 * meanwhile.
 */
function heldActivation(hold: string, loss: string): string[] {
  return [
    ...CONNECTED,
    'disk: { server: s1, slow: 20 }',
    'disk: { server: s2, slow: 20 }',
    `bob: ${SAME_MEMBERS}\n    async: true`,
    'bob: create /a x\n    async: true',
    'until: s3 noted reconfig-committed',
    hold,
    loss,
    'wait: 300s',
    'until: all serving',
  ];
}

/** The order in which s3 finishes its last configuration's file and first steps down. */
function orderOfStepDown(run: Run, file = 'zoo.cfg.dynamic'): string[] {
  const order = collect(run, ({ record }) => {
    if (record.node !== 2) return [];
    if (record.effect?.type === 'rename' && record.effect.to === file) return ['file'];
    return notesOf(record).flatMap((note) =>
      note.type === 'left-role' && note.role === 'LEADING' ? ['step down'] : [],
    );
  });
  // The first file contains the configuration with which the servers started.
  return order.slice(1, 3);
}

const STALLED_HANDLERS = 'stall: { server: s3, thread: LearnerHandler, for: 30s }';
const HOLDS = [STALLED_HANDLERS, 'disk: { server: s3, slow: 20000 }\n    for: 30s'];
const LOSSES = ['isolate: s3\n    for: 20s', 'kill: s1, s2\n    for: 20s'];

test.for(HOLDS.flatMap((hold) => LOSSES.map((loss) => ({ hold, loss }))))(
  "a leader steps down only after it has written the configuration's file: $hold, $loss",
  { tags: ['release'] },
  ({ hold, loss }) => {
    for (const seed of ['1', '2', '3']) {
      const open = () =>
        openScript(
          heldActivation(hold, loss),
          `${HEAD}${BOTH}check: [I-SPEC, I-TIME, I-RULE, I-CAUSE, I-STUCK, I-REF]\n`,
          seed,
        );

      const { expectations, properties } = runToEnd(open());

      expect(orderOfStepDown(open())).toEqual(['file', 'step down']);
      expect(expectations.filter(({ ok }) => !ok)).toEqual([]);
      expect(properties.filter(({ status }) => status === 'violated')).toEqual([]);
    }
  },
);

test("a leader also waits for a proposed configuration's file", () => {
  const script = [
    ...CONNECTED,
    `bob: ${SAME_MEMBERS}\n    async: true`,
    'until: s3 noted config-seen',
    'stall: { server: s3, thread: PrepRequestProcessor, for: 20s }',
    'isolate: s3',
    'wait: 30s',
  ];
  expect(orderOfStepDown(openScript(script, HEAD + BOTH), 'zoo.cfg.dynamic.next')).toEqual(['file', 'step down']);
});

describe.for(['create', 'append', 'fsync', 'rename'])(
  'a failed %s of the configuration file does not block the ensemble',
  (fail) => {
    test.for([
      ['in fixed, once the leader has restarted', '', ['until: s3 is down', 'start: s3', 'until: alice is connected']],
      ['in a release, whose leader goes on', 'mutations: [unsaved-config]\n', []],
    ] as const)('%s', ([, bugs, recovery]) => {
      const failing = `disk: { server: s3, fail: ${fail}, times: 1 }`;
      const reconfig = `alice: reconfig -remove 2\n    expect: ${bugs === '' ? 'CONNECTIONLOSS' : 'ok'}`;
      const script = [...CONNECTED, failing, reconfig, ...recovery, 'alice: create /a x\n    expect: /a'];
      const { expectations, properties } = runToEnd(openScript(script, `${HEAD}${BOTH}${bugs}`));
      expect(expectations.filter(({ ok }) => !ok)).toEqual([]);
      expect(properties.filter(({ status }) => status === 'violated')).toEqual([]);
    });
  },
);

test('a server reads zoo.cfg.dynamic.next only if it also has an active dynamic configuration', () => {
  const run = openScript(
    [
      'drop: { type: UPTODATE, to: s1 }',
      'start: s1, s2, s3',
      'until: s1 noted config-seen',
      'wait: 10ms',
      'kill: s1, s2, s3',
      'start: s1',
      'until: s1 is LOOKING',
    ],
    `${HEAD}start: none\n`,
  );

  const files = collect(run, ({ record: { node, effect } }) =>
    node === 0 && effect?.type === 'rename' ? [effect.to] : [],
  );
  expect(files.filter((file) => file.startsWith('zoo.cfg'))).toEqual(['zoo.cfg.dynamic.next']);
  const { servers, world } = run.ensemble;
  const peer = peek(world.parts, servers[0]!.refs.peer);
  expect([peer.quorumVerifier, peer.lastSeenQuorumVerifier]).toEqual([null, null]);
});
