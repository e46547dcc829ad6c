/** Conditions on a znode's facts, such as `/lock has 2 children` or `alice holds /lock`. */

import { clientOfSession, describeClient, resolveClientRef, resolveSessionRefs } from '../../actions/client-ref.ts';
import { lowestChild } from '../../actions/lowest-child.ts';
import { isPathPattern, matchingPaths } from '../../actions/path-pattern.ts';
import { clientRefsOf, type NameBindings } from '../../actions/server-ref.ts';
import { unreachable } from '../../base/assert.ts';
import { utf8OfBytes } from '../../base/bytes.ts';
import { joinFirstFew, pluralize } from '../../base/english.ts';
import { peek } from '../../base/parts.ts';
import { compareText, truncateText } from '../../base/text.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { clientRefAt } from '../../ensemble/memory.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import { matchesPath } from '../../ensemble/request-pattern.ts';
import { isInRange, NOBODY, type Condition, type ZnodeFact } from '../../scenario/condition.ts';
import { sessionHex } from '../../zookeeper/server/session-id.ts';
import { childrenOf, nodeAt } from '../../zookeeper/server/tree/data-tree.ts';
import { childPath } from '../../zookeeper/server/tree/path.ts';
import { isEphemeral, type Znode } from '../../zookeeper/server/tree/znode.ts';

export type FactCondition = Extract<Condition, { readonly is: 'fact' }>;
export type Ownership = Extract<ZnodeFact, { readonly clients: string }>;
type OwnFact = Exclude<ZnodeFact, Ownership>;

/** A znode that has `*` in its own path takes precedence over the pattern, if it exists or the script creates it. */
export function existingPaths(
  { world: { parts }, spec }: Ensemble,
  { refs }: ServerHandle,
  path: string,
): Iterable<string> {
  if (nodeAt(parts, refs, path) !== null) return [path];
  return isPathPattern(path) && spec.literalPaths?.includes(path) !== true ? matchingPaths(parts, refs, path) : [];
}

export function dataAt({ world }: Ensemble, { refs }: ServerHandle, path: string): string {
  const data = nodeAt(world.parts, refs, path)?.data ?? null;
  return data === null ? 'null' : utf8OfBytes(data);
}

/** As with `=`, a pattern needs a match, and the fact must hold for each. */
export function factHolds(
  ensemble: Ensemble,
  { path, fact }: FactCondition,
  server: ServerHandle,
  bindings: NameBindings,
): boolean {
  if ('clients' in fact) return ownershipHolds(ensemble, server, path, fact, bindings);
  const znodes = znodesAt(ensemble, server, path);
  return znodes.length > 0 && znodes.every((znode) => isTrueOf(ensemble, server, znode, fact));
}

export function describeFact(ensemble: Ensemble, { path, fact }: FactCondition, server: ServerHandle): string {
  const znodes = znodesAt(ensemble, server, path);
  if (znodes.length === 0) return `${path} is missing`;
  if ('clients' in fact) return describeOwnership(ensemble, server, path, fact);
  return joinFirstFew(znodes.map((znode) => `${znode.path || '/'} ${describeZnode(ensemble, server, znode, fact)}`));
}

/** The ephemeral znode whose owner counts; null if there's none. */
export function findOwnedZnode(
  ensemble: Ensemble,
  { refs }: ServerHandle,
  path: string,
  { about }: Ownership,
): Znode | null {
  const { parts } = ensemble.world;
  const own = nodeAt(parts, refs, path);
  if (own !== null && isEphemeral(own)) return own;
  if (own !== null && about === 'owner') return null;

  const lowest =
    own !== null || isPathPattern(path) ? lowestChild(parts, refs, own === null ? path : `${own.path}/*`) : null;
  return lowest === null ? null : nodeAt(parts, refs, lowest);
}

/** Whether the fact is about having no owner. A client may also be named "nobody". */
export function meansNobody(ensemble: Ensemble, { clients }: Ownership): boolean {
  return clients === NOBODY && resolveClientRef(ensemble, NOBODY) === null;
}

/** Returns the path of a child that's given by its name, or already by its path. */
export function resolveChild(parent: string, name: string): string {
  return name.startsWith('/') ? name : childPath(parent, name);
}

export function childPaths({ world }: Ensemble, { refs }: ServerHandle, parent: string): string[] {
  return (childrenOf(world.parts, refs, parent) ?? []).map((name) => childPath(parent, name));
}

function znodesAt(ensemble: Ensemble, server: ServerHandle, path: string): Znode[] {
  return [...existingPaths(ensemble, server, path)].flatMap(
    (each) => nodeAt(ensemble.world.parts, server.refs, each) ?? [],
  );
}

function childNames({ world }: Ensemble, { refs }: ServerHandle, { path }: Znode): readonly string[] {
  return childrenOf(world.parts, refs, path || '/') ?? [];
}

function isTrueOf(ensemble: Ensemble, server: ServerHandle, znode: Znode, fact: OwnFact): boolean {
  switch (fact.about) {
    case 'version':
      return isInRange(znode.version, fact.range);
    case 'child-count':
      return isInRange(znode.children.length, fact.range);
    case 'children': {
      const children = childNames(ensemble, server, znode);
      const isIt = (name: string, child: string): boolean =>
        matchesPath(name, name.startsWith('/') ? `${znode.path}/${child}` : child);
      const hasEach = fact.names.every((name) => children.some((child) => isIt(name, child)));
      return hasEach && (!fact.isAll || children.every((child) => fact.names.some((name) => isIt(name, child))));
    }
    case 'ephemeral':
      return isEphemeral(znode) !== fact.not;
    case 'other-data':
      // Otherwise quotes alone would make the condition true.
      return ![fact.data, fact.data.replace(/^(["'])(.*)\1$/, '$2')].includes(
        dataAt(ensemble, server, znode.path || '/'),
      );
    default:
      return unreachable(fact);
  }
}

function describeZnode(ensemble: Ensemble, server: ServerHandle, znode: Znode, { about }: OwnFact): string {
  if (about === 'version') return `has version ${znode.version}`;
  if (about === 'ephemeral') return isEphemeral(znode) ? 'is ephemeral' : "isn't ephemeral";
  if (about === 'other-data') return `= ${truncateText(dataAt(ensemble, server, znode.path || '/'))}`;

  const children = childNames(ensemble, server, znode).toSorted(compareText);
  return children.length === 0
    ? 'has no children'
    : `has ${pluralize(children.length, 'child', 'children')} (${joinFirstFew(children)})`;
}

function ownershipHolds(
  ensemble: Ensemble,
  server: ServerHandle,
  path: string,
  fact: Ownership,
  bindings: NameBindings,
): boolean {
  const owned = findOwnedZnode(ensemble, server, path, fact);
  if (meansNobody(ensemble, fact)) return (owned === null) !== fact.not;
  if (owned === null) return fact.not && znodesAt(ensemble, server, path).length > 0;

  const owner = JSON.stringify(clientOfSession(ensemble, owned.ephemeralOwner));
  const named = clientRefsOf(ensemble, fact.clients, bindings).flatMap((ref) => resolveSessionRefs(ensemble, ref));
  const isNamed = named.some((client) => JSON.stringify(client) === owner);
  return fact.about === 'holder' ? isNamed && !isStillWaiting(ensemble, owned, path) : isNamed !== fact.not;
}

/** Until its `lock` or `elect` returns, the next line couldn't use the owner's turn. */
function isStillWaiting(ensemble: Ensemble, { ephemeralOwner }: Znode, path: string): boolean {
  const { world } = ensemble;
  const owner = clientOfSession(ensemble, ephemeralOwner);
  if (owner === null || !('node' in owner)) return false;

  const { sequences } = peek(world.parts, clientRefAt(world, owner.node));
  return sequences.some(({ command }) => (command.op === 'lock' || command.op === 'elect') && command.path === path);
}

function describeOwnership(ensemble: Ensemble, server: ServerHandle, path: string, fact: Ownership): string {
  const owned = findOwnedZnode(ensemble, server, path, fact);
  if (owned === null) {
    return `${path} isn't ephemeral${fact.about === 'holder' ? ', and has no ephemeral child' : ', so it has no owner'}`;
  }

  const owner = clientOfSession(ensemble, owned.ephemeralOwner);
  const isFormer = owner === null || ('session' in owner && ensemble.outside === null);
  const who = isFormer
    ? `an abandoned session (${sessionHex(owned.ephemeralOwner)})`
    : describeClient(owner, makeNameLookup(ensemble));
  const isWaiting = fact.about === 'holder' && isStillWaiting(ensemble, owned, path);
  return `${who} owns ${owned.path}${isWaiting ? ", but doesn't know yet that it's first in line" : ''}`;
}
