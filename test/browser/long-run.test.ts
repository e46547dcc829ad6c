// A long run in the page, with a million events in the soak. Only memory is asserted, because it doesn't depend on
// the machine's load. figures.measure.ts has the timings.

import { expect, test } from 'vitest';
import { EVENTS_TEXT } from '../../web/text/events.ts';
import { repeats } from '../support/sample.ts';
import { suite } from '../support/suites.ts';
import { findChromium } from './chromium.ts';
import { memoryOf, seekTimes } from './measuring.ts';
import { atEvent, saveScreenshot, workbench, showEvents } from './workbench.ts';

const EVENTS = repeats(1_000_000, 50_000);
const MIDDLE = 0.6 * EVENTS;

suite('browser', findChromium(), (chromium) => {
  const { openWindow } = workbench(chromium);

  test(
    `with ${EVENTS} events, any event is reachable and listed, and memory stays below 300 MB`,
    { tags: ['release'] },
    async () => {
      const page = await openWindow(`#s=basics/first-steps&seed=1&e=${EVENTS}`);
      await page.locator(`.page[data-event="${EVENTS}"]`).waitFor();
      await showEvents(page);
      expect(await seekTimes(page, 20, EVENTS)).toHaveLength(20);
      await showEvents(page, 'All events');
      await page.getByRole('slider', { name: 'Event', exact: true }).fill(String(MIDDLE));
      await atEvent(page, MIDDLE);
      await page.locator(`[aria-posinset="${MIDDLE}"] [aria-current]`).waitFor();
      expect(await page.locator('.event-line').count()).toBeLessThan(80);
      await saveScreenshot(page, 'time-million');

      // The scrollbar covers a few thousand rows at a time.
      await page.locator('.events-scroller').hover();
      await page.mouse.wheel(0, -1_000_000);
      await page.getByRole('button', { name: EVENTS_TEXT.earlier }).click();
      await page.locator(`[aria-posinset="${MIDDLE - 2001}"]`).waitFor();
      const memory = await memoryOf(page);
      expect(memory.worker + memory.page).toBeLessThan(300);
    },
  );
});
