/** `--trace OUT`: writes the events of a run as NDJSON while it executes. */

import type { EventRecord } from '../../kernel/world.ts';
import type { Run } from '../../simulation/run-scenario.ts';
import { formatTraceHeader, formatTraceLine } from '../../simulation/trace-text.ts';
import { OUTPUT_FORMATS } from '../io/output-formats.ts';
import { openOutput } from '../io/output.ts';

export interface TraceFile {
  readonly add: (record: EventRecord) => void;
  readonly close: () => void;
}

const FLUSH_THRESHOLD = 65_536;

/** Opens the file. Throws InputError if it cannot be written. */
export function openTraceFile(flag: string, path: string, run: Run): TraceFile {
  const file = openOutput({ flag, path, format: OUTPUT_FORMATS.trace });
  let buffer = '';
  const flush = (): void => {
    const text = buffer;
    buffer = '';
    file.write(text);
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
      file.close();
    },
  };
}
