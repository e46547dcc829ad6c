// A moment looks the same after playing, after rewinding from the end, and from a link. Only these may differ:
// - the rows that lie ahead, and the end (`outlook`)
// - a chart in which the user has clicked a row, which keeps the rows that they have seen
// - the charts outside Story, and the timeline, which show the whole recorded run

import { expect, test } from 'vitest';
import { drawBelow, makeKey, streamOf } from '../../../src/base/random.ts';
import { findLastingExchange } from '../../../src/view/live/story-entries.ts';
import { listStoryRows } from '../../../src/view/live/story-rows.ts';
import { serverMenu } from '../../../web/panes/ensemble/menus.ts';
import { currentCaption } from '../../../web/run/playback/caption.ts';
import { repeats, SEED } from '../../support/sample.ts';
import { flatten } from '../menu-faults.ts';
import { scenarioText } from '../moment.ts';
import { linkTo, startPaused } from './commands.ts';
import type { VirtualPage } from './virtual-page.ts';

type Draw = (limit: number) => number;

/** These lead to the most takeovers. */
const FAVORITES = /: (?:Kill|Pause|Isolate|Cut)/;
/** A server in a loop would take too long. */
const EVENTS_MAX = 6000;

async function look(page: VirtualPage) {
  await page.settle();
  const state = page.getState();
  const { cursor, live, stage } = state;
  const rows = listStoryRows(live.progress.rows);
  const step = page.chartedStep(state) ?? findLastingExchange({ rows, failedLines: [], reached: 0 })?.step;

  const answer = step && page.sendQuery('sequenceChart', { step: step.event });
  await page.settle();
  return {
    // A link has whole microseconds.
    moment: { event: cursor.event, time: Math.floor(cursor.time) },
    words: [currentCaption(state), page.captionBesideStory(state), page.chartSentence(state)],
    chart: (await answer)?.chart ?? null,
    // These have Story's rows, the result cards, and the servers' cards.
    live,
    stage,
  };
}

async function perform(page: VirtualPage, lines: readonly object[]): Promise<void> {
  for (const [verb, value] of lines.flatMap((line) => Object.entries(line))) void page.performLine(verb, value);
  void page.enqueuePaused(() => {});
  await page.settle();
}

/** Jumps most of the way, because playback takes a frame for every tenth of a second. */
async function playFor(page: VirtualPage, us: number): Promise<void> {
  const until = page.getState().cursor.time + us;
  for (let time = until - us; time < until && page.getState().cursor.event < EVENTS_MAX;) {
    time = Math.min(until, time + 1e6);
    page.goToTime(time);
    await page.settle();
  }

  page.play();
  await page.pass(150);
  page.pause();
  await page.settle();
}

function drawFault(page: VirtualPage, below: Draw): readonly object[] {
  const { stage } = page.getState();
  const leaders = stage.servers.filter(({ role }) => role === 'leading');
  const offered = (leaders.length > 0 && below(2) === 0 ? leaders : stage.servers).flatMap((server) => {
    const items = serverMenu(stage, server).flat();
    return flatten(
      server.name,
      items.filter(({ label }) => label !== 'Membership'),
    );
  });

  const favorites = offered.filter(({ label }) => FAVORITES.test(label));
  const choices = favorites.length > 0 && below(2) === 0 ? favorites : offered;
  return choices[below(choices.length)]!.lines;
}

async function openGroup(servers: number, seed: number): Promise<VirtualPage> {
  const text = scenarioText('basics/live-group').replace('servers: 3', `servers: ${servers}`);
  const page = await startPaused(linkTo(`${text.replace(/^seed: .*\n/m, '')}\nseed: ${seed}\n`));
  page.goToTime(3e6);
  await page.settle();
  return page;
}

async function rewindTo(page: VirtualPage, { event, time }: { event: number; time: number }): Promise<void> {
  page.goToTime(time);
  await page.settle();
  if (page.getState().cursor.event !== event) page.goTo(event);
}

const RUNS = Array.from({ length: repeats(300, 3) }, (_, i) => SEED + i);

test.for(RUNS)('with three faults, a moment looks the same however you got there (seed %d)', async (seed) => {
  const key = makeKey(String(seed));
  let draws = 0;
  const below: Draw = (limit) => drawBelow(key, streamOf('moments'), draws++, limit);

  const page = await openGroup(seed % 4 === 0 ? 5 : 3, seed);
  const played = [];
  for (let faults = 0; faults < 3; faults++) {
    await perform(page, drawFault(page, below));
    await playFor(page, 1000 + below([300_000, 3e6, 11e6][below(3)]!));
    played.push({ seen: await look(page), link: page.location.hash });
    await playFor(page, 1000);
  }

  await perform(page, [{ calm: 'all' }]);
  await playFor(page, 3e6);

  for (const { seen } of played.toReversed()) {
    await rewindTo(page, seen.moment);
    expect(await look(page), 'after a rewind').toEqual(seen);
  }

  const { seen, link } = played[below(played.length)]!;
  expect(await look(await startPaused(link)), 'from a link').toEqual(seen);
});

test("after a rewind, Story's takeover names the winner of that moment, at the time of its win", async () => {
  const page = await openGroup(3, 1);
  const clicks = [
    [4, { kill: 's3' }],
    [4.21, { pause: 's2' }],
    [6, { start: 's3' }],
    [12, { kill: 's2' }],
  ] as const;
  for (const [second, line] of clicks) {
    page.goToTime(second * 1e6);
    await perform(page, [line]);
  }

  page.goToTime(13e6);
  expect((await look(page)).chart).toMatchObject({
    title: 's3 becomes the leader again',
    titleAt: expect.closeTo(12.2e6, -5),
  });
  page.goToTime(5e6);
  expect((await look(page)).chart).toMatchObject({ title: 's2 is elected', titleAt: expect.closeTo(4.2e6, -5) });
});
