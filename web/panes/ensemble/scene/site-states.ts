/** Works out how each site, and each link between two sites, is doing. */
import type { StageViewModel } from '../../../../src/view/stage/stage.ts';
import { roundTripTexts } from '../../../text/sites.ts';
import { placeSiteLinkLabels, type SiteLinkLabel } from '../layout/free-room.ts';
import type { SceneLayout, SiteLink } from '../layout/layout.ts';
import { isSiteLost, isStopped } from '../lookups.ts';

/** `busy` carries a leader's traffic, and `cut` carries nothing. */
type SiteLinkLook = 'busy' | 'idle' | 'cut';

export function siteLinkLook(stage: StageViewModel, { panelOf }: SceneLayout, { a, b }: SiteLink): SiteLinkLook {
  const [one, other] = [a, b].map((panel) =>
    [...stage.servers, ...stage.clients].filter(({ node }) => panelOf(node) === panel),
  );
  const links = stage.links.filter(
    (link) => Math.min(panelOf(link.a), panelOf(link.b)) === a && Math.max(panelOf(link.a), panelOf(link.b)) === b,
  );
  const isUp = (node: number): boolean => stage.servers.some((server) => server.node === node && !isStopped(server));
  if (links.some((link) => link.kind === 'quorum' && !link.cutAB && !link.cutBA && isUp(link.a) && isUp(link.b))) {
    return 'busy';
  }

  const sides = (nodes: typeof one): number[] =>
    stage.islands.flatMap((island, i) => (nodes?.some(({ node }) => island.includes(node)) === true ? i : []));
  const isApart = stage.islands.length > 1 && !sides(one).some((side) => sides(other).includes(side));
  return isApart || [a, b].some((site) => isSiteLost(stage, stage.sites[site])) ? 'cut' : 'idle';
}

export function siteLinkLabels(stage: Pick<StageViewModel, 'sites' | 'network'>, layout: SceneLayout): SiteLinkLabel[] {
  return placeSiteLinkLabels(layout, ({ a, b }) => {
    const [there, back] = [oneWayDelay(stage, a, b), oneWayDelay(stage, b, a)];
    return there === null || back === null ? [] : roundTripTexts(there.lowUs + back.lowUs, there.highUs + back.highUs);
  });
}

/** The range of delays from the servers of one site to those of another, with faults; null if the scenario gives none. */
function oneWayDelay(
  { sites, network }: Pick<StageViewModel, 'sites' | 'network'>,
  from: number,
  to: number,
): { readonly lowUs: number; readonly highUs: number } | null {
  const own = sites[from]?.delays.find(({ site }) => site === to);
  if (own === undefined) return null;

  const usual = network.usual.lowUs > Math.max(own.lowUs, network.initial.lowUs) ? network.usual : own;
  const [senders = [], receivers = []] = [sites[from], sites[to]].map((site) =>
    site?.servers.length === 0 ? site.clients : site?.servers,
  );
  const changed = network.overrides.filter((each) => senders.includes(each.from) && receivers.includes(each.to));
  const all =
    changed.length > 0 && changed.length === senders.length * receivers.length ? changed : [usual, ...changed];
  return { lowUs: Math.min(...all.map(({ lowUs }) => lowUs)), highUs: Math.max(...all.map(({ highUs }) => highUs)) };
}

/** The side of a partition that all of a panel's nodes are on; -1 if they're split, or if there's no partition. */
export function sideOfPanel(
  { islands }: Pick<StageViewModel, 'islands'>,
  { panelOf }: SceneLayout,
  panel: number,
): number {
  const sides = islands.flatMap((island, side) => (island.some((node) => panelOf(node) === panel) ? side : []));
  return islands.length > 1 && sides.length === 1 ? (sides[0] ?? -1) : -1;
}
