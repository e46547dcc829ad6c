/** Sets a sheet's questions: for each kind or file on the command line, one problem for each seed. */

import { existsSync } from 'node:fs';
import { assert } from '../../../base/assert.ts';
import { joinWithAnd } from '../../../base/english.ts';
import { makeDraws } from '../../../practice/draws.ts';
import { generateProblem } from '../../../practice/generate.ts';
import { findKind, KIND_SUMMARIES } from '../../../practice/kinds.ts';
import { readProblemVariants } from '../../../practice/own-problem.ts';
import type { Problem } from '../../../practice/problem.ts';
import { InputError } from '../../../scenario/input-error.ts';
import { PROBLEM_KINDS } from '../../../scenario/problem-kinds.ts';
import { formatWarning } from '../../../simulation/warnings/warning.ts';
import { readScenarioOrExperiment, wholeFileLocation } from '../../io/scenario-input.ts';
import type { Terminal } from '../../io/terminal.ts';

export interface Variant {
  readonly seed: number;
  readonly problem: Problem;
}

export interface Question {
  /** The kind or file on the command line. */
  readonly source: string;
  /** With its number, as in "1. Who can win?". */
  readonly title: string;
  /** The start of its figures' names, as in "1-winners". */
  readonly slug: string;
  /** One for each seed. An own problem repeats if it has fewer variants than that. */
  readonly variants: readonly Variant[];
}

export interface SheetRequest {
  readonly sources: readonly string[];
  readonly seeds: readonly number[];
  readonly secret: string;
}

/** With more, Moodle has no share of the points for each right choice. */
const CHOICES_MAX = 20;

/** Throws InputError. */
export async function setQuestions({ sources, seeds, secret }: SheetRequest, terminal: Terminal): Promise<Question[]> {
  const questions: Question[] = [];
  for (const [i, source] of sources.entries()) {
    // A kind that's named twice needs other problems the second time.
    const repeats = sources.slice(0, i).filter((each) => each === source).length;
    const salt = repeats === 0 ? secret : `${secret} ${repeats}`;

    const kind = findKind(source);
    const { title, problemAt } =
      kind === null
        ? await readOwnProblem(source, salt, terminal)
        : { title: KIND_SUMMARIES[kind].title, problemAt: (seed: number) => generateProblem(kind, seed, salt) };

    const variants = seeds.map((seed) => ({ seed, problem: problemAt(seed) }));
    questions.push({ source, title: `${i + 1}. ${title}`, slug: `${i + 1}-${kind ?? 'own'}`, variants });
  }
  return questions;
}

/** Returns the variants without those that repeat an earlier one. */
export function listDistinct({ variants }: Question): Variant[] {
  return variants.filter((variant) => variants.find(({ problem }) => problem === variant.problem) === variant);
}

/** Consecutive seeds go through all the variants before one repeats. A secret shuffles them. */
async function readOwnProblem(
  source: string,
  salt: string,
  terminal: Terminal,
): Promise<{ readonly title: string; readonly problemAt: (seed: number) => Problem }> {
  if (source !== '-' && !existsSync(source)) {
    throw new InputError(
      wholeFileLocation(source),
      `there's no such file or kind of problem. The kinds are ${joinWithAnd(PROBLEM_KINDS)}.`,
    );
  }

  const { text, file } = await readScenarioOrExperiment(source, terminal);
  const written = readProblemVariants(text, file);
  for (const warning of new Set(written.flatMap(({ warnings }) => warnings.map(formatWarning)))) {
    terminal.err(`${warning}\n`);
  }

  if (written.some(({ problem }) => problem.choices.length > CHOICES_MAX)) {
    throw new InputError(
      wholeFileLocation(file),
      `a sheet's problem can have at most ${CHOICES_MAX} choices. Shorten the logs.`,
    );
  }

  const variants = salt === '' ? written : makeDraws(salt).shuffle(written);
  const variantAt = (seed: number): (typeof written)[number] => {
    const variant = variants[(seed + variants.length - 1) % variants.length];
    assert(variant !== undefined, 'a problem has a variant');
    return variant;
  };
  return { title: variantAt(1).scenario.document.name, problemAt: (seed) => variantAt(seed).problem };
}
