// Imitates a browser's page translation. It keeps the words, so that tests can still find them.

import type { Frame, Page } from 'playwright-core';

/**
 * From now on, each text that's offered for translation leaves the page as soon as it appears, and a `font` element
 * takes its place.
 */
export function startTranslator(page: Page | Frame): Promise<void> {
  return page.evaluate(() => {
    const translate = (node: Node): void => {
      if (node instanceof Element && !node.matches('font, script, noscript, textarea, select, svg')) {
        node.childNodes.forEach(translate);
      }
      if (!(node instanceof Text) || node.data.trim() === '' || node.parentElement?.translate !== true) return;

      // React holds on to some nodes. It would update one of those unseen, and throw if it removed one.
      if (Object.keys(node).some((key) => key.startsWith('__reactFiber'))) {
        console.error(`"${node.data}" would go stale`);
      }
      node.replaceWith(Object.assign(document.createElement('font'), { textContent: node.data }));
    };

    translate(document.body);
    new MutationObserver(() => translate(document.body)).observe(document.body, {
      subtree: true,
      childList: true,
      characterData: true,
    });
  });
}

export const translatedTexts = (page: Page): Promise<string[]> => page.locator('font').allTextContents();
