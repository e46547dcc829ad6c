// Experiments on scenarios whose clients run programs.

import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import type { ExperimentJson } from '../../src/cli/experiment/experiment-json.ts';
import { zablab } from '../support/command-line.ts';

test(
  "a program's work has no lost writes, and a run's command repeats it with its options",
  { tags: ['release'] },
  async () => {
    // Only the built command has worker threads.
    const command = 'src/cli/zablab.mjs run apps/lock --set findOwnZnode=false --seeds 1..2 --jobs 1 --json';
    const out = execFileSync(process.execPath, command.split(' '), { encoding: 'utf8' });
    const { answer, units, runs } = JSON.parse(out) as ExperimentJson;
    const { replay, traceHash, measurements } = runs[1]!;
    expect(measurements).toHaveProperty('turns outage');
    expect(Object.keys({ ...units, ...measurements }).join()).not.toMatch(/lost|unknown/);
    expect(answer).toContain('some requests from "turns" were still waiting');
    expect(replay).toContain('--set findOwnZnode=false');
    expect(JSON.parse((await zablab([...replay.split(' ').slice(1), '--json'])).out)).toMatchObject({ traceHash });
  },
);
