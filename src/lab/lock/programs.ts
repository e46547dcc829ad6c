/** Runs the three functions of lab 4 as programs of a simulated client. */

import { InputError } from '../../scenario/input-error.ts';
import { LOCK_TEXT } from '../../text/lock-lab.ts';
import { errorOf, type OperationResult, type Program } from '../../zookeeper/client/sequence.ts';
import { failed } from '../../zookeeper/client/tree-commands.ts';
import type { ErrorCode } from '../../zookeeper/server/protocol.ts';
import type { ClientAnswer, SandboxedCode } from '../sandboxed-code.ts';
import { toLockRequest, toWait } from './requests.ts';

/** `zxid` is that of the function's last write; null if none was confirmed. */
type FunctionOutcome = { readonly value: unknown; readonly zxid: number | null } | { readonly error: ErrorCode };

/**
 * After this many calls and waits, each further one starts later than the last. A lock that polls then still works, and
 * one that loops forever runs out of virtual time after a few dozen more.
 */
const PROMPT_CALLS = 40;
const SLOWDOWN_US = 50_000;
/** Calls fail at once after the session has expired, so no slowdown can end a loop there. */
const CALLS_MAX = 200;

export const EXPIRED: OperationResult = { error: 'SESSIONEXPIRED', result: null };

export function* acquireWithStudentCode(code: SandboxedCode, path: string, tag: string): Program {
  const end = yield* runStudentFunction(code, 'acquire', [tag, path]);
  if ('error' in end) return failed(end.error);
  if (typeof end.value === 'string' && end.value.startsWith(`${path}/${tag}`)) {
    return { error: 'OK', output: [{ key: 'path', path: end.value }] };
  }
  throw inputError(code, LOCK_TEXT.wrongPath(`${path}/${tag}`, end.value));
}

export function* releaseWithStudentCode(code: SandboxedCode, held: string | null): Program {
  if (held === null) return failed('NONODE');
  const end = yield* runStudentFunction(code, 'release', ['', held]);
  return 'error' in end ? failed(end.error) : { error: 'OK', output: [] };
}

export function* writeWithStudentCode(code: SandboxedCode, target: string, data: string, held: string | null): Program {
  if (held === null) return failed('NONODE');
  const end = yield* runStudentFunction(code, 'guardedSet', ['', held, target, data]);
  if ('error' in end) return failed(end.error);
  return {
    error: 'OK',
    output: end.zxid === null ? [] : [{ key: 'written', path: target, zxid: end.zxid, lock: held }],
  };
}

function* runStudentFunction(code: SandboxedCode, name: string, args: readonly unknown[]): Program<FunctionOutcome> {
  const answers: ClientAnswer[] = [];
  // A function may throw NONODE itself when it finds its znode gone.
  const errors: ErrorCode[] = ['NONODE'];
  let zxid: number | null = null;
  for (;;) {
    const hasExpired = errors.includes('SESSIONEXPIRED');
    const next = code.drive(name, args, answers);
    if (next.is === 'done') return { value: next.value, zxid };

    if (next.is === 'failed') {
      return { error: errors.find((each) => each === next.error && each !== 'OK') ?? 'SYSTEMERROR' };
    }

    if (next.is === 'stuck') throw inputError(code, describeDeadEnd(code, name, args, answers));
    if (answers.length === CALLS_MAX) throw inputError(code, LOCK_TEXT.endless(name, CALLS_MAX, hasExpired));

    const { operation, read } = next.is === 'waiting' ? toWait(next) : toLockRequest(code.file, next.method, next.args);
    // The client would end the program at its next request on a closed handle, and hide a function that retries
    // forever.
    const answer: OperationResult =
      hasExpired || (yield* expiresInSlowdown(answers.length)) ? EXPIRED : yield operation;
    errors.push(errorOf(answer));
    zxid = writtenZxid(answer) ?? zxid;
    answers.push(read(answer));
  }
}

/** Says why nothing can wake the function, by the last thing that happened to it. */
function describeDeadEnd(
  code: SandboxedCode,
  name: string,
  args: readonly unknown[],
  answers: readonly ClientAnswer[],
): string {
  const act = code.trace(name, args, answers).findLast(({ kind }) => kind !== 'print');
  const answer = answers.at(-1);
  if (act?.kind === 'watch' && act.event === 'Expired') return LOCK_TEXT.ignoresExpired(name);

  if (act?.kind === 'request' && answer !== undefined && 'error' in answer) {
    return LOCK_TEXT.dropsError(name, act, answer.error);
  }

  return LOCK_TEXT.neverResolves(name);
}

function* expiresInSlowdown(calls: number): Program<boolean> {
  if (calls <= PROMPT_CALLS) return false;
  const { error } = yield { op: 'await', path: '', before: '', forUs: (calls - PROMPT_CALLS) * SLOWDOWN_US };
  return error === 'SESSIONEXPIRED';
}

function inputError({ file }: SandboxedCode, message: string): InputError {
  return new InputError({ file, line: 0, column: 0 }, message);
}

function writtenZxid(answer: OperationResult): number | null {
  const { result } = answer;
  if (errorOf(answer) !== 'OK' || result === null) return null;
  const all = result.op === 'multi' ? result.results.flatMap((part) => part.result ?? []) : [result];
  return all.flatMap((each) => (each.op === 'setData' ? [each.stat.mzxid] : [])).at(-1) ?? null;
}
