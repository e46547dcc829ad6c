/** Streams log files, pipes, and standard input into the log reader. */

import { constants, createReadStream, openSync, statSync } from 'node:fs';
import { Socket } from 'node:net';
import { Readable } from 'node:stream';
import { setTimeout as pause } from 'node:timers/promises';
import { getHeapStatistics } from 'node:v8';
import { InputError } from '../../scenario/input-error.ts';
import { makeLogByteDecoder } from '../../serverlog/decode/bytes.ts';
import {
  emptyLogs,
  TIMELINE_EVENTS_MAX,
  openLog,
  TooManyEventsError,
  type ParsedLogs,
} from '../../serverlog/log-reader.ts';
import { wholeFileLocation } from '../io/scenario-input.ts';
import { makeProgressLine, type Terminal } from '../io/terminal.ts';
import { progressBar } from './progress-bar.ts';
import { withoutRepeats } from './repeated-paths.ts';

/** Heap that one event may need, together with the facts that come with it. */
const EVENT_BYTES = 2000;
/** Part of the heap limit that long-lived objects can't use. */
const RESERVED_BYTES = 200e6;

export function defaultLogEventLimit(): number {
  const fitting = (getHeapStatistics().heap_size_limit - RESERVED_BYTES) / EVENT_BYTES;
  return Math.round(Math.min(TIMELINE_EVENTS_MAX, Math.max(30_000, fitting)));
}

/** After Ctrl-C, `logs` has what was read until then. */
export async function readLogs(
  named: readonly string[],
  eventsMax: number,
  terminal: Terminal,
): Promise<{ readonly logs: ParsedLogs; readonly isInterrupted: boolean }> {
  const paths = withoutRepeats(
    named,
    (path) => path,
    (note) => terminal.err(`zablab: ${note}\n`),
  );

  const logs = emptyLogs(eventsMax);
  const progress = makeProgressLine(terminal);
  const total = paths.reduce((sum, path) => sum + sizeOf(path), 0);
  let done = 0;
  try {
    for (const path of paths) {
      const isRead = await readLog(logs, path, terminal, (bytes) => {
        done += bytes;
        progress.show(() => progressBar(done, total));
      });
      if (!isRead) return { logs, isInterrupted: true };
    }
  } finally {
    progress.clear();
  }

  return { logs, isInterrupted: false };
}

/** NaN for a pipe, whose size isn't known in advance. */
function sizeOf(path: string): number {
  if (path === '-') return NaN;
  try {
    const stats = statSync(path);
    if (stats.isDirectory()) {
      throw new InputError(
        wholeFileLocation(path),
        'this is a directory. Name the log files in it, or use `zablab inspect` for a data directory.',
      );
    }
    return stats.isFile() ? stats.size : NaN;
  } catch (error) {
    throw toInputError(error, path);
  }
}

async function readLog(
  logs: ParsedLogs,
  path: string,
  terminal: Terminal,
  onBytes: (count: number) => void,
): Promise<boolean> {
  const name = path === '-' ? '<stdin>' : path;
  const log = openLog(logs, name);
  const reader = makeLogByteDecoder(log);
  let stream: AsyncIterable<Uint8Array> | null = null;
  try {
    stream = openStream(path, terminal);
    const pieces = stream[Symbol.asyncIterator]();
    let next = await unlessInterrupted(pieces.next(), terminal);
    while (next !== null && next.done !== true) {
      reader.push(next.value);
      onBytes(next.value.length);
      next = await unlessInterrupted(pieces.next(), terminal);
    }

    reader.end();
    if (next === null) {
      log.file.isTruncated = false; // The rest of a gzip file is unread, not missing.
      return false;
    }
  } catch (error) {
    if (!(error instanceof TooManyEventsError)) throw toInputError(error, name);
    throw new InputError(
      wholeFileLocation(name),
      `this log has too many elections and restarts to keep in memory. Read a shorter part of it, or raise the limit with --max-events ${logs.eventsMax * 2}.`,
    );
  } finally {
    if (stream instanceof Readable) stream.destroy();
  }

  const refusal = reader.refusal();
  if (refusal !== null) throw new InputError(wholeFileLocation(name), refusal);
  return true;
}

/** A named pipe is read as a socket, because a file's read can't be canceled and would keep the process alive. */
function openStream(path: string, terminal: Terminal): AsyncIterable<Uint8Array> {
  if (path === '-') return terminal.stdin();
  if (!statSync(path).isFIFO()) return createReadStream(path);
  return new Socket({ fd: openSync(path, constants.O_RDONLY | constants.O_NONBLOCK), readable: true, writable: false });
}

const INTERRUPT_POLL_MS = 200;

/** Waits for a read, which may never end if it's from a pipe. Returns null after Ctrl-C. */
async function unlessInterrupted<T>(reading: Promise<T>, terminal: Terminal): Promise<T | null> {
  for (;;) {
    const result = await Promise.race([reading, pause(INTERRUPT_POLL_MS, null, { ref: false })]);
    if (await terminal.breathe()) return null;
    if (result !== null) return result;
  }
}

function toInputError(error: unknown, path: string): unknown {
  if (!(error instanceof Error) || !('syscall' in error) || !('code' in error)) return error;
  return new InputError(
    wholeFileLocation(path),
    error.code === 'ENOENT' ? 'No such file.' : `Couldn't read this file (${error.message}).`,
  );
}
