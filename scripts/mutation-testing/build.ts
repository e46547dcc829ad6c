/** Bundles a worker with an altered simulator. Only the bundle has the changes, so the working tree stays as it is. */

import { build, type Plugin } from 'vite';
import { engineChunk } from '../vite-plugins.ts';

/** Writes the bundle of `entry` to `outDir`, under the entry's name with the extension .mjs. */
export async function buildAlteredWorker(entry: string, alterations: Plugin, outDir: string): Promise<void> {
  const output = { entryFileNames: '[name].mjs', chunkFileNames: '[name].mjs' };
  await build({
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    plugins: [alterations, engineChunk()],
    ssr: { noExternal: true },
    build: { ssr: entry, outDir, minify: false, rolldownOptions: { output } },
  });
}
