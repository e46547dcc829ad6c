/**
 * States the shown branch's facts, as far as they've been worked out. This runs for every frame, so it simulates
 * nothing.
 */
import type { Explanation } from '../../../src/explain/steps/explanation.ts';
import type { Violation } from '../../../src/properties/catalog.ts';
import { failsRun, type ExpectationResult } from '../../../src/simulation/outcome.ts';
import { isGrouped } from '../../../src/view/stage/sizes.ts';
import type { BranchFacts, BranchVerdict } from '../../protocol/branch-facts.ts';
import { findEnding } from '../live/ending.ts';
import { isUntouched } from '../live/played-out.ts';
import { isEventHidden, previewBranch } from '../preview.ts';
import { activeBranch, cursorEvent, eventCount, EVENTS_PER_REQUEST, type Branch, type Session } from '../session.ts';
import {
  expectsViolation,
  explanationTask,
  FORECAST_SLICE_EVENTS,
  forecastTask,
  judgesExpectations,
  leadingViolationOf,
  outlineTask,
} from './findings.ts';

export type MissingFact =
  | { readonly kind: 'outline' | 'forecast' }
  | { readonly kind: 'explanation'; readonly violation: Violation };

export function branchFacts(session: Session): BranchFacts {
  const branch = activeBranch(session);
  const leading = leadingViolationOf(branch);
  const violation = leading === null || isEventHidden(session, leading.event) ? null : leading;
  const explanation = violation === null ? null : knownExplanation(branch);
  const isTold = !keepsAnswer(session, violation, explanation);
  const missing = findMissingFact(session);
  const untoldScope = missing === null ? 'partial' : 'pending';

  return {
    verdict: {
      scope: isTold ? findScope(session) : untoldScope,
      violation: isTold && violation !== null ? { id: violation.property, event: violation.event } : null,
      failedLines: summarizeFailedLines(session),
      scripted: judgesExpectations(session) ? (forecastTask(branch).result?.result ?? null) : null,
    },
    explanation: isTold ? explanation : null,
    outline: outlineTask(branch).result,
    missingFacts: missing && (decidesSteps(session, missing) ? 'steps' : 'others'),
  };
}

export function knownExplanation(branch: Branch): Explanation | null {
  const violation = leadingViolationOf(branch);
  return violation && explanationTask(branch, violation).result;
}

/** Returns what to work out next; null if everything is known. */
export function findMissingFact(session: Session): MissingFact | null {
  const branch = activeBranch(session);
  if (hasGuide(branch) && branch.chaos === null && !outlineTask(branch).isDone) return { kind: 'outline' };
  if (awaitsForecast(session)) return { kind: 'forecast' };

  const violation = leadingViolationOf(branch);
  return violation === null || explanationTask(branch, violation).isDone ? null : { kind: 'explanation', violation };
}

/** Whether the scenario asks a question, answers one, or lists what to watch for. */
export function hasGuide({ run }: Branch): boolean {
  const { ask, answer, watch = [] } = run.scenario.document;
  return watch.length > 0 || (ask ?? answer) !== undefined;
}

/** The lines that fail by the script's end, or that have failed so far if that isn't known. */
export function listBranchFailures(session: Session): readonly ExpectationResult[] {
  const branch = activeBranch(session);
  const { simulation, eventLog } = branch;
  // A demonstration's checks weren't written for the user's faults.
  if (eventLog.live.isDemonstration && !judgesExpectations(session)) return [];

  return forecastTask(branch).result?.failedLines ?? simulation.monitor.outcome.decided.filter(failsRun);
}

function summarizeFailedLines(session: Session): BranchVerdict['failedLines'] {
  const branch = activeBranch(session);
  const count = new Set(listBranchFailures(session).map(({ place }) => `${place.line} ${place.column}`)).size;
  const event = forecastTask(branch).result?.failedAt ?? branch.eventLog.live.failedLines[0]?.event;
  return count === 0 || event === undefined ? null : { count, event };
}

const isEndless = (session: Session): boolean => findEnding(session, previewBranch(session)) === 'never';

function awaitsForecast(session: Session): boolean {
  const branch = activeBranch(session);
  const { run, simulation, chaos } = branch;
  const isLesson = run.scenario.document.beats !== undefined;
  if (forecastTask(branch).isDone || isLesson || chaos !== null || session.recorded !== null) return false;

  if (expectsViolation(branch) || !isEndless(session)) return true;

  // An endless run's script can still fail as it's written. But if it only sets up a large ensemble, that's too slow to
  // do twice.
  const { document, lines } = run.scenario;
  const isOnlySetup = lines.at(-1)?.text === `until: ${String(document.begin)}`;
  if (isOnlySetup && isGrouped(simulation.ensemble)) return false;

  // Each action takes another replay, which is only worth it if there's something to judge.
  const hasChecks =
    document.expect !== undefined || simulation.monitor.outcome.lastEntry < branch.eventLog.live.scriptEnd;
  return isUntouched(simulation) || (session.isOwn && hasChecks);
}

function findScope(session: Session): BranchVerdict['scope'] {
  if (awaitsForecast(session)) return 'pending';

  const branch = activeBranch(session);
  const forecast = forecastTask(branch).result;
  if (forecast === null) {
    const hasOpenChecks = isUntouched(branch.simulation) || !session.cursor.monitor.outcome.scriptDone;
    return isEndless(session) && !hasOpenChecks ? 'past' : 'partial';
  }

  if (expectsViolation(branch)) return 'whole';
  if (forecast.isEndless || isEndless(session)) return 'past';

  // A lecture tells a violation only once it has happened.
  if (branch.run.scenario.document.ask !== undefined && forecast.violation !== null) return 'partial';
  if (leadingViolationOf(branch) !== null && forecast.violation === null) return 'past';

  // What the user's actions excuse isn't a pass.
  return forecast.result.isOk || judgesExpectations(session) ? 'whole' : 'partial';
}

/** Whether the scenario's question is still open at the cursor, so that the verdict would answer it. */
function keepsAnswer(session: Session, violation: Violation | null, explanation: Explanation | null): boolean {
  const branch = activeBranch(session);
  if (branch.run.scenario.document.ask === undefined) return false;
  if (violation === null) return !expectsViolation(branch) && cursorEvent(session) < branch.eventLog.live.scriptEnd;

  const isSurprise = !expectsViolation(branch) && eventCount(session) < violation.event;
  return isSurprise || cursorEvent(session) < (explanation?.steps[0] ?? violation).event;
}

function decidesSteps(session: Session, missing: MissingFact): boolean {
  const branch = activeBranch(session);
  if (missing.kind === 'explanation') return cursorEvent(session) <= missing.violation.event;
  if (missing.kind === 'outline' || expectsViolation(branch)) return true;

  // Next doesn't wait for the end of a long run in which nobody expects a violation.
  return (
    !isGrouped(branch.simulation.ensemble) && forecastTask(branch).slices * FORECAST_SLICE_EVENTS < EVENTS_PER_REQUEST
  );
}
