// What the home page and the workbench show before their workers have loaded the parser or the simulator.

import type { Ensemble } from '../../src/ensemble/ensemble.ts';
import { clientView } from '../../src/ensemble/views.ts';
import { parseScenario, type Scenario } from '../../src/scenario/parse-scenario.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../src/simulation/simulation.ts';
import type { HomeState } from '../../src/view/home/state.ts';
import { deriveHomeState } from '../../src/view/home/view-model.ts';
import { openHomeRun } from '../../web/worker/home/run.ts';
import { scenarioText } from '../web/moment.ts';

/** Returns the view model of Alice's write in the bug's scenario. */
const momentOf = (ensemble: Ensemble): HomeState => deriveHomeState(ensemble, { path: '/a', text: 'new' }, true);

type IsThere = (servers: HomeState['servers'], ensemble: Ensemble) => boolean;

/** For each frame of the animation, the condition at which it is taken. */
const FILM: readonly IsThere[] = [
  ([s1, s2, s3], ensemble) =>
    s1!.power === 'off' &&
    s2!.note === 'saved' &&
    s3!.note === 'saved' &&
    clientView(ensemble, ensemble.clients[0]!.node).pending === 0,
  ([s1, s2]) => s1!.power === 'off' && s1!.epoch === 2 && s2!.role === 'leads',
  ([s1, , s3]) => s1!.role === 'leads' && s3!.note === 'saved',
  ([s1, , s3]) => s1!.role === 'leads' && s3!.note === 'none',
];

export const parsedScenario = (id: string): Scenario => parseScenario(scenarioText(id), `${id}.yaml`);

export const homeOpening = (): HomeState[] =>
  [true, false].map((isEarly) => openHomeRun('Meet Bob at 7', isEarly).moment);

export function historicBugFilm(): object[] {
  const simulation = openSimulation(openRun(parsedScenario('bugs/zookeeper-4643')));
  return FILM.map((isThere) => {
    advanceSimulation(simulation, { stops: (ensemble) => isThere(momentOf(ensemble).servers, ensemble) });
    return { event: simulation.ensemble.world.events, moment: momentOf(simulation.ensemble) };
  });
}
