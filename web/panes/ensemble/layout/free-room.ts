/** Finds room on the stage for a card or a label that must cover nothing. */
import { expandBox, hiddenArea, overlapArea, type Box, type Point, type Size } from '../../../robots/geometry.ts';
import type { SceneLayout, SiteLink } from './layout.ts';
import { crossesAny, type LinkRoute } from './routes.ts';
import { boxWithFoot } from './seats.ts';

const GRID_STEP = 10;

/** Returns the free box nearest to a point, clear of all nodes and of these links; null if there is none. */
export function findFreeRoom(
  layout: SceneLayout,
  size: Size,
  near: Point,
  routes: readonly LinkRoute[],
  reserved: readonly Box[],
): Box | null {
  const nodes = [...new Set(layout.outlines.values())].map((box) => boxWithFoot(box, 24));
  const taken = [...reserved, ...(layout.panels.length > 0 ? layout.panels.map(({ box }) => box) : nodes)];
  const spots: Box[] = [];
  for (let x = size.width / 2 + 6; x < layout.width - size.width / 2; x += GRID_STEP) {
    for (let y = size.height / 2 + 6; y < layout.height - size.height / 2; y += GRID_STEP) {
      spots.push({ x, y, width: size.width, height: size.height });
    }
  }

  const walls = taken.map((box) => expandBox(box, 6));
  const distance = ({ x, y }: Point): number => Math.hypot(x - near.x, y - near.y);
  return (
    spots
      .filter((spot) => walls.every((wall) => overlapArea(spot, wall) === 0))
      .sort((a, b) => distance(a) - distance(b))
      .find((spot) => !routes.some(({ points }) => crossesAny(points, [expandBox(spot, 6)]))) ?? null
  );
}

export interface SiteLinkLabel {
  readonly link: SiteLink;
  readonly text: string;
  readonly box: Box;
}

/** Gives each link between sites the first of its texts that fits. A link without room for any has no label. */
export function placeSiteLinkLabels(
  layout: SceneLayout,
  textsOf: (link: SiteLink) => readonly string[],
): SiteLinkLabel[] {
  const labels: SiteLinkLabel[] = [];
  for (const link of layout.siteLinks) {
    const taken = [...layout.panels, ...labels].map(({ box }) => expandBox(box, 3));
    const others = layout.siteLinks.filter((other) => other !== link);
    const label = textsOf(link)
      .flatMap((text) =>
        [0.5, 0.35, 0.65, 0.2, 0.8].map((part) => ({
          link,
          text,
          box: { ...link.route.at(part), width: 18 + 6 * text.length, height: 20 },
        })),
      )
      .find(
        ({ box }) =>
          hiddenArea(box, taken, layout) === 0 && !others.some(({ route }) => crossesAny(route.points, [box])),
      );
    if (label !== undefined) labels.push(label);
  }
  return labels;
}
