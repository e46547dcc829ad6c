/**
 * I-EXP: no session expires while its server receives messages from the client. Only the leader expires sessions, and
 * it knows a follower's clients only from that follower's reports, which a fault may interrupt. The property is
 * therefore checked once the servers have had time to notice the last fault that could affect the client.
 *
 * Checked at each expiry, including a local session's, which its own server decides. Exercised by a reply on a
 * connection that is older than the session timeout.
 */

import type { EventNote } from '../../actions/note.ts';
import { canSettingsCauseTimeouts } from '../causes/recent-faults.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOrigin } from '../fact.ts';
import { clientFaultsEndAt } from '../ghost/fault-windows.ts';
import { sidOfNode, type ClientGhost, type GhostState } from '../ghost/ghost.ts';
import { defineInvariant } from '../property.ts';

/** Session timeouts in virtual microseconds, by session. */
type SessionTimeouts = Map<string, number>;

interface EarlyExpiry {
  readonly property: 'I-EXP';
  readonly kind: 'expired-alive';
  readonly operands: { readonly client: string; readonly session: string; readonly sid: number };
}

export const noEarlyExpiryInvariant = defineInvariant({
  id: 'I-EXP',
  statement: "a session doesn't expire while its client is in contact with a server",
  exercisedBy: 'a client stays connected for longer than its session timeout',
  memory: {
    make: (): SessionTimeouts => new Map(),
    copy: (timeouts) => new Map(timeouts),
    // Null, because exhaustive exploration can't check this invariant: it lets time pass even when a ping is due.
    key: null,
  },
  types: ['client-session', 'client-returned', 'session-expired', 'local-session'],
  onNote: checkNote,
  sentence: ({ operands: { client, session, sid } }, w) =>
    `session ${w.session(session)} expired even though ${client} had a healthy connection to ${w.server(sid)}`,
});

function checkNote(
  check: CheckState,
  note: EventNote,
  { at, node }: NoteOrigin,
  timeouts: SessionTimeouts,
): EarlyExpiry | null {
  const { ghost, counts } = check;
  switch (note.type) {
    case 'client-session':
      timeouts.set(note.session, note.timeoutMs * 1000);
      return null;
    case 'client-returned':
      if (at - (ghost.clients[node]?.connectedAt ?? at) > (timeouts.get(note.session) ?? Infinity)) {
        counts['I-EXP'] += 1;
      }
      return null;
    case 'session-expired':
      return checkExpiry(check, note.session, { at, node }, timeouts);
    case 'local-session':
      return note.what === 'expired' && hearsClientInTime(ghost, note.session, node)
        ? checkExpiry(check, note.session, { at, node }, timeouts)
        : null;
    default:
      return null;
  }
}

/** Whether the session's client is connected to this server, and the settings can't delay its heartbeats. */
function hearsClientInTime({ reader, clients, sessions }: GhostState, session: string, server: number): boolean {
  return (
    reader !== null &&
    !canSettingsCauseTimeouts(reader.spec) &&
    clients[sessions.get(session)?.client ?? -1]?.server === server
  );
}

function checkExpiry(
  { ghost, live }: CheckState,
  session: string,
  { at, node }: Omit<NoteOrigin, 'event'>,
  timeouts: SessionTimeouts,
): EarlyExpiry | null {
  const client = ghost.clients[ghost.sessions.get(session)?.client ?? -1];
  if (client === undefined || client.session !== session || client.server === -1) return null;

  const quietSince = Math.min(
    live.phase === 'stable' ? live.stableAt : Infinity,
    reportsArriveSince(ghost, client, node),
  );
  // The leader may have last had contact with the client just before the ensemble stabilized or the client connected,
  // so allow a full timeout.
  if (at <= Math.max(quietSince, client.connectedAt) + (timeouts.get(session) ?? Infinity)) return null;
  return {
    property: 'I-EXP',
    kind: 'expired-alive',
    operands: { client: client.name, session, sid: sidOfNode(ghost, client.server) },
  };
}

/** Time since which the client's heartbeats must have reached `leader`; Infinity if they may not. */
function reportsArriveSince({ faults, reader, servers }: GhostState, client: ClientGhost, leader: number): number {
  if (faults.any === -Infinity) return 0;
  const server = servers[client.server];
  const { state, ledEpoch } = servers[leader] ?? {};
  if (
    reader === null ||
    canSettingsCauseTimeouts(reader.spec) ||
    state !== 'LEADING' ||
    server?.zabState !== 'BROADCAST'
  ) {
    return Infinity;
  }

  // A deposed leader and its followers serve their clients until they time out.
  if (server.node !== leader && (server.state === 'LEADING' || server.ackedEpoch !== ledEpoch)) return Infinity;
  // A follower whose link has failed leaves within syncLimit ticks, and packets that were held back can restart that
  // timeout once.
  const { syncLimit, tickTimeMs } = reader.specOf(server.node).zoo;
  return clientFaultsEndAt(faults, client.node) + 2000 * syncLimit * tickTimeMs;
}
