/**
 * Decides which znodes get a row. The room goes to the selection, then to matches and differences, and then to shallow
 * znodes. What the user opens or closes is applied afterwards, so that it moves no other row.
 */

import { parentPath } from '../../zookeeper/server/tree/path.ts';
import { inTreeOrder } from './order.ts';

export interface FoldingRequest {
  /** Number of lines that fit. */
  readonly room: number;
  /** Whether the tree is drawn from left to right, where an open znode takes no line. */
  readonly isWide: boolean;
  /** Znodes that the user opened, and how many of their first children to show. */
  readonly opened: readonly { readonly path: string; readonly count: number }[];
  readonly closed: readonly string[];
  /** Paths that stay in view even if no server has them. */
  readonly pinned: readonly string[];
  readonly matches: readonly string[];
}

export interface FoldableTree {
  readonly childCount: (path: string) => number;
  readonly firstChildren: (path: string, count: number) => readonly string[];
  /** Whether the znode has nothing to show but its only child, whose row it can share. */
  readonly isPassage: (path: string) => boolean;
  readonly linesOf: (path: string) => number;
  /** The znodes that come after the matches, most important first. */
  readonly notable: readonly string[];
}

export interface Branch {
  readonly path: string;
  readonly branches: readonly Branch[];
  /** The children that are in the rows of `branches`. */
  readonly shownChildren: readonly string[];
}

interface Plan {
  readonly tree: FoldableTree;
  readonly request: FoldingRequest;
  /** Znodes with a row of their own. Their ancestors are shown too, but may share a row. */
  readonly chosen: Set<string>;
  /** The children that are shown, for each znode that is. */
  readonly below: Map<string, Set<string>>;
}

/** One level of depth weighs as much as this many earlier siblings, so that one long list doesn't take all the room. */
const SIBLINGS_PER_LEVEL = 4;

export function foldTree(tree: FoldableTree, request: FoldingRequest): Branch {
  // Selecting a row that's in view must not move it.
  const unpinned = fillRoom(tree, request, []);
  const hasRow = (path: string): boolean => unpinned.below.has(path) && endOfChain(unpinned, path) === path;
  const plan = request.pinned.every(hasRow) ? unpinned : fillRoom(tree, request, request.pinned);
  return branchAt(plan, '/');
}

function fillRoom(tree: FoldableTree, request: FoldingRequest, pinned: readonly string[]): Plan {
  const plan: Plan = { tree, request, chosen: new Set(['/']), below: new Map([['/', new Set()]]) };
  for (const path of pinned) choose(plan, path);

  // Even the smallest pane shows one result, and scrolls if it must.
  const results = [...request.matches, ...tree.notable];
  const [first] = results;
  const hasPinnedResult = pinned.some((path) => request.matches.length === 0 || request.matches.includes(path));
  if (first !== undefined && !hasPinnedResult) choose(plan, first);

  // The root's fold is the last line, so a result may push it out of view.
  for (const path of results) if (!chooseIfFits(plan, path, request.room + 1)) break;
  chooseShallow(plan);

  for (const { path, count } of request.opened.filter((each) => tree.childCount(each.path) > 0)) {
    choose(plan, path);
    for (const child of tree.firstChildren(path, count)) choose(plan, skipPassages(plan, child));
  }

  for (const path of request.closed) if (plan.below.has(path)) plan.below.set(path, new Set());
  return plan;
}

function chooseShallow(plan: Plan): void {
  const { tree, request } = plan;
  const queue = [{ parent: '/', index: 0, depth: 0 }];
  for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
    const { parent, index, depth } = next;
    const child = tree.firstChildren(parent, index + 1)[index];
    if (child === undefined) continue;

    const path = skipPassages(plan, child);
    if (!chooseIfFits(plan, path, request.room)) continue;

    queue.push({ parent, index: index + 1, depth });
    const leadsToResult = (plan.below.get(path)?.size ?? 0) > 0;
    const staysFolded = (path === '/zookeeper' && !leadsToResult) || request.matches.includes(path);
    if (!staysFolded) queue.push({ parent: path, index: 0, depth: depth + (leadsToResult ? 0.25 : 2) });
    queue.sort((a, b) => (a.depth - b.depth) * SIBLINGS_PER_LEVEL + a.index - b.index);
  }
}

function skipPassages({ tree, chosen }: Plan, start: string): string {
  let path = start;
  while (tree.isPassage(path) && !chosen.has(path)) {
    const [child] = tree.firstChildren(path, 1);
    if (child === undefined) break;
    path = child;
  }
  return path;
}

/** Returns the znodes that weren't shown before. */
function choose({ chosen, below }: Plan, path: string): string[] {
  const added: string[] = [];
  for (let at = path; !below.has(at); at = parentPath(at)) {
    added.push(at);
    below.set(at, new Set());
  }

  for (const at of added) below.get(parentPath(at))?.add(at);
  chosen.add(path);
  return added;
}

function chooseIfFits(plan: Plan, path: string, room: number): boolean {
  const before = countLines(plan, '/');
  const added = choose(plan, path);
  if (countLines(plan, '/') <= Math.max(room, before)) return true;

  plan.chosen.delete(path);
  for (const at of added) {
    plan.below.delete(at);
    plan.below.get(parentPath(at))?.delete(at);
  }

  return false;
}

/** Returns the znode whose row `start` shares. A list has no line to spare for the siblings along the way. */
function endOfChain({ tree, request, chosen, below }: Plan, start: string): string {
  for (let path = start; ;) {
    const [only, second] = below.get(path) ?? [];
    if (only === undefined || second !== undefined || chosen.has(path) || (request.isWide && !tree.isPassage(path))) {
      return path;
    }
    path = only;
  }
}

function countLines(plan: Plan, start: string): number {
  const { tree, request, below } = plan;
  const path = endOfChain(plan, start);
  const children = [...(below.get(path) ?? [])];
  if (children.length === 0) return tree.linesOf(path);

  const own = request.isWide ? 0 : tree.linesOf(path);
  const fold = tree.childCount(path) > children.length ? 1 : 0;
  const lines = children.reduce((sum, child) => sum + countLines(plan, child), own + fold);

  // A name above a dot needs a second line even beside an only child.
  return Math.max(2, lines);
}

function branchAt(plan: Plan, start: string): Branch {
  const path = endOfChain(plan, start);
  const shownChildren = inTreeOrder(plan.below.get(path) ?? []);
  return { path, shownChildren, branches: shownChildren.map((child) => branchAt(plan, child)) };
}
