/** What a verdict rests on, so that no interface claims more than its runs checked. */

import { listWorkloads } from '../measurements/measure.ts';
import { parseCondition } from '../scenario/condition.ts';
import { expectedCondition } from '../scenario/expected-condition.ts';
import type { Scenario } from '../scenario/parse-scenario.ts';
import { parseLimit } from '../scenario/workloads/measurement-names.ts';
import { describeWrongBelief } from './conditions/stale-beliefs.ts';
import { scriptStateOf } from './driver.ts';
import type { RunResult } from './result.ts';
import type { Run } from './run-scenario.ts';

export interface RequestCounts {
  readonly ended: number;
  /** Those that failed without being expected to. */
  readonly failed: number;
}

export const NOTHING_CHECKED =
  'the run ended before anything could be checked. Start its servers, or let it run for longer';

const FAILURE_MEASUREMENTS = ['failed', 'unknown', 'errors'];

/** Whether the scenario expects anything, apart from the end of each wait. */
export function hasChecks({ document, lines }: Scenario): boolean {
  return (
    (document.expect ?? []).length > 0 || lines.some(({ verb, expect }) => verb === 'check' || expect !== undefined)
  );
}

/** Whether an expectation or an invariant had anything to check. */
export function isJudged({ expectations, properties }: RunResult): boolean {
  return expectations.length > 0 || properties.some(({ status }) => status === 'held' || status === 'violated');
}

/** `always` accepts a wrong belief, so a run can pass in a state that contradicts it. Returns a clause for each. */
export function listBelievedRules({ scenario, ensemble }: Run): string[] {
  return (scenario.document.always ?? []).flatMap((text) => {
    const condition = parseCondition(text);
    const why = condition && describeWrongBelief(ensemble, condition, scriptStateOf(ensemble.world));
    return why === null ? [] : `"${text}" is only a belief at the end (${why})`;
  });
}

/** Counts the requests of the script and of the workloads. A limit on a workload's failures expects them. */
export function countRequests({ scenario, monitor }: Run, { measurements }: RunResult): RequestCounts {
  const limited = (scenario.document.expect ?? []).map(
    (each) => parseLimit(expectedCondition(each) ?? '', scenario)?.name,
  );

  let { ended, failed } = monitor.outcome.account.requests;
  for (const { workload, requests } of listWorkloads(measurements)) {
    const isExpected = FAILURE_MEASUREMENTS.some((name) => limited.includes(`${workload} ${name}`));
    ended += requests.succeeded + requests.failed;
    if (!isExpected) failed += requests.failed;
  }

  return { ended, failed };
}
