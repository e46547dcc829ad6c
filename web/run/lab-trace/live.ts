/** Lab 7's live run. A worker extends its trace, and the panes draw that like a saved one. */
import type { LiveCommand, LiveRunEnd } from '../../../src/lab/replicated-log/live-run.ts';
import { isManualPlan } from '../../../src/lab/replicated-log/plan.ts';
import { createStore } from '../../browser/create-store.ts';
import { readTabStorage, writeTabStorage } from '../../browser/tab-storage.ts';
import { readProgram } from '../../store/saved-program.ts';
import { LIVE_LOG_TEXT } from '../../text/live-log.ts';
import { jobFailureMessage, startJobClient } from '../../worker/jobs/job-client.ts';
import type { LiveLogSetup } from '../../worker/jobs/live-log.ts';
import { indexTrace, timeOf, violationEvent, type TracedRun } from './indexed-trace.ts';
import { goTo, showLevel, showTab, showTracedRun, traceViewerStore } from './store.ts';

export interface LiveSetup extends LiveLogSetup {
  /** The name of the lab whose program runs. */
  readonly lab: string;
}

interface LiveState {
  /** Null while the open trace comes from a file. */
  readonly setup: LiveSetup | null;
  readonly end: LiveRunEnd;
  readonly isClientWaiting: boolean;
  /** Counts the changes to the run's past, after which the diagram is drawn again. */
  readonly branch: number;
  /** Virtual seconds per real second. */
  readonly speed: number;
  readonly message: string;
  readonly problem: string;
}

const STORAGE_NAME = 'live-log';
const TICK_MS = 120;
/** Long enough for every server to start, and for a request to leave its client. */
const MOMENT_US = 500;
/** An edit shifts the timing a little, so a violation may come somewhat later than before. */
const REPLAY_MARGIN_US = 1_000_000;
/** How far stepping looks ahead for another event, in several tries. */
const LOOKAHEAD_US = [20_000, 100_000, 400_000, 2_000_000];

export const liveStore = createStore<LiveState>({
  setup: null,
  end: null,
  isClientWaiting: false,
  branch: 0,
  speed: 0.2,
  message: '',
  problem: '',
});

const worker = startJobClient();
let queue = Promise.resolve();
let timer = 0;

export const followsPlan = ({ plan, actions }: Pick<LiveSetup, 'plan' | 'actions'>): boolean =>
  !isManualPlan(plan) && actions.length === 0;

/** Opens a grader's run at its story's opening step, or a manual one at `until`. Rejects if the program doesn't load. */
export async function openLiveRun(wanted: Omit<LiveSetup, 'until'>, until = MOMENT_US): Promise<void> {
  stopWork();
  showTracedRun(await compute({ ...wanted, until }));
  // Its last event is usually a heartbeat, which the reader never chose.
  if (liveStore.get().end === null) traceViewerStore.set({ playhead: until });
}

/** Brings the run back after a reload. */
export function restoreLiveRun(): void {
  const saved = readTabStorage<LiveSetup | null>(STORAGE_NAME, null);
  if (saved?.plan === undefined) return;
  // JSON has no Infinity.
  const calm = Number.isFinite(saved.plan.calm) ? saved.plan.calm : Infinity;
  openLiveRun({ ...saved, plan: { ...saved.plan, calm } }, saved.until).catch(closeLiveRun);
}

/** Also true after a reload, before the run is back. */
export const hasLiveRun = (): boolean =>
  (liveStore.get().setup ?? readTabStorage<LiveSetup | null>(STORAGE_NAME, null)) !== null;

export function closeLiveRun(): void {
  stopWork();
  liveStore.set({ setup: null });
  writeTabStorage(STORAGE_NAME, null);
}

function stopWork(): void {
  pause();
  worker.end();
  queue = Promise.resolve();
  liveStore.set({ message: '', problem: '' });
}

async function compute(setup: LiveSetup): Promise<TracedRun> {
  const { trace, end, isClientWaiting } = await worker.run(
    'liveLog',
    followsPlan(setup) ? { ...setup, until: Infinity } : setup,
  );

  const { setup: before, branch } = liveStore.get();
  const isExtended = before?.source === setup.source && before.actions === setup.actions && end === null;
  const heading = {
    title: isManualPlan(setup.plan) ? LIVE_LOG_TEXT.title : trace.title,
    summary: followsPlan(setup) ? trace.summary : LIVE_LOG_TEXT.summary(setup.plan.servers),
  };

  const run = indexTrace({ ...trace, ...heading }, setup.file);
  const until = end === null ? setup.until : timeOf(run, run.events.length) + MOMENT_US;
  liveStore.set({ setup: { ...setup, until }, end, isClientWaiting, branch: isExtended ? branch : branch + 1 });
  traceViewerStore.set({ run });
  writeTabStorage(STORAGE_NAME, setup);
  return run;
}

/** The worker does one job at a time, and each job starts from the result of the one before. */
function enqueue(work: (setup: LiveSetup, run: TracedRun) => Promise<void>): void {
  const start = (): Promise<void> | undefined => {
    const { setup } = liveStore.get();
    const { run } = traceViewerStore.get();
    return setup === null || run === null ? undefined : work(setup, run);
  };
  queue = queue.then(start).catch((error: unknown) => {
    pause();
    liveStore.set({ problem: jobFailureMessage(error), message: '' });
    showTab('code');
  });
}

/** Moves the cursor to a time, or to the story's opening step if the run has failed by then. */
function showTime(run: TracedRun, time: number): void {
  const event = Math.max(1, run.events.findLastIndex(({ at }) => at <= time) + 1);
  if (liveStore.get().end === null || event < run.events.length) {
    return traceViewerStore.set({ event, playhead: time, focus: null });
  }
  goTo(run.story.opening ?? event);
  if (run.violation !== null) showLevel('violation');
}

export function pause(): void {
  traceViewerStore.set({ isPlaying: false });
}

export function play(): void {
  const { run, event } = traceViewerStore.get();
  if (liveStore.get().end !== null && run !== null && event >= (violationEvent(run) ?? run.events.length)) goTo(1);
  liveStore.set({ message: '' });
  traceViewerStore.set({ isPlaying: true });
  scheduleTick();
}

function scheduleTick(): void {
  clearTimeout(timer);
  timer = window.setTimeout(() => enqueue(tick), TICK_MS);
}

async function tick(setup: LiveSetup, run: TracedRun): Promise<void> {
  const { isPlaying, playhead, event } = traceViewerStore.get();
  if (!isPlaying) return;

  scheduleTick();
  const { speed, end } = liveStore.get();
  const until = (playhead ?? timeOf(run, event)) + Math.round(1000 * TICK_MS * speed);
  const latest = end === null && until > setup.until ? await compute({ ...setup, until }) : run;
  if (traceViewerStore.get().isPlaying) showTime(latest, until);
}

/** Calls `move`, and extends a live run for as long as that finds no event to go to. */
export function moveForward(move: () => void): void {
  if (liveStore.get().setup === null) return move();
  pause();
  enqueue(async (setup) => {
    const { event } = traceViewerStore.get();
    move();
    for (const us of LOOKAHEAD_US) {
      if (traceViewerStore.get().event !== event || liveStore.get().end !== null) return;
      await compute({ ...setup, until: setup.until + us });
      move();
    }
  });
}

/** Acts after the event at the cursor, and discards any later actions. */
export function act(command: LiveCommand): void {
  enqueue(async (setup, run) => {
    const { playhead, event } = traceViewerStore.get();
    const beforeNext = Math.max(timeOf(run, event), (run.events[event]?.at ?? setup.until + 2) - 2);
    const at = (playhead ?? beforeNext) + 1;
    const actions = [...setup.actions.filter((each) => each.at < at), { ...command, at }];
    liveStore.set({ message: '' });
    const until = command.do === 'take-over' ? at : at + MOMENT_US;
    showTime(await compute({ ...setup, actions, until }), until);
  });
}

/** Repeats the run's faults and requests with the lab's current program. */
export function replayWithEdits(): void {
  pause();
  liveStore.set({ message: LIVE_LOG_TEXT.replaying, problem: '' });
  enqueue(async (setup) => {
    const until = Math.max(setup.until, setup.actions.at(-1)?.at ?? 0) + REPLAY_MARGIN_US;
    const run = await compute({ ...setup, source: readProgram(setup.lab) ?? setup.source, until });
    const { end, isClientWaiting } = liveStore.get();
    showTime(run, end === null ? until : Infinity);
    liveStore.set({ message: LIVE_LOG_TEXT.replayed(end, isClientWaiting) });
  });
}

export function startOver(plan: LiveSetup['plan']): void {
  enqueue(async (setup) => {
    showTracedRun(
      await compute({ ...setup, plan, source: readProgram(setup.lab) ?? setup.source, actions: [], until: MOMENT_US }),
    );
    play();
  });
}
