/**
 * The last stage of a hunt: extends each broken rule into harm, minimizes each counterexample, and describes its
 * violation.
 */

import { setTimeout as pause } from 'node:timers/promises';
import { formatCount, pluralize, withPeriod } from '../../base/english.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import { explainViolation } from '../../explain/explain-violation.ts';
import { breaksScriptRule, SCRIPT_RULE_HEADLINES } from '../../explain/line/broken-rule.ts';
import { runToCompletion } from '../../explain/run-in-slices.ts';
import { violationLabels } from '../../explain/steps/headlines.ts';
import { describeViolation } from '../../properties/catalog.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import { needsHarmSearch } from '../../search/hunt/harm-level.ts';
import { isKnownBug, isPassedDeparture, type Hunt, type HuntCounterexample } from '../../search/hunt/hunt-state.ts';
import { getsLongSearch, OWN_CHANGE_SEEDS } from '../../search/hunt/own-change.ts';
import { withRefinementFailure, type RefinementProgress } from '../../search/hunt/refine.ts';
import { showedNoHarm } from '../../search/hunt/refinement-text.ts';
import { findSettingCause } from '../../search/hunt/setting-cause.ts';
import { countedStepsText, readAllKeys } from '../../search/shrink/document.ts';
import { isApplication } from '../../simulation/application-rules.ts';
import { runToEnd } from '../../simulation/result.ts';
import { openRun } from '../../simulation/run-scenario.ts';
import { shortTimeText } from '../../text/time.ts';
import { makeProgressLine, type ProgressLine, type Terminal } from '../io/terminal.ts';
import { customMutationFiles } from '../workers/custom-mutations.ts';
import {
  attempt,
  makeSharedRefinement,
  readSharedProgress,
  refineUntil,
  type RefineOrder,
} from '../workers/refine-task.ts';
import { HAS_WORKER_SCRIPT, openHuntThreads } from '../workers/start-hunt-worker.ts';
import { INTERRUPT_POLL_MS, type HuntContext } from './chunks.ts';

/**
 * Returns the work that's left after the search. A run that's only listed needs no minimizing, unless that could change
 * which bugs it needs. A departure's verdict depends on its search for harm, so `--no-shrink` doesn't skip that.
 */
export function planRefinements({ hunt, options }: HuntContext, startMs: number): RefineOrder[] {
  const { settings } = hunt.order;
  const deadlineMs = options.isBudgetExplicit ? startMs + options.budgetMs : Infinity;
  const isMinimized = ({ mutations }: HuntCounterexample): boolean =>
    options.shrinks && (!options.listsOnly || mutations.length !== 1);
  const awaitsVerdict = (found: HuntCounterexample): boolean => isPassedDeparture(found) && !showedNoHarm(found);

  return hunt.found
    .filter((found) => (options.shrinks && !found.shrunk) || awaitsVerdict(found))
    .map((found) => ({ found, settings, deadlineMs, minimizes: isMinimized(found) }))
    .filter(({ found, minimizes }) => minimizes || needsHarmSearch(found, settings));
}

export function describeRefinements(orders: readonly RefineOrder[]): string {
  const runs = orders.filter(({ minimizes }) => minimizes).length;
  const rules = orders.filter(({ found, settings }) => needsHarmSearch(found, settings)).length;
  if (orders.some(({ found, settings }) => needsHarmSearch(found, settings) && getsLongSearch(found, settings))) {
    return `A server broke a rule. Looking for harm to clients in up to ${formatCount(OWN_CHANGE_SEEDS)} more seeds`;
  }

  if (runs === 0) return `Checking whether ${pluralize(rules, 'broken rule')} can harm a client`;
  return `Minimizing ${pluralize(runs, 'failing run')}${rules === 0 ? '' : ' and looking for harm to clients'}`;
}

/** A counterexample that ends up as a duplicate of another is dropped. Returns true after Ctrl-C. */
export async function refineCounterexamples(
  orders: readonly RefineOrder[],
  context: HuntContext,
  terminal: Terminal,
): Promise<boolean> {
  if (orders.length === 0) return false;
  const progress = makeProgressLine(terminal);
  const isParallel = context.options.jobs > 1 && orders.length > 1;

  // The search's threads have compiled the simulator already, which takes seconds. But only in this one can Ctrl-C
  // interrupt a user's endless rule.
  const refine =
    HAS_WORKER_SCRIPT && (isParallel || customMutationFiles().length === 0) ? refineOnThreads : refineInTurn;
  await refine(orders, context, progress, terminal);
  progress.clear();
  return terminal.breathe();
}

async function refineInTurn(
  orders: readonly RefineOrder[],
  context: HuntContext,
  progress: ProgressLine,
  terminal: Terminal,
): Promise<void> {
  for (const order of orders) {
    const { found } = order;
    const shrunk = await refineUntil(order, (state) => {
      progress.show(() => progressText(found, state));
      return terminal.breathe();
    });
    replaceCounterexample(context, found, shrunk);
    if (await terminal.breathe()) return;
  }
}

/** Takes the results in the order of the search, so that they don't depend on the number of threads. */
async function refineOnThreads(
  orders: readonly RefineOrder[],
  context: HuntContext,
  progress: ProgressLine,
  terminal: Terminal,
): Promise<void> {
  const { options, code, runner } = context;
  const shared = makeSharedRefinement();
  if (await terminal.breathe()) return;

  const threads = runner.threads ?? openHuntThreads(Math.min(options.jobs, orders.length));
  // A counterexample that kills its threads is still reported, as not minimized.
  const tasks = orders.map((order) => ({
    found: order.found,
    running: threads
      .refine({ ...order, code, shared })
      .catch((error: unknown) =>
        withRefinementFailure(order.found, 'minimizing', `its thread failed. ${String(error)}`),
      ),
  }));

  try {
    for (const [done, { found, running }] of tasks.entries()) {
      do {
        if (await terminal.breathe()) Atomics.store(shared.isStopped, 0, 1);

        const runs = Atomics.load(shared.allRuns, 0);
        if (tasks.length > 1) {
          progress.show(() => `finished ${done} of ${tasks.length} after ${formatCount(runs)} runs`);
        } else if (runs > 0) progress.show(() => progressText(found, readSharedProgress(shared)));
      } while ((await Promise.race([running, pause(INTERRUPT_POLL_MS, null, { ref: false })])) === null);
      replaceCounterexample(context, found, await running);
    }
  } finally {
    if (threads !== runner.threads) await threads.close();
  }
}

function replaceCounterexample(
  { hunt, save }: HuntContext,
  found: HuntCounterexample,
  shrunk: HuntCounterexample,
): void {
  const at = hunt.found.indexOf(found);
  hunt.found.splice(at, 1, ...(isKnownBug(hunt.found.slice(0, at), shrunk) ? [] : [shrunk]));
  save();
}

/** Replays each counterexample to say what happens in it. Minimizing changes the names and zxids, so this comes last. */
export function describeCounterexamples({ found, order }: Hunt): void {
  const isFromScript = order.settings.script !== undefined;
  for (const [i, each] of found.entries()) found[i] = { ...each, ...attempt(() => describe(each, isFromScript)) };
}

function describe(
  { repro, property, shrunk, mutations }: HuntCounterexample,
  isFromScript: boolean,
): Pick<HuntCounterexample, 'sentence' | 'headline' | 'account' | 'settingCause'> | null {
  const scenario = parseScenario(repro, 'counterexample');
  const run = openRun(scenario);
  const violation = runToEnd(run).properties.find(({ id }) => id === property)?.violation ?? null;
  if (violation === null) return null;

  const sentence = describeViolation(violation, makeNameLookup(run.ensemble));
  const headline = breaksScriptRule(scenario, violation)
    ? SCRIPT_RULE_HEADLINES[violation.kind]
    : violationLabels(violation.property, violation).headline;
  const settingCause =
    mutations.length === 0 ? runToCompletion(findSettingCause(readAllKeys(scenario), {}, violation)) : null;
  const summary = { sentence, headline, ...(settingCause !== null && { settingCause }) };
  if (!isApplication(scenario.document) && !(isFromScript && shrunk)) return summary;

  const { blame, steps } = runToCompletion(explainViolation(scenario, {}, violation));
  const lines = steps.map(
    ({ at, title, text, sequel }) =>
      `${shortTimeText(at)}: ${[withPeriod(title), text, sequel].filter((each) => each !== '').join(' ')}`,
  );

  return { ...summary, account: { blame, steps: lines } };
}

function progressText({ property, seed }: HuntCounterexample, { stage, runs, deviations }: RefinementProgress): string {
  if (stage === 'extending') return `looking for the harm of ${property} (seed ${seed}): ${formatCount(runs)} runs`;
  return `minimizing seed ${seed}: ${countedStepsText(deviations, false)} after ${formatCount(runs)} runs`;
}
