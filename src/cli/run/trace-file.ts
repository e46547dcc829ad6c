/** `--trace OUT`: writes the events of a run as NDJSON while it executes. */

import { closeSync, openSync, writeSync } from 'node:fs';
import type { EventRecord } from '../../kernel/world.ts';
import type { Run } from '../../simulation/run-scenario.ts';
import { formatTraceHeader, formatTraceLine } from '../../simulation/trace-text.ts';
import { withOutputErrors } from '../io/output.ts';

export interface TraceFile {
  readonly add: (record: EventRecord) => void;
  readonly close: () => void;
}

const FLUSH_THRESHOLD = 65_536;

/** Opens the file. Throws InputError if it cannot be written. */
export function openTraceFile(path: string, run: Run): TraceFile {
  const handle = withOutputErrors('--trace', path, () => openSync(path, 'w'));
  let buffer = '';
  const flush = (): void => {
    const text = buffer;
    buffer = '';
    withOutputErrors('--trace', path, () => writeSync(handle, text));
  };

  const write = (text: string): void => {
    buffer += text;
    if (buffer.length > FLUSH_THRESHOLD) flush();
  };

  write(formatTraceHeader(run));
  return {
    add: (record) => write(formatTraceLine(run, record)),
    close: () => {
      flush();
      closeSync(handle);
    },
  };
}
