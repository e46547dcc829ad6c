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
import { startLineTrial } from '../../src/simulation/line-results.ts';
import { buildRunResult } from '../../src/simulation/result.ts';
import { openRun, type RunOptions } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../src/simulation/simulation.ts';
import { refuseUnfinishableScript } from '../../src/simulation/unfinishable-scripts.ts';
import type { EditedRun, EditorRequest, EditorResult, ScenarioCheckResult, ScenarioError } from '../protocol/assist.ts';
import { listOtherErrors } from '../../src/simulation/other-errors.ts';
import { SCRIPT_FILE } from '../../src/programs/files.ts';
import { readYaml } from '../../src/scenario/yaml-text.ts';
import { logInternalError } from './internal-error.ts';

/** Length of the dry run after each edit. It shares the worker with playback, so it must be short. */
const EVENTS_MAX = 20_000;
/** A longer run continues in slices while the text stays the same. */
const SLICE_EVENTS = 2000;
const CONTINUED_EVENTS_MAX = 500_000;

const NO_TRIAL = { results: [], scriptLines: [], hasMore: false } as const;

type TrialResult = Omit<ScenarioCheckResult, 'steps'>;

interface Trial {
  readonly key: string;
  readonly advance: (events: number) => TrialResult;
  result: TrialResult;
}

/** The trial of the last valid text. */
let latest: Trial | null = null;

/**
 * `openCode` registers the text's own bugs. They're forgotten afterward, because the open run may have others with the
 * same names.
 */
export function handleEditorRequest(requested: EditorRequest, openCode?: () => unknown): EditorResult {
  if (openCode === undefined) return answer(requested);
  return withoutCustomMutations(() => {
    try {
      openCode();
    } catch (error) {
      if (!(error instanceof InputError) || requested.kind !== 'check') throw error;
      return {
        kind: 'check',
        steps: listScriptSteps(requested.text),
        errors: [locateError(error, requested.text)],
        ...NO_TRIAL,
      };
    }
    return answer(requested);
  });
}

function answer(requested: EditorRequest): EditorResult {
  const { text } = requested;
  switch (requested.kind) {
    case 'check':
      return { kind: 'check', steps: listScriptSteps(text), ...check(requested, requested.continues === true) };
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

function check(edited: EditedRun, continues: boolean): TrialResult {
  const { text } = edited;
  const key = JSON.stringify([text, optionsOf(edited)]);
  if (latest?.key === key) {
    if (continues && latest.result.hasMore) continueTrial(latest);
    return latest.result;
  }

  try {
    const advance = startTrial(edited);
    latest = { key, advance, result: advance(EVENTS_MAX) };
    return latest.result;
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const errors = [error, ...(error.place.file === 'scenario' ? listOtherErrors(error, text) : [])].map((each) =>
      locateError(each, text),
    );
    return { errors: errors.sort((a, b) => a.line - b.line), ...NO_TRIAL };
  }
}

function startTrial(edited: EditedRun): Trial['advance'] {
  const run = openRun(parseScenario(edited.text, 'scenario'), optionsOf(edited));
  refuseUnfinishableScript(run);

  const scriptLines = run.scenario.lines.map(({ place }) => place.line);
  const advance = startLineTrial(run);

  return (events) => {
    const { results, isOver } = advance(events);
    return { errors: [], results, scriptLines, hasMore: !isOver && run.ensemble.world.events < CONTINUED_EVENTS_MAX };
  };
}

/** A late error only ends the trial, so that the user can still run the text and watch it happen. */
function continueTrial(trial: Trial): void {
  try {
    trial.result = trial.advance(SLICE_EVENTS);
  } catch (error) {
    logInternalError(error);
    trial.result = { ...trial.result, hasMore: false };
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
