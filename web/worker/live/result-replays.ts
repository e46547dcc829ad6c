/** Finds the faults that a result card's cost depends on, a slice at a time, so that playback continues. */
import { costsAsMuch, isFree, measureCost } from '../../../src/explain/replay/cost.ts';
import { findNeededFaults } from '../../../src/explain/replay/needed-faults.ts';
import type { ReplayReport } from '../../../src/explain/replay/report.ts';
import { branchSimulation, scheduleInputs } from '../../../src/simulation/simulation.ts';
import { listSuspectedFaults } from '../../../src/view/live/circumstances.ts';
import { chosenFaults } from '../../../src/view/live/clicks.ts';
import type { FaultResult } from '../../../src/view/live/fault-results.ts';
import { reportCosts } from '../../text/replays.ts';
import { activeBranch, branchRunOptions, scenarioWithoutClicks, type Session } from '../session.ts';
import type { ResultCause } from '../../../src/view/live/story-entries.ts';
import { resultCauses } from './result-causes.ts';

export interface ResultExplanation {
  /** Null for a single fault, and if the faults cost nothing. */
  readonly replays: ReplayReport | null;
  readonly causes: readonly ResultCause[];
}

const inProgress = new WeakMap<
  FaultResult,
  { readonly work: Generator<void, ResultExplanation>; answer: ResultExplanation | null }
>();

/** Explains the result at `event`. While this returns null, calling it again continues the work. */
export function continueResultExplanation(session: Session, event: number): ResultExplanation | null {
  const result = activeBranch(session).eventLog.live.faults.results.find((each) => each.event === event);
  if (result === undefined) return { replays: null, causes: [] };

  const state = inProgress.get(result) ?? { work: explainResult(session, result), answer: null };
  inProgress.set(result, state);
  if (state.answer === null) {
    const step = state.work.next();
    if (step.done === true) state.answer = step.value;
  }

  return state.answer;
}

function* explainResult(session: Session, result: FaultResult): Generator<void, ResultExplanation> {
  const replays = yield* replayResult(session, result);
  return { replays, causes: resultCauses(session, result, replays) };
}

function* replayResult(session: Session, result: FaultResult): Generator<void, ReplayReport | null> {
  const branch = activeBranch(session);
  const { simulation, eventLog } = branch;
  const faults = listSuspectedFaults(eventLog, result);
  const [first, second] = faults;
  if (first === undefined || second === undefined) return null;

  const click = first.isClick ? simulation.log.findLast(({ behind }) => behind < first.event) : undefined;
  const start = branchSimulation(simulation, click?.behind ?? first.event - 1);
  start.ensemble.world.traced = false;
  scheduleInputs(
    start,
    simulation.log.slice(start.log.length).filter(({ behind }) => behind < result.event),
  );

  const scenario = scenarioWithoutClicks(branch);
  const period = { from: result.faults[0].at, to: result.at, lines: scenario.lines };
  const found = yield* findNeededFaults({
    scenario,
    options: branchRunOptions(session, branch),
    start,
    faultsOf: ({ world: { record } }) =>
      record.notes.length === 0 ? [] : faults.filter(({ event }) => event === record.id),
    play: (replay, last, kept) => measureCost(replay, { ...period, last, kept }),
    reproduces: costsAsMuch,
  });
  if (typeof found !== 'string' && (found.suspects.length < 2 || isFree(found.actual))) return null;
  return reportCosts(found, chosenFaults(eventLog.live.faults.actions), result.at);
}
