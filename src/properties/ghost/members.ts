/**
 * Decides who the ensemble's voters are when its servers' lists differ. With reconfigEnabled, a leader gives the
 * configuration a version, and a server drops a list that was written by hand as soon as it meets that configuration.
 */

import { formsQuorum } from '../../spec/quorum.ts';
import { makeMajority } from '../../zookeeper/zab/quorum-verifier.ts';
import type { NoteOf } from '../fact.ts';
import type { GhostState, ServerGhost } from './ghost.ts';

export function recordActivatedConfig(
  ghost: GhostState,
  server: ServerGhost,
  { version, verifier }: NoteOf<'config-activated'>,
): void {
  const dropsList = server.editedVoters !== null;
  server.editedVoters = null;

  const outlastsList = dropsList && version === ghost.config.version;
  if (version > ghost.config.version || outlastsList) adoptConfig(ghost, { version, verifier });
}

/** The operator's latest list counts as the ensemble's, unless a quorum still has a configuration with a version. */
export function recordEditedList(ghost: GhostState, server: ServerGhost, voters: readonly number[]): void {
  server.editedVoters = voters;

  const { version, verifier } = ghost.config;
  const unedited = ghost.servers.flatMap((each) => (each?.editedVoters === null ? each.sid : []));
  const willBeDropped = version > 0 && formsQuorum(verifier, unedited);
  if (!willBeDropped) adoptConfig(ghost, { version, verifier: makeMajority(voters) });
}

function adoptConfig(ghost: GhostState, config: GhostState['config']): void {
  ghost.config = config;
  for (const server of ghost.servers) {
    if (server !== undefined) server.isVoter = config.verifier.voters.includes(server.sid);
  }
}
