/** What a script remembers of earlier events: the paths that `as` has named, and the sessions that have expired. It forks with the world. */
import { own, peek } from '../base/parts.ts';
import type { Item } from '../base/step.ts';
import { serverRefsAt } from '../ensemble/memory.ts';
import type { World } from '../kernel/world.ts';
import { NO_SESSION } from '../zookeeper/server/protocol.ts';
import { hasSession } from '../zookeeper/server/session-table.ts';
import { notesOf, type EventNote } from './note.ts';

export interface NamedPath {
  readonly name: string;
  readonly call: number;
  /** Null until the call has succeeded. */
  readonly path: string | null;
}

export interface KnownSession {
  readonly session: string;
  /** Node of the simulated client that opened it; null for any other. */
  readonly client: number | null;
  /** Whether a leader has begun to expire it. That has no effect if the leader is isolated. */
  readonly isExpiring: boolean;
}

interface ScriptMemory extends Item {
  readonly type: 'script-memory';
  readonly paths: readonly NamedPath[];
  readonly open: readonly KnownSession[];
  readonly expired: readonly KnownSession[];
}

const EMPTY: ScriptMemory = { type: 'script-memory', paths: [], open: [], expired: [] };

export function scriptMemoryOf({ parts, driver }: World): ScriptMemory {
  const isMemory = (item: Item): item is ScriptMemory => item.type === 'script-memory';
  const { memory = null } = peek(parts, driver);
  return memory !== null && isMemory(memory) ? memory : EMPTY;
}

export function hasExpired(world: World, session: string): boolean {
  return scriptMemoryOf(world).expired.some((each) => each.session === session);
}

export function isExpiryProposed(world: World, session: string): boolean {
  return scriptMemoryOf(world).open.some((each) => each.session === session && each.isExpiring);
}

export function rememberEvent(world: World): void {
  for (const note of notesOf(world.record)) {
    const change = changeFor(world, note);
    if (change !== null) own(world.parts, world.driver).memory = { ...scriptMemoryOf(world), ...change };
  }
}

/** A session expires when the servers commit its end or its client gives it up, whichever comes first. */
function changeFor(world: World, note: EventNote): Partial<ScriptMemory> | null {
  switch (note.type) {
    case 'acted': {
      if (note.action.type !== 'invoke' || note.action.as === undefined) return null;
      const { as: name, call } = note.action;
      return { paths: [...scriptMemoryOf(world).paths.filter((each) => each.name !== name), { name, call, path: null }] };
    }
    case 'client-returned': {
      const { paths } = scriptMemoryOf(world);
      const { call, result } = note;
      if (!paths.some((each) => each.call === call) || result === null || !('path' in result)) return null;
      return { paths: paths.map((each) => (each.call === call ? { ...each, path: result.path } : each)) };
    }
    case 'client-session':
      return withSession(world, note.session, { client: world.record.node, isExpiring: false });
    case 'session-expired':
      return withSession(world, note.session, { isExpiring: true });
    case 'client-expired':
      return withExpiries(world, ({ session }) => session === note.session);
    case 'session-closed':
    case 'established':
      return withCommittedEnds(world, note.type === 'session-closed' ? note.session : null);
    default:
      return null;
  }
}

function withSession(world: World, session: string, facts: Partial<KnownSession>): Partial<ScriptMemory> | null {
  const { open } = scriptMemoryOf(world);
  if (session === NO_SESSION || hasExpired(world, session)) return null;
  const known = open.find((each) => each.session === session);
  return { open: [...open.filter((each) => each !== known), { session, client: null, isExpiring: false, ...known, ...facts }] };
}

function withExpiries(world: World, isOver: (session: KnownSession) => boolean): Partial<ScriptMemory> | null {
  const { open, expired } = scriptMemoryOf(world);
  return open.some(isOver) ? { open: open.filter((each) => !isOver(each)), expired: [...expired, ...open.filter(isOver)] } : null;
}

/** `closed` is null for a new leader, which commits its whole log. A server that isn't serving may be replaying a log that it will truncate. */
function withCommittedEnds(world: World, closed: string | null): Partial<ScriptMemory> | null {
  const { parts, record } = world;
  const { peer, sessions } = serverRefsAt(world, record.node);
  if (closed === null) return withExpiries(world, ({ session, isExpiring }) => isExpiring && !hasSession(parts, sessions, session));
  const { open } = scriptMemoryOf(world);
  const known = open.find(({ session }) => session === closed);
  if (known === undefined || !peek(parts, peer).serving) return null;
  return known.isExpiring ? withExpiries(world, (each) => each === known) : { open: open.filter((each) => each !== known) };
}
