/**
 * Actions on applications. Verbs treat an application like a simulated client, and `adaptToApplication` then translates
 * their actions.
 */

import type { ActionResult } from '../base/action-result.ts';
import { own, peek } from '../base/parts.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { externalClientsRefAt, type AppState } from '../ensemble/external-clients-state.ts';
import { realClients } from '../ensemble/real-clients.ts';
import { linkOf } from '../kernel/link-index.ts';
import { isLinkIntact } from '../kernel/network-faults.ts';
import { guestAt, isGuest } from '../kernel/node-index.ts';
import type { World } from '../kernel/world.ts';
import { breakConnections, externalClientsNode, linksOf } from './act-on-client.ts';
import type { Action } from './action.ts';

export const PROCESS_CHANGES = ['pause', 'resume', 'kill', 'start'] as const;

export type ApplicationAction =
  /** The world only records the new state. The gateway or `zablab/node` applies it to the application. */
  | {
      readonly type: 'app-process';
      readonly endpoint: number;
      readonly change: (typeof PROCESS_CHANGES)[number];
      /** Set for a pause that Zablab can only apply to the application's connections. */
      readonly keepsRunning?: true;
    }
  | { readonly type: 'move-session'; readonly session: string; readonly server: number };

/** Returns the actions that stand for this one. That's the action itself, unless it needs an application's process. */
export function adaptToApplication(ensemble: Ensemble, action: Action): readonly Action[] {
  if (!('node' in action)) return [action];
  const others =
    action.type === 'restart'
      ? [...(action.voters ?? []), ...(action.observers ?? [])]
      : 'server' in action
        ? [action.server]
        : [];
  if (others.some(isGuest)) return [];

  const app = guestAt(ensemble.world, action.node)?.name;
  if (app === undefined) return [action];

  const { runsApps } = ensemble.spec;
  const sessions = realClients(ensemble).flatMap((each) =>
    each.app === app && each.session !== '' ? [each.session] : [],
  );
  const process = { type: 'app-process', endpoint: action.node } as const;
  switch (action.type) {
    case 'pause':
      return [{ ...process, change: 'pause', ...(runsApps ? {} : { keepsRunning: true }) }];
    case 'resume':
      return [{ ...process, change: 'resume' }];
    case 'kill':
    case 'start':
      return runsApps ? [{ ...process, change: action.type }] : [];
    case 'disconnect-client':
      return sessions.map((session) => ({ type: 'close', client: { session } }));
    case 'move-client':
      return sessions.map((session) => ({ type: 'move-session', session, server: action.server }));
    default:
      return [];
  }
}

export function applyApplicationAction(world: World, action: ApplicationAction): ActionResult {
  if (action.type === 'move-session') return moveSession(world, action.session, action.server);
  const { endpoint, change } = action;
  const guest = guestAt(world, endpoint);
  const state = applicationAt(world, endpoint);
  if (guest === null || state === undefined) return 'not-running';
  if ((state.process === 'down') !== (change === 'start')) return change === 'start' ? 'already' : 'not-running';

  const process: AppState['process'] = change === 'pause' ? 'paused' : change === 'kill' ? 'down' : 'running';
  if (process === state.process) return 'already';

  own(world.parts, externalClientsRefAt(world, guest.host)).apps.set(guest.name, { ...state, process });
  return 'done';
}

export function applicationAt(world: World, endpoint: number): AppState | undefined {
  const guest = guestAt(world, endpoint);
  return guest === null ? undefined : peek(world.parts, externalClientsRefAt(world, guest.host)).apps.get(guest.name);
}

/** A real client picks its own server, so this breaks its connection and makes the other servers turn it away. */
function moveSession(world: World, session: string, server: number): ActionResult {
  const outside = externalClientsNode(world);
  if (outside === -1) return 'no-connection';

  if (
    linksOf(world, { session }).some(
      (link) => linkOf(world, link)?.ends[1].node === server && isLinkIntact(world, link),
    )
  ) {
    return 'already';
  }

  // A client that shuffles its servers for each round needs less than two rounds. One that can't reach the server has
  // to get through in the end.
  own(world.parts, externalClientsRefAt(world, outside)).moves.set(session, {
    server,
    refusals: 2 * world.nodes.length,
  });

  breakConnections(world, { session });
  return 'done';
}

/** Resumes and starts every application, and cancels pending moves. */
export function endApplicationFaults(world: World): ActionResult {
  const outside = externalClientsNode(world);
  if (outside === -1) return 'already';

  const { apps, moves } = own(world.parts, externalClientsRefAt(world, outside));
  const stopped = [...apps].filter(([, { process }]) => process !== 'running');
  for (const [app, state] of stopped) apps.set(app, { ...state, process: 'running' });
  const result = stopped.length + moves.size === 0 ? 'already' : 'done';
  moves.clear();
  return result;
}
