/**
 * Keeps the keyboard focus from falling to the body, where a screen reader loses its place, and starts each new page at
 * its heading.
 */
import { takeFocus } from './focus.ts';

/** An ancestor of the focused element, and the index of the child that leads there. */
interface Place {
  readonly parent: HTMLElement;
  readonly index: number;
}

const CONTROLS = 'a, button, input, select, summary, textarea, [tabindex]';
/** A screen reader would read nothing there, or only a part of a sentence. */
const UNREADABLE = '[aria-hidden], :empty, [data-text]';

let last: { readonly element: Element; readonly places: readonly Place[] } | null = null;
let wantsHeading = false;
let isScheduled = false;

export function keepFocus(): void {
  document.addEventListener('focusin', ({ target }) => {
    if (target instanceof Element) last = { element: target, places: listPlaces(target) };
  });
  for (const type of ['keydown', 'pointerdown']) {
    document.addEventListener(type, () => void (wantsHeading = false), true);
  }
  new MutationObserver(schedule).observe(document.body, {
    subtree: true,
    childList: true,
    attributeFilter: ['disabled'],
  });
}

/** Focuses the page's heading as soon as it's there. The first page of a visit starts at the top, like any other site's. */
export function startAtHeading(): void {
  wantsHeading = last !== null;
  schedule();
}

function listPlaces(element: Element): Place[] {
  const parent = element.parentElement;
  return parent === null ? [] : [{ parent, index: [...parent.children].indexOf(element) }, ...listPlaces(parent)];
}

function isFocusLost(): boolean {
  if (last === null || (last.element.isConnected && !last.element.matches(':disabled'))) return false;
  return document.activeElement === document.body || document.activeElement === last.element;
}

/** Waits for two frames, because React Aria restores the focus one frame after a popup closes. */
function schedule(): void {
  if (isScheduled || !(wantsHeading || isFocusLost())) return;
  isScheduled = true;
  requestAnimationFrame(() => requestAnimationFrame(moveFocus));
}

function moveFocus(): void {
  isScheduled = false;
  // An embed mustn't take the focus from the page around it.
  if (!document.hasFocus()) return;

  // The new page may have placed the focus itself.
  if (document.querySelector('main')?.contains(document.activeElement) === true) wantsHeading = false;
  const target = wantsHeading ? document.querySelector('h1') : isFocusLost() ? findSuccessor() : null;
  if (target === null || !target.checkVisibility()) return;

  wantsHeading = false;
  if (!target.matches(CONTROLS)) makeFocusable(target);
  takeFocus(target, { preventScroll: true });
}

/**
 * Returns what has taken the lost element's place. That's a control only if it asks for it, because one more Enter
 * would press it.
 */
function findSuccessor(): HTMLElement | null {
  const place = last?.places.find(({ parent }) => parent.checkVisibility());
  if (place === undefined) return null;

  const { parent, index } = place;
  const start = parent.querySelector<HTMLElement>('[data-inherits-focus]') ?? parent.querySelector('h1');
  if (start !== null || parent.querySelector('main') !== null || parent.matches('main, #root')) return start;

  const neighbor = parent.children[index] ?? parent.lastElementChild;
  const isSafe =
    neighbor instanceof HTMLElement && !neighbor.matches(`${CONTROLS}, ${UNREADABLE}`) && neighbor.checkVisibility();
  return isSafe ? neighbor : parent;
}

function makeFocusable(element: HTMLElement): void {
  const restore = (): void => {
    // Switching to another window blurs it too.
    if (document.activeElement === element) return;
    element.removeAttribute('tabindex');
    element.removeAttribute('data-holds-focus');
    element.removeEventListener('blur', restore);
  };
  element.tabIndex = -1;
  element.setAttribute('data-holds-focus', '');
  element.addEventListener('blur', restore);
}
