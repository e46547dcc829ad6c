import { readFileSync } from 'node:fs';
import { defineConfig, type Plugin } from 'vite';
import { engineChunk } from './vite.engine.config.ts';

const TYPES = {
  index: 'src/library/simulate-types.d.ts',
  gateway: 'src/gateway/library-types.d.ts',
  node: 'src/node/take-over-types.d.ts',
};

/** A CommonJS package takes the types of a module for those of an ES module, unless the file says otherwise. */
const types: Plugin = {
  name: 'zablab-types',
  generateBundle() {
    for (const [name, file] of Object.entries(TYPES))
      this.emitFile({
        type: 'asset',
        fileName: `${name}.d.cts`,
        source: readFileSync(file, 'utf8').replace('../library/simulate-types.d.ts', './index.d.cts'),
      });
  },
};

// The library for those who `require` it, as Jest does by default.
export default defineConfig({
  publicDir: false,
  plugins: [types, engineChunk()],
  ssr: { noExternal: true, target: 'node' },
  build: {
    ssr: true,
    outDir: 'dist/cjs',
    license: { fileName: 'LICENSES.md' },
    target: 'node20.19',
    minify: false,
    rolldownOptions: {
      input: { index: 'src/index.ts', gateway: 'src/gateway/library.ts', node: 'src/node/take-over.ts' },
      output: { format: 'cjs', entryFileNames: '[name].cjs', chunkFileNames: '[name]-[hash].cjs' },
    },
  },
});
