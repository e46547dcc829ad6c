/**
 * A batch of walks looks for an application's bugs that need a fault at one line, and a second fault meanwhile. It runs
 * the application without faults, learns which single fault makes which process write which znode, and then makes
 * moves at the forks of earlier walks. It depends only on its seed and its starting point.
 */

import { makeKey, streamOf } from '../../../base/random.ts';
import { snapshotPrograms } from '../../../ensemble/with-program.ts';
import type { Scenario } from '../../../scenario/parse-scenario.ts';
import { runsPrograms } from '../../../scenario/programs/client-programs.ts';
import { addTally, type Tally } from '../../hunt/observations.ts';
import { mergeFindings, type ProgramFindings } from '../../hunt/program-findings.ts';
import { makeRandomInt } from '../../strategies/plan.ts';
import { APPLICATION_STRATEGY } from '../../strategies/strategy.ts';
import { isOver, runThrough, type ContinuationOptions } from '../continuation.ts';
import { recoverApplication } from '../disturb-application.ts';
import { collectFindings, summarizeRun, type ContinuedRun } from '../random-continuation.ts';
import type { StartingPoint } from '../starting-point.ts';
import { countWalk, drawMove, makeFrontier, offerMoment, type Frontier } from './frontier.ts';
import { listProbes, NO_FAULT, type Provocation } from './moves.ts';
import { finishWalk, firstFork, makeMove, openWalk, type Fork, type Walk, type WalkOptions } from './walk.ts';

interface BatchOptions extends Pick<ContinuationOptions, 'properties'> {
  /** The number of events in the seed's random run. */
  readonly runEvents: number;
  /** Asked after each walk. */
  readonly shouldStop?: () => boolean;
}

export interface WalkBatch {
  events: number;
  readonly faults: Tally;
  programs: ProgramFindings | undefined;
  /** The walk that violated an invariant, which ends the batch. */
  failed: ContinuedRun | null;
}

const STREAM = streamOf('application-walks');
/** Eight random runs find the simplest bugs, and take less time than a batch. */
const SCHEDULE = { every: 8, offset: 0 } as const;
/** A busy application's random runs are long, so fewer of them come before and between its batches. */
const BUSY_SCHEDULE = { every: 4, offset: 2 } as const;
const BUSY_RUN_EVENTS = 20_000;
const BATCH_MAX = { walks: 150, probes: 40 } as const;
/**
 * A batch gets the events of several random runs, within limits. A run remembers what its programs did in every fork,
 * so the upper one bounds the memory.
 */
const BATCH_EVENTS = { runs: 8, min: 100_000, max: 300_000 } as const;
const CLEAN_RUN_US = 10_000_000;
const QUIET_US = { min: 2_500_000, max: 8_000_000 } as const;
/** A recovery phase takes as long as several walks. */
const WALKS_PER_RECOVERY = 8;

/** Whether a batch follows the seed's random run, which had this many events. */
export function hasWalks({ document }: Scenario, seed: number, events: number): boolean {
  const { every, offset } = events < BUSY_RUN_EVENTS ? SCHEDULE : BUSY_SCHEDULE;
  return seed % every === offset && runsPrograms(document);
}

/** Yields its findings after each walk. Nothing else should keep `start`, so that the batch's memory is freed with it. */
export function* walkApplication(
  start: StartingPoint,
  seed: number,
  { properties, runEvents, shouldStop }: BatchOptions,
): Generator<WalkBatch['programs'], WalkBatch> {
  const eventsMax = Math.min(Math.max(BATCH_EVENTS.runs * runEvents, BATCH_EVENTS.min), BATCH_EVENTS.max);
  const batch: WalkBatch = { events: 0, faults: new Map(), programs: undefined, failed: null };
  const frontier = makeFrontier();
  let recoveries = 0;

  for (const { walk, quietUs } of listWalks(start, frontier, seed, properties)) {
    const { run } = walk;
    const isJudged = isOver(run) || (recoveries * WALKS_PER_RECOVERY <= frontier.walks && seemsStuck(walk, quietUs));
    if (isJudged) {
      recoveries += 1;
      recoverApplication(run, []);
    }

    countWalk(frontier, walk);
    batch.events += run.world.events - run.firstEvent;
    addTally(batch.faults, run.observations.faults);
    const findings = collectFindings(run, false);
    batch.programs = mergeFindings([batch.programs, findings && { ...findings, walks: 1 }]);

    const summary = isJudged ? summarizeRun(run, APPLICATION_STRATEGY) : null;
    if (summary !== null && summary.violation !== null) return { ...batch, failed: summary };
    if (frontier.walks >= BATCH_MAX.walks || batch.events >= eventsMax || shouldStop?.() === true) break;
    yield batch.programs;
  }

  return batch;
}

/** Runs the walks, one per iteration. `quietUs` is how long each was watched after its last repair. */
function* listWalks(
  start: StartingPoint,
  frontier: Frontier,
  seed: number,
  properties: WalkOptions['properties'],
): Generator<{ walk: Walk; quietUs: number }> {
  const below = makeRandomInt(makeKey(`application walks ${seed}`), STREAM);
  const usual = new Set<string>();
  const options: WalkOptions = { properties, below, isUsual: ({ author }) => usual.has(author) };

  const { ensemble } = start.simulation;
  const restorePrograms = snapshotPrograms(ensemble.world);
  const open = (fork: Fork): Walk => {
    restorePrograms();
    return openWalk(fork, options);
  };

  const clean = open(firstFork(start));
  let quietUs: number = QUIET_US.min;
  const steps = new Set<string>();
  const requesters = new Set<string>();
  finishWalk(clean, CLEAN_RUN_US, (moment) => {
    offerMoment(frontier, clean, moment);
    if (moment.kind !== 'call') requesters.add(moment.process.name);

    // An application that takes long to show all of its steps also takes long to react to a fault.
    const elapsedUs = clean.run.world.now - ensemble.world.now;
    if (!steps.has(moment.step)) quietUs = Math.min(Math.max(quietUs, elapsedUs), QUIET_US.max);
    steps.add(moment.step);
    return false;
  });
  const usualWrites = clean.writes.filter(({ isRefused }) => !isRefused);
  for (const { author } of usualWrites) usual.add(author);
  yield { walk: clean, quietUs };

  const finish = (walk: Walk): void => finishWalk(walk, quietUs, (moment) => offerMoment(frontier, walk, moment));
  const probes = listProbes(ensemble, [...clean.run.activity.pairs.values()], requesters, Math.floor(quietUs / 1000));
  const provocations: Provocation[] = [{ move: NO_FAULT, victim: null, writes: usualWrites }];
  while (probes.length > 0 && frontier.walks <= BATCH_MAX.probes) {
    const [probe] = probes.splice(below(probes.length), 1);
    const walk = open(firstFork(start));
    runThrough(walk.run, ensemble.world.now + 1000 * below(QUIET_US.min / 1000));
    walk.arrivals.length = 0;
    if (probe === undefined || !makeMove(walk, probe.move)) continue;

    finish(walk);
    provocations.push({ ...probe, writes: walk.writes.filter((each) => !each.isRefused && !options.isUsual(each)) });
    yield { walk, quietUs };
  }

  for (;;) {
    const next = drawMove(frontier, provocations, below);
    if (next === null) return;

    const walk = open(next.fork);
    if (makeMove(walk, next.move)) finish(walk);
    yield { walk, quietUs };
  }
}

/** A short walk can't judge progress, but it can tell whether a recovery phase is worth its time. */
function seemsStuck({ run, progressAt, failedAt }: Walk, quietUs: number): boolean {
  const { ensemble, monitor } = run.simulation;
  const isIdle = progressAt !== null && run.world.now - progressAt > quietUs;
  const isFailing = run.world.now - failedAt < quietUs / 2;
  return (
    isIdle ||
    isFailing ||
    monitor.checker.state.rules.some(({ kind, holds }) => kind === 'eventually' && !holds(ensemble))
  );
}
