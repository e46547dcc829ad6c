// The rules of the scene's layout, as pure geometry over generated ensembles.

import { expect, test } from 'vitest';
import { drawBelow, makeKey, streamOf } from '../../../src/base/random.ts';
import { countdownBox } from '../../../web/panes/ensemble/layout/clients.ts';
import { findFreeRoom, placeSiteLinkLabels } from '../../../web/panes/ensemble/layout/free-room.ts';
import {
  computeSceneLayout,
  routePastCountdown,
  type SceneLayout,
  type SceneNodes,
} from '../../../web/panes/ensemble/layout/layout.ts';
import type { LinkRoute } from '../../../web/panes/ensemble/layout/routes.ts';
import { boxWithFoot, serverParts } from '../../../web/panes/ensemble/layout/seats.ts';
import { hiddenArea, overlapArea, type Box } from '../../../web/robots/geometry.ts';
import { clientGroupName } from '../../../web/text/client-groups.ts';
import { SEED } from '../../support/sample.ts';

/** The stage in windows of 1440×900, 1024×768, and 390×844. */
const SIZES = [
  { width: 706, height: 352 },
  { width: 619, height: 292 },
  { width: 390, height: 254 },
];
const range = (n: number, from = 0): number[] => Array.from({ length: n }, (_, i) => from + i);

function generate(servers: number, hasSites: boolean, seed: string): SceneNodes {
  let draws = 0;
  const below = (n: number): number =>
    drawBelow(makeKey(`${servers} ${hasSites} ${seed}`), streamOf('layout'), draws++, n);
  const siteCount = hasSites ? 1 + below(5) : 0;
  const siteOf = range(servers).map(() => (hasSites ? below(siteCount + 1) : -1));
  const sides = 1 + below(2);
  return {
    servers: range(servers),
    sides: [],
    sites: range(siteCount).map((site) => range(servers).filter((node) => siteOf[node] === site)),
    clients: range([1, 2, 3, 6, 10, 40, 250][below(7)]!, servers).map((node) => {
      const home = below(servers);
      return { node, home, side: (home + Number(below(20) === 0)) % sides, site: below(siteCount + 1) - 1 };
    }),
  };
}

/** A demonstration's stage on a laptop and a phone, and the ordinary workbench's, while a request is followed. */
const FOLLOWED_CASES = [
  { width: 850, height: 370 },
  { width: 390, height: 400 },
  { width: 580, height: 290 },
].flatMap((size) =>
  [3, 4, 5].map((servers) => {
    const clients = [0, 1].map((home) => ({ node: servers + home, home, side: 0, site: -1 }));
    const nodes: SceneNodes = {
      servers: range(servers),
      sides: [],
      sites: [],
      clients,
      hasZnode: true,
      hasRequests: true,
    };
    return {
      name: `${size.width} px, ${servers} servers with a znode`,
      size,
      nodes,
      layout: computeSceneLayout(nodes, size),
    };
  }),
);

const GENERATED_CASES = SIZES.flatMap((size) =>
  range(15, 1).flatMap((servers) =>
    [false, true].map((hasSites) => {
      const nodes = generate(servers, hasSites, `${size.width} ${SEED}`);
      const name = `${size.width} px, ${servers} servers, ${nodes.sites.length} sites, ${nodes.clients.length} clients`;
      return { name, size, nodes, layout: computeSceneLayout(nodes, size) };
    }),
  ),
);

const CASES = [...GENERATED_CASES, ...FOLLOWED_CASES];

const failures = (breaks: (layout: SceneLayout, nodes: SceneNodes) => boolean): string[] =>
  CASES.filter(({ layout, nodes }) => breaks(layout, nodes)).map(({ name }) => name);

/** Walks along the line, so that the check shares no code with the router. */
function passesBehind(route: LinkRoute, boxes: readonly Box[]): boolean {
  const steps = Math.ceil(route.length / 5);
  const points = range(steps + 1).map((step) => route.at(step / steps));
  return boxes.some(({ x, y, width, height }) =>
    points.some((at) => Math.abs(at.x - x) < width / 2 - 0.5 && Math.abs(at.y - y) < height / 2 - 0.5),
  );
}

function drawnBoxes({ seats, groups, card }: SceneLayout, except: readonly (Box | undefined)[] = []): Box[] {
  const servers = [...seats.values()]
    .filter((seat) => !except.includes(seat))
    .flatMap((seat) => serverParts(seat, card));
  return [...servers, ...groups.map(({ box }) => box).filter((box) => !except.includes(box))];
}

test('nodes and their countdowns stay on the stage, and clients cover nothing', () => {
  expect(
    failures((layout) => {
      const seats = [...layout.seats.values()];
      const figures = layout.groups.map(({ box, figure }) => boxWithFoot(box, figure.foot));
      const servers = seats.flatMap((seat) => serverParts(seat, layout.card));
      return (
        seats.some((seat, i) => hiddenArea(seat, [...Object.values(layout.rooms), ...seats.slice(0, i)], layout) > 0) ||
        figures.some((box, i) => hiddenArea(box, [...servers, ...layout.captions, ...figures.slice(0, i)], layout) > 0)
      );
    }),
  ).toEqual([]);
});

test('no line passes behind another node', () => {
  expect(
    failures((layout, { servers }) => {
      const pairs = [
        ...servers.flatMap((a) => servers.slice(a + 1).map((b) => [a, b] as const)),
        // A client may also be trying another server.
        ...layout.groups.flatMap(({ nodes, home }) =>
          [home, (home + 1) % servers.length].map((server) => [nodes[0]!, server] as const),
        ),
      ];
      return pairs.some(([a, b]) =>
        passesBehind(layout.route(a, b)!, drawnBoxes(layout, [layout.boxes.get(a), layout.boxes.get(b)])),
      );
    }),
  ).toEqual([]);
});

test("a client's line doesn't cross its own countdown", () => {
  expect(
    failures((layout, { sites }) =>
      layout.groups.some(
        (group) =>
          sites.length === 0 && passesBehind(routePastCountdown(layout, group, group.home)!, [countdownBox(group)]),
      ),
    ),
  ).toEqual([]);
});

test('a figure holds only clients of one side and, without sites, sits beside their one server', () => {
  expect(
    failures((layout, { clients, sites }) =>
      layout.groups.some(({ nodes, home }) => {
        const members = clients.filter(({ node }) => nodes.includes(node));
        if (members.some(({ side }) => side !== members[0]!.side)) return true;
        return (
          sites.length === 0 &&
          (members.some((each) => each.home !== home) ||
            (layout.width > 600 && layout.route(nodes[0]!, home)!.length > 200))
        );
      }),
    ),
  ).toEqual([]);
});

test('every client has a place, with up to seven servers on a desktop', () => {
  const crowded = CASES.filter(
    ({ size, nodes }) => size.width > 600 && nodes.servers.length <= 7 && nodes.sites.length === 0,
  );
  expect(
    crowded
      .filter(({ layout, nodes }) => nodes.clients.some(({ node }) => !layout.boxes.has(node)))
      .map(({ name }) => name),
  ).toEqual([]);
});

test("sites hold their own nodes, don't overlap, and share one link that passes behind no other site", () => {
  expect(
    failures((layout, { sites, clients }) => {
      const frames = layout.panels.map(({ box }) => box);
      const members = [
        ...sites.flatMap((own, site) => own.map((node) => ({ node, site }))),
        ...clients.filter(({ site }) => site !== -1),
      ];

      const isOutside = (box: Box | undefined, frame: Box): boolean =>
        box !== undefined && overlapArea(box, frame) < box.width * box.height - 1;
      const isShared = ({ a, b, route }: SceneLayout['siteLinks'][number]): boolean =>
        (sites[a] ?? []).every((from) => (sites[b] ?? []).every((to) => layout.route(from, to) === route));
      return (
        frames.some((frame, i) => hiddenArea(frame, frames.slice(0, i), layout) > 0) ||
        members.some(({ node, site }) => isOutside(layout.outlines.get(node), frames[site]!)) ||
        layout.siteLinks.some((link) => !isShared(link) || passesBehind(link.route, frames))
      );
    }),
  ).toEqual([]);
});

test("clients don't move the servers of a site", () => {
  const moved = CASES.filter(({ nodes, size, layout }) => {
    const alone = computeSceneLayout({ ...nodes, clients: [] }, size);
    return JSON.stringify([...alone.seats]) !== JSON.stringify([...layout.seats]);
  });
  expect(moved.map(({ name }) => name)).toEqual([]);
});

test('labels of links between sites, and the card of a transfer, are whole and cover nothing', () => {
  const failed = failures((layout) => {
    const labels = placeSiteLinkLabels(layout, () => ['60 ms round trip', '60 ms']).map(({ box }) => box);
    const card = findFreeRoom(layout, { width: 214, height: 112 }, { x: 0, y: 0 }, [], labels);
    const boxes = card === null ? labels : [...labels, card];
    return boxes.some((box, i) => hiddenArea(box, [...drawnBoxes(layout), ...boxes.slice(0, i)], layout) > 0);
  });
  expect(failed).toEqual([]);
});

test('a demonstration has room for three servers’ details and both requests', () => {
  for (const { name, nodes, size, layout } of FOLLOWED_CASES) {
    if (size.height < 300 || (nodes.servers.length > 3 && size.width < 400)) continue;
    expect([layout.card.hasDetails, ...layout.groups.map(({ figure }) => figure.hasBubble)], name).toEqual([
      true,
      true,
      true,
    ]);
  }
});

test('long names keep the part that tells them apart, and fit', () => {
  const name = (length: number, ...names: string[]): string =>
    clientGroupName(
      names.map((each) => ({ name: each })),
      length,
    );

  expect([1001, 1002].map((id) => name(10, `kafka-broker-${id}`))).toEqual(['kafk…-1001', 'kafk…-1002']);
  expect([
    name(14, 'web1', 'web2'),
    name(14, 'alice', 'bob'),
    name(9, 'alice', 'bob'),
    name(5, 'alice', 'bob'),
  ]).toEqual(['web ×2', 'alice, bob', '2 clients', '×2']);

  const tooLong = range(30, 4).filter((length) =>
    [1, 2, 250].some((count) => name(length, ...range(count).map((i) => `kafka-broker-${i}`)).length > length),
  );
  expect(tooLong).toEqual([]);
});
