/** The faults and settings that the command palette offers. */
import type { PaletteCommand } from '../../run/command.ts';
import { sendQuery } from '../../run/connection.ts';
import { pause } from '../../run/controller.ts';
import { showPane, showPopup } from '../../run/navigate.ts';
import { openExperiment } from '../../run/open-experiment.ts';
import { showsRun } from '../../store/route.ts';
import { isChaosOn, type State } from '../../store/state.ts';
import { getState } from '../../store/store.ts';
import { COMMON_ACTIONS, paletteCommandLabel, linkBetweenItemText } from '../../text/menus.ts';
import { TRAFFIC_TEXT } from '../../text/traffic.ts';
import { canCarryRunOn } from '../result/actions.ts';
import { addClient, clearFaults, openMenu, performEnsembleActions, setChaosEnabled } from './actions.ts';
import { clientMenu, leaderMenuItems, serverMenu, type ActionMenuItem } from './menus.ts';
import { siteMenu } from './site-menu.ts';

export function faultCommands(state: State): PaletteCommand[] {
  const { stage, route, run } = state;
  if (run === null || !showsRun(route.page)) return [];

  const { servers, clients } = stage;
  const commandOf = ({ label, hint, icon, actions = [] }: ActionMenuItem): PaletteCommand => ({
    group: 'fault',
    label,
    hint,
    keywords: actions.flatMap((action) => ('command' in action || 'by' in action ? [] : action[0])).join(' '),
    ...(icon && { icon }),
    run: () => void performEnsembleActions(actions),
  });

  const commandsOf = (name: string, items: readonly ActionMenuItem[], within = ''): PaletteCommand[] =>
    items.flatMap((item) => {
      if (item.items !== undefined) return commandsOf(name, item.items, item.label);
      const label = servers.some((server) => server.name === item.label) ? `${within} to ${item.label}` : item.label;
      return item.opens === undefined ? [commandOf({ ...item, label: paletteCommandLabel(name, label) })] : [];
    });

  const inPane = (open: () => void) => (): void => {
    showPane('ensemble');
    open();
  };

  const links = servers.flatMap((one, i) =>
    servers.slice(i + 1).map((other): PaletteCommand => ({
      group: 'fault',
      icon: 'wave',
      ...linkBetweenItemText(one.name, other.name),
      run: inPane(() => openMenu({ a: one.node, b: other.node })),
    })),
  );

  const hasChaos = isChaosOn(state);
  return [
    ...leaderMenuItems(stage).map(commandOf),
    { group: 'fault', icon: 'wave', ...COMMON_ACTIONS.network, run: inPane(() => showPopup('network')) },
    {
      group: 'fault',
      icon: 'dice',
      ...COMMON_ACTIONS[hasChaos ? 'chaosOff' : 'chaosOn'],
      run: () => void setChaosEnabled(!hasChaos),
    },
    commandOf({ ...COMMON_ACTIONS.heal, actions: [['heal', 'all']] }),
    { group: 'fault', ...COMMON_ACTIONS.calm, run: () => void clearFaults() },
    { group: 'run', ...COMMON_ACTIONS.size, run: inPane(() => showPopup('size')) },
    ...(run.recorded === null
      ? [{ group: 'run', icon: 'plus', label: TRAFFIC_TEXT.add, run: () => void addClient() } as const]
      : []),
    ...(canCarryRunOn(state)
      ? [{ group: 'run', icon: 'clock', ...COMMON_ACTIONS.tickTime, run: () => void varyTickTime() } as const]
      : []),
    ...stage.sites.flatMap((site) => commandsOf(site.name, siteMenu(stage, site))),
    ...servers.flatMap((server) => commandsOf(server.name, serverMenu(stage, server).flat())),
    ...clients.flatMap((client) => commandsOf(client.name, clientMenu(stage, client).flat())),
    ...links,
  ];
}

async function varyTickTime(): Promise<void> {
  pause();
  const text = await sendQuery('variedRun', { event: getState().cursor.head, variesTick: true });
  if (text !== undefined) await openExperiment(text);
}
