import { expect, test } from 'vitest';
import { findChromium } from './chromium.ts';
import { eventOf, play, workbench } from './workbench.ts';
import { suite } from '../support/suites.ts';

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);

  test('the workbench opens a scenario and plays it without errors', async () => {
    const page = await bench.openAt(100);
    await play(page);
    await expect.poll(() => eventOf(page)).toBeGreaterThan(100);
  });
});
