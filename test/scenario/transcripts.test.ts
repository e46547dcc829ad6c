// Further tests of scenarios with pinned transcripts: other seeds, rows of the synchronization table, and a script that
// forks with its world.

import { describe, expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd, buildRunResult, type RunResult } from '../../src/simulation/result.ts';
import { openRun, type RunOptions } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, branchSimulation, openWithCheckpoints } from '../../src/simulation/simulation.ts';
import { latestTranscriptLines } from '../../src/simulation/transcript.ts';
import { sampleWhere } from '../support/sample.ts';
import { failures, WITH_TRANSCRIPT } from './transcribed.ts';

/** The earlier texts never change, and are kept only for old links. */
const RESEEDED = sampleWhere(WITH_TRANSCRIPT, ([file]) => !file.includes('/earlier/'));

test.for(RESEEDED)('%s meets its expectations with another seed', ([file, text]) => {
  expect(failures(play(file, text, { seed: '2' }))).toEqual([]);
});

const ROWS = [
  'SYNC-01',
  'SYNC-02',
  'SYNC-03',
  'SYNC-04',
  'SYNC-05',
  'SYNC-06',
  'SYNC-07',
  'SYNC-08',
  'SYNC-09',
  'SYNC-10',
];
const NOTABLE = ['SYNC-17', 'SYNC-60', 'SYNC-61', 'SYNC-62'];

test.for([...ROWS, ...NOTABLE])(
  'row %s of the synchronization table has its own scenario, whose detailed narration names it',
  (row) => {
    const own = WITH_TRANSCRIPT.filter(([file]) => file.includes(`sync/${row.toLowerCase()}-`));
    expect(own).not.toEqual([]);
    for (const [file, text] of own) expect(detailsOf(file, text)).toContain(row);
  },
);

function detailsOf(file: string, text: string): string {
  const lines: string[] = [];
  runToEnd(openRun(parseScenario(text, file), { traced: true }), (ensemble) => {
    for (const line of latestTranscriptLines(ensemble, 'detail')) lines.push(line.text);
  });
  return lines.join(' ');
}

function play(file: string, text: string, options: RunOptions): RunResult {
  return runToEnd(openRun(parseScenario(text, file), options));
}

describe('script state is part of the simulated world', () => {
  const [file, text] = WITH_TRANSCRIPT.find(([path]) => path.endsWith('half-done-write-survives.yaml')) ?? ['', ''];

  test('running on a timeline gives the same result', () => {
    const run = openRun(parseScenario(text, file));
    const simulation = openWithCheckpoints(run, 100);
    advanceSimulation(simulation);
    expect(buildRunResult(run, simulation)).toEqual(play(file, text, {}));
  });

  test.for([0.1, 0.4, 0.7])('rewinding to %d of the events and continuing gives the same result', (part) => {
    const whole = play(file, text, {});
    const run = openRun(parseScenario(text, file));
    const simulation = openWithCheckpoints(run, 100);
    advanceSimulation(simulation);
    const again = branchSimulation(simulation, Math.floor(whole.events * part));
    advanceSimulation(again);
    expect(buildRunResult(run, again)).toEqual(whole);
  });
});
