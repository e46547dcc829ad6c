/** Names the events that end a timeout or follow from one. No name includes a server, because each seed gives the servers other roles. */
import { notesOf, type EventNote } from '../../actions/note.ts';
import { sessionRecordOf } from '../../actions/script-memory.ts';
import { findSession, hasExpired } from '../../actions/session-record.ts';
import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { World } from '../../kernel/world.ts';

/** What changes: the servers' roles, a client's connection, or sessions and znodes. */
export type Topic = 'role' | 'connection' | 'data';

export interface TimeoutEvent {
  readonly event: number;
  readonly at: number;
  readonly topic: Topic;
  readonly text: string;
}

type Description = Pick<TimeoutEvent, 'topic' | 'text'>;

/** A change this soon after a timeout counts as a reaction to it. */
export const REACTION_US = 2_000_000;
/** A server stops serving just before it reports that it has left its role. */
const SHUTDOWN_US = 10_000;

/** Returns a function that lists the timeouts in the latest event. Call it for each event that has notes. */
export function makeTimeoutReader({ world, servers }: Ensemble): () => TimeoutEvent[] {
  const roles = new Map(servers.map(({ node, refs }) => [node, peek(world.parts, refs.peer).state]));

  const describe = (note: EventNote): Description | null => {
    if (note.type !== 'state') return describeNote(world, note);

    const role = roles.get(world.record.node);
    roles.set(world.record.node, note.state);
    if (note.state !== 'LOOKING' || role === 'LOOKING') return null;

    const learner = role === 'OBSERVING' ? 'an observer' : 'a follower';
    return { topic: 'role', text: role === 'LEADING' ? 'the leader steps down' : `${learner} loses its leader` };
  };

  return () =>
    notesOf(world.record).flatMap((note) => {
      const description = describe(note);
      return description === null ? [] : { ...description, event: world.events, at: world.now };
    });
}

/** Returns the timeout that best explains a change, if there was one just before it. */
export function findTimeoutBefore(timeouts: readonly TimeoutEvent[], change: Omit<TimeoutEvent, 'text'>): TimeoutEvent | undefined {
  const recent = timeouts.filter(({ at }) => at >= change.at - REACTION_US);
  const before = recent.filter(({ event }) => event <= change.event);
  const roleChange =
    recent.find(({ topic, event, at }) => topic === 'role' && event >= change.event && at <= change.at + SHUTDOWN_US) ??
    before.findLast(({ topic }) => topic === 'role');

  if (change.topic === 'role') return roleChange;
  // An earlier timeout of a connection is another client's.
  const own = before.findLast(({ topic, at }) => topic === change.topic && (topic === 'data' || at === change.at));
  return own ?? roleChange ?? before.at(-1);
}

function describeNote(world: World, note: EventNote): Description | null {
  const actor = world.nodes[world.record.node]?.name;
  switch (note.type) {
    case 'session-expired':
      return describeExpiry(world, note.session);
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
  const owner = world.nodes[findSession(sessionRecordOf(world), session)?.client ?? -1];
  return { topic: 'data', text: owner === undefined ? 'a session expires' : `${owner.name}'s session expires` };
}
