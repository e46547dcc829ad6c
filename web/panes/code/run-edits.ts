/**
 * Runs the edited application: with the open run's faults, or with random ones until it breaks. Back returns to the run
 * that it replaces.
 */
import { replaceClicksSection, type ManualAction } from '../../../src/scenario/click.ts';
import { hasPrograms } from '../../../src/scenario/programs/embed.ts';
import { withOption } from '../../../src/scenario/programs/options.ts';
import { createStore } from '../../browser/create-store.ts';
import type { SourceError } from '../../protocol/assist.ts';
import { pause, enqueuePaused, move } from '../../run/controller.ts';
import { searchInWorkers, type FaultSearchEnd, type SearchProgress } from '../../run/fault-search-workers.ts';
import { showPane } from '../../run/navigate.ts';
import { replaceOpenRun } from '../../run/open-run.ts';
import { play } from '../../run/play.ts';
import { libraryScenarios } from '../../run/scenarios.ts';
import { showViolation } from '../../run/violation.ts';
import { getState } from '../../store/store.ts';
import { keepsCodeInFront } from '../../store/story.ts';
import { CODE_TEXT } from '../../text/code.ts';
import { editedRun, runToOpen } from '../editor/chosen-text.ts';
import { checkScenarioText } from '../editor/worker-requests.ts';
import { editDraft, getDraft, openFromDraft, syncDraftWithRun } from '../editor/draft.ts';
import { clickOrigins, type State } from '../../store/state.ts';
import { describeFindings, mergeFindings, type ProgramFindings } from '../../../src/search/hunt/program-findings.ts';

interface RunningSearch {
  readonly stop: () => void;
  /** Stops it, and opens the failing run if it has one. Otherwise it says what it has tried. */
  readonly giveUp: () => void;
}

interface EditStatus {
  /** The run that the message and the error are about. */
  readonly run: State['run'];
  readonly verdict: ReturnType<typeof verdictOf>;
  readonly message: string;
  readonly error: SourceError | null;
  /** The text that has the error. */
  readonly draft: string;
  /** Null unless a search is running. */
  readonly search: RunningSearch | null;
}

const RUNS_PER_SEARCH = 300;

export const statusStore = createStore<EditStatus>({
  run: null,
  verdict: 'fine',
  message: '',
  error: null,
  draft: '',
  search: null,
});

/** Searching the same text again continues with new seeds. */
let searched: { readonly text: string; readonly runs: number; readonly programs?: ProgramFindings | undefined } = {
  text: '',
  runs: 0,
};

export function verdictOf({ invariants, live }: State): 'violated' | 'broken' | 'fine' {
  if (invariants.first !== null) return 'violated';
  return live.application?.health.items.some(({ isBroken }) => isBroken) === true ? 'broken' : 'fine';
}

export function showStatus(message: string, error: SourceError | null = null): void {
  statusStore.set({ run: getState().run, verdict: verdictOf(getState()), message, error, draft: getDraft().text });
}

function stopSearching(message = ''): void {
  statusStore.get().search?.stop();
  statusStore.set({ search: null });
  showStatus(message);
}

/** Returns whether the text can run. If it has an error, shows that. */
async function checkEdits(text: string): Promise<boolean> {
  const error = (await checkScenarioText(text))?.errors[0]?.source ?? null;
  stopSearching();
  showStatus('', error);
  return error === null;
}

function openEdited(
  draft: string,
  text: string,
  clicks: readonly ManualAction[],
  event: number | null,
): Promise<boolean> {
  const { scenario } = getState();
  const source = runToOpen(text);
  const id = libraryScenarios().find((each) => each.text === source.text)?.id ?? null;
  const origins = clicks === getState().clicks ? clickOrigins(getState()) : undefined;
  const options = { ...scenario, ...source, id, clicks, origins, event, plays: false };
  return openFromDraft(draft, async () => (await replaceOpenRun(options)) === 'open');
}

/** The user may have left for another page while the edits ran. */
function showOwnViolation(): Promise<void> {
  const state = getState();
  return showViolation(state.route.page === 'workbench' && !keepsCodeInFront(state));
}

/** Repeats the open run's actions up to the same time. */
export async function replayWithEdits(): Promise<void> {
  const { clicks, cursor, playback, invariants } = getState();
  const { text } = getDraft();
  if (!(await checkEdits(text))) return;

  // The actions may have been edited too.
  const hasSameClicks = replaceClicksSection(text, clicks) === text;
  if (
    !(await openEdited(text, hasSameClicks ? replaceClicksSection(text, []) : text, hasSameClicks ? clicks : [], null))
  ) {
    return;
  }

  const jumpTo = Math.max(cursor.time, getState().cursor.time, clicks.at(-1)?.at ?? 0);
  if ((await enqueuePaused((turn) => move(turn, { jumpTo }))) !== true) return;

  const verdict = verdictOf(getState());
  showStatus(CODE_TEXT.replayed(clicks.length > 0, verdict));
  if (verdict === 'violated') await showOwnViolation();
  // An edit shifts the timing a little, so a violation may come just after the old one's time.
  else if (playback.kind === 'playing' || invariants.first !== null || clicks.length > 0) play();
}

/** Replays the run with an option switched. If an edit keeps it from running, Code comes to the front to say why. */
export async function switchOption(name: string, isOn: boolean): Promise<void> {
  // Only an open editor keeps the draft up to date.
  syncDraftWithRun(getState());
  const isReadable = hasPrograms(getDraft().text);
  if (isReadable) {
    editDraft((text) => withOption(text, name, String(isOn)));
    await replayWithEdits();
  }
  const hasFailed = !isReadable || statusStore.get().error !== null;
  if (hasFailed && getState().route.page === 'workbench') showPane('code');
}

export async function findBug(): Promise<void> {
  const { text: draft } = getDraft();
  const text = replaceClicksSection(draft, []);
  if (!(await checkEdits(text))) return;

  pause();
  const { run } = getState();
  const earlier = searched.text === text ? searched : { runs: 0, programs: undefined };
  let progress: SearchProgress = { tries: 0, found: null };
  const countRuns = (): number => earlier.runs + progress.tries;

  const giveUp = (): void => {
    if (progress.found !== null) return void onEnd({ found: progress.found, problem: '' });
    if (progress.tries === 0) return stopSearching();

    searched = { text, runs: countRuns(), programs: mergeFindings([earlier.programs, progress.programs]) };
    stopSearching([CODE_TEXT.nothingFound(searched.runs), ...describeFindings(searched.programs, true)].join(' '));
  };

  const onProgress = (latest: SearchProgress): void => {
    progress = latest;
    if (run !== getState().run) return stopSearching();
    if (latest.found !== null) return showStatus(CODE_TEXT.minimizing);
    if (latest.tries >= RUNS_PER_SEARCH) return giveUp();
    showStatus(CODE_TEXT.searching(latest.tries, RUNS_PER_SEARCH, latest.programs?.walks ?? 0));
  };

  const onEnd = async ({ found, problem }: FaultSearchEnd): Promise<void> => {
    stopSearching(problem);
    if (found === null || run !== getState().run || !(await openEdited(draft, text, found.clicks, found.event))) return;
    await showOwnViolation();
    showStatus(CODE_TEXT.found(countRuns()));
  };

  const input = { ...editedRun(text), clicks: [], event: null };
  const stop = searchInWorkers({ ...input, first: earlier.runs + 1 }, onProgress, (end) => void onEnd(end));
  statusStore.set({ search: { stop, giveUp } });
  onProgress(progress);
}
