/** Chooses which of a scenario's servers to replace with a real one, from the model's forecast for each. */

import { joinWithAnd } from '../../base/english.ts';
import { invariantLabel } from '../../properties/names.ts';
import {
  findOtherExplainingBugs,
  predictReleaseBehavior,
  type ExpectedBehavior,
} from '../../real-server/expected-behavior.ts';
import { simulateBaseline, WrongServerError, type SimulatedRun } from '../../real-server/simulated-run.ts';
import { firstViolationOf, hasViolationLike, isSameViolation } from '../../real-server/verdict.ts';
import { InputError } from '../../scenario/input-error.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { scenarioServers } from '../../simulation/ensemble-spec.ts';
import type { RunOptions } from '../../simulation/run-scenario.ts';
import { markBugId } from '../../text/bugs/model-only.ts';

/** `refusal` says why no real server of this release could show anything. */
export type ServerChoice = { readonly real: string } | { readonly refusal: string };

/**
 * What to expect with a real server in one place, best first:
 *
 * - `first`, `later`: the release has the model's violation, as its first one or after another.
 * - `lesser`: the same, but the scenario's own violation needs the bug in several servers.
 * - `hidden`: the release's other bugs prevent it.
 * - `refused`: the scenario can't be forced there. `elsewhere`: the bug shows only in another server.
 */
const PROSPECTS = ['first', 'later', 'lesser', 'hidden', 'refused', 'elsewhere'] as const;

interface Candidate {
  readonly prospect: (typeof PROSPECTS)[number];
  readonly choice: ServerChoice;
}

/** `preset` models the real server's release. If no server will do, the refusal is that of the one that got furthest. */
export function chooseRealServer(scenario: Scenario, options: RunOptions, preset: string): ServerChoice {
  let best: Candidate | null = null;
  for (const { name } of scenarioServers(scenario.document)) {
    const candidate = assessServer(scenario, options, name, preset);
    if (best === null || PROSPECTS.indexOf(candidate.prospect) < PROSPECTS.indexOf(best.prospect)) best = candidate;
    if (best.prospect === 'first') break;
  }
  return best?.choice ?? { refusal: 'this scenario has no server.' };
}

function assessServer(scenario: Scenario, options: RunOptions, real: string, preset: string): Candidate {
  let model: SimulatedRun;
  try {
    model = simulateBaseline(scenario, options, real, () => undefined);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return { prospect: error instanceof WrongServerError ? 'elsewhere' : 'refused', choice: { refusal: error.what } };
  }

  const expected = firstViolationOf(model.result);
  const forecast = predictReleaseBehavior(model, real, preset);

  // A release that lacks the bug rightly has no violation, and only a real run shows that it's fixed.
  const isTestable = expected === null || forecast.lacking.length > 0 || hasViolationLike(forecast.result, expected);
  if (!isTestable) return { prospect: 'hidden', choice: { refusal: describeHiddenBug(model, real, forecast, preset) } };

  const isLater =
    hasViolationLike(forecast.result, expected) && !isSameViolation(firstViolationOf(forecast.result), expected);
  return { prospect: model.isLesserViolation === true ? 'lesser' : isLater ? 'later' : 'first', choice: { real } };
}

function describeHiddenBug(model: SimulatedRun, real: string, forecast: ExpectedBehavior, preset: string): string {
  const first = firstViolationOf(forecast.result);
  if (first === null) return `in the model, the other bugs of ${preset} prevent this violation.`;

  const others = findOtherExplainingBugs(model, real, forecast, first).map(markBugId);
  return `in the model of ${preset}, ${joinWithAnd(others) || 'another bug'} would strike first, and violate ${invariantLabel(first.property)}.`;
}
