/** The state that a run is left in. Result cards, experiments, and explanations all take it from here. */

import { peek } from '../base/parts.ts';
import type { Ensemble, ServerHandle } from '../ensemble/ensemble.ts';
import { findWorkingQuorum, isQuorumPossible, isRunning } from '../ensemble/health.ts';
import { currentServers, processStatus } from '../ensemble/views.ts';
import { canResolve, canRoundTrip } from '../kernel/link-path.ts';
import { nodeOf } from '../kernel/node-index.ts';
import type { Checker } from '../properties/checker.ts';
import type { ApplicationRule } from '../properties/checks/application.ts';
import { isWaitOf, listBackoffs } from './live/backoff.ts';

export interface Outsider {
  readonly name: string;
  readonly why: 'cut-off' | 'own-name' | 'leader-name' | 'full-disk' | 'backoff' | 'synchronizing' | 'looking';
}

export interface BrokenRule extends Pick<ApplicationRule, 'kind' | 'text'> {
  readonly found: string;
}

/** Plain data, so it can cross a thread or be stored. */
export interface EndState {
  /** The leader that has a working quorum; null if there's none. */
  readonly leader: string | null;
  /** Whether enough running servers can reach each other for a quorum. */
  readonly isQuorumPossible: boolean;
  /** The running servers that don't work with the leader. Empty without a leader. */
  readonly outsiders: readonly Outsider[];
  /** The scenario's `always` and `eventually` conditions that don't hold now. */
  readonly brokenRules: readonly BrokenRule[];
}

export function findEndState(ensemble: Ensemble, { state }: Checker): EndState {
  const { world } = ensemble;
  const quorum = findWorkingQuorum(ensemble);
  const brokenRules = state.rules
    .filter((rule) => !rule.holds(ensemble) && !rule.isExcused(ensemble))
    .map((rule) => ({ kind: rule.kind, text: rule.text, found: rule.describeActual(ensemble) }));
  if (quorum === null) {
    return { leader: null, isQuorumPossible: isQuorumPossible(ensemble), outsiders: [], brokenRules };
  }

  const outsiders = currentServers(ensemble)
    .filter((server) => !quorum.members.includes(server))
    .filter(({ node }) => isRunning(world, node) || processStatus(world, node) === 'starting')
    .map((server) => ({ name: server.name, why: findOutsiderReason(ensemble, server, quorum.leader) }));

  return { leader: quorum.leader.name, isQuorumPossible: true, outsiders, brokenRules };
}

export function findOutsiderReason(
  ensemble: Ensemble,
  { node, refs }: ServerHandle,
  leader: ServerHandle,
): Outsider['why'] {
  const { world } = ensemble;
  if (!canRoundTrip(world, node, leader.node)) return 'cut-off';
  if (peek(world.parts, nodeOf(world, node).disk).faults.full) return 'full-disk';

  const { state } = peek(world.parts, refs.peer);
  const isLearner = isRunning(world, node) && (state === 'FOLLOWING' || state === 'OBSERVING');
  const hasFoundLeader = isLearner && peek(world.parts, refs.learner).leader === leader.sid;
  if (!canResolve(world, node, leader.node, hasFoundLeader)) return 'leader-name';
  if (hasFoundLeader) return 'synchronizing';
  if (!canResolve(world, node, node, false)) return 'own-name';
  return state === 'LOOKING' && listBackoffs(ensemble).some((wait) => isWaitOf(wait, node)) ? 'backoff' : 'looking';
}
