/** Keyboard shortcuts of the page. Keys that the focused element needs are left to it. */
import { isShortcutOff } from '../store/single-keys.ts';
import { hasLeftoverFocus, isKeyHandledByFocus, returnFocus, watchFocus } from '../browser/focus.ts';
import { maximize, showPane, showPage, showPopup, showPrompt, togglePresentation } from '../run/navigate.ts';
import { step } from '../run/controller.ts';
import { stepNarration } from '../run/next-step.ts';
import { stepSlide } from '../run/slides.ts';
import { copyLink } from '../run/copy-link.ts';
import { changeSpeed, togglePlay } from '../run/play.ts';
import { redo, undo } from '../run/branches.ts';
import { setSelection } from '../run/select.ts';
import { EMBEDDED } from '../store/embed.ts';
import { hasRunBar, isPaneVisible, paneExists } from '../store/visible-panes.ts';
import { showsRun } from '../store/route.ts';
import { getState, update } from '../store/store.ts';
import { showWholeRun, zoomTimeline } from '../panes/timeline/zoom.ts';

/** Controls that keep the focus after a click but don't need key presses, so shortcuts can take them. */
const CLICK_FOCUSED_CONTROLS = 'button, [role=tab], [role=separator], input';

export function listenToKeys(): () => void {
  const listening = new AbortController();
  const { signal } = listening;
  const unwatch = watchFocus();
  document.addEventListener('keydown', onKeyDownCapture, { signal, capture: true });
  document.addEventListener('keydown', onKeyDown, { signal });
  document.addEventListener('keyup', onKeyUp, { signal });
  return () => {
    unwatch();
    listening.abort();
  };
}

/** Handles the keys that a control would otherwise swallow: Ctrl+K anywhere, and Space after a click on a button. */
function onKeyDownCapture(event: KeyboardEvent): void {
  const { target, key } = event;
  if (
    (event.ctrlKey || event.metaKey) &&
    !event.altKey &&
    !event.shiftKey &&
    key.toLowerCase() === 'k' &&
    EMBEDDED === null
  ) {
    event.preventDefault();
    showPopup(getState().popup === 'palette' ? null : 'palette');
  } else if (
    key !== 'Escape' &&
    target instanceof HTMLElement &&
    hasLeftoverFocus(target) &&
    target.matches(CLICK_FOCUSED_CONTROLS)
  ) {
    onKeyDown(event);
  } else return;
  if (event.defaultPrevented) event.stopPropagation();
}

function onKeyDown(event: KeyboardEvent): void {
  if (event.defaultPrevented || event.altKey || isShortcutOff(event)) return;
  if (event.key === 'Escape') {
    closeTopmost();
    return;
  }

  if (isKeyHandledByFocus(event)) return;
  const state = getState();
  if (event.key === '?') showPopup('help');
  // Other pages hide the run, so keys must not change it.
  else if (!showsRun(state.route.page)) return;
  else if (event.ctrlKey || event.metaKey) {
    if (event.key.toLowerCase() !== 'z') return;
    if (event.shiftKey) redo();
    else undo();
  } else if (!handleRunKey(event.key, event.shiftKey) && !(hasRunBar(state) && open(event.key))) return;

  event.preventDefault();
}

/** Firefox clicks a button when Space is released, even if the key press was handled here. */
function onKeyUp(event: KeyboardEvent): void {
  if (event.key === ' ' && !isShortcutOff(event) && !isKeyHandledByFocus(event)) event.preventDefault();
}

/** Closes the topmost of these: a popup, the presentation, the comparison, or a maximized pane. */
function closeTopmost(): void {
  const { isProjecting, popup, route } = getState();
  if (popup !== null) showPopup(null);
  else if (isProjecting) togglePresentation();
  else if (route.page === 'compare') showPage('workbench');
  else maximize(null);
}

function handleRunKey(key: string, isShifted: boolean): boolean {
  const { selectedServer, stage, isProjecting } = getState();
  switch (key) {
    case ' ':
      togglePlay();
      return true;
    case 'ArrowRight':
    case 'ArrowLeft':
      // A presentation steps between the important events only, because the others show the audience nothing.
      if (isProjecting && !isShifted) return handlePresenterKey(key === 'ArrowRight' ? 1 : -1);
      step(key === 'ArrowRight' ? 1 : -1, isShifted ? selectedServer : -1);
      return true;
    case 'n':
    case 'p':
      stepNarration(key === 'n' ? 1 : -1);
      return true;
    case '[':
    case ']':
      changeSpeed(key === ']' ? 1 : -1);
      return true;
    case '+':
    case '=':
    case '-':
      zoomTimeline(key === '-' ? 0.5 : 2);
      return true;
    case '0':
      showWholeRun();
      return true;
    case 'g':
      void copyLink();
      return true;
    case 'f':
      togglePresentation();
      return true;
    case 'PageDown':
    case 'PageUp':
      return handlePresenterKey(key === 'PageDown' ? 1 : -1);
    default: {
      const server = /^[1-9]$/.test(key) ? stage.servers[Number(key) - 1] : undefined;
      if (server === undefined) return false;

      setSelection({ kind: 'server', node: server.node });
      returnFocus(`node-${server.node}`);
      return true;
    }
  }
}

/** Keys that open a part of the workbench. */
function open(key: string): boolean {
  switch (key) {
    case '.':
      showPopup('until');
      return true;
    case 'b':
      showPopup('branches');
      return true;
    case 'o':
      showPopup('library');
      return true;
    case 'c':
      showPage('compare');
      return true;
    case 'w':
      toggleCauses();
      return true;
    case 'k':
      showPrompt();
      return true;
    default:
      return false;
  }
}

/** Shows or hides the causes of the event in the space-time diagram. */
function toggleCauses(): void {
  const state = getState();
  const pane = paneExists(state, 'messages') ? 'messages' : 'whole-run';
  const isShown = isPaneVisible(state, pane) && state.spaceTime.showsAll && state.spaceTime.showsCauses;
  update((draft) => void Object.assign(draft.spaceTime, { showsCauses: !isShown, showsAll: true }));
  if (!isShown) showPane(pane);
}

/**
 * Handles the two keys of a presenter's remote control. They move through a lesson, or through a presentation.
 * Elsewhere they scroll the page.
 */
function handlePresenterKey(direction: 1 | -1): boolean {
  const { lessonProgress, isProjecting } = getState();
  if (lessonProgress === null && !isProjecting) return false;
  stepSlide(direction);
  return true;
}
