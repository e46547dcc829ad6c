// Lists the faults that the workbench's menus offer, and clicks them as the page does.

import { findPackets } from '../../src/kernel/network-faults.ts';
import { clientMenu, messageMenu, serverMenu, type ActionMenuItem } from '../../web/panes/ensemble/menus.ts';
import { siteMenu } from '../../web/panes/ensemble/site-menu.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { openSession, performClick } from '../../web/worker/perform-action.ts';
import { extendBranch, type Session } from '../../web/worker/session.ts';
import { NOTHING, scenarioText } from './moment.ts';

export interface MenuFault {
  readonly label: string;
  readonly lines: readonly object[];
}

export const FAULT_AT = 5_000_000;

export function playTo(session: Session, time: number, stops?: () => boolean): void {
  extendBranch(session, time, Infinity, stops);
  session.time = stops?.() === true ? session.cursor.ensemble.world.now : time;
}

export function openAtFault(id = 'basics/live-ensemble', edit = (text: string) => text): Session {
  const session = openSession({ text: edit(scenarioText(id)), file: 'live.yaml', event: 0 });
  playTo(session, FAULT_AT);
  return session;
}

export function click(session: Session, lines: readonly object[]): void {
  for (const line of lines) performClick(session, JSON.stringify(line), session.time);
}

export function flatten(subject: string, items: readonly ActionMenuItem[]): MenuFault[] {
  return items.flatMap(({ label, actions = [], items: inner = [] }) => {
    const lines = actions.flatMap((action): object[] => (0 in action ? [{ [action[0]]: action[1] }] : []));
    return lines.length > 0 ? { label: `${subject}: ${label}`, lines } : flatten(subject, inner);
  });
}

/** The menus of a follower, the leader, and a client, and some settings of the links. */
export function listMenuFaults(): MenuFault[] {
  const { stage } = frameAt(openAtFault(), NOTHING);
  const bothWays = (keys: object): object[] => [
    { link: { from: 's2', to: 's3', ...keys } },
    { link: { from: 's3', to: 's2', ...keys } },
  ];
  return [
    ...stage.servers.slice(1).flatMap((server) => flatten(server.name, serverMenu(stage, server).flat())),
    ...flatten('alice', clientMenu(stage, stage.clients[0]!).flat()),
    { label: 'link: loss', lines: bothWays({ loss: '30%' }) },
    { label: 'link: delay', lines: bothWays({ latency: '200ms' }) },
    { label: 'link: cut', lines: [{ cut: 's2 <> s3' }] },
    { label: 'network: loss', lines: [{ network: { loss: '30%' } }] },
    { label: 'network: delay', lines: [{ network: { latency: '100ms' } }] },
  ];
}

export function listSiteFaults(session: Session): MenuFault[] {
  const { stage } = frameAt(session, NOTHING);
  return stage.sites.flatMap((site) => flatten(site.name, siteMenu(stage, site)));
}

/** Plays until a message of that type is in flight, and lists its menu. */
export function playToMessage(session: Session, type: string): MenuFault[] {
  playTo(session, session.time + 5e6, () =>
    findPackets(session.cursor.ensemble.world, {}).some(({ packet }) => packet.type === type),
  );
  const { stage } = frameAt(session, NOTHING);
  return flatten(
    type,
    messageMenu(
      stage,
      stage.messages.find((message) => message.type === type)!,
    ).flat(),
  );
}
