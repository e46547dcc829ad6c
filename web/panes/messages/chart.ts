/**
 * Interactive part of the space-time diagram. An image three times as wide as the view is rendered once and then only
 * moved, so that panning is immediate. Near the image's edge, or after a zoom, the worker supplies the data for a new
 * one. A transparent canvas above it shows the cursor and the highlighted object.
 */
import type { Highlight } from '../../run/highlight.ts';
import type { CausalCone } from '../../../src/view/space-time/causal-cone.ts';
import type { SpaceTimeViewModel, SpaceTimeRequest } from '../../../src/view/space-time/window.ts';
import {
  showAxisRange,
  pixelToAxis,
  cameraScale,
  axisToPixel,
  startCamera,
  updateCamera,
  type Camera,
  type CameraHooks,
  type Viewport,
  type AxisRange,
} from './camera.ts';
import { canvasRenderer, readColors } from './canvas-renderer.ts';
import { drawSpaceTime } from './draw.ts';
import { drawOverlay } from './overlay.ts';
import { incrementalRenderer, type IncrementalRenderer } from './incremental-renderer.ts';
import type { DiagramRenderer } from './renderer.ts';
import {
  eventAt,
  eventOfHovered,
  findObjectAt,
  type DiagramAnnotations,
  type HoveredObject,
  type LanePositions,
  type DiagramScene,
} from './geometry.ts';

/** Content of the diagram, apart from the camera. */
export interface ChartContent extends Viewport {
  readonly lanes: LanePositions;
  readonly showsPings: boolean;
  readonly cone: CausalCone | null;
  /** The run's branch. When it changes, the diagram is rendered again. */
  readonly branch: number;
  readonly theme: string;
  readonly selection: Highlight;
  readonly annotations?: DiagramAnnotations;
}

export interface ChartOptions extends Omit<CameraHooks, 'onMove' | 'onClick'> {
  readonly box: HTMLElement;
  readonly canvas: HTMLCanvasElement;
  readonly overlay: HTMLCanvasElement;
  readonly ask: (request: SpaceTimeRequest) => Promise<SpaceTimeViewModel | null>;
  readonly onViewModel: (viewModel: SpaceTimeViewModel) => void;
  /** Called with the event at the clicked point. */
  readonly onEvent: (event: number) => void;
}

interface Drawing {
  readonly scene: DiagramScene;
  readonly branch: number;
}

export interface SpaceTimeChart {
  readonly parts: ChartOptions;
  readonly camera: Camera;
  showing: ChartContent | null;
  drawn: Drawing | null;
  /** The next image of the diagram while it's being rendered; otherwise null. */
  coming: (Drawing & { readonly pen: IncrementalRenderer }) | null;
  /** Offscreen canvas on which the next image is rendered. */
  readonly canvas: HTMLCanvasElement;
  found: HoveredObject | null;
  isAsking: boolean;
  askedAt: number;
  /** Id of the requested animation frame; 0 for none, -1 after the diagram was closed. */
  frame: number;
}

/**
 * A new image is requested when the view gets this close to the rendered image's edge, as a fraction of the view's
 * width.
 */
const PREFETCH_MARGIN = 0.4;
/** Minimum time between two renderings while the run grows. */
const RENDER_INTERVAL_MS = 120;

let shown: SpaceTimeChart | null = null;

/** Diagram that is currently visible; null for none. */
export function visibleChart(): SpaceTimeChart | null {
  return shown;
}

export function startChart(parts: ChartOptions): SpaceTimeChart {
  const chart: SpaceTimeChart = {
    parts,
    camera: startCamera(parts.box, {
      ...parts,
      onMove: () => schedule(chart),
      onClick(event) {
        const there = objectUnderPointer(chart, event);
        if (there !== null) parts.onEvent(there.event);
      },
    }),
    showing: null,
    drawn: null,
    coming: null,
    canvas: document.createElement('canvas'),
    found: null,
    isAsking: false,
    askedAt: -Infinity,
    frame: 0,
  };
  shown = chart;
  return chart;
}

export function stopChart(chart: SpaceTimeChart): void {
  if (shown === chart) shown = null;
  cancelAnimationFrame(chart.frame);
  chart.frame = -1;
  chart.camera.stop();
}

export function setChartContent(chart: SpaceTimeChart, showing: ChartContent): void {
  const { drawn, showing: before, camera } = chart;
  if (showing.width === 0) return;

  chart.showing = showing;
  const seen = before === null ? null : { from: pixelToAxis(camera, 0), to: pixelToAxis(camera, before.width) };
  updateCamera(camera, showing);
  if (before !== null && seen !== null && before.axis !== showing.axis) {
    showAxisRange(
      camera,
      (drawn === null ? null : convertToOtherAxis(drawn.scene.viewModel, seen)) ?? { from: 0, to: showing.end },
    );
  }

  if (
    drawn !== null &&
    before !== null &&
    needsRepaint(before, showing) &&
    drawn.scene.viewModel.axis === showing.axis
  ) {
    paint(chart, showing, drawn.scene.viewModel, drawn.scene.scale, drawn.branch);
  }

  schedule(chart);
}

/** Highlights the object under the pointer. */
export function setHovered(chart: SpaceTimeChart, found: HoveredObject | null): void {
  chart.found = found;
  schedule(chart);
}

/**
 * Object under the pointer, and the event that a click there selects: the object's own, otherwise the last one before
 * that point.
 */
export function objectUnderPointer(
  { drawn, camera, parts }: SpaceTimeChart,
  pointer: { readonly clientX: number; readonly clientY: number },
): { readonly found: HoveredObject | null; readonly event: number } | null {
  if (drawn === null) return null;
  const { scene } = drawn;
  const { left, top } = parts.box.getBoundingClientRect();
  const x = ((pointer.clientX - left - axisToPixel(camera, scene.viewModel.from)) * scene.scale) / cameraScale(camera);
  const found = findObjectAt(scene, x, pointer.clientY - top);
  return { found, event: found === null ? eventAt(scene, x) : eventOfHovered(scene.viewModel, found) };
}

function schedule(chart: SpaceTimeChart): void {
  if (chart.frame !== 0) return;
  chart.frame = requestAnimationFrame(() => {
    chart.frame = 0;
    if (chart.showing !== null) draw(chart, chart.showing);
  });
}

function draw(chart: SpaceTimeChart, showing: ChartContent): void {
  if (chart.coming !== null) drawOn(chart, chart.coming);
  const { drawn, camera, parts, found } = chart;
  if (drawn !== null) {
    const { scene } = drawn;
    const left = snapToDevicePixel(axisToPixel(camera, scene.viewModel.from));
    const stretch = cameraScale(camera) / scene.scale;
    parts.canvas.style.transform = `translateX(${left}px) scaleX(${stretch})`;
    const pen = prepareCanvas(parts.overlay, showing.width, scene.height);
    drawOverlay(pen, {
      scene,
      seenAt: (x) => left + x * stretch,
      width: showing.width,
      cursor: axisToPixel(camera, showing.cursor),
      found,
      selection: showing.selection,
    });
  }

  if (chart.isAsking || chart.coming !== null || !isStale(chart, showing)) return;
  if (performance.now() - chart.askedAt >= RENDER_INTERVAL_MS || !imageCoversView(chart, showing)) {
    void fetchAndRender(chart, showing);
  } else schedule(chart);
}

/** Whether the diagram has to be rendered again. */
function isStale(chart: SpaceTimeChart, showing: ChartContent): boolean {
  return imageCoversView(chart, showing)
    ? renderedRunEnd(chart) < Math.min(showing.end, pixelToAxis(chart.camera, showing.width))
    : true;
}

/** Whether the rendered image matches the view, except that it may lack the latest events. */
function imageCoversView({ drawn, camera }: SpaceTimeChart, { width, axis, branch, end }: ChartContent): boolean {
  if (drawn === null || drawn.branch !== branch || drawn.scene.viewModel.axis !== axis) return false;
  const { viewModel, scale } = drawn.scene;
  if (Math.abs(cameraScale(camera) / scale - 1) > 1e-9) return false;

  const near = (PREFETCH_MARGIN * width) / scale;
  const isCovered = pixelToAxis(camera, 0) - near >= viewModel.from || viewModel.from <= 0;
  return isCovered && (pixelToAxis(camera, width) + near <= viewModel.to || viewModel.to >= end);
}

/** Where the run ended when the current image was rendered. */
function renderedRunEnd({ drawn }: SpaceTimeChart): number {
  if (drawn === null) return 0;
  const { axis, head, headAt } = drawn.scene.viewModel;
  return axis === 'order' ? head : headAt;
}

async function fetchAndRender(chart: SpaceTimeChart, { axis, width, branch }: ChartContent): Promise<void> {
  const { camera, parts } = chart;
  chart.isAsking = true;
  chart.askedAt = performance.now();
  const scale = cameraScale(camera);
  const viewModel = await parts.ask({
    axis,
    from: pixelToAxis(camera, -width),
    to: pixelToAxis(camera, 2 * width),
    step: 1 / scale,
  });

  chart.isAsking = false;
  const { showing, frame } = chart;
  if (frame === -1 || viewModel === null || showing === null) return;

  if (showing.axis === axis) {
    paint(chart, showing, viewModel, scale, branch);
  } else schedule(chart);
}

function paint(
  chart: SpaceTimeChart,
  showing: ChartContent,
  viewModel: SpaceTimeViewModel,
  scale: number,
  branch: number,
): void {
  const { lanes, width, showsPings, cone, annotations } = showing;
  const scene: DiagramScene = {
    viewModel,
    ...lanes,
    width: 3 * width,
    scale,
    showsPings,
    cone,
    ...(annotations === undefined ? {} : { annotations }),
  };

  const pen = incrementalRenderer(prepareCanvas(chart.canvas, scene.width, scene.height));
  drawSpaceTime(pen, scene);
  chart.coming = { scene, branch, pen };
  schedule(chart);
}

/** Renders another part of the next image. Once it's finished, it replaces the visible one. */
function drawOn(chart: SpaceTimeChart, { scene, branch, pen }: NonNullable<SpaceTimeChart['coming']>): void {
  const { canvas, parts } = chart;
  const hasMore = pen.drawOn();
  if (hasMore) {
    // Reads one pixel, because browsers delay drawing until a canvas is used. Otherwise all of it would happen in one
    // frame.
    parts.overlay.getContext('2d')?.drawImage(canvas, 0, 0, 1, 1, 0, 0, 1, 1);
    schedule(chart);
    return;
  }

  sizeCanvas(parts.canvas, scene.width, scene.height);
  const context = parts.canvas.getContext('2d');
  context?.setTransform(1, 0, 0, 1, 0, 0);
  context?.clearRect(0, 0, canvas.width, canvas.height);
  context?.drawImage(canvas, 0, 0);
  chart.coming = null;
  chart.drawn = { scene, branch };
  chart.found = null;
  parts.onViewModel(scene.viewModel);
}

function needsRepaint(a: ChartContent, b: ChartContent): boolean {
  return (
    a.lanes !== b.lanes ||
    a.width !== b.width ||
    a.showsPings !== b.showsPings ||
    a.cone !== b.cone ||
    a.theme !== b.theme
  );
}

/** Converts a range to the other axis. Each arrow knows both the number and the time of its events. */
function convertToOtherAxis({ axis, arrows, count }: SpaceTimeViewModel, { from, to }: AxisRange): AxisRange | null {
  const [here, there] = axis === 'order' ? [arrows.sent, arrows.sentAt] : [arrows.sentAt, arrows.sent];
  let first = -1;
  let last = -1;
  for (let i = 0; i < count; i++) {
    const place = here[i] ?? 0;
    if (first === -1 && place >= from) first = i;
    if (place <= to) last = i;
  }

  return first === -1 || last <= first ? null : { from: there[first] ?? 0, to: there[last] ?? 0 };
}

function snapToDevicePixel(x: number): number {
  return Math.round(x * devicePixelRatio) / devicePixelRatio;
}

/** Clears the canvas, resizes it to the screen's resolution, and returns a renderer for it. */
function prepareCanvas(canvas: HTMLCanvasElement, width: number, height: number): DiagramRenderer {
  sizeCanvas(canvas, width, height);
  const context = canvas.getContext('2d');
  if (context === null) throw new Error('this browser has no canvas');

  context.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, 0);
  context.clearRect(0, 0, width, height);
  return canvasRenderer(context, readColors());
}

function sizeCanvas(canvas: HTMLCanvasElement, width: number, height: number): void {
  const w = Math.round(width * devicePixelRatio);
  const h = Math.round(height * devicePixelRatio);
  if (canvas.width === w && canvas.height === h) return;

  [canvas.width, canvas.height] = [w, h];
  canvas.style.width = `${width}px`;
  canvas.style.height = `${height}px`;
}
