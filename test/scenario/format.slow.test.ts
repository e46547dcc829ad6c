import { expect, test } from 'vitest';
import { listBuiltInScenarios, readBuiltInScenario } from '../../src/cli/io/scenario-input.ts';
import { formatScenarioYaml } from '../../src/scenario/format.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { readYaml } from '../../src/scenario/yaml-text.ts';
import { everyNth } from '../support/sample.ts';

test.for(everyNth(listBuiltInScenarios(), 6))('%s: serializing and reparsing gives the same values', (name) => {
  const text = readBuiltInScenario(name);
  const plain = readYaml(text, name).plain;
  if (typeof plain !== 'object' || plain === null) throw new Error(`${name} is no map`);

  const written = formatScenarioYaml(Object.fromEntries(Object.entries(plain)));
  expect(readYaml(written, name).plain).toEqual(plain);
  parseScenario(written, name);
});

test('scenarioText writes one entry per line, inlines short values, and quotes only when YAML requires it', () => {
  const text = formatScenarioYaml({
    name: 'x',
    seed: '01',
    mutations: ['ZOOKEEPER-4643', 'ZOOKEEPER-4646'],
    ensemble: { servers: '5', tickTime: '200ms' },
    clients: ['alice', { name: 'bob', servers: 's1, s2' }],
    script: [
      { alice: 'set /a x', async: 'true', at: '2.5s' },
      { hold: { type: 'UPTODATE', from: 's3', to: 's2' } },
      { partition: [['s1', 'alice'], 'rest'] },
    ],
    expect: [{ violates: 'I-LOSS' }],
  });
  expect(text).toBe(`name: x
seed: 01
mutations: [ ZOOKEEPER-4643, ZOOKEEPER-4646 ]
ensemble: { servers: 5, tickTime: 200ms }
clients:
  - alice
  - { name: bob, servers: "s1, s2" }
script:
  - alice: set /a x
    async: true
    at: 2.5s
  - hold: { type: UPTODATE, from: s3, to: s2 }
  - partition: [ [ s1, alice ], rest ]
expect:
  - violates: I-LOSS
`);
});
