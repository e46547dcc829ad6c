import { expect, test } from 'vitest';
import { computeSceneLayout } from '../../../web/panes/ensemble/layout/layout.ts';
import { hiddenArea } from '../../../web/robots/geometry.ts';

/** The stage in windows of 1440×900, 1024×768, and 390×844. */
const [WIDE, MEDIUM, PHONE] = [
  { width: 706, height: 352 },
  { width: 619, height: 292 },
  { width: 390, height: 254 },
];
const range = (n: number, from = 0): number[] => Array.from({ length: n }, (_, i) => from + i);
const layout = (servers: number, clients: number, size = WIDE) =>
  computeSceneLayout(
    {
      servers: range(servers),
      sites: [],
      sides: [],
      clients: range(clients, servers).map((node) => ({ node, home: node % servers, side: 0, site: -1 })),
    },
    size,
  );

test.for([WIDE, MEDIUM, PHONE])('1 to 15 servers and two clients fit $width px without overlapping', (size) => {
  const failed = range(15, 1).filter((count) => {
    const boxes = [...layout(count, 2, size).boxes.values()];
    return boxes.length !== count + 2 || boxes.some((box, i) => hiddenArea(box, boxes.slice(0, i), size) > 0);
  });
  expect(failed).toEqual([]);
});

test('cards shrink with the number of servers and with the stage', () => {
  const cards = (size: typeof WIDE): string[] => [3, 5, 9, 15].map((count) => layout(count, 0, size).card.name);
  expect(cards(WIDE)).toEqual(['large', 'medium', 'small', 'tiny']);
  expect(cards(MEDIUM)).toEqual(cards(WIDE));
  expect(cards(PHONE)).toEqual(['medium', 'small', 'tiny', 'bare']);
});

test.for([3, 5, 9, 15])("%i servers sit clockwise from the top, and clients don't move them", (count) => {
  const seats = [...layout(count, 0).boxes.values()];
  const angles = seats.map(({ x, y }) => (Math.atan2(x - WIDE.width / 2, 200 - y) + 2 * Math.PI) % (2 * Math.PI));
  expect(angles[0]).toBe(0);
  expect(angles).toEqual(angles.toSorted((a, b) => a - b));
  expect([...layout(count, 40).boxes.values()].slice(0, count)).toEqual(seats);
});
