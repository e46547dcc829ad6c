/**
 * Transparent layer over the diagram. It draws the cursor line, fades the events after it, and highlights the object
 * under the pointer.
 */
import type { Highlight } from '../../run/highlight.ts';
import type { DiagramRenderer } from './renderer.ts';
import {
  arrowLine,
  AXIS_HEIGHT,
  axisPosition,
  TOP_MARGIN,
  axisToSceneX,
  type HoveredObject,
  type DiagramScene,
} from './geometry.ts';
import { isSelectedArrow } from './selection.ts';

export interface DiagramOverlay {
  readonly scene: DiagramScene;
  /** Converts a horizontal position in the rendered image to one in the view. */
  readonly seenAt: (x: number) => number;
  readonly width: number;
  readonly cursor: number;
  readonly found: HoveredObject | null;
  readonly selection: Highlight;
}

export function drawOverlay(pen: DiagramRenderer, overlay: DiagramOverlay): void {
  const { scene, seenAt, width, cursor, found } = overlay;
  const { height } = scene;
  const x = Math.round(cursor);
  if (x < width) pen.box(Math.max(0, x), 0, width - Math.max(0, x), height - AXIS_HEIGHT, 'paper', 0.5);
  if (x >= -6 && x <= width + 6) {
    pen.lines([x, TOP_MARGIN - 8, x, height - AXIS_HEIGHT + 2], { ink: 'ink', width: 2 });
    pen.shape('M-5 0H5L0 6Z', x, TOP_MARGIN - 10, { fill: 'ink' });
  }

  drawSelection(pen, overlay);
  if (found === null) return;

  if (found.what === 'mark') {
    const { node, event, at } = found.mark;
    drawRing(pen, seenAt(axisToSceneX(scene, axisPosition(scene.viewModel.axis, event, at))), scene.lines[node] ?? -1);
    return;
  }

  const line = arrowLine(scene, found.index);
  if (line === null) return;

  const x1 = seenAt(line.x1);
  const x2 = seenAt(line.x2);
  pen.lines([x1, line.y1, x2, line.y2], { ink: 'paper', width: 6, opacity: 0.7 });
  pen.lines([x1, line.y1, x2, line.y2], { ink: 'ink', width: 2.5 });
  if (found.end === 'sent') drawRing(pen, x1, line.y1);
  else drawRing(pen, x2, line.y2);
}

function drawSelection(pen: DiagramRenderer, { scene, seenAt, width, selection }: DiagramOverlay): void {
  scene.lines.forEach(
    (y, node) => y !== -1 && selection.nodes.includes(node) && pen.box(0, y - 8, width, 16, 'ink', 0.1),
  );

  if (selection.nodes.length < 2 && selection.zxid === null) return;
  const { arrows, count } = scene.viewModel;
  const points: number[] = [];
  for (let i = 0; i < count; i++) {
    const line = isSelectedArrow(selection, arrows.from[i] ?? 0, arrows.to[i] ?? 0, arrows.zxid[i] ?? 0)
      ? arrowLine(scene, i)
      : null;
    if (line !== null) points.push(seenAt(line.x1), line.y1, seenAt(line.x2), line.y2);
  }

  pen.lines(points, { ink: 'ink', width: 3 });
}

/** Ring around the event that a click selects. */
function drawRing(pen: DiagramRenderer, x: number, y: number): void {
  pen.shape('M-6 0a6 6 0 1 0 12 0a6 6 0 1 0 -12 0z', x, y, { fill: 'paper', stroke: 'ink', width: 3 });
}
