/** Finds a place for each numbered step of a violation, beside the server or client that it's about. */
import { range } from 'd3';
import type { ExplanationStep } from '../../../../src/explain/steps/explanation.ts';
import { expandBox, hiddenArea, type Box } from '../../../robots/geometry.ts';
import { crossesAny } from '../layout/routes.ts';
import type { SceneView } from './context.tsx';
import type { Wire } from './wires.ts';

const LINE_HEIGHT = 16;
const BADGE_SIZE = 18;
/** Distances from its node at which a badge looks for a place. */
const BADGE_GAPS = [4, 14, 26];

export interface Callout {
  readonly key: number;
  readonly step: ExplanationStep;
  readonly text: string;
  /** Without room, only its number is shown. */
  readonly hasRoom: boolean;
  /** The node's box. */
  readonly beside: Box;
  readonly box: Box;
  readonly isLeft: boolean;
}

/** Every badge gets a place of its own first. Then the latest ones grow into their texts, where that covers nothing. */
export function placeCallouts(
  view: Pick<SceneView, 'layout' | 'culprit'>,
  steps: readonly ExplanationStep[],
  obstacles: readonly Box[],
  wires: readonly Wire[],
): Callout[] {
  const { layout } = view;
  const isOffLinks = (box: Box): boolean =>
    wires.every(({ route, look }) => look === 'idle' || !crossesAny(route.points, [box]));
  const callouts: Callout[] = [];
  const pick = (spots: readonly Box[], own?: Callout): Box | undefined => {
    const taken = [...obstacles, ...callouts.filter((other) => other !== own).map(({ box }) => expandBox(box, 1))];
    const free = spots.filter((spot) => hiddenArea(spot, taken, layout) === 0);
    return free.find(isOffLinks) ?? free[0];
  };

  for (const callout of listShown(view, steps)) {
    const box = BADGE_GAPS.map((gap) => pick(badgeSpots(callout.beside, gap))).find((spot) => spot !== undefined);
    if (box !== undefined) callouts.push({ ...callout, box, hasRoom: false, isLeft: false });
  }

  for (const [i, callout] of callouts.entries()) {
    const { beside, text } = callout;
    const box = pick(spotsAround(expandBox(beside, 10), 30 + 6.6 * text.length), callout);
    if (box !== undefined) callouts[i] = { ...callout, box, hasRoom: true, isLeft: box.x + box.width / 2 <= beside.x };
  }

  return callouts;
}

/** A node shows its latest step. The one with the violation also shows the step before. */
function listShown(
  { layout, culprit }: Pick<SceneView, 'layout' | 'culprit'>,
  steps: readonly ExplanationStep[],
): Pick<Callout, 'key' | 'step' | 'text' | 'beside'>[] {
  const latest = steps.toReversed().flatMap((step) => step.callouts.map((callout) => ({ ...callout, step })));
  return latest.flatMap(({ node, text, step }, key) => {
    const beside = layout.boxes.get(node);
    const later = latest.slice(0, key).filter((other) => other.node === node).length;
    return beside === undefined || later > (node === culprit ? 1 : 0) ? [] : { key, step, text, beside };
  });
}

/** Places for a badge at this distance from the box: above it from the right, down its sides, and below it. */
function badgeSpots(box: Box, gap: number): Box[] {
  const reachX = (box.width + BADGE_SIZE) / 2 + gap;
  const reachY = (box.height + BADGE_SIZE) / 2 + gap;
  const pitch = BADGE_SIZE + 2;
  const across = range((box.width - BADGE_SIZE) / 2, -box.width / 2, -pitch);
  const down = range((BADGE_SIZE - box.height) / 2, box.height / 2, pitch);
  const offsets = [
    ...across.map((dx) => ({ dx, dy: -reachY })),
    ...down.flatMap((dy) => [reachX, -reachX].map((dx) => ({ dx, dy }))),
    ...across.map((dx) => ({ dx, dy: reachY })),
  ];

  return offsets.map(({ dx, dy }) => ({ x: box.x + dx, y: box.y + dy, width: BADGE_SIZE, height: BADGE_SIZE }));
}

/**
 * Places for a text that's `length` pixels long, wrapped into one to three lines: beside the box, below it, or above
 * it.
 */
function spotsAround({ x, y, width, height }: Box, length: number): Box[] {
  return (length < 150 ? [1, 2] : [2, 1, 3]).flatMap((lines) => {
    const size = { width: Math.round(lines === 1 ? length : 44 + length / lines), height: lines * LINE_HEIGHT };
    const across = (width + size.width) / 2;
    const down = (height + size.height) / 2;
    const flush = (size.width - width) / 2 + 10;
    const offsets = [
      [across, 0],
      [-across, 0],
      [flush, down],
      [-flush, down],
      [flush, -down],
      [-size.width / 2 - width / 5, -down],
    ];

    return offsets.map(([dx = 0, dy = 0]) => ({ ...size, x: x + dx, y: y + dy }));
  });
}
