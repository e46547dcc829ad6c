/** Sites for the ensemble diagram: their nodes, and the delay between each pair. */

import type { Ensemble } from '../../ensemble/ensemble.ts';
import { nodesOfSite, type SiteNodes } from '../../ensemble/sites.ts';

export interface SiteViewModel extends SiteNodes {
  readonly name: string;
  /** The scenario's one-way delays to other sites, which `site` indexes. Faults aren't included. */
  readonly delays: readonly { readonly site: number; readonly lowUs: number; readonly highUs: number }[];
}

export function siteViewModels(ensemble: Ensemble): SiteViewModel[] {
  return (ensemble.spec.network.sites ?? []).map(({ name, latenciesTo }) => ({
    name,
    ...(nodesOfSite(ensemble, name) ?? { servers: [], clients: [] }),
    delays: latenciesTo.flatMap((each, site) =>
      each === null ? [] : [{ site, lowUs: Math.min(...each), highUs: Math.max(...each) }],
    ),
  }));
}
