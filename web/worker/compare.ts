/** Compares the shown run with another branch, or with the same scenario run with another seed or other mutations. */
import { lastEventAtOrBefore } from '../../src/ensemble/trace.ts';
import { findDivergingDecisions, type DifferingDecisions } from '../../src/explain/divergence/differing-decisions.ts';
import type { RunOptions } from '../../src/simulation/run-scenario.ts';
import { nextEventTime, checkpointsOf } from '../../src/simulation/simulation.ts';
import { seek } from '../../src/simulation/timeline.ts';
import {
  compareViewModel,
  divergenceViewModel,
  sealedDivergence,
  type CompareViewModel,
  type CompareSide,
  type RunRelationship,
  type DivergenceViewModel,
} from '../../src/view/compare/compare.ts';
import { DIVERGENCE_TEXT } from '../../src/text/decisions/questions.ts';
import { shortTimeText } from '../../src/text/time.ts';
import type { DivergenceHeadline } from '../../src/view/compare/headline.ts';
import type { LogsRequest } from '../../src/view/logs/view-model.ts';
import { alignBranches, type AlignedBranches } from './align-branches.ts';
import { judgeScripts, type ScriptVerdicts } from './compare-scripts.ts';
import { runWithFixFrom, type FixedBranch } from './fixed-branch.ts';
import {
  activeBranch,
  EVENTS_PER_REQUEST,
  branchRunOptions,
  runHiddenBranch,
  scenarioWithoutClicks,
  type Branch,
  type Session,
} from './session.ts';
import { eventAt } from './frame.ts';
import { COMPARE_TEXT, describeAlternatives } from '../text/compare.ts';

export interface Comparison extends CompareViewModel {
  readonly scripts: ScriptVerdicts;
}

/** The run to compare with the active branch. */
export interface ComparisonTarget {
  /** Index in the list of branches. */
  readonly branch: number;
  /**
   * Null to compare with that branch itself. Otherwise, the event from which the active run is replayed with that
   * branch's bugs and fixes.
   */
  readonly since: number | null;
  /**
   * Whether to compare the branches as they are, or give both the same later actions. By default, that depends on their
   * faults.
   */
  readonly keepsActions?: boolean | null;
  /** The znode that the shown run's cards have, so that the other's have it too. */
  readonly path?: string | null;
  /** Set while the page shows both runs' logs. */
  readonly logs?: LogsRequest | null;
}

/**
 * Compares the shown branch with another; null if that branch does not exist. Both are shown at the cursor's time. One
 * request may not play them far enough, and then the result's `behind` is set.
 */
export function compareWith(
  session: Session,
  { branch, since, keepsActions = null, path = null, logs = null }: ComparisonTarget,
): Comparison | null {
  const shown = activeBranch(session);
  const named = session.branches[branch];
  if (named === undefined) return null;

  const withFix = since === null ? null : runWithFixFrom(session, named, since);
  const aligned: AlignedBranches =
    withFix === null
      ? alignBranches(shown, named, keepsActions)
      : {
          mine: shown,
          theirs: withFix.branch,
          borrowed: { mine: [], theirs: [] },
          laterActions: null,
          until: shown.simulation.ensemble.world.now,
        };

  const { mine, theirs, borrowed, laterActions } = aligned;
  const until = Math.max(aligned.until, session.time);
  const unfinished = [mine, theirs].filter(
    (each) => each !== shown && runHiddenBranch(session, each, until) > 0 && nextEventTime(each.simulation) <= until,
  );
  const atCursor = ({ simulation }: Branch): CompareSide['ensemble'] => {
    const event = lastEventAtOrBefore(checkpointsOf(simulation).trace, session.time);
    return seek(checkpointsOf(event < (since ?? 1) - 1 ? shown.simulation : simulation), event).ensemble;
  };

  const sides = [
    sideOf(mine, borrowed.mine.length === 0 ? session.cursor.ensemble : atCursor(mine)),
    sideOf(theirs, atCursor(theirs)),
  ] as const;

  const divergence = divergenceOf(mine, theirs, () => {
    if (keepsSecret(shown, named, ...sides) || keepsSecret(named, shown, sides[1], sides[0])) {
      return sealedDivergence(...sides);
    }
    return divergenceViewModel(
      ...sides,
      withFix === null ? relationBetween(session, named, sides) : relationToFixedBranch(session, withFix, sides),
    );
  });

  const behind =
    unfinished.length === 0 ? null : Math.min(...unfinished.map(({ simulation }) => simulation.ensemble.world.now));
  const viewModel = compareViewModel(...sides, divergence, { until, behind, borrowed, laterActions }, path, logs);

  // A run that takes a fix midway can't be played again from its start.
  const scripts = withFix === null && viewModel.isSealed !== true ? judgeScripts(session, mine, theirs) : null;
  return {
    ...viewModel,
    scripts,
    headline: viewModel.headline && describeDifferingActions(viewModel.headline, aligned),
  };
}

/** Whether only `one` has a sealed bug, and it hasn't yet violated an invariant that the other run keeps. */
function keepsSecret(one: Branch, other: Branch, side: CompareSide, otherSide: CompareSide): boolean {
  const hasSecret = one.run.mutations.some(
    ({ id, isSealed }) => isSealed === true && !other.run.mutations.some((bug) => bug.id === id),
  );
  return hasSecret && side.violations.every(({ id }) => otherSide.violations.some((violation) => violation.id === id));
}

/**
 * The first event that differs can mislead: it may not be the one that matters, or another action may have moved up
 * into its place.
 */
function describeDifferingActions(
  headline: DivergenceHeadline,
  { alternatives, differsLater, soleFault }: AlignedBranches,
): DivergenceHeadline {
  if (alternatives !== undefined) {
    return { ...headline, ...describeAlternatives(alternatives.mine, alternatives.theirs) };
  }

  if (differsLater === true) return { ...headline, question: COMPARE_TEXT.severalActions, mine: '', theirs: '' };
  if (soleFault === undefined) return headline;

  const { done, left, whatIf } = DIVERGENCE_TEXT;
  const [mine, theirs] = soleFault.isMine ? [done, left] : [left, done];
  return { ...headline, question: whatIf(soleFault.text, shortTimeText(headline.at)), mine, theirs };
}

/** Cached divergence of two branches. It is valid until one of the branches grows. */
const divergences = new WeakMap<
  Branch,
  { readonly theirs: Branch; readonly lengths: string; readonly viewModel: DivergenceViewModel }
>();

function divergenceOf(mine: Branch, theirs: Branch, make: () => DivergenceViewModel): DivergenceViewModel {
  const lengths = [mine, theirs].map(({ simulation }) => simulation.ensemble.world.events).join(' ');
  const known = divergences.get(mine);
  if (known?.theirs === theirs && known.lengths === lengths) return known.viewModel;

  const viewModel = make();
  divergences.set(mine, { theirs, lengths, viewModel });
  return viewModel;
}

function relationBetween(session: Session, theirs: Branch, sides: readonly CompareSide[]): RunRelationship {
  const { branches } = session;
  const mine = activeBranch(session);
  const seeds = mine.run.seed === theirs.run.seed ? null : ([mine.run.seed, theirs.run.seed] as const);
  const isDecided = seeds === null && rulesOf(mine) !== rulesOf(theirs);
  return {
    shared: countSharedEvents(branches, branches.indexOf(mine), branches.indexOf(theirs)),
    seeds,
    decided: isDecided ? findDifferingDecisions(session, theirs, branchRunOptions(session, theirs), 0, sides) : null,
  };
}

function relationToFixedBranch(
  session: Session,
  { branch, since, options }: FixedBranch,
  sides: readonly CompareSide[],
): RunRelationship {
  const shared = since - 1;
  return { shared, seeds: null, decided: findDifferingDecisions(session, branch, options, shared, sides) };
}

function rulesOf({ run }: Branch): string {
  return run.mutations.map(({ id }) => id).join();
}

/**
 * Cached decisions that made two branches diverge. Finding them runs both branches again, so a branch that grows keeps
 * the result.
 */
const decisionCache = new WeakMap<Branch, { readonly theirs: Branch; readonly found: DifferingDecisions }>();

function findDifferingDecisions(
  session: Session,
  theirs: Branch,
  options: RunOptions,
  shared: number,
  sides: readonly CompareSide[],
): DifferingDecisions | null {
  const mine = activeBranch(session);
  const known = decisionCache.get(mine);
  if (known?.theirs === theirs) return known.found;

  const eventsMax = Math.min(...sides.map(({ trace }) => trace.length), EVENTS_PER_REQUEST);
  const found = findDivergingDecisions(scenarioWithoutClicks(mine), branchRunOptions(session, mine), options, {
    shared,
    eventsMax,
  });

  if (found !== null) decisionCache.set(mine, { theirs, found });
  return found;
}

function sideOf({ simulation, eventLog }: Branch, ensemble: CompareSide['ensemble']): CompareSide {
  const past = checkpointsOf(simulation);
  const violations = simulation.monitor.checker.violations.map(({ property, event }) => ({ id: property, event }));
  const atHead = simulation.ensemble;
  return {
    trace: past.trace,
    eventLog,
    ensemble,
    atHead,
    nextAt: nextEventTime(simulation),
    violations,
    checks: simulation.monitor,
    eventAt: (id) => eventAt(past, id).event,
  };
}

/** Number of events that two branches share through a common ancestor. */
function countSharedEvents(branches: readonly Branch[], one: number, other: number): number {
  const ends = new Map<number, number>();
  let end = Infinity;
  for (let at = one; at !== -1; at = branches[at]?.parent ?? -1) {
    ends.set(at, end);
    end = Math.min(end, branches[at]?.from ?? 0);
  }

  let theirs = Infinity;
  for (let at = other; at !== -1; at = branches[at]?.parent ?? -1) {
    const mine = ends.get(at);
    if (mine !== undefined) return Math.min(mine, theirs);
    theirs = Math.min(theirs, branches[at]?.from ?? 0);
  }

  return 0;
}
