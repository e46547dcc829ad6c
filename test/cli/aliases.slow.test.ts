// Each thing has one preferred name, and the names from earlier releases keep working.

import { expect, test } from 'vitest';
import { simulate } from '../../src/index.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { normalizeVerbAliases } from '../../src/search/shrink/document.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { zablab } from '../support/command-line.ts';

test.for([
  ['invariants', 'properties'],
  ['invariants', 'promises'],
])('list %s is the same as list %s', async ([preferred = '', alias = '']) => {
  const listed = await zablab(['list', preferred]);
  expect(listed.out).toMatch(/^Invariants .*\n {2}I-LEAD /);
  expect(await zablab(['list', alias])).toEqual(listed);
});

test('list bugs describes each bug instead of printing its catalog code', async () => {
  const { out } = await zablab(['list', 'bugs']);
  expect(out).toMatch(/^ {2}ZOOKEEPER-4643 +Follower .* \(violates I-LOSS/m);
  expect(out).not.toMatch(/ {2}[A-Z]\d+ {2}/);
});

test.for(['--invariant', '--property', '--check'])('run %s checks an optional invariant', async (flag) => {
  const { out } = await zablab(['run', 'failures/leader-crash', flag, 'I-SYNC', flag, 'I-DUR']);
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

test('bench museum is bench all-bugs', async () => {
  const answerTo = async (part: string): Promise<string> => (await zablab(['bench', part, '--cpu-limit', 'soon'])).err;
  expect(await answerTo('museum')).toBe(await answerTo('all-bugs'));
  expect(await answerTo('all-bugs')).toContain('--cpu-limit');
});
