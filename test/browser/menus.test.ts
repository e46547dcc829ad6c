// A server's menu must stay usable while the scene behind it moves.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { suite } from '../support/suites.ts';
import { findChromium } from './chromium.ts';
import { server, workbench } from './workbench.ts';

const afterTwoFrames = (page: Page): Promise<unknown> =>
  page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));

suite('browser', findChromium(), (chromium) => {
  const { openAt } = workbench(chromium);

  test('a menu that Enter opens during a transition takes keys at once, and keeps its submenu when the transition ends', async () => {
    const page = await openAt(1);
    const fading = await page.evaluateHandle(() => {
      const element = document.body.appendChild(document.createElement('div'));
      element.getBoundingClientRect();
      Object.assign(element.style, { transition: 'opacity 1000s', opacity: '0' });
      return element;
    });

    await server(page, 's1').press('Enter');
    await page.locator('[role=menu]:focus').waitFor();
    await page.keyboard.press('Escape');
    await server(page, 's1').and(page.locator(':focus')).press('Enter');
    await page.getByRole('menuitem', { name: /^Membership/ }).click();
    await fading.evaluate((element) => element.getAnimations().forEach((animation) => animation.finish()));
    await afterTwoFrames(page);
    expect(await page.getByRole('menuitem', { name: /^Destroy/ }).count()).toBe(1);
  });

  test('a menu stays under the pointer when its card moves and shrinks', async () => {
    const page = await openAt(1);
    await server(page, 's1').click();
    const membership = page.getByRole('menuitem', { name: /^Membership/ });
    await membership.click();
    const place = await membership.boundingBox();
    await server(page, 's1').evaluate((card) => void Object.assign(card.style, { margin: '30px', height: '40px' }));
    await afterTwoFrames(page);
    expect(await membership.boundingBox()).toEqual(place);
    expect(await page.getByRole('menuitem', { name: /^Destroy/ }).count()).toBe(1);
  });
});
