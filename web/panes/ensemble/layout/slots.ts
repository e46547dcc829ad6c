/**
 * Reserves slots on the links. A dot in a slot touches no node, caption, other link, or other link's slot, so whatever
 * rests in the slots can't collide.
 */
import { greatest } from 'd3';
import { hiddenArea, type Box, type Point, type Size } from '../../../robots/geometry.ts';
import { distance, distanceToLine, type LinkRoute } from './routes.ts';

export interface Slot extends Point {
  /** The link's direction here, in degrees. */
  readonly angle: number;
}

export interface LinkSlots {
  /** One near each end, in the route's order; null if the link is too short or too crowded for two. */
  readonly pair: readonly [Slot, Slot] | null;
  /** For something that has the link to itself; null if the pair has more room, or if nothing fits. */
  readonly middle: Slot | null;
}

interface Candidate extends Slot {
  /** Its place on the stretch of the link that's in the open, from 0 to 1. */
  readonly part: number;
  /** Distance to the nearest other link, up to `AMPLE_CLEARANCE`. */
  readonly clearance: number;
}

export const DOT_SIZE = 20;
const SLOT_DISTANCE_MIN = DOT_SIZE + 3;
const CLEARANCE_MIN = DOT_SIZE / 2 + 2;
const AMPLE_CLEARANCE = 24;
const SAMPLES = 40;
/** Where the first of a pair would rather be, and how many pixels of clearance it would give to move by a whole link. */
const PAIR_PART = 0.2;
const PULL = 50;
/** More links than this leave no room for slots. */
const LINKS_MAX = 24;

export const dotAt = ({ x, y }: Point): Box => ({ x, y, width: DOT_SIZE, height: DOT_SIZE });

export function reserveSlots(
  routes: readonly LinkRoute[],
  obstacles: readonly Box[],
  stage: Size,
): Map<LinkRoute, LinkSlots> {
  const slots = new Map<LinkRoute, LinkSlots>();
  if (routes.length > LINKS_MAX) return slots;

  const taken: Slot[] = [];
  // Short links have the least choice, so they choose first.
  for (const route of routes.toSorted((a, b) => a.length - b.length)) {
    const free = listCandidates(route, routes, obstacles, stage).filter((each) =>
      taken.every((slot) => areApart(each, slot)),
    );
    const pair = choosePair(free);
    const best = greatest(free, (each) => worth(each, 0.5));
    const isRoomy =
      best !== undefined && (pair === null || (Math.abs(best.part - 0.5) < 0.1 && best.clearance === AMPLE_CLEARANCE));
    slots.set(route, { pair, middle: isRoomy ? best : null });
    taken.push(...(pair ?? []), ...(isRoomy ? [best] : []));
  }

  return slots;
}

const areApart = (a: Point, b: Point): boolean => distance(a, b) >= SLOT_DISTANCE_MIN;
const worth = ({ part, clearance }: Candidate, ideal: number): number => clearance - PULL * Math.abs(part - ideal);

function listCandidates(
  route: LinkRoute,
  routes: readonly LinkRoute[],
  obstacles: readonly Box[],
  stage: Size,
): Candidate[] {
  const others = routes.filter((other) => other !== route);
  const points = Array.from({ length: SAMPLES - 1 }, (_, i) => route.at((i + 1) / SAMPLES));
  const open = points.filter((point) => hiddenArea(dotAt(point), obstacles, stage) === 0);
  return open.flatMap((point, i) => {
    const clearance = Math.min(AMPLE_CLEARANCE, ...others.map((other) => distanceToLine(point, other.points)));
    return clearance < CLEARANCE_MIN ? [] : { ...point, part: (i + 0.5) / open.length, clearance };
  });
}

function choosePair(free: readonly Candidate[]): readonly [Slot, Slot] | null {
  const pairs = free.flatMap((first, i) =>
    free.slice(i + 1).flatMap((second) => (areApart(first, second) ? [[first, second] as const] : [])),
  );
  return greatest(pairs, ([first, second]) => worth(first, PAIR_PART) + worth(second, 1 - PAIR_PART)) ?? null;
}
