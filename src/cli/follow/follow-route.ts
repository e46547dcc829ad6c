/**
 * The one route that `zablab page FILE` adds. The page polls it, and gets the file again after each save. Nothing is
 * ever written.
 */

import type { IncomingMessage, ServerResponse } from 'node:http';
import { setTimeout as pause } from 'node:timers/promises';
import {
  FOLLOWED_FILE,
  type FollowedFile,
  type FollowedKind,
  type FollowedTrace,
} from '../../scenario/followed-file.ts';

type Answer = FollowedFile | FollowedTrace;

export interface FollowRoute {
  /** The fragment that opens the file. */
  readonly address: string;
  /** Says when the page changes; null for a built-in scenario, a link, or stdin, which have no file. */
  readonly hint: string | null;
  /** Returns the page's HTML with what it needs to follow the file. */
  readonly addToPage: (html: string) => string;
  /** Prints the file's verdict, and again after each save, until the returned function is called. */
  readonly reportSaves: (() => () => void) | null;
  /** Returns false if the request is for another path. */
  readonly handle: (request: IncomingMessage, response: ServerResponse) => boolean;
}

/** An editor that saves in several steps leaves the file empty or missing for a moment. */
const SETTLE_MS = 60;

export function makeHandler(
  revisionNow: () => string,
  read: (revision: string, isFirst: boolean) => Answer | Promise<Answer>,
): FollowRoute['handle'] {
  const answer = async (known: string | null): Promise<Answer | null> => {
    if (revisionNow() === known) return null;

    if (known !== null) await pause(SETTLE_MS);
    return read(revisionNow(), known === null);
  };

  return (incoming, response) => {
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
  };
}

/** Lets the page know of the route, and reach it. Otherwise its policy forbids every connection. */
export function addToPage(html: string, kind: FollowedKind): string {
  const policy = /(default-src (?:'|&#39;)none(?:'|&#39;))/;
  return html
    .replace(policy, "$1; connect-src 'self'")
    .replace('</head>', `<meta id="${FOLLOWED_FILE}" name="${FOLLOWED_FILE}" content="${kind}">\n</head>`);
}

/** Another site can make a browser send a request here, even under that site's own name (DNS rebinding). */
function isFromOwnPage({ headers }: IncomingMessage): boolean {
  const { host = '', origin, 'sec-fetch-site': site = 'none' } = headers;
  // A forwarded port has another number. A page on another local port still has another origin.
  const isOwnHost = /^(?:127\.0\.0\.1|localhost|\[::1\])(?::\d+)?$/.test(host);
  return (
    isOwnHost && (origin === undefined || origin === `http://${host}`) && (site === 'none' || site === 'same-origin')
  );
}

function sendFile(response: ServerResponse, file: Answer | null): void {
  const headers = {
    'cache-control': 'no-store',
    'content-type': 'application/json',
    'x-content-type-options': 'nosniff',
  };
  response.writeHead(file === null ? 204 : 200, headers).end(file === null ? undefined : JSON.stringify(file));
}
