/** Checks answers to a lesson's challenge without a page. */

import type { Scenario } from '../../src/scenario/parse-scenario.ts';
import { checkLesson } from '../../src/simulation/lesson/check-lesson.ts';
import type { SampleResult } from '../../src/simulation/lesson/sample-answers.ts';
import type { RunOptions } from '../../src/simulation/run-scenario.ts';

type Line = Readonly<Record<string, unknown>>;

/** Plays the lesson up to the challenge at `index`, and checks each answer there. */
export function checkAnswers(
  scenario: Scenario,
  index: number,
  answers: readonly Line[][],
  options: RunOptions = {},
): readonly SampleResult[] {
  const wrong = Object.fromEntries(answers.map((lines) => [JSON.stringify(lines), lines]));
  const beats = (scenario.document.beats ?? [])
    .slice(0, index + 1)
    .map((beat, i) => (beat.goal === undefined ? beat : { ...beat, right: {}, wrong: i === index ? wrong : {} }));
  return [...checkLesson({ ...scenario, document: { ...scenario.document, beats } }, options)][index]?.samples ?? [];
}
