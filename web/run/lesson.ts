/** Moves between the beats of a lesson. The reader may leave the lesson, or change the run, at any time. */
import { currentStep } from '../store/current-step.ts';
import { EMBEDDED } from '../store/embed.ts';
import { PAUSED } from '../store/playback.ts';
import { currentPosition, type LeftBeat, type LessonProgress } from '../store/state.ts';
import { getState, update } from '../store/store.ts';
import { formatAddress, pushHistoryEntry, replaceFragment, writeAddressNow } from './address-bar.ts';
import { SOLVED_BY_READER, beginBeat, changeProgress, describeBeat, endBeat, playBeat, setUpBeat } from './beat.ts';
import { returnTo } from './branches.ts';
import { showCounterpart, switchBugs } from './bug-toggle.ts';
import { endLesson, halt, move, send } from './controller.ts';
import { currentLink } from './current-link.ts';
import { UNPLAYED, beatStart, isAutomaticBeat } from './first-beat.ts';
import { reopenFollowingStep, reopenStep, saveFollowingStep, saveLatestStep } from './left-steps.ts';
import { formatLessonProgress, hasBeatStart, type StepAddress } from './lesson-progress.ts';
import { loadRun, reloadShownRun } from './load-run.ts';
import { hasStayed, showPage } from './navigate.ts';
import { dismiss } from './notify.ts';
import { enqueue, type Operation, type Turn } from './queue.ts';
import { endReplay } from './replay.ts';

/**
 * Queues what a button of the shown beat does. A double click arrives before that button is gone, so it counts only for
 * this beat.
 */
export function pressInBeat(operation: Operation): void {
  const beat = getState().lessonProgress?.beat;
  void enqueue((turn) => getState().lessonProgress?.beat === beat && operation(turn));
}

export const chooseAnswer = (answer: number): void => pressInBeat((turn) => beginBeat(turn, answer));

/** Starts or continues the lesson of a run that has just opened. `step` is the one that its link names, if any. */
export async function beginLesson(turn: Turn, step: StepAddress | null): Promise<void> {
  await hideUnseenEvents(turn);
  const { phase, answer } = getState().lessonProgress ?? {};
  await (phase === 'setup' ? setUpBeat(turn) : describeBeat(turn));
  if (step !== null) await skipToBeat(turn, step);

  // A challenge waits for the reader.
  const isHeld = currentStep(getState())?.isGoal === true && answer === SOLVED_BY_READER;
  changeProgress({ isSkipping: false, isHeld });
  await playBeat(turn);
}

/** Plays up to a beat without animation, including the solutions of earlier challenges. */
async function skipToBeat(turn: Turn, { beat: place, isOver }: StepAddress): Promise<void> {
  const playWholeBeat = async (): Promise<void> => {
    if (currentStep(getState())?.isStill === false) await beginBeat(turn, -1);
    await endBeat(turn);
  };

  const last = Math.min(place, (getState().run?.beats.length ?? 0) - 1);
  for (let beat = 0; beat < last; beat++) {
    await playWholeBeat();
    await nextBeat(turn);
  }
  if (isOver) await playWholeBeat();
}

/** Shows the lesson's run in the workbench, at the same event. The browser's Back button returns to the lesson. */
export async function leaveLesson(turn: Turn): Promise<void> {
  const requested = getState();
  dismiss('act');
  await halt(turn);
  await writeAddressNow(false);
  const address = await formatAddress(() => ({ ...currentLink(false), lesson: formatLessonProgress(null) }));
  turn.signal.throwIfAborted();
  if (!hasStayed(requested)) return;

  // The entry must exist before the workbench appears, or an early Back would skip the lesson.
  pushHistoryEntry();
  replaceFragment(address);

  const showsServers = getState().stage.application !== null && currentStep(getState())?.figure !== 'clients';
  update((draft) => void (draft.showsServers = showsServers));
  endLesson();
  showPage('workbench');
}

/** Reopens a pitfall whose steps the reader has left, at the same event. They may have begun since this was queued. */
export async function reopenAsDemonstration(turn: Turn): Promise<void> {
  if (getState().lessonProgress !== null) return;

  await reloadShownRun(turn);
  // Its own lines tell its violation, and go on to the cure.
  update((draft) => void (draft.storyDetail = 'steps'));
}

export async function nextBeat(turn: Turn): Promise<void> {
  const { lessonProgress: progress, run, isProjecting } = getState();
  if (progress === null) return;

  const beat = run?.beats[progress.beat + 1];
  if (beat === undefined) return EMBEDDED === null && !isProjecting ? showPage('learn') : leaveLesson(turn);

  await halt(turn);
  await endReplay(turn);
  const left = rememberBeat(progress);
  const { following } = progress;
  if (following !== undefined && following.progress.previous?.position.branch === left.position.branch) {
    return showAsLeft(turn, following, {});
  }

  if (await reopenFollowingStep(turn, progress)) return;
  if (progress.isSkipping !== true) await saveLatestStep(turn, progress);

  const previous = progress.isSkipping === true ? undefined : left;
  const event = beat.rewind === null ? undefined : progress.begun[beat.rewind - 1]?.event;

  // A step that switches the file's bugs repeats the actions that followed. Any other rewind leaves them behind.
  if (typeof beat.bugs === 'boolean') {
    if (event !== undefined) await move(turn, { event });
    await switchBugs(turn, beat.bugs);
  } else {
    if (event !== undefined) await send(turn, { type: 'future', event, clicks: [], until: event });
    if (beat.bugs !== null) await showCounterpart(turn, { mutations: beat.bugs });
  }

  changeProgress({
    beat: progress.beat + 1,
    phase: 'setup',
    ...UNPLAYED,
    begun: [...progress.begun, beatStart(getState())],
    previous,
  });

  await hideUnseenEvents(turn);
  await setUpBeat(turn);
}

/** A run may be ahead of its lesson, such as after Back and a reload. Its later events would give answers away. */
async function hideUnseenEvents(turn: Turn): Promise<void> {
  const state = getState();
  const lastEvent = Math.max(state.cursor.event, state.lessonProgress?.begun.at(-1)?.event ?? Infinity);
  if (state.cursor.head > lastEvent) await returnTo(turn, currentPosition(state), lastEvent);
}

/**
 * Shows the previous beat as the reader left it. If a link led past that beat, its question or challenge is still open,
 * and a beat that plays by itself is at its end.
 */
export async function previousBeat(turn: Turn): Promise<void> {
  const progress = getState().lessonProgress;
  if (progress === null || progress.beat === 0) return;

  await halt(turn);
  await endReplay(turn);
  await saveFollowingStep(turn, progress);

  const { previous } = progress;
  if (previous === undefined) {
    if (await reopenStep(turn, progress.beat - 1)) return;

    await returnToBeat(turn, 1);
    const step = currentStep(getState());
    if (step === undefined || !isAutomaticBeat(step)) return;

    await beginBeat(turn, -1);
    return endBeat(turn);
  }

  // A step that was still open begins again.
  const following = progress.phase === 'over' ? rememberBeat(progress) : undefined;
  await showAsLeft(turn, previous, { following });
}

function rememberBeat(progress: LessonProgress): LeftBeat {
  const state = getState();
  return { progress, position: currentPosition(state), lastEvent: state.cursor.head };
}

async function showAsLeft(
  turn: Turn,
  { progress, position, lastEvent }: LeftBeat,
  changes: Partial<LessonProgress>,
): Promise<void> {
  dismiss('act');
  update((draft) => void Object.assign(draft, { lessonReplay: null, playback: PAUSED }));
  changeProgress({ previous: undefined, following: undefined, ...progress, ...changes });
  await returnTo(turn, position, lastEvent);
}

/** Returns to the beginning of the current beat, or of one that's `back` beats earlier. */
export async function returnToBeat(turn: Turn, back = 0): Promise<void> {
  const { lessonProgress: progress, run, scenario } = getState();
  const place = Math.max(0, (progress?.beat ?? 0) - back);
  const begun = progress?.begun[place];
  if (progress === null || run === null || begun === undefined) return;

  dismiss('act');
  if (!hasBeatStart(run.beats, progress.begun, place)) {
    // The overrides hold the bugs of the current beat, and playing the lesson again switches them at the right steps.
    const overrides = run.beats.some(({ bugs }) => bugs !== null) ? {} : scenario.overrides;
    await loadRun(turn, {
      ...scenario,
      overrides,
      seed: run.seed,
      event: null,
      clicks: [],
      lesson: String(place + 1),
      plays: false,
    });
    return;
  }

  update((draft) => void Object.assign(draft, { lessonReplay: null, playback: PAUSED }));
  changeProgress({ beat: place, phase: 'told', ...UNPLAYED, begun: progress.begun.slice(0, place + 1) });
  await returnTo(turn, begun, begun.event);
  await describeBeat(turn);
}

/** Resets the challenge and plays the lesson's own solution. */
export async function showSolution(turn: Turn): Promise<void> {
  // The button is still there during the reset, so a held key would keep starting the solution over.
  const { phase, answer } = getState().lessonProgress ?? {};
  if ((phase === 'running' || phase === 'over') && answer !== SOLVED_BY_READER) return;

  await returnToBeat(turn);
  await beginBeat(turn, -1);
}

/** Moves to the next or previous step, like the lesson's own buttons. It never selects an answer for the reader. */
export function stepLesson(turn: Turn, direction: 1 | -1): Promise<void> {
  const phase = getState().lessonProgress?.phase;
  if (direction === -1) return previousBeat(turn);
  if (phase === 'running') return endBeat(turn);
  return phase === 'told' && currentStep(getState())?.isStill === false ? beginBeat(turn, -1) : nextBeat(turn);
}
