/** Drawing interface of the space-time diagram. One implementation draws on a canvas, the other writes SVG. */

/** Names of the page's colors (web/style/tokens.css). */
export const COLOR_TOKENS = [
  'ink',
  'muted',
  'line',
  'line-strong',
  'paper',
  'raised',
  'danger',
  'note',
  'on-note',
] as const;
export type ColorToken = (typeof COLOR_TOKENS)[number];

export type ColorResolver = (ink: ColorToken) => string;

export interface LineStyle {
  readonly ink: ColorToken;
  readonly width: number;
  readonly opacity?: number;
  readonly isDashed?: boolean;
}

export interface ShapeStyle {
  readonly fill?: ColorToken;
  readonly stroke?: ColorToken;
  readonly width?: number;
  readonly scale?: number;
  /** Rotation in degrees. */
  readonly angle?: number;
  readonly opacity?: number;
}

export interface TextStyle {
  readonly ink: ColorToken;
  readonly size: number;
  readonly isBold?: boolean;
  readonly anchor?: 'start' | 'middle' | 'end';
  readonly opacity?: number;
}

export interface DiagramRenderer {
  /** Draws straight lines of one style. Each line takes four numbers: x1, y1, x2, y2. */
  readonly lines: (points: readonly number[], style: LineStyle) => void;
  readonly box: (x: number, y: number, width: number, height: number, ink: ColorToken, opacity?: number) => void;
  /** Draws an SVG path around a point. */
  readonly shape: (path: string, x: number, y: number, style: ShapeStyle) => void;
  readonly words: (text: string, x: number, y: number, style: TextStyle) => void;
}
