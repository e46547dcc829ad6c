/** Works out the room that a scene leaves for labels on its links. */
import type { MessageViewModel } from '../../../../src/view/stage/messages.ts';
import type { StageViewModel } from '../../../../src/view/stage/stage.ts';
import type { Box } from '../../../robots/geometry.ts';
import { faultWords } from '../../../text/ensemble.ts';
import { countdownBox, figureParts } from '../layout/clients.ts';
import type { SceneLayout } from '../layout/layout.ts';
import type { LinkRoute } from '../layout/routes.ts';
import { faultWordsBox, isTinyCard, serverParts } from '../layout/seats.ts';
import { reserveSlots } from '../layout/slots.ts';
import { areApart, serverFaults } from '../lookups.ts';
import type { SceneView } from './context.tsx';
import type { LinkRoom } from './link-labels.ts';
import { linkRoute, type Wire } from './wires.ts';

/** Up to this many servers, links never cross, so the idle ones can always be seen. */
export const UNCROSSED_SERVERS_MAX = 3;
const SHORT_SITE_LINK = 110;

/** The slots that each layout had last. They outlast many frames. */
const latest = new WeakMap<SceneLayout, { readonly key: string; readonly slots: LinkRoom['slots'] }>();

/** The nodes and the captions. `counting` lists the nodes that have a countdown. */
export function listObstacles(stage: StageViewModel, layout: SceneLayout, counting: readonly number[]): Box[] {
  const { card, seats, groups, captions } = layout;
  const faulty = stage.servers.filter(
    (server) => faultWords(server, serverFaults(stage, server.node), isTinyCard(card)).length > 0,
  );
  return [
    ...captions,
    ...[...seats.values()].flatMap((seat) => serverParts(seat, card)),
    ...faulty.flatMap(({ node }) => seats.get(node) ?? []).map((seat) => faultWordsBox(seat, card)),
    ...groups.flatMap(figureParts),
    ...groups.filter(({ nodes }) => nodes.some((node) => counting.includes(node))).map(countdownBox),
  ];
}

/** Whether a link between sites hides its round trip for now. A short one has room for either that or a message. */
export function givesWayToMessages(
  route: LinkRoute,
  { stage, layout }: SceneView,
  messages: readonly MessageViewModel[],
): boolean {
  return (
    route.length < SHORT_SITE_LINK &&
    messages.some(({ from, to }) => linkRoute(layout, from, to) === route && !areApart(stage, from, to))
  );
}

export function findLinkRoom(layout: SceneLayout, wires: readonly Wire[], obstacles: readonly Box[]): LinkRoom {
  const visible = wires.filter(({ look }) => look !== 'idle' || layout.order.length <= UNCROSSED_SERVERS_MAX);
  const routes = [...visible, ...layout.siteLinks].map(({ route }) => route);

  // Between ports, idle links keep their slots too. Elsewhere there's only room for the links in use.
  const byEnds = wires.toSorted((one, other) => one.link.a - other.link.a || one.link.b - other.link.b);
  const reserved = layout.ports.size > 0 ? byEnds.map(({ route }) => route) : routes;
  const key = JSON.stringify([reserved.map(({ path }) => path), obstacles]);
  const known = latest.get(layout);
  const slots = known?.key === key ? known.slots : reserveSlots(reserved, obstacles, layout);
  latest.set(layout, { key, slots });
  return { stage: layout, obstacles, routes, slots };
}
