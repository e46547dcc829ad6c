// Between two changes of the picture, playback lets the browser rest.

import { expect, test } from 'vitest';
import { TENTH_US } from '../../../web/run/clock.ts';
import { openPage } from './virtual-page.ts';

/** Plays two seconds of quiet traffic, with a listener of this resolution. */
async function playWith(resolutionUs: number) {
  const page = await openPage('#s=basics/live-group&seed=1&e=2000');
  const times: number[] = [];
  page.onTick((time) => times.push(time), resolutionUs);
  page.play();
  await page.pass(1000);

  const before = { frames: page.screen.frames, requests: page.worker.requests, time: page.shownTime() };
  times.length = 0;
  await page.pass(2000);
  return {
    times,
    animationFrames: page.screen.frames - before.frames,
    requests: page.worker.requests - before.requests,
    playedUs: page.shownTime() - before.time,
  };
}

test('real time takes one animation frame for each tenth of a second, and shows every tenth', async () => {
  const { times, animationFrames, requests, playedUs } = await playWith(TENTH_US);
  expect({ animationFrames, requests, playedUs }).toEqual({ animationFrames: 20, requests: 20, playedUs: 2_000_000 });

  const tenths = times.map((time) => Math.round(time / TENTH_US));
  expect(tenths).toEqual(tenths.map((_, i) => tenths[0]! + i));
});

test('a finer listener gets the frames between, at the same speed and with no more work for the worker', async () => {
  const [finer, finest] = [await playWith(TENTH_US / 2), await playWith(0)];
  expect(finer.animationFrames).toBeGreaterThan(25);
  expect(finer.animationFrames).toBeLessThanOrEqual(40);
  expect(finest.animationFrames).toBeGreaterThan(70);

  for (const { requests, playedUs } of [finer, finest]) {
    expect(requests).toBe(20);
    expect(Math.abs(playedUs - 2_000_000)).toBeLessThan(TENTH_US);
  }
});
