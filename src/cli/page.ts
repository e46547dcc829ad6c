/**
 * `zablab page`: serves the web UI on localhost, with a file that it follows if one is named, or exports it to a
 * directory. The exported page works on any static host and when opened as a file.
 */

import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import sirv from 'sirv';
import { escapeControlChars } from '../base/text.ts';
import { InputError } from '../scenario/input-error.ts';
import { buildInCheckout } from './checkout.ts';
import type { FollowRoute } from './follow/follow-route.ts';
import { EXIT_CODE, type ExitCode } from './io/exit-code.ts';
import { parsePort } from './io/port.ts';
import { flagName, type RunFlags } from './io/run-options.ts';
import type { Terminal } from './io/terminal.ts';
import { isReducedCopy, REDUCED_EXPORT_WARNING } from './lab/reduced-copy.ts';
import { exportPage, prepareExportFolder } from './page-export.ts';
import { addToPage, readIncluded } from './page-include.ts';

export interface PageFlags extends RunFlags {
  /** The scenario or trace to open and follow. */
  readonly named?: string;
  readonly port?: string;
  readonly out?: string;
  readonly include?: string;
  readonly quiet?: boolean;
}

/** Default port. Links of failed tests use it unless ZABLAB_PAGE names another page. */
const DEFAULT_PORT = 4173;
/**
 * With a file, the page takes one of the next ports if the default one is in use. They're tried in order, so that saved
 * work stays in reach.
 */
const SPARE_PORTS = 20;

const STORED_BY_PORT = `Browsers store work by port, so what you saved on the usual port, ${DEFAULT_PORT}, stays there.`;

/** Folder of the built page, next to the bundle that contains this file. */
const BUILT_PAGE_DIRECTORY = fileURLToPath(new URL('../web/', import.meta.url));

export async function pageCommand(
  { named, port, out: folder, include, quiet = false, ...flags }: PageFlags,
  terminal: Terminal,
  built = BUILT_PAGE_DIRECTORY,
): Promise<ExitCode> {
  assertFlagsFit(named, folder, flags);
  const followed = named === undefined ? null : await follow(named, flags, terminal);
  const included = include === undefined ? null : await readIncluded(include, terminal);
  if (folder !== undefined) prepareExportFolder(folder);
  if (folder !== undefined) buildInCheckout('page', 'production', 'classic');
  else buildInCheckout('page', 'production');
  if (!existsSync(join(built, 'index.html'))) {
    throw new InputError(
      { file: 'page', line: 0, column: 0 },
      "the web UI isn't built in this checkout. Run `npm start` to build and serve it.",
    );
  }

  const html = readFileSync(join(built, 'index.html'), 'utf8');
  const index = included === null ? null : addToPage(html, included);
  if (folder !== undefined) {
    exportPage(built, folder, index ?? html, terminal);
    if (isReducedCopy()) terminal.err(`Warning: ${REDUCED_EXPORT_WARNING}\n`);
    const use = isReducedCopy() ? 'Upload it' : 'Open its index.html, or upload it';
    const advice = ` ${use} to any static host.\nSet ZABLAB_PAGE to its URL to make links from failed tests open there.`;
    terminal.out(`Exported the web UI to ${escapeControlChars(folder)}.${quiet ? '' : advice}\n`);
    return EXIT_CODE.ok;
  }

  const server = makeServer(built, followed?.addToPage(index ?? html) ?? index, followed);
  const spare = port === undefined && followed !== null ? SPARE_PORTS : 0;
  const taken = await listen(server, port === undefined ? DEFAULT_PORT : parsePort(port, '--port'), spare);
  const url = `http://127.0.0.1:${taken}/${followed?.address ?? ''}`;
  const hint = [followed?.hint, 'press Ctrl-C to stop'].filter(Boolean).join('; ');
  terminal.out(`${url}${quiet ? '' : ` (${hint})`}\n`);
  if (taken !== DEFAULT_PORT && !quiet) terminal.err(`${STORED_BY_PORT}\n`);

  const stopReporting = quiet ? null : followed?.reportSaves?.();
  await terminal.untilInterrupted();
  stopReporting?.();
  server.close();
  server.closeAllConnections();
  return EXIT_CODE.interrupted;
}

async function follow(named: string, flags: RunFlags, terminal: Terminal): Promise<FollowRoute> {
  const { namesTrace } = await import('./io/trace-input.ts');
  if (namesTrace(named)) return (await import('./follow/follow-trace.ts')).followTrace(named, flags);

  return (await import('./follow/follow-scenario.ts')).followScenario(
    { named, flags: { set: [], ...flags } },
    terminal,
  );
}

function makeServer(built: string, index: string | null, followed: FollowRoute | null): Server {
  const files = sirv(built, { etag: true });
  return createServer((request, response) => {
    if (followed?.handle(request, response) === true) return;

    // After an upgrade, a cached page would ask for files that no longer exist. Those under assets have their content's
    // hash in their names.
    if (request.url?.startsWith('/assets/') !== true) response.setHeader('Cache-Control', 'no-cache');

    if (index !== null && /^\/(index\.html)?(\?|$)/.test(request.url ?? '')) {
      response.writeHead(200, { 'content-type': 'text/html; charset=utf-8' }).end(index);
    } else sendBuiltFile(files, request, response);
  });
}

/**
 * sirv throws on some ranges, and doesn't expect a file to vanish, as it does during a rebuild. Either would end the
 * command.
 */
function sendBuiltFile(files: ReturnType<typeof sirv>, request: IncomingMessage, response: ServerResponse): void {
  // The page asks for no ranges, and a server may answer one with the whole file.
  delete request.headers.range;
  response.on('pipe', (file) => file.on('error', () => response.destroy()));

  try {
    files(request, response, () => void response.writeHead(404).end('Not found.\n'));
  } catch {
    response.destroy();
  }
}

/** Resolves to the port that the server took. It tries up to `spare` further ones. */
async function listen(server: Server, port: number, spare: number): Promise<number> {
  try {
    await once(server.listen(port, '127.0.0.1'), 'listening');
  } catch (error) {
    if (spare > 0) return listen(server, port + 1, spare - 1);
    throw new InputError(
      { file: '--port', line: 0, column: 0 },
      `port ${port} isn't available (${codeOf(error)}). Choose another, or use --port 0 for any free port.`,
    );
  }
  const address = server.address();
  return address !== null && typeof address === 'object' ? address.port : port;
}

function assertFlagsFit(named: string | undefined, folder: string | undefined, flags: RunFlags): void {
  const refuse = (flag: string, why: string): InputError => new InputError({ file: flag, line: 0, column: 0 }, why);
  if (named !== undefined && folder !== undefined) {
    throw refuse('--out', "an exported site can't follow a file. To add scenarios to it, use --include DIR.");
  }

  const [runFlag] = Object.keys(flags).map(flagName);
  if (named === undefined && runFlag !== undefined) {
    throw refuse(runFlag, `only works with a scenario. For example: zablab page failures/leader-crash ${runFlag} ...`);
  }
}

function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : String(error);
}
