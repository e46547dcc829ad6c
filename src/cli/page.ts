/**
 * `zablab page`: serves the web UI on localhost, or exports it to a directory. The exported page works on any static host and when opened
 * as a file.
 */
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import sirv from 'sirv';
import { escapeControlChars } from '../base/text.ts';
import { InputError } from '../scenario/input-error.ts';
import { EXIT_CODE, type ExitCode } from './io/exit-code.ts';
import { ensureWritableDirectory } from './io/output.ts';
import { addToPage, readIncluded } from './page-include.ts';
import { parsePort } from './io/port.ts';
import type { Terminal } from './io/terminal.ts';
import { buildInCheckout } from './checkout.ts';

export interface PageFlags {
  readonly port?: string;
  readonly export?: string;
  readonly include?: string;
  readonly quiet?: boolean;
}

/** Default port. Links of failed tests use it unless ZABLAB_PAGE names another page. */
const DEFAULT_PORT = '4173';

const STORED_BY_PORT = `Browsers store work by port, so what you saved on the usual port, ${DEFAULT_PORT}, stays there.`;

/** Folder of the built page, next to the bundle that contains this file. */
const BUILT_PAGE_DIRECTORY = fileURLToPath(new URL('../web/', import.meta.url));

export async function pageCommand(
  { port = DEFAULT_PORT, export: folder, include, quiet = false }: PageFlags,
  terminal: Terminal,
  built = BUILT_PAGE_DIRECTORY,
): Promise<ExitCode> {
  const included = include === undefined ? null : await readIncluded(include, terminal);
  if (folder !== undefined) ensureWritableDirectory('--out', folder);
  if (folder !== undefined) buildInCheckout('page', 'production', 'classic');
  else buildInCheckout('page', 'production');
  if (!existsSync(join(built, 'index.html')))
    throw new InputError(
      { file: 'page', line: 0, column: 0 },
      "the web UI isn't built in this checkout. Run `npm start` to build and serve it.",
    );
  const index = included === null ? null : addToPage(readFileSync(join(built, 'index.html'), 'utf8'), included);
  if (folder !== undefined) {
    exportPage(built, folder, index);
    const advice =
      ' Open its index.html, or upload it to any static host.\nSet ZABLAB_PAGE to its URL to make links from failed tests open there.';
    terminal.out(`Exported the web UI to ${escapeControlChars(folder)}.${quiet ? '' : advice}\n`);
    return EXIT_CODE.ok;
  }
  const server = await serve(built, parsePort(port, '--port'), index);
  const address = server.address();
  const url = `http://127.0.0.1:${address !== null && typeof address === 'object' ? address.port : port}/`;
  terminal.out(`${url}${quiet ? '' : ' (press Ctrl-C to stop)'}\n`);
  if (port !== DEFAULT_PORT && !quiet) terminal.err(`${STORED_BY_PORT}\n`);
  await terminal.untilInterrupted();
  server.close();
  server.closeAllConnections();
  return EXIT_CODE.interrupted;
}

/** `index` replaces the built index.html, unless it's null. */
function exportPage(built: string, folder: string, index: string | null): void {
  try {
    // Without a filter, Node 22 takes a shortcut that garbles Windows paths outside ASCII (nodejs/node#54476).
    cpSync(built, folder, { recursive: true, filter: () => true });
    if (index !== null) writeFileSync(join(folder, 'index.html'), index);
  } catch (error) {
    throw new InputError(
      { file: '--out', line: 0, column: 0 },
      `can't write to ${folder} (${codeOf(error)}). Choose a writable directory.`,
    );
  }
}

async function serve(built: string, port: number, index: string | null): Promise<Server> {
  const files = sirv(built, { etag: true });
  const server = createServer((request, response) => {
    if (index !== null && /^\/(index\.html)?(\?|$)/.test(request.url ?? ''))
      response.writeHead(200, { 'content-type': 'text/html; charset=utf-8' }).end(index);
    else files(request, response, () => void response.writeHead(404).end('Not found.\n'));
  });
  return new Promise((resolve, reject) => {
    server.once('error', (error) =>
      reject(
        new InputError(
          { file: '--port', line: 0, column: 0 },
          `port ${port} isn't available (${codeOf(error)}). Choose another, or use --port 0 for any free port.`,
        ),
      ),
    );
    server.listen(port, '127.0.0.1', () => resolve(server));
  });
}

function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : String(error);
}
