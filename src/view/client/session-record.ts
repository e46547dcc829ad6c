/** What a client did and heard in one session. Simulated and real clients leave the same record. */

import type { ErrorCode, Operation, Result } from '../../zookeeper/server/protocol.ts';
import type { Moment } from './committed-changes.ts';

export interface Call extends Moment {
  /** Key of the client or connection that made the call. */
  readonly voice: string;
  readonly operation: Operation;
  /** 0 until the request is known to have been sent. */
  xid: number;
  /** Most answers are never shown, and one can hold megabytes, so it's described on demand. */
  answer:
    | (Moment & { readonly describe: () => string; readonly error: ErrorCode; readonly result: Result | null })
    | null;
}

export interface SessionRecord {
  readonly id: string;
  /**
   * The simulated client or the application. It's '' for a real client on a shared port, whose sessions can't be
   * linked.
   */
  readonly owner: string;
  /** The times during which the client had a connection, oldest first. `to` is null while it lasts. */
  readonly connections: { readonly from: Moment; to: Moment | null }[];
  readonly calls: Call[];
  readonly watchEvents: (Moment & { readonly type: string; readonly path: string })[];
}

/** Time that a client gets to react to a watch event or to clean up, in microseconds. */
export const REACTION_US = 2_000_000;

/** Whether the client was connected for long enough to react between these times. */
export function hasHadTime({ connections }: SessionRecord, fromUs: number, toUs: number): boolean {
  return connections.some(({ from, to }) => Math.min(to?.at ?? toUs, toUs) - Math.max(from.at, fromUs) >= REACTION_US);
}

export function isUnanswered({ answer }: Call): boolean {
  return answer === null || answer.error === 'CONNECTIONLOSS' || answer.error === 'REQUESTTIMEOUT';
}

/** Returns the connection that the client had at an event. */
export function connectionDuring(
  { connections }: SessionRecord,
  event: number,
): SessionRecord['connections'][number] | undefined {
  return connections.find(({ from, to }) => from.event <= event && event < (to?.event ?? Infinity));
}

/** Returns the paths of the one-time watches that the client would restore after a reconnect. A path has up to two. */
export function pendingWatches({ calls, watchEvents }: SessionRecord): string[] {
  const fired = new Map<string, number>();
  for (const { type, path, event } of watchEvents) {
    if (type !== 'NodeChildrenChanged') fired.set(`d${path}`, event);
    if (type === 'NodeChildrenChanged' || type === 'NodeDeleted') fired.set(`c${path}`, event);
  }
  const keys = calls.flatMap(({ operation, answer }) => {
    if (answer === null || !('watch' in operation) || !operation.watch) return [];
    const key = `${operation.op.startsWith('getChildren') ? 'c' : 'd'}${operation.path}`;
    const isSet = answer.error === 'OK' || (answer.error === 'NONODE' && operation.op === 'exists');
    return isSet && answer.event > (fired.get(key) ?? 0) ? [key] : [];
  });
  return [...new Set(keys)].map((key) => key.slice(1));
}
