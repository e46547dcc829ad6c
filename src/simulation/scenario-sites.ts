/** Reads and checks a scenario's `sites` and `network.between`. */

import { addedServerNames } from '../actions/line.ts';
import type { Site } from '../kernel/network-state.ts';
import { declaredSets } from '../scenario/declared-names.ts';
import type { ScenarioDocument } from '../scenario/document.ts';
import { unknownNameMessage } from '../scenario/input-error.ts';
import type { Scenario } from '../scenario/parse-scenario.ts';

/** The delays form a table of all pairs. */
const SITES_MAX = 32;

/** The document must have passed `validateSites`. */
export function scenarioSites(document: ScenarioDocument): Site[] {
  const names = Object.keys(document.sites ?? {});
  const sets = declaredSets(document);
  const pairs = Object.entries(document.network?.between ?? {}).map(([text, latencies]) => ({
    ends: parsePair(text, names),
    latencies,
  }));
  return names.map((name) => ({
    name,
    members: sets.get(name) ?? [],
    latenciesTo: names.map((other) =>
      other === name
        ? null
        : (pairs.find(({ ends }) => ends.includes(name) && ends.includes(other))?.latencies ?? null),
    ),
  }));
}

/** Splits `east - west`. Names may contain dashes themselves, so `east-west` is split wherever that gives two sites. */
function parsePair(text: string, sites: readonly string[]): string[] {
  for (const one of sites) {
    const other = text.startsWith(one) ? /^\s*-\s*(.+)$/.exec(text.slice(one.length))?.[1] : undefined;
    if (other !== undefined && sites.includes(other)) return [one, other];
  }
  return text.split(/\s+-\s+/);
}

/** Throws an InputError for the first error. */
export function validateSites(scenario: Scenario, servers: readonly string[], clients: readonly string[]): void {
  const { document, errorAt } = scenario;
  const sites = scenarioSites(document);
  if (sites.length > SITES_MAX) {
    throw errorAt(['sites'], `a scenario can have at most ${SITES_MAX} sites, but this one has ${sites.length}`);
  }

  const known = [...servers, ...addedServerNames(scenario.lines), ...clients];
  const siteOfMember = new Map<string, string>();
  for (const { name, members } of sites) {
    for (const member of members) {
      if (!known.includes(member)) {
        throw errorAt(['sites', name], unknownNameMessage('server or client', member, known));
      }
      const other = siteOfMember.get(member);
      if (other !== undefined) {
        throw errorAt(['sites', name], `${member} is already in ${other}. List each server and client only once`);
      }
      siteOfMember.set(member, name);
    }
  }

  if (document.network?.between === undefined) return;
  validatePairs(
    scenario,
    sites.map(({ name }) => name),
  );

  // Such a server would be close to every site, which makes the latencies look better than they are.
  const homeless = servers.find((name) => !siteOfMember.has(name));
  if (homeless !== undefined) {
    throw errorAt(['sites'], `${homeless} isn't in any site. With "between", every server needs one`, {
      at: ['sites', sites[0]?.name ?? ''],
      value: [...(document.sites?.[sites[0]?.name ?? ''] ?? []), homeless],
    });
  }
}

function validatePairs({ document, errorAt }: Scenario, sites: readonly string[]): void {
  const path = ['network', 'between'];
  if (sites.length < 2) throw errorAt(path, '"between" needs at least two sites', { at: ['sites'] });

  const seen = new Set<string>();
  for (const text of Object.keys(document.network?.between ?? {})) {
    const here = [...path, text];
    const fix = { key: `${sites[0]} - ${sites[1]}` };
    const ends = parsePair(text, sites);
    if (ends.length !== 2) throw errorAt(here, `"${text}" isn't a pair of sites`, fix);

    const unknown = ends.find((end) => !sites.includes(end));
    if (unknown !== undefined) throw errorAt(here, unknownNameMessage('site', unknown, sites), fix);

    if (ends[0] === ends[1]) {
      throw errorAt(here, `"${text}" names one site twice. Set the delay inside sites with the network's "latency"`, {
        isUnwanted: true,
      });
    }

    if (seen.has(ends.join(' - '))) {
      throw errorAt(here, `"${text}" already has a delay. Each pair has one, for both directions`, {
        isUnwanted: true,
      });
    }

    seen.add(ends.join(' - ')).add(ends.toReversed().join(' - '));
  }

  const missing = sites
    .flatMap((one, i) => sites.slice(i + 1).map((other) => `${one} - ${other}`))
    .find((pair) => !seen.has(pair));
  if (missing !== undefined) {
    throw errorAt(path, `"between" has no delay for ${missing}`, { at: [...path, missing], value: '30ms' });
  }
}
