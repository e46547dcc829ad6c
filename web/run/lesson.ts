/** Controls a lesson on the page: shows a beat and runs until the beat ends. The reader may leave the lesson, or change the run, at any time. */
import { currentStep, isChallengeLost } from '../store/current-step.ts';
import { EMBEDDED } from '../store/embed.ts';
import type { BoundNames } from '../../src/scenario/lesson/beats.ts';
import { setBugs, setBugsEnabled } from './bug-toggle.ts';
import type { LessonProgress, RunPosition, State } from '../store/state.ts';
import { getState, update } from '../store/store.ts';
import { pushHistoryEntry, writeAddress, writeAddressNow } from './address-bar.ts';
import { chooseBranch } from './branches.ts';
import { prefersReducedMotion } from './clock.ts';
import { sendExclusive, sendQuery, cancelSearch, openedRunCount, waitUntilIdle, pause, sendRequest } from './controller.ts';
import { beatDestination, isAutomaticBeat, UNPLAYED } from './first-beat.ts';
import { hasBeatStart, type StepAddress } from './lesson-progress.ts';
import { dismiss } from './notify.ts';
import { showPage } from './navigate.ts';
import { openRun } from './open-run.ts';
import { play } from './play.ts';
import { endReplay, REDUCED_MOTION_STEP_MS } from './replay.ts';
import { buildFrameRequest } from './frame-request.ts';

/** The `answer` of a challenge that the reader is solving. It's -1 while the lesson shows its own solution. */
export const SOLVED_BY_READER = 0;

export function changeProgress(by: Partial<LessonProgress>): void {
  update((draft) => {
    if (draft.lessonProgress !== null) Object.assign(draft.lessonProgress, by);
  });
  writeAddress();
}

/** Shows the lesson's run in the workbench, at the same event. The browser's Back button returns to the lesson. */
export async function openInWorkbench(): Promise<void> {
  dismiss('act');
  pause();
  await writeAddressNow(false);
  pushHistoryEntry();
  update((draft) => void (draft.lessonProgress = null));
  showPage('workbench');
}

/** Resolves when the most recent beat is ready to play. */
let preparation: Promise<void> = Promise.resolve();

/** Records the selected answer (-1 for none), and plays the beat's lines and the run until the beat ends. */
export async function beginBeat(answer: number): Promise<void> {
  const { lessonProgress, run } = getState();
  // A double click arrives before the button is gone.
  if (lessonProgress?.phase !== 'told') return;
  changeProgress({ phase: 'running', answer, isHeld: false });
  preparation = beginLines(run?.beats[lessonProgress.beat]?.lines.length ?? 0);
  await preparation;
  playBeat();
}

/** Performs the lines before the first wait at once. */
async function beginLines(todo: number): Promise<void> {
  await endReplay();
  await fetchBoundNames();
  if (!(await waitUntilIdle())) return;
  const { time } = getState().cursor;
  changeProgress({ since: time, todo });
  const guide = runningBeat();
  if (guide !== null)
    await sendExclusive({ type: 'frame', to: beatDestination(guide, time), frameRequest: buildFrameRequest(getState()) }, true);
}

/** Runs until the beat ends, without its lines. Also called when the reader has acted by hand. */
export async function runBeat(answer: number): Promise<void> {
  await fetchBoundNames();
  changeProgress({ phase: 'running', answer, todo: 0, since: getState().cursor.time });
  playBeat();
}

/** Fetches the nodes behind the names that the beats so far define. */
export async function fetchBoundNames(begun = getState().lessonProgress?.begun ?? []): Promise<void> {
  if (
    getState()
      .run?.beats.slice(0, begun.length)
      .some(({ names }) => names) !== true
  )
    return;
  const bound = await sendQuery('bindings', { begun: begun.map(({ event }) => event) });
  if (bound !== undefined && getState().lessonProgress?.begun === begun) changeProgress({ bound });
}

/** The names that the lesson has defined so far, for use in its text and script lines. */
export function boundNames({ lessonProgress, run }: Pick<State, 'lessonProgress' | 'run'>): BoundNames {
  const nameOf = (node: number): string => run?.nodes.find((each) => each.node === node)?.name ?? '';
  return Object.fromEntries((lessonProgress?.bound ?? []).map(([name, nodes]) => [name, nodes.map(nameOf)]));
}

/** Continues a beat that a link has opened. A challenge waits for the reader. */
export function resumeBeat(): void {
  if (currentStep(getState())?.isGoal === true && getState().lessonProgress?.answer === SOLVED_BY_READER) changeProgress({ isHeld: true });
  playBeat();
}

export function playBeat(): void {
  if (runningBeat()?.isHeld !== false) return;
  if (prefersReducedMotion()) void stepWithoutAnimation();
  else play();
}

let nextStill = 0;
let isAdvancing = false;

/** Jumps from one narrated event of the beat to the next, for users who prefer reduced motion. */
async function stepWithoutAnimation(): Promise<void> {
  clearTimeout(nextStill);
  if (getState().lessonProgress?.isHeld === true || !(await runInBeat(true))) return;
  clearTimeout(nextStill);
  nextStill = window.setTimeout(() => void stepWithoutAnimation(), REDUCED_MOTION_STEP_MS);
}

/** Runs to the end of the beat without animation. One request runs a limited number of events, so this may take several. */
export async function endBeat(): Promise<void> {
  while (await runInBeat(false));
}

/** Runs to the end of the beat, or only to the next narrated event. Returns false if no beat is running. */
export async function runInBeat(isStepwise: boolean, time = Number.MAX_SAFE_INTEGER): Promise<boolean> {
  // A timer or loop of the previous beat may call this function before this beat is ready.
  const awaited = preparation;
  await awaited;
  if (runningBeat() === null) return false;
  pause();
  cancelSearch();
  // Another request may end the beat first, and the reader may move to another step.
  const guide = (await waitUntilIdle()) && preparation === awaited ? runningBeat() : null;
  if (guide === null) return false;
  // Two callers can find the worker idle at the same moment, and the second would repeat the beat's lines.
  if (isAdvancing) return true;
  isAdvancing = true;
  await sendExclusive(
    {
      type: 'frame',
      to: { ...beatDestination(guide, time), isStepwise },
      frameRequest: buildFrameRequest(getState()),
    },
    false,
  ).finally(() => (isAdvancing = false));
  return true;
}

function runningBeat(): LessonProgress | null {
  const { lessonProgress, internalError } = getState();
  return lessonProgress?.phase === 'running' && internalError === null && !isChallengeLost(getState()) ? lessonProgress : null;
}

/** Identifies the step that is being left. Its Next button stays until the rewind ends, and a second rewind would undo the next step's setup. */
let leaving: LessonProgress['begun'] | null = null;

export async function nextBeat(): Promise<void> {
  const { lessonProgress } = getState();
  if (lessonProgress === null || lessonProgress.phase === 'setup' || lessonProgress.begun === leaving) return;
  leaving = lessonProgress.begun;
  await leaveBeat(lessonProgress).finally(() => {
    if (leaving === lessonProgress.begun) leaving = null;
  });
}

async function leaveBeat(guide: LessonProgress): Promise<void> {
  const { run } = getState();
  if (run === null) return;
  const beat = run.beats[guide.beat + 1];
  if (beat === undefined) {
    if (EMBEDDED === null && !getState().isProjecting) showPage('learn');
    else await openInWorkbench();
    return;
  }
  await endReplay();
  const earlier = beat.rewind === null ? undefined : guide.begun[beat.rewind - 1];
  if (earlier !== undefined) await rewind(earlier.event, typeof beat.bugs === 'boolean');
  if (beat.bugs !== null) await (typeof beat.bugs === 'boolean' ? setBugsEnabled(beat.bugs) : setBugs(beat.bugs));
  // The reader may have left the lesson or moved to another step in the meantime.
  if (getState().lessonProgress?.begun !== guide.begun) return;
  changeProgress({ beat: guide.beat + 1, phase: 'setup', ...UNPLAYED, begun: [...guide.begun, currentPosition()] });
  await setUpBeat();
}

/** A step that switches the file's bugs repeats the actions that followed. Any other rewind leaves them behind. */
async function rewind(event: number, keepsActions: boolean): Promise<void> {
  const frameRequest = buildFrameRequest(getState());
  await sendRequest(
    keepsActions ? { type: 'frame', to: { event }, frameRequest } : { type: 'future', event, clicks: [], until: event, frameRequest },
  );
}

function currentPosition(): RunPosition {
  const { branches, cursor } = getState();
  return { branch: branches.branches[branches.active]?.id ?? 0, event: cursor.event };
}

let runningSetup: Promise<void> | null = null;

/** Plays the setup of the current beat, if that's still to do, and then shows the beat. */
export function setUpBeat(): Promise<void> {
  runningSetup ??= playSetup().finally(() => (runningSetup = null));
  return runningSetup;
}

async function playSetup(): Promise<void> {
  const { lessonProgress } = getState();
  const beat = currentStep(getState());
  if (lessonProgress?.phase !== 'setup' || beat === undefined) return;
  const earlier = lessonProgress.begun.slice(0, -1);
  if (beat.hasSetup)
    await sendRequest({ type: 'set-up-beat', begun: earlier.map(({ event }) => event), frameRequest: buildFrameRequest(getState()) });
  if (getState().lessonProgress?.begun !== lessonProgress.begun) return;
  changeProgress({ phase: 'told', since: getState().cursor.time, begun: [...earlier, currentPosition()] });
  if (isAutomaticBeat(beat)) await runBeat(-1);
}

/** Plays up to a beat without animation, including the solutions of earlier challenges. */
export async function skipToBeat(step: StepAddress): Promise<void> {
  const opened = openedRunCount();
  try {
    await playUpTo(step, opened);
  } finally {
    if (openedRunCount() === opened) changeProgress({ isSkipping: false });
  }
}

async function playUpTo({ beat: place, isOver }: StepAddress, opened: number): Promise<void> {
  await setUpBeat();
  const last = Math.min(place, (getState().run?.beats.length ?? 0) - 1);
  for (let beat = getState().lessonProgress?.beat ?? last; beat < last; beat++) {
    await playWholeBeat();
    if (openedRunCount() !== opened || getState().lessonProgress?.beat !== beat) return;
    await nextBeat();
  }
  if (isOver) await playWholeBeat();
}

async function playWholeBeat(): Promise<void> {
  if (currentStep(getState())?.isStill === false) await beginBeat(-1);
  await endBeat();
}

/** Returns to the beginning of a beat, the current one or an earlier one. */
export async function returnToBeat(place: number): Promise<void> {
  const { lessonProgress, branches, run, scenario } = getState();
  const begun = lessonProgress?.begun[place];
  if (lessonProgress === null || run === null || begun === undefined) return;
  dismiss('act');
  if (!hasBeatStart(run.beats, lessonProgress.begun, place)) {
    // The overrides hold the bugs of the current beat, and playing the lesson again switches them at the right steps.
    const overrides = run.beats.some(({ bugs }) => bugs !== null) ? {} : scenario.overrides;
    await openRun({ ...scenario, overrides, seed: run.seed, event: null, clicks: [], lesson: String(place + 1), plays: false });
    return;
  }
  update((draft) => void (draft.lessonReplay = null));
  changeProgress({ beat: place, phase: 'told', ...UNPLAYED, begun: lessonProgress.begun.slice(0, place + 1) });
  const index = branches.branches.findIndex(({ id }) => id === begun.branch);
  await chooseBranch(Math.max(0, index), begun.event);
  // A verdict that arrived in the meantime is about the attempt that was just left.
  changeProgress({ verdict: null });
}

/** Resets the challenge and plays the lesson's own solution. */
export async function showSolution(): Promise<void> {
  await returnToBeat(getState().lessonProgress?.beat ?? 0);
  await beginBeat(-1);
}

/** Moves to the next or previous step, like the lesson's own buttons. It never selects an answer for the reader. */
export function stepLesson(direction: 1 | -1): void {
  const { lessonProgress, run } = getState();
  if (lessonProgress === null || lessonProgress.isSkipping === true) return;
  if (direction === -1) void returnToBeat(Math.max(0, lessonProgress.beat - 1));
  else if (lessonProgress.phase === 'running') void endBeat();
  else if (lessonProgress.phase === 'told' && run?.beats[lessonProgress.beat]?.isStill === false) void beginBeat(-1);
  else void nextBeat();
}
