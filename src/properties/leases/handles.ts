/**
 * The clients' part of I-LEASE: a handle pings, leaves a silent server in time to reach another, and has one session
 * for its whole life (CLI-01 to CLI-04, CLI-07). A client is late only for time that its SendThread chose to sleep, so
 * a pause or a stall needs no excuse.
 */

import { notesOf, type EventNote } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import { incarnationOf, kindOf } from '../../base/step.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { clientRefAt } from '../../ensemble/memory.ts';
import type { ThreadPart } from '../../kernel/thread-state.ts';
import type { EventRecord, World } from '../../kernel/world.ts';
import { isServerPacket } from '../../zookeeper/client/read-thread.ts';
import { SEND_THREAD } from '../../zookeeper/client/thread-kinds.ts';
import { packetIn } from '../fact.ts';
import type { GhostState } from '../ghost/ghost.ts';
import { ownTimeOf } from './own-time.ts';

type TimerKind = 'late-ping' | 'late-disconnect' | 'early-disconnect' | 'long-attempt';

export type HandleFinding =
  | {
      readonly property: 'I-LEASE';
      readonly kind: TimerKind;
      readonly operands: { readonly client: string; readonly timeoutMs: number; readonly elapsedUs: number };
    }
  | {
      readonly property: 'I-LEASE';
      readonly kind: 'session-replaced' | 'expiry-ignored' | 'closed-handle';
      readonly operands: { readonly client: string };
    };

/** A client's current ZooKeeper object. Times are on its own clock. */
interface Handle {
  readonly client: string;
  /** The number of servers in its connect string. */
  serverCount: number;
  stage: 'idle' | 'connecting' | 'connected' | 'closed';
  /** Null until it has reached a read-write server, because a read-only server's session is replaced (CLI-16). */
  session: string | null;
  timeoutMs: number;
  attempt: number;
  heardAt: number;
  sentAt: number;
  /** The SendThread's latest step, and the time until which it then chose to sleep. */
  steppedAt: number;
  sleepsUntil: number;
}

/** By node. */
export type Handles = Map<number, Handle>;

export function copyHandles(handles: Handles): Handles {
  return new Map([...handles].map(([node, handle]) => [node, { ...handle }]));
}

export function recordNewHandle(handles: Handles, { reader, clients }: GhostState, node: number): void {
  const spec = reader?.spec.clients.find(({ name }) => name === clients[node]?.name);
  if (spec === undefined) return;

  handles.set(node, {
    client: spec.name,
    serverCount: 1,
    stage: 'idle',
    session: null,
    timeoutMs: spec.sessionTimeoutMs,
    attempt: -1,
    heardAt: Infinity,
    sentAt: Infinity,
    steppedAt: Infinity,
    sleepsUntil: -Infinity,
  });
}

/** Checks an event of a client's SendThread or ReadThread. */
export function checkHandle(handles: Handles, { world }: Ensemble): HandleFinding | null {
  const { record } = world;
  const handle = handles.get(record.node);
  if (handle === undefined) return null;

  const now = ownTimeOf(world);
  const isSender = kindOf(record.thread) === SEND_THREAD;
  let found: HandleFinding | null = null;
  if (record.input !== null) found = isSender ? checkSender(handle, now) : checkReader(handle, record, now);
  if (record.effect?.type === 'send') handle.sentAt = now;

  if (record.notes.length > 0) found ??= checkNotes(handle, world, now);

  if (isSender && record.input !== null) {
    const { blockedOn } = peek<ThreadPart>(world.parts, record.slot);
    handle.steppedAt = now;
    handle.sleepsUntil = blockedOn?.on === 'queue' ? blockedOn.deadline : Infinity;
  }

  return found;
}

export function opensHandle(note: EventNote): boolean {
  return note.type === 'client-state' && note.why === 'opened';
}

function checkSender(handle: Handle, now: number): HandleFinding | null {
  const found = checkSilence(handle, now);
  if (found !== null || handle.stage !== 'connected') return found;
  return checkSleep(handle, 'late-ping', handle.sentAt, handle.timeoutMs / 3, now);
}

function checkReader(handle: Handle, record: EventRecord, now: number): HandleFinding | null {
  const isCurrent =
    incarnationOf(record.thread) === handle.attempt && (handle.stage === 'connecting' || handle.stage === 'connected');
  if (!isCurrent) return null;

  const found = checkSilence(handle, now);
  const packet = packetIn(record.input);
  if (packet !== null || record.input?.type === 'connected') handle.heardAt = now;

  const isRefused =
    handle.stage === 'connecting' &&
    packet !== null &&
    isServerPacket(packet) &&
    packet.type === 'CONNECTED' &&
    packet.timeoutMs <= 0;

  const isIgnored =
    isRefused && !notesOf(record).some((note) => note.type === 'client-state' && note.why === 'session-expired');
  return isIgnored ? { property: 'I-LEASE', kind: 'expiry-ignored', operands: { client: handle.client } } : found;
}

function checkSilence(handle: Handle, now: number): HandleFinding | null {
  const { stage, heardAt, timeoutMs, serverCount } = handle;
  if (stage === 'connecting') return checkSleep(handle, 'long-attempt', heardAt, timeoutMs / serverCount, now);
  return stage === 'connected' ? checkSleep(handle, 'late-disconnect', heardAt, (2 * timeoutMs) / 3, now) : null;
}

/** Objects if the SendThread has chosen to sleep although `limitMs` had passed. */
function checkSleep(
  handle: Handle,
  kind: TimerKind,
  since: number,
  limitMs: number,
  now: number,
): HandleFinding | null {
  const dueAt = Math.max(since + 1000 * limitMs, handle.steppedAt);
  return Math.min(now, handle.sleepsUntil) > dueAt ? timerFinding(handle, kind, now - since) : null;
}

function timerFinding({ client, timeoutMs }: Handle, kind: TimerKind, elapsedUs: number): HandleFinding {
  return { property: 'I-LEASE', kind, operands: { client, timeoutMs, elapsedUs } };
}

function checkNotes(handle: Handle, world: World, now: number): HandleFinding | null {
  const notes = notesOf(world.record);
  // The notes before a new handle's first one concern its predecessor.
  for (const note of notes.slice(notes.findLastIndex(opensHandle) + 1)) {
    const found = checkNote(handle, note, now);
    if (found !== null) return found;
    recordNote(handle, note, world, now);
  }
  return null;
}

function checkNote(handle: Handle, note: EventNote, now: number): HandleFinding | null {
  const { client, stage, session, heardAt, timeoutMs } = handle;
  if (note.type === 'client-dials' && stage === 'closed') {
    return { property: 'I-LEASE', kind: 'closed-handle', operands: { client } };
  }

  if (note.type === 'client-session' && session !== null && note.session !== session) {
    return { property: 'I-LEASE', kind: 'session-replaced', operands: { client } };
  }

  const hasTimedOut = note.type === 'client-state' && note.why === 'read-timeout';
  const isEarly = hasTimedOut && now - heardAt < 1000 * Math.floor((2 * timeoutMs) / 3);
  return isEarly ? timerFinding(handle, 'early-disconnect', now - heardAt) : null;
}

function recordNote(handle: Handle, note: EventNote, world: World, now: number): void {
  switch (note.type) {
    case 'client-dials':
      handle.stage = 'connecting';
      handle.attempt = note.attempt;
      handle.serverCount = peek(world.parts, clientRefAt(world, world.record.node)).hosts.servers.length;
      handle.heardAt = now;
      return;
    case 'client-attempt-failed':
      handle.stage = 'idle';
      return;
    case 'client-session':
      handle.timeoutMs = note.timeoutMs;
      handle.sentAt = now;
      // The SendThread hasn't seen the granted timeout yet.
      handle.sleepsUntil = -Infinity;
      return;
    case 'client-state':
      handle.stage = STAGES[note.state];
      if (note.why === 'established') handle.session = note.session;
      break;
    default:
  }
}

const STAGES = { CONNECTING: 'idle', CONNECTED: 'connected', CLOSED: 'closed', AUTH_FAILED: 'closed' } as const;
