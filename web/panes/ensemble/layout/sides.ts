/**
 * Moves the sides of a partition apart. Each gets a panel with its servers in rows, and a barrier separates it from the
 * next.
 */
import type { Box, Size } from '../../../robots/geometry.ts';
import { placeClientsInSide, type ClientGroup, type SceneClient } from './clients.ts';
import { SIDE_CARD_SIZES, type CardSize } from './seats.ts';

export interface SceneSide {
  /** Index in the stage's `islands`. */
  readonly side: number;
  readonly servers: readonly number[];
}

export interface SidePanel extends SceneSide {
  readonly box: Box;
  /** The row that says whether the side has a quorum. */
  readonly header: Box;
  readonly seats: ReadonlyMap<number, Box>;
  readonly groups: readonly ClientGroup[];
}

interface SidePlacement {
  /** Larger than the stage if not even the smallest cards fit. The scene is then scaled down. */
  readonly size: Size;
  readonly card: CardSize;
  readonly sides: readonly SidePanel[];
  readonly barriers: readonly Box[];
}

/** A side with the least room that it needs. */
interface Shape extends SceneSide, Size {
  readonly clients: readonly SceneClient[];
  readonly rows: number;
  /** The width kept for clients to the left of the servers, and the height above them. */
  readonly clientRoom: Size;
}

const MARGIN = { x: 6, y: 2 };
const PADDING = 8;
const HEADER = { width: 84, height: 24 };
const SIDE_GAP = 30;
const BARRIER_WIDTH = 16;
const CARD_GAP = { x: 12, y: 2, xMost: 150, yMost: 110 };
/** Room for a client with its status, for one with only its name, and for a chip. */
const CLIENT_ROOMS = [
  { width: 112, height: 60 },
  { width: 72, height: 56 },
  { width: 58, height: 32 },
];
const BAND_COUNTS = [1, 2, 3, 4];
/**
 * Which sides must be about square, in order of preference. In a column of four, most links are hidden and have no room
 * for a sign.
 */
const SQUARE_SIDES = ['all', 'of-four', 'none'] as const;

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
const cellHeight = ({ head, height }: CardSize): number => head + height;
const spareWidth = (band: readonly Shape[], stage: Size): number =>
  stage.width - 2 * MARGIN.x - SIDE_GAP * (band.length - 1) - sum(band.map(({ width }) => width));
const bandHeight = (bands: number, stage: Size): number =>
  (stage.height - 2 * MARGIN.y - SIDE_GAP * (bands - 1)) / bands;

/** Uses the largest card that fits. The sides stand in one band from left to right, unless they need several. */
export function placeSides(sides: readonly SceneSide[], clients: readonly SceneClient[], stage: Size): SidePlacement {
  const count = sum(sides.map(({ servers }) => servers.length));
  for (const card of SIDE_CARD_SIZES.filter(({ serversMax }) => count <= serversMax)) {
    const isWide = card.width > 110;
    // A client gives up its status only to keep the servers' roles and epochs in view.
    for (const room of CLIENT_ROOMS.slice(0, isWide ? 1 : undefined)) {
      for (const bandCount of BAND_COUNTS.slice(0, sides.length)) {
        for (const squares of SQUARE_SIDES.filter((each) => each !== 'none' || !isWide)) {
          const shapes = sides.flatMap((side) => {
            const isSquare = squares === 'all' || (squares === 'of-four' && side.servers.length === 4);
            const own = clients.filter((client) => client.side === side.side);
            const fitting = listShapes(side, own, card, room, isSquare).filter(
              ({ height }) => height <= bandHeight(bandCount, stage),
            );
            return fitting.toSorted((a, b) => a.width - b.width).slice(0, 1);
          });
          const bands = wrapIntoBands(shapes, stage);
          if (
            shapes.length === sides.length &&
            bands.length <= bandCount &&
            bands.every((band) => spareWidth(band, stage) >= 0)
          ) {
            return placeBands(bands, card, stage);
          }
        }
      }
    }
  }
  return placeSides(sides, clients, { width: stage.width * 1.1, height: stage.height * 1.1 });
}

function listShapes(
  side: SceneSide,
  clients: readonly SceneClient[],
  card: CardSize,
  room: Size,
  isSquare: boolean,
): Shape[] {
  const count = side.servers.length;
  if (count === 0) {
    const size = { width: Math.max(HEADER.width, room.width), height: HEADER.height + room.height };
    return [{ ...side, ...size, clients, rows: 0, clientRoom: room }];
  }
  return Array.from({ length: isSquare ? Math.ceil(Math.sqrt(count)) : count }, (_, i) => i + 1).flatMap((rows) => {
    const width = Math.ceil(count / rows) * (card.width + CARD_GAP.x) - CARD_GAP.x + 2 * PADDING;
    const height = HEADER.height + rows * (cellHeight(card) + CARD_GAP.y) + PADDING / 2;
    const plain = {
      ...side,
      clients,
      rows,
      width: Math.max(HEADER.width, width),
      height,
      clientRoom: { width: 0, height: 0 },
    };
    if (clients.length === 0) return [plain];

    // The tip of a triangle has room on both sides.
    if (count === 3 && rows === 2 && isSquare) {
      return [{ ...plain, width: Math.max(width, card.width + 2 * room.width) }];
    }

    return [
      {
        ...plain,
        width: Math.max(plain.width, Math.min(2, clients.length) * room.width),
        height: height + room.height,
        clientRoom: { ...room, width: 0 },
      },
      { ...plain, width: width + room.width, clientRoom: { ...room, height: 0 } },
    ];
  });
}

function wrapIntoBands(shapes: readonly Shape[], stage: Size): Shape[][] {
  if (spareWidth(shapes, stage) >= 0) return [[...shapes]];
  const bands: Shape[][] = [];
  for (const shape of shapes.toSorted((a, b) => b.width - a.width)) {
    const band = bands.find((each) => spareWidth([...each, shape], stage) >= 0);
    if (band === undefined) bands.push([shape]);
    else band.push(shape);
  }
  return bands;
}

function placeBands(bands: readonly (readonly Shape[])[], card: CardSize, stage: Size): SidePlacement {
  const height = bandHeight(bands.length, stage);
  const barriers: Box[] = [];
  const sides = bands.flatMap((band, row) => {
    const top = MARGIN.y + row * (height + SIDE_GAP);
    const y = top + height / 2;
    const stretch = 1 + spareWidth(band, stage) / sum(band.map(({ width }) => width));
    if (row > 0) {
      barriers.push({
        x: stage.width / 2,
        y: top - SIDE_GAP / 2,
        width: stage.width - 2 * MARGIN.x,
        height: BARRIER_WIDTH,
      });
    }

    let left = MARGIN.x;
    return band.map((shape, i) => {
      if (i > 0) barriers.push({ x: left - SIDE_GAP / 2, y, width: BARRIER_WIDTH, height });
      const width = shape.width * stretch;
      const box = { x: left + width / 2, y, width, height };
      left += width + SIDE_GAP;
      return fillPanel(shape, box, card);
    });
  });
  return { size: stage, card, sides, barriers };
}

function fillPanel(shape: Shape, box: Box, card: CardSize): SidePanel {
  const onStage = (inner: Box): Box => ({
    ...inner,
    x: inner.x + box.x - box.width / 2,
    y: inner.y + box.y - box.height / 2,
  });

  const header = { x: box.width / 2, y: HEADER.height / 2, width: box.width, height: HEADER.height };
  const seats = seatInRows(shape, box, card);
  const groups = placeClientsInSide(shape.clients, {
    stage: box,
    card,
    servers: seats,
    middle: [],
    isRing: false,
    reserved: [header],
  });

  return {
    side: shape.side,
    servers: shape.servers,
    box,
    header: onStage(header),
    seats: new Map([...seats].map(([node, seat]) => [node, onStage(seat)])),
    groups: groups.map((group) => ({ ...group, box: onStage(group.box) })),
  };
}

/** Shorter rows come first, so that three servers form a triangle. */
function seatInRows({ servers, rows, clientRoom }: Shape, panel: Size, card: CardSize): Map<number, Box> {
  const ys = spread(rows, cellHeight(card), HEADER.height + clientRoom.height, panel.height - PADDING, CARD_GAP.yMost);
  const boxes = ys.flatMap((middle, row) => {
    const xs = spread(
      Math.floor((servers.length + row) / rows),
      card.width,
      PADDING + clientRoom.width,
      panel.width - PADDING,
      CARD_GAP.xMost,
    );
    return xs.map((x) => ({ x, y: middle + card.head / 2, width: card.width, height: card.height }));
  });
  return new Map(boxes.map((seat, i) => [servers[i] ?? -1, seat]));
}

/** The centers of `count` equal lengths between two limits. */
function spread(count: number, length: number, from: number, to: number, gapMost: number): number[] {
  const gap = Math.min(gapMost, (to - from - count * length) / Math.max(1, count - 1));
  return Array.from({ length: count }, (_, i) => (from + to) / 2 + (i - (count - 1) / 2) * (length + gap));
}
