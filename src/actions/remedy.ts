/** Finds what does the job when an action has no effect because of the state that its process is in. */

import type { ActionResult } from '../base/action-result.ts';
import { peek } from '../base/parts.ts';
import { serverProgramOf } from '../ensemble/server-program.ts';
import { isBlocked } from '../kernel/link-path.ts';
import { nodeOf } from '../kernel/node-index.ts';
import type { World } from '../kernel/world.ts';
import { applicationAt } from './act-on-application.ts';
import type { Action } from './action.ts';

/** The verb to use instead, or first. `node` may also be an application's endpoint. */
export type Remedy =
  | { readonly verb: 'start' | 'resume' | 'restart' | 'kill' | 'open' | 'add' | 'heal'; readonly node: number }
  | { readonly verb: 'unstall'; readonly node: number; readonly kind: number };

/** Returns null if the action took effect, or if no other verb would help. */
export function findRemedy(world: World, action: Action, result: ActionResult): Remedy | null {
  if (result === 'done') return null;
  if (action.type === 'app-process') return findApplicationRemedy(world, action);

  const { type } = action;
  const target = action.type === 'let-back' ? action.client : action;
  if (!('node' in target)) return null;

  const { node } = target;
  const handle = nodeOf(world, node);
  const { power, paused, gone, stalls } = peek(world.parts, handle.part);
  const isServer = serverProgramOf(handle) !== null;

  if (result === 'gone' || (result === 'not-running' && gone)) return isServer ? { verb: 'add', node } : null;
  if (power !== 'up') return result === 'not-running' || type === 'let-back' ? { verb: 'start', node } : null;
  if (paused && ['start', 'stop', 'unstall', 'let-back'].includes(type)) return { verb: 'resume', node };

  // A timed stall ends by itself, and may not be the user's.
  const stall = stalls.find(({ until }) => until === Infinity);
  const meansToContinue = type === 'start' || type === 'resume' || type === 'unstall';
  if (stall !== undefined && meansToContinue) return { verb: 'unstall', node, kind: stall.kind };
  if (meansToContinue && isCutOff(world, node)) return { verb: 'heal', node };

  if (type === 'start') return { verb: isServer ? 'restart' : 'kill', node };
  return type === 'move-client' && result === 'no-session' ? { verb: 'open', node } : null;
}

/** Returns the most useful remedy for a line with several targets. A process that's running well needs one least. */
export function chooseRemedy(notes: readonly { readonly remedy?: Remedy }[]): Remedy | null {
  const remedies = notes.flatMap(({ remedy }) => remedy ?? []);
  return remedies.find(({ verb }) => verb !== 'restart' && verb !== 'kill') ?? remedies[0] ?? null;
}

/** Whether cuts keep a server from half of the servers, or a client from all of them. */
function isCutOff(world: World, node: number): boolean {
  const servers = world.nodes.filter((each) => serverProgramOf(each) !== null).map(({ index }) => index);
  const cut = servers.filter(
    (other) => other !== node && (isBlocked(world, node, other) || isBlocked(world, other, node)),
  );
  return servers.includes(node) ? 2 * cut.length >= servers.length : cut.length === servers.length;
}

function findApplicationRemedy(
  world: World,
  { endpoint: node, change }: Extract<Action, { readonly type: 'app-process' }>,
): Remedy | null {
  const process = applicationAt(world, node)?.process;
  if (process === 'down') return change === 'kill' ? null : { verb: 'start', node };
  if (process === undefined || change !== 'start') return null;
  return { verb: process === 'paused' ? 'resume' : 'kill', node };
}
