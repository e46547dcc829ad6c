/** Names of all threads of servers and clients, for scripts and commands that refer to one. */

import { CLIENT_THREAD_NAMES, SEND_THREAD } from '../zookeeper/client/thread-kinds.ts';
import { SERVER_KIND_FIRST, SERVER_THREAD_NAMES } from '../zookeeper/server/thread-kinds.ts';
import { ZAB_THREAD_NAMES } from '../zookeeper/zab/thread-kinds.ts';
import { REAL_SERVER_THREAD, REAL_THREAD_NAMES } from './real-action.ts';
import { EXTERNAL_CONNECTION_THREAD, EXTERNAL_THREAD_NAMES } from './tcp-action.ts';

const NAMES_BY_FIRST_KIND: readonly (readonly [number, readonly string[]])[] = [
  [0, ZAB_THREAD_NAMES],
  [SERVER_KIND_FIRST, SERVER_THREAD_NAMES],
  [SEND_THREAD, CLIENT_THREAD_NAMES],
  [EXTERNAL_CONNECTION_THREAD, EXTERNAL_THREAD_NAMES],
  [REAL_SERVER_THREAD, REAL_THREAD_NAMES],
];

export const THREAD_NAMES: readonly string[] = NAMES_BY_FIRST_KIND.flatMap(([, names]) => names);

/** Kind of the threads with that name; -1 for an unknown name. */
export function threadKindOf(name: string): number {
  for (const [first, names] of NAMES_BY_FIRST_KIND) {
    const at = names.indexOf(name);
    if (at !== -1) return first + at;
  }
  return -1;
}

export function threadNameOf(kind: number): string {
  for (const [first, names] of NAMES_BY_FIRST_KIND) {
    const name = names[kind - first];
    if (name !== undefined) return name;
  }
  return `thread${kind}`;
}
