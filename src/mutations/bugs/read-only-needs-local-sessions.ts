import type { Mutation } from '../mutation.ts';

/**
 * A server without a leader opens only local sessions. If localSessionsEnabled is off, a new client receives
 * NOTREADONLY instead of a ConnectResponse, cannot parse it and retries. Read-only mode is then useless.
 */
export const readOnlyNeedsLocalSessions = {
  id: 'read-only-needs-local-sessions',
  slug: 'read-only-needs-local-sessions',
  issues: [],
  edits: [{ layer: 'server', set: 'readOnlySessions', to: 'if-enabled' }],
  properties: [],
  harm: 'small',
  versions: '3.7.0-master',
  difficulty: 1,
} as const satisfies Mutation;
