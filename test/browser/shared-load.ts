// Lets checks that only read the page share one load of it.

import type { Page } from 'playwright-core';

const TOUCHED = 'zablabTouched';
const INPUT_EVENTS = ['pointermove', 'pointerdown', 'click', 'wheel', 'keydown', 'input', 'drop'];

/** Starts to note any input, because it can change what outlasts a run, such as the open panes. */
export async function watchInput(page: Page): Promise<void> {
  await page.evaluate(
    ([flag, events]) => {
      Reflect.set(window, flag, false);
      for (const event of events) addEventListener(event, () => Reflect.set(window, flag, true), { capture: true });
    },
    [TOUCHED, INPUT_EVENTS] as const,
  );
}

/** Whether this is still the load that `watchInput` saw, and it has had no input and stored nothing. */
export async function isUntouched(page: Page | null): Promise<boolean> {
  if (page === null || page.isClosed()) return false;
  return page.evaluate(
    (flag) => Reflect.get(window, flag) === false && localStorage.length + sessionStorage.length === 0,
    TOUCHED,
  );
}

/**
 * Opens another link in the loaded page. Resolves once its run has replaced the old one, which may have been at the
 * same event.
 */
export async function changeFragment(page: Page, fragment: string): Promise<void> {
  const opening = await page.evaluateHandle((link) => {
    const seen = { hasBegun: false };
    const observer = new MutationObserver(() => {
      seen.hasBegun = true;
      observer.disconnect();
    });

    observer.observe(document.querySelector('.page')!, { attributeFilter: ['data-phase'] });
    location.replace(link);
    return seen;
  }, fragment);

  await page.waitForFunction(
    (seen) => seen.hasBegun && document.querySelector('.page[data-phase=ready]') !== null,
    opening,
  );
}
