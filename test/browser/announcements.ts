// Records what a screen reader would announce: the text that's added to live regions.

import type { Page } from 'playwright-core';

/** Returns a function that lists the announcements so far that match a pattern. */
export async function recordAnnouncements(page: Page): Promise<(pattern: RegExp) => Promise<string[]>> {
  const record = await page.evaluateHandle(() => {
    const said: string[] = [];
    const onChange = ({ type, target, addedNodes }: MutationRecord): void => {
      const region = (target instanceof Element ? target : target.parentElement)?.closest(
        'output, [aria-live], [role=alert]',
      );
      if (region === null || region === undefined || region.ariaLive === 'off') return;

      // The translator only repeats a text, in a `font`.
      const nodes = type === 'characterData' ? [target] : [...addedNodes].filter(({ nodeName }) => nodeName !== 'FONT');
      said.push(...nodes.map(({ textContent }) => textContent ?? ''));
    };
    new MutationObserver((changes) => changes.forEach(onChange)).observe(document, {
      subtree: true,
      childList: true,
      characterData: true,
    });
    return said;
  });
  return async (pattern) => (await record.jsonValue()).filter((text) => pattern.test(text));
}
