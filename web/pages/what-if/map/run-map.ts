/**
 * Fills in a map's cells in job workers. It keeps going, and keeps its results, while the user looks at one of its
 * runs.
 */
import {
  defeatsMajority,
  listFailedRuns,
  listPendingRuns,
  nameRun,
  summarizeCells,
  type FailedRun,
  type MapCell,
} from '../../../../src/experiment/outages/cells.ts';
import { listCureCandidates } from '../../../../src/experiment/outages/cures.ts';
import type { OutageMap } from '../../../../src/experiment/outages/map.ts';
import type { OutageOutcome } from '../../../../src/experiment/outages/measure.ts';
import { writeRunText, type MapRunKey } from '../../../../src/experiment/outages/run-text.ts';
import { createStore } from '../../../browser/create-store.ts';
import { replaceOpenRun } from '../../../run/open-run.ts';
import {
  jobFailureMessage,
  searchWorkerCount,
  startJobClient,
  type JobClient,
} from '../../../worker/jobs/job-client.ts';

export interface DrawnMap {
  readonly map: OutageMap;
  readonly cells: readonly MapCell[];
  /** The indexes of the cells whose runs have yet to finish. */
  readonly pending: readonly number[];
  readonly failed: readonly FailedRun[];
  /** The index of the cell that the user chose. */
  readonly selected: number | null;
  /** Why the cures couldn't be tried, by the cell's index. */
  readonly cureErrors: Readonly<Record<number, string>>;
}

interface MapState {
  /** By the scenario's text, so that Back shows an earlier layout at once. */
  readonly maps: Readonly<Record<string, DrawnMap>>;
  /** The text of the map that's being filled in. */
  readonly running: string | null;
}

const store = createStore<MapState>({ maps: {}, running: null });
export const useMaps = store.use;

let workers: readonly JobClient[] = [];

export function addFinishedMap(text: string, map: OutageMap, cells: readonly MapCell[]): void {
  store.set({ maps: { ...store.get().maps, [text]: { ...makeEmptyMap(map), cells, pending: [] } } });
}

/** Starts or continues the cells that are missing. */
export function drawMap(text: string, map: OutageMap): void {
  stopMap();
  const drawn = store.get().maps[text] ?? makeEmptyMap(map);
  const waiting = [...drawn.pending];
  const own = Array.from({ length: Math.min(searchWorkerCount(), waiting.length) }, startJobClient);

  const work = async (worker: JobClient): Promise<void> => {
    for (let index = waiting.shift(); index !== undefined; index = waiting.shift()) {
      await fillCell(worker, text, map, index);
    }
  };

  workers = own;
  store.set({ maps: { ...store.get().maps, [text]: drawn }, running: text });
  void Promise.all(own.map(work)).then(() => (workers === own ? stopMap() : undefined));
}

/** A job that's under way never settles, so its cell stays pending. */
export function stopMap(): void {
  for (const worker of workers) worker.end();
  workers = [];
  store.set({ running: null });
}

export function selectCell(text: string, selected: number): void {
  changeMap(text, () => ({ selected }));
}

/** Tries the cures for a cell that needs them. Returns a function that cancels that. */
export function findCures(text: string, cell: MapCell): (() => void) | undefined {
  const drawn = store.get().maps[text];
  if (drawn === undefined || cell.example === null || !defeatsMajority(cell) || cell.cures !== null) return undefined;

  const index = drawn.cells.indexOf(cell);
  const worker = startJobClient();
  const candidates = listCureCandidates(drawn.map, cell.faults, cell.votes);
  void worker
    .run('cures', { text: writeRunText(drawn.map, cell.example), candidates })
    .then(
      (diagnosis) => changeMap(text, ({ cells }) => ({ cells: cells.with(index, { ...cell, ...diagnosis }) })),
      (error: unknown) =>
        changeMap(text, ({ cureErrors }) => ({ cureErrors: { ...cureErrors, [index]: jobFailureMessage(error) } })),
    )
    .finally(worker.end);
  return worker.end;
}

export async function openMapRun(map: OutageMap, key: MapRunKey, event: number | null): Promise<void> {
  await replaceOpenRun({
    id: null,
    text: writeRunText(map, key),
    seed: key.seed,
    event,
    clicks: [],
    plays: true,
  });
}

function makeEmptyMap(map: OutageMap): DrawnMap {
  const cells = summarizeCells(map, new Map());
  return { map, cells, pending: [...cells.keys()], failed: [], selected: null, cureErrors: {} };
}

async function fillCell(worker: JobClient, text: string, whole: OutageMap, index: number): Promise<void> {
  const map = { ...whole, cells: whole.cells.slice(index, index + 1) };
  const results = new Map<string, OutageOutcome | string>();

  for (let [key] = listPendingRuns(map, results); key !== undefined; [key] = listPendingRuns(map, results)) {
    results.set(nameRun(key), await worker.run('outage', { text: writeRunText(map, key) }).catch(jobFailureMessage));
  }

  changeMap(text, ({ cells, pending, failed }) => ({
    cells: cells.toSpliced(index, 1, ...summarizeCells(map, results)),
    pending: pending.filter((each) => each !== index),
    failed: [...failed, ...listFailedRuns(map, results)],
  }));
}

function changeMap(text: string, change: (drawn: DrawnMap) => Partial<DrawnMap>): void {
  const { maps } = store.get();
  const drawn = maps[text];
  if (drawn !== undefined) store.set({ maps: { ...maps, [text]: { ...drawn, ...change(drawn) } } });
}
