// What Why? says about each fault is checked by clicking the others in a fresh workbench.

import { expect, test } from 'vitest';
import { drawBelow, makeKey, streamOf } from '../../src/base/random.ts';
import { explainJson } from '../../src/cli/explain/explain-json.ts';
import { costsAsMuch, measureCost, type Cost } from '../../src/explain/replay/cost.ts';
import { runToCompletion } from '../../src/explain/run-in-slices.ts';
import type { ManualAction } from '../../src/scenario/click.ts';
import { readClicks } from '../../src/simulation/parse-line.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { openSimulation } from '../../src/simulation/simulation.ts';
import { timeSpanText } from '../../src/text/time.ts';
import { applyFaultSearchResult } from '../../web/worker/apply-fault-search.ts';
import { clicksOf } from '../../web/worker/branches.ts';
import { activeBranch, type Session } from '../../web/worker/session.ts';
import { zablab } from '../support/command-line.ts';
import { repeats } from '../support/sample.ts';
import { click, listMenuFaults, openAtFault, playTo } from './menu-faults.ts';
import { openGroup } from './menu-sequences.ts';
import { askWhy } from './why.ts';

const RUNS = repeats(12, 2);
const END = 30e6;

const cardOf = (session: Session) => activeBranch(session).eventLog.live.faults.results.at(-1)!;
const whyOf = (session: Session) => askWhy(session, cardOf(session).event);

function play(faults: readonly (readonly object[])[], session = openAtFault()): Session {
  for (const lines of faults) {
    click(session, lines);
    playTo(session, session.time + 700_000);
  }
  playTo(session, END);
  return session;
}

test('the named faults reproduce the harm, and fail to without any one of them', () => {
  // A loop takes too many events, and a destroyed server has no menu.
  const menu = listMenuFaults().filter(({ label }) => !/Full disk|Destroy/.test(label));
  let decided = 0;
  for (let seed = 1; seed <= RUNS; seed++) {
    const session = play(
      [0, 1, 2].map((n) => menu[drawBelow(makeKey(String(seed)), streamOf('triple'), n, menu.length)]!.lines),
    );
    const { replays, causes } = whyOf(session);
    if (replays === null) continue;

    const branch = activeBranch(session);
    const { faults, at } = cardOf(session);
    const costWithout = (events: readonly number[]): Cost => {
      const times = branch.eventLog.live.faults.actions
        .filter(({ event }) => events.includes(event))
        .map((each) => each.at);
      const effective = new Set(branch.eventLog.live.faults.actions.map((each) => each.at));
      const clicks: ManualAction[] = clicksOf(branch).filter(
        (each) => effective.has(each.at) && (!times.includes(each.at) || each.line.includes('"start"')),
      );
      const simulation = openSimulation(openRun(branch.run.scenario, { entries: readClicks(clicks) }));
      return runToCompletion(
        measureCost(simulation, { from: faults[0].at, to: at, last: Infinity, kept: [], lines: [] }),
      ) as Cost;
    };

    const actual = costWithout([]);
    const unneeded = replays.rows.find(({ isNeeded }) => !isNeeded)?.events ?? [];
    for (const { label, isNeeded, events } of replays.rows) {
      expect.soft(costsAsMuch(costWithout([...unneeded, ...events]), actual), `seed ${seed}: ${label}`).toBe(!isNeeded);
      expect
        .soft(
          causes.some(({ event }) => events.includes(event)),
          `seed ${seed}: ${label} is listed`,
        )
        .toBe(isNeeded);
    }

    decided += Number(replays.rows.length > 0);
  }
  expect(decided).toBeGreaterThan(RUNS / 2);
});

test("a row's branch is the run that it describes, and a role keeps its server", () => {
  const session = play([[{ kill: 'leader' }], [{ pause: 'leader' }]]);
  const [row] = whyOf(session).replays!.rows;
  expect(row).toMatchObject({ label: 'Without “kill s3”', branch: { clicks: [{ line: '{"pause":"s2"}' }] } });
  applyFaultSearchResult(session, { ...row!.branch!, until: row!.branch!.event }, () => undefined);
  playTo(session, END, () => false);
  expect(row!.outcome).toContain(timeSpanText(cardOf(session).longestWait!.durationUs));
});

test('if either of two faults is enough, one of them is still named', () => {
  const { rows } = whyOf(play([[{ pause: 's3' }], [{ partition: [['s3']] }]])).replays!;
  expect(rows.map(({ isNeeded }) => isNeeded)).toEqual([false, true]);
});

test("Why? decides although the script waits for the first fault's effect", () => {
  const script =
    'a: create /a, workload: { clients: a, do: set /a x, rate: 2/s }, wait: 5s, kill: leader, until: new leader, kill: leader';
  const { replays } = whyOf(
    play(
      [],
      openAtFault(undefined, () => `name: t\nclients: [a]\nscript: [${script}]`),
    ),
  );
  expect(replays?.summary).toContain('With this seed, it took both faults.');
});

test('explain names every wipe that a lost write needs, and clears the bystander', async () => {
  const script =
    'a: create /a, wait: 1s, clock: { server: s1, speed: 105% }, kill: all, wipe: s1, wipe: s2, wipe: s3, start: all, wait: 2s';
  const { out } = await zablab(['explain', '-', '--json'], { stdin: `name: t\nclients: [a]\nscript: [${script}]` });
  const { rows } = explainJson.parse(JSON.parse(out)).replays!;
  expect(rows.map(({ label, isNeeded }) => [/"(\w+)/.exec(label)![1], isNeeded])).toEqual([
    ['clock', false],
    ['kill', true],
    ['wipe', true],
    ['wipe', true],
    ['wipe', true],
  ]);
});

test("a session that only ends later in a replay isn't said to survive", () => {
  const session = openGroup(5, 3806, 4e6);
  click(session, [{ 'power-loss': 's2' }]);
  playTo(session, 6e6);
  play([[{ kill: 'bob' }]], session);

  expect(whyOf(session).replays!.rows[0]!.outcome).toMatch(/^no session had ended by then/);
});
