/**
 * Reference model of a single call of a recipe. It knows which results the replies to the call's requests allow, and
 * what the call may wait for. Whether those replies are right is checked separately (replies.ts).
 */

import { compareText } from '../../base/text.ts';
import type { RecipeOperation, SequenceOperation } from '../../zookeeper/client/items.ts';
import { errorOf, tagOf } from '../../zookeeper/client/sequence.ts';
import type { ErrorCode } from '../../zookeeper/server/protocol.ts';
import type { NoteOf, NoteOrigin } from '../fact.ts';

/** A running command of several requests, and what its replies have shown so far. */
export interface RecipeCall {
  readonly node: number;
  readonly call: number;
  readonly command: SequenceOperation;
  /** The event in which the call began. */
  readonly startedIn: number;
  /** When the call began, or last had to queue behind a reply to another call of its client. */
  readonly queuedAt: number;
  /** Prefix of the names of the znodes that the call creates. */
  readonly tag: string;
  /** The znode through which the client held this lock, leadership, or barrier when the call began; null for none. */
  readonly held: string | null;
  /** Whether the client's handle was closed, which ends the call with a connection error. */
  readonly isCutShort: boolean;
  /** The error of the latest reply, and whether that request concerned the recipe's parent znode. */
  readonly error: ErrorCode;
  readonly isAboutParent: boolean;
  /** The latest listing of the parent, by sequence number; null before the first. */
  readonly listing: readonly string[] | null;
  /** Number of znodes that turned out to be missing since that listing. */
  readonly missing: number;
  /** Whether the call has seen the barrier open, or has waited for an event. */
  readonly mayPass: boolean;
  /** Whether it has waited for an event since its latest reply, on a handle that's still open. */
  readonly isWaiting: boolean;
}

const READY = 'ready';
const SEQUENCE_LENGTH = 10;
const HANDLE_ERRORS: readonly ErrorCode[] = ['CONNECTIONLOSS', 'SESSIONEXPIRED', 'AUTHFAILED'];

const RECIPES: ReadonlySet<string> = new Set<RecipeOperation['op']>([
  'lock',
  'unlock',
  'guarded-set',
  'elect',
  'resign',
  'offer',
  'take',
  'enter',
  'leave',
]);

export function isRecipe({ op }: SequenceOperation): boolean {
  return RECIPES.has(op);
}

export function beginRecipeCall(
  { call, command }: NoteOf<'client-sequence'>,
  { node, event, at }: NoteOrigin,
  { name, held, isCutShort }: Pick<RecipeCall, 'held' | 'isCutShort'> & { readonly name: string },
): RecipeCall {
  const seen = {
    error: 'OK',
    isAboutParent: false,
    listing: null,
    missing: 0,
    mayPass: false,
    isWaiting: false,
  } as const;
  return { node, call, command, startedIn: event, queuedAt: at, tag: tagOf(name, call), held, isCutShort, ...seen };
}

export function withReply(recipe: RecipeCall, reply: NoteOf<'client-returned'>): RecipeCall {
  const { operation, result } = reply;
  const { path } = recipe.command;
  const error = errorOf(reply);
  const isListing = operation.op === 'getChildren' && operation.path === path;
  const isAboutParent = isListing || (operation.op === 'create' && operation.path.startsWith(`${path}/`));
  if (isListing && result !== null && 'children' in result) {
    return { ...recipe, error, isAboutParent, listing: result.children.toSorted(bySequenceNumber), missing: 0 };
  }

  const mayPass =
    recipe.mayPass || (operation.op === 'exists' && operation.path === `${path}/${READY}` && error === 'OK');
  return { ...recipe, error, isAboutParent, mayPass, missing: recipe.missing + (error === 'NONODE' ? 1 : 0) };
}

function bySequenceNumber(a: string, b: string): number {
  return compareText(a.slice(-SEQUENCE_LENGTH), b.slice(-SEQUENCE_LENGTH));
}

/** Whether the call may end with this error. Commands other than recipes always may, because commands.ts checks them. */
export function isErrorAllowed(recipe: RecipeCall, error: ErrorCode): boolean {
  const { command, held, listing, missing, tag } = recipe;
  if (recipe.isCutShort && HANDLE_ERRORS.includes(error)) return true;

  const isPassedOn = error === recipe.error;
  const isRefusal = isPassedOn && error !== 'CONNECTIONLOSS' && (error !== 'NONODE' || recipe.isAboutParent);
  switch (command.op) {
    case 'lock':
    case 'elect':
      return (
        isRefusal || (error === 'NONODE' && listing !== null && !listing.some((name) => name.startsWith(`${tag}-`)))
      );
    case 'unlock':
    case 'resign':
    case 'leave':
      return held === null ? error === 'NONODE' : isRefusal;
    case 'guarded-set':
      return held === null ? error === 'NONODE' : isPassedOn;
    case 'enter':
      return isRefusal && error !== 'NODEEXISTS';
    case 'offer':
      return isPassedOn;
    case 'take':
      return error === 'NONODE' ? isRefusal || missing === listing?.length : isPassedOn;
    default:
      return true;
  }
}

/** Whether the call may succeed with the znode `path`. `isStillHeld` says whether the client's own znode still exists. */
export function isSuccessAllowed(recipe: RecipeCall, path: string, isStillHeld: boolean): boolean {
  const { command, held, listing, missing } = recipe;
  switch (command.op) {
    case 'unlock':
    case 'resign':
    case 'leave':
      return held !== null && !isStillHeld;
    case 'guarded-set':
      return held !== null && recipe.error === 'OK';
    case 'enter':
      return recipe.mayPass || (listing?.filter((name) => name !== READY).length ?? 0) >= command.size;
    case 'offer':
      return recipe.error === 'OK';
    case 'take':
      return recipe.error === 'OK' && path === `${command.path}/${listing?.[missing]}`;
    default:
      return true;
  }
}

/**
 * Whether the call has another client to wait for, given its parent's `children`. `peers` are the calls that must all
 * make progress.
 */
export function isBlocked(
  { command, tag, held }: RecipeCall,
  children: readonly string[],
  peers: readonly RecipeCall[],
): boolean {
  switch (command.op) {
    case 'lock':
    case 'elect':
      return children.toSorted(bySequenceNumber)[0]?.startsWith(`${tag}-`) === false;
    case 'enter': {
      const isInside = ({ command: other, tag: name }: RecipeCall): boolean =>
        other.op === 'enter' && other.path === command.path && other.size <= command.size && children.includes(name);
      return !children.includes(READY) && peers.filter(isInside).length < command.size;
    }
    case 'leave':
      return children.some((name) => name !== READY && `${command.path}/${name}` !== held);
    default:
      return false;
  }
}
