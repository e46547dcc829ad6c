// The page for students who translate, zoom, or listen. The journeys do all three at once, with the keyboard.

import type { FrameLocator, Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { addressOf, type SitePage } from '../../web/store/route.ts';
import { GUIDE_TEXT } from '../../web/text/guide.ts';
import { suite } from '../support/suites.ts';
import { recordAnnouncements } from './announcements.ts';
import { findChromium } from './chromium.ts';
import { startTranslator, translatedTexts } from './translator.ts';
import {
  atEvent,
  eventOf,
  openPanel,
  server,
  showElection,
  showEvents,
  showLanes,
  skipStills,
  workbench,
} from './workbench.ts';

/** A laptop's window at 200% and at 400%. */
const DOUBLED = { viewport: { width: 683, height: 325 }, reducedMotion: 'reduce' } as const;
const QUADRUPLED = { viewport: { width: 320, height: 256 }, reducedMotion: 'reduce' } as const;

/**
 * An ID for each page, and something that it shows once it has loaded. A lab's trace has no address to open, so its own
 * test translates it.
 */
const TOUR: Readonly<Record<Exclude<SitePage, 'trace'>, readonly [id: string, selector: string]>> = {
  learn: ['one-week', '.course-part'],
  recap: ['', '.recap-argument'],
  zab: ['', '.zab-phases'],
  raft: ['2&run=1&ms=3500', '.raft-runs'],
  practice: ['winners&n=1', '.practice-figure'],
  labs: ['', '.handout'],
  experiments: ['', '.gallery-cards'],
  experiment: ['failover', '.experiment-settings'],
  bugs: ['', '.bugs-table'],
  bug: ['ZOOKEEPER-4643', '.bug-steps'],
  hunt: ['', '.hunt-form'],
  incident: ['', '.incident'],
  docs: ['tutorial', '.docs-code'],
};

const button = (within: Page | FrameLocator, name: string): Locator =>
  within.getByRole('button', { name, exact: true });
const heightOf = async (part: Locator): Promise<number> => (await part.boundingBox())!.height;
const styleOf = (part: Locator, property: string, pseudo: string | null = null): Promise<string> =>
  part
    .first()
    .evaluate((element, [name, of]) => getComputedStyle(element, of).getPropertyValue(name), [
      property,
      pseudo,
    ] as const);

async function stepForward(page: Page, steps: number): Promise<void> {
  for (let i = 0; i < steps; i++) {
    const before = await eventOf(page);
    await page.keyboard.press('n');
    await expect.poll(() => eventOf(page)).toBeGreaterThan(before);
  }
}

suite('browser', findChromium(), (chromium) => {
  const { open, openAt } = workbench(chromium);

  test('every page can be translated, fits 320 pixels, and starts at its heading', { tags: ['release'] }, async () => {
    const page = await open('#', QUADRUPLED);
    await startTranslator(page);
    await button(page, 'Kill the leader').press('Enter');
    await page.locator('.robot[data-name=s2] .robot-caption', { hasText: 'leader' }).waitFor();
    await page.locator('.front-go:focus').waitFor();

    for (const [name, [id, selector]] of Object.entries(TOUR)) {
      await page.evaluate((address) => void (location.hash = address), addressOf(name as SitePage, id));
      await page.locator(selector).first().waitFor();
      await page.locator('h1:focus font').first().waitFor();
      expect(await page.locator('main').evaluate((main) => main.scrollWidth - main.clientWidth), name).toBe(0);
    }
  });

  test(
    'a translated run steps through every pane and its slides, and keeps its names',
    { tags: ['release'] },
    async () => {
      const page = await open('#s=basics/one-write', { reducedMotion: 'reduce' });
      await server(page, 's1').waitFor();
      await startTranslator(page);
      await stepForward(page, 3);
      const texts = await translatedTexts(page);
      expect(texts).toContain('Leader');
      expect(texts.filter((text) => /^(alice|s1|\/\w+)$/.test(text))).toEqual([]);

      await showEvents(page);
      for (const name of ['Logs', 'Znodes', 'Inspect']) await openPanel(page, name);
      await showElection(page);
      await showLanes(page);

      const heard = await recordAnnouncements(page);
      await page.keyboard.press('f');
      const slide = page.locator('.present-words h1');
      await slide.waitFor();
      await stepForward(page, 1);
      await expect.poll(async () => (await heard(/./)).at(-1) === (await slide.textContent())).toBe(true);
    },
  );

  test(
    'a challenge starts at its heading, and its replies and goal are announced once',
    { tags: ['release'] },
    async () => {
      const page = await open('#s=lessons/who-brings-the-soup&step=8', DOUBLED);
      await startTranslator(page);
      await skipStills(page);
      await page.locator('.lesson-actions > button:last-child').press('Enter');
      await button(page, GUIDE_TEXT.next).press('Enter');
      await page.locator('.is-challenge h1:focus').waitFor();
      for (const part of ['h1', '.lesson-stage']) {
        expect((await page.locator(part).boundingBox())!.y, part).toBeLessThan(150);
      }

      await page.getByRole('list', { name: GUIDE_TEXT.goal }).waitFor();
      await button(page, GUIDE_TEXT.hint).press('Enter');
      await page.locator('.lesson-hint:focus').waitFor();

      const heard = await recordAnnouncements(page);
      const prompt = page.getByRole('textbox', { name: 'Command for alice' });
      await prompt.fill('ls /party/dishes');
      await prompt.press('Enter');
      await expect.poll(() => heard(/bread, pie/)).toHaveLength(1);
      await prompt.fill('set /party/dishes/pie/cook alice');
      await prompt.press('Enter');
      await expect.poll(() => heard(/^The cook of .* \(done\)$/)).toHaveLength(1);
      expect(await heard(/bread, pie/)).toHaveLength(1);
    },
  );

  test("the workbench announces a typed command's reply once", { tags: ['release'] }, async () => {
    const page = await openAt(900, 'basics/live-ensemble', { reducedMotion: 'reduce' });
    const heard = await recordAnnouncements(page);
    const prompt = page.getByRole('textbox', { name: 'Command for alice' });
    await prompt.fill('ls /zookeeper');
    await prompt.press('Enter');
    await expect.poll(() => heard(/quota/)).not.toEqual([]);
    await button(page, 'Play').waitFor();
    await prompt.fill('ruok');
    await prompt.press('Enter');
    await expect.poll(() => heard(/imok|ruok/)).not.toEqual([]);
    expect(await heard(/quota/)).toHaveLength(1);
  });

  test(
    'a lab announces its score and first mistake but no counts, and its editor shows the way out',
    { tags: ['release'] },
    async () => {
      const page = await open('#labs=vote', QUADRUPLED);
      await startTranslator(page);
      await page.getByRole('textbox', { name: 'Your program' }).focus();
      expect(await heightOf(page.locator('.editor'))).toBeGreaterThan(150);
      expect(await styleOf(page.locator('.cm-focused'), 'content', '::after')).toContain('Esc');
      for (const key of ['ControlOrMeta+a', 'Escape', 'Shift+Tab']) await page.keyboard.press(key);
      await page.locator('button:focus', { hasText: 'Grade' }).waitFor();

      const heard = await recordAnnouncements(page);
      await button(page, 'Grade').press('Enter');
      await expect.poll(() => heard(/^\d+ of 100 points\. Fix this first: .+/)).toHaveLength(1);
      expect(await heard(/./)).toHaveLength(2);
    },
  );

  test('a service on Learn announces its steps', { tags: ['release'] }, async () => {
    const page = await open('#lessons=naming', DOUBLED);
    const demo = page.frameLocator('.course-opening iframe');
    await demo
      .getByRole('paragraph')
      .getByText(/creates the ephemeral znode/)
      .waitFor();

    expect(await heightOf(demo.owner())).toBeLessThan(DOUBLED.viewport.height);
    await startTranslator(page.frames()[1]!);
    await button(demo, 'Next').press('Enter');
    await demo
      .getByRole('status')
      .getByText(/caller lists and watches/)
      .waitFor();
  });

  test('a zoomed failover has room for the picture and Story, with Next in view', { tags: ['release'] }, async () => {
    const page = await openAt(900, 'basics/live-ensemble', DOUBLED);
    await startTranslator(page);
    await button(page, 'Kill the leader').press('Enter');
    await server(page, 's3', 'Down').waitFor();
    await stepForward(page, 2);
    await page.locator('main :focus').waitFor();

    for (const { viewport } of [DOUBLED, QUADRUPLED]) {
      await page.setViewportSize(viewport);
      await openPanel(page, 'Story');
      await expect.poll(() => heightOf(page.locator('.story-list'))).toBeGreaterThan(180);
      await openPanel(page, 'Ensemble');
      await expect.poll(() => heightOf(page.locator('.live-scene'))).toBeGreaterThan(200);
      const next = (await button(page, 'Next step').boundingBox())!;
      expect(next.y + next.height).toBeLessThanOrEqual(viewport.height);
    }
  });

  test(
    'one switch turns off the single-key shortcuts, and stays off after a reload',
    { tags: ['release'] },
    async () => {
      const page = await openAt(650);
      await page.keyboard.press('?');
      await page.getByRole('switch', { name: 'Single-key shortcuts' }).press(' ');
      await page.reload();
      await atEvent(page, 650);
      for (const key of ['n', 'f', '?', ' ', 'ArrowLeft']) await page.keyboard.press(key);
      await atEvent(page, 649);
      expect(await page.locator('.present, [role=dialog]').count()).toBe(0);
      await page.keyboard.press('Control+k');
      await page.getByRole('dialog').waitFor();
    },
  );

  test('forced colors keep the states of records, switches, tabs, and menus', { tags: ['release'] }, async () => {
    const page = await openAt(650);
    await page.emulateMedia({ forcedColors: 'active' });
    expect(await styleOf(page.locator('.log-legend .record[data-fill=applied]'), 'border-bottom-width')).toBe('3px');
    expect(await styleOf(page.locator('.ui-switch-track'), 'border-top-width', '::after')).toBe('5px');
    expect(await styleOf(page.getByRole('tab', { selected: true }), 'text-decoration-line')).toBe('underline');
    await button(page, 'Theme').press('Enter');
    expect(await styleOf(page.locator('[role=menuitem][data-focused]'), 'outline-style')).toBe('solid');
  });
});
