/**
 * The steps of Zab's specification in the shown branch, for the Protocol pane. They come from a replay of its own, so
 * the pane works whether or not the run checks I-SPEC, and costs nothing while it's hidden.
 */
import type { Ensemble } from '../../../src/ensemble/ensemble.ts';
import { staysSealed } from '../../../src/mutations/mutation.ts';
import type { ScenarioSimulation } from '../../../src/simulation/scenario-checker.ts';
import { checkpointsOf } from '../../../src/simulation/simulation.ts';
import { replayTo, seek } from '../../../src/simulation/timeline.ts';
import type { Firing } from '../../../src/spec/firing.ts';
import { copyRefinement, openRefinement, type RefinementEnd } from '../../../src/spec/refinement.ts';
import { describeLoggedStep, logSteps, makeStepLog, type StepLog } from '../../../src/spec/step-log.ts';
import { at } from '../../../src/spec/state.ts';
import type { RuleName } from '../../../src/spec/step.ts';
import { countUpToEvent } from '../../../src/view/record/binary-search.ts';
import { knownExplanation } from '../facts/branch-facts.ts';
import { continueExplanation } from '../facts/explanation.ts';
import { leadingViolationOf } from '../facts/findings.ts';
import { previewBranch } from '../preview.ts';
import { activeBranch, cursorEvent, eventCount, EVENTS_PER_REQUEST, type Session } from '../session.ts';

export interface ProtocolViewModel {
  /** False until the replay has reached the cursor. Repeating the query continues it. */
  readonly isDone: boolean;
  /** The latest event up to the cursor that took a step; 0 if none has. */
  readonly event: number;
  /** That event's steps in order. Of several steps of one rule, only the last is listed. */
  readonly firings: readonly (Firing & { readonly phase: string })[];
  /** Null while the run conforms up to the cursor. */
  readonly end: RefinementEnd | null;
  /** Set if all steps are left out, because even the place where they stop would give a sealed bug away. */
  readonly isSealed?: boolean;
}

export interface NextFiring {
  /** False if the query must be repeated to search further. */
  readonly isDone: boolean;
  readonly cursor: number;
  /** The first event after `cursor` at which the rule fires, in the branch or its preview; null for none. */
  readonly event: number | null;
}

interface Replay {
  readonly ensemble: Ensemble;
  readonly log: StepLog;
}

const replays = new WeakMap<ScenarioSimulation, Replay>();

export function protocolAt(session: Session): ProtocolViewModel {
  const branch = activeBranch(session);
  if (staysSealed(branch.run.mutations, [])) {
    const violation = leadingViolationOf(branch);
    const isDone = violation === null || !continueExplanation(session, violation);
    const causes = knownExplanation(branch)?.causes.flat() ?? [];
    if (staysSealed(branch.run.mutations, causes)) return { isDone, event: 0, firings: [], end: null, isSealed: true };
  }

  const cursor = cursorEvent(session);
  const { log, isDone } = continueReplay(session, cursor);
  const { steps, refinement } = log;
  const count = countUpToEvent(steps, cursor);
  const event = steps[count - 1]?.event ?? 0;
  const lastOfRule = new Map<RuleName, number>();
  const first = countUpToEvent(steps, event - 1);
  for (const [i, { step }] of steps.slice(first, count).entries()) lastOfRule.set(step.rule, first + i);
  const firings = [...lastOfRule.values()]
    .sort((a, b) => a - b)
    .map((index) => ({ ...describeLoggedStep(log, index), phase: at(steps, index).phase }));
  return {
    isDone,
    event,
    firings,
    end: refinement.end !== null && refinement.end.event <= cursor ? refinement.end : null,
  };
}

export function findNextFiring(session: Session, rule: RuleName, inPhase?: string): NextFiring {
  const cursor = cursorEvent(session);
  const nextIn = ({ steps }: StepLog): number | null =>
    steps.find(({ event, step, phase }) => event > cursor && step.rule === rule && phase === (inPhase ?? phase))
      ?.event ?? null;
  const { log, isDone } = continueReplay(session, eventCount(session));
  const event = nextIn(log);
  if (event !== null || !isDone) return { isDone: event !== null, cursor, event };

  const { simulation } = previewBranch(session);
  const ahead = {
    ensemble: seek(checkpointsOf(simulation), eventCount(session)).ensemble,
    log: makeStepLog(copyRefinement(log.refinement)),
  };

  replay(simulation, ahead, simulation.ensemble.world.events);
  return { isDone, cursor, event: nextIn(ahead.log) };
}

function continueReplay(session: Session, goal: number): { readonly log: StepLog; readonly isDone: boolean } {
  const { simulation } = activeBranch(session);
  const state = replays.get(simulation) ?? openReplay(simulation);
  replays.set(simulation, state);
  const { ensemble, log } = state;
  replay(simulation, state, Math.min(goal, ensemble.world.events + EVENTS_PER_REQUEST));
  return { log, isDone: ensemble.world.events >= goal || log.refinement.end !== null };
}

function openReplay(simulation: ScenarioSimulation): Replay {
  const { ensemble } = seek(checkpointsOf(simulation), 0);
  return { ensemble, log: makeStepLog(openRefinement(ensemble)) };
}

function replay(simulation: ScenarioSimulation, { ensemble, log }: Replay, event: number): void {
  if (log.refinement.end === null) {
    replayTo(checkpointsOf(simulation), { ensemble, monitor: { onEvent: ({ world }) => logSteps(log, world) } }, event);
  }
}
