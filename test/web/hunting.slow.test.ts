// The page's hunt with fake workers: what it waits for, and how it reports a failed worker.

import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { makeHuntTotals } from '../../src/search/hunt/campaign.ts';
import type { ChunkTask } from '../../src/search/hunt/chunk.ts';
import { CANARY_MUTATION } from '../../src/search/hunt/hunt-state.ts';
import { chooseTarget, huntFormStore } from '../../web/pages/hunt/form-values.ts';
import { huntStore, isWorking } from '../../web/pages/hunt/hunt-store.ts';
import { addCards, discardRefining } from '../../web/pages/hunt/refine-cards.ts';
import { searchLonger, stopHunt, submitHuntForm } from '../../web/pages/hunt/submit-hunt.ts';
import { RUN_GRID_CELLS_MAX, EMPTY_RUN_GRID, addRunOutcome } from '../../web/protocol/run-grid.ts';
import { getState, update } from '../../web/store/store.ts';
import { refinementText } from '../../web/text/hunt.ts';
import type { Jobs } from '../../web/worker/jobs/jobs.ts';

const isCanary = ({ settings }: ChunkTask): boolean => settings.mutations.includes(CANARY_MUTATION);
let isBroken = false;
/** Seed at which a worker falls silent. */
let loopsAt = -1;

/** A worker that finds nothing. The chunk with the canary mutation takes longer than all others. */
class FakeWorker extends EventTarget {
  postMessage({ kind, requested }: { readonly kind: string; readonly requested: Jobs['chunk']['requested'] }): void {
    this.findNothing(kind, requested);
  }

  findNothing(kind: string, requested: Jobs['chunk']['requested']): void {
    // Any other job hangs.
    if (kind !== 'chunk') return;
    if (!isCanary(requested) && requested.first <= loopsAt && loopsAt <= requested.last) return this.loop(requested);
    const data = isBroken
      ? { type: 'failed', message: 'nobody is there' }
      : { type: 'done', result: { ...requested, wallMs: 0, totals: makeHuntTotals(), find: null, aborted: [] } };
    setTimeout(
      () => this.dispatchEvent(new MessageEvent('message', { data })),
      !isBroken && isCanary(requested) ? 60 : 1,
    );
  }

  loop(requested: Jobs['chunk']['requested']): void {
    const aborted = [{ seed: loopsAt, kind: 'hang', message: '' }];
    const result = {
      ...requested,
      last: loopsAt,
      wallMs: 0,
      totals: { ...makeHuntTotals(), runs: loopsAt - requested.first + 1 },
      find: null,
      aborted,
    };
    const data = requested.hangsAt === loopsAt ? { type: 'done', result } : { type: 'sign', sign: loopsAt };
    setTimeout(() => this.dispatchEvent(new MessageEvent('message', { data })), 1);
  }

  terminate(): void {
    this.dispatchEvent = () => true;
  }
}

const names = ['Worker', 'window', 'navigator'] as const;
const before = names.map((name) => [name, Object.getOwnPropertyDescriptor(globalThis, name)] as const);

beforeEach(() => {
  isBroken = false;
  loopsAt = -1;
  chooseTarget('bug');
  const values = { Worker: FakeWorker, window: globalThis, navigator: { hardwareConcurrency: 4 } };
  for (const name of names) Object.defineProperty(globalThis, name, { value: values[name], configurable: true });
});
afterEach(() => {
  vi.useRealTimers();
  for (const [name, own] of before) {
    if (own === undefined) Reflect.deleteProperty(globalThis, name);
    else Object.defineProperty(globalThis, name, own);
  }
});

async function isOver(): Promise<void> {
  while (huntStore.get().phase !== 'over') await sleep(5);
}

test('a hunt with few seeds waits for its canary', async () => {
  huntFormStore.set({ last: '40' });
  expect(await submitHuntForm()).toBe('');
  await isOver();
  expect(huntStore.get()).toMatchObject({ canary: { mutation: CANARY_MUTATION, found: false }, problem: '' });
});

test.for([
  ['bug', 'the worker that found it, since the search is over', true],
  ['release', 'a new worker, since the search continues', false],
] as const)("a %s's counterexample is minimized by %s", async ([target, , isReused]) => {
  const workers: { finder?: FakeWorker; refiner?: FakeWorker } = {};
  const ended = new Set<FakeWorker>();
  class FindingWorker extends FakeWorker {
    override postMessage({ kind, requested }: Parameters<FakeWorker['postMessage']>[0]): void {
      if (kind === 'refine') workers.refiner = this;
      if (kind !== 'chunk' || workers.finder !== undefined) return this.findNothing(kind, requested);

      workers.finder = this;
      const find = {
        seed: 1,
        property: 'I-LOSS',
        kind: 'lost',
        mutations: requested.settings.mutations,
        repro: 'name: found',
      };

      const data = { type: 'done', result: { ...requested, wallMs: 0, totals: makeHuntTotals(), find, aborted: [] } };
      queueMicrotask(() => this.dispatchEvent(new MessageEvent('message', { data })));
    }

    override terminate(): void {
      ended.add(this);
      super.terminate();
    }
  }

  Object.defineProperty(globalThis, 'Worker', { value: FindingWorker });

  chooseTarget(target, { release: '3.8.0', last: '40' });
  await submitHuntForm();
  await isOver();

  expect(workers.refiner).toBeDefined();
  expect(workers.refiner === workers.finder).toBe(isReused);
  expect(ended.has(workers.refiner!)).toBe(false);

  discardRefining();
  expect(ended.has(workers.refiner!)).toBe(true);
});

test('a hunt from a script refuses to take walks', async () => {
  const { run } = getState();
  onTestFinished(() => update((state) => void Object.assign(state, { run })));
  update((state) => void Object.assign(state, { run: { hasPrograms: true, breaks: [] } }));

  chooseTarget('scenario', { strategy: 'walks' });
  expect(await submitHuntForm()).toContain("can't continue a script");
});

test('a seed at which the worker falls silent is reported as a hang, and the hunt continues', async () => {
  vi.useFakeTimers();
  loopsAt = 3;
  huntFormStore.set({ last: '40' });
  await submitHuntForm();
  await vi.advanceTimersByTimeAsync(40_000);
  expect(huntStore.get()).toMatchObject({ phase: 'over', problem: '', aborted: [{ kind: 'hang', seeds: [3] }] });
});

test("a worker's failure is reported without the exception's name", async () => {
  isBroken = true;
  await submitHuntForm();
  await isOver();
  expect(huntStore.get().problem).toBe('nobody is there');
});

test.for([
  ['thorough', 'syncs'],
  ['dense', 'dense'],
] as const)('a %s hunt for stale reads uses the strategy %s', async ([chosen, strategy]) => {
  chooseTarget('bug', { strategy: chosen, property: 'I-SYNC', last: '40' });
  await submitHuntForm();
  await isOver();
  expect(huntStore.get().order?.settings).toMatchObject({ strategy, properties: ['I-SYNC'] });
});

test("a release's hunt has nothing on from the known bug's, and a longer search gets new seeds", async () => {
  huntFormStore.set({ strategy: 'dense', property: 'I-LOSS', first: '5' });
  chooseTarget('release', { release: '3.9.5', last: '40' });
  await submitHuntForm();
  await isOver();
  expect(huntStore.get().order).toMatchObject({
    first: 1,
    settings: { preset: '3.9.5', mutations: [], strategy: 'thorough', properties: [] },
  });

  searchLonger();
  await isOver();
  expect(huntStore.get().order).toMatchObject({ first: 41, last: 80 });
});

test('Stop works while a worker hangs in the check of a change, or in the search for its harm', async () => {
  vi.useFakeTimers();
  chooseTarget('change');
  void submitHuntForm();
  expect(huntStore.get().phase).toBe('running');
  stopHunt();
  expect(huntStore.get().phase).toBe('over');
  const settings = { preset: 'fixed', mutations: ['mine@00000000'], properties: [] };
  huntStore.set({ order: { settings } as never });
  addCards(
    [{ property: 'I-DUR', kind: '', brokenRule: null, deviations: 2, mutations: settings.mutations } as never],
    settings as never,
  );

  stopHunt();
  await vi.advanceTimersByTimeAsync(2000);
  expect(huntStore.get().cards).toMatchObject([{ progress: null }]);

  const { found, refined } = huntStore.get().cards[0]!;
  expect(refinementText(found, refined, null)).toBe('It has 2 actions. The search for harm stopped early.');
});

test('the button means Stop while any counterexample is being refined, and Stop keeps them all', async () => {
  vi.useFakeTimers();
  const settings = { preset: '3.4.14', mutations: [], properties: [] };
  const found = [1, 2].map((seed) => ({ seed, property: 'I-DUR', kind: '', brokenRule: null, mutations: [] }));
  discardRefining();
  huntStore.set({ phase: 'over', cards: [], changedRun: 'sought' });
  addCards(found as never, settings as never);
  onTestFinished(discardRefining);
  expect(isWorking(huntStore.get())).toBe(true);

  stopHunt();
  await vi.advanceTimersByTimeAsync(2000);
  expect(huntStore.get().cards.map(({ refined }) => refined.seed)).toEqual([1, 2]);
  expect([isWorking(huntStore.get()), huntStore.get().problem]).toEqual([false, '']);
});

test.for([
  [{ harmlessRuns: 1101 }, 1006],
  [{ harmlessRuns: 3, isHarmSearchUnfinished: true }, 6],
  [{ harmlessRuns: 0 }, 6],
] as const)('after a search for harm with %j, a longer search starts at seed %i', async ([outcome, first]) => {
  huntFormStore.set({ last: '40' });
  await submitHuntForm();
  await isOver();

  huntStore.set({ cards: [{ found: { seed: 5 }, refined: outcome } as never] });
  searchLonger();
  await isOver();
  expect(huntStore.get().order).toMatchObject({ first });
});

test('a long hunt groups its runs into a few boxes, each showing its best result', () => {
  let boxes = EMPTY_RUN_GRID;
  for (let run = 0; run < 4 * RUN_GRID_CELLS_MAX; run++) {
    boxes = addRunOutcome(boxes, run === 7 ? 'found' : run < 100 ? 'new' : 'old');
  }

  expect(boxes.marks.length).toBeLessThanOrEqual(RUN_GRID_CELLS_MAX + 1);
  expect(boxes.each * boxes.marks.length).toBeGreaterThanOrEqual(4 * RUN_GRID_CELLS_MAX);
  expect(boxes.marks.filter((mark) => mark === 'found')).toHaveLength(1);
  expect([boxes.marks[0], boxes.marks.at(-1)]).toEqual(['new', 'old']);
});
