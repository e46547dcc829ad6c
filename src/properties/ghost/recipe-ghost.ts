/**
 * Tracks the znodes that recipes (locks, elections, barriers, and queues) use: the call that created each one, the
 * client that holds something through it, and when it was deleted. All of this follows from the committed history,
 * which is read incrementally, and only once a client uses a recipe.
 */

import type { EventNote } from '../../actions/note.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { ZnodeChange } from '../../ensemble/txn-view.ts';
import { tagOf } from '../../zookeeper/client/sequence.ts';
import type { NoteOf, Txn, NoteOrigin } from '../fact.ts';
import type { PropertyMemory } from '../memory.ts';
import { itemAt } from './chunked-list.ts';
import { committedTree, type GhostState } from './ghost.ts';
import { forEachCommittedChange } from './tree-ghost.ts';

export type ZnodeHoldingRecipe = 'lock' | 'elect' | 'enter';

/** A client holds a lock, leads, or is inside a barrier, through an existing znode. */
export interface RecipeHolding {
  readonly recipe: ZnodeHoldingRecipe;
  readonly path: string;
  readonly client: string;
}

/** Znodes that one call created. */
interface CreatedZnodes {
  readonly client: string;
  readonly call: number;
  /** Existing znodes, oldest first. */
  nodes: readonly string[];
  /** Zxid of the newest znode. */
  zxid: Zxid;
}

export interface RecipeGhost {
  /** Number of committed transactions read so far. */
  scanned: number;
  /** Znodes created by each call, by the path prefix that all znodes of the call share. */
  readonly made: Map<string, CreatedZnodes>;
  /** Lock, leadership or place in a barrier that a client holds through a znode, by path of the znode. */
  readonly holdings: Map<string, RecipeHolding>;
  /** The zxid at which each recipe znode was deleted, by path. */
  readonly gone: Map<string, Zxid>;
  /** Two znodes of one call that existed at the same time; null for none. */
  twice: { readonly call: number; readonly client: string; readonly path: string; readonly first: string } | null;
  /** Latest znode of each client in each barrier. */
  readonly entered: Map<string, string>;
  /**
   * Zxid of the latest listing of each client that is leaving a barrier; Infinity before its first. Keys are those of
   * `entered`.
   */
  readonly listed: Map<string, Zxid>;
  /** Client that took each queue item, by the item's path. */
  readonly taken: Map<string, string>;
  /** Znode that directly precedes the call's own znode, by number of the waiting call. */
  readonly waits: Map<number, string>;
}

export const recipeMemory: PropertyMemory<RecipeGhost> = {
  make: makeRecipes,
  copy: copyRecipes,
  key: keyOfRecipes,
  learning: {
    types: ['client-sequence', 'client-sequence-done', 'client-waits', 'client-returned'],
    learn: learnRecipes,
  },
};

function makeRecipes(): RecipeGhost {
  return {
    scanned: 0,
    made: new Map(),
    holdings: new Map(),
    gone: new Map(),
    twice: null,
    entered: new Map(),
    listed: new Map(),
    taken: new Map(),
    waits: new Map(),
  };
}

function copyRecipes(ghost: RecipeGhost): RecipeGhost {
  const made = new Map<string, CreatedZnodes>();
  for (const [key, each] of ghost.made) made.set(key, { ...each });
  return {
    scanned: ghost.scanned,
    made,
    holdings: new Map(ghost.holdings),
    gone: new Map(ghost.gone),
    twice: ghost.twice,
    entered: new Map(ghost.entered),
    listed: new Map(ghost.listed),
    taken: new Map(ghost.taken),
    waits: new Map(ghost.waits),
  };
}

function keyOfRecipes({ scanned, made, holdings, gone, twice, entered, listed, taken, waits }: RecipeGhost): unknown {
  const calls = new Map(
    [...made].map(([name, each]) => [name, { ...each, zxid: each.zxid === Infinity ? -1 : each.zxid }]),
  );
  const listings = new Map([...listed].filter(([, zxid]) => zxid !== Infinity));
  return [scanned, calls, holdings, gone, twice, entered, listings, taken, [...waits].sort(([a], [b]) => a - b)];
}

export function isZnodeHoldingRecipe(op: string): op is ZnodeHoldingRecipe {
  return op === 'lock' || op === 'elect' || op === 'enter';
}

/** The znode path that a completed recipe call returned. */
export function recipeResultPath({ output }: NoteOf<'client-sequence-done'>): string {
  const [first] = output;
  return first?.key === 'path' ? first.path : '';
}

export function clientNameOfNode(ghost: GhostState, node: number): string {
  return ghost.clients[node]?.name ?? '';
}

/** Reads the transactions committed since the last call. */
export function catchUpRecipes(recipes: RecipeGhost, ghost: GhostState): void {
  const { committed } = ghost;
  const tree = committedTree(ghost);
  for (; recipes.scanned < committed.length; recipes.scanned++) {
    const txn = itemAt(committed, recipes.scanned);
    if (txn !== undefined) forEachCommittedChange(tree, txn, recipes, learnChange);
  }
}

const SUFFIX_LENGTH = 10;

/**
 * Call that created the znode. A program may extend the name assigned to its call, and the server may append a number.
 * A barrier's znode has neither.
 */
function findCreatingCall(recipes: RecipeGhost, path: string): CreatedZnodes | undefined {
  return findCallByPrefix(recipes, path.slice(0, -SUFFIX_LENGTH)) ?? findCallByPrefix(recipes, path);
}

/**
 * Finds the call that created `path` by its name. Longer prefixes go first, since "a-1-2" may be call 2 of a client
 * named "a-1".
 */
function findCallByPrefix({ made }: RecipeGhost, path: string): CreatedZnodes | undefined {
  const root = path.lastIndexOf('/');
  for (let end = path.length; end > root + 1; end--) {
    if (!isDigitAt(path, end - 1) || isDigitAt(path, end)) continue;
    const found = made.get(path.slice(0, end));
    if (found !== undefined) return found;
  }
  return undefined;
}

function isDigitAt(path: string, at: number): boolean {
  const code = path.charCodeAt(at);
  return code >= 48 && code <= 57;
}

function learnChange(recipes: RecipeGhost, change: ZnodeChange, path: string, { zxid }: Txn): void {
  const made = findCreatingCall(recipes, path);
  if (made === undefined) return;

  if (change === 'delete') {
    recipes.holdings.delete(path);
    recipes.gone.set(path, zxid);
    made.nodes = made.nodes.filter((node) => node !== path);
  } else if (change === 'create' || change === 'create-ephemeral') {
    made.nodes = [...made.nodes, path];
    made.zxid = zxid;
  } else {
    return;
  }

  const { client, call, nodes } = made;
  const [first, second] = nodes;
  if (first !== undefined && second !== undefined) recipes.twice ??= { call, client, path: second, first };
  else if (recipes.twice?.call === call) recipes.twice = null;
}

/** Zxid at which a barrier's znode was created; Infinity if unknown. */
export function creationZxid(recipes: RecipeGhost, path: string): Zxid {
  return findCreatingCall(recipes, path)?.zxid ?? Infinity;
}

export function barrierEntryKey(path: string, client: string): string {
  return `${path} ${client}`;
}

function learnRecipes(recipes: RecipeGhost, ghost: GhostState, note: EventNote, { node }: NoteOrigin): void {
  const client = clientNameOfNode(ghost, node);
  switch (note.type) {
    case 'client-sequence':
      return learnCall(recipes, note, client);
    case 'client-returned':
      return learnListing(recipes, note, client);
    case 'client-waits':
      recipes.waits.set(note.call, note.before);
      return;
    case 'client-sequence-done':
      recipes.waits.delete(note.call);
      if (note.command.op === 'leave') recipes.listed.delete(barrierEntryKey(note.command.path, client));
      if (note.error === 'OK') learnOutcome(recipes, ghost, note, client);
      break;
    default:
  }
}

function learnListing(
  { listed }: RecipeGhost,
  { operation, error, zxid }: NoteOf<'client-returned'>,
  client: string,
): void {
  if (listed.size === 0 || operation.op !== 'getChildren' || error !== 'OK') return;
  const key = barrierEntryKey(operation.path, client);
  if (listed.has(key)) listed.set(key, zxid);
}

function learnCall({ made, listed }: RecipeGhost, { command, call }: NoteOf<'client-sequence'>, client: string): void {
  if (command.op === 'leave') listed.set(barrierEntryKey(command.path, client), Infinity);
  if (!isZnodeHoldingRecipe(command.op)) return;
  made.set(`${command.path}/${tagOf(client, call)}`, { client, call, nodes: [], zxid: Infinity });
}

function learnOutcome(
  recipes: RecipeGhost,
  ghost: GhostState,
  note: NoteOf<'client-sequence-done'>,
  client: string,
): void {
  const { op, path } = note.command;
  const node = recipeResultPath(note);
  if (op === 'take') recipes.taken.set(node, client);
  if (op === 'enter') recipes.entered.set(barrierEntryKey(path, client), node);
  if (!isZnodeHoldingRecipe(op)) return;

  catchUpRecipes(recipes, ghost);
  if (!recipes.gone.has(node)) recipes.holdings.set(node, { recipe: op, path, client });
}
