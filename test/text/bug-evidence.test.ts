import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findMutation, MUTATIONS } from '../../src/mutations/catalog.ts';
import { isInReleases, releasesSince } from '../../src/mutations/releases.ts';
import { VERDICT_BY_REASON, type VerdictReason } from '../../src/real-server/verdict.ts';
import { bugScenarioId } from '../../src/text/bugs/entry.ts';
import { bugEvidenceOf, evidenceText } from '../../src/text/bugs/evidence.ts';
import { observationOf, RELEASE_BUGS } from '../generated/bug-observations.ts';
import { chooseReleases, judgeConfirm, judgeScript } from '../real/evidence/run-trial.ts';
import { OBSTACLES, scriptPath, TRIALS } from '../real/evidence/trials.ts';
import { addVerdict, readVerdicts, type Verdict } from '../real/evidence/verdicts.ts';

const records = readVerdicts();
const verdict = (release: string, outcome: Verdict['outcome']): Verdict => ({
  release,
  outcome,
  output: [],
  date: '',
  seconds: 0,
});

test('the verdicts name only bugs that exist, and agree with the catalog', () => {
  expect(Object.keys({ ...records, ...TRIALS, ...OBSTACLES }).filter((id) => findMutation(id)?.id !== id)).toEqual([]);

  const contradicted = MUTATIONS.filter((bug) => {
    const hasBug = (release: string): boolean => isInReleases(bug.versions, release);
    const isAgainst = ({ release, outcome }: Verdict): boolean =>
      (outcome === 'passed' && hasBug(release)) || (outcome === 'different' && bug.shownOnlyBy !== 'model');
    return !bugEvidenceOf(bug).reproducedOn.every(hasBug) || records[bug.id]?.runs?.some(isAgainst);
  });
  expect(contradicted.map(({ id }) => id)).toEqual([]);
});

test('every bug of a release from 3.6 on has either a verdict or an obstacle', () => {
  const releases = ['master', ...releasesSince('3.6.0')];
  const recent = RELEASE_BUGS.filter(({ versions }) => releases.some((release) => isInReleases(versions, release)));
  const untried = recent.filter(
    ({ id }) => records[id]?.runs === undefined && records[id]?.earlier?.shownOn === undefined,
  );
  expect(untried.map(({ id }) => id).toSorted()).toEqual(Object.keys(OBSTACLES).toSorted());
});

test('every trial has its scenario or script, and uses a control if there is one', () => {
  const broken = Object.entries(TRIALS).filter(([id, trial]) => {
    if ('real' in trial) return !existsSync(`scenarios/${bugScenarioId({ id })}.yaml`);
    return readFileSync(scriptPath(id), 'utf8').includes('is_control') !== (trial.script === 'with-control');
  });
  expect(broken).toEqual([]);
});

test("a release from before the bug isn't a control", () => {
  const installed = ['3.6.2', '3.9.4', '3.8.0'].map((release) => ({ release, classPath: '' }));
  const chosen = (versions: string): string[] => chooseReleases(versions, installed).map(({ release }) => release);
  expect(['3.6.3-3.9.2', '3.7.0-master', '3.9.5'].map(chosen)).toEqual([['3.8.0', '3.9.4'], ['3.9.4'], []]);
});

test("confirm shows a bug only with the model's own violation, and a slow run contradicts nothing", () => {
  const judge = (reason: VerdictReason, withReal = ['I-LOSS']) =>
    judgeConfirm({ reason, verdict: VERDICT_BY_REASON[reason], withReal });
  expect([judge('like-model'), judge('fixed', []), judge('missing-violation', [])]).toEqual([
    'shown',
    'passed',
    'different',
  ]);

  const open = [
    judge('like-model', []),
    judge('like-preset'),
    judge('slow-machine'),
    judge('unfinished'),
    judge('off-schedule'),
  ];
  expect(new Set(open)).toEqual(new Set(['inconclusive']));
});

test('a script shows a bug only if its control ends without harm, and never contradicts one', () => {
  const [harm, none, cutShort] = [['The harm shows.'], ['No harm.'], ['Acknowledged: /b']];
  expect([judgeScript(true, harm), judgeScript(true, harm, none), judgeScript(false, none)]).toEqual([
    'shown',
    'shown',
    'passed',
  ]);

  const open = [
    judgeScript(true, none),
    judgeScript(true, harm, harm),
    judgeScript(true, harm, cutShort),
    judgeScript(false, cutShort),
  ];
  expect(new Set(open)).toEqual(new Set(['inconclusive']));
});

test('an inconclusive run never replaces a result', () => {
  const [shown, open, other] = [
    verdict('3.8.0', 'shown'),
    verdict('3.8.0', 'inconclusive'),
    verdict('3.9.4', 'inconclusive'),
  ];
  expect([open, other, shown, open].reduce<Verdict[]>(addVerdict, [])).toEqual([shown, other]);
});

test('only a run that showed the bug counts as a reproduction', () => {
  const runs = [verdict('3.6.2', 'shown'), verdict('3.8.0', 'inconclusive'), verdict('3.9.4', 'passed')];
  expect(observationOf('x', { earlier: { shownOn: ['3.6.3'] }, runs })).toEqual({
    on: ['3.6.2', '3.6.3'],
    note: 'scenarios/real/x.py shows it. The fix held on 3.9.4. A trial was inconclusive on 3.8.0.',
  });
});

test('the evidence lists releases in order, whichever way they were confirmed', () => {
  expect(evidenceText(bugEvidenceOf({ id: 'ZOOKEEPER-5094', issues: [] }))).toMatch(
    /^Reproduced on 3\.6\.3, 3\.8\.0, .*3\.9\.4/,
  );
});

test("a ticket whose fix introduced a bug doesn't count as a report of it", () => {
  expect(bugEvidenceOf({ id: 'child-lost-on-replay', issues: [4846] }).tickets).toEqual([]);
  expect(bugEvidenceOf({ id: 'log-read-across-holes', issues: [2846] }).tickets).toEqual(['ZOOKEEPER-2846']);
});
