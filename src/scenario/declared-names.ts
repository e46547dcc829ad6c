/** Resolves the names whose members are known before the run: groups, sites, `all`, `voters`, and `observers`. */

import { parseServerRefs } from '../actions/server-ref.ts';
import { makeServerOptions } from '../ensemble/spec.ts';
import type { ScenarioDocument } from './document.ts';
import { groupNames } from './workloads/client-groups.ts';

export type DeclaredSets = ReadonlyMap<string, readonly string[]>;

export function declaredSets({ ensemble = {}, clients = [], sites = {} }: ScenarioDocument): DeclaredSets {
  const { servers = 3, observers = 0 } = ensemble;
  const all =
    typeof servers === 'object'
      ? servers
      : makeServerOptions(servers, observers).map(({ name }, i) => ({ name, observer: i >= servers }));

  const namesOf = (nodes: readonly { readonly name: string }[]): string[] => nodes.map(({ name }) => name);
  const sets = new Map([
    ['all', namesOf(all)],
    ['voters', namesOf(all.filter(({ observer }) => observer !== true))],
    ['observers', namesOf(all.filter(({ observer }) => observer === true))],
    ...groupNames(clients).map((name): [string, string[]] => [
      name,
      namesOf(clients.filter(({ group }) => group === name)),
    ]),
  ]);

  return new Map([
    ...Object.entries(sites).map(([site, members]) => [site, expandDeclared(sets, members)] as const),
    ...sets,
  ]);
}

/** Any other name stays as it is. So does a text whose exception removes nothing, so that a misspelled one is reported. */
export function expandDeclared(sets: DeclaredSets, texts: readonly string[]): string[] {
  const membersOf = (name: string): readonly string[] => sets.get(name) ?? [name];
  return texts.flatMap((text) => {
    const [ref, other] = parseServerRefs(text) ?? [];
    if (ref === undefined || other !== undefined) return text;

    const members = membersOf(ref.name);
    if (!ref.except.every((name) => sets.has(name) || members.includes(name))) return text;

    const without = ref.except.flatMap(membersOf);
    return members.filter((name) => !without.includes(name));
  });
}
