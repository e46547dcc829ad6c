/** Opens pages, panes, and popups. None of this changes the run. */
import { isPitfall } from '../../src/scenario/pitfall.ts';
import { takeFocus } from '../browser/focus.ts';
import { TOUCH_QUERY } from '../browser/use-media.ts';
import { EMBEDDED } from '../store/embed.ts';
import type { PaneName } from '../store/panes.ts';
import {
  isPaneVisible,
  paneExists,
  showsApplicationAlone,
  showsTreeFirst,
  tabGroups,
  withPaneFirst,
} from '../store/visible-panes.ts';
import { STOPPED } from '../store/playback.ts';
import { addressOf, showsRun, type PageName } from '../store/route.ts';
import type { Popup, State } from '../store/state.ts';
import { getState, update } from '../store/store.ts';
import { enterPage, leavePage } from './address-bar.ts';
import { prefersReducedMotion } from './clock.ts';
import { endLesson, pause, refreshFrame } from './controller.ts';
import { play } from './play.ts';
import { enqueue } from './queue.ts';

export function showPage(page: PageName, id = ''): void {
  const { route, playback, live, lessonProgress, scenario, run } = getState();
  if (showsRun(page)) leavePage();
  else {
    pause();
    enterPage(addressOf(page, id));
  }

  update((draft) => {
    if (page !== route.page) {
      draft.notices = draft.notices.filter(({ kind, of }) => kind !== 'confirmation' && of !== 'opening');
    }

    draft.route = { page, id };
    if (!showsRun(page) && (playback.kind === 'playing' || playback.kind === 'stopped')) draft.playback = STOPPED;
    draft.navigations += 1;
    if (page !== 'workbench') draft.isProjecting = false;
  });

  refreshFrame();
  const hasLeftSteps = page === 'workbench' && lessonProgress === null && run?.beats.length !== 0;
  if (hasLeftSteps && isPitfall(scenario.id)) {
    void enqueue(async (turn) => (await import('./lesson.ts')).reopenAsDemonstration(turn));
  }

  // A run with background traffic stops while another page hides it, so resume it on return to the workbench.
  const hasTraffic = lessonProgress === null && live.clients.some(({ traffic }) => traffic !== null);
  if (
    page === 'workbench' &&
    !showsRun(route.page) &&
    hasTraffic &&
    playback.kind === 'stopped' &&
    !prefersReducedMotion()
  ) {
    play();
  }
}

/** Whether the user is still where they asked for something. A page or pane that they've opened since stays open. */
export function hasStayed(requested: State): boolean {
  return getState().navigations === requested.navigations;
}

/** Brings a pane to the front, leaving any page, lesson, presentation, or maximized pane that hides it. */
export function showPane(pane: PaneName): void {
  update((draft) => {
    const isWithMaximized = tabGroups(getState()).some(
      (tabs) => tabs.includes(pane) && tabs.some((tab) => tab === draft.maximized),
    );
    const isBesideTree = showsTreeFirst(getState()) && tabGroups(getState()).flat().includes(pane);
    if (!isBesideTree) draft.maximized = isWithMaximized ? pane : null;
    draft.recentPanes = withPaneFirst(draft.recentPanes, pane);
    const comesWithServers = EMBEDDED === null && (pane === 'logs' || pane === 'znodes');
    if (comesWithServers && showsApplicationAlone(getState())) draft.showsServers = true;
    draft.isProjecting = false;
    if (pane === 'editor' || (draft.isNarrow && EMBEDDED === null && pane !== 'ensemble')) {
      draft.isEditing = pane === 'editor';
    }
  });
  endLesson();
  showPage('workbench');
}

export function showStory(storyDetail: State['storyDetail'] = 'violation'): void {
  update((draft) => void (draft.storyDetail = storyDetail));
  showPane('story');
}

export function showEvents(listMode = getState().listMode): void {
  update((draft) => void Object.assign(draft, { listMode, listFirst: null }));
  showStory('events');
}

export function showInvariants(): void {
  update((draft) => void (draft.selection = { kind: 'invariants' }));
  showPane('inspect');
}

/** Focuses the zkCli prompt as soon as it has loaded. A lesson or an embed may have it in the console. */
export function showPrompt(): void {
  const isInLesson = getState().lessonProgress !== null;
  const pane = isInLesson || paneExists(getState(), 'console') ? 'console' : 'story';

  if (!isInLesson) showPane(pane);
  focusOnceLoaded(
    () => document.querySelector(isInLesson ? '.zk-input' : `[data-pane=${pane}] .zk-input`),
    (state) => isPaneVisible(state, pane) && state.consoleNode !== -1,
  );
}

/** Opens the editor for typing, except on a touch screen, whose keyboard would cover the text. */
export function openEditor(): void {
  showPane('editor');
  if (matchMedia(TOUCH_QUERY).matches) return;

  focusOnceLoaded(
    () => document.querySelector('[data-pane=editor] .editor')?.shadowRoot?.querySelector('.cm-content') ?? null,
    (state) => isPaneVisible(state, 'editor') && (state.run?.recorded ?? null) === null,
  );
}

function focusOnceLoaded(find: () => HTMLElement | null, isExpected: (state: State) => boolean): void {
  requestAnimationFrame(() => {
    const element = find();
    if (element !== null) takeFocus(element);
    else if (isExpected(getState())) focusOnceLoaded(find, isExpected);
  });
}

export function closeEditor(): void {
  update((draft) => void (draft.isEditing = false));
  refreshFrame();
}

/** Lets one pane fill the workbench. Pass null to restore the layout. */
export function maximize(pane: PaneName | null): void {
  if (pane !== null) showPane(pane);
  update((draft) => {
    draft.maximized = pane;
    // In a small window, a card that the user opened would cover the pane.
    if (!draft.isBroad && draft.resultChoice?.open !== 0) draft.resultChoice = null;
  });
  refreshFrame();
}

export function showPopup(popup: Popup | null): void {
  update((draft) => void (draft.popup = popup));
}

export function togglePresentation(): void {
  update((draft) => void (draft.isProjecting = !draft.isProjecting));
  showPage('workbench');
}
