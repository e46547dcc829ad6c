/**
 * Runs a hunt in the browser on all but one core, using the same chunks of seeds as the CLI
 * (src/search/hunt/hunt-state.ts).
 */
import { sumEffectCounts, type EffectCounts } from '../../../src/search/effect/effect.ts';
import type { ChunkReport, ChunkTask } from '../../../src/search/hunt/chunk.ts';
import {
  addChunkReport,
  canaryResult,
  canaryTask,
  makeHunt,
  nextChunkTask,
  type Hunt,
  type HuntParameters,
} from '../../../src/search/hunt/hunt-state.ts';
import { jobFailureMessage, searchWorkerCount, startJobClient, type JobClient } from '../../worker/jobs/job-client.ts';
import type { Jobs } from '../../worker/jobs/jobs.ts';
import { EMPTY_RUN_GRID, addRunOutcome, type RunGridData } from '../../protocol/run-grid.ts';
import { JOB_FAILURES } from '../../text/jobs.ts';
import { stripPosition } from '../../worker/strip-position.ts';
import { addCodeError, huntStore } from './hunt-store.ts';
import { addCards } from './refine-cards.ts';
import { startReplays } from './replay-change.ts';

/** Milliseconds between two updates of the page. A run ends every few milliseconds. */
const UPDATE_INTERVAL_MS = 200;

interface ActiveHunt {
  readonly hunt: Hunt;
  hunters: readonly JobClient[];
  readonly start: number;
  readonly timer: number;
  /** Number of workers that are still busy. */
  atWork: number;
  isCanaryOut: boolean;
  boxes: RunGridData;
  /** The states reached so far, including those of chunks that are still running. */
  readonly states: Set<number>;
  /** Progress of the chunks that are still running. */
  readonly live: Map<ChunkTask, { runs: number; events: number } & EffectCounts>;
}

let activeHunt: ActiveHunt | null = null;
/** The worker that checks a hunt's scenario or code before it starts. */
let preparer: JobClient | null = null;

/** Resolves to null if `prepare` fails or refuses. After Stop, it never settles. */
export async function prepareHunt<T>(prepare: (helper: JobClient) => Promise<T | null>): Promise<T | null> {
  const helper = startJobClient();
  preparer = helper;
  const prepared = await prepare(helper).catch(
    (error: unknown) => (huntStore.set({ problem: jobFailureMessage(error) }), null),
  );
  helper.end();
  preparer = null;
  if (prepared === null) huntStore.set({ phase: 'over' });
  return prepared;
}

export function startHunt(order: HuntParameters): void {
  const workers = searchWorkerCount();
  huntStore.set({ order, workers });
  const hunters = Array.from({ length: workers }, startJobClient);
  const mine: ActiveHunt = {
    hunt: makeHunt(order),
    hunters,
    start: performance.now(),
    timer: window.setInterval(publishProgress, UPDATE_INTERVAL_MS),
    atWork: workers,
    isCanaryOut: false,
    boxes: EMPTY_RUN_GRID,
    live: new Map(),
    states: new Set(),
  };

  activeHunt = mine;
  for (const hunter of hunters) void hunt(mine, hunter);
}

/** Stops searching. Counterexamples already found are still minimized. */
export function endHunt(): void {
  if (activeHunt === null && preparer === null) return;
  publishProgress();
  clearInterval(activeHunt?.timer);
  for (const worker of [preparer, ...(activeHunt?.hunters ?? [])]) worker?.end();
  activeHunt = preparer = null;
  huntStore.set({ phase: 'over' });
  void startReplays();
}

/**
 * Runs chunks on one worker until none are left. If nothing has been found after the first chunk, one worker also runs
 * the canary.
 */
async function hunt(mine: ActiveHunt, hunter: JobClient): Promise<void> {
  try {
    for (let task = nextChunkTask(mine.hunt); task !== null; task = nextChunkTask(mine.hunt)) {
      await runTask(mine, hunter, task);
      if (activeHunt !== mine) return;
      if (mine.isCanaryOut || mine.hunt.found.length > 0) continue;

      mine.isCanaryOut = true;
      huntStore.set({ canary: canaryResult(await runChunkOn(hunter, canaryTask(mine.hunt.order))) });
    }
    mine.atWork -= 1;
    if (mine.atWork === 0 || mine.hunt.isOver) endHunt();
  } catch (error) {
    huntStore.set({ problem: jobFailureMessage(error) });
    endHunt();
  }
}

/**
 * Runs a chunk of seeds. If the worker repeatedly stops responding at one seed, the chunk is rerun with that seed
 * marked as a hang.
 */
async function runChunkOn(
  hunter: JobClient,
  task: ChunkTask,
  onRun?: (run: Exclude<Jobs['chunk']['sign'], number>) => void,
): Promise<ChunkReport> {
  const text = huntStore.get().subject?.codeText ?? '';
  let seed = -1;
  let counted = -1;
  const onProgress = (sign: Jobs['chunk']['sign']): void => {
    if (typeof sign === 'number') seed = sign;
    // A chunk that starts over repeats its first runs.
    else if (seed > counted) {
      counted = seed;
      onRun?.(sign);
    }
  };

  try {
    return await hunter.run('chunk', { ...task, text }, onProgress);
  } catch (error) {
    if (seed === -1 || jobFailureMessage(error) !== JOB_FAILURES.silent) throw error;
    return hunter.run('chunk', { ...task, text, hangsAt: seed }, onProgress);
  }
}

async function runTask(mine: ActiveHunt, hunter: JobClient, task: ChunkTask): Promise<void> {
  const { hunt, live, start } = mine;
  const soFar = { runs: 0, events: 0, effects: [] };
  live.set(task, soFar);
  const report = await runChunkOn(hunter, task, ({ events, box, newStates, effects }) => {
    for (const state of newStates) mine.states.add(state);
    soFar.runs += 1;
    soFar.events += events;
    Object.assign(soFar, sumEffectCounts([soFar, { effects }]));
    mine.boxes = addRunOutcome(mine.boxes, box);
  });

  live.delete(task);
  // Every other run would fail at the same line, and a search that skips those runs proves nothing.
  const error = huntStore.get().target === 'change' ? report.aborted.find(({ line }) => line !== undefined) : undefined;
  if (error?.line !== undefined) {
    addCodeError(error.line, stripPosition(error.message));
    return endHunt();
  }

  const known = hunt.found.length;
  addChunkReport(hunt, report, task, performance.now() - start);
  addCards(hunt.found.slice(known), hunt.order.settings, () => takeRefiner(mine, hunter));
}

/**
 * Once the search is over, its worker is the best one to minimize with, because a new one would spend seconds compiling
 * the simulator.
 */
function takeRefiner(mine: ActiveHunt, hunter: JobClient): JobClient {
  if (!mine.hunt.isOver) return startJobClient();

  mine.hunters = mine.hunters.filter((each) => each !== hunter);
  return hunter;
}

function publishProgress(): void {
  if (activeHunt === null) return;
  const { hunt, live, start, boxes, states } = activeHunt;
  const going = [...live.values()];
  const { totals } = hunt;
  huntStore.set({
    ms: performance.now() - start,
    runs: going.reduce((sum, { runs }) => sum + runs, totals.runs),
    events: going.reduce((sum, { events }) => sum + events, totals.events),
    boxes,
    coverage: new Set([...totals.coverage, ...states]).size,
    nextSeed: Math.min(hunt.nextSeed, hunt.order.last + 1),
    effects: sumEffectCounts([totals, ...going]).effects ?? [],
    programs: totals.programs,
    aborted: hunt.aborted,
    faults: [...totals.faults].toSorted((a, b) => b[1] - a[1]),
  });
}
