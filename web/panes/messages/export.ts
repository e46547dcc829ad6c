/** Exports the space-time diagram as an SVG file: the visible range, or the whole run if the diagram is closed. */
import type { SpaceTimeRequest } from '../../../src/view/space-time/window.ts';
import { sendQuery } from '../../run/connection.ts';
import { getState } from '../../store/store.ts';
import { pixelToAxis } from './camera.ts';
import { readColors } from './canvas-renderer.ts';
import { visibleChart } from './chart.ts';
import { drawSpaceTime } from './draw.ts';
import { placeNodeLines, axisPosition, type DiagramScene } from './geometry.ts';
import { svgRenderer } from './svg-renderer.ts';
import { listUnstartedClients } from '../../store/unstarted-clients.ts';

const WIDTH = 1200;
/** Width in pixels of the column with the names. */
const NAME_COLUMN_WIDTH = 84;
const LINE_HEIGHT = 62;

/** Returns the SVG text in the page's colors; null without a run. */
export async function exportSpaceTimeSvg(): Promise<string | null> {
  const { run, cursor, spaceTime, live } = getState();
  if (run === null) return null;

  const { axis, showsPings } = spaceTime;
  const hidden = [...new Set([...spaceTime.hidden, ...listUnstartedClients(live)])];
  const chart = visibleChart();
  const [from, to] =
    chart === null || chart.showing === null
      ? [0, axisPosition(axis, cursor.head, cursor.headTime)]
      : [pixelToAxis(chart.camera, 0), pixelToAxis(chart.camera, chart.showing.width)];

  const scale = (WIDTH - NAME_COLUMN_WIDTH) / Math.max(1, to - from);
  const request: SpaceTimeRequest = { axis, from, to, step: 1 / scale };
  const viewModel = await sendQuery('spaceTime', request);
  if (viewModel === undefined) return null;

  const lanes = placeNodeLines(run.nodes.length, hidden, (run.nodes.length - hidden.length + 1) * LINE_HEIGHT);
  const { cone } = chart?.showing ?? { cone: null };
  const scene: DiagramScene = { viewModel, ...lanes, width: WIDTH - NAME_COLUMN_WIDTH, scale, showsPings, cone };
  const pen = svgRenderer(readColors(), { x: NAME_COLUMN_WIDTH, width: scene.width });
  drawSpaceTime(pen, scene);
  const names = run.nodes.flatMap(({ node, name }) => {
    const y = lanes.lines[node] ?? -1;
    return y === -1 ? [] : [{ text: name, y: y + 4 }];
  });

  return pen.file(lanes.height, run.name, names);
}
