/** Reads and edits a map's sites for a form. The rest of the text stays as it was written. */

import { removeEntry, setEntry } from '../../scenario/edit-entry.ts';
import { formatFlowYaml } from '../../scenario/format.ts';
import { groupSettingsOf } from '../../scenario/settings/quorum-groups.ts';
import { isRecord, readYaml, valueAt } from '../../scenario/yaml-text.ts';
import type { OutageMap } from './map.ts';

export interface SiteLayout {
  readonly name: string;
  readonly voters: number;
  readonly observers: number;
}

export const NEW_LINK_DELAY = '20ms';

/** What the form calls an ensemble without sites. */
const ONLY_SITE = 'main';

/** Returns null if a form would lose something, such as the servers' own names, weights, or a site's clients. */
export function readLayout({ keys, servers }: OutageMap): SiteLayout[] | null {
  const ensemble = mappingAt(keys, 'ensemble');
  if (Array.isArray(ensemble['servers']) || groupSettingsOf(ensemble).length > 0) return null;

  const names = Object.keys(mappingAt(keys, 'sites'));
  const hasClients = keys['clients'] !== undefined;
  if (names.length > 0 && (hasClients || servers.some(({ site }) => site === null))) return null;

  return (names.length === 0 ? [null] : names).map((name) => {
    const own = servers.filter(({ site }) => site === name);
    const voters = own.filter(({ isVoter }) => isVoter).length;
    return { name: name ?? ONLY_SITE, voters, observers: own.length - voters };
  });
}

/** Numbers the voters site by site, and then the observers. A pair of sites keeps its delay. Throws InputError. */
export function withLayout(text: string, sites: readonly SiteLayout[]): string {
  const { plain } = readYaml(text, 'scenario');
  const { servers: _, observers: __, ...settings } = mappingAt(plain, 'ensemble');
  const { between, ...network } = mappingAt(plain, 'network');
  const [voters, observers] = [countBefore(sites, 'voters'), countBefore(sites, 'observers')];

  const members = sites.map((site, i): [string, string[]] => {
    const earlier = sites.slice(0, i);
    const ownVoters = nameServers(countBefore(earlier, 'voters'), site.voters);
    return [site.name, [...ownVoters, ...nameServers(voters + countBefore(earlier, 'observers'), site.observers)]];
  });

  const delays = sites.flatMap(({ name: one }, i) =>
    sites.slice(i + 1).map(({ name: other }) => {
      const own = valueAt(between, [`${one} - ${other}`]) ?? valueAt(between, [`${other} - ${one}`]);
      return [`${one} - ${other}`, own ?? NEW_LINK_DELAY] as const;
    }),
  );

  const hasSites = sites.length > 1;
  const entries = {
    ensemble: { servers: voters, ...(observers > 0 && { observers }), ...settings },
    sites: hasSites ? Object.fromEntries(members) : {},
    network: { ...network, ...(hasSites && { between: Object.fromEntries(delays) }) },
  };
  return Object.entries(entries).reduce(
    (edited, [key, value]) =>
      Object.keys(value).length === 0 ? removeEntry(edited, [key]) : setEntry(edited, key, formatFlowYaml(value)),
    text,
  );
}

function countBefore(sites: readonly SiteLayout[], kind: 'voters' | 'observers'): number {
  return sites.reduce((sum, site) => sum + site[kind], 0);
}

function nameServers(before: number, length: number): string[] {
  return Array.from({ length }, (_, i) => `s${before + i + 1}`);
}

function mappingAt(plain: unknown, key: string): Readonly<Record<string, unknown>> {
  const value = valueAt(plain, [key]);
  return isRecord(value) ? value : {};
}
