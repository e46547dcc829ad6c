/** Where the clients were connected, as far as the logs show it. */

import { compareText } from '../base/text.ts';
import type { LoggedServer } from './timeline.ts';

export interface ConnectedClient {
  readonly session: string;
  /** Address from which the client was connected to this server; null if the server's log never names it. */
  readonly address: string | null;
}

/**
 * Returns a function that lists a server's clients, sorted by session. Call it with ascending times. A client can reach
 * a leader without a log entry, so there may be more.
 */
export function makeClientTracker(
  servers: readonly LoggedServer[],
): (server: string, atMs: number) => ConnectedClient[] {
  const addresses = new Map<string, string>();
  const changes = servers.flatMap(({ name, facts, periods, absences }) => {
    for (const { about, address } of facts) {
      if (address !== null && !addresses.has(`${name} ${about}`)) addresses.set(`${name} ${about}`, address);
    }
    // A server closes all connections when it stops or starts an election.
    const resets = [...absences, ...periods.filter(({ state }) => state === 'looking')].map(({ fromMs }) => ({
      name,
      atMs: fromMs,
      shows: 'resets',
      about: '',
    }));
    return [
      ...facts
        .filter(({ about }) => about.startsWith('0x'))
        .map(({ atMs, shows, about }) => ({ name, atMs, shows, about })),
      ...resets,
    ];
  });

  changes.sort((a, b) => (a.atMs === b.atMs ? 0 : a.atMs - b.atMs));
  const places = new Map<string, string>();
  const sessions = new Map(servers.map(({ name }) => [name, new Set<string>()]));
  const move = (session: string, server: string): void => {
    sessions.get(places.get(session) ?? '')?.delete(session);
    sessions.get(server)?.add(session);
    places.set(session, server);
  };

  let next = 0;
  return (server, atMs) => {
    for (let change = changes[next]; change !== undefined && change.atMs <= atMs; change = changes[++next]) {
      const { name, shows, about } = change;
      if (shows === 'resets') sessions.get(name)?.clear();
      else if (shows === 'opens' && !places.has(about)) move(about, openingServerOf(about));
      else if (shows === 'serves') move(about, name);
      else if (shows === 'drops' && places.get(about) === name) move(about, '');
    }
    return [...(sessions.get(server) ?? [])]
      .sort(compareText)
      .map((session) => ({ session, address: addresses.get(`${server} ${session}`) ?? null }));
  };
}

/** Returns the server that opened the session. Its ID is the first byte of the session ID. */
function openingServerOf(session: string): string {
  return `s${Number.parseInt(session.replace(/^0x/, '').padStart(16, '0').slice(0, 2), 16)}`;
}
