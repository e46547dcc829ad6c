// Trace files of lab 7: what they record about a run, and how damaged ones are refused.

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import {
  generateRunPlan,
  PRACTICE_SEEDS,
  FIRST_SCRIPTED_SEED,
  seedsForStep,
} from '../../../src/lab/replicated-log/plan.ts';
import { executePlan } from '../../../src/lab/replicated-log/run.ts';
import { readTrace } from '../../../src/lab/trace/read.ts';
import type { TraceEvent } from '../../../src/lab/trace/schema.ts';
import { inProcess } from './in-process.ts';
import { MISTAKES } from './mistakes.ts';
import { serializeTrace } from './story-text.ts';
import { appliedTwice, programOf } from './trace-samples.ts';

describe('a trace of Raft with crashes and partitions', () => {
  const outcome = executePlan(generateRunPlan(6, 3), inProcess(readFileSync('test/lab/log/reference.ts', 'utf8')));
  const { events } = readTrace(serializeTrace(outcome), 'run');
  const received = events.flatMap((event) =>
    event.type === 'receive' ? [{ event, sent: events[event.cause - 1]?.actions[event.action] }] : [],
  );
  const entriesOf = (kind: string) => outcome.entries.filter(({ line }) => line['event'] === kind);

  test('links every message to the action that sent it', () => {
    expect(received.flatMap(({ event, sent }) => (sent?.do === 'send' ? [[event.at, sent.message]] : []))).toEqual(
      entriesOf('message').map(({ at, line }) => [at, line['message']]),
    );
  });

  test('links every request and reply to its client', () => {
    expect(received.flatMap(({ event, sent }) => (sent?.do === 'request' ? [[event.at, sent.n]] : []))).toEqual(
      entriesOf('request').map(({ at, line }) => [at, line['n']]),
    );
    expect(received.flatMap(({ event, sent }) => (sent?.do === 'reply' ? [[event.at, event.node]] : []))).toEqual(
      outcome.calls.map(({ to, client }) => [to, `c${client + 1}`]),
    );
  });
});

test('a partition isolates its servers until it heals', () => {
  const cut = { ...generateRunPlan(5, 1).faults[0]!, do: 'cut', led: null, moment: 'now' } as const;
  const faults = [
    { ...cut, who: [0], at: 100, lasts: 200 },
    { ...cut, who: [1], at: 200, lasts: 200 },
  ];

  const { events } = readTrace(
    serializeTrace(
      executePlan(
        { ...generateRunPlan(5, 1), faults },
        programOf(() => []),
      ),
    ),
    'run',
  );

  const changes = events.flatMap((event) =>
    event.type === 'network' && /partition/.test(event.text) ? [event.isolated] : [],
  );
  expect(changes).toEqual([['s1'], ['s1', 's2'], ['s2'], []]);
});

test('a trace shows the reply that a crash prevented', () => {
  const { events } = readTrace(serializeTrace(appliedTwice()), 'run');
  const interrupted = events.find(({ dropped }) => dropped.length > 0);
  expect(interrupted).toMatchObject({ actions: [{ do: 'log' }, { do: 'persist' }], dropped: [{ do: 'reply' }] });
});

/** The numbered steps of a mistake's first failing scripted run. */
function stepsFor(name: string): TraceEvent[] {
  const { step, source } = MISTAKES.find((each) => each.name === name)!;
  for (const seed of seedsForStep(step, 0, PRACTICE_SEEDS).filter((each) => each >= FIRST_SCRIPTED_SEED)) {
    const { violation, events } = readTrace(
      serializeTrace(executePlan(generateRunPlan(step, seed), inProcess(source))),
      'run',
    );
    if (violation !== null) return violation.steps.map((number) => events[number - 1]!);
  }
  return [];
}

test('the steps of a double vote are the vote, the restart, the second vote, and both elections', () => {
  const steps = stepsFor('Raft sends its vote before persisting it');
  const voter = steps.flatMap((step) => (step.type === 'start' ? [step.node] : []))[0];
  expect(steps.flatMap((step) => ('node' in step && step.node === voter ? [step.type] : []))).toEqual([
    'receive',
    'start',
    'receive',
  ]);
  expect(steps.filter(({ actions }) => actions.some((action) => action.do === 'lead'))).toHaveLength(2);
});

test('the steps of a repeated write are both of its executions, the restart between them, and the read', () => {
  const { violation, events } = readTrace(serializeTrace(appliedTwice()), 'run');
  const types = violation?.steps
    .map((number) => events[number - 1]!)
    .map(({ type, actions }) => (actions.some((action) => action.do === 'persist') ? 'write' : type));
  expect(types?.join()).toMatch(/^write,start,write,.*receive$/);
});

test('the steps of a hang include where a server lost its last timer', () => {
  const program = programOf(({ event }) => (event === 'start' ? [{ do: 'timer', name: 'once', after: 7 }] : []));
  const { violation, events } = readTrace(
    serializeTrace(executePlan({ ...generateRunPlan(4, 1), faults: [] }, program)),
    'run',
  );
  expect(violation!.steps.map((step) => events[step - 1])).toContainEqual(
    expect.objectContaining({ type: 'timer', name: 'once' }),
  );
});

test("the last action of a run that hangs isn't recorded twice", () => {
  const rejects = programOf(({ event, client = '', n = 0 }) =>
    event === 'request' ? [{ do: 'reply', client, n, try: null }] : [],
  );
  for (const seed of [0, 1, 2]) {
    expect(
      Math.max(...executePlan(generateRunPlan(1, seed), rejects).entries.map(({ actions }) => actions.length)),
    ).toBe(1);
  }
});

test("a trace doesn't reveal the seed, from which other hidden runs follow", () => {
  const seed = 701_121_488_516;
  expect(
    serializeTrace(
      executePlan(
        generateRunPlan(1, seed),
        programOf(() => []),
      ),
    ),
  ).not.toContain(String(seed).slice(0, 9));
});

test('huge values are cut, and the trace says so', () => {
  const outcome = executePlan(
    generateRunPlan(1, 1),
    programOf(() => [{ do: 'log', text: 'up' }]),
  );

  const huge = [{ do: 'log' as const, text: 'x'.repeat(25_000_000) }];
  const text = serializeTrace({
    ...outcome,
    entries: outcome.entries.map((entry, i) => (i === 1 ? { ...entry, actions: huge, printed: huge } : entry)),
  });

  expect(text.length).toBeLessThan(21_000_000);
  expect(text.includes("more characters weren't saved") && text.includes('"text":"up"')).toBe(true);
});

describe('reading', () => {
  const kept = readFileSync('test/kept/lab/applied-twice.trace.json', 'utf8');

  test('opens a trace of format version 1, also after reformatting', () => {
    const trace = readTrace(kept, 'a.trace.json');
    expect(trace).toMatchObject({
      title: 'Step 2: Persistence',
      servers: ['s1'],
      violation: { rule: 'linearizability' },
    });
    expect(readTrace(JSON.stringify(JSON.parse(kept), null, 2), 'a.trace.json')).toEqual(trace);
  });

  test.for<[string, string, RegExp]>([
    ['a truncated file', kept.slice(0, 900), /isn't valid JSON/],
    ['other JSON', '[1]', /isn't a trace of lab 7/],
    ['a newer version', kept.replace('"formatVersion":1', '"formatVersion":2'), /format version 2.*Upgrade/],
    ['a wrong type', kept.replace(/"at":\d+/, '"at":"soon"'), /damaged \(events\.0\.at: /],
    ['an unknown server', kept.replace('"node":"s1"', '"node":"s9"'), /event 3 names "s9"/],
    ['time that runs backward', kept.replace(/"at":\d+/, '"at":99000000'), /event 2 is earlier/],
    ['a cause in the future', kept.replace(/"cause":\d+/, '"cause":9999'), /caused by event 9999/],
    ['a message that nobody sent', kept.replace('"action":0', '"action":7'), /didn't send/],
    ['a step beyond the end', kept.replace('"steps":[', '"steps":[9999,'), /refers to event 9999/],
  ])('refuses %s', ([, text, message]) => {
    expect(() => readTrace(text, 'a.trace.json')).toThrow(message);
  });
});
