/** Points, boxes, and outlines in the drawings of an ensemble, in pixels. */
import { polygonHull } from 'd3';

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** `x` and `y` are the center. */
export interface Box extends Point, Size {}

export function overlapArea(a: Box, b: Box): number {
  const across = Math.min(a.x + a.width / 2, b.x + b.width / 2) - Math.max(a.x - a.width / 2, b.x - b.width / 2);
  const down = Math.min(a.y + a.height / 2, b.y + b.height / 2) - Math.max(a.y - a.height / 2, b.y - b.height / 2);
  return Math.max(0, across) * Math.max(0, down);
}

export function boxContains({ x, y, width, height }: Box, point: Point): boolean {
  return Math.abs(point.x - x) <= width / 2 && Math.abs(point.y - y) <= height / 2;
}

export function expandBox(box: Box, by: number): Box {
  return { ...box, width: box.width + 2 * by, height: box.height + 2 * by };
}

/** The area of the box that's covered by others or lies outside the stage. */
export function hiddenArea(box: Box, taken: readonly Box[], stage: Size): number {
  const outside =
    box.width * box.height -
    overlapArea(box, { x: stage.width / 2, y: stage.height / 2, width: stage.width, height: stage.height });
  return Math.round(taken.reduce((sum, other) => sum + overlapArea(box, other), outside));
}

/** Returns the least hidden candidate. Ties go to the first. */
export function leastOverlapping(candidates: readonly Box[], taken: readonly Box[], stage: Size): Box {
  return candidates.reduce((best, box) =>
    hiddenArea(box, taken, stage) < hiddenArea(best, taken, stage) ? box : best,
  );
}

/** The CSS that puts an absolutely positioned element in the box. */
export function boxStyle({ x, y, width, height }: Box): Size & { readonly left: number; readonly top: number } {
  return { left: Math.round(x - width / 2), top: Math.round(y - height / 2), width, height };
}

export function interpolatePoint(from: Point, to: Point, part: number): Point {
  return { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part };
}

/** Returns the part of the line between two boxes that neither of them covers. */
export function segmentBetweenBoxes(from: Box, to: Box): readonly [Point, Point] {
  const inside = ({ width, height }: Box): number =>
    Math.min(0.5, width / 2 / Math.abs(to.x - from.x), height / 2 / Math.abs(to.y - from.y));
  return [interpolatePoint(from, to, inside(from)), interpolatePoint(to, from, inside(to))];
}

/** The convex hull of the boxes, without the rounding of their corners. */
export function hullOfBoxes(boxes: readonly Box[], round: number): [number, number][] {
  const corners = boxes.flatMap(({ x, y, width, height }) => {
    const dx = Math.max(1, width / 2 - round);
    const dy = Math.max(1, height / 2 - round);
    return [-dx, dx].flatMap((a) => [-dy, dy].map((b): [number, number] => [x + a, y + b]));
  });
  return polygonHull(corners) ?? [];
}

/** Returns the SVG path of a rounded outline that stays `gap` away from the boxes. */
export function outlineAround(boxes: readonly Box[], gap: number, round: number): string {
  const far = gap + round;
  const hull = hullOfBoxes(boxes, round);
  const sides = hull.map(([x, y], i) => {
    const [nextX, nextY] = hull[(i + 1) % hull.length] ?? [x, y];
    const length = Math.hypot(nextX - x, nextY - y) || 1;
    const outX = (-(nextY - y) / length) * far;
    const outY = ((nextX - x) / length) * far;
    return [`${x + outX} ${y + outY}`, `${nextX + outX} ${nextY + outY}`] as const;
  });

  const start = sides[0]?.[0];
  if (start === undefined) return '';
  return `M${start}${sides.map(([, end], i) => `L${end}A${far} ${far} 0 0 0 ${sides[(i + 1) % sides.length]?.[0] ?? start}`).join('')}Z`;
}

/** The point at `part` of a quadratic curve. */
export function pointOnCurve(from: Point, control: Point, to: Point, part: number): Point {
  return interpolatePoint(interpolatePoint(from, control, part), interpolatePoint(control, to, part), part);
}

const CURVE_SAMPLES = Array.from({ length: 19 }, (_, i) => (i + 1) / 20);
/** Sideways offsets of a curve's control point, as fractions of its length. */
const BENDS = [0, 0.1, 0.2, 0.3, 0.45, 0.6].flatMap((bend) => [bend, -bend]);

/** Returns the control point of the flattest curve that avoids the obstacles, or else crosses the least of them. */
export function curveAround(from: Point, to: Point, obstacles: readonly Box[]): Point {
  const middle = interpolatePoint(from, to, 0.5);
  const curves = BENDS.map((bend) => {
    const control = { x: middle.x - (to.y - from.y) * bend, y: middle.y + (to.x - from.x) * bend };
    const points = CURVE_SAMPLES.map((part) => pointOnCurve(from, control, to, part));
    return {
      control,
      hidden: points.filter(
        (point) => Math.min(point.x, point.y) < 0 || obstacles.some((box) => boxContains(box, point)),
      ).length,
    };
  });
  return curves.reduce((best, each) => (each.hidden < best.hidden ? each : best)).control;
}
