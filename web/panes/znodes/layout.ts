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

const LEFT = 20;
const MARGIN = 8;
const ROW_PADDING = 30;
/** Width of a character in a znode's name. */
const CHARACTER_WIDTH = 7.4;
/** Height of a line, and what a caption below it adds. */
const LINE = { single: 24, caption: 12 } as const;
const SMALL_LEAF = { least: 35, most: 64 } as const;
const LEAF_LABEL = { small: 150, versions: 220, large: 340 } as const;
/** The longest name that fits above an open znode's dot. */
const INNER_NAME_LENGTH = 26;
/** Room that a leaf of the tree needs after its name, for its data and the servers' badges. */
const LEAF_EXTRAS = 90;
const WIDE_MIN = 800;

export function measureRoom({ width, height }: Size): Pick<TreeRequest, 'room' | 'isWide'> {
  const isWide = width >= WIDE_MIN;
  return { room: width === 0 ? 0 : Math.max(1, Math.floor((height - (isWide ? 2 * MARGIN : 0)) / LINE.single)), isWide };
}

export function placeZnodes(tree: TreeViewModel, size: Size, captionOf: (row: TreeRow) => string): ZnodePlacement {
  return placeAsTree(tree, size) ?? placeAsList(tree, size.width, captionOf);
}

/** Returns the first names that fit in this width, and at least one. */
export function fitNames(names: readonly string[], width: number): readonly string[] {
  const count = names.findIndex((_, i) => names.slice(0, i + 1).join(', ').length * CHARACTER_WIDTH > width);
  return count === -1 ? names : names.slice(0, Math.max(1, count));
}

function badgesWidth({ facts: { versions }, lines }: TreeRow): number {
  return lines === 1 && versions.length > 1 ? 16 * Math.min(6, versions.flatMap(({ nodes }) => nodes).length) : 0;
}

/** The width of what follows a name: the start of the data, a count of children, watchers, and the servers' badges. */
function extrasWidth(row: TreeRow): number {
  const { facts, children, isOpen, lines, skipped } = row;
  const inline = lines > 1 ? [] : facts.versions;
  const data = inline.some(({ state }) => state?.excerpt?.some(({ text }) => text !== '')) ? 60 : 0;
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

function placeAsList({ rows, isSmall }: TreeViewModel, width: number, captionOf: (row: TreeRow) => string): ZnodePlacement {
  const indent = Math.min(16, (0.25 * width) / Math.max(1, ...rows.map(({ depth }) => depth)));
  const ys = new Map<string, number>();
  let top = 0;
  const placed = rows.map((row) => {
    const x = LEFT + row.depth * indent;
    const y = top + LINE.single / 2;
    const free = width - x - extrasWidth(row);
    const name = shortenMiddle(row.name, Math.max(7, Math.floor(free / CHARACTER_WIDTH)));
    const room = free - name.length * CHARACTER_WIDTH;
    const caption = captionOf(row);
    // In a large tree, a caption that comes and goes with each write must not move the rows.
    const isWrapped = (isSmall || row.isDiffering) && caption !== '' && 8 + 6 * caption.length > room;
    const parent = ys.get(row.parent);
    ys.set(row.key, y);
    top += LINE.single * row.lines + (isWrapped ? LINE.caption : 0);
    const link = parent === undefined ? '' : `M${x - indent} ${parent}V${y - 5}q0 5 5 5H${x}`;
    const captionRoom = isWrapped ? secondLineWidth(row, width - x) : room;
    return { row, x, y, room, captionRoom, name, isWrapped, isInner: false, link };
  });
  return { layout: 'list', placed, height: top };
}

/** Each leaf gets its own line, so labels never overlap. Returns null if the tree doesn't fit. */
function placeAsTree({ rows, isSmall }: TreeViewModel, { width, height }: Size): ZnodePlacement | null {
  const inner = rows.filter(({ isOpen }) => isOpen);
  const leaves = rows.filter(({ isOpen }) => !isOpen);
  if ((!isSmall && width < WIDE_MIN) || inner.some(({ name, lines }) => name.length > INNER_NAME_LENGTH || lines > 1)) return null;

  // An open znode's label is centered above its dot, so each level needs room for the longest one.
  const rooms = Array.from({ length: Math.max(...rows.map(({ depth }) => depth)) + 1 }, (_, depth) =>
    Math.max(44, ...inner.filter((row) => row.depth === depth).map(({ name }) => name.length * CHARACTER_WIDTH + 16)),
  );
  const steps = rooms.slice(1).map((room, i) => Math.max(50, (room + (rooms[i] ?? 0)) / 2));
  const xOf = (depth: number, extra: number): number => steps.slice(0, depth).reduce((sum, step) => sum + step + extra, LEFT);
  const labelOf = ({ name, lines }: TreeRow): number =>
    Math.max(isSmall ? LEAF_LABEL[lines === 1 ? 'small' : 'versions'] : LEAF_LABEL.large, name.length * CHARACTER_WIDTH + LEAF_EXTRAS);
  const least = Math.max(...leaves.map((row) => xOf(row.depth, 0) + labelOf(row)));
  if (least > width) return null;
  const stretch = Math.min(isSmall ? 50 : 16, Math.max(0, width - least - LEAF_EXTRAS) / Math.max(1, steps.length));

  // An only child is level with its parent, whose name needs the line above.
  const parentsOfOne = new Set(inner.flatMap(({ key, children }) => (children === 1 && !isSmall ? [key] : [])));
  const gapAbove = ({ parent }: TreeRow): number => (parentsOfOne.has(parent) ? LINE.single : 0);
  const fixed = leaves.reduce((sum, row) => sum + gapAbove(row) + (row.lines - 1) * LINE.single, 2 * MARGIN);
  const pitch = isSmall ? Math.max(SMALL_LEAF.least, Math.min(SMALL_LEAF.most, (height - fixed) / leaves.length)) : LINE.single;
  const needed = fixed + pitch * leaves.length;
  const ys = stackRows(rows, MARGIN + (isSmall ? Math.max(0, height - needed) / 2 - 2 : 0), pitch, gapAbove);

  const placed = rows.map((row) => {
    const [x, y] = [xOf(row.depth, stretch), ys.get(row.key) ?? 0];
    const [fromX, fromY] = [xOf(row.depth - 1, stretch), ys.get(row.parent)];
    const middle = (fromX + x) / 2;
    const link = fromY === undefined ? '' : `M${fromX} ${fromY}C${middle} ${fromY} ${middle} ${y} ${x} ${y}`;
    const room = row.isOpen ? (rooms[row.depth] ?? 0) + stretch : width - x - extrasWidth(row) - row.name.length * CHARACTER_WIDTH;
    const captionRoom = isSmall ? secondLineWidth(row, width - x) : room;
    return { row, x, y, captionRoom, name: row.name, isWrapped: isSmall, isInner: row.isOpen, room, link };
  });
  return { layout: 'tree', placed, height: Math.max(height, needed) };
}

/** Returns each row's y. The leaves are stacked, and a parent is midway between its first and last child. */
function stackRows(rows: readonly TreeRow[], start: number, pitch: number, gapAbove: (row: TreeRow) => number): Map<string, number> {
  const ys = new Map<string, number>();
  let top = start;
  for (const row of rows.filter(({ isOpen }) => !isOpen)) {
    ys.set(row.key, top + gapAbove(row) + pitch / 2);
    top += gapAbove(row) + pitch + (row.lines - 1) * LINE.single;
  }

  for (const { key } of rows.filter(({ isOpen }) => isOpen).toReversed()) {
    const below = rows.flatMap((row) => (row.parent === key ? (ys.get(row.key) ?? []) : []));
    ys.set(key, (Math.min(...below) + Math.max(...below)) / 2);
  }
  return ys;
}
