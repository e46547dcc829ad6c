/** The one route that `zablab page FILE` adds. The page polls it, and gets the file again after each save. Nothing is ever written. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { basename } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { createHash } from 'node:crypto';
import { FOLLOWED_FILE, type FollowedContent, type FollowedFile } from '../../scenario/followed-file.ts';
import { InputError } from '../../scenario/input-error.ts';
import { decodeTextFile } from '../../scenario/share/decode-text.ts';
import { modificationFingerprint } from '../io/file-changes.ts';
import { isLink } from '../io/link.ts';
import { describeInputError } from '../io/scenario-code.ts';
import { statOf } from '../io/scenario-files.ts';
import { readFileWithLimit } from '../io/scenario-input.ts';
import type { Terminal } from '../io/terminal.ts';
import { listBugFiles, readFollowedContent, type FollowRequest } from './followed-content.ts';
import { reportSaves } from './save-report.ts';

export interface FollowRoute {
  /** Whether there's a file whose saves the page will show. A built-in scenario, a link, or stdin has none. */
  readonly hasFile: boolean;
  /** Returns the page's HTML with what it needs to follow the file. */
  readonly addToPage: (html: string) => string;
  /** Prints the file's verdict, and again after each save, until the returned function is called. */
  readonly reportSaves: () => () => void;
  /** Returns false if the request is for another path. */
  readonly handle: (request: IncomingMessage, response: ServerResponse) => boolean;
}

/** An editor that saves in several steps leaves the file empty or missing for a moment. */
const SETTLE_MS = 60;
const EXCERPT_LENGTH_MAX = 200;

/** Throws InputError if there's nothing to follow, or a flag is wrong. A mistake in the file itself is for the page to show. */
export async function openFollowRoute(request: FollowRequest, terminal: Terminal): Promise<FollowRoute> {
  const { named, flags } = request;
  const hasFile = statOf(named)?.isFile() === true;
  const paths = [...(statOf(named) === undefined ? [] : [named]), ...(flags.program ?? []), ...listBugFiles(flags).map(({ file }) => file)];
  const name = named === '-' || isLink(named) ? 'scenario' : basename(named);

  // Stdin can be read only once.
  let stdin: Promise<Uint8Array> | null = null;
  const rereading: Terminal = { ...terminal, readStdin: (limitOf) => (stdin ??= terminal.readStdin(limitOf)) };

  const revisionNow = (): string => createHash('sha256').update(modificationFingerprint(paths)).digest('hex');
  let reported = '';
  await readFollowedContent(request, false, rereading).catch((error: unknown) => {
    if (!(error instanceof InputError) || !hasFile || error.place.file.startsWith('--')) throw error;
    terminal.err(`zablab: ${describeInputError(error, rereading)}\n`);
    reported = revisionNow();
  });

  const answer = async (known: string | null): Promise<FollowedFile | null> => {
    if (revisionNow() === known) return null;

    if (known !== null) await pause(SETTLE_MS);
    const revision = revisionNow();
    const content = await readFollowedContent(request, known === null, rereading).catch((error: unknown) =>
      describeMistake(error, paths, rereading),
    );
    return { name, revision, content };
  };

  return {
    hasFile,
    addToPage,
    reportSaves: () => reportSaves({ name, request, revisionNow, reported }, rereading),
    handle: (incoming, response) => {
      const [path, query] = (incoming.url ?? '').split('?');
      if (path !== `/${FOLLOWED_FILE}`) return false;

      if (!isFromOwnPage(incoming)) response.writeHead(403).end('Only the page on this address may read the file.\n');
      else if (incoming.method !== 'GET') response.writeHead(405, { allow: 'GET' }).end();
      else {
        answer(new URLSearchParams(query).get('known')).then(
          (file) => sendFile(response, file),
          () => response.writeHead(500).end(),
        );
      }
      return true;
    },
  };
}

/** Lets the page know of the route, and reach it. Otherwise its policy forbids every connection. */
function addToPage(html: string): string {
  const policy = /(default-src (?:'|&#39;)none(?:'|&#39;))/;
  return html
    .replace(policy, "$1; connect-src 'self'")
    .replace('</head>', `<meta id="${FOLLOWED_FILE}" name="${FOLLOWED_FILE}" content="">\n</head>`);
}

/** Another site can make a browser send a request here, even under that site's own name (DNS rebinding). */
function isFromOwnPage({ headers }: IncomingMessage): boolean {
  const { host = '', origin, 'sec-fetch-site': site = 'none' } = headers;
  // A forwarded port has another number. A page on another local port still has another origin.
  const isOwnHost = /^(?:127\.0\.0\.1|localhost|\[::1\])(?::\d+)?$/.test(host);
  return isOwnHost && (origin === undefined || origin === `http://${host}`) && (site === 'none' || site === 'same-origin');
}

function sendFile(response: ServerResponse, file: FollowedFile | null): void {
  const headers = { 'cache-control': 'no-store', 'content-type': 'application/json', 'x-content-type-options': 'nosniff' };
  response.writeHead(file === null ? 204 : 200, headers).end(file === null ? undefined : JSON.stringify(file));
}

function describeMistake(error: unknown, paths: readonly string[], terminal: Terminal): FollowedContent {
  if (!(error instanceof InputError))
    return { kind: 'mistake', message: `internal error (this is a bug in Zablab): ${String(error)}`, excerpt: '' };

  const { file, line } = error.place;
  const isFollowed = line > 0 && paths.includes(file) && statOf(file)?.isFile() === true;
  const text = isFollowed ? decodeTextFile(readFileWithLimit(file))?.split(/\r\n?|\n/)[line - 1] : undefined;
  const excerpt = text === undefined ? '' : `${line} | ${text.slice(0, EXCERPT_LENGTH_MAX)}`;
  return { kind: 'mistake', message: describeInputError(error, terminal), excerpt };
}
