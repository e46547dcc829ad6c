/** Repeats one call of a student's function, to learn its lines and prints. */

import { utf8OfBytes } from '../../base/bytes.ts';
import type { FunctionAct, FunctionTrace, FunctionTracer } from '../../zookeeper/client/function-trace.ts';
import type { OperationResult, Program } from '../../zookeeper/client/sequence.ts';
import { isStudentError } from '../check-answers.ts';
import type { ClientAnswer, SandboxedCode } from '../sandboxed-code.ts';
import { acquireWithStudentCode, EXPIRED, releaseWithStudentCode, writeWithStudentCode } from './programs.ts';
import { toLockRequest } from './requests.ts';

type Sequence = Parameters<FunctionTracer>[0];

/**
 * The function after one more answer. Its answers aren't the sequence's, because of slowdowns and of calls that fail at
 * once.
 */
interface Drive {
  readonly name: string;
  readonly args: readonly unknown[];
  readonly answers: readonly ClientAnswer[];
  readonly turn: number;
  isAsking: boolean;
}

export function traceLockFunction(code: SandboxedCode, sequence: Sequence): FunctionTrace | null {
  const drives = listDrives(code, sequence);
  const last = drives.at(-1);
  if (last === undefined) return null;

  // Requests are answered in the order in which they were made.
  const answered = drives.filter((_, i) => drives[i - 1]?.isAsking === true);
  const journal = unlessStudentError(code, () => code.trace(last.name, last.args, last.answers)) ?? [];
  const acts = journal.flatMap((act): FunctionAct[] => {
    const { turn } = drives[act.turn] ?? last;
    if (act.kind !== 'request') return [{ ...act, turn }];

    const next = answered.shift();
    const operation = unlessStudentError(code, () => toLockRequest(code.file, act.method, act.args).operation);
    if (operation === undefined || operation.op === 'await') return [];

    const end = next === undefined ? null : { turn: next.turn, answer: answerBefore(next, sequence) };
    return [{ kind: 'request', turn, line: act.line, operation, end }];
  });

  return { name: last.name, file: code.file, acts };
}

function answerBefore({ answers, turn }: Drive, sequence: Sequence): OperationResult {
  const hasExpired = answers.some((answer) => 'error' in answer && answer.error === EXPIRED.error);
  return hasExpired ? EXPIRED : (sequence.answers[turn - 1] ?? EXPIRED);
}

function listDrives(code: SandboxedCode, sequence: Sequence): Drive[] {
  const drives: Drive[] = [];
  let turn = 0;
  const drive: SandboxedCode['drive'] = (name, args, answers) => {
    const latest = { name, args, answers: [...answers], turn, isAsking: false };
    drives.push(latest);
    const state = code.drive(name, args, answers);
    latest.isAsking = state.is === 'asking';
    return state;
  };

  const program = startProgram({ ...code, drive }, sequence);
  unlessStudentError(code, () => {
    program?.next();
    for (const answer of sequence.answers) {
      turn += 1;
      program?.next(answer);
    }
  });

  return drives;
}

function startProgram(code: SandboxedCode, { command, tag, held }: Sequence): Program | null {
  if (command.op === 'lock') return acquireWithStudentCode(code, command.path, tag);
  if (command.op === 'unlock') return releaseWithStudentCode(code, held);
  return command.op === 'guarded-set'
    ? writeWithStudentCode(code, command.target, utf8OfBytes(command.data), held)
    : null;
}

/** The run has already reported the error. */
function unlessStudentError<T>(code: SandboxedCode, work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    if (isStudentError(code, error)) return undefined;
    throw error;
  }
}
