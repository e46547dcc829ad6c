/**
 * What the search can do to an ensemble. Like a script, it can't read messages, and it does only what crashes and the
 * network could do by chance.
 */

import { isClientIdle, sendRequestsTo } from '../clients.ts';
import { crashServer, setPartitions, startServer } from '../faults.ts';
import type { LogRun } from '../state.ts';

/** Waits this many milliseconds, or until `isOver` holds after an action. */
export interface Wait {
  readonly ms: number;
  readonly isOver?: () => boolean;
}

export type Moves<Result = void> = Generator<Wait, Result>;
export type Servers = readonly number[];

/** Long enough for a request or a message to arrive, be logged, and get its response. */
export const ROUND_TRIP: Wait = { ms: 15 };
/** Long enough for a heartbeat to spread a commit, or for a new leader to synchronize its followers. */
export const HEARTBEAT: Wait = { ms: 60 };
const ELECTION_MS_MAX = 1500;
const REJOIN_MS = 120;
const WRITE_ATTEMPTS = { count: 12, ms: 100 } as const;
/**
 * Index of the client whose writes should commit. The other two send writes that never commit, and stay blocked on
 * them.
 */
const COMMITTING_CLIENT = 2;
const APPEND = [{ op: 'append', key: 'x' }] as const;

export const without = (servers: Servers, ...others: Servers): Servers =>
  servers.filter((node) => !others.includes(node));
export const outside = ({ names }: LogRun, quorum: Servers): Servers => without([...names.keys()], ...quorum);

export function crash(run: LogRun, servers: Servers): void {
  for (const node of servers) crashServer(run, node, 'script');
}

/** Leaves only `quorum` connected and running. `candidate` is the most likely to time out first. */
export function formQuorum(run: LogRun, quorum: Servers, candidate: number, othersAre: 'crashed' | 'cut off'): void {
  const others = outside(run, quorum);
  if (othersAre === 'crashed') crash(run, others);
  setPartitions(run, othersAre === 'crashed' ? [] : [others]);
  run.search.candidate = run.isLeaderless ? null : { node: candidate, hasTimedOut: false };
  for (const node of quorum) startServer(run, node);
}

/** The latest leader, if it's in the quorum and hasn't crashed since its election. It may have stepped down. */
function leaderIn({ leader, book, entries }: LogRun, quorum: Servers): number | null {
  const elected = [...book.epochs.values()].findLast(({ by }) => by === leader)?.at ?? 0;
  const crashed = entries.findLastIndex(({ server, line }) => server === leader && line['event'] === 'crash');
  return quorum.includes(leader) && crashed < elected ? leader : null;
}

/** Waits for the quorum to have a leader. Returns it, or any member if there's none. */
export function* elect(run: LogRun, quorum: Servers): Moves<number> {
  const { leads } = run;
  const isElected = (): boolean => run.isLeaderless || (run.leads > leads && quorum.includes(run.leader));
  yield { ms: run.isLeaderless ? 1 : leaderIn(run, quorum) === null ? ELECTION_MS_MAX : REJOIN_MS, isOver: isElected };
  return leaderIn(run, quorum) ?? quorum[0] ?? 0;
}

/** Sends a write until the quorum replies, or until it's clear that it won't soon. */
export function* commit(run: LogRun, quorum: Servers): Moves {
  const isDone = (): boolean => run.clients.list.slice(COMMITTING_CLIENT).every(isClientIdle);
  for (let attempt = 0; attempt < WRITE_ATTEMPTS.count; attempt++) {
    sendRequestsTo(run, COMMITTING_CLIENT, leaderIn(run, quorum) ?? quorum[attempt % quorum.length] ?? 0, APPEND);
    yield { ms: WRITE_ATTEMPTS.ms, isOver: isDone };
    if (isDone()) return;
  }
}

/** Sends a server a write from each of these clients, without waiting for replies. */
export function* offerWrites(run: LogRun, server: number, ...clients: number[]): Moves {
  for (const client of clients) {
    sendRequestsTo(run, client, server, APPEND);
    yield ROUND_TRIP;
  }
}

/** Has a leader log writes that reach no other server, and crashes it. */
export function* strandWrites(run: LogRun, leader: number, ...clients: number[]): Moves {
  setPartitions(run, [[leader]]);
  yield* offerWrites(run, leader, ...clients);
  crash(run, [leader]);
}
