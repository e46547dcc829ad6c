// The start page without a browser. The sentence after each attempt is checked against the run behind it.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { forkEnsemble } from '../../src/ensemble/ensemble.ts';
import { parseCondition } from '../../src/scenario/condition.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { conditionHolds } from '../../src/simulation/conditions/evaluate-condition.ts';
import { NO_MONITOR, openSimulation } from '../../src/simulation/simulation.ts';
import { toSimulatorActions, applyOptimistically, type HomeAction } from '../../src/view/home/actions.ts';
import type { HomeState } from '../../src/view/home/state.ts';
import { chooseVerdict, type DataLossAttempt, type VerdictKind } from '../../src/view/home/verdict.ts';
import { parseChallengeLink } from '../../web/pages/home/challenge-link.ts';
import { nextAction } from '../../web/pages/home/next-action.ts';
import { VERDICT_TEXTS } from '../../web/text/home.ts';
import { simulateHomeActions } from '../../web/worker/home/handle-actions.ts';
import { performHomeAction, openHomeRun, type HomeRun } from '../../web/worker/home/run.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { activeBranch, extendBranch } from '../../web/worker/session.ts';
import { scenarioText } from './moment.ts';

const ALL = ['s1', 's2', 's3'];
const CABLES = [
  ['s1', 's2'],
  ['s1', 's3'],
  ['s2', 's3'],
];

/** Evaluates a scenario condition, which is independent of the page's view model. */
function is(run: HomeRun, condition: string): boolean {
  return conditionHolds(run.simulation.ensemble, parseCondition(condition)!, { bindings: [], oldEpoch: null });
}

/** Returns the run after further actions, without changing the original. */
function after(run: HomeRun, ...acts: readonly HomeAction[]): HomeRun {
  const future = {
    ...run,
    simulation: openSimulation({ ensemble: forkEnsemble(run.simulation.ensemble), monitor: NO_MONITOR }),
  };
  for (const act of acts) performHomeAction(future, act);
  return future;
}

const wake = (name: string): HomeAction => ({ act: 'wake', of: [name] });
const isOn = (run: HomeRun, name: string): boolean => !is(run, `${name} is down`);
const knows = (run: HomeRun): boolean => is(run, 'leader elected') && is(run, '/note exists on leader');
const isSilent = (run: HomeRun): boolean => is(run, 'no leader');
const isGone = (run: HomeRun): boolean => is(run, 'leader elected') && is(run, '/note missing on leader');
/** Whether the note could be recovered if all disks were available. */
const isOnSomeDisk = (run: HomeRun): boolean =>
  run.moment.servers.some(({ note }) => note !== 'none') &&
  after(run, { act: 'mend', of: ALL }, { act: 'restart', of: ALL }) !== null;
const wipedIn = (attempts: readonly DataLossAttempt[]): string[] => [
  ...new Set(attempts.flatMap(({ choice }) => (choice.act === 'wipe' ? choice.of : []))),
];

/** For each sentence, a check of everything that it claims about the run. */
const CLAIMS: Readonly<
  Record<VerdictKind, (run: HomeRun, it: string, attempts: readonly DataLossAttempt[]) => boolean>
> = {
  'one-killed': (run, it) => knows(run) && !isOn(run, it) && ALL.filter((name) => isOn(run, name)).length === 2,
  'two-killed': (run) => {
    const sleep = ALL.filter((name) => !isOn(run, name));
    return isSilent(run) && sleep.length === 2 && sleep.every((name) => knows(after(run, wake(name))));
  },
  'all-dark': (run) => isSilent(run) && CABLES.every((two) => knows(after(run, ...two.map(wake)))),
  'cable-cut': (run) => knows(run) && run.moment.cuts.length === 1 && ALL.every((name) => isOn(run, name)),
  'leader-cut-off': (run, _, attempts) => {
    const old = attempts.at(-1)!.before.servers.find(({ role }) => role === 'leads')!.name;
    return (
      knows(run) &&
      is(run, `leader is not ${old}`) &&
      is(run, `${old} is LOOKING`) &&
      ALL.every((name) => isOn(run, name))
    );
  },
  'one-wiped': (run, it, attempts) => knows(run) && is(run, `/note exists on ${it}`) && wipedIn(attempts).join() === it,
  'two-wiped': (run, _, attempts) => knows(run) && is(run, '/note exists on all') && wipedIn(attempts).length === 2,
  gone: (run, _, attempts) =>
    isGone(run) && wipedIn(attempts).length >= 2 && ALL.filter((name) => isOn(run, name)).length === 2,
  'third-woken': (run, it, attempts) =>
    isGone(run) &&
    is(run, `leader is not ${it}`) &&
    attempts.at(-1)!.before.servers.some(({ name, note }) => name === it && note !== 'none'),
  'all-wiped': (run, _, attempts) => wipedIn(attempts).length === 3 && !isOnSomeDisk(run),
  'all-started': (run) => knows(run) && is(run, '/note exists on all'),
  'brought-back': (run, it) => is(run, `leader is ${it}`) && is(run, '/note exists on all'),
  'last-copy': (run, it) => {
    const other = ALL.find((name) => name !== it && !isOn(run, name))!;
    return isSilent(run) && knows(after(run, wake(it))) && isGone(after(run, wake(other)));
  },
  'too-early': () => true,
  'two-left': (run) => knows(run),
  knows,
  lost: isGone,
  silent: (run) => isSilent(run) && isOnSomeDisk(run),
  'nobody-has-it': (run) => isSilent(run) && !isOnSomeDisk(run),
};

const server = fc.constantFrom(...ALL).map((name) => [name]);
const acts = fc.oneof(
  {
    weight: 8,
    arbitrary: fc.record({
      act: fc.constantFrom('kill', 'kill', 'cut-off', 'unplug', 'unplug', 'wipe', 'wipe', 'wipe', 'wake', 'mend'),
      of: server,
    }),
  },
  { weight: 2, arbitrary: fc.record({ act: fc.constantFrom('cut', 'join'), of: fc.constantFrom(...CABLES) }) },
  { weight: 1, arbitrary: fc.constant({ act: 'restart', of: ALL }) },
) as fc.Arbitrary<HomeAction>;

/** Performs the actions in order and checks each sentence against the run. Returns the last sentence. */
function lastSaying(order: readonly HomeAction[], isEarly = false): VerdictKind | null {
  const run = openHomeRun('hello', isEarly);
  const attempts: DataLossAttempt[] = [];
  let last: VerdictKind | null = null;
  for (const act of order) {
    if (toSimulatorActions(act, run.moment).length === 0) continue;
    attempts.push(performHomeAction(run, act));
    const { says, it } = chooseVerdict(attempts);
    expect(CLAIMS[says](run, it, attempts), `${says} of ${it}`).toBe(true);
    last = says;
  }

  return last;
}

const read = (text: string): HomeAction[] => parseChallengeLink(`#note=&did=${text}`)!.acts.slice();
const GONE = 'kill.s1,kill.s2,kill.s3,wipe.s1,wipe.s2,wake.s1,wake.s2';

test.for([
  ['kill.s3', 'one-killed'],
  ['kill.s3,kill.s2', 'two-killed'],
  ['unplug.s1,unplug.s2,unplug.s3', 'all-dark'],
  ['cut.s2.s3', 'cable-cut'],
  ['cut-off.s3', 'leader-cut-off'],
  ['wipe.s2', 'one-wiped'],
  ['wipe.s2,wipe.s3', 'two-wiped'],
  [GONE, 'gone'],
  [`${GONE},wake.s3`, 'third-woken'],
  [`${GONE},wake.s3,restart.s1.s2.s3`, 'lost'],
  [`${GONE},restart.s1.s2.s3`, 'brought-back'],
  ['kill.s3,kill.s2,wipe.s1,wipe.s2', 'last-copy'],
  ['unplug.s1,unplug.s2,unplug.s3,wipe.s1,wipe.s2,wipe.s3', 'all-wiped'],
  ['kill.s3,kill.s2,kill.s1,restart.s1.s2.s3', 'all-started'],
] as const)('the actions %s produce the message %s', { tags: ['release'] }, ([did, says]) =>
  expect(lastSaying(read(did))).toBe(says),
);

test('once the last copy of the note is discarded, the page offers to start over', () => {
  const run = openHomeRun('Meet Bob at 7', false);
  expect(nextAction(read(`${GONE},wake.s3`).map((each) => performHomeAction(run, each)))?.does).toBe('again');
});

test.for(['kill.s3', 'unplug.s1', 'cut.s1.s2', 'cut-off.s3'])(
  "%s: the view model shown before the run responds matches the run's first one",
  (text) => {
    const [choice] = read(text);
    const { before, moments } = performHomeAction(openHomeRun('Meet Bob at 7', false), choice!);
    const looks = ({ servers, cuts }: HomeState) => ({ powers: servers.map(({ power }) => power), cuts });
    expect(looks(applyOptimistically(choice!, before))).toEqual(looks(moments[0]!));
  },
);

test.for([false, true])(
  "no script line fails once the visitor's run is open in the workbench (early: %s)",
  (isEarly) => {
    for (const acts of ['kill.s3', 'unplug.s2', 'cut-off.s3'].map(read)) {
      const { scenario, clicks, event } = simulateHomeActions({ note: 'Meet Bob at 7', isEarly, acts }).run;
      const text = 'text' in scenario ? scenario.text : scenarioText(scenario.name);
      const session = openSession({ text, file: 'home.yaml', seed: '1', clicks, event });
      extendBranch(session, 70_000_000, 5000);
      const { outcome } = activeBranch(session).simulation.monitor;
      expect({ isDone: outcome.scriptDone, failed: outcome.decided.filter(({ ok }) => !ok) }).toEqual({
        isDone: true,
        failed: [],
      });
    }
  },
);

test("an action before alice's write is confirmed doesn't count", () =>
  expect(lastSaying(read('kill.s3'), true)).toBe('too-early'));

test("the home page's message is true after any attempts in any order", async () => {
  await fc.assert(
    fc.property(fc.array(acts, { minLength: 1, maxLength: 8 }), (order) => void lastSaying(order)),
    { numRuns: Number(process.env['RUNS'] ?? 8), seed: Number(process.env['SEED'] ?? 1) },
  );
});

test('each link to a lesson names a step that is reachable without completing a goal', () => {
  for (const [saying, { lesson, step = 1 }] of Object.entries(VERDICT_TEXTS)) {
    if (lesson === undefined) continue;
    const { beats = [] } = parseScenario(scenarioText(lesson), lesson).document;
    expect(beats[step - 1], saying).toBeDefined();
    expect(
      beats.slice(0, step - 1).filter(({ goal }) => goal !== undefined),
      saying,
    ).toEqual([]);
  }
});
