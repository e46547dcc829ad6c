// The layout of a partition, as pure geometry over generated sides.

import { expect, test } from 'vitest';
import { drawBelow, makeKey, streamOf } from '../../../src/base/random.ts';
import { computeSceneLayout } from '../../../web/panes/ensemble/layout/layout.ts';
import { boxWithFoot, boxWithRobotHead } from '../../../web/panes/ensemble/layout/seats.ts';
import { hiddenArea, overlapArea } from '../../../web/robots/geometry.ts';

/** The stage in windows of 1366×650, 1440×900, and 390×844. */
const SIZES = [
  { width: 582, height: 306 },
  { width: 706, height: 352 },
  { width: 390, height: 440 },
];

test.for(SIZES)('each side holds its own nodes, clear of each other and of the barrier, at $width px', (size) => {
  const failures: string[] = [];
  for (let seed = 0; seed < 130; seed++) {
    let draws = 0;
    const below = (n: number): number => drawBelow(makeKey(String(seed)), streamOf('sides'), draws++, n);
    const servers = Array.from({ length: 3 + (seed % 13) }, (_, i) => i);
    const count = [2, 2, 3, servers.length][below(4)]!;
    const sideOf = servers.map((node) => (node < count ? node : below(count)));
    const sides = servers
      .slice(0, count)
      .map((side) => ({ side, servers: servers.filter((node) => sideOf[node] === side) }));
    const clients = [100, 101].map((node) => ({ node, home: below(servers.length), side: below(count), site: -1 }));
    const layout = computeSceneLayout({ servers, clients, sides, sites: [] }, size);
    const { card, barriers, boxes } = layout;
    const frames = [...layout.sides.map(({ box }) => box), ...barriers];
    const isCrowded = layout.sides.some(({ box, header, seats, groups }) => {
      const cards = [...seats.values()];
      const figures = groups.map((group) => boxWithFoot(group.box, group.figure.foot));
      return [[...cards, ...figures], cards.map((each) => boxWithRobotHead(each, card))].some((all) =>
        all.some(
          (each, i) =>
            hiddenArea(each, [header, ...all.slice(0, i)], layout) > 0 ||
            overlapArea(each, box) < each.width * each.height - 1,
        ),
      );
    });

    const flaws = [
      isCrowded && 'crowded',
      frames.some((frame, i) => hiddenArea(frame, frames.slice(0, i), layout) > 0) && 'sides overlap',
      boxes.size < servers.length + clients.length && 'a node is missing',
      barriers.length !== count - 1 && 'a barrier is missing',
      servers.length <= 7 && size.width > 500 && (layout.width > size.width || card.width < 100) && 'shrunk',
    ].filter((flaw) => flaw !== false);

    if (flaws.length > 0) {
      failures.push(
        `${sides.map((side) => side.servers.length).join('|')}, clients in ${clients.map(({ side }) => side).join()}: ${flaws.join()}`,
      );
    }
  }
  expect(failures).toEqual([]);
});

test.for([...SIZES.slice(0, 2), { width: 643, height: 467 }, { width: 706, height: 700 }])(
  'a side of four is a square at $width×$height',
  (size) => {
    const servers = [0, 1, 2, 3, 4, 5, 6];
    const sides = [servers.slice(0, 4), servers.slice(4)].map((own, side) => ({ side, servers: own }));
    const clients = [100, 101].map((node) => ({ node, home: 0, side: 0, site: -1 }));
    const { seats } = computeSceneLayout({ servers, clients, sides, sites: [] }, size).sides.find(
      ({ side }) => side === 0,
    )!;
    expect(new Set([...seats.values()].map(({ y }) => y)).size).toBe(2);
  },
);
