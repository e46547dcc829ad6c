/**
 * The camera selects the range of the run that the diagram shows. Wheel, mouse, touch and keys move it. It follows the
 * cursor until the reader moves it away.
 */
import {
  select,
  zoom,
  zoomIdentity,
  type D3ZoomEvent,
  type Selection,
  type ZoomBehavior,
  type ZoomTransform,
} from 'd3';
import type { SpaceTimeAxis } from '../../../src/view/space-time/window.ts';

export interface AxisRange {
  readonly from: number;
  readonly to: number;
}

/** The view's width, the cursor's position on the axis, and the position at which the run ends. */
export interface Viewport {
  readonly axis: SpaceTimeAxis;
  readonly width: number;
  readonly cursor: number;
  readonly end: number;
  /** Pixels per event when the diagram opens. */
  readonly firstScale?: number;
}

export interface Camera {
  readonly zoomer: ZoomBehavior<HTMLElement, unknown>;
  readonly selection: Selection<HTMLElement, unknown, null, undefined>;
  readonly stop: () => void;
  land: Viewport;
  transform: ZoomTransform;
  /** Whether the reader has moved the view away from the cursor. */
  isAway: boolean;
}

export interface CameraHooks {
  readonly onMove: () => void;
  /** Called for a click, but not at the end of a drag. */
  readonly onClick: (event: MouseEvent) => void;
  readonly onAway: (isAway: boolean) => void;
  /** Whether the wheel scrolls the page instead of zooming. */
  readonly leavesWheel: () => boolean;
}

/** Positions on the axis per pixel at d3's scale 1. */
const AXIS_UNITS_PER_PIXEL: Readonly<Record<SpaceTimeAxis, number>> = { order: 1, time: 100 };
const SCALE_MAX: Readonly<Record<SpaceTimeAxis, number>> = { order: 60, time: 200 };
const INITIAL_SCALE = 4;
/** Space in pixels before the first event and after the last one. */
const PAD = 24;
/** Minimum distance of the cursor from the edges, as a fraction of the view. */
const CURSOR_MARGIN = 0.1;

export function startCamera(box: HTMLElement, { onMove, onClick, onAway, leavesWheel }: CameraHooks): Camera {
  const zoomer = zoom<HTMLElement, unknown>();
  const onWheel = (event: WheelEvent): void => {
    if (leavesWheel() || !isSideways(event)) return;
    event.preventDefault();
    panCamera(camera, (event.deltaX === 0 ? event.deltaY : event.deltaX) / camera.land.width);
  };

  const selection = select(box).call(zoomer).on('dblclick.zoom', null).on('click', onClick);
  const camera: Camera = {
    zoomer,
    selection,
    land: { axis: 'order', width: 0, cursor: 0, end: 0 },
    transform: zoomIdentity,
    isAway: false,
    stop() {
      box.removeEventListener('wheel', onWheel);
      selection.on('.zoom', null).on('click', null);
    },
  };

  box.addEventListener('wheel', onWheel, { passive: false });
  zoomer
    .filter((event: Event) => !(event instanceof WheelEvent && (leavesWheel() ? !event.ctrlKey : isSideways(event))))
    .constrain((wanted) => clampToRun(wanted, camera.land))
    .on('zoom', ({ transform, sourceEvent }: D3ZoomEvent<HTMLElement, unknown>) => {
      camera.transform = transform;
      if (sourceEvent !== null) updateIsAway(camera);
      onAway(camera.isAway);
      onMove();
    });

  return camera;
}

function isSideways(event: WheelEvent): boolean {
  return event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY);
}

/** Pixels per position on the axis. */
export function cameraScale({ transform, land }: Pick<Camera, 'transform' | 'land'>): number {
  return transform.k / AXIS_UNITS_PER_PIXEL[land.axis];
}

export function axisToPixel(camera: Camera, place: number): number {
  return place * cameraScale(camera) + camera.transform.x;
}

export function pixelToAxis(camera: Camera, x: number): number {
  return (x - camera.transform.x) / cameraScale(camera);
}

function updateIsAway(camera: Camera): void {
  const x = axisToPixel(camera, camera.land.cursor);
  camera.isAway = x < 0 || x > camera.land.width;
}

/** Updates the camera after the run, the cursor or the size of the view has changed. */
export function updateCamera(camera: Camera, land: Viewport): void {
  const before = camera.land;
  camera.land = land;
  const { axis, width, cursor, end, firstScale = INITIAL_SCALE } = land;
  camera.zoomer.scaleExtent([minScale(land), SCALE_MAX[axis]]).extent([
    [0, 0],
    [width, 1],
  ]);

  if (before.width === 0) {
    showAxisRange(camera, { from: cursor - (0.75 * width) / firstScale, to: cursor + (0.25 * width) / firstScale });
  } else if (before.axis === axis) {
    // A branch may be shorter than the previous one. The camera must not show the space beyond its end.
    if (before.end > end) camera.zoomer.translateBy(camera.selection, 0, 0);
    if (before.cursor !== cursor) followCursor(camera);
  }
}

/** Shows this range of the run. */
export function showAxisRange(camera: Camera, { from, to }: AxisRange): void {
  const { zoomer, selection, land } = camera;
  const k = (AXIS_UNITS_PER_PIXEL[land.axis] * land.width) / Math.max(1, to - from);
  zoomer.transform(selection, zoomIdentity.scale(Math.max(minScale(land), Math.min(SCALE_MAX[land.axis], k))));
  panTo(camera, (from + to) / 2, 0.5);
  followCursor(camera);
}

function panTo({ zoomer, selection, land }: Camera, place: number, part: number): void {
  zoomer.translateTo(selection, place / AXIS_UNITS_PER_PIXEL[land.axis], 0, [land.width * part, 0]);
}

function followCursor(camera: Camera): void {
  const { width, cursor } = camera.land;
  const x = axisToPixel(camera, cursor);
  const isInside = x >= CURSOR_MARGIN * width && x <= (1 - CURSOR_MARGIN) * width;
  if (isInside) camera.isAway = false;
  if (isInside || camera.isAway) return;

  const isFar = x < -width || x > 2 * width;
  panTo(camera, cursor, isFar ? 0.5 : x < width / 2 ? CURSOR_MARGIN : 1 - CURSOR_MARGIN);
}

export function centerOnCursor(camera: Camera): void {
  camera.isAway = false;
  panTo(camera, camera.land.cursor, 0.5);
}

/** Zooms around the cursor if it is visible, otherwise around the middle. */
export function zoomCamera(camera: Camera, factor: number): void {
  const { zoomer, selection, land } = camera;
  zoomer.scaleBy(selection, factor, [camera.isAway ? land.width / 2 : axisToPixel(camera, land.cursor), 0]);
}

export function fitWholeRun({ zoomer, selection, land }: Camera): void {
  zoomer.scaleTo(selection, minScale(land));
}

/** Moves by a fraction of the visible range. */
export function panCamera(camera: Camera, part: number): void {
  camera.zoomer.translateBy(camera.selection, (-part * camera.land.width) / camera.transform.k, 0);
  updateIsAway(camera);
}

/**
 * Scale at which the whole run fits into the view. It's capped, or a run that has just started would stay zoomed in as
 * it grows.
 */
function minScale({ axis, width, end, firstScale = INITIAL_SCALE }: Viewport): number {
  return Math.min(
    axis === 'order' ? firstScale : SCALE_MAX[axis],
    (AXIS_UNITS_PER_PIXEL[axis] * Math.max(1, width - 2 * PAD)) / Math.max(1, end),
  );
}

/** Limits the camera to the run. */
function clampToRun({ k, x }: ZoomTransform, { axis, width, end }: Viewport): ZoomTransform {
  const least = Math.min(PAD, width - PAD - (end * k) / AXIS_UNITS_PER_PIXEL[axis]);
  return zoomIdentity.translate(Math.max(least, Math.min(PAD, x)), 0).scale(k);
}
