/** Grows each dot that rests in a slot into the longest of its labels that touches nothing. A label never moves to fit. */
import { boxContains, expandBox, hiddenArea, type Box, type Point, type Size } from '../../../robots/geometry.ts';
import type { Wording } from '../../../text/link-labels.ts';
import { crossesAny, type LinkRoute } from './routes.ts';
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
const CARGO_PADDING = 14;

export function growLabels<Dot extends RestingDot>(dots: readonly Dot[], { stage, obstacles, routes }: Surroundings): (Dot & Label)[] {
  const labels = dots.map((dot): Dot & Label => ({ ...dot, box: dotAt(dot.slot), wording: null }));
  const isClear = (box: Box, own: Dot): boolean => {
    const others = labels.filter((other) => other !== own).map((other) => expandBox(other.box, GAP));
    const touchesLink = routes.some((route) => route !== own.route && crossesAny(route.points, [expandBox(box, GAP)]));
    return !touchesLink && hiddenArea(box, [...obstacles, ...others], stage) === 0;
  };

  // They grow in turns, so that one long label doesn't keep its neighbor a dot.
  const turns = Math.max(0, ...dots.map(({ wordings }) => wordings.length));
  for (let turn = 1; turn <= turns; turn++) {
    for (const [i, label] of labels.entries()) {
      const wording = label.wordings.at(-turn);
      if (wording === undefined) continue;
      const box = { ...label.box, ...measureWording(wording) };
      // More rows aren't worth hiding which way the message goes.
      const hidesPointer = box.height > DOT_SIZE && obstacles.some((obstacle) => boxContains(obstacle, locatePointer(box, label.slot)));
      if (!hidesPointer && isClear(box, label)) labels[i] = { ...label, box, wording };
    }
  }
  return labels;
}

/** Returns the center of the arrowhead where the link leaves a label. It stands off a long side, which would hide half of it. */
export function locatePointer({ x, y, width, height }: Box, { angle }: Slot): Point {
  const [cos, sin] = [Math.cos((angle * Math.PI) / 180), Math.sin((angle * Math.PI) / 180)];
  const edge = Math.min(width / Math.abs(cos), height / Math.abs(sin)) / 2;
  const reach = width === DOT_SIZE ? DOT_SIZE / 2 + 2 : edge + 5 + 12 * Math.abs(sin * cos);
  return { x: x + reach * cos, y: y + reach * sin };
}

function measureWording({ title, detail, cargo, footer }: Wording): Size {
  const cargoWidth = (cargo ?? []).reduce((sum, { zxid, value }) => sum + measureText(`${zxid} ${value}`) + CARGO_PADDING, 0);
  const width = Math.max(measureText(title), measureText(detail ?? '') + cargoWidth, measureText(footer ?? ''));
  const rows = Math.max(detail ? ROW_HEIGHTS.detail : 0, cargo ? ROW_HEIGHTS.cargo : 0) + (footer ? ROW_HEIGHTS.footer : 0);
  return { width: width + 2 * PADDING, height: DOT_SIZE + rows };
}
