/** Tracks which servers have refused a client since it last had a session. */

import type { RuleMatch } from './rules/match.ts';
import type { LogSource } from './source.ts';

const ADDRESS = /(?:for ser?ver|Socket error occurred:) (?<host>[\w.-]*)\/?(?<ip>\S*):(?<port>\d+)/;
const SERVERS_MAX = 100;

/** A name can have several addresses, such as localhost's two, so only the name counts. */
function serverIn(message: string): string | null {
  const { host, ip, port } = ADDRESS.exec(message.slice(0, 400))?.groups ?? {};
  return port === undefined ? null : `${host || ip}:${port}`;
}

export function recordAttempt({ refusals }: LogSource, message: string, { rule }: RuleMatch): void {
  const server = serverIn(message);
  if (server !== null && refusals.size < SERVERS_MAX) {
    refusals.set(server, rule.id === 'server-refuses' || rule.id === 'ensemble-down');
  }
}

/** A client tries its servers in turn, so it has tried them all once it comes back to one that refused it. */
export function isRefusedByAll({ refusals, connections }: LogSource, message: string): boolean {
  return (
    connections.length > 0 &&
    refusals.size > 1 &&
    refusals.has(serverIn(message) ?? '') &&
    [...refusals.values()].every(Boolean)
  );
}
