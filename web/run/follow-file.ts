/**
 * Shows the file that `zablab page FILE` serves, and reruns it after each save. A save never replaces what was edited
 * or opened here.
 */
import { replaceClicksSection } from '../../src/scenario/click.ts';
import type { FollowedContent, FollowedFile } from '../../src/scenario/followed-file.ts';
import type { RunLink } from '../../src/scenario/link.ts';
import { readTabStorage, writeTabStorage } from '../browser/tab-storage.ts';
import { showsRun } from '../store/route.ts';
import { experimentKey, readDraft, scenarioKey } from '../store/saved-draft.ts';
import { getState, update } from '../store/store.ts';
import { FOLLOWED_FILE_TEXT as TEXT } from '../text/followed-file.ts';
import { halt } from './controller.ts';
import { fetchFollowed, NOTICE, POLL_MS } from './fetch-followed.ts';
import { findPlace, returnToPlace } from './keep-place.ts';
import { formatLessonProgress } from './lesson-progress.ts';
import { loadLibrary } from './load-library.ts';
import { loadOtherRun, loadRun } from './load-run.ts';
import { dismiss, notify } from './notify.ts';
import { experimentIdOf, openExperiment } from './open-experiment.ts';
import { linkedScenarioText, overridesOf, compareWithLink, linkedRun } from './open-link.ts';
import { enqueueOpening } from './open-run.ts';
import { resume } from './play.ts';
import { enqueue, type Turn } from './queue.ts';

type GoodContent = Exclude<FollowedContent, { readonly kind: 'mistake' }>;

interface TabMemory {
  readonly latest: FollowedFile | null;
  readonly shown: GoodContent | null;
  readonly shownSeed: string | null;
  /** A save whose rerun hadn't finished. After a reload, the page may show either this or `shown`. */
  readonly incoming: GoodContent | null;
}

const STORAGE_NAME = 'followed-file';

/** The file as it was last saved. */
let latest: FollowedFile | null = null;
/** Its last good content that the page has shown. */
let shown: GoodContent | null = null;
/** The seed that this content ran with. Any other one was chosen here. */
let shownSeed: string | null = null;
let isPolling = false;

/** Opens the file, at its failure if it has one, and then follows it. */
export async function openFollowedFile(): Promise<void> {
  await loadLibrary();
  const file = await fetchFile(null);
  if (file !== null) {
    latest = file;
    const { content } = file;
    if (content.kind === 'mistake') showMistake(file.name, content);
    else await enqueueOpening((turn) => open(turn, content));
    rememberForReload();
  }

  if (getState().run === null && getState().phase === 'opening') update((draft) => void (draft.phase = 'empty'));
  void poll();
}

/** After a reload, the address names the run, and the tab remembers which save of the file that was. */
export async function resumeFollowing(): Promise<void> {
  if (isPolling) return;

  await loadLibrary();
  const saved = readTabStorage<TabMemory>(STORAGE_NAME, { latest, shown, shownSeed, incoming: null });
  ({ latest, shown, shownSeed } = saved);
  if (saved.incoming !== null && (await showsUntouched(saved.incoming))) shown = saved.incoming;

  latest ??= await fetchFile('');
  if (latest?.content.kind === 'mistake') showMistake(latest.name, latest.content);
  void poll();
}

function rememberForReload(incoming: GoodContent | null = null): void {
  writeTabStorage(STORAGE_NAME, { latest, shown, shownSeed, incoming } satisfies TabMemory);
}

async function poll(): Promise<void> {
  if (isPolling) return;
  isPolling = true;

  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    // A rerun would take the reader away from the manual, so it waits until they're back.
    if (shown?.kind === 'run' && !showsRun(getState().route.page)) continue;

    const file = await fetchFile(latest?.revision ?? '');
    if (file === null) continue;

    if (file.content.kind !== 'mistake') rememberForReload(file.content);
    // If another run opens first, the next poll brings this save again.
    await enqueue(async (turn) => {
      await onSave(turn, file);
      latest = file;
    });

    rememberForReload();
  }
}

/** Without a revision, the command also finds the failure. */
const fetchFile = (known: string | null): Promise<FollowedFile | null> =>
  fetchFollowed('scenario', known, latest?.name);

async function onSave(turn: Turn, { name, content }: FollowedFile): Promise<void> {
  if (content.kind === 'mistake') return showMistake(name, content);

  const before = shown;
  const isBlank = getState().run === null && showsRun(getState().route.page);

  // The user may have copied their edits into the file.
  const mayReplace = isBlank || (before !== null && (await showsUntouched(before))) || (await showsUntouched(content));
  if (!mayReplace) {
    return notify({
      ...NOTICE,
      kind: 'info',
      title: TEXT.saved(name),
      text: TEXT.keptEdits,
      offers: ['open-followed'],
    });
  }

  if (before?.kind === 'run' && content.kind === 'run') await rerun(turn, name, before.link, content);
  else await open(turn, content);
}

function showMistake(name: string, { message, excerpt }: Extract<FollowedContent, { readonly kind: 'mistake' }>): void {
  const text = excerpt === '' ? message : `${excerpt}\n${message}`;
  notify({ ...NOTICE, kind: 'warning', title: TEXT.mistake(name, shown !== null), text, offers: [] });
}

/** Whether the page still shows this content, with no edits to its text. */
async function showsUntouched(content: GoodContent): Promise<boolean> {
  const { route, scenario } = getState();
  if (content.kind === 'experiment') {
    const id = await experimentIdOf(content.text);
    return route.page === 'experiment' && route.id === id && readDraft(experimentKey(id)) === null;
  }

  const isSameText = scenario.text === replaceClicksSection(linkedScenarioText(content.link), []);
  return showsRun(route.page) && isSameText && readDraft(scenarioKey(scenario))?.isEdited !== true;
}

async function open(turn: Turn, content: GoodContent): Promise<void> {
  dismiss(NOTICE.id);
  shown = content;
  if (content.kind === 'experiment') return openExperiment(content.text);

  const load = getState().run === null ? loadRun : loadOtherRun;
  if (await load(turn, linkedRun(content.link))) await compareWithLink(turn, content.link);
  shownSeed = getState().run?.seed ?? null;
}

/** Keeps the place in the script, and a seed, a release, or bugs that were chosen here. */
async function rerun(
  turn: Turn,
  name: string,
  before: RunLink,
  content: Extract<GoodContent, { readonly kind: 'run' }>,
): Promise<void> {
  const { link } = content;
  const wasPlaying = await halt(turn);
  const { scenario, run, lessonProgress } = getState();
  const place = await findPlace(turn);
  const hasOwnSeed = shownSeed !== null && run?.seed !== shownSeed;
  const hasOwnOverrides = JSON.stringify(scenario.overrides) !== JSON.stringify(overridesOf(before.choices));
  const hasOwnClicks = hasAddedActions(linkedScenarioText(before));

  dismiss(NOTICE.id);
  const isOpen = await (hasOwnClicks ? loadOtherRun : loadRun)(turn, {
    id: null,
    text: linkedScenarioText(link),
    seed: (hasOwnSeed ? run?.seed : link.choices.seed) ?? null,
    overrides: hasOwnOverrides ? scenario.overrides : overridesOf(link.choices),
    event: null,
    clicks: [],
    isOwn: link.isOwn === true,
    lesson: formatLessonProgress(lessonProgress),
    plays: false,
  });
  if (!isOpen) return;

  shown = content;
  if (!hasOwnSeed) shownSeed = getState().run?.seed ?? null;
  if (hasOwnClicks) {
    notify({ ...NOTICE, kind: 'confirmation', title: TEXT.saved(name), text: TEXT.leftClicks, offers: [] });
  }

  await returnToPlace(turn, place);
  if (wasPlaying) resume(turn);
}

/** Whether the run has clicks or branches that its file doesn't. */
function hasAddedActions(text: string): boolean {
  const { clicks, branches } = getState();
  return branches.branches.length > 1 || (clicks.length > 0 && replaceClicksSection(text, clicks) !== text);
}
