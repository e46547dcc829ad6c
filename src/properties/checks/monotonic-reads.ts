/**
 * I-MONO: the zxid that a session sees never decreases, not even across reconnects (SESS-04). It is the zxid in the
 * headers of the replies to the session's calls; pings do not count (CLI-08). A new session may see older states
 * again.
 *
 * Checked when a call is answered. Exercised by a session's second reply.
 */

import type { EventNote } from '../../actions/note.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOrigin } from '../fact.ts';
import { defineInvariant } from '../property.ts';

/** Latest zxid that a client's session has seen, by the client's node. */
type LastSeenZxids = Map<number, Zxid>;

interface ZxidRegression {
  readonly property: 'I-MONO';
  readonly kind: 'went-back';
  readonly operands: { readonly client: string; readonly session: string; readonly zxid: Zxid; readonly last: Zxid };
}

export const monotonicReadsInvariant = defineInvariant({
  id: 'I-MONO',
  statement: 'a session never sees older data than it has already seen',
  exercisedBy: 'a session receives its second reply',
  memory: {
    make: (): LastSeenZxids => new Map(),
    copy: (seen) => new Map(seen),
    key: (seen) => [...seen].sort(([a], [b]) => a - b),
  },
  types: ['client-returned', 'client-session'],
  onNote: check,
  sentence: ({ operands: { client, zxid, last } }, w) =>
    `${client} read data as of ${w.zxid(zxid)} after it had already seen ${w.zxid(last)}`,
});

function check(
  { ghost, counts }: CheckState,
  note: EventNote,
  { node }: NoteOrigin,
  seen: LastSeenZxids,
): ZxidRegression | null {
  const client = ghost.clients[node];
  if (client === undefined) return null;

  if (note.type === 'client-session' && note.session !== client.session) seen.delete(node);
  if (note.type !== 'client-returned' || note.zxid === -1 || note.session !== client.session) return null;

  // The eager ACL check refuses a write without a zxid (WIRE-08).
  if (note.zxid === 0 && (note.error === 'NOAUTH' || note.error === 'INVALIDACL')) return null;
  const { name, session, lastXid } = client;
  const last = seen.get(node) ?? 0;
  if (lastXid > 0) counts['I-MONO'] += 1;
  if (note.zxid < last) {
    return { property: 'I-MONO', kind: 'went-back', operands: { client: name, session, zxid: note.zxid, last } };
  }

  if (note.zxid > last) seen.set(node, note.zxid);
  return null;
}
