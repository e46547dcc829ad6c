/**
 * Extra runs that inject a fault while an application starts for the first time. A script usually waits for that, so
 * the runs that continue the script never interrupt it.
 */

import { isControlVerb } from '../../actions/catalog.ts';
import { notesOf } from '../../actions/note.ts';
import { makeKey, streamOf } from '../../base/random.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import type { RunOptions } from '../../simulation/run-scenario.ts';
import { advanceSimulation } from '../../simulation/simulation.ts';
import { makeRandomInt, pickFrom } from '../strategies/plan.ts';
import { APPLICATION_STRATEGY } from '../strategies/strategy.ts';
import { watchScript, type Mishap } from '../sweep/mishaps.ts';
import { listProcesses, type ApplicationProcess } from './application-faults.ts';
import { openContinuation, type ContinuationOptions } from './continuation.ts';
import { disturbProcess, momentKey, momentKind } from './disturb-application.ts';
import { summarizeRun, type ContinuedRun } from './random-continuation.ts';
import { playScript, playToEvent } from './starting-point.ts';

interface Moment {
  readonly event: number;
  readonly victim: ApplicationProcess;
}

/** The first start without faults. */
interface CleanStart {
  /** The first time that each program learns each kind of thing. */
  readonly moments: readonly Moment[];
  readonly mishaps: readonly Mishap[];
}

const STREAM = streamOf('first-start');
const SEEDS_PER_EXTRA_RUN = 4;
/** A script may end before its programs have started up. */
const AFTER_SCRIPT_US = 2_000_000;

/** Returns a function that makes a seed's extra run, or returns null if the seed has none. */
export function makeFirstStartRunner(
  scenario: Scenario,
  runOptions: RunOptions,
): (seed: number, options: ContinuationOptions) => ContinuedRun | null {
  let clean: CleanStart | null = null;
  return (seed, options) => {
    if (seed % SEEDS_PER_EXTRA_RUN !== 0) return null;
    const { moments, mishaps } = (clean ??= playCleanStart(scenario, runOptions));
    if (moments.length === 0) return null;

    const below = makeRandomInt(makeKey(`first start ${seed}`), STREAM);
    const moment = pickFrom(below, moments);
    const script = watchScript(scenario);
    const start = playToEvent(scenario, runOptions, moment.event, ({ world }) => script.onEvent(world));
    const run = openContinuation(start, { ...options, onEvent: script.onEvent });
    disturbProcess(run, moment.victim, below);
    const result = summarizeRun(run, APPLICATION_STRATEGY);
    const isSetUp = script.mishaps.every(
      (each) => isHarmless(each, scenario) || mishaps.some(({ line }) => line === each.line),
    );
    return isSetUp ? result : { ...result, violation: null };
  };
}

/**
 * An application isn't to blame for a setup that the fault has spoiled. A wait that no action follows spoils nothing,
 * even if it times out.
 */
function isHarmless({ line }: Mishap, { lines }: Scenario): boolean {
  return lines.slice(lines.indexOf(line)).every(({ verb }) => isControlVerb(verb));
}

function playCleanStart(scenario: Scenario, runOptions: RunOptions): CleanStart {
  const moments = new Map<string, Moment>();
  const script = watchScript(scenario);
  const observe = (ensemble: Ensemble): void => {
    const { world } = ensemble;
    script.onEvent(world);
    for (const kind of notesOf(world.record).flatMap((note) => momentKind(note) ?? [])) {
      const actor = listProcesses(ensemble).find(
        ({ node, program }) => node === world.record.node && program !== undefined,
      );
      if (actor !== undefined && !moments.has(momentKey(actor, kind))) {
        moments.set(momentKey(actor, kind), { event: world.events, victim: actor });
      }
    }
  };

  const { simulation } = playScript(scenario, runOptions, observe);
  advanceSimulation(simulation, { until: simulation.ensemble.world.now + AFTER_SCRIPT_US });
  return { moments: [...moments.values()], mishaps: script.mishaps };
}
