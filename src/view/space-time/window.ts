/** Cuts a window out of the space-time diagram. Arrows that would overlap are drawn once. */

import { firstIndexBeyond } from '../../base/binary-search.ts';
import type { RoleChange } from '../facts/processes.ts';
import type { ArrowKind } from './arrows.ts';
import {
  ARROWS_PER_BLOCK,
  copyArrow,
  makeArrowColumns,
  type ArrowBlock,
  type ArrowColumns,
  type NodeEventMark,
  type SpaceTimeDiagram,
} from './recorder.ts';

/** Horizontal coordinate of an event: its number, or its virtual time in microseconds. */
export type SpaceTimeAxis = 'order' | 'time';

export interface SpaceTimeRequest {
  readonly axis: SpaceTimeAxis;
  readonly from: number;
  readonly to: number;
  /**
   * Width of a pixel in units of the axis. Similar arrows that start and end in the same pixels are drawn once. 0 draws
   * every arrow.
   */
  readonly step: number;
}

/** What the window needs to know about the run's latest state. */
export interface LatestRunState {
  readonly at: number;
  /** Events that sent the packets now in flight. An unread packet that is not in flight is lost. */
  readonly onWay: ReadonlySet<number>;
  readonly violations: readonly ViolationMark[];
}

export interface ViolationMark {
  readonly event: number;
  readonly at: number;
  readonly property: string;
}

export interface SpaceTimeViewModel extends SpaceTimeRequest {
  readonly count: number;
  /** Number of arrows that cross the window, including overlapping ones that are not drawn. */
  readonly crossing: number;
  /** Number of arrows in the whole run. */
  readonly total: number;
  readonly kinds: readonly ArrowKind[];
  readonly arrows: ArrowColumns;
  /** One entry per arrow: 1 if the packet was lost, else 0. */
  readonly lost: Uint8Array;
  readonly marks: readonly NodeEventMark[];
  /** Changes of state in the window, preceded by each line's last change before it. */
  readonly changes: readonly RoleChange[];
  readonly violations: readonly ViolationMark[];
  readonly head: number;
  readonly headAt: number;
}

export function spaceTimeWindow(
  diagram: SpaceTimeDiagram,
  request: SpaceTimeRequest,
  head: LatestRunState,
): SpaceTimeViewModel {
  const rows = rowsOf(diagram, request);
  const shown = request.step > 0 ? dropOverlappingArrows(diagram, rows, request) : rows;
  const arrows = makeArrowColumns(shown.length);
  shown.forEach((row, i) => {
    const block = diagram.blocks[Math.floor(row / ARROWS_PER_BLOCK)];
    if (block !== undefined) copyArrow(block, row % ARROWS_PER_BLOCK, arrows, i);
  });

  const lost = arrows.received.map((received, i) => (received === 0 && !head.onWay.has(arrows.sent[i] ?? 0) ? 1 : 0));
  return {
    ...request,
    count: shown.length,
    crossing: rows.length,
    total: diagram.length,
    kinds: diagram.kinds.slice(),
    arrows,
    lost: Uint8Array.from(lost),
    marks: marksIn(diagram, request),
    changes: changesIn(diagram, request),
    violations: head.violations,
    head: diagram.upTo,
    headAt: head.at,
  };
}

/** Returns the rows of the arrows that cross the window, in sending order. */
function rowsOf({ blocks, length }: SpaceTimeDiagram, { axis, from, to }: SpaceTimeRequest): number[] {
  const rows: number[] = [];
  for (const [b, block] of blocks.entries()) {
    if (lastOf(block, axis) < from) continue;
    const begins = axis === 'order' ? block.sent : block.sentAt;
    if ((begins[0] ?? 0) > to) break;

    const ends = axis === 'order' ? block.received : block.receivedAt;
    const used = Math.min(ARROWS_PER_BLOCK, length - b * ARROWS_PER_BLOCK);
    for (let i = 0; i < used; i++) {
      const begin = begins[i] ?? 0;
      if (begin > to) break;
      const end = block.received[i] === 0 ? begin : (ends[i] ?? 0);
      if (end >= from) rows.push(b * ARROWS_PER_BLOCK + i);
    }
  }
  return rows;
}

function lastOf(block: ArrowBlock, axis: SpaceTimeAxis): number {
  return axis === 'order' ? block.lastEvent : block.lastAt;
}

/**
 * Removes arrows that overlap the previous arrow of their kind between the same two lines. Arrows come in order of
 * their start, so comparing with the previous one is enough.
 */
function dropOverlappingArrows(
  { blocks, kinds }: SpaceTimeDiagram,
  rows: readonly number[],
  { axis, step }: SpaceTimeRequest,
): number[] {
  const lines = 1 + rows.reduce((most, row) => Math.max(most, value(blocks, row, 'from'), value(blocks, row, 'to')), 0);
  const lastBegin = new Float64Array(lines * lines * kinds.length).fill(-1);
  const lastEnd = new Float64Array(lastBegin.length).fill(-1);
  const [begins, ends] = axis === 'order' ? (['sent', 'received'] as const) : (['sentAt', 'receivedAt'] as const);
  return rows.filter((row) => {
    const key = (value(blocks, row, 'kind') * lines + value(blocks, row, 'from')) * lines + value(blocks, row, 'to');
    const begin = Math.floor(value(blocks, row, begins) / step);
    const end = value(blocks, row, 'received') === 0 ? -2 : Math.floor(value(blocks, row, ends) / step);
    if (lastBegin[key] === begin && lastEnd[key] === end) return false;

    lastBegin[key] = begin;
    lastEnd[key] = end;
    return true;
  });
}

function value(blocks: readonly ArrowBlock[], row: number, column: keyof ArrowColumns): number {
  return blocks[Math.floor(row / ARROWS_PER_BLOCK)]?.[column][row % ARROWS_PER_BLOCK] ?? 0;
}

function marksIn({ marks }: SpaceTimeDiagram, { axis, from, to, step }: SpaceTimeRequest): NodeEventMark[] {
  const placeOf = (mark: NodeEventMark): number => (axis === 'order' ? mark.event : mark.at);
  const found: NodeEventMark[] = [];
  const last = new Map<string, number>();
  const first = firstIndexBeyond(marks.length, (i) => marks[i] === undefined || placeOf(marks[i]) >= from);
  for (let i = first; i < marks.length; i++) {
    const mark = marks[i];
    if (mark === undefined || placeOf(mark) > to) break;

    const key = `${mark.kind}.${mark.node}`;
    const place = step > 0 ? Math.floor(placeOf(mark) / step) : placeOf(mark);
    if (step > 0 && last.get(key) === place) continue;

    last.set(key, place);
    found.push(mark);
  }

  return found;
}

function changesIn({ changes }: SpaceTimeDiagram, { axis, from, to }: SpaceTimeRequest): RoleChange[] {
  const before: (RoleChange | undefined)[] = [];
  const inside: RoleChange[] = [];
  for (const change of changes) {
    const place = axis === 'order' ? change.event : change.at;
    if (place > to) break;
    if (place > from) inside.push(change);
    else before[change.node] = change;
  }
  return [...before.filter((change) => change !== undefined), ...inside];
}
