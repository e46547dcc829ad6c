/**
 * Extends, minimizes, and explains a hunt's counterexamples in a worker of their own, one at a time and the worst
 * first.
 */
import type { HuntSettings } from '../../../src/search/hunt/campaign.ts';
import { compareHarm, needsHarmSearch } from '../../../src/search/hunt/harm-level.ts';
import type { HuntCounterexample } from '../../../src/search/hunt/hunt-state.ts';
import { jobFailureMessage, startJobClient, type JobClient } from '../../worker/jobs/job-client.ts';
import type { Jobs } from '../../worker/jobs/jobs.ts';
import { stripPosition } from '../../worker/strip-position.ts';
import { addCodeError, huntStore, type CounterexampleCard } from './hunt-store.ts';

/** How long a worker gets to finish its run after Stop, in milliseconds. The user's code can make one run take minutes. */
const STOP_GRACE_MS = 2000;

/** Null while there's nothing to refine. */
let refiner: JobClient | null = null;
let queue: HuntCounterexample[] = [];
/** Ends the current refinement without its worker's answer; null if none is running. */
let giveUp: (() => void) | null = null;
/** Counterexamples that were still waiting at Stop. They're only explained. */
const skipped = new WeakSet<HuntCounterexample>();

/** `takeWorker` is called if no worker is refining yet. */
export function addCards(
  counterexamples: readonly HuntCounterexample[],
  settings: HuntSettings,
  takeWorker = startJobClient,
): void {
  if (counterexamples.length === 0) return;
  const added = counterexamples.map((found): CounterexampleCard => ({ found, refined: found, progress: 'waits' }));
  huntStore.set({ cards: [...huntStore.get().cards, ...added] });
  queue = [...queue, ...counterexamples].toSorted(compareHarm);
  if (refiner === null) void refineAll(takeWorker(), settings);
}

/** Stops refining, and keeps each counterexample's best file so far. */
export function stopRefining(): void {
  for (const found of queue) {
    skipped.add(found);
    changeCard(found, { progress: null });
  }

  const current = giveUp;
  refiner?.finishEarly();
  setTimeout(() => giveUp === current && current?.(), STOP_GRACE_MS);
}

export function discardRefining(): void {
  refiner?.end();
  refiner = giveUp = null;
  queue = [];
}

async function refineAll(mine: JobClient, settings: HuntSettings): Promise<void> {
  refiner = mine;
  for (let found = queue.shift(); found !== undefined; found = queue.shift()) await refine(mine, found, settings);
  mine.end();
  refiner = null;
}

function changeCard(found: HuntCounterexample, changed: Partial<CounterexampleCard>): void {
  huntStore.set({
    cards: huntStore.get().cards.map((card) => (card.found === found ? { ...card, ...changed } : card)),
  });
}

async function refine(helper: JobClient, found: HuntCounterexample, settings: HuntSettings): Promise<void> {
  const change = (changed: Partial<CounterexampleCard>): void => changeCard(found, changed);

  const { subject, target } = huntStore.get();
  const seeksHarm = needsHarmSearch(found, settings);
  change({ progress: { stage: seeksHarm ? 'extending' : 'minimizing', runs: 0, deviations: found.deviations } });

  let refined: HuntCounterexample = seeksHarm ? { ...found, isHarmSearchUnfinished: true } : found;
  const onProgress = ({ progress, extended }: Jobs['refine']['sign']): void => {
    refined = extended;
    change({ refined, progress });
  };

  try {
    refined = await new Promise((resolve, reject) => {
      if (skipped.has(found)) return resolve(refined);

      giveUp = () => (helper.end(), resolve(refined));
      helper.run('refine', { found, settings, text: subject?.codeText ?? '' }, onProgress).then(resolve, reject);
    });
  } catch (error) {
    huntStore.set({ problem: jobFailureMessage(error) });
  }

  giveUp = null;
  change({ refined, progress: null });
  if (target === 'change' && refined.crashes?.line !== undefined) {
    addCodeError(refined.crashes.line, stripPosition(refined.crashes.message));
  }

  // The card is still useful without an explanation, because its file can be opened.
  const explained = await helper.run('explain', { text: refined.repro }).catch(() => null);
  change({ explained });
}
