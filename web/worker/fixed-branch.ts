/**
 * Reruns the active branch with another branch's bugs and fixes from a given event on. The result isn't in the list of
 * branches, because links and files can't express it.
 */
import { openRun, type RunOptions } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, checkpointsOf } from '../../src/simulation/simulation.ts';
import { switchDecisionsAtEvent } from '../../src/mutations/observe-decisions.ts';
import {
  activeBranch,
  openBranch,
  branchRunOptions,
  runHiddenBranch,
  scenarioWithoutClicks,
  type Branch,
  type Session,
} from './session.ts';

export interface FixedBranch {
  /** Branch with the changed rules. Its checkpoints begin at `since`; earlier events are those of the shown run. */
  readonly branch: Branch;
  readonly since: number;
  /** Options to run the branch again. */
  readonly options: RunOptions;
}

interface CacheEntry {
  readonly right: Branch;
  /** Number of log entries of the shown run when `made` was computed. More entries make it outdated. */
  readonly entered: number;
  readonly made: FixedBranch;
}

const cache = new WeakMap<Branch, CacheEntry>();

/**
 * Runs the shown branch with the rules of `right` from event `since` on, up to the shown branch's time. Caches the
 * result.
 */
export function runWithFixFrom(session: Session, right: Branch, since: number): FixedBranch {
  const shown = activeBranch(session);
  const entered = shown.simulation.log.length;
  const before = cache.get(shown);
  if (before?.right === right && before.made.since === since && before.entered === entered) return before.made;

  const options = {
    ...branchRunOptions(session, shown),
    wrapDecisions: switchDecisionsAtEvent(since, right.run.ensemble.spec.decisions),
  };

  const branch = openBranch(-1, openRun(scenarioWithoutClicks(shown), options), shown.overrides);
  const { simulation } = branch;
  advanceSimulation(simulation, { events: since - 1 });

  // Drops the earlier checkpoints: a replay from one of them would apply the later rules too early.
  const past = checkpointsOf(simulation);
  Object.assign(past, { checkpoints: [past.copy(simulation)], near: [] });
  while (runHiddenBranch(session, branch, shown.simulation.ensemble.world.now) > 0) continue;
  const made = { branch, since, options };
  cache.set(shown, { right, entered, made });
  return made;
}
