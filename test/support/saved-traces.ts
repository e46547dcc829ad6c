// Saves traces as a test of lab 7 does, without running a program.

import { readFileSync } from 'node:fs';
import type { GradeJson } from '../../src/cli/lab/json.ts';
import { saveTraces } from '../../src/cli/lab/traces.ts';
import { memoryTerminal } from './command-line.ts';

export const keptTrace = (name: string): string => readFileSync(`test/kept/lab/${name}.trace.json`, 'utf8');

/** Each step has passed, wasn't run, or has failed with the kept trace of that name. */
export function saveTest(folder: string, results: Readonly<Record<number, string>>, isRerun = false): void {
  const marks = Object.entries(results).map(([step, result]) => ({
    title: `${step}. A step`,
    points: Number(result === 'passed'),
    of: 1,
    why: [],
    scenario: null,
    ...(result !== 'passed' && result !== 'not run' && { trace: keptTrace(result) }),
  }));
  saveTraces(
    { traces: folder, isRerun },
    { student: 'ada', lab: 'log', marks } as unknown as GradeJson,
    marks,
    memoryTerminal({ out: '', err: '' }),
  );
}
