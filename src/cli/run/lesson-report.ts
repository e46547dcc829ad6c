/** `zablab run` on a lesson: plays its steps after the script, and reports each one. */

import { escapeControlChars } from '../../base/text.ts';
import type { ClientHistory } from '../../measurements/client-history.ts';
import { splitHeading } from '../../scenario/lesson/beats.ts';
import { checkLesson, type StepResult } from '../../simulation/lesson/check-lesson.ts';
import { describeSample } from '../../simulation/lesson/sample-answers.ts';
import type { Run, RunOptions } from '../../simulation/run-scenario.ts';
import { historyFigure } from '../../view/history/figure.ts';
import type { Terminal } from '../io/terminal.ts';
import type { ExecutedRun } from './execute.ts';
import { findExperimentProblem } from './step-experiment.ts';

/**
 * Adds the results of a lesson's steps to its run. A step that fails counts as an expectation that wasn't met. The
 * steps are written for the file's own run, so they aren't played after a reader's actions or with other bugs.
 */
export async function withLessonSteps(
  run: Run,
  options: RunOptions,
  played: ExecutedRun,
  terminal: Terminal,
): Promise<ExecutedRun> {
  const { scenario } = run;
  const isAltered = run.entries.length > 0 || options.mutations !== undefined || options.preset !== undefined;
  if (scenario.document.beats === undefined || isAltered || !played.isComplete) return played;

  const steps: StepResult[] = [];
  for (const step of checkLesson(scenario, options)) {
    const problem = step.problem ?? findExperimentProblem(scenario.document.beats[steps.length] ?? {}, null);
    steps.push({ ...step, problem });
    if (problem !== null) break;
    if (await terminal.breathe()) return { ...played, steps, isComplete: false };
  }

  const found = steps.at(-1)?.problem ?? null;
  if (found === null) return { ...played, steps };

  const failure = {
    text: `step ${steps.length}`,
    place: scenario.placeOf(['beats', steps.length - 1]),
    ok: false,
    found,
  };

  return {
    ...played,
    steps,
    result: { ...played.result, ok: false, expectations: [...played.result.expectations, failure] },
  };
}

export function formatLessonSteps({ scenario }: Run, { steps }: ExecutedRun): string {
  const { beats } = scenario.document;
  if (beats === undefined) return '';
  if (steps === undefined) return '\nSteps: not played, because this run has its own actions, bugs, or preset\n';

  const lines = steps.flatMap(({ answer, problem, samples = [], history }, i) => {
    const { say = '', goal } = beats[i] ?? {};
    const outcome =
      problem === null ? (answer ?? (goal === undefined ? null : 'the solution reaches the goal')) : 'FAILED';
    const heading = `  ${i + 1}. ${splitHeading(say.trim())[0].replace(/\s+/g, ' ')}${outcome === null ? '' : ` → ${outcome}`}`;
    const details = [...(history === undefined ? [] : describeHistory(history)), ...samples.map(describeSample)];
    return [heading, ...details.map((line) => `     ${line}`)].map((line) => escapeControlChars(line));
  });

  return [
    `\nSteps: ${steps.filter(({ problem }) => problem === null).length} of ${beats.length} played`,
    ...lines,
    '',
  ].join('\n');
}

function describeHistory(history: ClientHistory): string[] {
  const { premise, lines, verdict } = historyFigure(history, true);
  const conclusion = verdict === null ? '' : `${verdict.title}. ${verdict.why}`;
  return [premise, ...lines, conclusion].filter((line) => line !== '');
}
