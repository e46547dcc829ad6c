/** `stop` only begins a shutdown, so a script line that needs the server to be down waits for it. */

import type { Action } from '../../actions/action.ts';
import { endsAllFaults } from '../../actions/note.ts';
import { isShuttingDown } from '../../actions/verbs/stop.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { Scenario, ScriptLine } from '../../scenario/parse-scenario.ts';

export function awaitsShutdown({ world, servers }: Ensemble, actions: readonly Action[]): boolean {
  return actions.some((action) => servers.some(({ node }) => needsDown(action, node) && isShuttingDown(world, node)));
}

function needsDown(action: Action, node: number): boolean {
  return endsAllFaults(action) || ((action.type === 'start' || action.type === 'wipe') && action.node === node);
}

/** A counterexample repeats each action at the moment that a search chose, so its lines don't wait. */
export function isReplayedLine({ document }: Scenario, { at }: ScriptLine): boolean {
  const { expect = [] } = document;
  return at !== undefined && expect.some((each) => 'violates' in each);
}
