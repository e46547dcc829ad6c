// The Protocol pane, the broken rule in explanations, and the Zab page.

import { expect, test } from 'vitest';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { atEvent, titled, workbench, showProtocol } from './workbench.ts';

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);

  test('clicking a rule jumps to its next firing, and shows its conditions with their values', async () => {
    const page = await bench.openAt(661, 'bugs/zookeeper-4643');
    await showProtocol(page);
    await page.locator('.protocol [aria-current=true]', { hasText: 'chooseHistory' }).waitFor();
    expect(await accessibilityViolations(page, '.protocol')).toEqual([]);
    await page.getByRole('button', { name: /^adoptEpoch/ }).click();
    await page.locator('.protocol [aria-current=true]', { hasText: 'adoptEpoch' }).waitFor();
    await page.getByRole('button', { name: /^demote/ }).click();
    await page.getByText("demote doesn't fire again").waitFor();
  });

  test(
    "a bug's step has the broken condition, which links to the run and to the Zab page",
    { tags: ['release'] },
    async () => {
      const page = await bench.open('#bug=ZOOKEEPER-4643');
      const step = page.locator('.bug-card', { hasText: 'saves its epoch' });
      await step
        .locator('.broken-rule .firing-broken', { hasText: "the leader's history is already on its disk" })
        .waitFor();

      await page.getByRole('link', { name: /s1 breaks a rule of Zab/ }).click();
      await atEvent(page, 680);
      await showProtocol(page);
      await page.locator('.protocol .firing-broken', { hasText: 'ends at 1.3, and its own ends at 1.2' }).waitFor();
      await page.goBack();
      await page.getByRole('link', { name: 'See this condition on the Zab page' }).click();
      await page.getByRole('heading', { name: /Without “the leader's history is already on its disk”/ }).waitFor();
    },
  );

  test(
    'switching off a condition plays a run that pauses at the forbidden step, ends in harm, and links to the bug',
    { tags: ['release'] },
    async () => {
      const page = await bench.open('#zab', { reducedMotion: 'reduce' });
      await titled(page, 'Zab on one page').waitFor();
      const marks = (hasText: string): Promise<number> =>
        page.locator('.zab-condition', { hasText }).locator('.zab-has-run').count();
      await expect.poll(() => marks('a quorum has acked the proposal')).toBe(1);
      expect(await marks('someone proposed the epoch')).toBe(0);
      await page.locator('.zab-condition', { hasText: 'a quorum has acked the proposal' }).click();
      expect(page.url()).toMatch(/#zab=commit-3$/);
      await page.getByRole('button', { name: 'Ack before the fsync' }).click();
      await page.getByRole('button', { name: 'A commit can be lost' }).click();
      await page.getByRole('button', { name: 'Play', exact: true }).click();
      await page.getByText('The rules would have stopped here').waitFor();
      await page.locator('.zab-rule[aria-current=true]', { hasText: 'the proposal is on its disk' }).waitFor();
      await page.getByRole('button', { name: 'Play', exact: true }).click();
      await page.getByText('Durable commits: violated.').waitFor();
      await page.getByText('You predicted it.').waitFor();
      expect(await page.locator('.zab-messages path').count()).toBeGreaterThan(0);
      expect(await accessibilityViolations(page, '.zab-page')).toEqual([]);
      expect(await page.getByRole('link', { name: 'What if ZooKeeper did this?' }).getAttribute('href')).toBe(
        '#bug=ack-before-fsync',
      );

      await page.locator('.zab-condition', { hasText: 'someone proposed the epoch' }).click();
      await page.getByText('No failing run is known.').waitFor();
    },
  );
});
