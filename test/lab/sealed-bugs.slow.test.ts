// Lab 6: no command or page gives a sealed bug's rule away before the bug has made a run violate an invariant.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { LAB_BUGS } from '../../src/lab/bugs.ts';
import { DECISION_NAMES } from '../../src/lab/exported-decisions.ts';
import { scenarioForBugAnswer } from '../../src/lab/find-lab.ts';
import { loadSandbox } from '../../src/lab/sandbox/sandbox.ts';
import { loadSealedBug, sealBug } from '../../src/lab/sealed-bug.ts';
import { customMutationName } from '../../src/mutations/custom-mutations.ts';
import { chooseBranch } from '../../web/worker/branches.ts';
import { compareWith } from '../../web/worker/compare.ts';
import { runAgain } from '../../web/worker/counterpart.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { protocolAt } from '../../web/worker/protocol/steps.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { sampleOf } from '../support/sample.ts';

/** `commits` is also an ordinary word, so it counts only with its layer or as the student's own. */
const RULE = new RegExp(
  `zab\\.\\w|rule of Zab|your commits|append-synced|pass-on|${DECISION_NAMES.filter((name) => name !== 'commits').join('|')}`,
);
const HARMLESS = 'clients: [alice]\nscript: [{ until: all serving }, { alice: create /a }]';
const FAILING_LINE = `${HARMLESS.slice(0, -1)}, { check: no leader }]`;
/** Wiping every server loses the write with or without the bug. */
const UNRELATED = `${HARMLESS.slice(0, -1)}, { kill: all }, { wipe: all }, { start: all }, { until: all serving }]`;

const { open } = await loadSandbox();
const sealedOf = (id: string): string =>
  sealBug(
    LAB_BUGS.find((bug) => bug.id === id)!,
    'somebody',
  );
const solutionOf = (id: string): string => readFileSync(`test/lab/find/${id}.yaml`, 'utf8');

function scenarioOf(id: string, answer: string): string {
  const bugs = JSON.stringify(Array.from({ length: 4 }, () => sealedOf(id)));
  return scenarioForBugAnswer('bug-1', `bug-1:\n${answer.replace(/^/gm, '  ')}\nbugs: ${bugs}\n`, 'find.yaml');
}

async function outputOf(command: string, id: string, answer: string, ...flags: string[]): Promise<string> {
  const file = join(newFolder(), 'run.yaml');
  writeFileSync(file, scenarioOf(id, answer));
  const { out, err } = await zablab([command, file, ...flags]);
  return out + err;
}

const IDS = sampleOf([...new Set(['fsync-of-nothing', 'never-forced', ...LAB_BUGS.map(({ id }) => id)])], 2);

test.for(IDS)('`explain`, `run`, and `report` keep the rule of %s', async (id) => {
  for (const answer of [HARMLESS, FAILING_LINE, UNRELATED]) {
    const text = await outputOf('explain', id, answer, '--level', 'detail');
    expect(text).toContain('This bug is sealed');
    expect(text + (await outputOf('explain', id, answer, '--json'))).not.toMatch(RULE);
  }

  const report = newFolder();
  expect(await outputOf('report', id, HARMLESS, '--out', report)).not.toMatch(RULE);

  // With or without a bug, an event in the trace names the plan that it belongs to.
  const read = (name: string): string => readFileSync(join(report, name), 'utf8').replaceAll(/"plan":"\w+"/g, '');
  expect(readdirSync(report).filter((name) => RULE.test(read(name)))).toEqual([]);
  expect(await outputOf('run', id, HARMLESS, '--level', 'detail')).not.toMatch(RULE);
});

test('`explain` shows the rule once the bug violates an invariant', async () => {
  expect(await outputOf('explain', 'fsync-of-nothing', solutionOf('fsync-of-nothing'))).toContain(
    'snapshot, fsync, append-synced',
  );
});

test("a hunt that finds nothing doesn't name the rule", async () => {
  const text = await outputOf(
    'hunt',
    'cuts-too-little',
    HARMLESS,
    '--seeds',
    '1..1',
    '--invariant',
    'I-LEAD',
    '--jobs',
    '1',
  );
  expect(text).toContain('found nothing');
  expect(text).not.toMatch(RULE);
});

test("a conflict with another bug doesn't name the rule", async () => {
  const ids = ['fsync-of-nothing', 'epoch-not-kept'];
  for (const id of ids) loadSealedBug('find', sealedOf(id), open);
  const bugs = ids.flatMap((id) => ['--bug', customMutationName('find', sealedOf(id))]);
  expect(await outputOf('run', 'epoch-not-kept', HARMLESS, ...bugs)).toContain('both change the same rule');
});

test('the Protocol tab shows the broken condition only after the bug has violated an invariant', () => {
  const id = 'never-forced';
  loadSealedBug('find', sealedOf(id), open);
  const protocolOf = (answer: string) => {
    const session = openSession({ text: scenarioOf(id, answer), file: 'run.yaml', seed: null, event: 0 });
    moveTo(session, { time: 30_000_000 });
    let view = protocolAt(session);
    while (!view.isDone) view = protocolAt(session);
    return view;
  };

  for (const answer of [HARMLESS, UNRELATED]) {
    expect(protocolOf(answer)).toMatchObject({ isSealed: true, firings: [], end: null });
  }

  expect(protocolOf(solutionOf(id))).toMatchObject({ end: { type: 'broken' } });
});

test('Compare shows the differences from the fix only after a violation', () => {
  const id = 'fsync-of-nothing';
  loadSealedBug('find', sealedOf(id), open);
  const compare = (answer: string) => {
    const session = openSession({ text: scenarioOf(id, answer), file: 'run.yaml', seed: null, event: 0 });
    moveTo(session, { time: 30_000_000 });
    runAgain(session, { seed: null, overrides: { mutations: [] } }, () => {});
    const views = [compareWith(session, { branch: 1, since: null }), compareWith(session, { branch: 1, since: 1 })];
    chooseBranch(session, 1);
    return [...views, compareWith(session, { branch: 0, since: null })];
  };

  for (const view of compare(HARMLESS)) {
    expect(view).toMatchObject({ isSealed: true, headline: null, first: null, narration: [] });
  }

  expect(compare(solutionOf(id)).map((view) => view?.headline ?? null)).not.toContain(null);
});
