/**
 * I-MUTEX: among the clients that believe they hold a lock, only one has an existing lock znode. A guarded write takes
 * effect only while the writer's lock znode exists.
 *
 * The first rule is all that a lock made of ephemeral znodes can guarantee: a paused or isolated client may believe
 * that it holds the lock for longer than its session lives. The second rule, fencing, protects the resource from such a
 * client. Exercised by a granted lock, and by a guarded write that succeeds.
 */

import type { EventNote } from '../../actions/note.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOf, NoteOrigin } from '../fact.ts';
import {
  clientNameOfNode,
  catchUpRecipes,
  recipeMemory,
  recipeResultPath,
  type ZnodeHoldingRecipe,
  type RecipeGhost,
} from '../ghost/recipe-ghost.ts';
import { defineInvariant } from '../property.ts';

type Finding =
  /** Both clients, given by name, hold the lock. */
  | {
      readonly property: 'I-MUTEX';
      readonly kind: 'two-holders';
      readonly operands: { readonly path: string; readonly first: string; readonly second: string };
    }
  /** A guarded write took effect although the writer's lock znode `lock` had been deleted at `lost`. */
  | {
      readonly property: 'I-MUTEX';
      readonly kind: 'written-after-loss';
      readonly operands: {
        readonly client: string;
        readonly path: string;
        readonly lock: string;
        readonly zxid: Zxid;
        readonly lost: Zxid;
      };
    };

export const mutualExclusionInvariant = defineInvariant({
  id: 'I-MUTEX',
  statement: 'a lock has at most one holder, and no client writes the protected znode after losing the lock',
  exercisedBy: 'a client holds a lock',
  memory: recipeMemory,
  types: ['client-sequence-done'],
  onNote: checkNote,
  sentence: (f, w) =>
    f.kind === 'two-holders'
      ? `${f.operands.second} acquired the lock ${f.operands.path} while ${f.operands.first} still held it`
      : `${f.operands.client} wrote ${f.operands.path} at zxid ${w.zxid(f.operands.zxid)} after losing the lock ${f.operands.lock} at zxid ${w.zxid(f.operands.lost)}`,
});

function checkNote(check: CheckState, note: EventNote, { node }: NoteOrigin, recipes: RecipeGhost): Finding | null {
  if (note.type !== 'client-sequence-done' || note.error !== 'OK') return null;
  const client = clientNameOfNode(check.ghost, node);
  if (note.command.op === 'lock') return checkGrant(check, recipes, note, client);
  return note.command.op === 'guarded-set' ? checkWrite(check, recipes, note, client) : null;
}

function checkGrant(
  { ghost, counts }: CheckState,
  recipes: RecipeGhost,
  note: NoteOf<'client-sequence-done'>,
  second: string,
): Finding | null {
  counts['I-MUTEX'] += 1;
  catchUpRecipes(recipes, ghost);
  const { path } = note.command;
  const first = findOtherLockHolder(recipes, 'lock', path, recipeResultPath(note));
  return first === null ? null : { property: 'I-MUTEX', kind: 'two-holders', operands: { path, first, second } };
}

/** Returns another client that holds the lock through a live znode. Null if there's none, or if the znode `own` is gone. */
export function findOtherLockHolder(
  { holdings, gone }: RecipeGhost,
  recipe: ZnodeHoldingRecipe,
  path: string,
  own: string,
): string | null {
  if (gone.has(own)) return null;
  for (const [node, holding] of holdings) {
    if (node !== own && holding.recipe === recipe && holding.path === path) return holding.client;
  }
  return null;
}

function checkWrite(
  { ghost, counts }: CheckState,
  recipes: RecipeGhost,
  { output }: NoteOf<'client-sequence-done'>,
  client: string,
): Finding | null {
  const [written] = output;
  if (written?.key !== 'written') return null;

  counts['I-MUTEX'] += 1;
  catchUpRecipes(recipes, ghost);
  const { path, lock, zxid } = written;
  const lost = recipes.gone.get(lock) ?? Infinity;
  return lost < zxid
    ? { property: 'I-MUTEX', kind: 'written-after-loss', operands: { client, path, lock, zxid, lost } }
    : null;
}
