/**
 * Draws a space-time diagram. With many messages it shows only thin lines. Zooming in adds arrowheads, and then message
 * labels.
 */
import type { MessageCategory, MessageIcon } from '../../../src/view/stage/messages.ts';
import type { RoleChange } from '../../../src/view/facts/processes.ts';
import type { MarkKind } from '../../../src/view/space-time/marks.ts';
import { SPACE_TIME_TEXT } from '../../text/messages.ts';
import { drawPartitions, drawViolationSteps } from './annotations.ts';
import { axisTicks } from './axis.ts';
import type { ColorToken, LineStyle, DiagramRenderer, ShapeStyle } from './renderer.ts';
import {
  arrowLine,
  AXIS_HEIGHT,
  isInCone,
  axisPosition,
  TOP_MARGIN,
  axisToSceneX,
  type ArrowLine,
  type DiagramScene,
} from './geometry.ts';

export function drawSpaceTime(pen: DiagramRenderer, scene: DiagramScene): void {
  drawAxis(pen, scene);
  if (scene.cone !== null) drawCausalCone(pen, scene);
  drawPartitions(pen, scene);
  drawNodeLines(pen, scene);
  drawArrows(pen, scene);
  if (scene.cone !== null) drawCausalChain(pen, scene);
  drawMarks(pen, scene);
  drawViolations(pen, scene);
  drawViolationSteps(pen, scene);
}

function drawAxis(pen: DiagramRenderer, scene: DiagramScene): void {
  const { viewModel, width, height } = scene;
  const { axis, from, to } = viewModel;
  for (const { place, text } of axisTicks(axis, Math.max(0, from), to, width / 110)) {
    const x = Math.round(axisToSceneX(scene, place)) + 0.5;
    pen.lines([x, TOP_MARGIN, x, height - AXIS_HEIGHT], { ink: 'line', width: 1 });
    pen.words(text, x, height - 5, { ink: 'muted', size: 11, anchor: place === 0 ? 'start' : 'middle' });
  }
}

// Node lines

/** Line style for each role. The leader's line is the thickest. */
const LINE_STYLES: Readonly<Record<RoleChange['role'], LineStyle | null>> = {
  down: null,
  looking: { ink: 'muted', width: 1.5, isDashed: true },
  follower: { ink: 'line-strong', width: 1.75 },
  observer: { ink: 'line-strong', width: 1.75 },
  elected: { ink: 'ink', width: 5 },
  leader: { ink: 'ink', width: 5 },
  client: { ink: 'line', width: 1.5 },
};
/** Width in pixels that the epoch's number needs on the leader's line. */
const EPOCH_LABEL_WIDTH = 58;

function drawNodeLines(pen: DiagramRenderer, scene: DiagramScene): void {
  const { viewModel, lines } = scene;
  const end = axisToSceneX(scene, axisPosition(viewModel.axis, viewModel.head, viewModel.headAt));
  lines.forEach((y, node) => {
    if (y === -1) return;
    const changes = viewModel.changes.filter((change) => change.node === node);
    changes.forEach((change, i) => {
      const next = changes[i + 1];
      const from = Math.max(0, axisToSceneX(scene, axisPosition(viewModel.axis, change.event, change.at)));
      const to = Math.min(
        scene.width,
        next === undefined ? end : axisToSceneX(scene, axisPosition(viewModel.axis, next.event, next.at)),
      );
      if (to > from) drawLineSegment(pen, change, from, to, y);
    });
  });
}

function drawLineSegment(pen: DiagramRenderer, { role, epoch }: RoleChange, from: number, to: number, y: number): void {
  const style = LINE_STYLES[role];
  if (style !== null) pen.lines([from, y, to, y], style);
  if (epoch > 0 && to - from > EPOCH_LABEL_WIDTH) {
    pen.words(SPACE_TIME_TEXT.epoch(epoch), from + 10, y + 15, { ink: 'muted', size: 11 });
  }
}

// Messages

/** Arrows with the same style, drawn together. */
interface ArrowBatch {
  readonly ink: ColorToken;
  /** Whether the messages were lost: no node received them or ever will. */
  readonly isLost: boolean;
  readonly opacity: number;
  readonly points: number[];
  readonly heads: ArrowLine[];
}

/** Arrowheads and labels are drawn only up to these numbers of arrows per hundred pixels. */
const HEADS_MAX = 45;
const CHIPS_MAX = 22;
const FAINT_OPACITY = 0.1;

function drawArrows(pen: DiagramRenderer, scene: DiagramScene): void {
  const { viewModel, width, cone } = scene;
  const lines = Array.from({ length: viewModel.count }, (_, i) => arrowLine(scene, i));
  const density = (100 * lines.reduce((sum, line) => sum + (line === null ? 0 : 1), 0)) / width;
  const hasHeads = density <= HEADS_MAX;
  const opacity = density > 150 ? 0.45 : hasHeads ? 0.9 : 0.7;
  const bundles = new Map<string, ArrowBatch>();
  lines.forEach((line, i) => {
    if (line === null) return;
    const isFaint = cone !== null && !isInCone(cone, viewModel, i);
    const family = viewModel.kinds[viewModel.arrows.kind[i] ?? 0]?.family ?? 'client';
    const isLost = line.fate === 'lost';
    const ink = isLost ? 'muted' : ARROW_COLORS[family];
    const key = `${ink}${isFaint ? '-' : ''}${isLost ? '×' : ''}`;
    const bundle = bundles.get(key) ?? {
      ink,
      isLost,
      opacity: isFaint ? FAINT_OPACITY : opacity,
      points: [],
      heads: [],
    };

    bundles.set(key, bundle);
    bundle.points.push(line.x1, line.y1, line.x2, line.y2);
    if (hasHeads || isLost) bundle.heads.push(line);
  });

  for (const { ink, isLost, opacity, points, heads } of bundles.values()) {
    pen.lines(points, { ink, opacity, width: hasHeads ? 1.4 : 1, isDashed: isLost });
    for (const line of heads) drawHead(pen, line, ink, opacity);
  }

  if (density <= CHIPS_MAX) drawChips(pen, scene, lines);
}

/** Colors of the arrows. Broadcast messages are the darkest, because all other messages only support them. */
const ARROW_COLORS: Readonly<Record<MessageCategory, ColorToken>> = {
  broadcast: 'ink',
  client: 'muted',
  sync: 'line-strong',
  discovery: 'line-strong',
  election: 'line-strong',
  ping: 'line',
};

const ARROWHEAD_PATH = 'M0 0L-7.5 -3.2L-6 0L-7.5 3.2Z';
const CROSS_PATH = 'M-3.5 -3.5L3.5 3.5M3.5 -3.5L-3.5 3.5';

function drawHead(pen: DiagramRenderer, { x1, y1, x2, y2, fate }: ArrowLine, ink: ColorToken, opacity: number): void {
  if (fate === 'lost') pen.shape(CROSS_PATH, x2, y2, { stroke: ink, width: 2, opacity });
  else pen.shape(ARROWHEAD_PATH, x2, y2, { fill: ink, angle: (Math.atan2(y2 - y1, x2 - x1) * 180) / Math.PI, opacity });
}

/** Height of a message's chip, average width of a letter, space around the name, and font size, in pixels. */
const CHIP = { height: 15, letter: 7, margin: 5, size: 11 } as const;

/** Messages with a yellow label, as in the Ensemble pane, because they carry committed data. */
const YELLOW_CHIP_ICONS: ReadonlySet<MessageIcon> = new Set<MessageIcon>(['saved', 'copy', 'flag']);

/**
 * Draws the names of the messages as chips on their arrows, as in the Ensemble pane. A chip that would cover another
 * one is left out.
 */
function drawChips(pen: DiagramRenderer, scene: DiagramScene, lines: readonly (ArrowLine | null)[]): void {
  const { viewModel, gap, cone } = scene;
  if (gap < CHIP.height + 7) return;
  const taken: { readonly x: number; readonly y: number; readonly width: number }[] = [];
  lines.forEach((line, i) => {
    const kind = viewModel.kinds[viewModel.arrows.kind[i] ?? 0];
    if (
      line === null ||
      kind === undefined ||
      kind.family === 'ping' ||
      kind.name === '' ||
      (cone !== null && !isInCone(cone, viewModel, i))
    ) {
      return;
    }

    const part = chipFraction(Math.abs(line.y2 - line.y1) / gap);
    const x = line.x1 + (line.x2 - line.x1) * part;
    const y = line.y1 + (line.y2 - line.y1) * part;
    const width = kind.name.length * CHIP.letter + 2 * CHIP.margin;
    const isFree = taken.every(
      (other) => Math.abs(other.x - x) > (other.width + width) / 2 + 2 || Math.abs(other.y - y) > CHIP.height,
    );
    if (!isFree) return;

    taken.push({ x, y, width });
    const isYellow = YELLOW_CHIP_ICONS.has(kind.sign);
    pen.shape(chipPath(width), x, y, { fill: isYellow ? 'note' : 'raised', stroke: 'ink', width: 1 });
    pen.words(kind.name, x, y + CHIP.size / 3, {
      ink: isYellow ? 'on-note' : 'ink',
      size: CHIP.size,
      anchor: 'middle',
    });
  });
}

function chipPath(width: number): string {
  return `M${-width / 2} ${-CHIP.height / 2}h${width}v${CHIP.height}h${-width}z`;
}

/**
 * Position of an arrow's chip, as a fraction of the arrow's length. It is as close to the middle as possible, but
 * between two lines instead of on one. `gaps` is the number of gaps between lines that the arrow crosses.
 */
function chipFraction(gaps: number): number {
  const whole = Math.max(1, Math.round(gaps));
  return gaps < 0.9 ? 0.5 : (Math.floor((whole - 1) / 2) + 0.5) / whole;
}

// Marks

const MARK_SHAPES: Readonly<Partial<Record<MarkKind, readonly [path: string, style: ShapeStyle]>>> = {
  crash: ['M-4 -4L4 4M4 -4L-4 4', { stroke: 'ink', width: 2.5 }],
  start: ['M-3.5 0a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0 -7 0z', { fill: 'paper', stroke: 'ink', width: 1.75 }],
  paused: ['M-2.5 -5V5M2.5 -5V5', { stroke: 'ink', width: 2.5 }],
  resumed: ['M-3 -5L5 0L-3 5Z', { fill: 'paper', stroke: 'ink', width: 1.5 }],
  established: ['M-6 4.5l-1 -8 4 3 3 -5 3 5 4 -3 -1 8z', { fill: 'ink', stroke: 'paper', width: 1 }],
  timeout: ['M-4 -5.5H4L-4 5.5H4Z', { fill: 'paper', stroke: 'ink', width: 1.5 }],
  snapshot: ['M-4.5 -4.5H4.5V4.5H0L-4.5 0Z', { fill: 'paper', stroke: 'ink', width: 1.5 }],
  truncated: ['M-6 0H6M-4 -4L4 4', { stroke: 'ink', width: 2 }],
};

/** Minor marks. They are drawn only if there is room for all of them. */
const MINOR_MARK_SHAPES: Readonly<Partial<Record<MarkKind, readonly [path: string, style: ShapeStyle]>>> = {
  fsync: ['M0 4V9M-3 9H3', { stroke: 'muted', width: 1.5 }],
  committed: ['M-4.5 -12.5L-1.5 -9.5L4.5 -16.5', { stroke: 'ink', width: 1.75 }],
  call: ['M0 3V8', { stroke: 'ink', width: 2 }],
  persist: ['M7 5h7v7h-7z', { fill: 'ink', stroke: 'paper', width: 1 }],
  output: ['M7 -13h8M7 -10h8M7 -7h5', { stroke: 'ink', width: 1.25 }],
};

export const markShape = (kind: MarkKind): readonly [path: string, style: ShapeStyle] | undefined =>
  MARK_SHAPES[kind] ?? MINOR_MARK_SHAPES[kind];

const MINOR_MARKS_MAX = 12; // most marks per hundred pixels

function drawMarks(pen: DiagramRenderer, scene: DiagramScene): void {
  const { viewModel, lines, width } = scene;
  const small = viewModel.marks.reduce((sum, { kind }) => sum + (MINOR_MARK_SHAPES[kind] === undefined ? 0 : 1), 0);
  const showsSmall = (100 * small) / width <= MINOR_MARKS_MAX;
  for (const { kind, node, event, at } of viewModel.marks) {
    const y = lines[node] ?? -1;
    const sign = MARK_SHAPES[kind] ?? (showsSmall ? MINOR_MARK_SHAPES[kind] : undefined);
    if (y !== -1 && sign !== undefined) {
      pen.shape(sign[0], axisToSceneX(scene, axisPosition(viewModel.axis, event, at)), y, sign[1]);
    }
  }
}

function drawViolations(pen: DiagramRenderer, scene: DiagramScene): void {
  const { viewModel, height } = scene;
  for (const { event, at, property } of viewModel.violations) {
    const x = axisToSceneX(scene, axisPosition(viewModel.axis, event, at));
    if (x < 0 || x > scene.width) continue;

    pen.lines([x, TOP_MARGIN - 4, x, height - AXIS_HEIGHT], { ink: 'danger', width: 1.5 });
    pen.shape('M0 -6L6 0L0 6L-6 0Z', x, TOP_MARGIN - 6, { fill: 'danger' });
    pen.words(property, x - 9, TOP_MARGIN - 2, { ink: 'danger', size: 11, isBold: true, anchor: 'end' });
  }
}

// Causes

/** Shades on each line the events that may have caused the selected event, and those that it may have influenced. */
function drawCausalCone(pen: DiagramRenderer, scene: DiagramScene): void {
  const { viewModel, lines, gap, width, cone } = scene;
  if (cone === null) return;

  const high = Math.min(26, gap - 4);
  const end = axisToSceneX(scene, axisPosition(viewModel.axis, viewModel.head, viewModel.headAt));
  lines.forEach((y, node) => {
    if (y === -1) return;
    const past = axisToSceneX(scene, axisPosition(viewModel.axis, cone.past[node] ?? 0, cone.pastAt[node] ?? 0));
    if ((cone.past[node] ?? 0) > 0 && past > 0) pen.box(0, y - high / 2, Math.min(past, width), high, 'ink', 0.14);
    const future = axisToSceneX(scene, axisPosition(viewModel.axis, cone.future[node] ?? 0, cone.futureAt[node] ?? 0));
    if ((cone.future[node] ?? 0) === 0 || future > width) return;

    const from = Math.max(0, future);
    pen.box(from, y - high / 2, Math.max(0, Math.min(end, width) - from), high, 'ink', 0.07);
  });
}

/** Connects the event with its cause, that event with its own cause, and so on. */
function drawCausalChain(pen: DiagramRenderer, scene: DiagramScene): void {
  const { viewModel, lines, cone } = scene;
  const points: number[] = [];
  let last: { readonly x: number; readonly y: number } | null = null;
  for (const { event, at, node } of cone?.chain ?? []) {
    const y = lines[node] ?? -1;
    if (y === -1) continue;

    const x = axisToSceneX(scene, axisPosition(viewModel.axis, event, at));
    if (last !== null) points.push(last.x, last.y, x, y);
    last = { x, y };
  }

  pen.lines(points, { ink: 'ink', width: 2.5 });
}
