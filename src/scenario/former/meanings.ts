/**
 * Rewrites what a run that was stored before 0.17.0 says, so that it means the same today. Converting it twice changes
 * nothing more.
 */

import { listAmbiguousValues } from '../ambiguous-values.ts';
import { isServerStall } from '../check-stall.ts';
import { declaredSets, expandDeclared, type DeclaredSets } from '../declared-names.ts';
import { scenarioDocumentSchema } from '../document.ts';
import { isRecord, isSameValue, valueAt, withValueAt, type YamlPath } from '../yaml-text.ts';
import { isEarlierCounterexample } from './meanings-version.ts';

export type Change = readonly [path: YamlPath, value: unknown];

/** Keys whose values are the user's own data. */
const DATA_KEYS: readonly string[] = ['options', 'program', 'code', 'data'];

/** Returns a file's keys, converted if it's an earlier version's counterexample. */
export function convertCounterexample(plain: unknown): unknown {
  return isRecord(plain) && isEarlierCounterexample(plain) ? applyChanges(plain, listChanges(plain)) : plain;
}

export function applyChanges(plain: unknown, changes: readonly Change[]): unknown {
  return changes.reduce((changed, [path, value]) => withValueAt(changed, path, value), plain);
}

/** `plain` is a scenario as it's written, or one of its lines. */
export function listChanges(plain: unknown): Change[] {
  return [
    ...listAmbiguousValues(plain).flatMap(({ path, literal }): Change[] =>
      path[0] === 'vary' ? [] : [[path, literal]],
    ),
    ...listVariableChanges(plain),
    ...listLineChanges(plain, []),
    ...listServerOrderChanges(plain),
  ];
}

/** A variable's minutes may end up anywhere. */
function listVariableChanges(plain: unknown): Change[] {
  const variables = valueAt(plain, ['vary']);
  if (!isRecord(variables)) return [];

  return Object.entries(variables).flatMap(([name, values]) =>
    replaceInTexts(values, ['vary', name], (text) => text.replaceAll(/(?<=(?:^|[ ,.])\d+)m(?=$|,)/g, 'min')),
  );
}

function listLineChanges(value: unknown, path: YamlPath): Change[] {
  if (Array.isArray(value)) return value.flatMap((each, i) => listLineChanges(each, [...path, i]));
  if (!isRecord(value)) return [];

  return Object.entries(value).flatMap(([key, each]): Change[] => {
    const at = [...path, key];
    if (key === 'partition') return replaceInTexts(each, at, withoutClientsInRest);
    if (key === 'stall' && isRecord(each)) return mayLackThread(each) ? [[at, { ...each, optional: 'true' }]] : [];
    return DATA_KEYS.includes(key) ? [] : listLineChanges(each, at);
  });
}

function withoutClientsInRest(text: string): string {
  return text.replace(/(?<=(?:^|[,|])\s*)rest(?=\s*(?:$|[,|]))/, 'other-servers');
}

function mayLackThread({ server, thread, optional }: Readonly<Record<string, unknown>>): boolean {
  return optional === undefined && !isServerStall({ server: String(server), thread: String(thread) });
}

function replaceInTexts(value: unknown, path: YamlPath, replace: (text: string) => string): Change[] {
  if (Array.isArray(value)) return value.flatMap((each, i) => replaceInTexts(each, [...path, i], replace));
  return typeof value === 'string' && replace(value) !== value ? [[path, replace(value)]] : [];
}

/** A client tried its servers in the ensemble's order, and those that a script adds came last. */
function listServerOrderChanges(plain: unknown): Change[] {
  const clients = valueAt(plain, ['clients']);
  if (!Array.isArray(clients)) return [];

  return clients.flatMap((client: unknown, i): Change[] => {
    const written = [valueAt(client, ['servers'])].flat().filter((each) => typeof each === 'string');
    const listed = written.flatMap((each) => each.split(/\s*,\s*/));
    if (listed.length === 0 || valueAt(client, ['shuffle']) === 'true' || listed.join().includes('$')) return [];

    const sets = readDeclaredSets(plain);
    const initial = sets.get('all') ?? [];
    const names = [...new Set(expandDeclared(sets, listed))];
    const added = names.filter((name) => !initial.includes(name));
    const ordered = [...initial.filter((name) => names.includes(name)), ...inOrderOfAdding(plain, added)];
    return isSameValue(names, ordered) ? [] : [[['clients', i, 'servers'], ordered]];
  });
}

function inOrderOfAdding(plain: unknown, names: readonly string[]): string[] {
  const script = valueAt(plain, ['script']);
  const adds = Array.isArray(script) ? script.map((line) => JSON.stringify(valueAt(line, ['add']) ?? '')) : [];
  const indexOf = (name: string): number => adds.findIndex((add) => add.includes(`"${name}"`));
  return names.toSorted((a, b) => indexOf(a) - indexOf(b));
}

/** Returns no sets if the servers depend on a variable or are invalid, which leaves the lists as they are. */
function readDeclaredSets(plain: unknown): DeclaredSets {
  const [servers, observers] = ['servers', 'observers'].map((key) => valueAt(plain, ['ensemble', key]));
  const parsed = scenarioDocumentSchema.safeParse({
    ensemble: { servers, observers },
    sites: valueAt(plain, ['sites']),
  });
  return parsed.success ? declaredSets({ ...parsed.data, name: '', clients: [] }) : new Map();
}
