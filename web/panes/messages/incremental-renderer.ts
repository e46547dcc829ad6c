/**
 * A renderer that queues its drawing commands and executes a few in each frame, so that panning the diagram never
 * blocks.
 */
import type { DiagramRenderer } from './renderer.ts';

export interface IncrementalRenderer extends DiagramRenderer {
  /** Executes as many commands as one frame allows. Returns whether any are left. */
  readonly drawOn: () => boolean;
}

/** Maximum number of lines in one frame. A browser without a graphics card draws them in a few milliseconds. */
const LINES_PER_FRAME = 4000;
/** Cost of a shape or a text, in lines. */
const SHAPE_COST = 8;
const SLICE_SIZE = 250;

export function incrementalRenderer(pen: DiagramRenderer): IncrementalRenderer {
  const jobs: { readonly cost: number; readonly draw: () => void }[] = [];
  let next = 0;
  return {
    lines(points, style) {
      for (let first = 0; first < points.length; first += 4 * SLICE_SIZE) {
        const some = points.slice(first, first + 4 * SLICE_SIZE);
        jobs.push({ cost: some.length / 4, draw: () => pen.lines(some, style) });
      }
    },
    box: (...what) => void jobs.push({ cost: 1, draw: () => pen.box(...what) }),
    shape: (...what) => void jobs.push({ cost: SHAPE_COST, draw: () => pen.shape(...what) }),
    words: (...what) => void jobs.push({ cost: SHAPE_COST, draw: () => pen.words(...what) }),
    drawOn() {
      for (let room = LINES_PER_FRAME; room > 0 && next < jobs.length; next++) {
        const job = jobs[next];
        if (job === undefined) break;
        job.draw();
        room -= job.cost;
      }
      return next < jobs.length;
    },
  };
}
