// An exploration lists exactly the reads that the practice problems' rule allows.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { findStuckRead, listAnswers, withAnswer, type Step } from '../../../src/practice/reads.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { explorationResult, startExploration } from '../../../src/search/explore/explore.ts';
import { buildExplorationModel } from '../../../src/search/explore/model.ts';
import { repeats } from '../../support/sample.ts';

/** Each reader has its own follower, as the rule assumes. Every write needs an ack from one of them. */
const CLIENTS = [
  { name: 'alice', servers: 's3' },
  { name: 'bob', servers: 's1' },
  { name: 'carol', servers: 's2' },
];
const PATHS = ['/a', '/b'];

/** Each request is written as "bob get /a". A `set` writes its own position. */
function stepsOf(requests: readonly string[]): Step[] {
  return requests.map((request, i): Step => {
    const [client = '', op, path = ''] = request.split(' ');
    if (op === 'sync') return { op, client };
    return op === 'set' ? { op, client, path, value: String(i + 1) } : { op: 'get', client, path, value: null };
  });
}

function commandOf(step: Step): string {
  if (step.op === 'set') return `set ${step.path} ${step.value}`;
  return step.op === 'get' ? `get ${step.path}` : 'sync /';
}

/** Returns the values of the reads in each result, in the script's order. */
function exploreReads(steps: readonly Step[]): string[] {
  const script = [
    { until: 'all serving' },
    ...PATHS.map((path) => ({ alice: `create ${path} 0` })),
    { bob: 'sync /' },
    { carol: 'sync /' },
    { wait: '10ms' },
    { say: 'Go' },
    ...steps.flatMap((step) => [{ [step.client]: commandOf(step) }, { until: `${step.client} is idle` }]),
  ];
  const text = JSON.stringify({ mode: 'coarse', clients: CLIENTS, script, explore: { from: 'Go', states: 5_000_000 } });
  const exploration = startExploration(buildExplorationModel(parseScenario(text, 'reads.yaml')));
  for (const _ of exploration.slices);
  expect(explorationResult(exploration).stopped).toBeNull();

  return [...exploration.search.results.values()].map(({ result }) => {
    const unread = new Map(result.clients.map(({ name, sees }) => [name, [...sees]]));
    return steps.flatMap(({ client }) => /→ "(\d)"/.exec(unread.get(client)!.shift()!)?.[1] ?? []).join();
  });
}

function expectRuleHolds(requests: readonly string[]): void {
  const question = { zeroed: PATHS, steps: stepsOf(requests) };
  const allowed = listAnswers(question).filter((values) => findStuckRead(withAnswer(question, values)) === null);
  expect(exploreReads(question.steps).toSorted(), requests.join(', ')).toEqual(allowed.map(String).toSorted());
}

test('both followers can stay two writes behind for several reads', { tags: ['release'] }, () => {
  const reads = ['bob get /a', 'carol get /a'];
  const writes = Array.from({ length: repeats(3, 2) }, () => 'alice set /a');
  expectRuleHolds([...writes, ...reads, ...reads]);
});

test('an exploration of generated requests has exactly the answers of the rule', async () => {
  const path = fc.constantFrom('/a', '/a', '/b');
  const reader = fc.constantFrom('bob', 'carol');
  const write = fc.tuple(fc.oneof(fc.constant('alice'), reader), fc.constant('set'), path);
  const read = fc.tuple(reader, fc.constant('get'), path);
  const any = fc.oneof(write, read, read, fc.tuple(reader, fc.constant('sync')));
  const scripts = fc.tuple(write, fc.oneof(write, write, any), any, read, read);
  for (const script of await fc.sample(fc.noBias(scripts), { numRuns: repeats(40, 1) })) {
    expectRuleHolds(script.map((words) => words.join(' ')));
  }
});
