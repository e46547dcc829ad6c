/**
 * Runs the open experiment in job workers. It keeps going, and keeps its results, while the user looks at one of its
 * runs.
 */
import {
  countRuns,
  describeRun,
  runKeyAt,
  settingAt,
  type Experiment,
  type RunKey,
} from '../../../src/experiment/experiment.ts';
import type { OutageMap } from '../../../src/experiment/outages/map.ts';
import { crashedOutcome, type RunOutcome } from '../../../src/experiment/outcome.ts';
import { pickRunToBlame, summarize, type Summary } from '../../../src/experiment/summary.ts';
import { InputError } from '../../../src/scenario/input-error.ts';
import { createStore } from '../../browser/create-store.ts';
import { showPage, showPane } from '../../run/navigate.ts';
import { dismiss, notify } from '../../run/notify.ts';
import { experimentIdOf, readExperimentText } from '../../run/open-experiment.ts';
import { replaceOpenRun } from '../../run/open-run.ts';
import { getState } from '../../store/store.ts';
import { EXPERIMENT_TEMPLATE, EXPERIMENT_TEXT } from '../../text/what-if.ts';
import { jobFailureMessage, searchWorkerCount, startJobClient, type JobClient } from '../../worker/jobs/job-client.ts';
import { markExperimentAsRun, readExperimentDraft, saveControlEdit } from './draft.ts';
import { drawMap, stopMap } from './map/run-map.ts';

interface OpenExperiment {
  /** Of the page that this belongs to; null before the first. */
  readonly id: string | null;
  readonly text: string;
  /** Null if the text has an error, or hasn't been run. */
  readonly summary: Summary | null;
  /** Whether the text is a map of outages, which has its own results. */
  readonly isMap: boolean;
  readonly error: string | null;
  readonly isRunning: boolean;
  readonly secondsLeft: number | null;
}

interface OpenEditor {
  readonly read: () => string;
  /** Replaces the text as one undo step. */
  readonly write: (text: string) => void;
}

const REDRAW_MS = 200;
const REMEMBERED_MAX = 200_000;
/** A longer run opens at its start, because reaching its end would take a while. */
const OPEN_AT_END_EVENTS_MAX = 200_000;

const store = createStore<OpenExperiment>({
  id: null,
  text: '',
  summary: null,
  isMap: false,
  error: null,
  isRunning: false,
  secondsLeft: null,
});
export const useExperiment = store.use;

/** Finished runs by scenario and seed. After a change of values or seeds, only the new runs are needed. */
const remembered = new Map<string, Map<string, RunOutcome>>();
let rememberedCount = 0;
let workers: readonly JobClient[] = [];
let checker: JobClient | null = null;
/** Counts the requests for an experiment, so that a slow one can't replace a later one. */
let requests = 0;
/** The text of the latest change while it's being checked. */
let pendingText: string | null = null;
let editor: OpenEditor | null = null;
let redrawTimer = 0;

/** Opens and runs the experiment that a page's address names. Without an id, it offers an example to edit. */
export async function loadExperiment(id: string): Promise<void> {
  const request = ++requests;
  pendingText = null;
  if (id === store.get().id) return;

  stopExperiment();
  const text = id === '' ? null : await readExperimentText(id).catch(() => null);
  const checked = text === null ? (id === '' ? null : EXPERIMENT_TEXT.unknown) : await check(text);
  if (request !== requests) return;

  if (checked === null || typeof checked === 'string') {
    store.set({ id, text: text ?? EXPERIMENT_TEMPLATE, summary: null, isMap: false, error: checked });
  } else begin(id, text ?? '', checked);
}

/**
 * Runs an edited text under a new address, so Back undoes the edit. If it has an error, the results stay. Resolves to
 * whether it runs.
 */
export async function changeExperiment(text: string, showError: (error: string) => void): Promise<boolean> {
  const request = ++requests;
  const { navigations } = getState();
  pendingText = text;
  const [checked, id] = await Promise.all([check(text), experimentIdOf(text)]);
  if (request !== requests) return false;

  pendingText = null;
  if (navigations !== getState().navigations) return false;

  if (typeof checked === 'string') {
    showError(checked);
    return false;
  }

  begin(id, text, checked);
  showPage('experiment', id);
  return true;
}

/** Like `changeExperiment`, but the user's stored text follows the experiment to its new address. */
export async function runEditedText(text: string): Promise<boolean> {
  const { id } = store.get();
  const isRunning = await changeExperiment(text, (error) => store.set({ error }));
  if (isRunning && id !== null) await markExperimentAsRun(id, text);
  return isRunning;
}

/** Makes the controls edit this editor's text. Returns a function that ends that. */
export function connectEditor(opened: OpenEditor): () => void {
  editor = opened;
  return () => void (editor = null);
}

/** Applies a control's change to the latest text, with any edits that weren't run, and runs the result. */
export function editExperiment(edit: (text: string) => string): void {
  const { id, text } = store.get();
  if (id === null) return;

  // Running a text that can't be edited shows its error.
  const latest = editor?.read() ?? pendingText ?? readExperimentDraft(id) ?? text;
  const edited = tryEdit(edit, latest);

  editor?.write(edited);
  void runControlEdit(edited);
}

/** A change that can't run isn't stored, because no chip would show it. */
async function runControlEdit(edited: string): Promise<void> {
  if (!(await runEditedText(edited))) return;

  const { id, text } = store.get();
  if (id !== null) saveControlEdit(id, text, editor?.read() ?? text);
}

function tryEdit(edit: (text: string) => string, text: string): string {
  try {
    return edit(text);
  } catch (error) {
    if (error instanceof InputError) return text;
    throw error;
  }
}

/** Resolves to the experiment, or to its error. A check that's overtaken by another never settles. */
function check(text: string): Promise<Experiment | OutageMap | string> {
  checker?.end();
  const own = startJobClient();
  checker = own;
  return own.run('experiment', { text }).catch(jobFailureMessage).finally(own.end);
}

function begin(id: string, text: string, experiment: Experiment | OutageMap): void {
  stopExperiment();
  if ('cells' in experiment) {
    drawMap(text, experiment);
    return store.set({ id, text, error: null, summary: null, isMap: true });
  }

  if (rememberedCount > REMEMBERED_MAX) {
    remembered.clear();
    rememberedCount = 0;
  }
  store.set({ id, text, error: null, summary: summarize(experiment, []), isMap: false });
  resumeExperiment();
}

export function stopExperiment(): void {
  stopMap();
  for (const worker of workers) worker.end();
  workers = [];
  redraw({ isRunning: false, secondsLeft: null });
}

/** Starts the runs that haven't finished, in rounds across the settings. */
export function resumeExperiment(): void {
  const experiment = store.get().summary?.experiment;
  if (experiment === undefined) return;

  const finished = listFinished(experiment);
  const keys = Array.from({ length: countRuns(experiment) }, (_, i) => runKeyAt(experiment, i));
  const pending = keys.filter(({ setting, seed }) => finished[setting]?.has(seed) !== true).reverse();
  const own = Array.from({ length: Math.min(searchWorkerCount(), pending.length) }, startJobClient);
  const pace = { left: pending.length, done: 0, busyMs: 0 };
  const work = async (worker: JobClient): Promise<void> => {
    for (let key = pending.pop(); key !== undefined; key = pending.pop()) {
      await whenVisible();
      if (workers !== own) return;

      const start = performance.now();
      finished[key.setting]?.set(key.seed, await measure(worker, experiment, key));
      rememberedCount += 1;
      Object.assign(pace, {
        left: pace.left - 1,
        done: pace.done + 1,
        busyMs: pace.busyMs + performance.now() - start,
      });

      redrawTimer ||= window.setTimeout(
        () => redraw({ secondsLeft: (pace.left * pace.busyMs) / pace.done / own.length / 1000 }),
        REDRAW_MS,
      );
    }
  };

  workers = own;
  redraw({ isRunning: pending.length > 0 });
  void Promise.all(own.map(work)).then(() => (workers === own ? finishExperiment() : undefined));
}

/** Naming the bug behind a violation takes further runs, so the results are shown first. */
async function finishExperiment(): Promise<void> {
  stopExperiment();
  const { summary } = store.get();
  const run = summary === null ? null : pickRunToBlame(summary);
  if (summary === null || run === null || run.violation === null) return;

  const worker = startJobClient();
  workers = [worker];
  const requested = { text: settingAt(summary.experiment, run.setting).text, seed: run.seed, violation: run.violation };
  const blamedBugs = await worker.run('blame', requested).catch(() => []);
  worker.end();
  if (store.get().summary === summary) store.set({ summary: { ...summary, blamedBugs } });
}

function measure(worker: JobClient, experiment: Experiment, key: RunKey): Promise<RunOutcome> {
  const { text } = settingAt(experiment, key.setting);
  return worker.run('measure', { ...key, text }).catch((error: unknown) => crashedOutcome(key, error));
}

/** Returns each setting's finished runs, by seed. */
function listFinished({ settings }: Experiment): Map<string, RunOutcome>[] {
  return settings.map(({ text }) => {
    const key = text.replace(/^seeds[ \t]*:.*\n?/m, '');
    const runs = remembered.get(key) ?? new Map<string, RunOutcome>();
    remembered.set(key, runs);
    return runs;
  });
}

function redraw(change: Partial<OpenExperiment>): void {
  clearTimeout(redrawTimer);
  redrawTimer = 0;
  const experiment = store.get().summary?.experiment;
  if (experiment === undefined) return store.set(change);

  const outcomes = listFinished(experiment).flatMap((runs, setting) =>
    experiment.seeds.flatMap((seed) => {
      const run = runs.get(seed);
      return run === undefined ? [] : [{ ...run, setting }];
    }),
  );

  const { summary } = store.get();
  store.set({ ...change, summary: summary?.isComplete === true ? summary : summarize(experiment, outcomes) });
}

/** A hidden tab starts no new run. */
async function whenVisible(): Promise<void> {
  while (document.hidden) {
    await new Promise((resolve) => document.addEventListener('visibilitychange', resolve, { once: true }));
  }
}

/** Opens one run in the workbench, with Metrics in front. */
export async function openExperimentRun(experiment: Experiment, run: RunOutcome): Promise<void> {
  const event = run.events > 0 && run.events <= OPEN_AT_END_EVENTS_MAX ? run.events : null;
  const { text } = settingAt(experiment, run.setting);
  const opened = await replaceOpenRun({ id: null, text, seed: run.seed, event, clicks: [], plays: event === null });
  if (opened !== 'open' || getState().route.page !== 'workbench') return;

  showPane('metrics');

  // Nothing else on screen names a miss that the experiment allows, so that notice stays.
  const hasMissed = run.unmet.length > 0;
  const title = hasMissed ? EXPERIMENT_TEXT.missed(run.unmet) : EXPERIMENT_TEXT.runTitle;
  const notice = { title, text: EXPERIMENT_TEXT.runText(describeRun(experiment, run)) };
  dismiss('experiment');
  notify({ id: 'experiment-run', of: 'run', kind: hasMissed ? 'info' : 'confirmation', ...notice, offers: [] });
}
