/**
 * Reads what `zablab page FILE` names, with its flags, as a run or an experiment that the page can open without any
 * other file.
 */

import { VERSION } from '../../base/version.ts';
import { runToCompletion } from '../../explain/run-in-slices.ts';
import { prepareEmbeddedCode } from '../../lab/sandbox/embedded-code.ts';
import { findMutation } from '../../mutations/catalog.ts';
import { withoutCustomMutations } from '../../mutations/custom-mutations.ts';
import { setEntry } from '../../scenario/edit-entry.ts';
import type { FollowedContent } from '../../scenario/followed-file.ts';
import { InputError } from '../../scenario/input-error.ts';
import type { LinkOverrides, RunLink } from '../../scenario/link.ts';
import { decodeTextFile } from '../../scenario/share/decode-text.ts';
import { overrideVariables, withValues } from '../../scenario/variables.ts';
import { readPlainOrNull, valueAt, isRecord } from '../../scenario/yaml-text.ts';
import { playToResult } from '../../simulation/result.ts';
import { openRun, type Run } from '../../simulation/run-scenario.ts';
import { hasEnded, openSimulation } from '../../simulation/simulation.ts';
import { planExperiment } from '../experiment/options.ts';
import { parseRunInput } from '../io/run-input.ts';
import { flagName, type RunFlags } from '../io/run-options.ts';
import { statOf } from '../io/scenario-files.ts';
import {
  listBuiltInScenarios,
  readBuiltInScenario,
  readFileWithLimit,
  readScenarioOrExperiment,
  wholeFileLocation,
  type ScenarioInput,
} from '../io/scenario-input.ts';
import type { Terminal } from '../io/terminal.ts';
import { asksForMap, parseSetFlags, readExperimentKeys, setOptions } from '../io/variables.ts';
import { hasDataDirectory } from '../io/watch-command.ts';
import { planMap } from '../outages/options.ts';

export interface FollowRequest {
  readonly named: string;
  readonly flags: RunFlags;
}

/** A bug in one of the user's files, which the page runs in its sandbox. */
interface BugFile {
  readonly name: string;
  readonly file: string;
}

/** The page waits for this search, so a later failure isn't found, and the run opens at its start. */
const FAILURE_EVENTS_MAX = 1_000_000;

export function listBugFiles({ bug = [] }: RunFlags): BugFile[] {
  return bug.flatMap((id) => {
    const { slug = id, file = null } = findMutation(id) ?? {};
    return file === null ? [] : { name: slug, file };
  });
}

/** With `seeksFailure`, a run that fails opens at that event. Throws InputError. */
export function readFollowedContent(
  request: FollowRequest,
  seeksFailure: boolean,
  terminal: Terminal,
): Promise<FollowedContent> {
  return withLatestInput(request, terminal, (input, flags) => {
    if (asksForMap(input, flags.set)) {
      planMap(input, flags);
      return readExperiment(input, { ...flags, set: [] });
    }

    return planExperiment(input, flags, terminal) === null
      ? readRun(input, flags, seeksFailure, terminal)
      : readExperiment(input, flags);
  });
}

/** Calls `read` with the file as it is now, while the latest code of its bugs is loaded. Throws InputError. */
export async function withLatestInput<T>(
  request: FollowRequest,
  terminal: Terminal,
  read: (input: ScenarioInput, flags: RunFlags) => T,
): Promise<T> {
  const bugFiles = listBugFiles(request.flags);
  const bug = request.flags.bug?.map((id) => (typeof findMutation(id)?.file === 'string' ? id.replace(/@.*/, '') : id));
  const flags = { ...request.flags, ...(bug !== undefined && { bug }) };

  const written = await readScenarioOrExperiment(request.named, terminal);
  const input = { ...written, text: withBugCode(written.text, bugFiles) };
  const registerBugs = bugFiles.length === 0 ? null : await prepareEmbeddedCode(input.text, input.file);
  if (registerBugs === null) return read(input, flags);

  // The command loaded the bugs' files once, at its start. What counts is their latest text.
  return withoutCustomMutations(() => {
    placeInBugFile(registerBugs, bugFiles);
    return read(input, flags);
  });
}

function readRun(input: ScenarioInput, flags: RunFlags, seeksFailure: boolean, terminal: Terminal): FollowedContent {
  const { scenario, options, link, text, session } = parseRunInput(input, flags, terminal);
  if (hasDataDirectory(scenario)) {
    const what =
      "a browser can't read this scenario's data directories. Embed them with `zablab inspect DIR --out FILE`.";
    throw new InputError(scenario.keyPlaceOf(['ensemble', 'servers']), what);
  }

  const run = openRun(scenario, options);

  const keys = {
    ...(options.check !== undefined && { check: options.check }),
    ...(flags.until !== undefined && { until: flags.until }),
  };

  const whole = session === null ? withEntries(text, keys) : text;
  // By its name, a built-in lesson keeps the reader's progress.
  const builtIn = /^scenarios\/(.*)\.yaml$/.exec(input.file)?.[1];
  const isBuiltIn =
    builtIn !== undefined && listBuiltInScenarios().includes(builtIn) && readBuiltInScenario(builtIn) === whole;
  const isLesson = scenario.document.beats !== undefined;

  return {
    kind: 'run',
    link: {
      ...(link ?? { ...NO_MOMENT, isOwn: !isBuiltIn }),
      scenario: isBuiltIn ? { name: builtIn } : { text: whole },
      choices: { ...link?.choices, ...listChoices(flags) },
      event: link?.event ?? (seeksFailure && !isLesson ? findFailure(run) : null),
    },
  };
}

const NO_MOMENT: Omit<RunLink, 'scenario' | 'choices'> = {
  clicks: [],
  event: null,
  hash: null,
  marks: [],
  lesson: null,
  engine: VERSION,
};

function listChoices({ seed, preset, bug, mode }: RunFlags): LinkOverrides {
  return {
    ...(seed !== undefined && { seed }),
    ...(preset !== undefined && { preset }),
    ...(bug !== undefined && { mutate: bug }),
    ...(mode !== undefined && { mode }),
  };
}

/** An experiment's page has only a text, so the flags go into that. */
function readExperiment(
  written: ScenarioInput,
  { set = [], seed, preset, bug, mode, invariant, until }: RunFlags,
): FollowedContent {
  const { input, rest } = setOptions(written, set);
  const { variables } = readExperimentKeys(input);
  const given = parseSetFlags(rest, variables);
  const narrowed =
    given.length === 0 ? input.text : withValues(input.text, overrideVariables(variables, given, input.file));

  if (seed !== undefined && !/^\d+$/.test(seed)) {
    throw new InputError(
      wholeFileLocation(flagName('seed')),
      `an experiment's page needs a number, but got "${seed}". For example: --seed 7`,
    );
  }

  const without = (names: readonly string[] | undefined): string[] | undefined =>
    names?.filter((name) => name !== 'none');
  const keys = {
    seeds: seed && `${seed}..${seed}`,
    preset,
    mutations: without(bug),
    mode,
    check: without(invariant),
    until,
  };

  return { kind: 'experiment', text: withEntries(narrowed, keys) };
}

/** New entries go at the end, so that errors keep their lines. */
function withEntries(text: string, entries: Readonly<Record<string, unknown>>): string {
  const given = Object.entries(entries).filter(([, value]) => value !== undefined);
  return given.reduce((edited, [key, value]) => setEntry(edited, key, JSON.stringify(value)), text);
}

/** A file replaces the copy of its code that a counterexample carries. */
function withBugCode(text: string, bugFiles: readonly BugFile[]): string {
  if (bugFiles.length === 0) return text;

  const own = valueAt(readPlainOrNull(text), ['code']);
  const kept = Object.entries(isRecord(own) ? own : {}).filter(
    ([key]) => !bugFiles.some(({ name }) => name === key.replace(/@.*/, '')),
  );
  const added = bugFiles.map(({ name, file }) => [name, readBugSource(file)]);
  return withEntries(text, { code: Object.fromEntries([...kept, ...added]) });
}

function readBugSource(file: string): string {
  const source = statOf(file)?.isFile() === true ? decodeTextFile(readFileWithLimit(file)) : null;
  if (source === null) throw new InputError(wholeFileLocation(file), "can't read this file as text.");
  return source;
}

/** The sandbox calls the code under `mine` mine.ts, wherever its file is. */
function placeInBugFile(work: () => unknown, bugFiles: readonly BugFile[]): void {
  try {
    work();
  } catch (error) {
    const bug =
      error instanceof InputError ? bugFiles.find(({ name }) => error.place.file === `${name}.ts`) : undefined;
    throw bug !== undefined && error instanceof InputError
      ? new InputError({ ...error.place, file: bug.file }, error.what)
      : error;
  }
}

/** Returns the event of the run's violation, or else of its first failed line; null if it passes. */
function findFailure(run: Run): number | null {
  const simulation = openSimulation(run);
  const { result, failedAt } = runToCompletion(
    playToResult(run, simulation, { events: FAILURE_EVENTS_MAX, slice: Infinity }),
  );
  const { violation, ok, events } = result;
  return violation?.violation?.event ?? failedAt ?? (!ok && hasEnded(simulation) ? events : null);
}
