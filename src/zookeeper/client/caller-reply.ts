/** What a call's result means to the user or script that made it. */

import type { ClientFact } from './note.ts';

type Reply = Extract<ClientFact, { readonly type: 'client-returned' }>;

/**
 * Returns the reply as its caller sees it. A `connect` succeeds whatever becomes of the old session's close, because
 * ZooKeeper.close swallows its errors.
 */
export function callerReply(note: Reply): Reply {
  return note.isConnect === true && note.error !== 'OK' ? { ...note, error: 'OK' } : note;
}
