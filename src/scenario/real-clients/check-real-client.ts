/** Says why a line or a condition can't apply to a real client, although a simulated one could take its place. */

import { isNodeRef, refsInLine, type ParsedLine } from '../../actions/line.ts';
import { parseServerRefs, ROLE_NAMES } from '../../actions/server-ref.ts';
import { EXTERNAL_CLIENTS_NODE_NAME } from '../../ensemble/external-clients.ts';
import type { Condition } from '../condition.ts';

export interface RealClientNames {
  /** Applications, under the names that they connect with and those from `name-client`. */
  readonly apps: readonly string[];
  /** Names that `name-client` has given to other real clients. */
  readonly named: readonly string[];
  readonly runsApps: boolean;
}

/** Leaves out the names that also mean something else, which takes precedence. */
export function withoutTakenNames(
  { apps, named, runsApps }: RealClientNames,
  taken: readonly string[],
): RealClientNames {
  const isFree = (name: string): boolean => ![...taken, ...ROLE_NAMES, EXTERNAL_CLIENTS_NODE_NAME].includes(name);
  return { apps: apps.filter(isFree), named: named.filter((name) => isFree(name) && !apps.includes(name)), runsApps };
}

export function describeOwnRequests(app: string): string {
  return `${app} is a real application, so it sends its own requests. To send some from a script, add a simulated client to the scenario's "clients"`;
}

/** Returns null if the line can apply. */
export function realClientProblem(line: ParsedLine, { apps, named, runsApps }: RealClientNames): string | null {
  if (apps.length + named.length === 0) return null;
  const refs = refsInLine(line).flatMap((ref) =>
    isNodeRef(ref) || ref.names === 'client' || ref.names === 'clients'
      ? (parseServerRefs(ref.text) ?? [{ name: ref.text, except: [] }])
      : [],
  );

  const names = refs.map(({ name }) => name);
  const shared = names.find((name) => named.includes(name));
  if (shared !== undefined) {
    return `${shared} shares its ports with other clients, so "${line.verb}" can't single it out. Use cut-off, close, expire, or lose-reply, or give it its own ports with --app`;
  }

  const [spared] = refs.flatMap(({ name, except }) =>
    name === EXTERNAL_CLIENTS_NODE_NAME ? except.filter((each) => apps.includes(each)) : [],
  );
  if (spared !== undefined) {
    return `"${EXTERNAL_CLIENTS_NODE_NAME}" always includes ${spared}. Name the other applications instead`;
  }

  const app = names.find((name) => apps.includes(name));
  if (app === undefined) return null;

  switch (line.verb) {
    case 'kill':
    case 'start':
      return runsApps
        ? null
        : `Zablab doesn't run ${app}'s process, so it can't ${line.verb} it. Do that from your test${line.verb === 'kill' ? `, or use "cut-off: ${app}" or "pause: ${app}"` : ''}`;
    case 'stall':
    case 'unstall':
      return `${app} is a real application, so its threads aren't simulated. To stop all of it, use "pause: ${app}"`;
    case 'open':
      return `${app} is a real application, so only it can open a session. To make it need a new one, use "expire: ${app}"`;
    case 'workload':
      return describeOwnRequests(app);
    case 'recover':
      return `${app} is a real application, so "recover" can't leave it down. Use "calm: all", and then "cut-off: ${app}"`;
    default:
      return null;
  }
}

/** Returns null if the condition can hold. */
export function realClientConditionProblem(condition: Condition, { apps }: RealClientNames): string | null {
  if (condition.is !== 'noted' || condition.match['note']?.startsWith('outside-') === true) return null;
  const app = condition.nodes.find(({ name }) => apps.includes(name))?.name;
  return app === undefined
    ? null
    : `${app} is a real application, so its only notes are outside-heard and outside-lost. Use those, "${app} is connected", or "${app} received EVENT PATH"`;
}
