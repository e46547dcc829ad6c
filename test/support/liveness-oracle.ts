// Slow reference implementation of the properties with deadlines, I-LIVE and I-EXP. It scans all notes each time.

import { epochOf } from '../../src/base/zxid.ts';
import { last, type NotedAt } from './naive-history.ts';

interface Liveness {
  /** Event of the first violation of I-LIVE, or null. */
  readonly event: number | null;
  /** Time since which the ensemble had been stable before each note; -1 if it was not stable. */
  readonly stableAt: readonly number[];
}

/** Checks bounded liveness: derives the state at each deadline from all earlier notes. */
export function livenessOf(notes: readonly NotedAt[], nodes: number, withinUs: number): Liveness {
  const stable: number[] = [];
  let event: number | null = null;
  let deadline = Infinity;
  let stableAt = -1;
  let proposed: Proposed | null = null;
  for (let i = 0; i < notes.length; i++) {
    const { note, where } = notes[i]!;
    if (where.at >= deadline) {
      const before = notes.slice(0, i);
      if (stableAt === -1) {
        const verdict = stabilityAfter(before, nodes);
        if (verdict === 'unstable') event ??= where.event;
        deadline = verdict === 'stable' ? where.at + withinUs : Infinity;
        if (verdict === 'stable') {
          stableAt = where.at;
          proposed = { zxid: proposedIn(before, nodes), at: where.at };
        }
      } else {
        const due = dueCalls(before, nodes, stableAt, withinUs);
        const isOverdue = due.some((time) => time <= where.at);
        if (isOverdue) event ??= where.event;
        deadline = isOverdue ? Infinity : Math.min(where.at + withinUs, ...due);
        if (!isOverdue && proposed !== null && where.at - proposed.at >= withinUs) {
          if (proposed.zxid !== -1 && isOutstanding(before, nodes, proposed.zxid)) event ??= where.event;
          proposed = { zxid: proposedIn(before, nodes), at: where.at };
        }
      }
    }

    stable.push(stableAt);
    if (stableAt !== -1 && note.type === 'client-state' && note.why === 'read-timeout') event ??= where.event;
    if (note.type === 'calm') {
      deadline = where.at + withinUs;
      stableAt = -1;
    } else if (note.type === 'acted' && note.action.type === 'kill') {
      deadline = Infinity;
      stableAt = -1;
    }
  }

  return { event, stableAt: stable };
}

interface Proposed {
  readonly zxid: number;
  readonly at: number;
}

/** Returns the zxids that the leader has proposed in its epoch, and how far it has committed. */
function proposalsOf(
  before: readonly NotedAt[],
  nodes: number,
): { readonly proposed: number[]; readonly committed: number } {
  const leader = Array.from({ length: nodes }, (_, node) => node).find((node) => {
    const role = roleOf(before, node);
    return role?.state === 'LEADING' && role.phase === 'BROADCAST';
  });
  const own = before.filter(({ where }) => where.node === leader).map(({ note }) => note);
  const epoch = last(own.flatMap((note) => (note.type === 'current-epoch' ? [note.epoch] : []))) ?? -1;
  return {
    proposed: own
      .flatMap((note) => (note.type === 'broadcast' ? [note.zxid] : []))
      .filter((zxid) => epochOf(zxid) === epoch),
    committed: Math.max(-1, ...own.flatMap((note) => (note.type === 'committed' ? [note.zxid] : []))),
  };
}

function proposedIn(before: readonly NotedAt[], nodes: number): number {
  const { proposed, committed } = proposalsOf(before, nodes);
  const newest = Math.max(-1, ...proposed);
  return newest > committed ? newest : -1;
}

function isOutstanding(before: readonly NotedAt[], nodes: number, zxid: number): boolean {
  const { proposed, committed } = proposalsOf(before, nodes);
  return proposed.includes(zxid) && committed < zxid;
}

/**
 * Whether the last note expires the session of a client that stayed connected for longer than its timeout without a
 * fault.
 */
export function isExpiredAlive(notes: readonly NotedAt[], nodes: number, stableAt: number): boolean {
  const { note, where } = notes[notes.length - 1]!;
  if (note.type !== 'session-expired') return false;

  const own = notes.findLast((each) => each.note.type === 'client-session' && each.note.session === note.session);
  if (own?.note.type !== 'client-session') return false;

  const client = notes.filter((each) => each.where.node === own.where.node);
  const session = client.findLast((each) => each.note.type === 'client-session');
  const state = client.findLast((each) => each.note.type === 'client-state' || each.note.type === 'node-down');
  if (session !== own || state?.note.type !== 'client-state' || state.note.state !== 'CONNECTED') return false;

  const isDisturbed = notes.some((each) => each.note.type === 'acted' && each.note.action.type === 'kill');
  const quietSince = !isDisturbed ? 0 : stableAt !== -1 ? stableAt : Infinity;
  return (
    where.at - Math.max(quietSince, state.where.at) > 1000 * own.note.timeoutMs && (state.note.server ?? nodes) < nodes
  );
}

function stabilityAfter(before: readonly NotedAt[], nodes: number): 'stable' | 'unstable' | 'excused' {
  let live = 0;
  let leaders = 0;
  let isJoined = true;
  for (let node = 0; node < nodes; node++) {
    const role = roleOf(before, node);
    if (role === null) continue;
    live += 1;
    if (role.phase !== 'BROADCAST') isJoined = false;
    else if (role.state === 'LEADING') leaders += 1;
  }

  if (live * 2 <= nodes) return 'excused';
  return leaders === 1 && isJoined ? 'stable' : 'unstable';
}

/** Returns the deadline of each client's oldest open call, in microseconds. Clients without an open call are left out. */
function dueCalls(before: readonly NotedAt[], nodes: number, stableAt: number, withinUs: number): number[] {
  const due: number[] = [];
  for (const node of [nodes, nodes + 1]) {
    const own = before.filter(({ where }) => where.node === node);
    const open = own.filter(
      ({ note }, i) =>
        note.type === 'client-invoked' &&
        !own.slice(i).some((each) => each.note.type === 'client-returned' && each.note.call === note.call),
    );
    if (open[0] !== undefined) due.push(Math.max(open[0].where.at, stableAt) + withinUs);
  }
  return due;
}

/** Returns a server's state and phase, or null when it is down. */
function roleOf(
  before: readonly NotedAt[],
  node: number,
): { readonly state: string | undefined; readonly phase: string | undefined } | null {
  const own = before.filter(({ note, where }) => where.node === node || note.type === 'calm').map(({ note }) => note);
  const refused = own.findLastIndex(({ type }) => type === 'refused-to-start');
  const started = own.findLastIndex(({ type }) => type === 'node-up' || type === 'calm');
  const ended = own.findLastIndex(({ type }) => type === 'node-down');
  if (ended > started || refused > started) return null;
  return {
    state: last(
      own.flatMap((note) => (note.type === 'state' ? [note.state] : note.type === 'node-down' ? ['LOOKING'] : [])),
    ),
    phase: last(
      own.flatMap((note) =>
        note.type === 'zab-state' ? [note.zabState] : note.type === 'node-down' ? ['ELECTION'] : [],
      ),
    ),
  };
}
