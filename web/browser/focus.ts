/**
 * Decides whether a key press belongs to the focused control or to the page. A control gets its keys only if the user
 * reached it by keyboard. After a click, or when the page has restored the focus, Space plays the run.
 */

let lastInput: 'key' | 'pointer' = 'key';
let leftoverFocus: Element | null = null;

export function hasLeftoverFocus(control: EventTarget): boolean {
  return control === leftoverFocus;
}

/** Text fields, menus, and dialogs need every key. */
const CAPTURES_ALL_KEYS =
  'input:not([type=range], [type=checkbox], [type=radio]), textarea, [contenteditable=true], [role=menu], [role=dialog]';

/**
 * Whether the focused element needs the key. A slider needs the arrow keys and a button needs Space, but only if they
 * were reached by keyboard.
 */
export function isKeyHandledByFocus({ target, key }: KeyboardEvent): boolean {
  if (!(target instanceof HTMLElement)) return false;
  if (target.closest(CAPTURES_ALL_KEYS) !== null) return true;
  if (hasLeftoverFocus(target)) return false;

  if (target.matches('[type=range], [role=radio], [role=tab], [role=separator]') && key.startsWith('Arrow')) {
    return true;
  }

  return (
    target instanceof HTMLSelectElement ||
    (key === ' ' && target.closest('button, summary, a, input, [role=treeitem]') !== null)
  );
}

/** Restores the focus to the control with this id. */
export function returnFocus(id: string): void {
  const control = document.getElementById(id);
  control?.focus();
  leftoverFocus = control;
}

const TEXT_INPUTS = 'input:not([type=range], [type=checkbox]), textarea, select, [contenteditable=true]';
const POPUPS = '[role=menu], [role=dialog]';

/** Focuses an element that has just loaded, unless the user is typing elsewhere or has opened a menu or dialog. */
export function takeFocus(element: HTMLElement, options?: FocusOptions): void {
  const busy = document.activeElement;
  const opened = busy?.closest(POPUPS) ?? null;
  if (busy?.matches(TEXT_INPUTS) !== true && (opened === null || opened.contains(element))) element.focus(options);
}

export function watchFocus(): () => void {
  const watch = new AbortController();
  const options = { capture: true, signal: watch.signal };
  const onPointer = (): void => {
    lastInput = 'pointer';
    leftoverFocus = null;
  };

  const onKey = (): void => {
    // A select element keeps the keyboard after a click, so that keys can still choose from its list.
    if (lastInput === 'pointer' && !(document.activeElement instanceof HTMLSelectElement)) {
      leftoverFocus = document.activeElement;
    }
    lastInput = 'key';
  };

  const onChange = ({ target }: Event): void => {
    if (lastInput === 'pointer' && target instanceof Element) leftoverFocus = target;
  };
  const onFocus = (): void => {
    if (lastInput === 'key') leftoverFocus = null;
  };
  document.addEventListener('pointerdown', onPointer, options);
  document.addEventListener('keydown', onKey, options);
  document.addEventListener('change', onChange, options);
  document.addEventListener('focusin', onFocus, options);
  return () => watch.abort();
}
