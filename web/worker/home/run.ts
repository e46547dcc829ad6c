/** The home page's run. Alice writes her note, and each of the visitor's actions becomes a click in the simulation. */
import type { Action } from '../../../src/actions/action.ts';
import { actionToScriptLine } from '../../../src/actions/line.ts';
import type { Ensemble } from '../../../src/ensemble/ensemble.ts';
import { scriptStateOf } from '../../../src/simulation/driver.ts';
import { buildScenarioEnsemble } from '../../../src/simulation/scenario-ensemble.ts';
import {
  advanceSimulation,
  NO_MONITOR,
  applyInput,
  openSimulation,
  advanceTimeTo,
  type RunMonitor,
  type Simulation,
} from '../../../src/simulation/simulation.ts';
import { toSimulatorActions, type HomeAction } from '../../../src/view/home/actions.ts';
import { isEnsembleSettled, type HomeState } from '../../../src/view/home/state.ts';
import { deriveHomeState, type HomeDemoZnode } from '../../../src/view/home/view-model.ts';
import type { DataLossAttempt } from '../../../src/view/home/verdict.ts';
import { homeScenario } from './scenario.ts';

/** Virtual microseconds without a visible change after which an action's consequences count as complete. */
const QUIET_US = 6_000_000;
/** Maximum virtual microseconds that the servers get to elect a leader. */
const ELECTION_TIMEOUT_US = 120_000_000;

const SEED = '1';

export interface HomeRun {
  readonly simulation: Simulation<RunMonitor>;
  readonly note: HomeDemoZnode;
  /** State after the last action. */
  moment: HomeState;
  /** Whether the delayed copy of the note is still in flight to s1. */
  isLate: boolean;
}

/**
 * Runs until Alice has her reply and the script has ended. With `isEarly`, stops when only the leader has stored the
 * note.
 */
export function openHomeRun(text: string, isEarly: boolean): HomeRun {
  const scenario = homeScenario(text, isEarly);
  const simulation = openSimulation({
    ensemble: buildScenarioEnsemble(scenario, { seed: SEED }).ensemble,
    monitor: NO_MONITOR,
  });

  const note = { path: '/note', text };
  let moment = deriveHomeState(simulation.ensemble, note, !isEarly);
  const isThere = (ensemble: Ensemble): boolean => {
    moment = deriveHomeState(ensemble, note, !isEarly);
    const written = moment.servers.filter((server) => server.note !== 'none').length;
    return isEarly ? written === 1 : scriptStateOf(ensemble.world).line >= scenario.lines.length;
  };

  advanceSimulation(simulation, { until: ELECTION_TIMEOUT_US, stops: isThere });
  return { simulation, note, moment, isLate: true };
}

/** Performs the action and runs until its consequences are complete. */
export function performHomeAction(run: HomeRun, choice: HomeAction): DataLossAttempt {
  const { simulation, moment: before } = run;
  const actions = toSimulatorActions(choice, before);
  for (const action of run.isLate ? [resolveDelayedProposal(choice, before), ...actions] : actions) {
    act(simulation, action);
  }

  run.isLate = false;
  const moments = momentsUntilQuiet(run);
  run.moment = moments.at(-1) ?? before;
  return { choice, before, moments };
}

/** Enters the action with its script line, as a click in the workbench does, so that links and files can store it. */
function act(simulation: Simulation<RunMonitor>, action: Action): void {
  const { world } = simulation.ensemble;
  const line = actionToScriptLine(
    action,
    world.nodes.map(({ name }) => name),
  );
  applyInput(simulation, action, { at: world.now, written: JSON.stringify(line) });
}

/** Delivers the delayed copy to s1, or breaks its connection if the action affects its sender, receiver, or link. */
function resolveDelayedProposal({ act: how, of }: HomeAction, { servers }: HomeState): Action {
  const [reader, , sender] = servers.map(({ name }) => name);
  const ends = [reader, sender].filter((name) => name !== undefined && of.includes(name)).length;
  const isLost = how === 'cut' ? ends === 2 : ends > 0;
  if (isLost) return { type: 'break', a: 0, b: 2, port: null, how: null };
  return { type: 'packets', match: { from: 2, to: 0, packet: 'PROPOSAL' }, action: 'release', skip: 0, times: 1 };
}

function momentsUntilQuiet({ simulation, note, moment: { isConfirmed } }: HomeRun): HomeState[] {
  const { world } = simulation.ensemble;
  const begun = world.now;
  const moments = [deriveHomeState(simulation.ensemble, note, isConfirmed)];
  let changed = begun;
  let last = machinesText(moments[0]);
  const look = (ensemble: Ensemble): boolean => {
    const moment = deriveHomeState(ensemble, note, isConfirmed);
    const text = machinesText(moment);
    if (text === last) moments.pop();
    else changed = ensemble.world.now;
    last = text;
    moments.push(moment);
    return false;
  };

  for (;;) {
    const { now } = simulation.ensemble.world;
    const moment = moments.at(-1);
    const isOver =
      moment === undefined || isEnsembleSettled(moment)
        ? now >= changed + QUIET_US
        : now >= begun + ELECTION_TIMEOUT_US;
    if (isOver) return moments;

    advanceSimulation(simulation, { until: now + QUIET_US, stops: look });
    // If every server is down, no event advances the time, so it must be advanced here.
    advanceTimeTo(simulation, now + QUIET_US);
  }
}

/**
 * The servers' visible state as text, for detecting changes. It omits epochs and Alice's current server, because a
 * change to those alone isn't worth a step.
 */
function machinesText(moment: HomeState | undefined): string {
  return JSON.stringify(moment?.servers.map((server) => ({ ...server, epoch: 0 })));
}
