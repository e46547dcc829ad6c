import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { loadPrograms } from '../../../src/library/sandbox/load-programs.ts';
import { parseCondition } from '../../../src/scenario/condition.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { readCondition } from '../../../src/simulation/conditions/evaluate-condition.ts';
import { openRun } from '../../../src/simulation/run-scenario.ts';
import { repeats } from '../../support/sample.ts';
import { ORACLES } from './conditions.ts';
import { generateShortRun, playUnchecked } from './runs.ts';
import { Witness } from './witness.ts';

const CASES = Object.entries(ORACLES).flatMap(([kind, oracles]) =>
  Object.entries(oracles).map(([text, oracle]) => ({
    kind,
    text,
    oracle,
    parsed: parseCondition(text)!,
    answers: new Set<string>(),
  })),
);
const SCOPE = { bindings: [], oldEpoch: 1 };
/** Each run checks one in this many conditions, which keeps it cheap. */
const STRIDE = repeats(11, 7);
const PROGRAM_STRIDE = 50;
/** Few runs make these kinds both true and false, so each is also checked in one that does. */
const RARE_SEEDS: Record<string, number> = { expired: 35, 'in-log': 11 };

/** It depends only on the text, so that a new oracle doesn't change which runs check the others. */
const turnOf = (text: string): number => createHash('sha1').update(text).digest().readUInt32BE() % STRIDE;

test('each oracle is listed under its own kind of condition', () => {
  expect(CASES.filter(({ kind, parsed }) => parsed.is !== kind)).toEqual([]);
});

test('every kind of condition agrees with its oracle after each event', async () => {
  await loadPrograms(generateShortRun(1, true));
  const disagreements = new Map<string, string>();

  for (let seed = 1; seed <= repeats(5000, 50); seed++) {
    const hasProgram = seed % PROGRAM_STRIDE === 0;
    const isDue = ({ kind, text }: (typeof CASES)[number]) =>
      turnOf(text) === seed % STRIDE || RARE_SEEDS[kind] === seed;
    const cases = CASES.filter((each) => (each.kind === 'reports' ? hasProgram : isDue(each)));
    const { ensemble } = openRun(parseScenario(generateShortRun(seed, hasProgram), 'test.yaml'));
    const witness = new Witness(ensemble);

    playUnchecked(ensemble, () => {
      witness.observe();
      for (const { text, oracle, parsed, answers } of cases) {
        const [actual, expected] = [readCondition(ensemble, parsed, SCOPE), String(oracle(witness) ?? 'unreadable')];
        answers.add(expected);
        if (actual === expected || disagreements.has(text)) continue;
        disagreements.set(
          text,
          `"${text}" is ${actual}, not ${expected}, with seed ${seed} at event ${ensemble.world.events}`,
        );
      }
    });
  }

  expect([...disagreements.values()].join('\n')).toBe('');
  const exercised = CASES.filter(({ answers }) => answers.has('true') && answers.has('false'));
  expect([...new Set(exercised.map(({ kind }) => kind))]).toEqual(Object.keys(ORACLES));
});
