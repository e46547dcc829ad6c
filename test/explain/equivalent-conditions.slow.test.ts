// However a condition is written, it gets the same verdict and the same cause.

import { expect, test } from 'vitest';
import { describeCause } from '../../src/explain/line/cause.ts';
import { accountForCondition } from '../../src/explain/line/condition.ts';
import { explainLine } from '../../src/explain/line/explain-line.ts';
import { makeLineRecord, makeScene, recordLineEvent } from '../../src/explain/line/record.ts';
import { runToCompletion } from '../../src/explain/run-in-slices.ts';
import { parseCondition } from '../../src/scenario/condition.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { readCondition } from '../../src/simulation/conditions/evaluate-condition.ts';
import { scriptStateOf } from '../../src/simulation/driver.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../src/simulation/simulation.ts';
import { FAULTY_HEAD, generateFaultyScript } from '../support/faulty-scripts.ts';
import { repeats, sampleOf } from '../support/sample.ts';
import { listFalseFacts } from './false-facts.ts';

/** In the generated scripts, /k and /w always exist, and each causes only one type of event. */
const ON_A_SERVER = [
  '/w/ann missing; not /w/ann exists; not /w has child ann; nobody holds /w/ann; owner of /w/ann is nobody; not ann holds /w/ann',
  '/w/ann exists; not /w/ann missing; /w has child ann; /w/ann is ephemeral; owner of /w/ann is ann',
  '/no/x exists; /no has child x',
  '/w/new exists; /w has child new; /w has child /w/new',
  '/w/* missing; /w has no children; not /w has at least 1 children; not /w has child *',
  '/w/* exists; /w has at least 1 children; not /w has no children',
  '/w has at most 1 children; not /w has at least 2 children',
  '/w has at least 3 children; not /w has at most 2 children',
  '/k = x; not /k != x',
  '/k != v; not /k = v; /k has version above 0; not /k has version 0',
  '/k has version below 1; /k has version 0; not /k has version above 0',
  'session of ann unknown; not session of ann known',
];
const OTHERS = [
  '/w/ann exists on all; /w has child ann on all',
  'eve received at least 2 events for /k; eve received NodeDataChanged /k 2 times; not eve received at most 1 events for /k',
  'eve received no events for /k; not eve received NodeDataChanged /k; eve received NodeDataChanged /k 0 times',
  'eve received at least 1 events for /w/ann; not eve received no events for /w/ann; eve received NodeDeleted /w/ann',
  'session of ann not expired; not session of ann expired; ann has expired below 1',
  'session of ann expired; not session of ann not expired; ann has expired above 0',
  'ann is connected; not ann is not connected',
  'ann is not connected; not ann is connected',
  'leader elected; not no leader',
  's1 not serving; not s1 serving',
  '2 of all are FOLLOWING; not at most 1 of all are FOLLOWING',
];
const GROUPS = [
  ...['s1', 's3', 'leader'].flatMap((server) =>
    ON_A_SERVER.map((group) => group.split('; ').map((text) => `${text} on ${server}`)),
  ),
  ...OTHERS.map((group) => group.split('; ')),
];
const SEEDS = Array.from({ length: repeats(100, 6) }, (_, i) => i + 1);

const textOf = (script: readonly string[], tail = ''): string =>
  `${FAULTY_HEAD}\nscript:\n- ${script.join('\n- ')}\n${tail}`;

function explain(script: readonly string[], tail = '') {
  const scenario = parseScenario(textOf(script, tail), 't');
  return runToCompletion(explainLine(scenario, {}, runToEnd(openRun(scenario)).expectations, 0));
}

test.for(sampleOf(SEEDS, 3))('equivalent conditions get one verdict and one true cause, with seed %i', (seed) => {
  const text = textOf(generateFaultyScript(seed));
  const record = makeLineRecord();
  const simulation = openSimulation(openRun(parseScenario(text, 't'), { traced: true }), (each) =>
    recordLineEvent(record, each),
  );
  advanceSimulation(simulation, {
    events: Infinity,
    until: Infinity,
    stops: () => simulation.monitor.outcome.scriptDone,
  });

  const { ensemble } = simulation;
  const [scene, scope] = [makeScene(record, ensemble), scriptStateOf(ensemble.world)];
  const checked = new Set<string>();

  const judge = (written: string): string => {
    const condition = parseCondition(written)!;
    const truth = readCondition(ensemble, condition, scope);
    const cause = truth === 'true' ? null : accountForCondition(scene, condition, scope).cause;
    const answer = `${truth}: ${describeCause(cause, new Map())}`;

    if (!checked.has(answer)) expect.soft(listFalseFacts(text, ensemble.world.events, cause), written).toEqual([]);
    checked.add(answer);
    return answer;
  };

  for (const [first, ...others] of GROUPS) {
    const answer = judge(first!);
    for (const other of others) expect.soft(judge(other), other).toBe(answer);
  }
});

test('an unfinished wait gets the same cause with and without "measure", whatever happens later', () => {
  const conditions = ['bob holds /lock', '/w has no children', 'new leader', 'eve received exactly 2 events for /k'];
  const pairs = SEEDS.slice(0, repeats(24, 6)).flatMap((seed) => {
    const script = generateFaultyScript(seed);
    const wait = `until: ${conditions[seed % conditions.length]}, within: 1s`;
    const plain = explain([...script, `{ ${wait} }`]);
    if (plain === null || plain.cause === null || !plain.line.startsWith('until')) return [];

    const measured = explain(
      [...script, `{ ${wait}, measure: took }`, 'kill: [bob, eve]', 'wait: 1s'],
      'expect: [took below 1s]',
    );

    return { plain: plain.cause.toLowerCase(), measured: measured?.cause?.split('At that point, ')[1]?.toLowerCase() };
  });

  expect(pairs.length).toBeGreaterThan(2);
  expect(pairs.filter(({ plain, measured }) => plain !== measured)).toEqual([]);
});

const WORKERS = 'until: all serving; ann: create /w; ann: create -e /w/ann; bob: create -e /w/bob; eve: sync /';
const LINGERS = /\/w\/ann belonged to ann's session .* although ann was down/;
const REPLAY =
  'move: { client: bob, to: s3 }; wait: 3s; kill: [s1, s2]; { bob: set /w y, async: true }; wait: 100ms; kill: s3; start: s3; wait: 1s';

test.for<[string, RegExp]>([
  ['kill: ann; check: /w has 1 children', LINGERS],
  ['kill: ann; check: /w has children bob', LINGERS],
  ['kill: ann; check: not /w has 2 children', LINGERS],
  ['expire: ann; wait: 1s; check: not /w has 1 children', /deleted the ephemeral znode \/w\/ann/],
  ['expire: ann; wait: 1s; check: not /w has children bob', /deleted the ephemeral znode \/w\/ann/],
  ['ann: get -w /w; ann: set /w 1; ann: set /w 2; check: not ann received exactly 1 events', /fires only once/],
  [
    'eve: get -w /w; delay: { type: EVENT, by: 1s }; ann: set /w 1; wait: 100ms; check: not eve received no events',
    /had delayed EVENT/,
  ],
  ['kill: bob; check: /w has 1 children', /although bob was down/],
  ['check: /w has 1 children', /^2 children of \/w had been created, and none had been deleted/],
  [
    'expire: ann; wait: 1s; bob: create /w/x; bob: delete /w/x; check: /w has 2 children',
    /deleted the ephemeral znode \/w\/ann/,
  ],
  ['eve: stat -w /w/ann; kill: ann; check: eve received NodeDeleted /w/ann', LINGERS],
  ['eve: ls -w /w; kill: ann; check: eve received exactly 1 events', LINGERS],
  ['ann: get -w /w; ann: set /w 1; ann: set /w 2; check: ann received exactly 2 events', /fires only once/],
  [
    'eve: addWatch /w; disconnect: eve; ann: set /w 1; wait: 3s; check: eve received exactly 1 events',
    /doesn't report what it missed/,
  ],
  ['ann: get -w /w; ann: set -v 7 /w 1; check: ann received exactly 1 events', /had failed with BADVERSION/],
  [`${REPLAY}; check: /w has version 0`, /s1 and s2 were down/],
  [`bob: set /w x; ${REPLAY}; check: /w = x on s3`, /s3 had replayed bob's set \/w y .* uncommitted/],
  ['{ ann: create -s /w/n-, as: first }; { ann: ls /w, expect: "[$first]" }', /the whole path \/w\/n-0000000002/],
])('"%s" gets its cause', ([lines, cause]) => {
  expect(explain(`${WORKERS}; ${lines}`.split('; '))?.cause).toMatch(cause);
});

test('a history leaves out the actions that changed nothing', () => {
  const { steps } = explain(['until: all serving', 'pause: s1', 'wait: 1s', 'resume: all', 'check: new leader'])!;
  expect(steps.filter(({ text }) => text.includes('resumes')).map(({ subject, text }) => `${subject} ${text}`)).toEqual(
    ['s1 resumes'],
  );
});
