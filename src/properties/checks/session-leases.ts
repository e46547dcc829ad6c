/**
 * I-LEASE: servers (../leases/expiries.ts) and clients (../leases/handles.ts) keep a session's time limits, and its end
 * reaches its client. To the other invariants, a recent fault or reconnect excuses any lost session, and those are just
 * the moments at which the limits matter.
 */

import type { EventNote } from '../../actions/note.ts';
import { unreachable } from '../../base/assert.ts';
import { kindOf } from '../../base/step.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { READ_THREAD, SEND_THREAD } from '../../zookeeper/client/thread-kinds.ts';
import { CLIENT_READER, REQUEST_THROTTLER, SESSION_TRACKER } from '../../zookeeper/server/thread-kinds.ts';
import { LEARNER_HANDLER } from '../../zookeeper/zab/thread-kinds.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOrigin } from '../fact.ts';
import { sidOfNode } from '../ghost/ghost.ts';
import {
  checkTracker,
  copyExpiries,
  recordClientContact,
  recordLearnerContact,
  type Contact,
  type Expiries,
  type ExpiryFinding,
} from '../leases/expiries.ts';
import {
  checkHandle,
  copyHandles,
  opensHandle,
  recordNewHandle,
  type HandleFinding,
  type Handles,
} from '../leases/handles.ts';
import type { PropertyMemory } from '../memory.ts';
import { defineInvariant } from '../property.ts';

type Finding =
  | ExpiryFinding
  | HandleFinding
  | {
      readonly property: 'I-LEASE';
      readonly kind: 'served-after-end';
      readonly operands: { readonly sid: number; readonly session: string };
    };

interface Memory {
  readonly expiries: Expiries;
  readonly handles: Handles;
  /**
   * By session, the servers that have applied its end, and so must have closed its connection (SESS-24). The lists are
   * replaced, never changed.
   */
  readonly endedOn: Map<string, readonly number[]>;
}

const MEMORY: PropertyMemory<Memory> = {
  make: () => ({ expiries: { timeoutsMs: new Map(), terms: new Map() }, handles: new Map(), endedOn: new Map() }),
  copy: ({ expiries, handles, endedOn }) => ({
    expiries: copyExpiries(expiries),
    handles: copyHandles(handles),
    endedOn: new Map(endedOn),
  }),
  key: null,
};

export const sessionLeasesInvariant = defineInvariant({
  id: 'I-LEASE',
  isOptional: true,
  isHunted: true,
  statement:
    'a session lasts one timeout from its last contact, and its client pings, leaves a silent server in time, and learns of its end',
  exercisedBy: 'a client gets a session',
  memory: MEMORY,
  types: ['client-state', 'client-session', 'session-attached', 'session-closed', 'replied'],
  onNote: checkNote,
  onEvent: checkEvent,
  sentence,
});

function checkNote(
  { ghost, counts }: CheckState,
  note: EventNote,
  { node }: NoteOrigin,
  { expiries, handles, endedOn }: Memory,
): Finding | null {
  switch (note.type) {
    case 'client-state':
      if (opensHandle(note)) recordNewHandle(handles, ghost, node);
      return null;
    case 'client-session':
      counts['I-LEASE'] += 1;
      if (note.how === 'created') expiries.timeoutsMs.set(note.session, note.timeoutMs);
      return null;
    case 'session-attached':
      // The close may never have committed. I-SESS objects if it did.
      endedOn.delete(note.session);
      return null;
    case 'session-closed':
      if (expiries.timeoutsMs.has(note.session)) {
        endedOn.set(note.session, [...(endedOn.get(note.session) ?? []), node]);
      }
      return null;
    case 'replied':
      // I-SESS reports a write.
      if (note.error !== 'OK' || note.txnZxid !== -1 || endedOn.get(note.session)?.includes(node) !== true) return null;
      return {
        property: 'I-LEASE',
        kind: 'served-after-end',
        operands: { sid: sidOfNode(ghost, node), session: note.session },
      };
    default:
      return null;
  }
}

function checkEvent(check: CheckState, ensemble: Ensemble, { expiries, handles }: Memory): Finding | null {
  const { world } = ensemble;
  const { actor, thread, input, isExit } = world.record;
  if (actor !== 'thread' || isExit) return null;

  const kind = kindOf(thread);
  if (kind === SEND_THREAD || kind === READ_THREAD) return checkHandle(handles, ensemble);
  if (input === null) return null;

  if (kind === LEARNER_HANDLER) recordLearnerContact(expiries, world);
  else if (kind === CLIENT_READER || kind === REQUEST_THROTTLER) recordClientContact(expiries, world);
  return kind === SESSION_TRACKER ? checkTracker(check, ensemble, expiries) : null;
}

const CONTACTS: Readonly<Record<Contact['how'], string>> = {
  reconnect: "accepting its client's reconnect",
  request: 'accepting a request or ping from its client',
  report: 'a learner reported that it was active',
};

function sentence(f: Finding, w: NameLookup): string {
  const elapsed = ({ elapsedUs }: { readonly elapsedUs: number }): string => `${Math.round(elapsedUs / 1000) / 1000} s`;
  const timeout = ({ timeoutMs }: { readonly timeoutMs: number }): string => `${timeoutMs / 1000} s`;
  switch (f.kind) {
    case 'early-expiry':
      return `${w.server(f.operands.sid)} expired session ${w.session(f.operands.session)} only ${elapsed(f.operands)} after ${CONTACTS[f.operands.contact.how]}, although its timeout is ${timeout(f.operands)}`;
    case 'late-expiry':
      return `${w.server(f.operands.sid)} kept session ${w.session(f.operands.session)} after at least ${elapsed(f.operands)} without contact, although its timeout is ${timeout(f.operands)}`;
    case 'served-after-end':
      return `${w.server(f.operands.sid)} still answered session ${w.session(f.operands.session)} after applying its end, instead of closing its connection`;
    case 'late-ping':
      return `${f.operands.client} sent nothing for ${elapsed(f.operands)}, which is more than a third of its ${timeout(f.operands)} session timeout`;
    case 'late-disconnect':
      return `${f.operands.client} stayed connected through ${elapsed(f.operands)} of silence, which is more than two thirds of its ${timeout(f.operands)} session timeout`;
    case 'early-disconnect':
      return `${f.operands.client} left its server after ${elapsed(f.operands)} of silence, which is less than two thirds of its ${timeout(f.operands)} session timeout`;
    case 'long-attempt':
      return `${f.operands.client} waited ${elapsed(f.operands)} to connect, which is more than one server's share of its ${timeout(f.operands)} session timeout`;
    case 'session-replaced':
      return `${f.operands.client} reconnected with a new session, without reporting the end of its old one`;
    case 'expiry-ignored':
      return `${f.operands.client} didn't report that its session had expired, although a server said so`;
    case 'closed-handle':
      return `${f.operands.client} tried to reconnect after reporting that its handle was closed`;
    default:
      return unreachable(f);
  }
}
