/** State for the invariants that check client histories. It's plain data, so it can be copied when the run forks. */

import type { Zxid } from '../../base/zxid.ts';
import type { Operation } from '../../zookeeper/server/protocol.ts';
import type { CallIdentity } from './history.ts';
import { copyZnodeHistory, makeZnodeHistory, type ZnodeHistory } from './znode-history.ts';

/** Latest zxid that a client was shown, and the call that showed it. */
export interface LatestSeenZxid {
  readonly zxid: Zxid;
  readonly by: CallIdentity;
}

/** Call that is in progress, or whose outcome will never be known. */
export interface OpenCall {
  readonly client: string;
  readonly call: number;
  readonly operation: Operation;
  /** Latest state that any client had seen when the call was made. The call takes effect after it. */
  readonly after: LatestSeenZxid | null;
  /** For a sync: the latest write, or read after a sync, that had returned when the sync was made. */
  readonly covers: LatestSeenZxid | null;
}

export interface SessionHistory {
  /** Latest state in the session's replies. */
  readonly seen: LatestSeenZxid | null;
  /** Lower bound for the session's next reads, set by its last `sync` request. */
  readonly synced: { readonly covers: LatestSeenZxid; readonly sync: CallIdentity } | null;
}

export interface HistoryGhost {
  /** Calls that are in progress or have an unknown outcome, by client and call number. */
  readonly open: Map<string, Map<number, OpenCall>>;
  readonly sessions: Map<string, SessionHistory>;
  newest: LatestSeenZxid | null;
  /** Newest zxid that a completed write, or a read after a sync, has returned. Reads after any later sync must show it. */
  newestDone: LatestSeenZxid | null;
  readonly nodes: ZnodeHistory;
}

/** Creates an empty history of client calls. `isWhole` means that every writer's calls will be recorded in it. */
export function makeHistoryGhost(isWhole: boolean): HistoryGhost {
  return {
    open: new Map(),
    sessions: new Map(),
    newest: null,
    newestDone: null,
    nodes: makeZnodeHistory(isWhole),
  };
}

export function copyHistoryGhost(history: HistoryGhost): HistoryGhost {
  const open = new Map<string, Map<number, OpenCall>>();
  for (const [client, calls] of history.open) open.set(client, new Map(calls));
  const { sessions, newest, newestDone, nodes } = history;
  return { open, sessions: new Map(sessions), newest, newestDone, nodes: copyZnodeHistory(nodes) };
}

export function newerSeenZxid(a: LatestSeenZxid | null, b: LatestSeenZxid | null): LatestSeenZxid | null {
  if (a === null || b === null) return a ?? b;
  return b.zxid > a.zxid ? b : a;
}
