/**
 * Places an application's cards in one or two columns, left of a panel for ZooKeeper. Places depend only on the numbers
 * of seats.
 */
import type { Box, Size } from '../../../robots/geometry.ts';

export interface SeatCounts {
  readonly far: number;
  readonly near: number;
  readonly znodes: number;
  readonly servers: number;
}

export interface ApplicationLayout extends Size {
  readonly scale: number;
  /** On a phone, cards and rows have two short lines in place of a long one. */
  readonly isSlim: boolean;
  /** The far column's come first. */
  readonly cards: readonly Box[];
  /** The room for a card's labels, right of the card. */
  readonly labelRoom: Size;
  readonly panel: Box;
  readonly heading: Box;
  readonly servers: readonly Box[];
  readonly znodes: readonly Box[];
}

const WIDTH = { least: 380, slim: 560, twoColumns: 700, usual: 1040, most: 1160 } as const;
const USUAL_HEIGHT = 500;
const SCALE_MAX = 1.35;
const CARD = { pitchMin: 54, pitchMax: 140, height: 62 } as const;
const ROW = { pitchMin: 25, slimPitchMin: 31, pitchMax: 54, height: 38 } as const;
const SERVER = { width: 44, height: 48 } as const;
const HEADING = { width: 96, height: 22 } as const;
/** Room for the line that says why nothing can change. */
const NOTICE_HEIGHT = 16;
const SMALL_TREE_ROWS = 5;
const MARGIN = 8;

export const leftOf = ({ x, width }: Box): number => x - width / 2;
export const rightOf = ({ x, width }: Box): number => x + width / 2;

const clamp = (least: number, value: number, most: number): number =>
  Math.round(Math.max(least, Math.min(value, most)));

export function layOutApplication(counts: SeatCounts, frame: Size): ApplicationLayout {
  const roomy = Math.min(SCALE_MAX, frame.width / WIDTH.usual, frame.height / USUAL_HEIGHT);
  let scale = Math.min(Math.max(1, roomy), frame.width / WIDTH.least);
  const widthAt = (factor: number): number => Math.min(WIDTH.most, frame.width / factor);

  // A smaller scale also gives more width, which may allow a lower arrangement.
  while (neededHeight(counts, widthAt(scale)) > frame.height / scale) scale *= 0.98;

  const size = { width: widthAt(scale), height: frame.height / scale };
  const zooKeeper = placePanel(counts, size);
  return {
    ...size,
    scale,
    isSlim: size.width < WIDTH.slim,
    ...zooKeeper,
    ...placeCards(counts, size, leftOf(zooKeeper.panel)),
  };
}

export function neededHeight(counts: SeatCounts, width: number): number {
  const { far, near, znodes } = counts;
  const cards = width >= WIDTH.twoColumns ? Math.max(far, near) : far + near;
  const rowPitch = width < WIDTH.slim ? ROW.slimPitchMin : ROW.pitchMin;
  return 2 * MARGIN + Math.max(cards * CARD.pitchMin, measurePanel(counts, width).headHeight + znodes * rowPitch);
}

function measurePanel({ servers }: SeatCounts, stageWidth: number) {
  const isSlim = stageWidth < WIDTH.slim;
  const width = clamp(146, stageWidth * 0.34, 340);
  const inner = width - (isSlim ? 12 : 28);
  const isBeside = HEADING.width + servers * SERVER.width <= inner;
  const perLine = clamp(1, servers, Math.floor(inner / SERVER.width));
  const serversTop = isBeside ? 4 : 4 + HEADING.height;
  const headHeight = serversTop + Math.ceil(servers / perLine) * SERVER.height + NOTICE_HEIGHT;
  return { width, inner, isBeside, perLine, serversTop, headHeight, margin: isSlim ? 4 : 16 };
}

export function placePanel(
  counts: SeatCounts,
  stage: Size,
): Pick<ApplicationLayout, 'panel' | 'heading' | 'servers' | 'znodes'> {
  const { width, inner, isBeside, perLine, serversTop, headHeight, margin } = measurePanel(counts, stage.width);
  const x = stage.width - margin - width / 2;
  const panel = { x, y: stage.height / 2 + 2, width, height: stage.height - 2 * MARGIN + 4 };
  const heading = { x, y: MARGIN + headHeight / 2, width: inner, height: headHeight };

  const serversLeft = isBeside ? rightOf(heading) - perLine * SERVER.width : leftOf(heading);
  const servers = Array.from({ length: counts.servers }, (_, i) => ({
    ...SERVER,
    x: serversLeft + ((i % perLine) + 0.5) * SERVER.width,
    y: MARGIN + serversTop + (Math.floor(i / perLine) + 0.5) * SERVER.height,
  }));

  const pitch = Math.min(ROW.pitchMax, (stage.height - 2 * MARGIN - headHeight) / Math.max(1, counts.znodes));
  // A small tree grows downward. Recentering it would move every row.
  const centered = counts.znodes <= 1 ? 1 : Math.max(SMALL_TREE_ROWS, counts.znodes);
  const top = Math.max(MARGIN + headHeight, (stage.height - centered * pitch) / 2);
  const height = stage.width < WIDTH.slim ? clamp(29, pitch - 4, ROW.height) : clamp(22, pitch - 6, ROW.height);
  const znodes = Array.from({ length: counts.znodes }, (_, i) => ({
    x,
    y: top + (i + 0.5) * pitch,
    width: inner,
    height,
  }));

  return { panel, heading, servers, znodes };
}

function placeCards(
  { far, near }: SeatCounts,
  stage: Size,
  room: number,
): Pick<ApplicationLayout, 'cards' | 'labelRoom'> {
  const isSlim = stage.width < WIDTH.slim;
  const hasTwoColumns = far > 0 && stage.width >= WIDTH.twoColumns;
  const pitchOf = (count: number): number => Math.min(CARD.pitchMax, (stage.height - 2 * MARGIN) / count);
  const column = (count: number, left: number, width: number): Box[] =>
    Array.from({ length: count }, (_, i) => ({
      x: left + width / 2,
      y: stage.height / 2 + (i - (count - 1) / 2) * pitchOf(count),
      width,
      height: clamp(44, pitchOf(count) - 14, CARD.height),
    }));

  const width = isSlim ? clamp(92, room * 0.4, 130) : clamp(136, room * 0.275, 184);
  const farWidth = clamp(96, room * 0.19, 124);
  const callsWidth = clamp(22, (room - 300) * (hasTwoColumns ? 0.25 : 0.42), 150);
  const left = hasTwoColumns ? 16 + farWidth + callsWidth : callsWidth;
  const count = hasTwoColumns ? near : far + near;
  return {
    cards: [...(hasTwoColumns ? column(far, 16, farWidth) : []), ...column(count, left, width)],
    labelRoom: { width: Math.min(176, room - left - width - (isSlim ? 16 : 28)), height: pitchOf(count) },
  };
}
