// `npm start`: installs and builds what's missing, then serves the web UI. Arguments after `--` set the port and the
// host.

import { parseArgs } from 'node:util';
import { readyWebUi } from './ready.mjs';

const OPTIONS = {
  port: { type: 'string' },
  host: { type: 'string' },
  open: { type: 'boolean' },
  strictPort: { type: 'boolean' },
};
const USUAL_PORT = 4173;

try {
  const { port = USUAL_PORT, host = '127.0.0.1', ...flags } = parseArgs({ options: OPTIONS }).values;
  const wanted = Number(port);
  readyWebUi();
  const { preview } = await import('vite');
  const { resolvedUrls, httpServer } = await preview({
    configFile: false,
    logLevel: 'warn',
    build: { outDir: 'dist/web' },
    preview: { ...flags, host, port: wanted },
  });

  process.stdout.write(`Zablab is running at ${resolvedUrls.local[0] ?? resolvedUrls.network[0]}\n`);
  const taken = httpServer.address().port;
  if (wanted !== 0 && taken !== wanted) {
    process.stderr.write(
      `Port ${wanted} is in use. Browsers store work by port, so what you saved on port ${wanted} stays there.\n`,
    );
  } else if (taken !== USUAL_PORT) {
    process.stderr.write(
      `Browsers store work by port, so what you saved on the usual port, ${USUAL_PORT}, stays there.\n`,
    );
  }
} catch (error) {
  process.stderr.write(`zablab: ${error.message}\n`);
  process.exitCode = 1;
}
