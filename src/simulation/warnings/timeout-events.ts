/**
 * Names the events that end a timeout or follow from one. No name includes a server, because each seed gives the
 * servers other roles.
 */

import { notesOf, type EventNote } from '../../actions/note.ts';
import { sessionRecordOf } from '../../actions/script-memory.ts';
import { findSession, hasExpired } from '../../actions/session-record.ts';
import { peek } from '../../base/parts.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { classifyTxn } from '../../ensemble/txn-view.ts';
import type { World } from '../../kernel/world.ts';
import type { ServerState } from '../../zookeeper/zab/packet.ts';

/** What changes: the servers' roles, a client's connection, or sessions and znodes. */
export type Topic = 'role' | 'connection' | 'data';

export interface TimeoutEvent {
  readonly event: number;
  readonly at: number;
  readonly topic: Topic;
  readonly text: string;
  /** Set if it may have no further effect, so that it only explains a change in the same event. */
  readonly isLocal?: true;
}

type Description = Omit<TimeoutEvent, 'event' | 'at'>;

/** A change this soon after a timeout counts as a reaction to it. */
export const REACTION_US = 2_000_000;
/** A server stops serving just before it reports that it has left its role. */
const SHUTDOWN_US = 10_000;

/**
 * Returns a function that lists the timeouts in the latest event. Call it for each event that has notes. `committed` is
 * the last commit so far.
 */
export function makeTimeoutReader({ world, servers }: Ensemble, committed: Zxid): () => TimeoutEvent[] {
  const roles = new Map(servers.map(({ node, refs }) => [node, peek(world.parts, refs.peer).state]));
  let lastCommitted = committed;

  const describe = (note: EventNote): Description | null => {
    const role = roles.get(world.record.node);
    if (note.type === 'committed') lastCommitted = Math.max(lastCommitted, note.zxid);
    if (note.type === 'established') lastCommitted = Math.max(lastCommitted, note.history);
    if (
      note.type === 'delivered' &&
      note.via === 'fast-forward' &&
      note.zxid > lastCommitted &&
      classifyTxn(note.txn) !== 'opens-session'
    ) {
      return {
        topic: 'data',
        text: `${describeDeparture(role)} and replays an uncommitted write from its log`,
        isLocal: true,
      };
    }

    if (note.type !== 'state') return describeNote(world, note);

    roles.set(world.record.node, note.state);
    return note.state !== 'LOOKING' || role === 'LOOKING' ? null : { topic: 'role', text: describeDeparture(role) };
  };

  return () =>
    notesOf(world.record).flatMap((note) => {
      const description = describe(note);
      return description === null ? [] : { ...description, event: world.events, at: world.now };
    });
}

/** Returns the timeout that best explains a change, if there was one just before it. */
export function findTimeoutBefore(
  timeouts: readonly TimeoutEvent[],
  change: Omit<TimeoutEvent, 'text'>,
): TimeoutEvent | undefined {
  const recent = timeouts.filter(
    ({ at, event, isLocal }) => at >= change.at - REACTION_US && (isLocal !== true || event === change.event),
  );
  const before = recent.filter(({ event }) => event <= change.event);
  const departure = recent.find(
    ({ topic, event, at }) => topic === 'role' && event >= change.event && at <= change.at + SHUTDOWN_US,
  );
  const roleChange = departure ?? before.findLast(({ topic }) => topic === 'role');
  if (change.topic === 'role') return roleChange;

  const own = before.filter(({ topic }) => topic === change.topic);
  // An earlier timeout of a connection is another client's.
  const earlier = change.topic === 'data' ? own.at(-1) : undefined;
  return own.findLast(({ at }) => at === change.at) ?? departure ?? earlier ?? roleChange ?? before.at(-1);
}

function describeDeparture(role: ServerState | undefined): string {
  if (role === 'LEADING') return 'the leader steps down';
  return `${role === 'OBSERVING' ? 'an observer' : 'a follower'} loses its leader`;
}

function describeNote(world: World, note: EventNote): Description | null {
  const actor = world.nodes[world.record.node]?.name;
  switch (note.type) {
    // This is only a proposal, which a leader without a quorum never commits.
    case 'session-expired':
      return {
        topic: 'data',
        text: `the leader proposes to expire ${nameSession(world, note.session)}`,
        isLocal: true,
      };
    case 'session-closed':
      return hasExpired(sessionRecordOf(world), note.session) ? describeExpiry(world, note.session) : null;
    case 'local-session':
      return note.what === 'expired' ? describeExpiry(world, note.session) : null;
    case 'client-expired':
      return {
        topic: 'data',
        text: note.by === 'client' ? `${actor} gives up its session` : `${actor} learns that its session has expired`,
      };
    case 'client-state':
      return note.why === 'read-timeout' ? { topic: 'connection', text: `${actor}'s connection times out` } : null;
    case 'established':
      return { topic: 'role', text: 'a new leader is elected' };
    case 'read-only':
      return note.serving ? { topic: 'role', text: 'a server becomes read-only' } : null;
    case 'delivered':
      return note.txn.body.type === 'deleteContainer'
        ? { topic: 'data', text: 'an empty container or an expired TTL node is deleted' }
        : null;
    default:
      return null;
  }
}

function describeExpiry(world: World, session: string): Description {
  return { topic: 'data', text: `${nameSession(world, session)} expires` };
}

function nameSession(world: World, session: string): string {
  const owner = world.nodes[findSession(sessionRecordOf(world), session)?.client ?? -1];
  return owner === undefined ? 'a session' : `${owner.name}'s session`;
}
