/**
 * Most candidates begin with the same lines as an earlier one, so their runs begin with the same events. A checkpoint
 * is a fork of a run whose script hasn't looked past some line yet. Any script that agrees through that line can
 * continue it, and gets the run that it would have had anyway.
 */

import { peek } from '../../base/parts.ts';
import { ensembleOfFork, type Ensemble } from '../../ensemble/ensemble.ts';
import { nextTime } from '../../kernel/run.ts';
import { forkWorld } from '../../kernel/world.ts';
import { copyChecker, type Checker } from '../../properties/checker.ts';
import { runsPrograms } from '../../scenario/programs/client-programs.ts';
import { isApplication } from '../../simulation/application-rules.ts';
import { scriptStateOf } from '../../simulation/driver.ts';
import type { Run } from '../../simulation/run-scenario.ts';
import { scriptLinesOf, type PlainMapping } from './document.ts';

export interface CandidateState {
  readonly ensemble: Ensemble;
  readonly checker: Checker;
  /** Times at which the script's lines began, in virtual microseconds. */
  readonly entered: number[];
}

interface Checkpoint {
  /** Everything that the state depends on: the settings, and then the time and the content of each line so far. */
  readonly inputs: readonly string[];
  readonly state: CandidateState;
}

/** The most recently used comes last. */
export type Checkpoints = Checkpoint[];

export interface ResumedCandidate {
  readonly state: CandidateState;
  /** Saves a checkpoint if this is a good moment for one. Call it between events. */
  readonly offerCheckpoint: () => void;
}

const CHECKPOINTS_MAX = 64;

/** After a fork, a run has to copy each part that it writes, so closer checkpoints would cost more than they save. */
const SPACING_EVENTS = 100;

/** Whether only the script acts on the run, with one line for each that's written. */
export function canResume(document: PlainMapping, { scenario, entries }: Run): boolean {
  if (isApplication(scenario.document) || runsPrograms(scenario.document)) return false;
  return (
    entries.length === 0 && scenario.schedule.length === 0 && scenario.lines.length === scriptLinesOf(document).length
  );
}

/** Returns the latest known state that a new run would reach within its limits, which may be its first. */
export function resumeCandidate(
  checkpoints: Checkpoints,
  document: PlainMapping,
  first: CandidateState,
  limits: { readonly untilUs: number; readonly eventsMax: number },
): ResumedCandidate {
  const inputs = listInputs(document, first.ensemble);
  const isReached = (checkpoint: Checkpoint): boolean =>
    checkpoint.state.ensemble.world.now <= limits.untilUs &&
    eventsOf(checkpoint) < limits.eventsMax &&
    checkpoint.inputs.every((input, i) => input === inputs[i]);

  const reached = checkpoints.filter(isReached).toSorted((a, b) => eventsOf(a) - eventsOf(b));
  for (const checkpoint of reached) checkpoints.push(...checkpoints.splice(checkpoints.indexOf(checkpoint), 1));

  const latest = reached.at(-1);
  const state = latest === undefined ? first : forkState(latest.state, first.ensemble);
  const { world } = state.ensemble;
  let savedEvents = world.events;

  const offerCheckpoint = (): void => {
    if (world.events - savedEvents < SPACING_EVENTS) return;

    // The script's next step may read the next line, so this is the last moment that doesn't depend on it.
    const isScriptNext = peek(world.parts, world.driver).dueAt <= nextTime(world);
    if (!isScriptNext) return;

    // The script reads a line's time before it waits, and the rest when it enters the line.
    const { line, phase } = scriptStateOf(world);
    const inputsRead = 1 + 2 * line + (phase === 'enter' ? 1 : 2);
    if (inputsRead > inputs.length) return;

    savedEvents = world.events;
    checkpoints.push({ inputs: inputs.slice(0, inputsRead), state: forkState(state, first.ensemble) });
    if (checkpoints.length > CHECKPOINTS_MAX) checkpoints.shift();
  };

  return { state, offerCheckpoint };
}

function eventsOf({ state }: Checkpoint): number {
  return state.ensemble.world.events;
}

function listInputs(document: PlainMapping, { spec, world }: Ensemble): string[] {
  // A later line can affect the ensemble from the start, for example by naming a client or adding a server.
  const settings = [{ ...document, script: null, until: null }, { ...spec, decisions: null }, world.traced];
  const lines = scriptLinesOf(document).flatMap((line) => [line['at'] ?? null, line]);
  return [settings, ...lines].map((input) => JSON.stringify(input));
}

/** Returns a fork that follows the script of `scripted`. */
function forkState({ ensemble, checker, entered }: CandidateState, scripted: Ensemble): CandidateState {
  const config = { ...ensemble.world.config, driver: scripted.world.config.driver };
  const world = forkWorld({ ...ensemble.world, config });
  return { ensemble: ensembleOfFork(ensemble, world), checker: copyChecker(checker), entered: [...entered] };
}
