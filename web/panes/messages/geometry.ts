/**
 * Geometry of the space-time diagram. Time runs from left to right, each node has a line, and messages are arrows
 * between the lines.
 */
import type { CausalCone } from '../../../src/view/space-time/causal-cone.ts';
import type { NodeEventMark } from '../../../src/view/space-time/recorder.ts';
import type { SpaceTimeAxis, SpaceTimeViewModel } from '../../../src/view/space-time/window.ts';

export interface DiagramScene {
  readonly viewModel: SpaceTimeViewModel;
  /** Vertical position of each node's line; -1 for a hidden one. */
  readonly lines: readonly number[];
  /** Distance between two neighboring lines. */
  readonly gap: number;
  /** Pixels per event, or per virtual microsecond, depending on the axis. */
  readonly scale: number;
  readonly width: number;
  readonly height: number;
  readonly showsPings: boolean;
  /** Possible causes and effects of an event, to be highlighted; null for none. */
  readonly cone: CausalCone | null;
  readonly annotations?: DiagramAnnotations;
}

interface Moment {
  readonly event: number;
  readonly at: number;
}

export interface DiagramAnnotations {
  /** The numbered steps of a violation, in order. */
  readonly steps: readonly (Moment & { readonly node: number })[];
  /** Periods in which a partition isolates a node. */
  readonly partitions: readonly { readonly node: number; readonly from: Moment; readonly to: Moment }[];
}

/** Height of the axis below the lines. */
export const AXIS_HEIGHT = 18;
/** Space above the lines for the names of violated invariants. */
export const TOP_MARGIN = 14;
const GAP_MIN = 16;
const GAP_MAX = 72;

export interface LanePositions {
  readonly lines: readonly number[];
  readonly gap: number;
  readonly height: number;
}

/**
 * Distributes the lines over the available height. If they would be too close, the diagram becomes taller than its
 * frame.
 */
export function placeNodeLines(nodes: number, hidden: readonly number[], room: number): LanePositions {
  const shown = Math.max(1, nodes - hidden.length);
  const gap = Math.max(GAP_MIN, Math.min(GAP_MAX, (room - TOP_MARGIN - AXIS_HEIGHT) / shown));
  const height = Math.max(room, Math.floor(TOP_MARGIN + AXIS_HEIGHT + shown * gap));
  const free = height - TOP_MARGIN - AXIS_HEIGHT - shown * gap;
  let next = TOP_MARGIN + free / 2 + gap / 2;
  const lines = Array.from({ length: nodes }, (_, node) => {
    if (hidden.includes(node)) return -1;
    const y = Math.round(next);
    next += gap;
    return y;
  });

  return { lines, gap, height };
}

/** Position of an event on the axis: its number or its time. */
export function axisPosition(axis: SpaceTimeAxis, event: number, at: number): number {
  return axis === 'order' ? event : at;
}

export function axisToSceneX({ viewModel, scale }: Pick<DiagramScene, 'viewModel' | 'scale'>, place: number): number {
  return (place - viewModel.from) * scale;
}

/** Arrow as drawn. `fate`: received, in flight at the end of the run, or lost. */
export interface ArrowLine {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
  readonly fate: 'read' | 'on-way' | 'lost';
}

/** Fraction of the distance between two lines at which the arrow of an unreceived message ends. */
const UNRECEIVED_FRACTION = 0.55;
const LOST_REACH = 26;

/** Returns the arrow of message `i`; null if its sender or receiver is hidden, or if it's a ping and pings are hidden. */
export function arrowLine(scene: DiagramScene, i: number): ArrowLine | null {
  const { viewModel, lines, showsPings } = scene;
  const { arrows, kinds, axis } = viewModel;
  const y1 = lines[arrows.from[i] ?? 0] ?? -1;
  const end = lines[arrows.to[i] ?? 0] ?? -1;
  if (y1 === -1 || end === -1 || (!showsPings && kinds[arrows.kind[i] ?? 0]?.family === 'ping')) return null;

  const x1 = axisToSceneX(scene, axisPosition(axis, arrows.sent[i] ?? 0, arrows.sentAt[i] ?? 0));
  if (arrows.received[i] !== 0) {
    return {
      x1,
      y1,
      x2: axisToSceneX(scene, axisPosition(axis, arrows.received[i] ?? 0, arrows.receivedAt[i] ?? 0)),
      y2: end,
      fate: 'read',
    };
  }

  const y2 = y1 + (end - y1) * UNRECEIVED_FRACTION;
  if (viewModel.lost[i] === 1) return { x1, y1, x2: x1 + LOST_REACH * UNRECEIVED_FRACTION, y2, fate: 'lost' };
  return {
    x1,
    y1,
    x2: Math.max(x1 + 4, axisToSceneX(scene, axisPosition(axis, viewModel.head, viewModel.headAt))),
    y2,
    fate: 'on-way',
  };
}

/** Whether the message belongs to the causes or effects in the cone. */
export function isInCone({ past, future }: CausalCone, { arrows }: SpaceTimeViewModel, i: number): boolean {
  const sent = arrows.sent[i] ?? 0;
  const received = arrows.received[i] ?? 0;
  const from = arrows.from[i] ?? 0;
  const to = arrows.to[i] ?? 0;
  if (received > 0 && received <= (past[to] ?? 0)) return true;

  const begins = future[from] ?? 0;
  return begins > 0 && sent >= begins;
}

/** Object at a point: an arrow with its nearer end, or a mark. */
export type HoveredObject =
  | { readonly what: 'arrow'; readonly index: number; readonly end: 'sent' | 'received' }
  | { readonly what: 'mark'; readonly mark: NodeEventMark };

const MARK_HIT_RADIUS = 8;
const ARROW_HIT_RADIUS = 7;

export function findObjectAt(scene: DiagramScene, x: number, y: number): HoveredObject | null {
  return markAt(scene, x, y) ?? arrowAt(scene, x, y);
}

function markAt(scene: DiagramScene, x: number, y: number): HoveredObject | null {
  let nearest = MARK_HIT_RADIUS;
  let found: NodeEventMark | null = null;
  for (const mark of scene.viewModel.marks) {
    const line = scene.lines[mark.node] ?? -1;
    if (line === -1 || Math.abs(line - y) > MARK_HIT_RADIUS) continue;
    const distance = Math.abs(axisToSceneX(scene, axisPosition(scene.viewModel.axis, mark.event, mark.at)) - x);
    if (distance < nearest) [nearest, found] = [distance, mark];
  }
  return found === null ? null : { what: 'mark', mark: found };
}

function arrowAt(scene: DiagramScene, x: number, y: number): HoveredObject | null {
  let nearest = ARROW_HIT_RADIUS;
  let found: HoveredObject | null = null;
  for (let i = 0; i < scene.viewModel.count; i++) {
    const line = arrowLine(scene, i);
    if (
      line === null ||
      Math.min(line.x1, line.x2) - ARROW_HIT_RADIUS > x ||
      Math.max(line.x1, line.x2) + ARROW_HIT_RADIUS < x
    ) {
      continue;
    }

    const dx = line.x2 - line.x1;
    const dy = line.y2 - line.y1;
    const part = Math.max(0, Math.min(1, ((x - line.x1) * dx + (y - line.y1) * dy) / Math.max(1, dx * dx + dy * dy)));
    const distance = Math.hypot(line.x1 + part * dx - x, line.y1 + part * dy - y);
    if (distance >= nearest) continue;

    nearest = distance;
    found = { what: 'arrow', index: i, end: part > 0.5 && line.fate === 'read' ? 'received' : 'sent' };
  }
  return found;
}

/** Event that a click on the object selects. */
export function eventOfHovered({ arrows }: SpaceTimeViewModel, found: HoveredObject): number {
  return found.what === 'mark' ? found.mark.event : (arrows[found.end][found.index] ?? 0);
}

/** Event at a point without an object. On the time axis it is the last drawn event before the point. */
export function eventAt({ viewModel, scale }: DiagramScene, x: number): number {
  const { axis, arrows, count, marks, from, head } = viewModel;
  const place = from + x / scale;
  if (axis === 'order') return Math.max(0, Math.min(head, Math.round(place)));

  let found = 0;
  for (const { event, at } of marks) if (at <= place) found = Math.max(found, event);
  for (let i = 0; i < count; i++) {
    if ((arrows.sentAt[i] ?? 0) <= place) found = Math.max(found, arrows.sent[i] ?? 0);
    if ((arrows.receivedAt[i] ?? 0) <= place) found = Math.max(found, arrows.received[i] ?? 0);
  }

  return found;
}
