/** Records a session to a file while it runs, so that the recording survives a crash of the gateway. */

import { closeSync, openSync, writeFileSync } from 'node:fs';
import { assert } from '../base/assert.ts';
import { hashText } from '../base/hash.ts';
import type { World } from '../kernel/world.ts';
import { InputError } from '../scenario/input-error.ts';
import { RECORDING_BYTES_MAX } from '../scenario/recording-format.ts';
import type { RunInput } from '../simulation/entry.ts';
import type { RecordedInput, RecordingEnd, RecordingHeader } from '../simulation/recording-file.ts';

export interface RecordingWriter {
  /** Appends the input that the simulation has received since the last call. */
  readonly add: (entries: readonly RunInput[]) => void;
  readonly close: (world: World) => void;
}

/** Opens the recording. If the disk is full, the recording ends and the session continues. */
export function openRecording(
  file: string,
  head: RecordingHeader,
  log: (line: string) => void,
  onStopped?: () => void,
): RecordingWriter {
  const handle = open(file);
  let lines = '';
  let bytes = 0;
  let isOver = false;
  const write = (): void => {
    if (lines === '' || isOver) return;
    try {
      const before = bytes;
      writeFileSync(handle, lines);
      bytes += Buffer.byteLength(lines);
      if (before <= RECORDING_BYTES_MAX && bytes > RECORDING_BYTES_MAX) {
        log(
          `the recording ${file} has passed ${RECORDING_BYTES_MAX / 1e6} MB, so it's too large to replay. Record a shorter session`,
        );
      }
    } catch (error) {
      isOver = true;
      log(`the recording has stopped because ${file} can't be written: ${messageOf(error)}`);
      onStopped?.();
    }
    lines = '';
  };

  const add = (line: object): void => {
    if (!isOver) lines += `${JSON.stringify(line)}\n`;
  };
  add(head);
  write();
  return {
    add: (entries) => {
      for (const entry of entries) add(toRecordedInput(entry, head.startUs));
      write();
    },
    close: (world) => {
      const end: RecordingEnd = { events: world.events, traceHash: hashText(world.hash) };
      add(end);
      write();
      closeSync(handle);
    },
  };
}

/** Converts an entry of the input log to a line of the recording, with its time converted to the servers' clock. */
export function toRecordedInput({ after, at, what }: RunInput, startUs: number): RecordedInput {
  assert(what !== null && !('verb' in what), 'an action entered');
  return { after, at: startUs + at, action: what };
}

function open(file: string): number {
  try {
    return openSync(file, 'w');
  } catch (error) {
    throw new InputError({ file: '--record', line: 0, column: 0 }, `can't write the file: ${messageOf(error)}`);
  }
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
