// The script words `repeat` and `chaos`, the limits on load, and released scenarios that use these words as names.

import { expect, test } from 'vitest';
import { faultLines } from '../../src/actions/chaos-faults.ts';
import { notesOf } from '../../src/actions/note.ts';
import { ALL_CHAOS_KINDS } from '../../src/actions/verbs/chaos.ts';
import { suggestionsAt } from '../../src/scenario/completion.ts';
import { InputError } from '../../src/scenario/input-error.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { listScriptSteps } from '../../src/scenario/steps.ts';
import { parseScriptLine } from '../../src/simulation/parse-line.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { loadScenario, measure, THREE_APPS } from '../support/workloads.ts';

const unrolled = (...lines: string[]): string[] =>
  loadScenario(lines)
    .lines.slice(3)
    .map(({ text }) => text);

test('repeat goes through numbers, names, the servers, and the clients of a group', () => {
  expect(unrolled('{ repeat: 2, do: [admin: set /k v$it, wait: 1s] }')).toEqual([
    'admin: set /k v1',
    'wait: 1s',
    'admin: set /k v2',
    'wait: 1s',
  ]);

  expect(unrolled('{ repeat: "s3, s1", do: { kill: $it } }', '{ repeat: [s2], do: { kill: $it } }')).toEqual([
    'kill: s3',
    'kill: s1',
    'kill: s2',
  ]);

  expect(unrolled('{ repeat: all, do: { say: "${it}x $items" } }')).toEqual([
    'say: s1x $items',
    'say: s2x $items',
    'say: s3x $items',
  ]);

  expect(unrolled('{ repeat: app, do: { $it: create /$it } }')).toEqual([
    'app1: create /app1',
    'app2: create /app2',
    'app3: create /app3',
  ]);

  expect(unrolled('{ repeat: 0, do: { kill: s1 } }', '{ repeat: 2, do: { kill: s1 }, off: true }')).toEqual([]);
});

test('an inner repeat has its own $it, and can take its count from the outer one', () => {
  expect(unrolled('{ repeat: 2, do: [{ repeat: $it, do: { say: in $it } }, say: out $it] }')).toEqual([
    'say: in 1',
    'say: out 1',
    'say: in 1',
    'say: in 2',
    'say: out 2',
  ]);
});

function faultsOf(lines: readonly string[], seed = '1'): string[] {
  const faults: string[] = [];
  const result = runToEnd(openRun(loadScenario(lines), { seed }), ({ world: { record } }) => {
    for (const note of notesOf(record)) {
      if (note.type === 'acted' && record.at > 2e6) {
        faults.push(`${record.at} ${note.action.type} ${'node' in note.action ? note.action.node : ''}`);
      }
    }
  });
  expect(result.ok).toBe(true);
  return faults;
}

test('chaos injects and ends one fault per interval until calm, whatever the script waits for', () => {
  const lines = [
    'chaos: { every: 4s, faults: [pause] }',
    'wait: 5s',
    '{ until: /k = never on all, within: 4s, measure: x }',
    'calm: all',
    'wait: 10s',
  ];
  const faults = faultsOf(lines)
    .slice(-7)
    .map((each) => each.split(' '));
  const start = Number(faults[0]?.[0]);
  expect(faults.map(([at, type]) => `${(Number(at) - start) / 1e6} ${type}`)).toEqual([
    '0 chaos',
    '0 pause',
    '3 resume',
    '4 pause',
    '7 resume',
    '8 pause',
    '9 calm',
  ]);
});

test('chaos depends on the seed, uses every kind of fault, and lets the run end', () => {
  const [one, again, other] = ['1', '1', '2'].map((seed) => faultsOf(['chaos: { every: 500ms }', 'wait: 15s'], seed));
  expect(one).toEqual(again);
  expect(one).not.toEqual(other);
  expect(one?.map((each) => each.split(' ')[1])).toEqual(
    expect.arrayContaining(['kill', 'power-loss', 'pause', 'partition', 'link', 'disk']),
  );

  expect(one?.length).toBeLessThan(80);
});

test.for(['workload', 'repeat', 'chaos', 'measure', 'do'])(
  'a client named %s takes precedence over the word',
  (name) => {
    const lines = [`${name}: set /k $x-$n-$it`, `{ ${name}: get /k, expect: $x-$n-$it }`];
    const { result } = measure(lines, `clients: [admin, ${name}]`);
    expect([result.ok, result.expectations.length]).toEqual([true, 2]);
    expect(listScriptSteps(loadScenario(lines, `clients: [admin, ${name}]`).source).at(-1)?.text).toBe(
      `${name}: get /k`,
    );
  },
);

const BAD: readonly (readonly [line: string, rest?: string])[] = [
  ['wait: 1s', 'clients: [admin, { name: app, count: 1021 }]'],
  ['wait: 1s', 'clients: [admin, { name: app, count: 5000 }]'],
  ['wait: 1s', 'clients: [admin, app2, { name: app, count: 2 }]'],
  ['wait: 1s', 'clients: [admin, { name: s, count: 2 }]'],
  ['workload: { clients: ap, do: get /k }'],
  ['workload: { clients: s1, do: get /k }'],
  ['workload: { clients: app }'],
  ['workload: { clients: app, do: sett /k x }'],
  ['workload: { clients: app, do: get /k, rate: 10 }'],
  ['workload: { clients: app, do: get /k, rate: 20000/s }'],
  ['workload: { clients: app, do: get /k, rate: 1/s, outstanding: 2 }'],
  ['workload: { clients: app, do: get /k, size: 1GB }'],
  ['workload: { clients: app, do: get /k, warmup: 2s, for: 1s }'],
  ['workload: { clients: app, do: get /k, as: my reads }'],
  ['workload: { clients: app, do: get /k, rate: 1000/s }\n  - wait: 10min'],
  ['workload: { clients: app, do: set /k $n, size: 900KB, rate: 100/s }\n  - wait: 1min'],
  ['workload: { clients: app, do: get /k }\n  - check: ap has outage below 1s'],
  ['workload: { clients: app, do: get /k }\n  - check: app has outrage below 1s'],
  ['workload: { clients: app, do: get /k }\n  - check: app has outage below 10'],
  ['workload: { clients: app, do: get /k }\n  - check: app has outage below ten'],
  ['workload: { clients: app, do: get /k }\n  - until: app has errors above 1'],
  ['check: recovery below 1s'],
  ['{ until: all serving, measure: elections }'],
  ['{ kill: s1, measure: x }'],
  ['repeat: 3'],
  ['{ repeat: -1, do: { wait: 1s } }'],
  ['{ repeat: followers, do: { kill: $it } }'],
  ['{ repeat: 2, do: kill s1 }'],
  ['{ repeat: 2, do: { wait: 1s }, at: 3s }'],
  ['{ repeat: [s1, s9], do: { kill: $it } }'],
  ['{ repeat: 99999999999999999999, do: { wait: 1s } }'],
  ['{ repeat: 1000, do: { repeat: 1000, do: { wait: 1s } } }'],
  ['chaos: { every: 1ms }'],
  ['chaos: { every: 1s, faults: [kill] }'],
];

test('bad input is refused before the run, with its place and an example', async () => {
  const messages = BAD.map(([line, rest = THREE_APPS]) => {
    try {
      openRun(loadScenario([line], rest));
      return `${line}\n=> accepted`;
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      return `${rest === THREE_APPS ? line : rest}\n=> ${error.message}`;
    }
  });
  await expect(`${messages.join('\n\n')}\n`).toMatchFileSnapshot('../golden/bad-input/workloads.txt');
});

test('the largest ensemble opens, and a workload that is stopped in time is within the limit', () => {
  expect(openRun(parseScenario('name: x\nclients: [{ name: c, count: 1021 }]', 'x')).ensemble.world.nodes).toHaveLength(
    1024,
  );
  const lines = [
    'workload: { clients: app, do: get /k, rate: 1000/s }',
    'wait: 1s',
    'workload: { clients: app, rate: 0/s }',
    'wait: 10min',
  ];
  expect(() => openRun(loadScenario(lines))).not.toThrow();
});

test('the editor completes workloads, groups, and the lines under repeat', () => {
  const offered = (line: string): string[] => {
    const text = `name: x\n${THREE_APPS}\nscript:\n  - ${line}`;
    return suggestionsAt(text.replace('|', ''), text.indexOf('|'))?.options.map(({ label }) => label) ?? [];
  };

  expect(offered('|')).toEqual(expect.arrayContaining(['workload', 'repeat', 'chaos', 'app1']));
  expect(offered('workload: { clients: | }')).toEqual(['app', 'admin', 'app1', 'app2', 'app3']);
  expect(offered('workload: { clients: app, | }')).toEqual([
    'do',
    'rate',
    'outstanding',
    'size',
    'warmup',
    'for',
    'as',
  ]);

  expect(offered('repeat: 3\n    |')).toEqual(['do', 'off']);
  expect(offered('repeat: 3\n    do:\n      - |')).toEqual(expect.arrayContaining(['kill', 'admin']));
  expect(offered('repeat: 3\n    do:\n      - kill: |')).toContain('leader');
});

test.for(ALL_CHAOS_KINDS)('the lines of a %s fault mean the same with and without the parser', (kind) => {
  const { ensemble } = openRun(parseScenario('name: Five\nensemble: { servers: 5 }\nclients: [alice]\n', 'five.yaml'));
  const lines = Array.from({ length: 10 }, (_, nth) =>
    faultLines(ensemble, { kinds: [kind], everyUs: 1_000_000 }, nth),
  ).flat();
  expect(lines).toHaveLength(['disconnect', 'expire', 'lose-reply', 'lose-request'].includes(kind) ? 10 : 20);
  for (const { written, parsed } of lines) {
    const { verb, value } = parseScriptLine(ensemble, JSON.stringify(written), 'chaos') as typeof parsed;
    expect({ verb, value }).toEqual(parsed);
  }
});
