/**
 * What the invariants may expect once restarts have changed servers' settings. A rule about one server reads that
 * server's own settings. A deadline that involves several servers allows for the slowest, and settings that can't work
 * together count as a fault for as long as they last.
 */

import type { Ensemble } from '../../ensemble/ensemble.ts';
import { hasEditedSettings, serverProgramOf, specOfServer } from '../../ensemble/server-program.ts';
import { withServerSettings } from '../../ensemble/server-settings.ts';
import type { EnsembleSpec } from '../../ensemble/spec.ts';
import { currentServers } from '../../ensemble/views.ts';
import type { World } from '../../kernel/world.ts';
import type { GhostState } from '../ghost/ghost.ts';
import { isTickTooShort } from './recent-faults.ts';

/** Returns the run's specification with the longest timeouts that any server has had. */
export function slowestSpec({ spec, world }: Ensemble): EnsembleSpec {
  if (!hasEditedSettings(world)) return spec;

  return withServerSettings(spec, {
    tickTimeMs: highestEver(world, 'tickTimeMs'),
    initLimit: highestEver(world, 'initLimit'),
    syncLimit: highestEver(world, 'syncLimit'),
  });
}

export function shortestTickUs({ servers, reader }: GhostState): number {
  const ticks = servers.flatMap((server) =>
    server === undefined || reader === null ? [] : reader.specOf(server.node).zoo.tickTimeMs,
  );
  return 1000 * Math.min(...ticks);
}

/** Whether edited settings can break a connection or end a session without any fault. */
export function haveSettingsConflict(ensemble: Ensemble, { maxTxnBytes }: GhostState): boolean {
  const { world, spec } = ensemble;
  if (!hasEditedSettings(world)) return false;

  const nodes = currentServers(ensemble).map(({ node }) => node);
  const specs = nodes.map((node) => specOfServer(world, node));

  // Any of them may lead, and a leader pings its learners and hears about their sessions at its own pace.
  const leaderTickMs = Math.max(...specs.map(({ zoo }) => zoo.tickTimeMs));
  const isImpatient = (own: EnsembleSpec): boolean =>
    isTickTooShort(own) ||
    own.zoo.tickTimeMs * Math.min(own.zoo.syncLimit, own.zoo.initLimit) <= leaderTickMs ||
    spec.clients.some(({ sessionTimeoutMs }) => grantedTimeoutMs(own, sessionTimeoutMs) < 2 * leaderTickMs);

  const isOutgrown = (node: number): boolean =>
    hasSmallerBuffer(world, node) && specOfServer(world, node).zoo.juteMaxBuffer < maxTxnBytes;

  return specs.some(isImpatient) || nodes.some(isOutgrown);
}

/** Whether a server may meet a transaction that was accepted under a higher jute.maxbuffer than its own. */
export function hasSmallerBuffer(world: World, node: number): boolean {
  return specOfServer(world, node).zoo.juteMaxBuffer < highestEver(world, 'juteMaxBuffer');
}

/** The timeout that a client requests, within a server's limits (CFG-06). */
export function grantedTimeoutMs({ zoo, server }: EnsembleSpec, requestedMs: number): number {
  const { minSessionTimeoutMs = 2 * zoo.tickTimeMs, maxSessionTimeoutMs = 20 * zoo.tickTimeMs } = server;
  return Math.min(Math.max(requestedMs, minSessionTimeoutMs), maxSessionTimeoutMs);
}

function highestEver({ nodes }: World, setting: 'tickTimeMs' | 'initLimit' | 'syncLimit' | 'juteMaxBuffer'): number {
  return Math.max(...nodes.flatMap((node) => serverProgramOf(node)?.specs ?? []).map(({ zoo }) => zoo[setting]));
}
