/**
 * Finds a scenario's independent mistakes. Reading stops at the first, so each is set aside before the scenario is read
 * again.
 */

import { validateScenarioNames } from '../scenario/check-names.ts';
import { InputError, InputErrorList } from '../scenario/input-error.ts';
import { buildScenario } from '../scenario/parse-scenario.ts';
import { runsPrograms } from '../scenario/programs/client-programs.ts';
import { comparePlaces, setAside } from '../scenario/set-aside.ts';
import { readScenarioYaml } from '../scenario/variables.ts';
import type { ParsedYaml } from '../scenario/yaml-text.ts';
import { listKnownNames } from './run-scenario.ts';

/** Each costs another reading. */
const ERRORS_MAX = 20;

/** Adds the scenario's other mistakes to an error in its text. Any other error is returned as it is. */
export function withOtherErrors<T>(error: T, text: string): T | InputErrorList {
  if (!(error instanceof InputError)) return error;

  const others = listOtherErrors(error, text);
  return others.length === 0 ? error : new InputErrorList(error, others);
}

/** Returns the errors that `first` hides, in the order of the file. It leaves out any that may only follow from another. */
export function listOtherErrors(first: InputError, text: string): InputError[] {
  if (first.place.line === 0) return [];

  const [again, ...others] = listErrors(text, first.place.file);
  const isReproduced = again !== undefined && comparePlaces(again.place, first.place) === 0;
  return isReproduced ? others.sort((a, b) => comparePlaces(a.place, b.place)) : [];
}

function listErrors(text: string, file: string): InputError[] {
  const read = catchInputError(() => readScenarioYaml(text, file));
  if (read instanceof InputError) return [read];

  const errors: InputError[] = [];
  const doubtfulWords = new Set<string>();
  let yaml: ParsedYaml = read;
  let arePathsKnown = true;

  const validate = (): void => {
    const scenario = buildScenario(yaml, text, file);
    validateScenarioNames(scenario, listKnownNames(scenario), arePathsKnown && !runsPrograms(scenario.document));
  };

  for (let i = 0; i < ERRORS_MAX; i++) {
    const error = catchInputError(validate);
    // An alias repeats its anchor's error.
    if (!(error instanceof InputError) || errors.some(({ place }) => comparePlaces(place, error.place) === 0)) break;

    const { rest, uses, mayDefine, mayCreateZnodes } = setAside(yaml, error);
    if (!uses.some((word) => doubtfulWords.has(word))) errors.push(error);
    if (rest === null) break;

    yaml = rest;
    arePathsKnown &&= !mayCreateZnodes;
    for (const word of mayDefine) doubtfulWords.add(word);
  }

  return errors;
}

function catchInputError<T>(read: () => T): T | InputError {
  try {
    return read();
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}
