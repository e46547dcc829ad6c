/** Finds room for a diagram's numbers and labels. Each function adds the box that it returns to `taken`. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** Its point is its center. */
export type Box = Point & Size;

const BADGE_PX = 18;
const CHARACTER_PX = 6.4;
const LABEL_HEIGHT_PX = 14;
/** How far along its arrow a label may stand, best first. */
const LABEL_SHARES = [0.5, 0.35, 0.65, 0.25, 0.75, 0.15, 0.85];

/** A step's number is shown even if there's no room for it. */
export function placeBadge({ x, y }: Point, prefersBelow: boolean, taken: Box[], room: Size): Box {
  const boxAt = (distance: number): Box => ({
    x,
    y: y + (prefersBelow ? distance : -distance) * BADGE_PX,
    width: BADGE_PX,
    height: BADGE_PX,
  });
  const box = [1, -1, 2, -2, 0].map(boxAt).find((each) => isFree(each, taken, room)) ?? boxAt(1);
  taken.push(box);
  return box;
}

export function placeLabel(text: string, from: Point, to: Point, taken: Box[], room: Size): Box | null {
  const width = (text.length + 1) * CHARACTER_PX;
  const boxAt = (share: number): Box => ({
    x: Math.max(width / 2, Math.min(room.width - width / 2, from.x + share * (to.x - from.x))),
    y: from.y + share * (to.y - from.y),
    width,
    height: LABEL_HEIGHT_PX,
  });

  const box = LABEL_SHARES.map(boxAt).find((each) => isFree(each, taken, room));
  if (box !== undefined) taken.push(box);
  return box ?? null;
}

function isFree({ x, y, width, height }: Box, taken: readonly Box[], room: Size): boolean {
  const isInside = y >= height / 2 && y <= room.height - height / 2;
  const overlaps = (other: Box): boolean =>
    2 * Math.abs(x - other.x) < width + other.width && 2 * Math.abs(y - other.y) < height + other.height;
  return isInside && !taken.some(overlaps);
}
