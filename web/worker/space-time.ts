/** Data for the run's diagrams: windows of messages, causal cones, and the event that logged a transaction. */
import { causalCone, type CausalCone } from '../../src/view/space-time/causal-cone.ts';
import type { Ensemble } from '../../src/ensemble/ensemble.ts';
import { packetsInFlight } from '../../src/kernel/network-faults.ts';
import type { ScenarioSimulation } from '../../src/simulation/scenario-checker.ts';
import { checkpointsOf } from '../../src/simulation/simulation.ts';
import { eventThatLogged } from '../../src/view/record/log-history.ts';
import {
  spaceTimeWindow,
  type LatestRunState,
  type SpaceTimeRequest,
  type SpaceTimeViewModel,
} from '../../src/view/space-time/window.ts';
import { activeBranch, cursorEvent, type Branch, type Session } from './session.ts';

export function diagramWindow({ simulation, eventLog }: Branch, request: SpaceTimeRequest): SpaceTimeViewModel {
  return spaceTimeWindow(eventLog.diagram, request, headOfDiagram(simulation));
}

export function causalConeAt({ simulation }: Branch, event: number): CausalCone | null {
  return causalCone(checkpointsOf(simulation).trace, event, simulation.ensemble.world.nodes.length);
}

export function findLoggingEvent(session: Session, node: number, zxid: number): number {
  return eventThatLogged(activeBranch(session).eventLog.logs, node, zxid, cursorEvent(session));
}

function inFlightSendEvents({ world }: Ensemble): ReadonlySet<number> {
  return new Set(packetsInFlight(world).map(({ entry }) => entry.cause));
}

export function headOfDiagram({ ensemble, monitor }: ScenarioSimulation): LatestRunState {
  const { world } = ensemble;
  return {
    at: world.now,
    onWay: inFlightSendEvents(ensemble),
    violations: monitor.checker.violations.map(({ event, at, property }) => ({ event, at, property })),
  };
}
