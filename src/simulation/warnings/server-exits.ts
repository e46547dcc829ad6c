/** No invariant reports an exit that ZooKeeper would make too, so a run can pass with a server down. */

import { currentServers, processStatus } from '../../ensemble/views.ts';
import { describePastExit } from '../../text/narration/exits.ts';
import type { ScenarioSimulation } from '../scenario-checker.ts';
import { NO_PLACE, type RunWarning } from './warning.ts';

export function exitWarnings({ ensemble, monitor }: ScenarioSimulation): RunWarning[] {
  // A violation ends its run early, or says itself what's wrong.
  if (monitor.checker.violations.length > 0) return [];

  return currentServers(ensemble).flatMap(({ node, name }) => {
    const exit = monitor.outcome.account.exits.find((each) => each.node === node);
    if (exit === undefined || ['up', 'starting'].includes(processStatus(ensemble.world, node))) return [];
    return {
      kind: 'exit',
      text: `${name} is still down. It exited by itself because ${describePastExit(exit.reason)}`,
      place: NO_PLACE,
    };
  });
}
