import { setImmediate as nextTurn, setTimeout as pause } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { makeEnsemble } from '../../src/ensemble/ensemble.ts';
import { makeEnsembleSpec } from '../../src/ensemble/spec.ts';
import { makeRateLimitedLog } from '../../src/gateway/log.ts';
import { WallClockPacer } from '../../src/gateway/pacer.ts';
import { runUntil } from '../../src/kernel/run.ts';
import type { RunInput } from '../../src/simulation/entry.ts';
import { NO_MONITOR, openSimulation } from '../../src/simulation/simulation.ts';
import { startAll } from '../support/start-all.ts';

interface Paced {
  readonly pacer: WallClockPacer;
  readonly lines: string[];
  readonly inputs: readonly RunInput[];
  readonly now: () => number;
}

function paced(takeInputs = (): void => {}): Paced {
  const ensemble = makeEnsemble(makeEnsembleSpec({ mode: 'coarse', outside: true }));
  startAll(ensemble);
  runUntil(ensemble.world, 5_000_000);
  const lines: string[] = [];
  const simulation = openSimulation({ ensemble, monitor: NO_MONITOR });
  const pacer = new WallClockPacer(simulation, {
    takeInputs,
    passOn: () => undefined,
    log: (line) => lines.push(line),
    onBroken: (error) => {
      throw error;
    },
  });

  onTestFinished(() => pacer.stop());
  return { pacer, lines, inputs: simulation.log, now: () => ensemble.world.now };
}

test('virtual time follows the wall clock and is at most a millisecond ahead', async () => {
  const { pacer, now } = paced();
  const [virtual, wall] = [now(), performance.now()];
  pacer.start();
  await pause(1500);
  await expect.poll(now).toBeGreaterThan(virtual);
  pacer.stop();
  expect((now() - virtual) / 1000).toBeLessThanOrEqual(performance.now() - wall + 1);
});

test.for(['between turns', 'during a turn', 'just before an action'])(
  'after a stall of more than a tick %s, virtual time resumes where it stopped and the stall is logged',
  async (when) => {
    let wallMs = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => wallMs);
    onTestFinished(() => clock.mockRestore());
    const stall = (): void => void (wallMs = 60_000);
    const { pacer, lines, now } = paced(when === 'during a turn' ? stall : undefined);
    const before = now();
    pacer.start();
    if (when !== 'during a turn') stall();
    if (when === 'just before an action') pacer.act({ type: 'kill', node: 0 });
    await nextTurn();
    pacer.stop();
    expect(now() - before).toBeLessThan(2_000_000);

    // A stopped pacer isn't late.
    wallMs *= 2;
    pacer.act({ type: 'kill', node: 1 });
    expect(lines).toEqual([expect.stringMatching(/^this process was blocked for \d+ ms, /)]);
  },
);

test('an input is stamped with the current virtual time, after events that were already due', async () => {
  const { pacer, inputs, now } = paced();
  pacer.start();
  await pause(1200);
  pacer.act({ type: 'kill', node: 0 });
  pacer.stop();
  expect(inputs).toMatchObject([{ after: expect.any(Number), at: now(), what: { type: 'kill', node: 0 } }]);
});

test('the log rate-limits each kind of line and counts the suppressed ones', () => {
  const lines: string[] = [];
  let now = 0;
  const log = makeRateLimitedLog(
    (line) => lines.push(line),
    () => now,
  );

  for (let i = 0; i < 15; i++) log.say('a', `a${i}`);
  log.say('b', 'b');
  now = 10_000;
  log.say('a', 'later');
  expect(lines).toHaveLength(13);
  expect(lines.slice(-3)).toEqual(['b', expect.stringMatching(/^5 .*\(a\)$/), 'later']);
});
