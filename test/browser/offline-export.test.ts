// Opens the folder that `zablab page --out` writes from disk, without a server. Such a page can load no modules and
// no separate worker files.

import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { newFolder } from '../support/folder.ts';
import { buildPackage } from '../support/package.ts';
import { suite } from '../support/suites.ts';
import { findChromium } from './chromium.ts';
import { runCommand, server, titled, workbench } from './workbench.ts';

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);

  test("the license notices cover the workers' packages and the fonts", () => {
    const notices = readFileSync(join(bench.outDir, 'LICENSES.md'), 'utf8');
    for (const name of ['quickjs-emscripten-core', 'sucrase', 'seedrandom', 'react', '@fontsource-variable/inter']) {
      expect(notices).toContain(`## ${name} - `);
    }
  });

  test(
    'the home page, the workbench, the docs, and an application run without a server',
    { tags: ['release'] },
    async () => {
      buildPackage('production', 'classic');
      const folder = join(newFolder(), 'memory stick #1');
      cpSync('dist/web', folder, { recursive: true });

      // The browser refuses the page's modules from a file, which is why it falls back to one classic script.
      bench.expectError(/\/assets\/.*blocked by CORS policy|net::ERR_FAILED.*\/assets\//);
      const page = await bench.browser.newPage();
      await page.goto(pathToFileURL(join(folder, 'index.html')).href);
      await page.getByRole('button', { name: 'Kill the leader' }).click();
      await page.getByRole('heading', { level: 1, name: 'You killed s3. They still remember.' }).waitFor();
      await page.getByRole('button', { name: 'Open in the workbench' }).click();
      await server(page, 's2', 'Leader, epoch 2').waitFor();
      expect(new URL(page.url()).hash).toContain('s=basics/alices-note');
      await runCommand(page, 'docs');
      await titled(page, 'Tutorial').waitFor();
      const picture = page.locator('.docs-text img').first();
      expect(await picture.getAttribute('src')).toMatch(/^data:image/);
      await picture.evaluate((image: HTMLImageElement) => image.decode());
      await page.getByRole('link', { name: 'Learn', exact: true }).first().click();
      await page.getByRole('link', { name: /^Appointing a master/ }).click();
      const demo = page.frameLocator('.course-opening iframe');
      await demo.getByRole('button', { name: /^master\d, active/ }).waitFor();
      await page.close();
    },
  );
});
