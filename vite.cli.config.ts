import { defineConfig } from 'vite';
import { engineChunk } from './vite.engine.config.ts';

// The `zablab` command as one bundle with all its dependencies, so that it starts fast; beside it `zablab`, `zablab/gateway` and `zablab/node`, for
// programs.
export default defineConfig({
  publicDir: false,
  plugins: [engineChunk()],
  ssr: { noExternal: true, target: 'node' },
  build: {
    ssr: true,
    outDir: 'dist/cli',
    license: { fileName: 'LICENSES.md' },
    target: 'node20.19',
    minify: false,
    rolldownOptions: {
      input: {
        main: 'src/cli/main.ts',
        index: 'src/index.ts',
        gateway: 'src/gateway/library.ts',
        node: 'src/node/take-over.ts',
        'lab-worker': 'src/cli/workers/lab-worker.ts',
        'hunt-worker': 'src/cli/workers/hunt-worker.ts',
        'typescript-hooks': 'src/cli/workers/typescript-hooks.ts',
      },
      output: { entryFileNames: '[name].js', chunkFileNames: '[name]-[hash].js' },
    },
  },
});
