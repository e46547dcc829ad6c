/** A renderer that draws on a canvas in the page's colors. */
import { resolveColorToken } from '../../browser/color.ts';
import { COLOR_TOKENS, type ColorResolver, type DiagramRenderer, type ShapeStyle } from './renderer.ts';

const DASHES = [4, 3];
const paths = new Map<string, Path2D>();

/** Reads the page's current colors, which depend on the theme. */
export function readColors(): ColorResolver {
  const colors = new Map(COLOR_TOKENS.map((ink) => [ink, resolveColorToken(`--${ink}`)]));
  return (ink) => colors.get(ink) ?? '';
}

export function canvasRenderer(context: CanvasRenderingContext2D, colors: ColorResolver): DiagramRenderer {
  const family = getComputedStyle(document.body).fontFamily;
  return {
    lines(points, { ink, width, opacity = 1, isDashed = false }) {
      context.strokeStyle = colors(ink);
      context.lineWidth = width;
      context.globalAlpha = opacity;
      context.setLineDash(isDashed ? DASHES : []);
      strokeLines(context, points);
      context.setLineDash([]);
      context.globalAlpha = 1;
    },
    box(x, y, width, height, ink, opacity = 1) {
      context.fillStyle = colors(ink);
      context.globalAlpha = opacity;
      context.fillRect(x, y, width, height);
      context.globalAlpha = 1;
    },
    shape(path, x, y, style) {
      context.save();
      context.translate(x, y);
      paintShape(context, colors, cachedPath(path), style);
      context.restore();
    },
    words(text, x, y, { ink, size, isBold = false, anchor = 'start', opacity = 1 }) {
      context.font = `${isBold ? 650 : 400} ${size}px ${family}`;
      context.textAlign = anchor === 'middle' ? 'center' : anchor;
      context.fillStyle = colors(ink);
      context.globalAlpha = opacity;
      context.fillText(text, x, y);
      context.globalAlpha = 1;
    },
  };
}

/** Maximum number of lines in one path. The time to draw a path grows faster than its length. */
const LINES_PER_PATH_MAX = 256;

function strokeLines(context: CanvasRenderingContext2D, points: readonly number[]): void {
  for (let first = 0; first < points.length; first += 4 * LINES_PER_PATH_MAX) {
    context.beginPath();
    const end = Math.min(points.length, first + 4 * LINES_PER_PATH_MAX);
    for (let i = first; i < end; i += 4) {
      context.moveTo(points[i] ?? 0, points[i + 1] ?? 0);
      context.lineTo(points[i + 2] ?? 0, points[i + 3] ?? 0);
    }
    context.stroke();
  }
}

function paintShape(context: CanvasRenderingContext2D, colors: ColorResolver, path: Path2D, style: ShapeStyle): void {
  const { fill, stroke, width = 1, scale = 1, angle = 0, opacity = 1 } = style;
  context.globalAlpha = opacity;
  context.rotate((angle * Math.PI) / 180);
  context.scale(scale, scale);
  if (fill !== undefined) {
    context.fillStyle = colors(fill);
    context.fill(path);
  }

  if (stroke === undefined) return;
  context.strokeStyle = colors(stroke);
  context.lineWidth = width;
  context.lineCap = 'round';
  context.lineJoin = 'round';
  context.stroke(path);
}

function cachedPath(text: string): Path2D {
  const known = paths.get(text);
  if (known !== undefined) return known;

  const path = new Path2D(text);
  paths.set(text, path);
  return path;
}
