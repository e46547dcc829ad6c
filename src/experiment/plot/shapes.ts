/**
 * A plot as geometry, in pixels from its top left corner. Shapes have a role instead of a color, so a file and a page
 * can draw the same plot in their own styles.
 */

export type ShapeRole =
  /** Faint lines: grid lines and dividers. */
  | 'grid'
  | 'axis'
  /** A median's bar. */
  | 'median'
  /** A dashed line: an expectation's limit, or the moment that a leader took over. */
  | 'dashed'
  /** An area in which a fault is in effect or an expectation isn't met. */
  | 'shade'
  /** The filled area under the throughput curve. */
  | 'area'
  /** A circle around the selected point, or a line at the selected time. */
  | 'ring'
  | 'text'
  | 'strong'
  | 'muted';

/**
 * `filled` and `hollow` are circles. The rest mark, in order, a failed, unknown, lost, or pending request, and a wait
 * that never ended.
 */
export type Marker = 'filled' | 'hollow' | 'cross' | 'triangle' | 'square' | 'dash' | 'arrow';

export type Shape =
  | { readonly kind: 'path'; readonly role: ShapeRole; readonly d: string }
  | { readonly kind: 'marker'; readonly marker: Marker; readonly d: string }
  | {
      readonly kind: 'text';
      readonly role: ShapeRole;
      readonly x: number;
      /** Vertical position of the text's baseline. */
      readonly y: number;
      readonly anchor: 'start' | 'middle' | 'end';
      readonly text: string;
    };

/** A mark that stands for one run or one request. */
export interface Point {
  readonly x: number;
  readonly y: number;
  readonly marker: Marker;
  /** The marker's outline, as SVG path data. */
  readonly d: string;
  /** Describes the point, for a tooltip or a screen reader. */
  readonly label: string;
}

/** Draw the shapes in order, then the points, then the overlay. */
export interface Plot<P extends Point = Point> {
  readonly width: number;
  readonly height: number;
  readonly shapes: readonly Shape[];
  readonly points: readonly P[];
  readonly overlay: readonly Shape[];
}

/** The font size that the layout allows for. */
export const FONT_PX = 12;
const CHARACTER_PX = 7;

/** Estimates the width of a text. It errs on the wide side, because the font is unknown. */
export function textWidth(text: string): number {
  return text.length * CHARACTER_PX;
}

/** Shortens a text to fit the width; '' if not even a few letters fit. */
export function fitText(text: string, width: number): string {
  const room = Math.floor(width / CHARACTER_PX);
  return text.length <= room
    ? text
    : room < 4
      ? ''
      : `${Array.from(text)
          .slice(0, room - 1)
          .join('')
          .trimEnd()}…`;
}

export function roundPx(px: number): number {
  return Math.round(px * 10) / 10;
}

export function textShape(
  role: ShapeRole,
  x: number,
  y: number,
  text: string,
  anchor: 'start' | 'middle' | 'end' = 'start',
): Shape {
  return { kind: 'text', role, x: roundPx(x), y: roundPx(y), anchor, text };
}

export function lineShape(role: ShapeRole, x1: number, y1: number, x2: number, y2: number): Shape {
  return { kind: 'path', role, d: `M${roundPx(x1)} ${roundPx(y1)}L${roundPx(x2)} ${roundPx(y2)}` };
}

export function boxShape(role: ShapeRole, left: number, top: number, right: number, bottom: number): Shape {
  return {
    kind: 'path',
    role,
    d: `M${roundPx(left)} ${roundPx(top)}H${roundPx(right)}V${roundPx(bottom)}H${roundPx(left)}z`,
  };
}

/** Returns the outline of a marker with this center and radius. */
export function markerPath(marker: Marker, x: number, y: number, radius: number): string {
  const [r, size] = [roundPx(radius), roundPx(2 * radius)];
  const start = (dx: number, dy: number): string => `M${roundPx(x + dx)} ${roundPx(y + dy)}`;
  switch (marker) {
    case 'filled':
    case 'hollow':
      return `${start(-r, 0)}a${r} ${r} 0 1 0 ${size} 0a${r} ${r} 0 1 0 ${-size} 0`;
    case 'cross':
      return `${start(-r, -r)}l${size} ${size}m0 ${-size}l${-size} ${size}`;
    case 'triangle':
      return `${start(0, -r)}l${r} ${size}h${-size}z`;
    case 'square':
      return `${start(-r, -r)}h${size}v${size}h${-size}z`;
    case 'dash':
      return `${start(-r, 0)}h${size}`;
    default:
      return `${start(-r, 0)}h${size}m${-r} ${-r}l${r} ${r}l${-r} ${r}`;
  }
}

/** Lays out a legend in rows that start at (x, y). Returns its shapes and its height. */
export function layOutLegend(
  entries: readonly (readonly [Marker, string])[],
  x: number,
  y: number,
  right: number,
): { readonly shapes: Shape[]; readonly height: number } {
  const shapes: Shape[] = [];
  let [left, baseline] = [x, y + FONT_PX];
  for (const [marker, text] of entries) {
    if (left > x && left + 12 + textWidth(text) > right) [left, baseline] = [x, baseline + 18];
    shapes.push(
      { kind: 'marker', marker, d: markerPath(marker, left + 4, baseline - 4, 3) },
      textShape('text', left + 12, baseline, text),
    );
    left += 24 + textWidth(text);
  }
  return { shapes, height: entries.length === 0 ? 0 : baseline + 6 - y };
}
