/** Layout of the home page's diagram, in pixels. */
import type { Size } from '../../browser/use-size.ts';
import { outlineAround, type Point } from '../../robots/geometry.ts';

export interface HomeLayout {
  readonly isNarrow: boolean;
  /** The font size, which sets the size of the figures. */
  readonly em: number;
  /** A robot's size, including its caption. */
  readonly width: number;
  readonly height: number;
  /** The center of each robot. */
  readonly servers: Readonly<Record<string, Point>>;
  readonly alice: Point;
}

const NARROW_BELOW = 600;

export function computeHomeLayout({ width: w, height: h }: Size, isWriting: boolean): HomeLayout {
  const at = (x: number, y: number): Point => ({ x: x * w, y: y * h });
  const isNarrow = w < NARROW_BELOW;
  const width = isNarrow ? Math.min(128, w * 0.33) : Math.max(170, Math.min(260, w * 0.27, h * 0.31));
  const em = Math.max(11, width / 14.5);
  const sizes = { isNarrow, em, width, height: 11.6 * em };
  return isNarrow
    ? {
        ...sizes,
        servers: { s1: at(0.5, 0.2), s2: at(0.8, 0.56), s3: at(0.2, 0.56) },
        alice: at(isWriting ? 0.14 : 0.3, 0.86),
      }
    : {
        ...sizes,
        servers: { s1: at(0.5, 0.19), s2: at(0.79, 0.56), s3: at(0.21, 0.56) },
        alice: at(isWriting ? 0.345 : 0.46, 0.86),
      };
}

export function serverPosition({ servers }: HomeLayout, name: string): Point {
  return servers[name] ?? { x: 0, y: 0 };
}

export function outlineAroundServers(layout: HomeLayout, names: readonly string[], gap: number): string {
  const boxes = names.map((name) => ({ ...serverPosition(layout, name), width: layout.width, height: layout.height }));
  return outlineAround(boxes, gap, layout.isNarrow ? 18 : 36);
}
