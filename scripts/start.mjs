// `npm start`: installs and builds what's missing, then serves the web UI. Arguments after `--` set the port and the host.

import { parseArgs } from 'node:util';
import { readyWebUi } from './ready.mjs';

const OPTIONS = { port: { type: 'string' }, host: { type: 'string' }, open: { type: 'boolean' }, strictPort: { type: 'boolean' } };
const USUAL_PORT = 4173;

try {
  const { port = String(USUAL_PORT), host = '127.0.0.1', ...flags } = parseArgs({ options: OPTIONS }).values;
  readyWebUi();
  const { preview } = await import('vite');
  const { resolvedUrls, httpServer } = await preview({
    configFile: false,
    logLevel: 'warn',
    build: { outDir: 'dist/web' },
    preview: { ...flags, host, port: Number(port) },
  });
  const address = resolvedUrls.local[0] ?? resolvedUrls.network[0];
  process.stdout.write(`Zablab is running at ${address}\n`);
  if (Number(port) !== 0 && httpServer.address().port !== Number(port))
    process.stderr.write(
      `Port ${port} is in use, perhaps by another Zablab. Browsers store work by port, so what you saved on port ${port} stays there.\n`,
    );
  else if (Number(port) === 0)
    process.stderr.write(`Browsers store work by port, so what you saved on the usual port, ${USUAL_PORT}, stays there.\n`);
} catch (error) {
  process.stderr.write(`zablab: ${error.message}\n`);
  process.exitCode = 1;
}
