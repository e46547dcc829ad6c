/** Sets a sheet's questions: for each kind or file on the command line, one problem for each seed. */

import { existsSync } from 'node:fs';
import { assert } from '../../../base/assert.ts';
import { joinWithAnd } from '../../../base/english.ts';
import { makeDraws } from '../../../practice/draws.ts';
import { generateProblem } from '../../../practice/generate.ts';
import { findKind, KIND_SUMMARIES } from '../../../practice/kinds.ts';
import { readProblemVariants, type ProblemVariant } from '../../../practice/own-problem.ts';
import { judgeOwnRun } from '../../../practice/own-run.ts';
import type { Problem } from '../../../practice/problem.ts';
import { InputError } from '../../../scenario/input-error.ts';
import { PROBLEM_KINDS } from '../../../scenario/problem-kinds.ts';
import { readScenarioOrExperiment, wholeFileLocation } from '../../io/scenario-input.ts';
import type { Terminal } from '../../io/terminal.ts';

export interface Variant {
  readonly seed: number;
  /** Like its question's, but an own problem's name may have variables. */
  readonly title: string;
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

type TitledProblem = Omit<Variant, 'seed'>;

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
    const problemAt =
      kind === null
        ? await readOwnProblem(source, salt, terminal)
        : (seed: number) => ({ title: KIND_SUMMARIES[kind].title, problem: generateProblem(kind, seed, salt) });

    const problems = seeds.map((seed) => ({ seed, ...problemAt(seed) }));
    const variants = problems.map((each) => ({ ...each, title: `${i + 1}. ${each.title}` }));
    questions.push({
      source,
      title: `${i + 1}. ${nameQuestion(problems)}`,
      slug: `${i + 1}-${kind ?? 'own'}`,
      variants,
    });
  }
  return questions;
}

/** Returns the variants without those that repeat an earlier one. */
export function listDistinct({ variants }: Question): Variant[] {
  return variants.filter((variant) => variants.find(({ problem }) => problem === variant.problem) === variant);
}

/** Returns the variants' title if they share one, and otherwise their kind's. */
function nameQuestion([first, ...others]: readonly TitledProblem[]): string {
  assert(first !== undefined, 'a question has a variant');
  return others.every(({ title }) => title === first.title) ? first.title : KIND_SUMMARIES[first.problem.kind].title;
}

/** Consecutive seeds go through all the variants before one repeats. A secret shuffles them. */
async function readOwnProblem(
  source: string,
  salt: string,
  terminal: Terminal,
): Promise<(seed: number) => TitledProblem> {
  if (source !== '-' && !existsSync(source)) {
    throw new InputError(
      wholeFileLocation(source),
      `there's no such file or kind of problem. The kinds are ${joinWithAnd(PROBLEM_KINDS)}.`,
    );
  }

  const { text, file } = await readScenarioOrExperiment(source, terminal);
  const written = readProblemVariants(text, file);
  for (const variant of written) checkVariant(variant);

  const variants = salt === '' ? written : makeDraws(salt).shuffle(written);
  return (seed) => {
    const variant = variants[(seed + variants.length - 1) % variants.length];
    assert(variant !== undefined, 'a problem has a variant');
    return { title: variant.scenario.document.name, problem: variant.problem };
  };
}

function checkVariant({ scenario, problem: { choices } }: ProblemVariant): void {
  const refuse = (message: string): InputError => new InputError(wholeFileLocation(scenario.file), message);

  if (choices.length > CHOICES_MAX) {
    throw refuse(`a sheet's problem can have at most ${CHOICES_MAX} choices. Shorten the logs.`);
  }

  if (choices.every(({ can }) => !can)) {
    throw refuse("none of this problem's choices can happen, but a quiz needs a right one. Change the logs.");
  }

  const [failure] = judgeOwnRun(scenario).failures;
  if (failure !== undefined) throw refuse(`in this problem's own run, ${failure}. \`zablab run\` says why.`);
}
