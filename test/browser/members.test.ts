// Replaces three of five servers by clicks while clients write and a server crashes. No write may be lost.

import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { suite } from '../support/suites.ts';
import { NOTHING } from '../web/moment.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { chooseAction } from './ensemble.ts';
import { cursorOf, dropText, glimpse, node, saveScreenshot, workbench } from './workbench.ts';

const WRITES = 600;
const LOADED = `name: Under load
ensemble: { servers: 5, reconfigEnabled: true, skipACL: true }
clients:
  - { name: operator, servers: 's1, s2', timeout: 40s }
  - { name: alice, servers: 's2, s1', timeout: 40s }
script:
  - until: all serving
  - until: alice is connected
  - until: operator is connected
  - alice: create /n 0
${Array.from({ length: WRITES }, (_, i) => `  - alice: set /n ${i + 1}\n    expect: [ok, CONNECTIONLOSS]\n  - wait: 20ms\n`).join('')}
expect:
  - /n = ${WRITES} on all
  - same tree on all
  - holds: [I-CFG, I-LOSS]
`;

/**
 * Adds a new server as a voter in place of an old one, which is removed. `meanwhile` runs between the request and its
 * effect.
 */
async function replace(
  page: Page,
  joiner: string,
  leaver: string,
  meanwhile: () => Promise<void> = async () => {},
): Promise<void> {
  await page.getByRole('button', { name: /^\d servers$/ }).click();
  await page.getByRole('button', { name: 'Add a non-member' }).click();
  await page.keyboard.press('Escape');
  await node(page, new RegExp(`^${joiner} Follower, .*not a member`)).waitFor();
  await node(page, new RegExp(`^${joiner} `)).press('Shift+Enter');
  await node(page, new RegExp(`^${leaver} `)).press('Shift+Enter');
  await page.getByRole('button', { name: `Replace ${leaver} with ${joiner}` }).click();
  await meanwhile();
  await node(page, new RegExp(`^${leaver} .*not a member`)).waitFor();
  await chooseAction(page, leaver, /^Membership/, /^Destroy/);
  await node(page, new RegExp(`^${leaver} `)).waitFor({ state: 'detached' });
}

suite('browser', findChromium(), (chromium) => {
  const { open, openAt } = workbench(chromium);

  test('the size menu counts a destroyed voter as failed', { tags: ['release'] }, async () => {
    const page = await openAt(740, 'basics/live-ensemble');
    await chooseAction(page, 's1', /^Membership/, /^Destroy/);
    await node(page, /^s1 /).waitFor({ state: 'detached' });
    await page.getByRole('button', { name: /^\d servers$/ }).click();

    expect(await page.getByText(/^The quorum is/).textContent()).toMatch(/^The quorum is 2, so no server can fail\./);
    expect(
      await page.getByRole('radiogroup', { name: 'Voters' }).getByRole('radio', { checked: true }).textContent(),
    ).toBe('3');
  });

  test(
    'three of five servers are replaced under load, with a crash on the way, and the saved file is the same run',
    { tags: ['release'] },
    async () => {
      const page = await openAt(1);
      await dropText(page, LOADED);
      await page.getByText('Under load').first().waitFor();
      for (let slower = 0; slower < 4; slower++) await page.keyboard.press('[');
      await node(page, /^alice (connected|1 pending)/).waitFor();
      await replace(page, 's6', 's3');
      await replace(page, 's7', 's4', () => chooseAction(page, 's6', /^Kill/));
      await chooseAction(page, 's6', /^Start/);
      await node(page, /^s6 Follower(?!.*(discovery|syncing))/).waitFor();

      // The leader is replaced last.
      await replace(page, 's8', 's5');
      const members = node(page, /^s\d (?:Leader|Follower)(?!.*not a member)/);
      await expect.poll(() => members.count()).toBe(5);
      await saveScreenshot(page, 'members-replaced');
      await page.getByRole('button', { name: 'Pause', exact: true }).click();
      await page.getByRole('button', { name: 'Edit scenario' }).click();
      const { event, hash } = await cursorOf(page);
      const [saved] = await Promise.all([
        page.waitForEvent('download'),
        page.getByRole('button', { name: 'Save', exact: true }).click(),
      ]);

      const text = readFileSync(await saved.path(), 'utf8');
      expect(frameAt(openSession({ text, file: 'saved', event }), NOTHING).cursor.hash).toBe(hash);
      const { expectations, properties } = runToEnd(openRun(parseScenario(text, 'saved')));
      expect(expectations.filter(({ ok }) => !ok)).toEqual([]);
      expect(properties.filter(({ status }) => status === 'violated')).toEqual([]);
    },
  );

  test(
    'when reconfig is disabled, adding and removing a server still work at the first click',
    { tags: ['release'] },
    async () => {
      const page = await open('#s=basics/live-ensemble');
      await node(page, /^s3 Leader/).waitFor();
      await page.getByRole('button', { name: '3 servers' }).click();
      await page.getByRole('button', { name: 'Add a server live' }).click();
      await page.locator('.notice', { hasText: 'reconfigEnabled' }).waitFor();
      expect(await page.getByRole('button', { name: 'Add a server live' }).count()).toBe(0);
      const [violations] = await Promise.all([
        accessibilityViolations(page, '.notices'),
        glimpse(page, '.story-list', 'so a quorum is 3 of 4'),
      ]);

      expect(violations).toEqual([]);
      await node(page, /^s4 Follower(?!.*not a member)/).waitFor();
      await chooseAction(page, 's1', /^Membership/, /^Remove/);
      await node(page, /^s1 .*not a member/).waitFor();
    },
  );
});
