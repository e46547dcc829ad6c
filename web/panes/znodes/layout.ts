/** Places the rows of the Znodes pane as a tree from left to right, or as an indented list if that doesn't fit. */
import { shortenMiddle } from '../../../src/base/text.ts';
import type { TreeRequest, TreeRow, TreeViewModel } from '../../../src/view/znodes/view-model.ts';
import type { Size } from '../../browser/use-size.ts';

export interface PlacedZnode {
  readonly row: TreeRow;
  readonly x: number;
  readonly y: number;
  /** Width of an open znode's label in the tree. For any other row, the width that's left after its name. */
  readonly room: number;
  readonly captionRoom: number;
  /** The name, shortened to fit. */
  readonly name: string;
  /** Whether the caption is on a second line. */
  readonly isWrapped: boolean;
  /** Whether the name is above the dot, because branches leave to the right. */
  readonly isInner: boolean;
  /** SVG path from the parent; '' for the root. */
  readonly link: string;
}

export interface ZnodePlacement {
  readonly layout: 'tree' | 'list';
  readonly placed: readonly PlacedZnode[];
  readonly height: number;
}

/** How far a row reaches above and below its dot. */
interface Extent {
  readonly above: number;
  readonly below: number;
}

const LEFT = 20;
const MARGIN = 8;
const ROW_PADDING = 30;
/** Width of a character in a znode's name. */
const CHARACTER_WIDTH = 7.4;
/** Height of a line, and what a caption below it adds. */
const LINE = { single: 24, caption: 12 } as const;
/** Distance between a small tree's leaves. From `twoLines` up, each has room for a caption below its name. */
const PITCH = { least: 20, twoLines: 31, most: 64 } as const;
/** How far an open znode's name reaches above its dot, and its caption below it. */
const INNER_LABEL = 22;
const LEAF_LABEL = { small: 150, versions: 220, large: 340 } as const;
/** The longest name that fits above an open znode's dot. */
const INNER_NAME_LENGTH = 26;
/** Room that a leaf of the tree needs after its name, for its data and the servers' badges. */
const LEAF_EXTRAS = 90;
const WIDE_MIN = 800;

export function measureRoom({ width, height }: Size): Pick<TreeRequest, 'room' | 'isWide'> {
  const isWide = width >= WIDE_MIN;
  return {
    room: width === 0 ? 0 : Math.max(1, Math.floor((height - (isWide ? 2 * MARGIN : 0)) / LINE.single)),
    isWide,
  };
}

export function placeZnodes(tree: TreeViewModel, size: Size, captionOf: (row: TreeRow) => string): ZnodePlacement {
  return placeAsTree(tree, size, captionOf) ?? placeAsList(tree, size.width, captionOf);
}

/** Returns the first names that fit in this width, and at least one. */
export function fitNames(names: readonly string[], width: number): readonly string[] {
  const count = names.findIndex((_, i) => names.slice(0, i + 1).join(', ').length * CHARACTER_WIDTH > width);
  return count === -1 ? names : names.slice(0, Math.max(1, count));
}

function badgesWidth({ facts: { versions }, lines }: TreeRow): number {
  return lines === 1 && versions.length > 1 ? 16 * Math.min(6, versions.flatMap(({ nodes }) => nodes).length) : 0;
}

function hasData({ facts: { versions } }: TreeRow): boolean {
  return versions.some(({ state }) => state?.excerpt?.some(({ text }) => text !== ''));
}

/**
 * Returns the width of what follows a name: the start of the data, a count of children, watchers, and the servers'
 * badges.
 */
function extrasWidth(row: TreeRow): number {
  const { facts, children, isOpen, lines, skipped } = row;
  const data = lines === 1 && hasData(row) ? 60 : 0;
  return (
    ROW_PADDING +
    (skipped === null ? 0 : 28) +
    data +
    (children > 0 && !isOpen ? 38 : 0) +
    (facts.watchers.length > 0 ? 56 : 0) +
    badgesWidth(row)
  );
}

const secondLineWidth = (row: TreeRow, rowWidth: number): number => rowWidth - ROW_PADDING - badgesWidth(row);

const fitsBesideName = (caption: string, room: number): boolean => caption === '' || 8 + 6 * caption.length <= room;

function placeAsList(
  { rows, isSmall }: TreeViewModel,
  width: number,
  captionOf: (row: TreeRow) => string,
): ZnodePlacement {
  const indent = Math.min(16, (0.25 * width) / Math.max(1, ...rows.map(({ depth }) => depth)));
  const ys = new Map<string, number>();
  let top = 0;
  const placed = rows.map((row) => {
    const x = LEFT + row.depth * indent;
    const y = top + LINE.single / 2;
    const free = width - x - extrasWidth(row);
    const name = shortenMiddle(row.name, Math.max(7, Math.floor(free / CHARACTER_WIDTH)));
    const room = free - name.length * CHARACTER_WIDTH;

    // In a large tree, a caption that comes and goes with each write must not move the rows.
    const isWrapped = (isSmall || row.isDiffering) && !fitsBesideName(captionOf(row), room);
    const parent = ys.get(row.parent);
    ys.set(row.key, y);
    top += LINE.single * row.lines + (isWrapped ? LINE.caption : 0);
    const link = parent === undefined ? '' : `M${x - indent} ${parent}V${y - 5}q0 5 5 5H${x}`;
    const captionRoom = isWrapped ? secondLineWidth(row, width - x) : room;
    return { row, x, y, room, captionRoom, name, isWrapped, isInner: false, link };
  });

  return { layout: 'list', placed, height: top };
}

/** Returns null if the tree is too wide. */
function placeAsTree(
  { rows, isSmall }: TreeViewModel,
  { width, height }: Size,
  captionOf: (row: TreeRow) => string,
): ZnodePlacement | null {
  const inner = rows.filter(({ isOpen }) => isOpen);
  const leaves = rows.filter(({ isOpen }) => !isOpen);
  if ((!isSmall && width < WIDE_MIN) || inner.some(({ name, lines }) => name.length > INNER_NAME_LENGTH || lines > 1)) {
    return null;
  }

  // An open znode's label is centered above its dot, so each level needs room for the longest one.
  const rooms = Array.from({ length: Math.max(...rows.map(({ depth }) => depth)) + 1 }, (_, depth) =>
    Math.max(44, ...inner.filter((row) => row.depth === depth).map(({ name }) => name.length * CHARACTER_WIDTH + 8)),
  );
  const steps = rooms.slice(1).map((room, i) => Math.max(50, (room + (rooms[i] ?? 0)) / 2));
  const xOf = (depth: number, extra: number): number =>
    steps.slice(0, depth).reduce((sum, step) => sum + step + extra, LEFT);
  const labelOf = ({ name, lines }: TreeRow): number =>
    Math.max(
      isSmall ? LEAF_LABEL[lines === 1 ? 'small' : 'versions'] : LEAF_LABEL.large,
      name.length * CHARACTER_WIDTH + LEAF_EXTRAS,
    );

  const least = Math.max(...leaves.map((row) => xOf(row.depth, 0) + labelOf(row)));
  if (least > width) return null;

  const stretch = Math.min(isSmall ? 50 : 16, Math.max(0, width - least - LEAF_EXTRAS) / Math.max(1, steps.length));

  const roomOf = (row: TreeRow): number =>
    row.isOpen
      ? (rooms[row.depth] ?? 0) + stretch
      : width - xOf(row.depth, stretch) - extrasWidth(row) - row.name.length * CHARACTER_WIDTH;

  const needsSecondLine = (row: TreeRow): boolean =>
    row.isOpen
      ? captionOf(row) !== '' || row.facts.watchers.length > 0 || hasData(row)
      : !fitsBesideName(captionOf(row), roomOf(row));
  const { ys, needed, wrapped } = isSmall
    ? stackSmallTree(rows, height, new Set(rows.filter(needsSecondLine)))
    : stackLargeTree(rows);
  const top = isSmall ? Math.max(0, height - needed) / 2 : 0;

  const placed = rows.map((row) => {
    const [x, y] = [xOf(row.depth, stretch), top + (ys.get(row.key) ?? 0)];
    const [fromX, fromY] = [xOf(row.depth - 1, stretch), top + (ys.get(row.parent) ?? 0)];
    const middle = (fromX + x) / 2;
    const link = row.depth === 0 ? '' : `M${fromX} ${fromY}C${middle} ${fromY} ${middle} ${y} ${x} ${y}`;
    const [room, isWrapped] = [roomOf(row), wrapped.has(row)];
    const captionRoom = isWrapped ? secondLineWidth(row, width - x) : room;
    return { row, x, y, captionRoom, name: row.name, isWrapped, isInner: row.isOpen, room, link };
  });

  return { layout: 'tree', placed, height: Math.max(height, needed) };
}

interface Stack {
  readonly ys: ReadonlyMap<string, number>;
  readonly needed: number;
  readonly wrapped: ReadonlySet<TreeRow>;
}

/** Spreads the leaves as far as the height allows. Where that's tight, only the `twoLiners` keep a second line. */
function stackSmallTree(rows: readonly TreeRow[], height: number, twoLiners: ReadonlySet<TreeRow>): Stack {
  const stackAt = (pitch: number): Stack => {
    const isRoomy = pitch >= PITCH.twoLines;
    const extentOf = (row: TreeRow): Extent => {
      if (row.isOpen) return { above: INNER_LABEL, below: twoLiners.has(row) ? INNER_LABEL : 0 };

      const above = (isRoomy ? pitch - LINE.caption : pitch) / 2;
      const caption = isRoomy || twoLiners.has(row) ? LINE.caption : 0;
      return { above, below: above + caption + (row.lines - 1) * LINE.single };
    };
    return { ...stackRows(rows, MARGIN / 4, extentOf), wrapped: isRoomy ? new Set(rows) : twoLiners };
  };

  const leaves = rows.filter(({ isOpen }) => !isOpen).length;
  for (let pitch = Math.min(PITCH.most, Math.floor(height / leaves)); pitch >= PITCH.least; pitch--) {
    const stack = stackAt(pitch);
    if (stack.needed <= height) return stack;
  }
  return stackAt(LINE.single);
}

function stackLargeTree(rows: readonly TreeRow[]): Stack {
  // An only child is level with its parent, whose name needs the line above.
  const parentsOfOne = new Set(rows.flatMap(({ key, children, isOpen }) => (isOpen && children === 1 ? [key] : [])));
  const extentOf = ({ isOpen, parent, lines }: TreeRow): Extent =>
    isOpen
      ? { above: 0, below: 0 }
      : { above: LINE.single * (parentsOfOne.has(parent) ? 1.5 : 0.5), below: LINE.single * (lines - 0.5) };
  return { ...stackRows(rows, MARGIN, extentOf), wrapped: new Set() };
}

/**
 * Each subtree gets a band of its own that holds all its labels, so they never overlap. A parent is midway between its
 * first and last child.
 */
function stackRows(
  rows: readonly TreeRow[],
  margin: number,
  extentOf: (row: TreeRow) => Extent,
): Omit<Stack, 'wrapped'> {
  const ys = new Map<string, number>();

  /** Returns the bottom of the row's band. */
  const place = (row: TreeRow, top: number): number => {
    const { above, below } = extentOf(row);
    const children = rows.filter(({ parent }) => parent === row.key);
    const placedBefore = ys.size;
    const bottom = children.reduce((from, child) => place(child, from), top);

    const childYs = children.map(({ key }) => ys.get(key) ?? top);
    const middle = children.length === 0 ? top : (Math.min(...childYs) + Math.max(...childYs)) / 2;
    const shift = Math.max(0, top + above - middle);
    for (const [key, y] of [...ys].slice(placedBefore)) ys.set(key, y + shift);
    ys.set(row.key, middle + shift);
    return Math.max(bottom, middle + below) + shift;
  };

  const [root] = rows;
  return { ys, needed: (root === undefined ? 0 : place(root, margin)) + margin };
}
