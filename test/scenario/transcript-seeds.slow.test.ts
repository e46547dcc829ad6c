import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { isDemonstration } from '../../src/scenario/demonstration.ts';
import { resolveLinkedName } from '../../src/scenario/former/linked-texts.ts';
import { performsActions, splitHeading } from '../../src/scenario/lesson/beats.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { withoutSteps } from '../../src/scenario/pitfall.ts';
import { checkLesson } from '../../src/simulation/lesson/check-lesson.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { DEMONSTRATIONS, REPAIR_DEMONSTRATIONS } from '../../web/text/story.ts';
import { everyNth, repeats, sampleOf } from '../support/sample.ts';
import { failures, WITH_TRANSCRIPT } from './transcribed.ts';

/** The quick tier runs seed 2. */
const SEEDS = sampleOf(['3', '4', '5', '6'], 1);

/** It was replaced because it depends on the seed, and must stay as it is for old links. */
const SEED_DEPENDENT = 'scenarios/earlier/best-log-wins.yaml';

/** Its followers' progress varies most with the seed, so CI tries every seed. */
const ELECTION = 'basics/best-log-wins';

function loadBuiltIn(id: string) {
  const file = `scenarios/${id}.yaml`;
  return parseScenario(readFileSync(file, 'utf8'), file);
}

test.for([...DEMONSTRATIONS.keys(), ...REPAIR_DEMONSTRATIONS.keys()])(
  'the demonstration %s works on many seeds',
  (id) => {
    const scenario = loadBuiltIn(id);
    const seeds = Array.from({ length: id === ELECTION ? 20 : repeats(20, 4) }, (_, i) => String(i + 1));
    expect(seeds.filter((seed) => !runToEnd(openRun(scenario, { seed })).ok)).toEqual([]);
  },
);

const PITFALLS = WITH_TRANSCRIPT.filter(([file]) => file.startsWith('scenarios/pitfalls/'));

/** It has two steps for each of its histories, so it's longer than the others. */
const HISTORIES = 'scenarios/pitfalls/treating-a-read-as-current.yaml';

test.for(PITFALLS)('%s is a short demonstration that needs no special timeout, seed, or release', ([file, text]) => {
  const scenario = parseScenario(withoutSteps(text), file);
  expect(isDemonstration(scenario.document)).toBe(true);
  expect(scenario.document.script!.length).toBeLessThanOrEqual(file === HISTORIES ? 60 : 26);
  expect(text).not.toMatch(/\b(?:timeout|tickTime|syncLimit|seed|preset):/);

  // With seed 7, counting-on-a-majority elects a leader unless its script forces the race.
  const seeds = sampleOf(
    [7, ...Array.from({ length: 20 }, (_, i) => i + 1).filter((seed) => seed !== 7)].map(String),
    1,
  );

  const runs = seeds.flatMap((seed) => ['fixed', '3.9.5'].map((preset) => ({ seed, preset })));
  expect(runs.filter((options) => !runToEnd(openRun(scenario, options)).ok)).toEqual([]);
});

test.for(PITFALLS.filter(([file]) => file !== HISTORIES))(
  '%s has three or four steps that watch its script, ask once, and end with the cure',
  ([file, text]) => {
    const scenario = parseScenario(text, file);
    const { beats = [], ...demonstration } = scenario.document;
    expect(parseScenario(withoutSteps(text), file).document).toEqual(demonstration);
    expect([3, 4]).toContain(beats.length);
    expect(performsActions(beats)).toBe(false);
    expect(splitHeading(beats.at(-1)!.say)[0]).toMatch(/^The cure is /);

    // The first answer is the belief, so the run has to refute it.
    const refutations = beats.flatMap(({ answers = {} }) => Object.keys(answers).slice(1));
    expect(refutations).toHaveLength(1);
    for (const seed of sampleOf(['2', '1', '3', '4', '5', '6', '7'], 1)) {
      const steps = [...checkLesson(scenario, { seed })];
      expect(steps.flatMap(({ problem, answer }) => problem ?? answer ?? [])).toEqual(refutations);
    }
  },
);

test.for(sampleOf(['2', '1', '3', '4', '5', '6', '7'], 1))(
  'with seed %s, the checker judges the five histories, each by its own requests',
  (seed) => {
    const scenario = parseScenario(readFileSync(HISTORIES, 'utf8'), HISTORIES);
    expect(performsActions(scenario.document.beats!)).toBe(false);

    const steps = [...checkLesson(scenario, { seed })];
    expect(steps.flatMap(({ problem }) => problem ?? [])).toEqual([]);
    expect(steps.flatMap(({ answer }) => answer?.split(',')[0] ?? [])).toEqual(['Yes', 'No', 'No', 'Yes', 'Yes']);
    expect(steps.flatMap(({ history }) => history?.calls.length ?? [])).toEqual([2, 2, 3, 3, 3]);
  },
);

test.for([
  ['pitfalls/leading-until-disconnected', 'f995043f0a8ac058'],
  ['pitfalls/no-read-after-reconnect', '35e2841562d9ed0e'],
  ['pitfalls/wiping-a-voter', '982cff0a309484df'],
] as const)('a link from 0.15.0 to %s replays as it ran', ([id, hash]) => {
  expect(runToEnd(openRun(loadBuiltIn(resolveLinkedName(id, '0.15.0')))).traceHash).toBe(hash);
  expect(resolveLinkedName(id, '0.16.0')).toBe(id);
});

test('an old link to the election demonstration replays as it ran', () => {
  expect(runToEnd(openRun(loadBuiltIn(resolveLinkedName(ELECTION, '0.11.0')))).traceHash).toBe('87adade6d6df5d66');
  expect(resolveLinkedName(ELECTION, '0.12.0')).toBe(ELECTION);
});

const SEED_INDEPENDENT = WITH_TRANSCRIPT.filter(([file]) => file !== SEED_DEPENDENT);

describe.for(everyNth(SEED_INDEPENDENT, 5))('%s', ([file, text]) => {
  test('meets its expectations regardless of the seed', () => {
    const scenario = parseScenario(text, file);
    const found = SEEDS.flatMap((seed) =>
      failures(runToEnd(openRun(scenario, { seed }))).map((failure) => `seed ${seed}, ${failure}`),
    );
    expect(found).toEqual([]);
  });
});
