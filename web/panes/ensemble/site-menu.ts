/** The menu of a site as data. */
import { formatDuration } from '../../../src/base/duration.ts';
import type { SiteViewModel } from '../../../src/view/stage/sites.ts';
import type { StageViewModel } from '../../../src/view/stage/stage.ts';
import { isolateSiteText, SITE_ACTIONS } from '../../text/sites.ts';
import type { EnsembleAction } from './actions.ts';
import { isSiteLost } from './lookups.ts';
import type { ActionMenuItem } from './menus.ts';

export function siteMenu(stage: StageViewModel, site: SiteViewModel): ActionMenuItem[] {
  const { name, servers, clients } = site;
  const isInUse = (each: SiteViewModel): boolean => each.servers.length + each.clients.length > 0;
  if (!isInUse(site)) return [];

  const setLinks = (keysFor: (delayUs: number) => object): EnsembleAction[] =>
    stage.sites.flatMap((other, i): EnsembleAction[] => {
      if (other === site || !isInUse(other)) return [];
      const keys = keysFor((site.delays.find((delay) => delay.site === i) ?? stage.network.usual).highUs);
      return [
        ['link', { from: name, to: other.name, ...keys }],
        ['link', { from: other.name, to: name, ...keys }],
      ];
    });

  const addDelay = (us: number): EnsembleAction[] => setLinks((delayUs) => ({ latency: formatDuration(delayUs + us) }));
  const links: ActionMenuItem[] = [
    { ...SITE_ACTIONS.delay, actions: addDelay(100_000) },
    { ...SITE_ACTIONS.longDelay, actions: addDelay(1_000_000) },
    { ...SITE_ACTIONS.narrow, actions: setLinks(() => ({ bandwidth: '20Mbit/s' })) },
    { ...SITE_ACTIONS.restoreLinks, actions: setLinks(() => ({})) },
  ];

  const power: ActionMenuItem = isSiteLost(stage, site)
    ? { ...SITE_ACTIONS.restore, icon: 'play', actions: [['start', name]] }
    : { ...SITE_ACTIONS.lose, icon: 'plug', actions: [['power-loss', name]] };
  return [
    ...(servers.length > 0 ? [power] : []),
    { ...isolateSiteText(clients.length), icon: 'cut', actions: [['partition', [name]]] },
    ...(stage.sites.filter(isInUse).length > 1 ? [{ ...SITE_ACTIONS.slow, icon: 'wave', items: links } as const] : []),
  ];
}
