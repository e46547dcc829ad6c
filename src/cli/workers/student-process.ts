/**
 * Runs a student's program as a process that answers one line at a time. The caller blocks until the answer arrives, so
 * no virtual time passes.
 */

import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Json, JsonObject, StudentProcess, StudentProcessProvider } from '../../lab/replicated-log/protocol.ts';
import { createFifos, openFifoChannel } from './fifo-channel.ts';
import { openRelayChannel } from './relay-channel.ts';
import { RESPONSE_BYTES_MAX, type ProgramLaunch } from './student-channel.ts';
import { tidyToolOutput } from './student-workspace.ts';

export interface StudentCommand extends Pick<ProgramLaunch, 'argv' | 'around' | 'workspace'> {
  /** Limit for one answer, in milliseconds. */
  readonly patienceMs: number;
}

/** Factor on the time limit of the first answer, because the program has to start first. */
const FIRST_RESPONSE_TIMEOUT_FACTOR = 6;
const DONE_LINE = '{"do":"done"}';

interface RunningProcess extends StudentProcess {
  readonly isOpen: () => boolean;
  readonly close: () => void;
}

/**
 * Maximum number of lines quoted from each end of standard error. Python puts the exception last, and Java and Go put
 * it first.
 */
const QUOTED_LINES = 100;

function exitText(errors: string, folder: string): string {
  const text = tidyToolOutput(readFileSync(errors, 'utf8'), folder);
  if (text === '') return 'exited without writing to standard error.';

  const lines = text.split('\n');
  const omitted = lines.length - 2 * QUOTED_LINES;
  if (omitted > 0) lines.splice(QUOTED_LINES, omitted, `... ${omitted} lines omitted`);
  return `exited. Its standard error:\n${lines.join('\n')}`;
}

function openProcess(
  { argv, around, workspace, patienceMs }: StudentCommand,
  fifo: string | undefined,
): RunningProcess {
  const errors = join(workspace.folder, `${randomUUID()}.err`);
  const env =
    around === ''
      ? { PATH: process.env['PATH'], PYTHONHASHSEED: '0', PYTHONUTF8: '1' }
      : { PYTHONUTF8: '1', ...process.env };

  const launch = { argv, around, env, workspace, errors };
  const channel = fifo === undefined ? openRelayChannel(launch) : openFifoChannel(launch, fifo);
  let isOpen = true;

  // The first answer includes the start of the interpreter, which is slow on a busy machine.
  let patience = FIRST_RESPONSE_TIMEOUT_FACTOR * patienceMs;
  const close = (mayBeStuck = false): void => {
    if (!isOpen) return;
    isOpen = false;
    channel.close(mayBeStuck);
  };

  const exchange = (line: string): { text: string } | { protocolError: string; isLate: boolean } => {
    channel.write(`${line}\n`, patience);
    for (let bytes = ''; bytes.length <= RESPONSE_BYTES_MAX;) {
      const output = channel.read();
      if (output === 'exited') return { protocolError: exitText(errors, workspace.folder), isLate: false };
      if (output === 'late') return { protocolError: lateText(patience), isLate: true };

      bytes += output.bytes;
      if (/\{"do": ?"done"\}\s*$/.test(bytes.slice(-30))) {
        return { text: Buffer.from(bytes, 'latin1').toString('utf8') };
      }
    }
    return { protocolError: `printed more than ${RESPONSE_BYTES_MAX} bytes in response.`, isLate: false };
  };

  const ask: StudentProcess['ask'] = (line) => {
    const said = exchange(line);
    const answer = 'text' in said ? parseActions(said.text) : said;
    patience = patienceMs;
    if ('protocolError' in answer) close(true);
    return answer;
  };

  return { ask, close, isOpen: () => isOpen };
}

function lateText(patienceMs: number): string {
  return `didn't respond within ${patienceMs / 1000} s. End each response with ${DONE_LINE} and flush standard output.`;
}

function parseActions(text: string): ReturnType<StudentProcess['ask']> {
  const actions: JsonObject[] = [];
  for (const each of text.split(/\r?\n/)) {
    if (each.trim() === '') continue;
    const line = parseJsonLine(each);
    if (line === null) {
      const hint = 'which is not a JSON object. Use the "log" action for debug output.';
      return { protocolError: `printed \`${each.slice(0, 100)}\`, ${hint}`, isLate: false };
    }
    if (line['do'] !== 'done') actions.push(line);
  }
  return { actions };
}

function parseJsonLine(text: string): JsonObject | null {
  try {
    const value = JSON.parse(text) as Json;
    return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as JsonObject) : null;
  } catch {
    return null;
  }
}

export interface ProcessPool extends StudentProcessProvider {
  readonly close: () => void;
}

/** Opens a pool of processes for reuse between runs. With `isFresh`, each process serves only one run. */
export function openProcessPool(command: StudentCommand, isFresh: boolean): ProcessPool {
  const fifos = createFifos(command.workspace.folder);
  const free: RunningProcess[] = [];
  const opened = new Map<StudentProcess, RunningProcess>();
  return {
    take: () => {
      const process = free.pop() ?? openProcess(command, fifos.next().value);
      opened.set(process, process);
      return process;
    },
    giveBack: (process) => {
      const own = opened.get(process);
      opened.delete(process);
      if (own === undefined) return;
      if (isFresh) own.close();
      else if (own.isOpen()) free.push(own);
    },
    close: () => {
      for (const process of [...free.splice(0), ...opened.values()]) process.close();
      opened.clear();
    },
  };
}
