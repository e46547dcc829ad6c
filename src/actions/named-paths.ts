/**
 * `as` gives the path that a `create` returned a name, and `$name` then stands for that path. Any other `$` is plain
 * text.
 */

import { bytesOfUtf8 } from '../base/bytes.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import type { World } from '../kernel/world.ts';
import type { Submission } from '../zookeeper/client/items.ts';
import type { Operation } from '../zookeeper/server/protocol.ts';
import { scriptMemoryOf } from './script-memory.ts';

/** Replaces each `$name` and `${name}` for which `pathOf` has a path. */
export function replacePathNames(
  text: string,
  names: readonly string[],
  pathOf: (name: string) => string | null,
): string {
  if (names.length === 0 || !text.includes('$')) return text;
  const choices = names.toSorted((a, b) => b.length - a.length).join('|');
  const reference = new RegExp(`\\$(?:(${choices})(?!\\w)|\\{(${choices})\\})`, 'g');
  return text.replace(reference, (whole, bare: string | undefined, braced: string) => pathOf(bare ?? braced) ?? whole);
}

export function listUsedPathNames(text: string, names: readonly string[]): string[] {
  return names.filter((name) => replacePathNames(text, names, (each) => (each === name ? '' : null)) !== text);
}

export function listPathNames(world: World): string[] {
  return scriptMemoryOf(world).paths.map(({ name }) => name);
}

/** Also lists those that the script has yet to give, so that a line reads the same during a run and before its replay. */
export function listKnownPathNames({ spec, world }: Ensemble): string[] {
  return [...(spec.pathNames ?? []), ...listPathNames(world)];
}

/** Null if the name's `create` hasn't succeeded. */
export function pathNamed(world: World, name: string): string | null {
  return scriptMemoryOf(world).paths.find((each) => each.name === name)?.path ?? null;
}

export function withNamedPaths(world: World, text: string): string {
  return text.includes('$') ? replacePathNames(text, listPathNames(world), (name) => pathNamed(world, name)) : text;
}

/** A valid path that takes a name's place in a parsed operation, until the line runs. */
export function placeholderFor(name: string): string {
  return `/$${name}$`;
}

/** Fills in the placeholders of these names. */
export function resolveOperation<T extends Submission | Operation>(
  world: World,
  operation: T,
  names: readonly string[],
): T {
  if (operation.op === 'multi' || operation.op === 'multiRead') {
    return { ...operation, ops: operation.ops.map((each) => resolveOperation(world, each, names)) };
  }
  const filled = Object.entries(operation).flatMap(([key, value]: readonly [string, unknown]) => {
    if (typeof value !== 'string') return [];
    const encode = (path: string): string => (key === 'data' ? bytesOfUtf8(path) : path);
    const fill = (text: string, name: string): string =>
      text.replaceAll(placeholderFor(name), () => encode(pathNamed(world, name) ?? `$${name}`));
    return [[key, names.reduce(fill, value)] as const];
  });
  return { ...operation, ...Object.fromEntries(filled) };
}

export function describeUnnamedPath(reference: string): string {
  return `${reference} has no path, because its create hasn't succeeded`;
}
