// Misspells one word at a time in a scenario's checks, and finds out whether a run notices.

import { InputError } from '../../src/scenario/input-error.ts';
import { scenarioFromPlainData } from '../../src/scenario/parse-scenario.ts';
import { readScenarioYaml } from '../../src/scenario/variables.ts';
import { isRecord } from '../../src/scenario/yaml-text.ts';
import { buildRunResult } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../src/simulation/simulation.ts';

export interface Misspelling {
  /** The misspelled check, with its key. */
  readonly check: string;
  /** The whole value around it, as plain data. */
  readonly plain: unknown;
}

const CHECK_KEYS = ['expect', 'check', 'until', 'always', 'eventually'];

export function listMisspellings(file: string, text: string): Misspelling[] {
  return misspellChecks(readScenarioYaml(text, file).plain);
}

export function tryMisspelling({ plain }: Misspelling): 'refused' | 'failed' | 'warned' | 'unnoticed' {
  try {
    const run = openRun(scenarioFromPlainData(plain, 'misspelled'));
    const simulation = openSimulation(run);
    advanceSimulation(simulation, { stops: () => simulation.monitor.outcome.decided.at(-1)?.ok === false });

    const { ok, expectations, warnings } = buildRunResult(run, simulation);
    if (!ok || expectations.some((each) => !each.ok)) return 'failed';
    return warnings.some(({ kind }) => kind !== 'not-modeled') ? 'warned' : 'unnoticed';
  } catch (error) {
    if (error instanceof InputError) return 'refused';
    throw error;
  }
}

function misspellChecks(value: unknown): Misspelling[] {
  if (Array.isArray(value)) {
    return value.flatMap((each, i) =>
      misspellChecks(each).map(({ check, plain }) => ({ check, plain: value.with(i, plain) })),
    );
  }
  if (!isRecord(value)) return [];

  return Object.entries(value).flatMap(([key, own]) => {
    if (key === 'script' || key === 'do') {
      return misspellChecks(own).map(({ check, plain }) => ({ check, plain: { ...value, [key]: plain } }));
    }
    if (!CHECK_KEYS.includes(key)) return [];

    return misspellWords(own).map((wrong) => {
      const isSection = Array.isArray(own) && Array.isArray(wrong) && 'name' in value;
      const check: unknown = isSection ? wrong.find((each, i) => each !== own[i]) : wrong;
      return { check: `${key}: ${JSON.stringify(check)}`, plain: { ...value, [key]: wrong } };
    });
  });
}

/** Returns one copy of the value for each word in its keys and texts, with that word's last letter doubled. */
function misspellWords(value: unknown): unknown[] {
  if (Array.isArray(value)) return value.flatMap((each, i) => misspellWords(each).map((wrong) => value.with(i, wrong)));

  if (isRecord(value)) {
    return Object.keys(value).flatMap((key) => {
      const { [key]: own, ...others } = value;
      const wrongKeys = misspellWords(key).map((wrong) => ({ ...others, [String(wrong)]: own }));
      return [...wrongKeys, ...misspellWords(own).map((wrong) => ({ ...value, [key]: wrong }))];
    });
  }

  const text = String(value);
  return [...text.matchAll(/[a-z](?![a-z])/gi)].map(({ index }) => text.slice(0, index + 1) + text.slice(index));
}
