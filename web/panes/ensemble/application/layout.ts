/** Places an application's cards in rows, above a band for ZooKeeper's servers. */
import type { Box, Size } from '../../../robots/geometry.ts';

export interface ApplicationLayout extends Size {
  /** Less than 1 if the frame is too small. */
  readonly scale: number;
  readonly rows: readonly (readonly Box[])[];
  readonly band: Box;
  readonly servers: readonly Box[];
  /** Whether the servers have room for their heads. */
  readonly isRoomy: boolean;
}

const MARGIN = 12;
const CARD = { least: 124, most: 216, low: 46, high: 62 } as const;
const GAP = { across: 10, least: 22, most: 64 } as const;
const SERVER = { least: 44, most: 116, height: 26, pitch: 32, head: 30 } as const;
const BAND_TITLE_WIDTH = 84;

/** `counts` has the number of cards in each row. */
export function layOutApplication(counts: readonly number[], serverCount: number, frame: Size): ApplicationLayout {
  const widthMin = Math.max(2, ...counts) * (CARD.least + GAP.across) + 2 * MARGIN;
  const seatsWidthOf = (width: number): number => width - 2 * MARGIN - BAND_TITLE_WIDTH - 4;
  const perLine = Math.max(1, Math.min(serverCount, Math.floor(seatsWidthOf(Math.max(widthMin, frame.width)) / SERVER.least)));
  const lines = Math.ceil(serverCount / perLine);
  const seatsHeight = lines * SERVER.pitch + 6;
  const heightMin = counts.length * (CARD.low + GAP.least) + seatsHeight;
  const scale = Math.min(1, frame.width / widthMin, frame.height / heightMin);
  const [width, height] = [frame.width / scale, frame.height / scale];
  const growth = counts.length * (CARD.high - CARD.low);
  const cardHeight = height >= heightMin + growth ? CARD.high : CARD.low;
  const isRoomy = lines === 1 && height >= heightMin + growth + 2 * SERVER.head;
  const bandHeight = seatsHeight + (isRoomy ? SERVER.head : 0);
  // The gap above the band has no labels, so it's half as high as the others.
  const gaps = Math.max(0.5, counts.length - 0.5);
  const spare = height - bandHeight - counts.length * cardHeight;
  const gap = Math.min(GAP.most, (spare - 11) / gaps);
  // A badge may stick out above the first row.
  const free = spare - gap * gaps;
  const top = Math.max(9, free / 2);
  const bottom = height - (free - top);
  const seat = seatsWidthOf(width) / perLine;
  return {
    width,
    height,
    scale,
    isRoomy,
    rows: counts.map((count, row) => {
      const pitch = Math.min(1.6 * CARD.most, (width - 2 * MARGIN + GAP.across) / count);
      const size = { width: Math.min(CARD.most, pitch - GAP.across), height: cardHeight };
      return Array.from({ length: count }, (_, i) => ({
        ...size,
        x: width / 2 + (i - (count - 1) / 2) * pitch,
        y: top + row * (cardHeight + gap) + cardHeight / 2,
      }));
    }),
    band: { x: width / 2, y: bottom - bandHeight / 2, width: width - 2 * MARGIN, height: bandHeight },
    servers: Array.from({ length: serverCount }, (_, i) => ({
      x: MARGIN + BAND_TITLE_WIDTH + ((i % perLine) + 0.5) * seat,
      y: bottom - 3 - (lines - Math.floor(i / perLine) - 0.5) * SERVER.pitch,
      width: Math.min(SERVER.most, seat - 5),
      height: SERVER.height,
    })),
  };
}
