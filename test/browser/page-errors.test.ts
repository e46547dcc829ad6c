// The harness notices every kind of crash, so no other test has to look for one.

import { test } from 'vitest';
import { suite } from '../support/suites.ts';
import { findChromium } from './chromium.ts';
import { workbench } from './workbench.ts';

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);

  async function throwInNewWindow(): Promise<void> {
    const page = await bench.browser.newPage();
    await Promise.all([page.waitForEvent('pageerror'), page.setContent('<script>throw new Error("planted")</script>')]);
  }

  test('an error passes if the test expects it', async () => {
    bench.expectError(/planted/);
    await throwInNewWindow();
  });

  test('the same error fails a test that never mentions it', { fails: true }, throwInNewWindow);

  test('errors that an error boundary or the worker catches are seen too', async () => {
    const page = await bench.openAt(600);

    bench.expectError(/planted in the worker/);
    await page.workers()[0]!.evaluate(() => {
      self.postMessage = new Proxy(Reflect.get(self, 'postMessage'), {
        apply: (post, worker, args: [{ type: string }]) => {
          if (args[0].type !== 'frame') return Reflect.apply(post, worker, args);
          self.postMessage = post;
          throw new Error('planted in the worker');
        },
      });
    });

    await page.locator('.page').press('ArrowRight');
    await page.getByText('planted in the worker').waitFor();

    bench.expectError(/planted in a component/);
    await page.evaluate(() => {
      document.createElement = new Proxy(Reflect.get(document, 'createElement'), {
        apply: (create, owner, args) => {
          if (args[0] === 'details') throw new Error('planted in a component');
          return Reflect.apply(create, owner, args);
        },
      });
    });

    await page.getByRole('tab', { name: 'Inspect' }).click();
    await page.locator('.failure[role=alert]').waitFor();
  });
});
