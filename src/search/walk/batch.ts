/**
 * The `walks` strategy. A seed names a batch of walks on one ensemble, which may continue from each other's states.
 * Nothing carries over to another seed, so any thread can run any batch.
 */

import { faultEffectOf } from '../../actions/action-effect.ts';
import type { Decisions } from '../../ensemble/spec.ts';
import type { World } from '../../kernel/world.ts';
import { currentPropertyReports, finalPropertyReports } from '../../properties/checker.ts';
import { runHuntPlan, type HuntRunOptions, type HuntRunResult, type RepeatableRun } from '../hunt/hunt-run.ts';
import { incrementTally, type RunSummary } from '../hunt/observations.ts';
import { mergeReports } from '../hunt/seed-summary.ts';
import type { FixedEnsemble } from '../strategies/plan.ts';
import { bootWalk, drawWalkEnsemble, type WalkOptions } from './boot.ts';
import { drawCheckpoint, keepIfNew, makeCheckpoints } from './checkpoints.ts';
import { finishWalk, takeMove } from './moves.ts';
import { drawVocabulary, type Vocabulary, type WalkKind } from './vocabulary.ts';
import { makeWalkPlan } from './walk-plan.ts';
import { forkWalk, isOver, isTooLong, makeWalkRandom, type Walk } from './walk.ts';

export interface WalkBatch {
  readonly summary: RunSummary;
  /** Each walk from the first event on. Their tallies are the whole batch's. */
  readonly walks: readonly HuntRunResult[];
  /** The last walk, which is the only one that can have a violation. */
  readonly last: RepeatableRun;
}

export interface BatchOptions extends WalkOptions, Pick<HuntRunOptions, 'situations'> {
  readonly kind: WalkKind;
  readonly ensemble: FixedEnsemble | null;
}

/** A batch starts no walk after this many events, including those of rehearsals. */
const BATCH_EVENTS = 100_000;
const CONTINUATION_MOVES_MIN = 3;

export function runWalkBatch(seed: number, decisions: Decisions, options: BatchOptions): WalkBatch {
  const { kind, properties } = options;
  let events = 0;
  const onEvent = (world: World): void => {
    events += 1;
    options.onEvent?.(world);
  };

  const drawn = drawWalkEnsemble(String(seed), options.ensemble);
  const booted = bootWalk(drawn, decisions, { properties, onEvent });
  const checkpoints = makeCheckpoints();
  const walks: HuntRunResult[] = [];

  for (;;) {
    const name = kind === 'failing' ? `${seed}.failing.${walks.length}` : `${seed}.${walks.length}`;
    const below = makeWalkRandom(name);
    const { walk: start, vocabulary } = drawCheckpoint(checkpoints, below) ?? {
      walk: booted,
      vocabulary: drawVocabulary(drawn, kind, below),
    };

    const length =
      start === booted ? vocabulary.length : Math.max(CONTINUATION_MOVES_MIN, Math.floor(vocabulary.length / 3));

    const walk = forkWalk(start);
    for (let move = 0; move < length; move++) {
      takeMove(walk, vocabulary, `${name}.${move}`);
      keepIfNew(checkpoints, walk, vocabulary);
    }

    finishWalk(walk);
    countFaults(walk, start);

    const result = toRunResult(walk);
    walks.push(result);
    if (result.violations.length === 0 && events < BATCH_EVENTS && !isOver(booted)) continue;

    const situations = options.situations === true ? collectSituations(walks, decisions) : result.situations;
    const repeat = (other: Decisions): HuntRunResult =>
      repeatMoves(bootWalk(drawn, other, { properties }), vocabulary, walk.moveSeeds);
    return { summary: { ...summarizeWalks(walks, result), events, situations }, walks, last: { result, repeat } };
  }
}

/** Each move is rehearsed again, so an interruption can hit the same step even if other bugs have changed its time. */
function repeatMoves(walk: Walk, vocabulary: Vocabulary, moveSeeds: readonly string[]): HuntRunResult {
  for (const seed of moveSeeds) takeMove(walk, vocabulary, seed);
  finishWalk(walk);
  return toRunResult(walk);
}

/** Counts the faults since `start`, because an earlier walk has counted the others. */
function countFaults({ observations: { acts, faults } }: Walk, start: Walk): void {
  for (const { action } of acts.slice(start.observations.acts.length)) {
    if (faultEffectOf(action) === 'fault') incrementTally(faults, action.type);
  }
}

function toRunResult(walk: Walk): HuntRunResult {
  const { setup, turns, checker, ensemble } = walk;
  const { faults, syncs, acts, eventsToSync, coverage, rareStates } = walk.observations;
  const { world } = ensemble;
  const plan = makeWalkPlan(setup, turns, world.now);
  const properties = isOver(walk) ? currentPropertyReports(checker) : finalPropertyReports(checker, ensemble);

  return {
    plan,
    strategy: plan.strategy,
    events: world.events,
    virtualUs: world.now,
    properties,
    violations: properties.filter(({ status }) => status === 'violated'),
    faults,
    syncs,
    acts: acts.slice(world.founders),
    names: world.nodes.map(({ name }) => name),
    eventsToSync,
    coverage,
    rareStates,
    situations: new Set(),
    isUndecided: isTooLong(walk),
  };
}

function summarizeWalks(walks: readonly RunSummary[], last: RunSummary): RunSummary {
  return {
    ...last,
    properties: walks.map(({ properties }) => properties).reduce(mergeReports),
    eventsToSync: Math.min(...walks.map(({ eventsToSync }) => eventsToSync)),
    isUndecided: walks.some(({ isUndecided }) => isUndecided),
  };
}

/** Runs each walk again, because a situation's recorder can't follow forks. */
function collectSituations(walks: readonly HuntRunResult[], decisions: Decisions): RunSummary['situations'] {
  const runs = walks.map(({ plan, properties }) =>
    runHuntPlan(plan, decisions, { stops: true, properties: properties.map(({ id }) => id), situations: true }),
  );
  return new Set(runs.flatMap(({ situations }) => [...situations]));
}
