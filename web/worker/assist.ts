/** Checks, completes, and explains the scenario editor's text. Loaded on first use. */
import { explainLine, type LineHistory } from '../../src/explain/line/explain-line.ts';
import { QUICK_EVENTS_MAX } from '../../src/explain/line/replays.ts';
import { runToCompletion } from '../../src/explain/run-in-slices.ts';
import { withoutCustomMutations } from '../../src/mutations/custom-mutations.ts';
import { hintAt, suggestionsAt } from '../../src/scenario/completion.ts';
import { InputError, type SourceLocation } from '../../src/scenario/input-error.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { listScriptSteps } from '../../src/scenario/steps.ts';
import { isPlainMapping } from '../../src/search/shrink/document.ts';
import { lineResults } from '../../src/simulation/line-results.ts';
import { buildRunResult } from '../../src/simulation/result.ts';
import { openRun, type RunOptions } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../src/simulation/simulation.ts';
import type { EditedRun, EditorRequest, EditorResult, ScenarioCheckResult, ScenarioError } from '../protocol/assist.ts';
import { listOtherErrors } from '../../src/simulation/other-errors.ts';
import { SCRIPT_FILE } from '../../src/programs/files.ts';
import { readYaml } from '../../src/scenario/yaml-text.ts';

/** Length of the dry run after each edit. It shares the worker with playback, so it must be short. */
const EVENTS_MAX = 20_000;

/** `openCode` registers the text's own bugs. They're forgotten afterward, because the open run may have others with the same names. */
export function handleEditorRequest(requested: EditorRequest, openCode?: () => unknown): EditorResult {
  if (openCode === undefined) return answer(requested);
  return withoutCustomMutations(() => {
    try {
      openCode();
    } catch (error) {
      if (!(error instanceof InputError) || requested.kind !== 'check') throw error;
      return { kind: 'check', steps: listScriptSteps(requested.text), errors: [locateError(error, requested.text)], results: [] };
    }
    return answer(requested);
  });
}

function answer(requested: EditorRequest): EditorResult {
  const { text } = requested;
  switch (requested.kind) {
    case 'check':
      return { kind: 'check', steps: listScriptSteps(text), ...check(requested) };
    case 'why':
      return { kind: 'why', why: explainEditedLine(requested, requested.line) };
    case 'suggest':
      return { kind: 'suggest', suggestions: suggestionsAt(text, requested.offset, requested.scenarios) };
    default:
      return { kind: 'hint', hint: hintAt(text, requested.offset) };
  }
}

function optionsOf({ seed, overrides }: EditedRun): RunOptions {
  return { ...overrides, ...(seed === null ? {} : { seed }) };
}

function explainEditedLine(edited: EditedRun, line: number): LineHistory | null {
  const run = openRun(parseScenario(edited.text, 'scenario'), optionsOf(edited));
  const simulation = openSimulation(run);
  const isOver = advanceSimulation(simulation, { events: EVENTS_MAX }) !== 'events';
  const results = isOver ? buildRunResult(run, simulation).expectations : run.monitor.outcome.decided;
  const own = results.filter(({ place }) => place.line === line);
  return runToCompletion(explainLine(run.scenario, optionsOf(edited), own, QUICK_EVENTS_MAX));
}

function check(edited: EditedRun): Omit<ScenarioCheckResult, 'steps'> {
  const { text } = edited;
  try {
    const run = openRun(parseScenario(text, 'scenario'), optionsOf(edited));
    return { errors: [], results: lineResults(run, EVENTS_MAX) };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const errors = [error, ...(error.place.file === 'scenario' ? listOtherErrors(error, text) : [])].map((each) => locateError(each, text));
    return { errors: errors.sort((a, b) => a.line - b.line), results: [] };
  }
}

/** An error in a program or a bug's code is shown at its key, with its own file and line in the message. */
function locateError({ place, what, message, choices, example }: InputError, text: string): ScenarioError {
  const isInProgram = SCRIPT_FILE.test(place.file);
  const { line, column } = isInProgram ? placeOfFile(place.file, text) : place;
  return { line, column, message: isInProgram ? message : what, choices, example, source: { ...place, message: what } };
}

function placeOfFile(file: string, text: string): SourceLocation {
  const { plain, keyPlaceOf } = readYaml(text, 'scenario');
  const key = file.replace(/\.ts$/, '');
  const isCode = isPlainMapping(plain) && isPlainMapping(plain['code']) && key in plain['code'];
  return keyPlaceOf(isCode ? ['code', key] : ['program', file]);
}
