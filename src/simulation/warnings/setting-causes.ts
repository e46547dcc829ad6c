/** Names the setting that made a request fail, since the error alone doesn't. */

import { notesOf, type EventNote } from '../../actions/note.ts';
import type { World } from '../../kernel/world.ts';
import { DISCONNECT_REASONS } from '../../text/connection-loss.ts';

interface SettingCause {
  readonly setting: string;
  readonly reason: string;
}

const CAUSE_BY_ERROR: Readonly<Record<string, SettingCause>> = {
  EPHEMERALONLOCALSESSION: {
    setting: 'localSessionsEnabled',
    reason: 'localSessionsEnabled is set without localSessionsUpgradingEnabled',
  },
  RECONFIGDISABLED: { setting: 'reconfigEnabled', reason: 'a reconfig needs reconfigEnabled' },
};

/** Updates the sessions whose latest connection was closed for a request that was too long. */
export function followOversizedSessions(sessions: readonly string[], note: EventNote): readonly string[] {
  if (note.type === 'request-too-long') return [...sessions, note.session];
  if (sessions.length === 0 || note.type !== 'client-state') return sessions;
  return sessions.filter((session) => session !== note.session);
}

/** Explains an error that a client got in the latest event; null if no setting is known to have caused it. */
export function findSettingCause(
  { record }: World,
  op: string,
  error: string | null,
  oversizedSessions: readonly string[],
): SettingCause | null {
  if (error === 'UNIMPLEMENTED' && op === 'createTTL') {
    return { setting: 'extendedTypesEnabled', reason: 'a TTL needs extendedTypesEnabled' };
  }

  if (error !== 'CONNECTIONLOSS') return CAUSE_BY_ERROR[error ?? ''] ?? null;
  const loss = notesOf(record).find((note) => note.type === 'client-state');
  if (loss === undefined) return null;

  const setting = 'jute.maxbuffer';
  if (loss.why === 'reply-too-long') return { setting, reason: DISCONNECT_REASONS[loss.why] };
  return oversizedSessions.includes(loss.session) ? { setting, reason: `a request was longer than ${setting}` } : null;
}
