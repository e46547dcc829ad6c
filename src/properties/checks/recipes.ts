/**
 * I-RECIPE: the guarantees of the recipes in ZooKeeper's documentation. An election has one leader at a time. A call
 * that waits or is done has one znode in the queue. A waiting client is woken only when the znode before its own was
 * deleted. Each item of a queue is taken once. No client leaves a double barrier while another one is still inside.
 *
 * Exercised by a completed recipe.
 */

import type { EventNote } from '../../actions/note.ts';
import { unreachable } from '../../base/assert.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOf, NoteOrigin } from '../fact.ts';
import type { GhostState } from '../ghost/ghost.ts';
import {
  clientNameOfNode,
  barrierEntryKey,
  isZnodeHoldingRecipe,
  creationZxid,
  catchUpRecipes,
  recipeMemory,
  recipeResultPath,
  type RecipeGhost,
} from '../ghost/recipe-ghost.ts';
import { defineInvariant } from '../property.ts';
import { findOtherLockHolder } from './mutual-exclusion.ts';

type Finding =
  /**
   * Two named clients both won an election or took the same queue item, or `first` left a barrier while `second` was
   * inside.
   */
  | {
      readonly property: 'I-RECIPE';
      readonly kind: 'two-leaders' | 'taken-twice' | 'left-early';
      readonly operands: { readonly path: string; readonly first: string; readonly second: string };
    }
  /** One call created two znodes. */
  | {
      readonly property: 'I-RECIPE';
      readonly kind: 'two-nodes';
      readonly operands: { readonly client: string; readonly path: string; readonly first: string };
    }
  /** An event on `path` woke the call although `before` still precedes its znode. */
  | {
      readonly property: 'I-RECIPE';
      readonly kind: 'woken-in-vain';
      readonly operands: { readonly client: string; readonly path: string; readonly before: string };
    };

export const recipeGuaranteesInvariant = defineInvariant({
  id: 'I-RECIPE',
  statement: 'the election, queue, and barrier recipes keep their guarantees',
  exercisedBy: 'a client uses an election, a queue, or a barrier',
  memory: recipeMemory,
  types: ['client-sequence-done', 'client-waits'],
  onNote: checkNote,
  atEnd: checkEnd,
  sentence,
});

function checkNote(check: CheckState, note: EventNote, { node }: NoteOrigin, recipes: RecipeGhost): Finding | null {
  const client = clientNameOfNode(check.ghost, node);
  if (note.type === 'client-waits') return checkWait(check, recipes, note, client);
  return note.type === 'client-sequence-done' ? checkDone(check, recipes, note, client) : null;
}

function checkEnd({ ghost }: CheckState, _at: number, recipes: RecipeGhost): Finding | null {
  return checkNodes(ghost, recipes);
}

/**
 * If the same znode still precedes the call's own after a wake-up, the client was woken by an event meant for another
 * waiter.
 */
function checkWait(
  { ghost }: CheckState,
  recipes: RecipeGhost,
  { call, path, before }: NoteOf<'client-waits'>,
  client: string,
): Finding | null {
  if (recipes.waits.get(call) !== before) return checkNodes(ghost, recipes, call);
  return { property: 'I-RECIPE', kind: 'woken-in-vain', operands: { client, path, before } };
}

/**
 * Checks the znodes of one call, or of all calls if `call` is null. After a lost reply, a program may briefly have two
 * znodes until it deletes one.
 */
function checkNodes(ghost: GhostState, recipes: RecipeGhost, call: number | null = null): Finding | null {
  if (recipes.made.size === 0) return null;
  catchUpRecipes(recipes, ghost);
  const { twice } = recipes;
  if (twice === null || (call !== null && twice.call !== call)) return null;

  const { client, path, first } = twice;
  return { property: 'I-RECIPE', kind: 'two-nodes', operands: { client, path, first } };
}

function checkDone(
  { ghost, counts }: CheckState,
  recipes: RecipeGhost,
  note: NoteOf<'client-sequence-done'>,
  client: string,
): Finding | null {
  const { op } = note.command;
  const isOk = note.error === 'OK';
  if (isZnodeHoldingRecipe(op) || op === 'take' || op === 'leave') counts['I-RECIPE'] += 1;
  const nodes = checkNodes(ghost, recipes, note.call);
  if (nodes !== null || !isOk) return nodes;
  if (op === 'elect') return checkLeader(recipes, note, client);
  if (op === 'take') return checkItem(recipes, note, client);
  return op === 'leave' ? checkLeaving(recipes, note.command.path, client) : null;
}

function checkLeader(recipes: RecipeGhost, note: NoteOf<'client-sequence-done'>, second: string): Finding | null {
  const { path } = note.command;
  const first = findOtherLockHolder(recipes, 'elect', path, recipeResultPath(note));
  return first === null ? null : { property: 'I-RECIPE', kind: 'two-leaders', operands: { path, first, second } };
}

function checkItem({ taken }: RecipeGhost, note: NoteOf<'client-sequence-done'>, second: string): Finding | null {
  const path = recipeResultPath(note);
  const first = taken.get(path);
  return first === undefined ? null : { property: 'I-RECIPE', kind: 'taken-twice', operands: { path, first, second } };
}

/**
 * Checks that no client is still inside a double barrier when `first` leaves. It ignores clients that have left, and
 * those that entered after one left. The recipe lists the barrier and deletes its znode in separate requests, so it
 * can't see a client that enters in between.
 */
function checkLeaving(ghost: RecipeGhost, path: string, first: string): Finding | null {
  const own = ghost.entered.get(barrierEntryKey(path, first)) ?? '';
  const gone = Math.min(ghost.gone.get(own) ?? Infinity, ghost.listed.get(barrierEntryKey(path, first)) ?? Infinity);
  for (const [node, { recipe, path: barrier, client: second }] of ghost.holdings) {
    if (recipe !== 'enter' || barrier !== path || second === first || creationZxid(ghost, node) > gone) continue;
    if (hasLeft(ghost, path, second, creationZxid(ghost, own))) continue;
    return { property: 'I-RECIPE', kind: 'left-early', operands: { path, first, second } };
  }
  return null;
}

function hasLeft({ gone }: RecipeGhost, path: string, client: string, since: Zxid): boolean {
  for (const [node, zxid] of gone) if (zxid > since && node.startsWith(`${path}/${client}-`)) return true;
  return false;
}

function sentence(f: Finding): string {
  switch (f.kind) {
    case 'two-leaders':
      return `${f.operands.second} won the election at ${f.operands.path} while ${f.operands.first} was still the leader`;
    case 'taken-twice':
      return `${f.operands.second} dequeued ${f.operands.path}, which ${f.operands.first} had already taken`;
    case 'left-early':
      return `${f.operands.first} left the barrier ${f.operands.path} while ${f.operands.second} was still inside`;
    case 'two-nodes':
      return `a single call by ${f.operands.client} created both ${f.operands.first} and ${f.operands.path}`;
    case 'woken-in-vain':
      return `${f.operands.client} was woken by an event on ${f.operands.path} while ${f.operands.before} was still ahead of it in line`;
    default:
      return unreachable(f);
  }
}
