// Finds what can't be read in the picture of the ensemble, as the browser has drawn it.

import type { Page } from 'playwright-core';

export async function findCollisions(page: Page): Promise<string[]> {
  const scene = page.locator('.scene');
  return [...(await scene.evaluate(findUnreadableTexts)), ...(await scene.evaluate(findStrayMessages))];
}

/** Texts that lie under something opaque, or that stick out of their card or label. */
function findUnreadableTexts(scene: Element): string[] {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync('* { pointer-events: auto !important }');
  document.adoptedStyleSheets.push(sheet);
  const isOpaque = (element: Element): boolean =>
    element.checkVisibility({ opacityProperty: true }) &&
    Number(getComputedStyle(element).backgroundColor.match(/[\d.]+/g)?.[3] ?? 1) > 0.7;

  const found = new Set<string>();
  const walker = document.createTreeWalker(scene, NodeFilter.SHOW_TEXT);
  while (walker.nextNode() !== null) {
    const [range, owner, text] = [
      new Range(),
      walker.currentNode.parentElement!,
      walker.currentNode.textContent!.trim(),
    ];

    range.selectNode(walker.currentNode);
    const box = range.getBoundingClientRect();
    if (text === '' || box.width === 0 || owner.closest('.hidden, .client-news') !== null) continue;

    const frame =
      owner.closest(
        '.subject-znode, .scene-name, .scene-card, .scene-message, .scene-sign, .scene-key, .scene-tally',
      ) ?? scene;

    const limit = frame.getBoundingClientRect();
    if (box.left < limit.left - 1 || box.right > limit.right + 1) found.add(`"${text}" sticks out`);

    for (let x = box.left + 2; x < box.right; x += 8) {
      const layers = document.elementsFromPoint(x, box.top + box.height / 2);
      const above = layers.slice(
        0,
        layers.findIndex((layer) => layer.contains(owner)),
      );
      const cover = above.find((layer) => scene.contains(layer) && isOpaque(layer));
      if (cover !== undefined) found.add(`"${text}" is covered by "${cover.textContent}"`);
    }
  }

  document.adoptedStyleSheets.pop();
  return [...found];
}

/** Messages whose centers aren't on the link between their sender and receiver. */
function findStrayMessages(scene: Element): string[] {
  const links = [...scene.querySelectorAll<SVGPathElement>('.scene-hit')];
  const stray = [...scene.querySelectorAll<HTMLElement>('.scene-message:not(.is-plain)')].filter((message) => {
    const ends = /(\S+) → (\S+)$/.exec(message.title)!.slice(1);
    const own = links.find((link) => ends.every((name) => link.textContent.split(/[ :]/).includes(name)));
    const { x, y, width, height } = message.getBoundingClientRect();
    return (
      own?.isPointInStroke(
        new DOMPoint(x + width / 2, y + height / 2).matrixTransform(own.getScreenCTM()!.inverse()),
      ) !== true
    );
  });
  return stray.map(({ title }) => `"${title}" is off its link`);
}

/** Returns the texts that are wider than their boxes. */
export const listCut = (page: Page, selector: string): Promise<string[]> =>
  page
    .locator(selector)
    .evaluateAll((all) => all.flatMap((each) => (each.scrollWidth > each.clientWidth ? each.textContent : [])));
