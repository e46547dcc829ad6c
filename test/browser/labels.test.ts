// The picture's labels and cards in a real browser, whose fonts the geometry only estimates.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { everyNth } from '../support/sample.ts';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { findCollisions } from './collisions.ts';
import { dropText, runCommand, server, titled, workbench } from './workbench.ts';

const LAPTOP = { viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' } as const;

const LONG_NAMES = `name: Long names
ensemble:
  servers:
    - name: zookeeper-east-1
    - name: zookeeper-east-2
    - name: zookeeper-west-1
    - name: zookeeper-west-2
    - name: zookeeper-north
clients: [kafka-controller]
begin: /partition-state-of-payments exists on zookeeper-east-1
script:
  - until: all serving
  - until: kafka-controller is connected
  - kafka-controller: create /partition-state-of-payments '{"controller_epoch":1,"leader":1,"isr":[1,2,3]}'
  - wait: 1s
  - cut: zookeeper-north > zookeeper-east-2
  - kafka-controller: set /partition-state-of-payments '{"controller_epoch":1,"leader":2,"isr":[1,2,3]}'
  - kill: leader
  - wait: 30s
`;

async function takeStep(page: Page): Promise<void> {
  const clock = page.locator('.timeline-clock');
  const before = await clock.textContent();
  await page.keyboard.press('n');
  await expect.poll(() => clock.textContent()).not.toBe(before);
}

async function collectCollisions(page: Page, steps: number): Promise<string[]> {
  const found: string[] = [];
  for (let step = 1; step <= steps; step++) {
    await takeStep(page);
    found.push(...(await findCollisions(page)).map((collision) => `step ${step}: ${collision}`));
  }
  return found;
}

const STEP_COUNTS = [
  ['sync/sync-03-one-too-many', 26],
  ['basics/observer', 12],
] as const;

suite('browser', findChromium(), (chromium) => {
  const { open, openAt } = workbench(chromium);

  test.for(everyNth(STEP_COUNTS, 2, 1))(
    'no step of %s has covered text or a message off its link',
    { tags: ['release'] },
    async ([name, steps]) => {
      const page = await openAt(5, name, LAPTOP);
      await server(page, 's1').waitFor();
      expect(await collectCollisions(page, steps)).toEqual([]);
    },
  );

  test(
    'long names and JSON stay readable on five servers, and the picture names the znode',
    { tags: ['release'] },
    async () => {
      const page = await openAt(5, undefined, LAPTOP);
      await dropText(page, LONG_NAMES);
      await titled(page, 'Long names').waitFor();
      await page.locator('.scene').getByText('of-payments').first().waitFor();
      expect(await collectCollisions(page, 12)).toEqual([]);
    },
  );

  test('an empty znode leaves its room to the path', { tags: ['release'] }, async () => {
    const page = await openAt(5, 'services/lock', LAPTOP);
    await runCommand(page, '3s');
    await page
      .locator('.subject-znode', { hasText: /^\/lock\/b-0000000001\s*b’s session 1$/ })
      .first()
      .waitFor();
  });

  test('one parcel repairs an uncommitted value, and its menu reaches each packet', { tags: ['release'] }, async () => {
    const page = await open('#s=sync/old-leader-trunc', LAPTOP);
    await page.locator('.story-hint').waitFor();
    expect(await collectCollisions(page, 2)).toEqual([]);
    const parcel = page.locator('.scene-message');
    await expect
      .poll(() => parcel.allTextContents())
      .toEqual([expect.stringMatching(/TRUNC go back to 1\.3 red\s+then NEWLEADER/)]);

    expect(await server(page, 's3').locator('[data-look=uncommitted]').textContent()).toMatch(
      /(?:un|never )committed.*blue/,
    );
    expect(await accessibilityViolations(page, '.scene')).toEqual([]);

    await parcel.click();
    for (const name of [/^All 2 packets/, /^2\. NEWLEADER/]) await page.getByRole('menuitem', { name }).press('Enter');
    await page
      .getByRole('menu', { name: /^2\. NEWLEADER/ })
      .getByRole('menuitem', { name: /^Hold/ })
      .press('Enter');

    await page.getByRole('button', { name: /^Release: Held NEWLEADER/ }).waitFor();
  });

  test('the clock says that it’s computing while the simulation doesn’t answer', { tags: ['release'] }, async () => {
    const page = await open('#s=basics/live-ensemble', { viewport: LAPTOP.viewport });
    const clock = page.locator('.timeline-clock');
    await clock.getByText('Real time').waitFor();
    await page.evaluate(() => void (Worker.prototype.postMessage = () => undefined));
    await clock.getByText('Computing…').waitFor();
    await page.reload();
  });
});
