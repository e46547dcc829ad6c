/** The names that a place in a scenario may use, and the checks of references against them. */

import { isOwnerRef } from '../actions/client-ref.ts';
import { parseServerRefs, ROLE_NAMES } from '../actions/server-ref.ts';
import { STATE_SELECTORS } from '../actions/server-states.ts';
import { parseDuration } from '../base/duration.ts';
import { explainUnknownTicket } from '../text/bugs/tickets.ts';
import type { MeasurementUnit } from '../text/measurements.ts';
import { type ServerRefList } from './condition.ts';
import type { SuggestedFix } from './error-with-fix.ts';
import { nearestName, unknownNameMessage } from './input-error.ts';
import { takesFor } from './modifiers.ts';
import { explainPacketName, findMeantPackets, PACKET_NAMES } from './packet-names.ts';
import type { Scenario } from './parse-scenario.ts';
import { type RealClientNames } from './real-clients/check-real-client.ts';
import type { YamlPath } from './yaml-text.ts';

export interface KnownNames {
  readonly servers: readonly string[];
  readonly clients: readonly string[];
  readonly groups: readonly string[];
  /** The clients and groups that run a program. */
  readonly programs: readonly string[];
  /** Name of the node of the real clients, if there is one. It can be cut off but not killed. */
  readonly outside: readonly string[];
  readonly realClients: RealClientNames;
  readonly sites: readonly string[];
  readonly mutations: readonly string[];
  readonly properties: readonly string[];
  /** The names that `as` has given to paths. */
  readonly pathNames?: readonly string[];
}

/** The known names, and the path of the value being checked. */
export interface Scope extends KnownNames {
  readonly bound: readonly string[];
  readonly measurements: ReadonlyMap<string, MeasurementUnit>;
  /** Paths that the script creates; null if other clients may create any path. */
  readonly paths: readonly string[] | null;
  /** Set in a lesson's step whose figure is a history. */
  readonly drawsHistory?: boolean;
  readonly path: YamlPath;
  readonly errorAt: Scenario['errorAt'];
}

export function fail({ errorAt, path }: Scope, message: string, fix?: SuggestedFix): never {
  throw errorAt(path, message, fix);
}

export function checkKnownName(what: string, name: string, known: readonly string[], scope: Scope): void {
  if (known.includes(name)) return;
  if (what === 'server' && scope.realClients.apps.includes(name)) {
    fail(scope, `"${name}" is an application, but this needs a server. Use a server's name, or a role such as leader`);
  }

  const isClient = scope.clients.includes(name) || scope.groups.includes(name) || isOwnerRef(name);
  if (what === 'server' && isClient && scope.path.at(-1) === 'restart') {
    fail(scope, `"restart" is for servers. To restart a client, use "kill: ${name}" and then "start: ${name}"`);
  }

  if (what === 'server' && isClient) {
    fail(
      scope,
      `"${name}" ${scope.groups.includes(name) ? 'is a group of clients' : 'is a client'}, but this needs a server. Use a server's name, or a verb for clients, such as "kill: ${name}" or "cut-off: ${name}"`,
    );
  }

  const isServer = scope.servers.includes(name) || ROLE_NAMES.includes(name);
  if (what === 'client' && isServer && ['disconnect', 'cut-off'].includes(String(scope.path.at(-1)))) {
    fail(scope, `"${scope.path.at(-1)}" is for clients. To cut off a server, use "isolate"`, { key: 'isolate' });
  }

  if (what === 'client' && (isServer || name === 'all') && scope.path.at(-1) === 'let-back') {
    fail(scope, '"let-back" needs a client. To restore every link, use "heal"', { key: 'heal', value: 'all' });
  }

  const better = nearestName(name, known);
  fail(
    scope,
    unknownNameMessage(what, name, known),
    better === null || name === '' ? { skipsDefault: true } : { swap: [name, better] },
  );
}

export function checkPacketName(name: string, scope: Scope): void {
  const meant = PACKET_NAMES.includes(name.toUpperCase()) ? [] : findMeantPackets(name);
  const [first] = meant;
  if (first === undefined) return checkKnownName('packet', name, PACKET_NAMES, scope);

  const message = `unknown packet "${name}": did you mean ${meant.map(explainPacketName).join(' or ')}?`;
  fail(scope, message, meant.length === 1 ? { swap: [name, first] } : { skipsDefault: true });
}

export function checkBugName(name: string, scope: Scope): void {
  const ticketError = scope.mutations.includes(name) ? null : explainUnknownTicket('mutation', name);
  if (ticketError !== null) fail(scope, ticketError, { skipsDefault: true });
  checkKnownName('mutation', name, scope.mutations, scope);
}

export function checkClientRefs(text: string, scope: Scope, what = 'client'): void {
  const known = [...scope.groups, ...scope.clients, ...scope.sites, ...scope.bound];
  const names = parseServerRefs(text)?.flatMap(({ name, except }) => [name, ...except]) ?? [text];
  for (const name of names) if (!isOwnerRef(name)) checkKnownName(what, name, known, scope);
}

export function checkRefs(text: string, scope: Scope, orClient: boolean): void {
  const refs =
    parseServerRefs(text) ??
    (scope.realClients.apps.includes(text) || isOwnerRef(text) ? [{ name: text, except: [] }] : null);
  if (refs === null) failForNoServers(text, scope);

  // A client may have a state's name, and the list in an error message shouldn't have every state.
  const isState = (name: string): boolean =>
    STATE_SELECTORS.includes(name) && ![...scope.clients, ...scope.groups].includes(name);
  const used = refs.flatMap(({ name, except }) => [name, ...except]).map((name) => name.toLowerCase());
  const states = STATE_SELECTORS.filter((name) => isState(name) && used.includes(name.toLowerCase()));
  checkNamesOf(refs, { ...scope, bound: [...scope.bound, ...states] }, orClient);
}

function failForNoServers(text: string, scope: Scope): never {
  const [, who = '', time = ''] = /^(.+?),? (?:for )?(\d.*)$/.exec(text) ?? [];
  const verb = String(scope.path.at(-1));
  if (parseDuration(time) !== null && takesFor(verb)) {
    fail(scope, '"for" is a key of its own', { key: verb, value: who, beside: { for: time } });
  }

  if (verb === 'isolate' && text.includes('>')) {
    fail(scope, '"isolate" blocks all of a server\'s links. For one link, use "cut"', { key: 'cut' });
  }

  const [, client = ''] = /^(?:the )?server of (\S+)$/.exec(text) ?? /^(\S+)['’]s server$/.exec(text) ?? [];
  if (scope.clients.includes(client)) {
    const [server] = scope.servers;
    const advice = `Put "move: { client: ${client}, to: ${server} }" and "until: ${client} is connected to ${server}" first, and name ${server} here`;
    fail(scope, `a line can't name a client's server. ${advice}`, { skipsDefault: true });
  }

  const count = Number(/^(\d+) followers?$/.exec(text)?.[1]);
  if (count === 1) {
    fail(scope, `a line can't count servers, but "follower" is one of them`, { swap: [text, 'follower'] });
  }

  if (count > 1) {
    const advice = `"followers" is all of them. For fewer, write a line with "follower" for each, or name them with "pick" and "as"`;
    fail(scope, `a line can't count servers. ${advice}`, {
      skipsDefault: true,
      ...(count === scope.servers.length - 1 && { swap: [text, 'followers'] }),
    });
  }

  const listed = text
    .replace(/^the /, '')
    .replace(/^(?=\d+$)/, 's')
    .replace(/,? and /, ', ');

  const fix: SuggestedFix =
    text === '' ? {} : parseServerRefs(listed) === null ? { skipsDefault: true } : { swap: [text, listed] };
  return fail(
    scope,
    `"${text}" doesn't name any servers. Use a name, a role such as leader, or "all except NAME"`,
    fix,
  );
}

export function checkNamesOf(
  refs: ServerRefList,
  scope: Scope,
  orClient: boolean,
  what = orClient ? 'server or client' : 'server',
): void {
  const names = [
    ...scope.servers,
    ...(orClient ? [...scope.groups, ...scope.clients] : []),
    ...scope.sites,
    ...ROLE_NAMES,
    ...scope.bound,
  ];
  for (const name of refs.flatMap((ref) => [ref.name, ...ref.except])) {
    if (!orClient || !isOwnerRef(name)) checkKnownName(what, name, names, scope);
  }
}
