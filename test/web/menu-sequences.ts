// Plays the workbench's first scenario with three faults or repairs, each drawn from the menus of that moment.

import { drawBelow, makeKey, streamOf } from '../../src/base/random.ts';
import { clientMenu, leaderMenuItems, serverMenu } from '../../web/panes/ensemble/menus.ts';
import { isOnStage, trafficLines } from '../../web/panes/ensemble/traffic.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { cursorEvent, extendBranch, type Session } from '../../web/worker/session.ts';
import { click, flatten, type MenuFault } from './menu-faults.ts';
import { NOTHING, scenarioText } from './moment.ts';

export interface MenuClick extends MenuFault {
  /** The last event before it. */
  readonly after: number;
}

export interface Rest {
  readonly session: Session;
  readonly clicks: readonly MenuClick[];
}

/** A server in a loop would take too long. */
const EVENTS_MAX = 2500;
/** These are drawn half of the time, because they lead to the most takeovers. */
const FAVORITES = /: (?:Kill|Start|Restart|Wipe|Full|Isolate|Split|Resume)/;

export function openGroup(servers: number, seed = 1, time = 3e6): Session {
  const text = scenarioText('basics/live-group').replace('servers: 3', `servers: ${servers}`);
  const session = openSession({ text, file: 'group.yaml', seed: String(seed) });
  extendBranch(session, time, Infinity);
  moveTo(session, { time });
  return session;
}

export function takeLocks(session: Session): void {
  const clients = frameAt(session, NOTHING).live.clients.filter(isOnStage);
  const lines = trafficLines(clients, { rate: 1, kind: 'lock' });
  click(
    session,
    lines.map(([verb, value]) => ({ [verb]: value })),
  );
}

export function wait(session: Session, us: number): Session {
  const until = session.time + us;
  const isCutShort = extendBranch(session, until, EVENTS_MAX) >= EVENTS_MAX;
  session.time = isCutShort ? session.cursor.ensemble.world.now : until;
  return session;
}

/** Yields the session a few times after each click. Odd seeds have three servers, and every third has a lock. */
export function* playMenuSequence(seed: number): Generator<Rest> {
  const key = makeKey(String(seed));
  let draws = 0;
  const below = (limit: number): number => drawBelow(key, streamOf('menus'), draws++, limit);

  const session = openGroup(seed % 2 === 1 ? 3 : 5, seed);
  if (seed % 3 === 0) takeLocks(session);
  wait(session, below(3000) * 1000);

  const clicks: MenuClick[] = [];
  while (clicks.length < 3) {
    const offered = listOffered(session, below(2) === 0);
    const choices = below(2) === 0 ? offered.filter(({ label }) => FAVORITES.test(label)) : offered;
    const choice = choices[below(choices.length)]!;
    clicks.push({ ...choice, after: cursorEvent(session) });

    // A run that's playing moves on between the lines of one item.
    const gapUs = below(2) * 16_000;
    for (const line of choice.lines) {
      click(session, [line]);
      wait(session, gapUs);
    }

    for (let rests = 1 + below(3); rests > 0; rests--) yield { session: wait(session, 1e6 + below(7e6)), clicks };
  }
}

/** Returns the menus' items, except for those of Membership, which may restart the run. */
function listOffered(session: Session, prefersLeader: boolean): MenuFault[] {
  const { stage, live } = frameAt(session, NOTHING);
  const leaders = stage.servers.filter(({ role }) => role === 'leading');
  const ofServers = (servers: typeof leaders): MenuFault[] =>
    servers.flatMap((server) => {
      const items = serverMenu(stage, server).flat();
      return flatten(
        server.name,
        items.filter(({ label }) => label !== 'Membership'),
      );
    });
  if (prefersLeader && leaders.length > 0) return [...flatten('leader', leaderMenuItems(stage)), ...ofServers(leaders)];

  const clients = stage.clients.filter(({ node }) =>
    live.clients.some((each) => each.node === node && isOnStage(each)),
  );
  return [
    ...ofServers([...stage.servers]),
    ...clients.flatMap((client) => flatten(client.name, clientMenu(stage, client).flat())),
  ];
}
