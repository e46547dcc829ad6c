/** Rectangles on the stage, and how they lie to each other. */

export interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** Whether no box overlaps another one. */
export function areApart(boxes: readonly Box[]): boolean {
  return boxes.every((a, i) =>
    boxes.every((b, j) => j <= i || a.left >= b.right || b.left >= a.right || a.top >= b.bottom || b.top >= a.bottom),
  );
}

export function isInside({ left, right, top, bottom }: Box, outer: Box): boolean {
  return left >= outer.left && right <= outer.right && top >= outer.top && bottom <= outer.bottom;
}

/** Distance between two boxes; 0 if they touch or overlap. */
export function distance(a: Box, b: Box): number {
  return Math.max(0, a.left - b.right, b.left - a.right, a.top - b.bottom, b.top - a.bottom);
}

/** Box around all these boxes, with a margin in pixels. */
export function around(boxes: readonly Box[], margin: number): Box {
  return {
    left: Math.min(...boxes.map(({ left }) => left)) - margin,
    right: Math.max(...boxes.map(({ right }) => right)) + margin,
    top: Math.min(...boxes.map(({ top }) => top)) - margin,
    bottom: Math.max(...boxes.map(({ bottom }) => bottom)) + margin,
  };
}

export type Line = readonly [fromX: number, fromY: number, toX: number, toY: number];

export function isCrossed({ left, right, top, bottom }: Box, [fromX, fromY, toX, toY]: Line): boolean {
  if (Math.max(fromX, toX) <= left || Math.min(fromX, toX) >= right) return false;
  if (Math.max(fromY, toY) <= top || Math.min(fromY, toY) >= bottom) return false;
  // The line misses the box if the box's centre is farther from it than the box's corners reach.
  const [dx, dy] = [toX - fromX, toY - fromY];
  const off = dx * (top + bottom - 2 * fromY) - dy * (left + right - 2 * fromX);
  return Math.abs(off) < Math.abs(dx) * (bottom - top) + Math.abs(dy) * (right - left);
}
