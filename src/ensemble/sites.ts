/** The sites of an ensemble: which servers and clients each has, and how far apart they are. */

import type { NetworkConfig } from '../kernel/network-state.ts';
import { nodeOf } from '../kernel/node-index.ts';
import type { Ensemble } from './ensemble.ts';
import { currentServers } from './views.ts';

/** Node indexes. Removed servers are left out. */
export interface SiteNodes {
  readonly servers: readonly number[];
  readonly clients: readonly number[];
}

export function siteNames({ sites = [] }: NetworkConfig): string[] {
  return sites.map(({ name }) => name);
}

/** Returns null if no site has this name. */
export function nodesOfSite(ensemble: Ensemble, name: string): SiteNodes | null {
  const site = ensemble.spec.network.sites?.findIndex((each) => each.name === name) ?? -1;
  if (site === -1) return null;
  const inSite = (handles: readonly { readonly node: number }[]): number[] =>
    handles.flatMap(({ node }) => (nodeOf(ensemble.world, node).site === site ? [node] : []));
  return { servers: inSite(currentServers(ensemble)), clients: inSite(ensemble.clients) };
}

/** Longest one-way delay that the settings allow, in microseconds. */
export function maxLatencyUs({ latencies, sites = [] }: NetworkConfig): number {
  return Math.max(...latencies, ...sites.flatMap(({ latenciesTo }) => latenciesTo.flatMap((each) => each ?? [])));
}
