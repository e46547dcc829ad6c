// Dropped files: their warnings, and what they open as.

import { expect, test } from 'vitest';
import { suite } from '../support/suites.ts';
import { findChromium } from './chromium.ts';
import { dropText, workbench } from './workbench.ts';

const SLIPS = `name: Two slips
clients: [alice, { name: bob, servers: s4 }]
script:
  - alice: create /lock
  - resume: s1
  - wait: 3s
  - add: { server: s4, observer: true }
`;

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);

  test('warnings appear beside the verdict', { tags: ['release'] }, async () => {
    const page = await bench.openAt(100);
    await dropText(page, SLIPS);
    await page.getByRole('button', { name: '2 warnings' }).click();
    await page.getByRole('dialog').getByText('changed nothing').waitFor();
  });

  test('an experiment in JSON opens as an experiment', { tags: ['release'] }, async () => {
    const page = await bench.openAt(100);
    await dropText(
      page,
      JSON.stringify({ name: 'JSON', seeds: '1..2', script: [{ until: 'all serving', measure: 'startup' }] }),
    );
    await expect.poll(() => page.url()).toContain('#experiment=');
  });
});
