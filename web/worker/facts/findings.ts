/** What has been worked out about each branch. study.ts does that work, and loads after the first frame. */
import type { Explanation } from '../../../src/explain/steps/explanation.ts';
import type { Violation } from '../../../src/properties/catalog.ts';
import { leadingViolation } from '../../../src/properties/violation-order.ts';
import type { RunInput } from '../../../src/simulation/entry.ts';
import { expectedViolations, reportedInvariant, type ExpectationResult } from '../../../src/simulation/outcome.ts';
import type { Outline } from '../../../src/simulation/outline.ts';
import type { ScriptedResult } from '../../protocol/branch-facts.ts';
import { isUntouched } from '../live/played-out.ts';
import { activeBranch, inputsOf, type Branch, type Session } from '../session.ts';

/** How a branch ends if the user does nothing more. */
export interface Forecast {
  readonly violation: Violation | null;
  readonly failedLines: readonly ExpectationResult[];
  /** The event at which the first of them fails. */
  readonly failedAt: number;
  readonly result: ScriptedResult;
  /** Whether clients keep the run going after its script. */
  readonly isEndless: boolean;
}

/** Work that's done a slice at a time, so that the worker stays responsive. */
export interface Task<T> {
  work: Generator<void, T | null> | null;
  slices: number;
  isDone: boolean;
  result: T | null;
}

type Tasks<T> = WeakMap<Branch, { readonly key: string; readonly task: Task<T> }>;

export const FORECAST_SLICE_EVENTS = 2000;

const outlines: Tasks<Outline> = new WeakMap();
const forecasts: Tasks<Forecast> = new WeakMap();
const explanations: Tasks<Explanation> = new WeakMap();

export const outlineTask = (branch: Branch): Task<Outline> => findTask(outlines, branch, futureKey(branch));
export const forecastTask = (branch: Branch): Task<Forecast> => findTask(forecasts, branch, futureKey(branch));

export function explanationTask(branch: Branch, violation: Violation): Task<Explanation> {
  return findTask(
    explanations,
    branch,
    `${violation.property} ${violation.event} ${explainedInputs(branch, violation).length}`,
  );
}

/** Whether the scenario is a counterexample or a bug's. */
export const expectsViolation = ({ run }: Branch): boolean => expectedViolations(run.scenario).length > 0;

/**
 * Whether the shown branch is judged as `zablab run` judges it. Somebody else's expectations weren't written for the
 * user's actions.
 */
export const judgesExpectations = (session: Session): boolean =>
  session.isOwn || isUntouched(activeBranch(session).simulation);

/**
 * The inputs that an explanation replays. What the user does after a violation doesn't change its story, but a
 * counterexample needs them all.
 */
export function explainedInputs(branch: Branch, { event }: Violation): RunInput[] {
  const { log, ensemble } = branch.simulation;
  if (expectsViolation(branch) || ensemble.world.events < event) return inputsOf(branch);

  return log.filter(({ behind }) => behind < event);
}

/** Returns the violation to explain, among those that the branch has had and the one that it's heading for. */
export function leadingViolationOf(branch: Branch): Violation | null {
  const foreseen = forecastTask(branch).result?.violation ?? [];
  return leadingViolation(
    branch.simulation.monitor.checker.violations.concat(foreseen),
    reportedInvariant(branch.run.scenario),
  );
}

/** Changes whenever the branch gets another future. */
function futureKey({ simulation: { log, coming, next }, chaos }: Branch): string {
  return chaos === null ? String(log.length + coming.length - next) : 'chaos';
}

function findTask<T>(tasks: Tasks<T>, branch: Branch, key: string): Task<T> {
  const known = tasks.get(branch);
  if (known?.key === key) return known.task;

  const task: Task<T> = { work: null, slices: 0, isDone: false, result: null };
  tasks.set(branch, { key, task });
  return task;
}

/** Does one slice of a task, and returns whether more is left. A task that throws is over, and has no result. */
export function continueTask<T>(task: Task<T>, start: () => Generator<void, T | null>): boolean {
  if (task.isDone) return false;

  task.isDone = true;
  task.work ??= start();
  task.slices += 1;

  const step = task.work.next();
  if (step.done === true) task.result = step.value;
  else task.isDone = false;
  return !task.isDone;
}
