/**
 * Grows each dot that rests in a slot into the longest of its labels that touches nothing. Only one that would stay a
 * dot moves along its link.
 */
import { least, range } from 'd3';
import { boxContains, expandBox, hiddenArea, type Box, type Point, type Size } from '../../../robots/geometry.ts';
import type { Wording } from '../../../text/link-labels.ts';
import { crossesAny, distance, type LinkRoute } from './routes.ts';
import { DOT_SIZE, dotAt, type Slot } from './slots.ts';
import { measureText } from './text-fit.ts';

export interface RestingDot {
  readonly route: LinkRoute;
  readonly slot: Slot;
  /** The best one comes first. */
  readonly wordings: readonly Wording[];
}

export interface Label {
  readonly box: Box;
  /** Null if it stays a dot. */
  readonly wording: Wording | null;
  /** The tip of its arrowhead. */
  readonly tip: Point;
}

export interface Surroundings {
  readonly stage: Size;
  /** The nodes, the captions, and anything else that has words on it. */
  readonly obstacles: readonly Box[];
  /** The links that can be seen. */
  readonly routes: readonly LinkRoute[];
}

const PADDING = 7;
const GAP = 1;
const ROW_HEIGHTS = { detail: 16, cargo: 24, footer: 18 };
/** The padding of an item of cargo, and the gap beside it. */
const CARGO_PADDING = 18;
const ARROW_LENGTH = 12;
/** How far an arrowhead must stick out to be seen. */
const ARROW_LENGTH_MIN = 5;
/** An obstacle has no words this close to its edge. */
const BLANK_EDGE = 2;
/** How far a dot may move to get its name, as fractions of its link, nearest first. */
const SHIFTS = [0.05, 0.1, 0.15, 0.2, 0.25, 0.3].flatMap((shift) => [shift, -shift]);
/** A busier picture has no room to find, and searching would cost its frame rate. */
const MOVING_DOTS_MAX = 8;

export function growLabels<Dot extends RestingDot>(
  dots: readonly Dot[],
  { stage, obstacles, routes }: Surroundings,
): (Dot & Label)[] {
  const words = obstacles.map((obstacle) => expandBox(obstacle, -BLANK_EDGE));
  const labels = dots.map((dot): Dot & Omit<Label, 'tip'> => ({ ...dot, box: dotAt(dot.slot), wording: null }));
  const isClear = (box: Box, own: Dot): boolean => {
    const others = labels.filter((other) => other !== own).map((other) => expandBox(other.box, GAP));
    const touchesLink = routes.some((route) => route !== own.route && crossesAny(route.points, [expandBox(box, GAP)]));
    return !touchesLink && hiddenArea(box, [...obstacles, ...others], stage) === 0;
  };

  const grow = (
    label: (typeof labels)[number],
    wording: Wording | undefined,
    slot: Slot,
  ): (typeof labels)[number] | null => {
    if (wording === undefined) return null;
    const box = { ...dotAt(slot), ...measureWording(wording) };
    // More words aren't worth hiding which way the message goes, if a dot would show it.
    const tipsMin = box.height > DOT_SIZE ? 2 : Math.min(1, listTips(dotAt(label.slot), label.slot, words).length);
    return listTips(box, slot, words).length >= tipsMin && isClear(box, label)
      ? { ...label, slot, box, wording }
      : null;
  };

  // They grow in turns, so that one long label doesn't keep its neighbor a dot.
  const turns = Math.max(0, ...dots.map(({ wordings }) => wordings.length));
  for (let turn = 1; turn <= turns; turn++) {
    for (const [i, label] of labels.entries()) labels[i] = grow(label, label.wordings.at(-turn), label.slot) ?? label;
  }

  for (const [i, label] of labels.length > MOVING_DOTS_MAX ? [] : labels.entries()) {
    if (label.wording !== null) continue;
    const moved = slotsNear(label).map((slot) => grow(label, label.wordings.at(-1), slot));
    labels[i] = moved.find((each) => each !== null) ?? label;
  }

  return labels.map((label) => {
    const tips = listTips(label.box, label.slot, words);
    const neighbors = labels.filter((other) => other !== label).map(({ box }) => expandBox(box, ARROW_LENGTH));
    return {
      ...label,
      tip: tips.find((tip) => isOutside(tip, neighbors)) ?? tips.at(-1) ?? pointAhead(label.box, label.slot, GAP),
    };
  });
}

/** Other places on the dot's link, which point the same way as its slot. */
function slotsNear({ route, slot }: RestingDot): Slot[] {
  const own = least(range(0, 1, 0.025), (part) => distance(route.at(part), slot)) ?? 0.5;
  const turn = slot.angle - route.at(own).angle;
  return SHIFTS.filter((shift) => own + shift > 0 && own + shift < 1).map((shift) => {
    const place = route.at(own + shift);
    return { ...place, angle: place.angle + turn };
  });
}

const isOutside = (point: Point, boxes: readonly Box[]): boolean => !boxes.some((box) => boxContains(box, point));

const directionOf = ({ angle }: Slot): Point => ({
  x: Math.cos((angle * Math.PI) / 180),
  y: Math.sin((angle * Math.PI) / 180),
});

/** Returns the point that's this far past where the link leaves a label. */
function pointAhead({ x, y, width, height }: Box, slot: Slot, length: number): Point {
  const way = directionOf(slot);
  const edge = (width === DOT_SIZE ? DOT_SIZE : Math.min(width / Math.abs(way.x), height / Math.abs(way.y))) / 2;
  return { x: x + (edge + length) * way.x, y: y + (edge + length) * way.y };
}

/**
 * Returns where an arrowhead can end without covering words, farthest first. It stands off a long side, which would
 * hide half of it.
 */
function listTips(box: Box, slot: Slot, words: readonly Box[]): Point[] {
  const way = directionOf(slot);
  const longest = box.width === DOT_SIZE ? 8 : ARROW_LENGTH * (1 + Math.abs(way.x * way.y)) - 1;
  return [longest, (longest + ARROW_LENGTH_MIN) / 2, ARROW_LENGTH_MIN]
    .map((length) => pointAhead(box, slot, length))
    .filter((tip) => isOutside(tip, words));
}

function measureWording({ title, detail, cargo, footer }: Wording): Size {
  const cargoWidth = (cargo ?? []).reduce(
    (sum, { zxid, value }) => sum + measureText(`${zxid} ${value}`) + CARGO_PADDING,
    0,
  );
  const width = Math.max(measureText(title), measureText(detail ?? '') + cargoWidth, measureText(footer ?? ''));
  const rows =
    Math.max(detail ? ROW_HEIGHTS.detail : 0, cargo ? ROW_HEIGHTS.cargo : 0) + (footer ? ROW_HEIGHTS.footer : 0);
  return { width: width + 2 * PADDING, height: DOT_SIZE + rows };
}
