/** Draws partitions and the numbered steps of a violation on the space-time diagram. */
import type { DiagramRenderer } from './renderer.ts';
import { axisPosition, TOP_MARGIN, axisToSceneX, type DiagramScene } from './geometry.ts';

/** Distance between the strokes of the hatching, and half their height, in pixels. */
const HATCH = { gap: 5, reach: 7 } as const;

export function drawPartitions(pen: DiagramRenderer, scene: DiagramScene): void {
  const { viewModel, lines, width, annotations } = scene;
  const points: number[] = [];
  for (const { node, from, to } of annotations?.partitions ?? []) {
    const y = lines[node] ?? -1;
    const [left = 0, right = 0] = [from, to].map(({ event, at }) =>
      axisToSceneX(scene, axisPosition(viewModel.axis, event, at)),
    );
    if (y === -1) continue;
    for (let x = Math.max(0, left); x < Math.min(width, right); x += HATCH.gap) {
      points.push(x - 3, y + HATCH.reach, x + 3, y - HATCH.reach);
    }
  }
  pen.lines(points, { ink: 'line-strong', width: 1, opacity: 0.6 });
}

const BADGE_PATH = 'M-9 0a9 9 0 1 0 18 0a9 9 0 1 0 -18 0z';
/** A badge sits above and before its event, so that it doesn't cover the event's marks. */
const BADGE_OFFSET = 13;

export function drawViolationSteps(pen: DiagramRenderer, scene: DiagramScene): void {
  const { viewModel, lines, annotations } = scene;
  annotations?.steps.forEach(({ event, at, node }, i, steps) => {
    const line = node === -1 ? TOP_MARGIN + BADGE_OFFSET : (lines[node] ?? -1);
    if (line === -1) return;

    const x = axisToSceneX(scene, axisPosition(viewModel.axis, event, at)) - BADGE_OFFSET;
    const y = line - BADGE_OFFSET;
    pen.shape(BADGE_PATH, x, y, { fill: i === steps.length - 1 ? 'danger' : 'ink', stroke: 'paper', width: 1.5 });
    pen.words(String(i + 1), x, y + 4, { ink: 'paper', size: 11, isBold: true, anchor: 'middle' });
  });
}
