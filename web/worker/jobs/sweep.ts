/** Sweeps the page's run, as `zablab hunt --sweep` does. */
import { InputError } from '../../../src/scenario/input-error.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { planSweep, runNextCase, summarizeSweep } from '../../../src/search/sweep/sweep.ts';
import { assertPasses, listSweepSeeds, writeSweptText } from '../../../src/search/sweep/swept-scenario.ts';
import { JOB_FAILURES } from '../../text/jobs.ts';
import { readRun } from '../read-run.ts';
import type { RunJobInput, SweepProgress } from './jobs.ts';

/** `steps` does the work, and yields after each run. Throws an InputError if the scenario can't be swept. */
export function startSweepJob(requested: RunJobInput): {
  readonly steps: Generator<void>;
  readonly progress: () => SweepProgress;
} {
  const { scenario: own, options, session } = readRun(requested, 'scenario');
  if (session !== null) throw new InputError(own.placeOf([]), JOB_FAILURES.recording);
  if (own.lines.length === 0) throw new InputError(own.placeOf([]), JOB_FAILURES.noScript);

  const scenario = parseScenario(writeSweptText(own, options, requested.clicks), 'scenario');
  assertPasses(scenario, {}, JOB_FAILURES.fixFirst);
  const sweep = planSweep(scenario, {}, listSweepSeeds());
  function* steps(): Generator<void> {
    while (sweep.done < sweep.size) yield runNextCase(sweep);
  }

  return { steps: steps(), progress: () => ({ ...summarizeSweep(sweep), size: sweep.size }) };
}
