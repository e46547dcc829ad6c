/** Describes the open run for jobs in other workers. */
import type { RunJobInput } from '../worker/jobs/jobs.ts';
import type { State } from '../store/state.ts';

type OpenRunState = Pick<State, 'scenario' | 'run' | 'clicks'>;

/** Returns the run with its clicks before event `until`. */
export function runJobInput({ scenario, run, clicks }: OpenRunState, until = Infinity): RunJobInput {
  return {
    text: scenario.text,
    seed: run?.seed ?? null,
    overrides: scenario.overrides,
    clicks: clicks.filter(({ after }) => after < until),
  };
}

/**
 * Returns the run with its bugs, even while the page shows it without them. Drops the mutation override and restores
 * the preset that has the bugs.
 */
export function runJobInputWithBugs(state: Pick<State, 'scenario' | 'run' | 'clicks'>): RunJobInput {
  const { overrides, ...requested } = runJobInput(state);
  const { mutations: _, ...others } = overrides;
  const release = state.run?.release ?? '';
  return { ...requested, overrides: release === '' ? others : { ...others, preset: release } };
}

/** Key that identifies the requested run and its clicks. */
export function runKey(state: OpenRunState, until?: number): string {
  return JSON.stringify(runJobInput(state, until));
}
