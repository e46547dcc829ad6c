// A headline claims only the harm that the state of its run shows.

import { expect, test } from 'vitest';
import { makeNameLookup } from '../../src/ensemble/names.ts';
import { logView, nodeOfSid } from '../../src/ensemble/views.ts';
import { measureRun } from '../../src/experiment/outcome.ts';
import { MISSING_TXN_LABEL, violationLabels } from '../../src/explain/steps/headlines.ts';
import { describeViolation } from '../../src/properties/catalog.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { zablab } from '../support/command-line.ts';
import { everyNth, repeats } from '../support/sample.ts';
import { SHIPPED } from '../support/shipped-scenarios.ts';

const STRAY = `
name: A stray transaction
mutations: ZOOKEEPER-2845
mode: coarse
ensemble: { tickTime: 200ms }
traceHash: 3d8e19799a9a12c6
clients: [c1]
script: [kill: s3, until: leader elected, kill: s1, start: s3, wait: 2s, power-loss: s2, start: [s1, s2]]
expect: [violates: I-LOSS, violates: I-LOG, violates: I-REC]
`;

test(
  "a transaction is called missing only if its server hasn't both logged and applied it",
  { tags: ['release'] },
  () => {
    const bugs = SHIPPED.filter(([name]) => name.startsWith('scenarios/bugs/'));
    let checked = 0;
    for (const [file, text] of [...everyNth(bugs, 5), ['stray.yaml', STRAY] as const]) {
      const run = openRun(parseScenario(text, file));
      runToEnd(run, (ensemble) => {
        const { violations, state } = run.monitor.checker;
        for (const violation of violations.filter(({ event }) => event === ensemble.world.events)) {
          const { headline, record, zxids: [zxid] = [] } = violationLabels(violation.property, violation);
          if (record !== MISSING_TXN_LABEL) continue;

          const { sid, leader } = violation.operands as { sid?: number; leader?: number };
          const node = nodeOfSid(ensemble, (sid ?? leader)!);
          const { agree, tail } = state.ghost.servers[node]!.line;
          const applied = [...state.ghost.committed.chunks.flat().slice(0, agree), ...tail];
          const hasIt = [applied, logView(ensemble, node)].every((txns) => txns.some((txn) => txn.zxid === zxid));
          expect.soft(hasIt, `${file}: ${headline}`).toBe(false);
          checked += 1;
        }
      });
    }
    expect(checked).toBeGreaterThan(repeats(20, 2));
  },
);

test('explain reaches the violation that a hunt reported, and calls a stray transaction stray', async () => {
  expect((await zablab(['explain', '-', '--quiet'], { stdin: STRAY })).out).toMatch(
    /^A new leader has a stray transaction \(I-LOSS\).* 1\.1/,
  );
});

test("a purge that breaks Zab's rules is described as a purge", () => {
  const [file, text] = SHIPPED.find(([name]) => name.includes('bugs/purge-before-snapshot-synced'))!;
  const run = openRun(parseScenario(text, file), { check: ['I-SPEC'] });
  const { violation } = runToEnd(run).properties.find(({ id }) => id === 'I-SPEC')!;
  expect(describeViolation(violation!, makeNameLookup(run.ensemble))).toMatch(/^s\d purges \S+, so the history/);
});

test("an experiment doesn't count a stray transaction as lost data", () => {
  const [, loss] = SHIPPED.find(([name]) => name.endsWith('bugs/zookeeper-4643.yaml'))!;
  const outcomes = [STRAY, loss].map((text) =>
    measureRun(0, openRun(parseScenario(text.replace(/^expect:[^]*/m, ''), 'run.yaml'))),
  );
  for (const { violated } of outcomes) expect(violated).toContain('I-LOSS');
  expect(outcomes.map(({ hasLostData }) => hasLostData)).toEqual([false, true]);
});
