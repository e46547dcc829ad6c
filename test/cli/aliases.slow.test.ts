// Each thing has one preferred name, and a few have a second one.

import { expect, test } from 'vitest';
import { simulate } from '../../src/index.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { normalizeVerbAliases } from '../../src/search/shrink/document.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { zablab } from '../support/command-line.ts';

test('list bugs describes each bug instead of printing its catalog code', async () => {
  const { out } = await zablab(['list', 'bugs']);
  expect(out).toMatch(/^ {2}ZOOKEEPER-4643 +Follower .* \(violates I-LOSS/m);
  expect(out).not.toMatch(/ {2}[A-Z]\d+ {2}/);
});

test('run --invariant checks an optional invariant', async () => {
  const { out } = await zablab(['run', 'failures/leader-crash', '--invariant', 'I-SYNC', '--invariant', 'I-DUR']);
  expect(out).toContain(' --invariant I-SYNC --invariant I-DUR\n');
});

test('crash in a script is the same as kill', () => {
  const hashOf = (verb: string): string =>
    runToEnd(
      openRun(
        parseScenario(
          `name: a\nscript:\n- until: leader elected\n- { ${verb}: leader, as: old }\n- start: old\n`,
          'a.yaml',
        ),
        {},
      ),
    ).traceHash;
  expect(hashOf('crash')).toBe(hashOf('kill'));
  expect(normalizeVerbAliases({ script: [{ crash: 's1' }] })).toEqual({ script: [{ kill: 's1' }] });
});

test('a client named crash still makes requests', () => {
  const document = { name: 'a', clients: ['crash'], script: [{ crash: 'create /a' }] };
  expect(parseScenario(JSON.stringify(document), 'a.yaml').lines).toMatchObject([
    { verb: 'operation', client: 'crash' },
  ]);
  expect(normalizeVerbAliases(document)).toEqual(document);
});

test('kill in the library is the same as crash', () => {
  const sim = simulate();
  expect([sim.kill('s1'), sim.crash('s2')].map((name) => sim.server(name).state)).toEqual(['down', 'down']);
});
