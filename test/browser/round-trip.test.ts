// Links of random runs. The page's worker and the terminal must both reproduce the run from its link, and from its
// scenario file.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { hashText } from '../../src/base/hash.ts';
import { VERSION } from '../../src/base/version.ts';
import { readLink } from '../../src/cli/io/link.ts';
import { replaceClicksSection } from '../../src/scenario/click.ts';
import { withSeed } from '../../src/scenario/edit-entry.ts';
import type { RunLink } from '../../src/scenario/link.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { writeFragment } from '../../src/scenario/share/fragment.ts';
import { readFragment } from '../../src/scenario/share/read-fragment.ts';
import { readClicks } from '../../src/simulation/parse-line.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun, type RunOptions } from '../../src/simulation/run-scenario.ts';
import { clicksOf } from '../../web/worker/branches.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch, type Session } from '../../web/worker/session.ts';
import { playRandom, randomRun, type RandomRun } from '../support/random-run.ts';
import { repeats } from '../support/sample.ts';
import { SHIPPED } from '../support/shipped-scenarios.ts';
import { suite } from '../support/suites.ts';
import { NOTHING } from '../web/moment.ts';
import { findChromium } from './chromium.ts';
import { workbench } from './workbench.ts';

const cursorOf = (session: Session) => {
  const { event, hash, at } = frameAt(session, NOTHING).cursor;
  return { event, hash, at };
};

async function linkOfRun(
  run: RandomRun,
  hasText: boolean,
): Promise<{ readonly fragment: string; readonly session: Session; readonly text: string }> {
  const { name, text, session } = playRandom(run);
  const { event, hash } = cursorOf(session);
  const link: RunLink = {
    scenario: hasText ? { text } : { name },
    choices: { seed: run.seed },
    clicks: clicksOf(activeBranch(session)),
    event,
    hash,
    marks: [],
    lesson: null,
    engine: VERSION,
  };
  return { fragment: await writeFragment(link), session, text };
}

/** Returns the trace hash at an event of the run in the terminal. */
function hashAt(text: string, options: RunOptions, event: number): string {
  const run = openRun(parseScenario(text, 'x'), { ...options, untilUs: Number.MAX_SAFE_INTEGER });
  let hash = event === 0 ? hashText(run.ensemble.world.hash) : '';
  try {
    runToEnd(run, ({ world }) => {
      if (world.events < event) return;
      hash = world.events === event ? hashText(world.hash) : hash;
      throw new Reached();
    });
  } catch (error) {
    if (!(error instanceof Reached)) throw error;
  }
  return hash;
}

class Reached extends Error {}

/** A lesson whose bugs would change this run: the disk is slow, and the buggy servers do not wait for it. */
const LESSON_WITH_BUGS: RandomRun = {
  scenario: SHIPPED.findIndex(([path]) => path === 'scenarios/earlier/15-take-it-apart.yaml'),
  seed: '7',
  moves: [
    { by: 601, isTime: false, act: 11, who: 0, late: 0 },
    { by: 40, isTime: false, act: 14, who: 0, late: 0 },
    { by: 100, isTime: false, act: 15, who: 0, late: 0 },
  ],
  back: 1,
};

test('links and files reproduce random runs event for event', async () => {
  let clicked = 0;
  const again = fc.property(randomRun(fc), async (run) => {
    const { fragment, session, text } = await linkOfRun(run, run.back % 2 === 0);
    const read = await readFragment(fragment);
    const { link } = await readLink(`https://zablab.example/x/${fragment}`);
    expect(read).toEqual({ link, isChanged: false, unknownFields: [] });
    const { event, hash, clicks, choices } = link;
    clicked += clicks.length;

    // The page reproduces the run.
    const other = openSession({ text, file: 'link', seed: choices.seed ?? null, clicks, event });
    expect(cursorOf(other)).toEqual(cursorOf(session));
    expect(clicksOf(activeBranch(other))).toEqual(clicksOf(activeBranch(session)));

    // The terminal reproduces it, and so does a scenario file. In the page, a lesson that adds bugs starts without
    // them, and its links record that.
    const options = { ...session.options, ...activeBranch(session).overrides };
    expect(hashAt(text, { ...options, seed: run.seed, entries: readClicks(clicks) }, event ?? 0)).toBe(hash);
    expect(hashAt(withSeed(replaceClicksSection(text, clicks), run.seed), options, event ?? 0)).toBe(hash);

    // Both sessions also continue in the same way.
    for (const one of [session, other]) moveTo(one, { event: (event ?? 0) + 300 });
    expect(cursorOf(other)).toEqual(cursorOf(session));
  });
  await fc.assert(again, { numRuns: repeats(50, 8), examples: [[LESSON_WITH_BUGS]] });
  expect(clicked).toBeGreaterThan(repeats(50, 8));
});

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);

  test(
    'the page reproduces random runs from their links and writes the same links',
    { tags: ['release'] },
    async () => {
      const page = await bench.openAt(1);
      for (const run of await fc.sample(randomRun(fc), { numRuns: repeats(6, 3), seed: 4 })) {
        const { fragment, session } = await linkOfRun(run, true);
        const { event, hash } = cursorOf(session);
        await page.goto(bench.address + fragment);
        await page.locator(`.page[data-phase="ready"][data-event="${event}"]`).waitFor();
        await expect.poll(() => page.locator('.page').getAttribute('data-hash')).toBe(hash);

        // The page writes the same link, except for entries that only the page uses.
        await page.waitForFunction((own) => location.hash.includes(`&h=${own}`), hash);
        const written = await readFragment(new URL(page.url()).hash);
        expect(written?.link).toMatchObject({
          event,
          hash,
          clicks: clicksOf(activeBranch(session)),
          choices: { seed: run.seed },
        });
      }
    },
  );
});
