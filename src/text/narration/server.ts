/** Narration for the notes (structured trace records) that the server layer emits. */

import { pluralize } from '../../base/english.ts';
import { type NameLookup } from '../../ensemble/names.ts';
import type { ServerNote } from '../../zookeeper/server/note.ts';
import { timeoutText } from '../time.ts';
import { operationText, describeResult } from './operations.ts';
import { describeReasonCode, type NarrationTable } from './zab.ts';

function sessionWords({ session }: { readonly session: string }, names: NameLookup): string {
  const owner = names.owner?.(session) ?? null;
  return owner === null ? `session ${names.session(session)}` : `${owner}'s session`;
}

const LOCAL_SESSION_WORDS = {
  opened: (session: string) => `opens local session ${session}, which the other servers don't know about`,
  closed: (session: string) => `closes local session ${session}`,
  expired: (session: string) => `expires local session ${session} because it timed out`,
  upgraded: (session: string) =>
    `upgrades local session ${session} to a global one so that it can create an ephemeral znode`,
} as const;

const INVALID_SESSION = {
  unknown: "it has expired or doesn't exist",
  closing: 'it is closing',
  'bad-password': 'the password is wrong',
} as const;

export const SERVER_NARRATION: NarrationTable<ServerNote> = {
  'session-attached': (n, w) => `${n.how === 'created' ? 'opens' : 'resumes'} ${sessionWords(n, w)}`,
  // A session ends only when its closeSession commits, which a leader without a quorum can't do.
  'session-expired': (n, w) =>
    `${n.isByLearner === true ? 'expires' : 'proposes to expire'} ${sessionWords(n, w)} because ${n.isForced === true ? 'an `expire` fault forced it' : 'it timed out'}`,
  'session-opened': (n, w) => `registers ${sessionWords(n, w)} (timeout ${timeoutText(n.timeoutMs)})`,
  'session-closed': (n, w) =>
    `closes ${sessionWords(n, w)}${n.deleted.length > 0 ? ` and deletes its ${pluralize(n.deleted.length, 'ephemeral znode')}: ${n.deleted.join(', ')}` : ''}`,
  replied: (n, w) =>
    `replies to ${sessionWords(n, w)}: ${operationText(n.operation)} → ${describeResult(n.error, n.result)}`,
  'watch-set': (n, w) => `sets a ${n.table} watch on ${n.path} for ${sessionWords(n, w)}`,
  'watch-withheld': (n, w) => `withholds ${n.event} ${n.path} from ${sessionWords(n, w)}, which lacks read permission`,
  'watch-fired': (n, w) => `sends watch event ${n.event} ${n.path} to ${sessionWords(n, w)}`,
  digest: (n, w) =>
    `computes digest ${n.digest} at ${w.zxid(n.zxid)}${n.expected !== '' && n.digest !== n.expected ? ` but expected ${n.expected}` : ''}`,
  'connect-refused-newer-zxid': (n, w) =>
    `refuses a client that has already seen ${w.zxid(n.lastZxidSeen)}, because its own last zxid is only ${w.zxid(n.lastProcessedZxid)}`,
  'too-many-connections': ({ host, setting, limit }) =>
    `refuses a connection from ${host} because ${setting === 'maxCnxns' ? 'the server' : 'that address'} already has ${limit} (${setting})`,
  'request-too-long': (n, w) =>
    `closes the connection for ${sessionWords(n, w)} because a ${n.restoresWatches === true ? 'SetWatches ' : ''}request of ${n.bytes} bytes exceeds jute.maxbuffer (${n.limit})`,
  'connection-closed': (n, w) =>
    n.why === 'session-of-all-servers'
      ? "refuses a client, because it can't resume a global session in read-only mode"
      : `closes the connection for ${sessionWords(n, w)} (${describeReasonCode(n.why)})`,
  'session-invalid': (n, w) => `rejects ${sessionWords(n, w)} because ${INVALID_SESSION[n.why]}`,
  'session-moved': (n, w) =>
    `rejects a request from ${sessionWords(n, w)} because it came through a ${n.owner === n.by ? 'connection' : 'server'} that no longer owns the session`,
  'request-prepared': (n, w) =>
    `assigns zxid ${w.zxid(n.zxid)} to ${n.operation} from ${sessionWords(n, w)}${n.error === 'OK' ? '' : `, which will fail with ${n.error}`}`,
  'request-forwarded': (n, w) => `forwards ${n.operation} from ${sessionWords(n, w)} to the leader`,
  'read-waits-for-write': (n, w) => `queues a read from ${sessionWords(n, w)} behind that session's pending write`,
  'request-dropped': (n, w) => `drops ${n.operation} from ${sessionWords(n, w)}`,
  'local-session': (n, w) => LOCAL_SESSION_WORDS[n.what](w.session(n.session)),
  'session-touched': (n, w) => `resets the timeout for ${sessionWords(n, w)}`,
  'quota-exceeded': (n) =>
    `${n.isHard ? 'rejects' : 'allows'} a write that exceeds the ${n.isHard ? 'hard' : 'soft'} quota on ${n.path} (${n.of} ${n.value}, limit ${n.limit})`,
};
