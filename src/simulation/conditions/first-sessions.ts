/**
 * `all serving` says nothing about clients, and they connect up to a second later. So a script's first fault waits for
 * their sessions, which it would otherwise miss.
 */

import { isFaultVerb } from '../../actions/catalog.ts';
import { isUp } from '../../actions/server-ref.ts';
import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { isQuorumPossible, isRunning } from '../../ensemble/health.ts';
import { clientRefAt } from '../../ensemble/memory.ts';
import { canRoundTrip } from '../../kernel/link-path.ts';
import { parseCondition } from '../../scenario/condition.ts';
import type { ScriptLine } from '../../scenario/parse-scenario.ts';
import { NO_SESSION } from '../../zookeeper/server/protocol.ts';

/** Returns the first fault after an opening `until: all serving`; null if the script times that fault in another way. */
export function findFaultAwaitingSessions(lines: readonly ScriptLine[]): ScriptLine | null {
  const opening = lines.findIndex(isWait);
  if (!isWaitForAllServing(lines[opening])) return null;

  const next = lines.slice(opening + 1).find((line) => isWait(line) || isFault(line));
  if (next === undefined || isWait(next)) return null;

  return lines.slice(0, lines.indexOf(next) + 1).some(isOnHandshake) ? null : next;
}

/** Returns how often each client has tried to connect so far. */
export function countAttempts({ world, clients }: Ensemble): number[] {
  return clients.map(({ client }) => peek(world.parts, client).connection);
}

/** Whether a client may still get its first session. It's refused once each of its servers has had another attempt. */
export function awaitsSessions(ensemble: Ensemble, earlierAttempts: readonly number[]): boolean {
  const { world, clients } = ensemble;
  return clients.some(({ node, client }, i) => {
    const { state, session, connection, hosts } = peek(world.parts, client);
    if (state !== 'CONNECTING' || session !== NO_SESSION) return false;

    const isRefused = connection > (earlierAttempts[i] ?? 0) + hosts.servers.length;
    return !isRefused && isRunning(world, node) && canConnect(ensemble, node);
  });
}

/** Whether waiting can get the client a connection. */
export function canConnect(ensemble: Ensemble, node: number): boolean {
  const { world } = ensemble;
  const { servers } = peek(world.parts, clientRefAt(world, node)).hosts;
  return (
    isQuorumPossible(ensemble) && servers.some((server) => isUp(ensemble, server) && canRoundTrip(world, node, server))
  );
}

function isWait({ verb, at }: ScriptLine): boolean {
  return verb === 'until' || verb === 'wait' || at !== undefined;
}

/** A `move` only says where a client should connect. */
function isFault({ verb }: ScriptLine): boolean {
  return isFaultVerb(verb) && verb !== 'move';
}

function isWaitForAllServing(line: ScriptLine | undefined): boolean {
  const condition = line?.verb === 'until' ? parseCondition(line.value) : null;
  if (condition?.is !== 'serving' || condition.not) return false;

  return condition.servers.every(({ name, except }) => name === 'all' && except.length === 0);
}

function isOnHandshake(line: ScriptLine): boolean {
  if (!('value' in line) || typeof line.value !== 'object' || line.value === null) return false;

  const { value } = line;
  if ('op' in value && value.op === 'createSession') return true;
  return 'type' in value && (value.type === 'CONNECT' || value.type === 'CONNECTED');
}
