/**
 * Checks commands that consist of several requests, such as deleteall, setquota, and the recipes. The model knows what
 * each must achieve, but little about the requests that it takes. So it checks only a command that ran alone on an
 * up-to-date server, and whose requests met no errors besides missing znodes.
 */

import type { EventNote } from '../../actions/note.ts';
import { compareText } from '../../base/text.ts';
import type { Zxid } from '../../base/zxid.ts';
import { isWrite, type ErrorCode } from '../../zookeeper/server/protocol.ts';
import { listOf } from '../../zookeeper/server/tree/name-set.ts';
import type { NoteOf } from '../fact.ts';
import { countCommittedUpTo } from '../ghost/applied-history.ts';
import { lastCommittedZxid, type GhostState } from '../ghost/ghost.ts';
import { pathsWithQuota, isPathWithin, parseQuotaField, quotaZnodePath } from './quotas.ts';
import {
  parentPathKey,
  znodeAtZxid,
  catchUpReferenceTree,
  subtreePathsAt,
  type ReferenceTree,
  type ReferenceZnode,
} from './tree.ts';
import { isModeledPath, checkErrorCode, type ReferenceMismatch } from './writes.ts';

type CommandCompletion = NoteOf<'client-sequence-done'>;

/** Commands that can still be checked, by `node/call`. `before` is the last committed zxid at their start. */
export type RunningCommands = Map<
  string,
  { readonly before: Zxid; readonly writes: number; readonly mayWatch: boolean }
>;

export function checkCommandProgress(
  commands: RunningCommands,
  model: ReferenceTree,
  ghost: GhostState,
  node: number,
  note: EventNote,
): ReferenceMismatch | null {
  if (note.type === 'client-sequence') {
    commands.set(`${node}/${note.call}`, {
      before: lastCommittedZxid(ghost),
      writes: 0,
      mayWatch: mayWatch(note.command),
    });
  }

  if (
    note.type === 'client-invoked' &&
    'watch' in note.operation &&
    note.operation.watch &&
    commands.get(`${node}/${note.call}`)?.mayWatch === false
  ) {
    return { path: note.operation.path, what: 'it set a watch that nobody asked for' };
  }

  if (commands.size === 0 || (note.type !== 'client-returned' && note.type !== 'client-sequence-done')) return null;
  const key = `${node}/${note.call}`;
  const running = commands.get(key);
  if (running === undefined) return null;

  const { before, writes } = running;
  commands.delete(key);
  if (note.type === 'client-returned') {
    const errors = note.result?.op === 'multi' ? note.result.results.map(({ error }) => error) : [note.error];
    if (note.zxid >= before && errors.every((error) => error === 'OK' || error === 'NONODE')) {
      commands.set(key, { ...running, writes: writes + Number(isWrite(note.operation)) });
    }
    return null;
  }

  const isAlone = ghost.committed.length === countCommittedUpTo(ghost.committed, before) + writes;
  if (!isAlone || !isModeledPath(note.command.path) || CLOSED_HANDLE_ERRORS.includes(note.error)) return null;

  catchUpReferenceTree(model, ghost);
  const what = checkOutcome(
    {
      model,
      before,
      writes,
      was: (path) => znodeAtZxid(model, path, before),
      is: (path) => znodeAtZxid(model, path, Infinity),
    },
    note,
  );

  return what === null ? null : { path: note.command.path, what };
}

function mayWatch(command: CommandCompletion['command']): boolean {
  return command.op === 'ls-recursive' ? command.watch : ['lock', 'elect', 'enter', 'leave'].includes(command.op);
}

/** Errors of a command whose handle was closed between two requests. */
const CLOSED_HANDLE_ERRORS: readonly ErrorCode[] = ['CONNECTIONLOSS', 'SESSIONEXPIRED', 'AUTHFAILED'];

/** The tree before and after the command. */
interface TreesBeforeAndAfter {
  readonly model: ReferenceTree;
  readonly before: Zxid;
  /** Number of write requests that the command took. */
  readonly writes: number;
  readonly was: (path: string) => ReferenceZnode | null;
  readonly is: (path: string) => ReferenceZnode | null;
}

function checkOutcome(trees: TreesBeforeAndAfter, done: CommandCompletion): string | null {
  const { command, error } = done;
  const { op, path } = command;
  if (op === 'setquota' || op === 'listquota' || op === 'delquota') return checkQuotaOutcome(trees, done);

  // Skip commands whose outcome depends on the client's lock or other recipe state. I-MUTEX and I-RECIPE check them.
  if (op === 'unlock' || op === 'resign' || op === 'leave' || op === 'guarded-set') return null;
  const node = trees.was(path);
  const isMissing = node === null || (op === 'take' && node.children.length === 0);
  return (
    checkErrorCode([['NONODE', isMissing]], error) ??
    (isMissing || hadIntendedEffect(trees, done) ? null : "it didn't have its effect")
  );
}

function hadIntendedEffect(
  { model, before, writes, was, is }: TreesBeforeAndAfter,
  { command, output }: CommandCompletion,
): boolean {
  const { path } = command;
  const shown = output.flatMap((line) => (line.key === 'path' ? [line.path] : []));
  const [own = ''] = shown;
  const firstOf = (node: ReferenceZnode | null): string | undefined =>
    node === null ? undefined : listOf(node.children).toSorted((a, b) => compareText(a.slice(-10), b.slice(-10)))[0];
  switch (command.op) {
    case 'deleteall':
      return (
        is(path) === null &&
        writes === Math.ceil(subtreePathsAt(model, path, before).length / Math.max(1, command.batchSize))
      );
    case 'ls-recursive':
      return shown.toSorted(compareText).join() === subtreePathsAt(model, path, before).sort(compareText).join();
    case 'setAcl-recursive':
      return (
        output.length === 0 &&
        subtreePathsAt(model, path, before).every((each) => is(each)?.aversion !== was(each)?.aversion)
      );
    case 'offer':
      return was(own) === null && is(own)?.data === command.data;
    case 'take':
      return own === `${path}/${firstOf(was(path))}` && is(own) === null;
    case 'enter':
      return is(own) !== null && is(`${path}/ready`) !== null;
    default:
      return own === `${path}/${firstOf(is(path))}`;
  }
}

const LIMIT_NAMES = ['count', 'bytes', 'countHardLimit', 'byteHardLimit'] as const;

function checkQuotaOutcome(
  { model, was, is }: TreesBeforeAndAfter,
  { command, error, output }: CommandCompletion,
): string | null {
  const { path } = command;
  const limits = quotaZnodePath(path, 'limits');
  const stats = quotaZnodePath(path, 'stats');
  const hadQuota = was(limits) !== null;
  // An interrupted command can leave half a quota behind.
  if (hadQuota !== (was(stats) !== null)) return null;

  const hasLimits = (data: ReferenceZnode['data'], changed: string | null, value: number): boolean =>
    LIMIT_NAMES.every(
      (name) =>
        parseQuotaField(data, name) === (name === changed ? value : parseQuotaField(was(limits)?.data ?? null, name)),
    );

  const unless = (isRight: boolean): string | null => (isRight ? null : 'the limits are wrong afterwards');
  const now = is(limits)?.data ?? null;
  if (command.op === 'listquota') {
    return (
      checkErrorCode([['NONODE', !hadQuota]], error) ??
      unless(!hadQuota || output.some((line) => line.key === 'quota' && line.limits === now))
    );
  }

  const isTrimmed = !hadQuota || is(parentPathKey(limits)) === null;
  if (command.op === 'delquota') {
    return (
      checkErrorCode([], error) ??
      unless(command.limit === null ? now === null && isTrimmed : hasLimits(now, command.limit, -1))
    );
  }

  if (command.op !== 'setquota') return null;
  const hasRival = pathsWithQuota(model).some(
    (other) =>
      other !== path &&
      was(quotaZnodePath(other, 'limits')) !== null &&
      (isPathWithin(other, path) || isPathWithin(path, other)),
  );

  const refusals = [['NONODE', was(path) === null] as const, ['BADARGUMENTS', hasRival] as const];
  return (
    checkErrorCode(refusals, error) ??
    unless(error !== 'OK' || (is(stats) !== null && hasLimits(now, command.limit, command.value)))
  );
}
