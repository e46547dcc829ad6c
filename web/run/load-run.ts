/** Loads a run into the worker, and brings it to the moment at which it opens. */
import { castDraft, type Draft } from 'immer';
import { replaceClicksSection, type ManualAction, type ActionOrigins } from '../../src/scenario/click.ts';
import { scenarioKind } from '../../src/scenario/header.ts';
import { isPitfall, withoutSteps } from '../../src/scenario/pitfall.ts';
import { isRecordingFile } from '../../src/scenario/recording-format.ts';
import type { BranchInfo, Overrides, RunInfo, WorkerReply } from '../protocol/protocol.ts';
import { EMBEDDED, isEmbedded } from '../store/embed.ts';
import { PAUSED, STOPPED } from '../store/playback.ts';
import { WORKBENCH } from '../store/route.ts';
import { readDraft, scenarioKey } from '../store/saved-draft.ts';
import { saveRun } from '../store/saved-run.ts';
import { INITIAL_RUN_STATE, clickOrigins, type RunPosition, type State } from '../store/state.ts';
import { getState, update } from '../store/store.ts';
import { bringStoryForward } from '../store/story.ts';
import { editorDisplacesStory, showsDemonstration, withPaneFirst } from '../store/visible-panes.ts';
import { pushHistoryEntry, writeAddress, writeAddressNow } from './address-bar.ts';
import { applyFrame } from './apply-frame.ts';
import { getWorkerClient } from './connection.ts';
import { awaitSteps, endLesson, move, refreshFrame, setPlayback } from './controller.ts';
import { firstBeat } from './first-beat.ts';
import { buildFrameRequest } from './frame-request.ts';
import { formatLessonProgress, parseLessonProgress, parseStepAddress } from './lesson-progress.ts';
import { hasStayed, showPane } from './navigate.ts';
import { notify } from './notify.ts';
import { opensAtSubject } from './opening-moment.ts';
import { resume } from './play.ts';
import { isUserWaiting, type Turn } from './queue.ts';
import { INTRODUCTION, defaultScenario } from './scenarios.ts';
import { isAboutViolation } from './violation.ts';
import * as words from '../text/notices.ts';

export interface OpenRunOptions {
  readonly id: string | null;
  readonly text: string;
  readonly seed: string | null;
  /** Options that override the file's settings; none by default. */
  readonly overrides?: Overrides;
  readonly event: number | null;
  /** The clock's time, if it's after the event's. */
  readonly time?: number | undefined;
  /** How far the run had come, if that's beyond the event. */
  readonly head?: number | undefined;
  readonly clicks: readonly ManualAction[];
  readonly origins?: ActionOrigins | undefined;
  /** The branches of a saved run, and what Redo returns to. */
  readonly branches?: BranchInfo;
  readonly undone?: readonly RunPosition[];
  /**
   * Progress of the run's lesson (lesson-progress.ts). null starts the lesson from its beginning, or omits it if the
   * run opens at a later event.
   */
  readonly lesson?: string | null;
  readonly plays: boolean;
  /** Whether a run that's about a violation opens paused at its first step. */
  readonly opensAtStory?: boolean;
  /** The number of servers, to say what the page is waiting for. */
  readonly servers?: number;
  /** Whether the user wrote the text, or opened it from a file. */
  readonly isOwn?: boolean;
  /** Whether the text is an entry of Your work, which opens in the editor whatever is wrong with it. */
  readonly isSavedWork?: boolean;
  /** Called as soon as the run has replaced the old one, which may be long before it has caught up. */
  readonly onShown?: () => void;
}

type OpenedReply = Extract<WorkerReply, { readonly type: 'opened' }>;

const EARLIER_RUNS_MAX = 20;

/**
 * Resolves to whether the scenario can run, once it's at its opening moment or the user has stopped it on the way. The
 * previous run stays until the new one is open. `requested` is the state in which the user asked for it.
 */
export async function loadRun(turn: Turn, options: OpenRunOptions, requested = getState()): Promise<boolean> {
  const { id, seed, overrides = {}, clicks, origins, branches, head, lesson, servers = null, isOwn = false } = options;

  const text = opensAsDemonstration(options) ? withoutSteps(options.text) : options.text;
  const event = options.event ?? parseLessonProgress(lesson ?? '')?.begun.at(-1)?.event ?? null;
  const file = id === null ? 'scenario' : `${id}.yaml`;

  turn.signal.throwIfAborted();
  update((draft) => void Object.assign(draft, { phase: 'opening', startingServers: servers }));
  const frameRequest = buildFrameRequest({ ...getState(), ...INITIAL_RUN_STATE });
  const reply = await getWorkerClient().request({
    type: 'open',
    text,
    file,
    seed,
    overrides,
    clicks,
    origins,
    branches,
    event,
    head,
    isOwn,
    frameRequest,
  });

  turn.signal.throwIfAborted();
  update((draft) => void (draft.startingServers = null));

  if (reply.type === 'opened') await enterRun(turn, reply, { ...options, text, event }, requested);
  else await reportRefusal(turn, reply, options, requested);
  return reply.type === 'opened';
}

/** Like `loadRun`, but Undo and the browser's Back button return to the old run, at the event where it was left. */
export async function loadOtherRun(turn: Turn, options: OpenRunOptions, requested = getState()): Promise<boolean> {
  await writeAddressNow(false);
  const onShown = (): void => {
    const earlierRuns = [...requested.earlierRuns, saveRun(requested)]
      .filter((saved) => saved !== null)
      .slice(-EARLIER_RUNS_MAX);
    update((draft) => void Object.assign(draft, { earlierRuns, laterRuns: [] }));
    if (hasStayed(requested)) pushHistoryEntry();
  };
  return loadRun(turn, { ...options, onShown }, requested);
}

/** Loads the run that the page shows, because the worker no longer has it, or has it in another form. */
export async function reloadShownRun(turn: Turn): Promise<void> {
  const state = getState();
  const { scenario, run, clicks, cursor, lessonProgress, route } = state;
  if (run === null) return;

  const lesson = formatLessonProgress(lessonProgress);
  const saved = saveRun(state) ?? {
    ...scenario,
    seed: run.seed,
    event: cursor.event,
    time: cursor.time,
    head: cursor.head,
    clicks,
    origins: clickOrigins(state),
  };

  const onShown = (): void => update((draft) => void (draft.route = route));
  await loadRun(turn, { ...saved, lesson, plays: false, onShown });
}

async function enterRun(turn: Turn, reply: OpenedReply, options: OpenRunOptions, requested: State): Promise<void> {
  const { id, text, event, undone = [] } = options;
  const { run, catchingUpTo } = reply;

  // Its subject would play past before the user has looked.
  const isAtSubject = event === null && opensAtSubject(id) && EMBEDDED === null;
  const atRest = event !== null || isAtSubject || showsDemonstration(reply) ? PAUSED : STOPPED;

  update((draft) => {
    Object.assign(draft, INITIAL_RUN_STATE, { phase: 'ready', scenario: scenarioOf(options), run, undone });
    draft.playback = catchingUpTo === null ? atRest : { kind: 'catching-up', unit: 'event', to: catchingUpTo };
    draft.consoleNode = run.nodes.find(({ kind }) => kind === 'client')?.node ?? -1;
    draft.notices = draft.notices.filter((notice) => notice.of === 'page');
    if (hasStayed(requested) && (EMBEDDED === null || draft.route.page !== 'compare')) draft.route = WORKBENCH;

    const hasOwnCode =
      run.hasPrograms && (options.isSavedWork === true || readDraft(scenarioKey(draft.scenario))?.isEdited === true);
    if (hasOwnCode && !draft.isNarrow) draft.recentPanes = withPaneFirst(draft.recentPanes, 'code');
  });

  applyFrame(reply, true);
  options.onShown?.();

  // Which panes are visible depends on the run.
  refreshFrame();

  // A link that's on its way to an event keeps its address.
  if (catchingUpTo === 0) void writeAddressNow(true);
  const hasArrived = catchingUpTo === null || (await move(turn, { catchUp: true }, isUserWaiting));
  if (getState().playback.kind === 'catching-up') setPlayback(atRest);
  notifyAboutRun(run, text);

  // A demonstration, or a library scenario with a guide, starts paused, so that the user reads its introduction first.
  const isToRead = showsDemonstration(reply) || (run.hasGuide && id !== INTRODUCTION && EMBEDDED === null);
  const isAtOpening = isPitfall(id) ? event === null : !isInMidst(options);
  if (isToRead && isAtOpening && hasStayed(requested)) update(bringOpeningForward);
  if (!hasArrived) return writeAddress();

  const plays = options.plays && run.mark === null && !isToRead && !isAtSubject;
  await beginRun(turn, { ...options, plays });
}

/** Starts a run that's at its opening event. A lesson decides itself when its run plays. */
export async function beginRun(
  turn: Turn,
  options: Pick<OpenRunOptions, 'event' | 'time' | 'lesson' | 'plays' | 'opensAtStory'>,
): Promise<void> {
  const { run, cursor } = getState();
  const { time = 0, lesson } = options;
  const step = parseStepAddress(lesson ?? '');
  const progress = isInMidst(options) ? parseLessonProgress(lesson ?? '') : firstBeat(getState());
  const isLesson = progress !== null && run?.beats[progress.beat] !== undefined;

  if (isLesson) {
    update(
      (draft) => void (draft.lessonProgress = castDraft({ ...progress, isSkipping: step !== null && step.beat > 0 })),
    );
  }

  if (time > cursor.time) await move(turn, { rest: { event: cursor.event, time } });

  if (isLesson) {
    await (await import('./lesson.ts')).beginLesson(turn, step);
  } else if (options.opensAtStory === true && isAboutViolation(getState())) {
    setPlayback(PAUSED);
    if (!editorDisplacesStory(getState())) update(bringStoryForward);
    await awaitSteps(turn);
    // The user may have begun to present it in the meantime.
    if (isAboutViolation(getState())) await move(turn, { firstStep: true });
  } else if (options.plays) {
    resume(turn);
  }
}

function isInMidst({ lesson = null, event }: Pick<OpenRunOptions, 'lesson' | 'event'>): boolean {
  return (lesson !== null && parseStepAddress(lesson) === null) || (event ?? 0) > 0;
}

/** Whether it's a pitfall that opens without its steps, because the user has left them or asks for a certain moment. */
function opensAsDemonstration(options: OpenRunOptions): boolean {
  const { id, lesson, event, clicks } = options;
  if (!isPitfall(id) || parseLessonProgress(lesson ?? '') !== null) return false;
  return isInMidst(options) || event !== null || clicks.length > 0;
}

function scenarioOf({ id, text, overrides = {}, isOwn = false }: OpenRunOptions): State['scenario'] {
  const bare = replaceClicksSection(text, []);
  return { id: bare === text ? id : null, text: bare, overrides, isOwn };
}

function notifyAboutRun({ mark }: RunInfo, text: string): void {
  if (mark !== null) {
    notify({
      id: 'mark',
      of: 'run',
      kind: 'warning',
      ...words.reportedViolationNotice(mark.says, mark.event),
      offers: [],
    });
  }
  if (!isRecordingFile(text) && scenarioKind(text) === 'experiment' && EMBEDDED === null) {
    notify({ id: 'experiment', of: 'run', kind: 'info', ...words.ONE_RUN_NOTICE, offers: ['run-experiment'] });
  }
}

/** A phone shows one pane at a time, and a demonstration's is the picture. */
function bringOpeningForward(draft: Draft<State>): void {
  bringStoryForward(draft);
  if (draft.isNarrow && showsDemonstration(getState())) {
    draft.recentPanes = withPaneFirst(draft.recentPanes, 'ensemble');
  }
}

/** An error that names a line is shown in the editor, beside the last valid run or else the default one. */
async function reportRefusal(turn: Turn, reply: WorkerReply, options: OpenRunOptions, requested: State): Promise<void> {
  const message = 'message' in reply ? reply.message : '';
  const isForEditor = reply.type === 'refused' && (options.isSavedWork === true || belongsInEditor(options, message));
  await keepOpenRun(turn, requested);

  if (isForEditor) {
    const { id, text } = defaultScenario();
    if (getState().run === null) {
      await loadRun(turn, { id, text, seed: null, event: null, clicks: [], plays: false }, requested);
    }
    update((draft) => void (draft.rejectedText = options.text));
    endLesson();
    if (hasStayed(requested)) showPane('editor');
    return;
  }

  if (getState().run === null) update((draft) => void (draft.scenario = castDraft(scenarioOf(options))));
  const title = reply.type === 'refused' ? words.CANNOT_RUN_TITLE : words.NOT_STARTED_TITLE;
  notify({ id: 'scenario', of: 'opening', kind: 'warning', title, text: message, offers: [] });
}

function belongsInEditor({ id, text }: OpenRunOptions, error: string): boolean {
  return id === null && /^(?:scenario|\S+\.m?[jt]s):\d+:/.test(error) && !isRecordingFile(text) && isEmbedded('editor');
}

/** Returns to the shown run after another one failed to open, and restores its address. */
export async function keepOpenRun(turn: Turn, requested: State): Promise<void> {
  turn.signal.throwIfAborted();
  update((draft) => void (draft.phase = draft.run === null ? 'empty' : 'ready'));

  // The failed run overtook one that was opening, which the worker may have now.
  if (requested.phase === 'opening') await reloadShownRun(turn);
  refreshFrame();
  writeAddress();
}
