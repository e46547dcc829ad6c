import { expect, test } from 'vitest';
import { suite } from '../support/suites.ts';
import { findChromium } from './chromium.ts';
import { eventOf, play, workbench } from './workbench.ts';

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);

  test('the workbench opens a scenario and plays it without errors', async () => {
    const page = await bench.openAt(100);
    await play(page);
    await expect.poll(() => eventOf(page)).toBeGreaterThan(100);
  });
});
