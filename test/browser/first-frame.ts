// Counts what the workbench downloads before it shows its servers.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { DEFAULT_ADDRESS } from '../../web/store/route.ts';
import type { Workbench } from './workbench.ts';

/** Uses an empty cache, and counts the worker's files and the fonts too. */
export async function measureFirstFrame(
  bench: Workbench,
): Promise<{ files: string[]; requests: number; gzipBytes: number }> {
  const page = await bench.browser.newPage({ viewport: { width: 1366, height: 650 } });
  const requested: string[] = [];
  page.on('request', (request) => requested.push(new URL(request.url()).pathname.slice(1) || 'index.html'));

  // The worker loads more once the page asks for anything after the first frame, so nothing else gets through.
  await page.addInitScript(() => {
    window.Worker = class extends Worker {
      override postMessage(request: { readonly type: string }): void {
        if (request.type === 'open') super.postMessage(request, []);
      }
    };
  });

  await page.goto(bench.address + DEFAULT_ADDRESS);
  await page.locator('.scene-server').first().waitFor();
  const files = [...new Set(requested)];
  await page.close();
  return {
    files,
    requests: files.length,
    gzipBytes: files.reduce((sum, file) => sum + gzipSync(readFileSync(join(bench.outDir, file))).length, 0),
  };
}
