/**
 * Keeps web pages away from the HTTP ports of a served ensemble. Any site that the user visits can send requests to
 * localhost.
 */

import type { IncomingHttpHeaders } from 'node:http';
import { isIP } from 'node:net';
import { InputError } from '../scenario/input-error.ts';

/**
 * Returns why a request is refused; null if it's allowed. `hosts` are the names that may appear in the Host header,
 * besides localhost and IP addresses, or null to allow any. Checking them stops a site that has pointed its own name at
 * 127.0.0.1.
 */
export function checkRequestOrigin(
  headers: IncomingHttpHeaders,
  hosts: readonly string[] | null,
  hostRemedy = 'Use localhost or 127.0.0.1.',
): string | null {
  const { host = '', origin, 'sec-fetch-site': site } = headers;
  const name = host
    .replace(/:\d+$/, '')
    .replace(/^\[(.*)\]$/, '$1')
    .toLowerCase();

  const isKnown =
    name === 'localhost' || isIP(name) !== 0 || hosts === null || hosts.some((each) => each.toLowerCase() === name);
  if (!isKnown) return `The host "${host}" isn't allowed. ${hostRemedy}`;
  if (origin !== undefined) return `Requests from web pages aren't allowed, and this one came from "${origin}".`;

  // Browsers send no Origin header for images and links, so check the Sec-Fetch-Site header too.
  return site === 'cross-site' || site === 'same-site'
    ? "Requests from web pages aren't allowed. Type the address into the browser instead."
    : null;
}

/**
 * Checks the host names that a user allows. Throws InputError for anything that could never match, such as a URL or a
 * wildcard.
 */
export function parseAllowedHosts(names: readonly string[], option: string): readonly string[] {
  const wrong: unknown = Array.isArray(names)
    ? names.find((name) => typeof name !== 'string' || !/^\w[\w.-]*$/.test(name))
    : names;
  if (wrong === undefined) return names;
  throw new InputError(
    { file: option, line: 0, column: 0 },
    `takes host names without a scheme, port, or wildcard, but got ${JSON.stringify(wrong)}. For example: zk.test`,
  );
}

export function isLoopback(address: string): boolean {
  return address === '::1' || /^(::ffff:)?127\./.test(address);
}
