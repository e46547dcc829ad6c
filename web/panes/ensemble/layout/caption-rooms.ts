/** Reserves room for the picture's three captions: its subject, its count, and the key to its dots. */
import type { Box, Size } from '../../../robots/geometry.ts';
import { faultWordsBox, serverParts, type ServerPlacement } from './seats.ts';

export interface CaptionRooms {
  readonly subject: Box;
  readonly count: Box;
  /** On a narrow stage, this is the subject's box, which the key borrows while there are dots. */
  readonly key: Box;
}

export const CAPTION_LINE_HEIGHT = 16;
export const CAPTION_STRIP_HEIGHT = 18;
const MARGIN = 14;
const CORNER = { widthMin: 124, widthMax: 190, height: 2 * CAPTION_LINE_HEIGHT };
const KEY = { widthMin: 140, widthMax: 320 };
const STRIP = { countWidth: 186, threePartsMin: 540 };

/**
 * Returns the upper corners, and the gap between the lowest cards for the key; null if the servers leave too little of
 * them.
 */
export function captionsInCorners({ card, boxes, ports }: ServerPlacement, stage: Size): CaptionRooms | null {
  const parts = boxes.flatMap((box) => [...serverParts(box, card), faultWordsBox(box, card)]);
  const middle = stage.width / 2;

  const high = parts.filter(({ y, height }) => y - height / 2 < CORNER.height + 2);
  const reach = Math.max(0, ...high.map(({ x, width }) => Math.abs(x - middle) + width / 2));
  const width = Math.min(CORNER.widthMax, middle - reach - MARGIN - 2);

  // Ports lift the lowest link, which makes room for a second line.
  const keyHeight = (ports.size > 0 ? 2 : 1) * CAPTION_LINE_HEIGHT;
  const keyY = stage.height - keyHeight / 2 - (ports.size > 0 ? 6 : 1);
  const low = parts.filter(({ y, height }) => y + height / 2 > keyY - keyHeight / 2);
  const keyWidth = Math.min(
    KEY.widthMax,
    stage.width,
    ...low.map((box) => 2 * Math.abs(box.x - middle) - box.width - MARGIN),
  );
  if (width < CORNER.widthMin || keyWidth < KEY.widthMin) return null;

  const corner = { y: CORNER.height / 2 + 2, height: CORNER.height };
  return {
    subject: { ...corner, x: MARGIN + width / 2, width },
    count: { ...corner, x: stage.width - MARGIN - CORNER.widthMin / 2, width: CORNER.widthMin },
    key: { x: middle, y: keyY, width: keyWidth, height: keyHeight },
  };
}

/** Returns the key's box. On a narrow stage, it also borrows the count's while that's empty. */
export function keyRoom({ subject, count, key }: CaptionRooms, hasCount: boolean): Box {
  return key !== subject || hasCount ? key : { ...key, x: key.x + count.width / 2, width: key.width + count.width };
}

/** Returns the parts of one line along the bottom. */
export function captionsInStrip({ width, height }: Size): CaptionRooms {
  const between = (left: number, right: number): Box => ({
    x: (left + right) / 2,
    y: height - CAPTION_LINE_HEIGHT / 2,
    width: right - left,
    height: CAPTION_LINE_HEIGHT,
  });

  const end = width - MARGIN - STRIP.countWidth;
  const count = between(end, width - MARGIN);
  if (width >= STRIP.threePartsMin) {
    return { subject: between(MARGIN, end / 2), key: between(end / 2 + 4, end - 4), count };
  }

  const shared = between(MARGIN, end - 4);
  return { subject: shared, key: shared, count };
}
