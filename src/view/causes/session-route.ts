/** The way of a session's heartbeats: from its client to its server, and from there to the leader. */

import type { Action } from '../../actions/action.ts';
import { isVerbDefinedAction, ACTION_RECORDS, type VerbDefinedAction } from '../../actions/catalog.ts';
import type { ClientName } from '../../actions/fields.ts';
import type { EventNote } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import { endpointOfApp } from '../../ensemble/applications.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { ExternalClient } from '../../ensemble/external-clients-state.ts';
import { groupOfEndpoint } from '../../kernel/network-faults.ts';
import { hostOfEndpoint } from '../../kernel/node-index.ts';
import { entriesUpTo } from '../record/binary-search.ts';
import { isAbout, lastHeard, type SessionContact } from '../record/session-contacts.ts';
import type { CauseEvidence } from './evidence.ts';

/** Its nodes are endpoints, and -1 if they're unknown. */
export interface SessionRoute {
  readonly session: string;
  readonly client: number;
  readonly isSimulated: boolean;
  readonly server: number;
  readonly leader: number;
  /** The last packet that the client itself sent to any server. */
  readonly word: SessionContact | null;
  /** When the leader last heard of the session. */
  readonly heard: SessionContact | null;
  /** Whether the leader knows of the client's last packet. */
  readonly isRelayed: boolean;
}

/** Returns a session's route to the leader `node`, as of an event. */
export function findSessionRoute(
  ensemble: Ensemble,
  { entries, hearings }: CauseEvidence,
  { event, node: leader, session }: { readonly event: number; readonly node: number; readonly session: string },
): SessionRoute {
  const isGrant = (note: EventNote): boolean => note.type === 'client-session' && note.session === session;
  const grant = entriesUpTo(entries, event - 1).findLast(({ notes }) => notes.some(isGrant));
  const caller = callersOf(ensemble).findLast((each) => each.session === session);
  const client = grant?.node ?? endpointOfApp(ensemble, caller?.app ?? '');

  const word = entriesUpTo(hearings, event).findLast((each) => each.learner === -1 && isAbout(each, session)) ?? null;
  const heard = lastHeard(hearings, event, leader, session);
  const isRelayed = word === null || (heard !== null && heard.event >= word.event);

  // A client that has sent nothing since it connected has no last packet.
  const server = word?.node ?? grant?.notes.find((note) => note.type === 'client-state')?.server ?? -1;
  return { session, client, isSimulated: grant !== undefined, server, leader, word, heard, isRelayed };
}

export function obstructsRoute(before: Ensemble, note: EventNote, node: number, way: SessionRoute): boolean {
  const { client, server, leader } = way;
  switch (note.type) {
    case 'node-down':
    case 'node-paused':
    case 'node-resumed':
    case 'node-up':
      return node === client || node === server;
    case 'client-state':
      return node === client;
    case 'state':
      return node === server && server !== leader;
    case 'outside-lost':
      return sessionOf(before, note.connection) === way.session;
    case 'acted':
      return note.applied && affectsRoute(before, note.action, way);
    default:
      return false;
  }
}

/** Whether the action affects a node on the route or a connection between two of them. */
function affectsRoute(before: Ensemble, action: Action, way: SessionRoute): boolean {
  if (isVerbDefinedAction(action)) {
    return ACTION_RECORDS[action.type].affectsSessions && targetsRoute(before, action, way);
  }
  if (action.type === 'app-process') return action.endpoint === way.client;
  return action.type === 'tcp-close' && sessionOf(before, action.connection) === way.session;
}

/** Whether the nodes named in the action's fields are on the route. An action without such fields applies everywhere. */
function targetsRoute(before: Ensemble, action: VerbDefinedAction, way: SessionRoute): boolean {
  const { client, server, leader } = way;
  const links = [
    [client, server],
    [server, leader],
  ];

  const isBetween = (a: number, b: number): boolean =>
    links.some(
      (ends) =>
        a !== b &&
        [a, b].every((node) => ends.some((end) => end === node || hostOfEndpoint(before.world, end) === node)),
    );
  if ('client' in action) return isClient(before, action.client, way);
  if ('node' in action) return [client, server, leader].includes(action.node);
  if ('from' in action) return isBetween(action.from, action.to);
  if ('a' in action) return isBetween(action.a, action.b);
  if (!('groups' in action)) return true;

  const groupOf = (node = -1): number => groupOfEndpoint(before.world, action.groups, node);
  return links.some(([a, b]) => groupOf(a) !== groupOf(b));
}

function isClient(before: Ensemble, name: ClientName, { client, session }: SessionRoute): boolean {
  if ('node' in name) return name.node === client;
  if ('app' in name) return callersOf(before).some((caller) => caller.app === name.app && caller.session === session);
  return session === ('session' in name ? name.session : sessionOf(before, name.connection));
}

function callersOf({ world, outside }: Ensemble): ExternalClient[] {
  return outside === null ? [] : [...peek(world.parts, outside.outside).callers.values()];
}

/** Returns the session of a real client's connection; '' for none. */
export function sessionOf({ world, outside }: Ensemble, connection: number): string {
  return (outside === null ? undefined : peek(world.parts, outside.outside).callers.get(connection)?.session) ?? '';
}
