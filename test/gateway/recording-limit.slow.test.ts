import { devNull } from 'node:os';
import { expect, test } from 'vitest';
import { openRecording } from '../../src/gateway/recording.ts';
import type { RunInput } from '../../src/simulation/entry.ts';
import type { RecordingHeader } from '../../src/simulation/recording-file.ts';

test('a recording warns once when it becomes too large to replay', () => {
  const warnings: string[] = [];
  const recording = openRecording(devNull, { startUs: 0 } as RecordingHeader, (line) => warnings.push(line));
  const entry: RunInput = { after: 0, at: 0, what: { type: 'set-counter', node: 0, path: 'x'.repeat(10e6) } };
  const counts = Array.from({ length: 41 }, () => {
    recording.add([entry]);
    return warnings.length;
  });

  expect(counts.slice(-3)).toEqual([0, 1, 1]);
  expect(warnings[0]).toContain('400 MB');
});
