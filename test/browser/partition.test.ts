// The demonstration of a partition on a laptop's screen, and the stage's text under random faults.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { drawBelow, makeKey, streamOf } from '../../src/base/random.ts';
import { sampleWhere, SEED } from '../support/sample.ts';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import {
  latestResult,
  openCard,
  dropText,
  glimpse,
  region,
  runCommand,
  saveScreenshot,
  server,
  titled,
  workbench,
} from './workbench.ts';

const LAPTOP = { viewport: { width: 1366, height: 650 } };
const SIZES = Array.from({ length: 13 }, (_, i) => i + 3);

function randomScenario(servers: number): string {
  let draws = 0;
  const below = (n: number): number => drawBelow(makeKey(`${servers} ${SEED}`), streamOf('stage'), draws++, n);
  const names = Array.from({ length: servers }, (_, i) => `s${i + 1}`);
  const sideCount = 2 + Number(below(3) === 0);
  const sides = Array.from({ length: sideCount }, (): string[] => []);
  for (const name of [...names, 'alice', 'bob']) sides[below(sideCount)]!.push(name);
  const fault = (): object => {
    const i = below(servers);
    const [one, other] = [names[i], names[(i + 1) % servers]];
    const faults = [
      { disk: { server: one, slow: 10 } },
      { dns: { server: one, resolves: false } },
      { clock: { server: one, speed: '90%' } },
      { pause: one },
      { kill: one },
      { cut: `${one} <> ${other}` },
      { link: { from: one, to: other, loss: '10%' } },
    ];
    return faults[below(faults.length)]!;
  };

  const partition = sides.filter((side) => side.length > 0);
  const script = [{ wait: '2s' }, fault(), fault(), fault(), { wait: '3s' }, { partition }, { wait: '60s' }];
  return JSON.stringify({ name: `Random ${servers}`, ensemble: { servers }, clients: ['alice', 'bob'], script });
}

/** Lists the stage's texts that overlap another, stick out of the stage, or are cut short. */
function listTextFlaws(page: Page): Promise<string[]> {
  return page.locator('.scene-frame').evaluate((frame) => {
    const walker = document.createTreeWalker(frame, NodeFilter.SHOW_TEXT);
    const stage = frame.getBoundingClientRect();
    const seen: { text: string; box: DOMRect }[] = [];
    const flaws: string[] = [];
    while (walker.nextNode() !== null) {
      const [range, parent, text] = [
        new Range(),
        walker.currentNode.parentElement!,
        walker.currentNode.textContent!.trim(),
      ];

      range.selectNode(walker.currentNode);
      const box = range.getBoundingClientRect();
      if (text === '' || box.width === 0 || parent.closest('.hidden') !== null) continue;

      const limit = parent.closest('.scene-name, .scene-card, .scene-side')?.getBoundingClientRect() ?? stage;
      if (
        box.left < limit.left - 1 ||
        box.right > limit.right + 1 ||
        box.top < stage.top - 1 ||
        box.bottom > stage.bottom + 1
      ) {
        flaws.push(`"${text}" is clipped`);
      }

      for (const {
        text: other,
        box: { left, right, top, bottom },
      } of seen) {
        if (
          Math.min(right, box.right) - Math.max(left, box.left) > 1 &&
          Math.min(bottom, box.bottom) - Math.max(top, box.top) > 3
        ) {
          flaws.push(`"${text}" overlaps "${other}"`);
        }
      }

      seen.push({ text, box });
    }

    return flaws;
  });
}

suite('browser', findChromium(), (chromium) => {
  const { open, openAt } = workbench(chromium);

  test(
    'five servers are split, elect a leader, and heal, all without opening a tab',
    { tags: ['release'] },
    async () => {
      const page = await open('#s=basics/live-ensemble', LAPTOP);
      await server(page, 's3').waitFor();
      await runCommand(page, '5 servers');
      await page.getByRole('button', { name: 'Split the network' }).click();
      await page.locator('.scene').getByText('No quorum 2 of 5').waitFor();
      await region(page, 'Znodes').getByRole('tree').waitFor();
      expect(await page.locator('.log-who b').allTextContents()).toEqual(['s1', 's3', 's4', 's2', 's5']);
      const side = region(page, 'Side pane');
      await side.getByRole('button', { name: 'Demonstrations' }).waitFor();
      await side.getByRole('treeitem', { name: /^Election/ }).waitFor();
      await glimpse(page, '.scene-message', 'epoch 2');
      await side.getByRole('treeitem', { name: /^Sync/ }).waitFor();
      await latestResult(page).waitFor();
      expect(await accessibilityViolations(page)).toEqual([]);
      await page.getByRole('button', { name: 'Heal the partition' }).press('Enter');
      await glimpse(page, '.scene-message', 'SNAP');
      for (const name of ['s2', 's5']) {
        await side
          .getByRole('button', { name: `${name} discards 1.` })
          .first()
          .waitFor();
      }

      await region(page, 'Logs')
        .getByText(/\d+ discarded/)
        .waitFor();

      await side.locator('.story-open[data-lasting]').waitFor();
      const card = await openCard(page);
      await card.getByText(/you healed the network/i).waitFor();
      await saveScreenshot(page, 'partition-healed');
    },
  );

  test('no text overlaps or is clipped, from 3 to 15 servers under random faults', { tags: ['release'] }, async () => {
    const page = await openAt(5, undefined, { ...LAPTOP, reducedMotion: 'reduce' });
    const flaws: string[] = [];
    for (const servers of sampleWhere(SIZES, (size) => size === 7 || size === 11)) {
      await dropText(page, randomScenario(servers));
      await titled(page, `Random ${servers}`).waitFor();
      for (const second of [4, 10, 18]) {
        await runCommand(page, `${second}s`);
        await page.locator('.timeline-time', { hasText: new RegExp(`^${second}\\.`) }).waitFor();
        const found = await listTextFlaws(page);
        if (servers <= 7 && (await page.locator('.scene-epoch:visible').count()) < servers) {
          found.push('an epoch is hidden');
        }

        if (found.length > 0 || second === 10) await saveScreenshot(page, `stage-${servers}-${second}`);
        flaws.push(...found.map((flaw) => `${servers} servers at ${second} s: ${flaw}`));
      }
    }
    expect(flaws).toEqual([]);
  });
});
