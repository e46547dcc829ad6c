/**
 * Places each site as a panel with its servers in a grid. Every server has a slot for clients, so servers never move
 * when clients do.
 */
import { expandBox, type Box, type Point, type Size } from '../../../robots/geometry.ts';
import { CHIP, groupClients, TALL_FIGURE, type ClientGroup, type FigureSize, type SceneClient } from './clients.ts';
import { roundCorners, routeAround, type LinkRoute } from './routes.ts';
import { CARD_SIZES, type CardSize } from './seats.ts';

export interface SitePanel {
  readonly box: Box;
  /** The row for the site's name and state. */
  readonly header: Box;
  readonly servers: ReadonlyMap<number, Box>;
  readonly groups: readonly ClientGroup[];
}

interface SitePlacement {
  /** Larger than the stage if the sites need more room. The scene is then scaled down. */
  readonly size: Size;
  readonly card: CardSize;
  readonly panels: readonly SitePanel[];
}

/** A larger card is worth scaling the scene down to about this fraction. */
const CARD_WORTH: Partial<Record<CardSize['name'], number>> = { medium: 1, small: 0.88, tiny: 0.76 };
const MARGIN = { x: 12, y: 4 };
const GAP = { x: 68, xMost: 240, y: 36, yMost: 70 };
const HEADER_HEIGHT = 22;
const PADDING = 6;
const CARD_GAP = 6;
const SLOT_HEIGHT = 30;
const SIDE_SLOT_WIDTH = 116;

interface Shape extends Size {
  readonly columns: number;
  readonly cell: Size;
  /** Whether the clients are beside the site's only server instead of below it. */
  readonly hasSideSlot: boolean;
}

interface Plan {
  readonly card: CardSize;
  readonly rows: readonly (readonly Shape[])[];
  readonly scale: number;
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
const rowHeight = (row: readonly Shape[]): number => Math.max(...row.map(({ height }) => height));
const rowWidth = (row: readonly Shape[], gap: number): number =>
  sum(row.map(({ width }) => width)) + gap * (row.length - 1);

/** `sites` lists each site's servers. */
export function placeSites(
  sites: readonly (readonly number[])[],
  clients: readonly SceneClient[],
  stage: Size,
): SitePlacement {
  const { card, rows, scale } = bestPlan(sites, stage);
  const size = { width: stage.width / scale, height: stage.height / scale };
  const spare = size.height - 2 * MARGIN.y - sum(rows.map(rowHeight));
  const gapY = rows.length === 1 ? 0 : Math.min(GAP.yMost, spare);
  let top = MARGIN.y + (spare - gapY) / 2;
  const frames = rows.flatMap((row) => {
    const gap =
      row.length === 1 ? 0 : Math.min(GAP.xMost, (size.width - 2 * MARGIN.x - rowWidth(row, 0)) / (row.length - 1));
    let left = (size.width - rowWidth(row, gap)) / 2;
    const placed = row.map((shape) => {
      const corner = { x: left, y: top };
      left += shape.width + gap;
      return { shape, corner };
    });

    top += rowHeight(row) + gapY;
    return placed;
  });

  const siteOf = ({ site, home }: SceneClient): number =>
    site === -1 ? sites.findIndex((servers) => servers.includes(home)) : site;
  const panels = frames.map(({ shape, corner }, i) =>
    fillPanel(
      shape,
      corner,
      card,
      sites[i] ?? [],
      clients.filter((client) => siteOf(client) === i),
    ),
  );

  return { size, card, panels };
}

function bestPlan(sites: readonly (readonly number[])[], stage: Size): Plan {
  const inFirstRow = sites.length === 2 ? [2, 1] : [Math.ceil(sites.length / 2)];
  const plans = CARD_SIZES.filter(({ name }) => name in CARD_WORTH).flatMap((card) =>
    inFirstRow.flatMap((count) =>
      [3, 4, 2, 5, 8, 1].flatMap((columnsMax) =>
        [true, false].map((isFlat): Plan => {
          const shapes = sites.map(({ length }) => shapeOf(length, columnsMax, isFlat, card));
          const rows = [shapes.slice(0, count), shapes.slice(count)].filter((row) => row.length > 0);
          const width = Math.max(...rows.map((row) => rowWidth(row, GAP.x))) + 2 * MARGIN.x;
          const height = sum(rows.map(rowHeight)) + GAP.y * (rows.length - 1) + 2 * MARGIN.y;
          return { card, rows, scale: Math.min(1, stage.width / width, stage.height / height) };
        }),
      ),
    ),
  );
  const worth = ({ card, scale }: Plan): number => scale * (CARD_WORTH[card.name] ?? 0);
  return plans.reduce((best, plan) => (worth(plan) > worth(best) ? plan : best));
}

function shapeOf(servers: number, columnsMax: number, isFlat: boolean, card: CardSize): Shape {
  const rows = Math.max(1, Math.ceil(servers / columnsMax));
  const columns = Math.max(1, Math.ceil(servers / rows));
  const hasSideSlot = isFlat && servers <= 1;
  const cell = {
    width: Math.max(2 * CHIP.width + 14, card.width + 32),
    height: card.head + card.height + CARD_GAP + (hasSideSlot ? PADDING : PADDING + SLOT_HEIGHT + CHIP.foot + 2),
  };

  const width = columns * cell.width + 2 * PADDING + (hasSideSlot ? SIDE_SLOT_WIDTH : 0);
  return { columns, cell, hasSideSlot, width, height: HEADER_HEIGHT + rows * cell.height };
}

function fillPanel(
  shape: Shape,
  corner: Point,
  card: CardSize,
  servers: readonly number[],
  clients: readonly SceneClient[],
): SitePanel {
  const { width, height, columns, cell, hasSideSlot } = shape;
  const seats = Array.from({ length: Math.max(1, servers.length) }, (_, i) => ({
    x: corner.x + PADDING + ((i % columns) + 0.5) * cell.width,
    y: corner.y + HEADER_HEIGHT + Math.floor(i / columns) * cell.height + card.head + card.height / 2,
    width: card.width,
    height: card.height,
  }));

  const slots = seats.map(({ x, y }) => ({
    center: hasSideSlot
      ? { x: x + (cell.width + SIDE_SLOT_WIDTH) / 2, y: y - (card.name === 'tiny' ? 6 : 12) }
      : { x, y: y + card.height / 2 + CARD_GAP + PADDING + SLOT_HEIGHT / 2 },
    groups: new Array<SceneClient[]>(),
  }));

  // All clients that use other sites' servers share a figure, which takes the emptiest slot once the others have
  // theirs.
  const slotOf = (client: SceneClient | undefined): number => servers.indexOf(client?.home ?? -1);
  const groups = groupClients(clients, (client) => `${slotOf(client)} ${client.side}`);
  for (const group of groups.toSorted((a, b) => slotOf(b[0]) - slotOf(a[0]))) {
    const choices = [slots[slotOf(group[0])], ...slots.toSorted((a, b) => a.groups.length - b.groups.length)];
    choices.find((slot) => slot !== undefined && slot.groups.length < 2)?.groups.push(group);
  }

  const whole: FigureSize =
    hasSideSlot && card.name !== 'tiny'
      ? TALL_FIGURE
      : { name: 'wide', width: (hasSideSlot ? SIDE_SLOT_WIDTH : cell.width) - 8, height: SLOT_HEIGHT, foot: CHIP.foot };

  return {
    box: { x: corner.x + width / 2, y: corner.y + height / 2, width, height },
    header: {
      x: corner.x + width / 2,
      y: corner.y + 3 + HEADER_HEIGHT / 2,
      width: width - 2 * PADDING,
      height: HEADER_HEIGHT - 2,
    },
    servers: new Map(seats.slice(0, servers.length).map((seat, i) => [servers[i] ?? -1, seat])),
    groups: slots.flatMap(({ center, groups: own }) =>
      own.map((group, i) => {
        const figure = own.length === 1 ? whole : CHIP;
        const shift = own.length === 1 ? 0 : i - 0.5;
        const place = hasSideSlot
          ? { x: center.x, y: center.y + shift * 34 }
          : { x: center.x + shift * (CHIP.width + 6), y: center.y };
        return {
          nodes: group.map(({ node }) => node),
          home: group[0]?.home ?? -1,
          figure,
          box: { ...place, width: figure.width, height: figure.height },
        };
      }),
    ),
  };
}

/** The one link between two sites, of which `a` comes first. It's level, upright, or bent once if it can be. */
export function routeBetweenSites(a: Box, b: Box, panels: readonly Box[], stage: Size): LinkRoute {
  const overlap = (one: number, oneLength: number, other: number, otherLength: number): number[] => {
    const [from, to] = [
      Math.max(one - oneLength / 2, other - otherLength / 2),
      Math.min(one + oneLength / 2, other + otherLength / 2),
    ];
    return to - from > 16 ? [(from + to) / 2] : [];
  };

  const toward = Math.sign(b.x - a.x);
  const bendX = a.x + toward * Math.min(a.width / 4, Math.abs(b.x - a.x) - b.width / 2 - 50);
  const canBend = panels.length === 3 && Math.abs(bendX - a.x) < a.width / 2 - 16 && toward !== 0;
  const preferred = [
    ...overlap(a.y, a.height, b.y, b.height).map((y) => [a, b].map(({ x }) => ({ x, y }))),
    ...(canBend ? [roundCorners([{ x: bendX, y: a.y }, { x: bendX, y: b.y }, b])] : []),
    ...overlap(a.x, a.width, b.x, b.width).map((x) => [a, b].map(({ y }) => ({ x, y }))),
    [a, b],
  ];

  const others = panels.filter((box) => box !== a && box !== b).map((box) => expandBox(box, 2));
  return routeAround(a, b, preferred, others, stage);
}
