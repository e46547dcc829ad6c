/** Explains the shown branch's first failed line a slice at a time, so that the worker stays responsive. */
import { explainLine, type LineHistory } from '../../src/explain/line/explain-line.ts';
import type { ScenarioSimulation } from '../../src/simulation/scenario-checker.ts';
import { listBranchFailures } from './facts/branch-facts.ts';
import { activeBranch, branchRunOptions, scenarioWithoutClicks, inputsOf, type Session } from './session.ts';

interface Progress {
  readonly key: string;
  readonly work: Generator<void, LineHistory | null>;
  answer: LineAnswer;
}

interface LineAnswer {
  readonly why: LineHistory | null;
  readonly isDone: boolean;
}

const inProgress = new WeakMap<ScenarioSimulation, Progress>();

/** While `isDone` is false, calling this again continues the work. */
export function continueLineExplanation(session: Session): LineAnswer {
  const branch = activeBranch(session);
  const failed = listBranchFailures(session);
  const key = `${failed.length} ${inputsOf(branch).length}`;
  const known = inProgress.get(branch.simulation);
  const progress =
    known?.key === key
      ? known
      : {
          key,
          work: explainLine(scenarioWithoutClicks(branch), branchRunOptions(session, branch), failed),
          answer: { why: null, isDone: false },
        };

  inProgress.set(branch.simulation, progress);
  const step = progress.answer.isDone ? null : progress.work.next();
  if (step?.done === true) progress.answer = { why: step.value, isDone: true };
  return progress.answer;
}
