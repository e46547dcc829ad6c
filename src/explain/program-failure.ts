/**
 * The steps of a failure in a client's code. It usually takes one replay, and needs no violation, so grades and failed
 * lines use it.
 */

import { escapeControlChars } from '../base/text.ts';
import type { Violation } from '../properties/catalog.ts';
import { InputError } from '../scenario/input-error.ts';
import type { Scenario } from '../scenario/parse-scenario.ts';
import { openRun, type Run, type RunOptions } from '../simulation/run-scenario.ts';
import { openSimulation } from '../simulation/simulation.ts';
import { explainWithReplays } from './explain-violation.ts';
import { replayToEvent } from './run-in-slices.ts';
import { needsReplays } from './steps/application-steps.ts';
import { gatherEvidence } from './steps/evidence.ts';
import type { ExplanationStep } from './steps/explanation.ts';
import { makeRunHistory, recordLatestEvent } from './steps/history.ts';
import { buildExplanation } from './steps/select-steps.ts';

/** A failure that no invariant reports, such as a failed line or a grader's finding. */
export interface Symptom {
  readonly event: number;
  /** The last step's title. */
  readonly title: string;
  /** The client whose call failed or never ended. */
  readonly client?: string | undefined;
  /** The condition that didn't hold. */
  readonly condition?: string | undefined;
}

/** The failure must come from a run of the same scenario with the same options. It's the last step. */
export function* explainProgramFailure(
  scenario: Scenario,
  options: RunOptions,
  failure: Violation | Symptom,
): Generator<void, readonly ExplanationStep[]> {
  const run = openRun(scenario, { ...options, traced: true });
  const { ensemble } = run;
  const history = makeRunHistory(run.mutations);
  const simulation = openSimulation(run, () => recordLatestEvent(history, ensemble));
  let thrower: string | undefined;
  try {
    yield* replayToEvent(simulation, failure.event);
  } catch (error) {
    // An error in a user's function ends the run in the middle of an event.
    if (!(error instanceof InputError)) throw error;
    recordLatestEvent(history, ensemble);
    thrower = ensemble.clients.find(({ node }) => node === ensemble.world.record.node)?.name;
  }

  const violation =
    'property' in failure ? failure : asBrokenRule(run, { ...failure, client: thrower ?? failure.client });
  const { ghost } = run.monitor.checker.state;
  const replayed = { violation, history, ensemble, ghost, needed: [], unneeded: [], scriptLines: new Map() };
  if ('property' in failure && history.functions === null && needsReplays(gatherEvidence(replayed))) {
    return (yield* explainWithReplays(scenario, options, failure)).steps;
  }

  const { steps } = buildExplanation(replayed, null);
  if ('property' in failure) return steps;
  return steps.map((step) =>
    step.kind === 'violation' ? { ...step, title: escapeControlChars(failure.title), callouts: [] } : step,
  );
}

/** To the steps, a symptom is one more of the application's own rules. */
function asBrokenRule({ ensemble }: Run, { title, client, condition = '' }: Symptom): Violation {
  const when = { property: 'I-APP', event: ensemble.world.events, at: ensemble.world.now } as const;
  const node = ensemble.clients.find(({ name }) => name === client)?.node;
  if (client === undefined || node === undefined) {
    return { ...when, kind: 'eventually', operands: { condition, found: title } };
  }
  return { ...when, kind: 'assertion', operands: { client, node, message: title, place: null } };
}
