// A script's waits beside a real server, which answers by the wall clock.

import { expect, test } from 'vitest';
import { notesOf } from '../../src/actions/note.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';

const TEXT = 'name: x\nscript:\n  - until: s3 is down\n    within: 1s\nuntil: 6s\n';

test.for([
  ['', 1],
  ['s1', 4],
] as const)('real server "%s": a wait of 1 s ends after %i s', ([real, seconds]) => {
  const run = openRun(parseScenario(TEXT, 'x.yaml'), { serving: { startUs: 0, zoo: {}, server: {}, real } });
  const ends: number[] = [];
  runToEnd(run, (ensemble) => {
    if (notesOf(ensemble.world.record).some((note) => note.type === 'script' && note.what === 'done')) {
      ends.push(ensemble.world.now / 1e6);
    }
  });
  expect(ends.map(Math.floor)).toEqual([seconds]);
});
