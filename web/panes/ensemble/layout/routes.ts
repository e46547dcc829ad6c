/** Finds lines between two boxes that pass behind no other box. */
import { boxContains, expandBox, interpolatePoint, type Box, type Point, type Size } from '../../../robots/geometry.ts';

export interface LinkRoute {
  /** The line from edge to edge. */
  readonly points: readonly Point[];
  readonly path: string;
  readonly length: number;
  /** The point at a fraction of the line, `aside` pixels to the right of it, and the direction there in degrees. */
  readonly at: (part: number, aside?: number) => Point & { readonly angle: number };
}

/** Distances that a detour keeps from the boxes. The smaller one fits through the gaps of a crowded ring. */
const CLEARANCES = [10, 1.5];
const CORNER_RADIUS = 12;

export const distance = (a: Point, b: Point): number => Math.sqrt((a.x - b.x) ** 2 + (a.y - b.y) ** 2);

/**
 * Takes the first of the `preferred` lines that is clear, or else the shortest detour. Those lines start inside `a` and
 * end inside `b`.
 */
export function routeAround(
  a: Box,
  b: Box,
  preferred: readonly (readonly Point[])[],
  obstacles: readonly Box[],
  stage: Size,
): LinkRoute {
  const lines = preferred.map((line) => trimLine(line, a, b));
  const direct = lines.find((line) => !crossesAny(line, obstacles));
  if (direct !== undefined) return routeAlong(direct);

  for (const clearance of CLEARANCES) {
    const detour = shortestDetour(a, b, obstacles, clearance, stage);
    if (detour === null) continue;
    const rounded = trimLine(roundCorners(detour), a, b);
    return routeAlong(crossesAny(rounded, obstacles) ? trimLine(detour, a, b) : rounded);
  }

  return routeAlong(trimLine([a, b], a, b));
}

export function routeAlong(points: readonly Point[]): LinkRoute {
  let length = 0;
  const segments = points.slice(1).map((to, i) => {
    const from = points[i] ?? to;
    const start = length;
    length += distance(from, to);
    return { from, to, start, end: length };
  });
  return {
    points,
    path: `M${points.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`,
    length: Math.max(1, length),
    at: (part, aside = 0) => {
      const segment = segments.find(({ end }) => end >= part * length) ?? segments.at(-1);
      if (segment === undefined) throw new Error('a route needs two points');

      const { from, to, start, end } = segment;
      const { x, y } = interpolatePoint(from, to, (part * length - start) / (end - start || 1));
      const angle = Math.atan2(to.y - from.y, to.x - from.x);
      return { x: x - Math.sin(angle) * aside, y: y + Math.cos(angle) * aside, angle: (angle * 180) / Math.PI };
    },
  };
}

export function crossesAny(line: readonly Point[], boxes: readonly Box[]): boolean {
  let from: Point | null = null;
  for (const to of line) {
    if (from !== null) for (const box of boxes) if (spanInside(from, to, box) !== null) return true;
    from = to;
  }
  return false;
}

/** Points on the quadratic curve with the control point `pull`. */
export function curveThrough(from: Point, pull: Point, to: Point, steps: number): Point[] {
  return Array.from({ length: steps + 1 }, (_, i) =>
    interpolatePoint(interpolatePoint(from, pull, i / steps), interpolatePoint(pull, to, i / steps), i / steps),
  );
}

export function roundCorners(line: readonly Point[]): Point[] {
  return line.flatMap((corner, i) => {
    const [before, after] = [line[i - 1], line[i + 1]];
    if (before === undefined || after === undefined) return [corner];
    const toward = (other: Point): Point =>
      interpolatePoint(corner, other, Math.min(0.45, CORNER_RADIUS / distance(corner, other)));
    return curveThrough(toward(before), corner, toward(after), 4);
  });
}

/**
 * The fractions of a segment at which it enters and leaves the box; null if it misses. This is the Liang-Barsky
 * algorithm.
 */
function spanInside(from: Point, to: Point, box: Box): readonly [number, number] | null {
  const dx = to.x - from.x || 1e-9;
  const dy = to.y - from.y || 1e-9;
  const x = (box.x - from.x) / dx;
  const y = (box.y - from.y) / dy;
  const across = box.width / 2 / Math.abs(dx);
  const down = box.height / 2 / Math.abs(dy);
  const enters = Math.max(0, x - across, y - down);
  const leaves = Math.min(1, x + across, y + down);
  return enters < leaves ? [enters, leaves] : null;
}

/** Cuts off the beginning of a line, up to where it leaves the box. */
function trimStart(points: readonly Point[], box: Box): Point[] {
  const first = points.findIndex((point) => !boxContains(box, point));
  const [inside, outside] = [points[first - 1], points[first]];
  if (inside === undefined || outside === undefined) return [...points];
  return [interpolatePoint(inside, outside, spanInside(inside, outside, box)?.[1] ?? 0), ...points.slice(first)];
}

/** Returns what's left of a line after it has passed through the box, or all of it if it never does. */
export function trimPast(points: readonly Point[], box: Box): readonly Point[] {
  for (let i = points.length - 1; i > 0; i--) {
    const [from, to] = [points[i - 1], points[i]];
    const span = from && to && spanInside(from, to, box);
    if (from && to && span) return [interpolatePoint(from, to, span[1]), ...points.slice(i)];
  }
  return points;
}

export function distanceToLine(point: Point, line: readonly Point[]): number {
  let least = Infinity;
  let from: Point | null = null;
  for (const to of line) {
    if (from !== null) {
      const dx = to.x - from.x;
      const dy = to.y - from.y;
      const part = ((point.x - from.x) * dx + (point.y - from.y) * dy) / (dx * dx + dy * dy || 1);
      least = Math.min(least, distance(point, interpolatePoint(from, to, Math.max(0, Math.min(1, part)))));
    }
    from = to;
  }
  return least;
}

function trimLine(line: readonly Point[], a: Box, b: Box): Point[] {
  return trimStart(trimStart(line, a).toReversed(), b).toReversed();
}

interface Waypoint extends Point {
  /** Length of the best known way here, and the straight distance that's left. */
  cost: number;
  readonly left: number;
  before: Waypoint | null;
}

/** An A* search over the corners of the obstacles. Returns null if they leave no way. */
function shortestDetour(
  from: Point,
  to: Point,
  obstacles: readonly Box[],
  clearance: number,
  stage: Size,
): Point[] | null {
  const walls = obstacles.map((box) => expandBox(box, clearance - 0.5));
  const corners = obstacles
    .map((box) => expandBox(box, clearance))
    .flatMap(({ x, y, width, height }) =>
      [-1, 1].flatMap((i) => [-1, 1].map((j) => ({ x: x + (i * width) / 2, y: y + (j * height) / 2 }))),
    )
    .filter(({ x, y }) => x > 0 && y > 0 && x < stage.width && y < stage.height)
    .filter((corner) => !walls.some((wall) => boxContains(wall, corner)));

  const waypoint = ({ x, y }: Point, cost = Infinity): Waypoint => ({
    x,
    y,
    cost,
    left: distance({ x, y }, to),
    before: null,
  });

  const goal = waypoint(to);
  let open = [goal, ...corners.map((corner) => waypoint(corner))];
  let here = waypoint(from, 0);
  while (here !== goal) {
    let best = goal;
    for (const next of open) {
      const cost = here.cost + distance(here, next);
      if (cost < next.cost && cost + next.left < goal.cost + 1e-6 && !crossesAny([here, next], walls)) {
        Object.assign(next, { cost, before: here });
      }
      if (next.cost + next.left < best.cost + best.left) best = next;
    }

    if (best.cost === Infinity) return null;
    open = open.filter((each) => each !== best);
    here = best;
  }

  const line: Point[] = [];
  for (let point: Waypoint | null = goal; point !== null; point = point.before) {
    line.unshift({ x: point.x, y: point.y });
  }

  return line;
}
