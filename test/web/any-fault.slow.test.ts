// Any fault in the menus leads to a card with a reason, and the run can be carried into the terminal with the same
// figures.

import { expect, test } from 'vitest';
import { drawBelow, makeKey, streamOf } from '../../src/base/random.ts';
import { VERSION } from '../../src/base/version.ts';
import { parseExperiment } from '../../src/experiment/experiment.ts';
import { resizeEnsemble } from '../../src/scenario/resize.ts';
import { writeFragment } from '../../src/scenario/share/fragment.ts';
import { hasSeveralRuns, readScenarioYaml } from '../../src/scenario/variables.ts';
import type { FaultResult } from '../../src/view/live/fault-results.ts';
import { isShown } from '../../src/view/live/shown-steps.ts';
import { TRAFFIC_COMMANDS } from '../../src/view/live/traffic.ts';
import { statusCaptions } from '../../web/text/captions.ts';
import { headlineText, listRemarks } from '../../web/text/fault-result.ts';
import { branchInfo, clicksOf, describeLastAction } from '../../web/worker/branches.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { writeTest } from '../../web/worker/saved-run/saved-test.ts';
import { writeSharedScenario } from '../../web/worker/saved-run/shared-scenario.ts';
import { writeExperiment } from '../../web/worker/saved-run/varied-run.ts';
import { activeBranch, goTo, type Session } from '../../web/worker/session.ts';
import { zablab } from '../support/command-line.ts';
import { everyNth, repeats } from '../support/sample.ts';
import { click, FAULT_AT, listMenuFaults, listSiteFaults, openAtFault, playTo, playToMessage } from './menu-faults.ts';
import { NOTHING } from './moment.ts';
import { resultCauses } from './why.ts';

const PAIRS = repeats(8, 1);
const HOLDS_MAX = 12;

const cardOf = (session: Session): FaultResult => activeBranch(session).eventLog.live.faults.results.at(-1)!;
const whyOf = (session: Session): string[] =>
  resultCauses(session, cardOf(session).event).map(({ subject, text, reason }) =>
    `${subject} ${text}. ${reason}`.trim(),
  );

const violationOf = (session: Session): string | null => session.cursor.monitor.checker.violations[0]?.property ?? null;
const describeCard = (label: string, session: Session): string =>
  [`[${label}] ${headlineText(cardOf(session), violationOf(session))}`, ...whyOf(session)].join('\n  ');
const openWithEnsemble = (keys: string): Session => openAtFault(undefined, (text) => text.replace('servers: 3', keys));

/** A number waits for that many seconds, and anything else is a click. It then plays until the next card or revision. */
function playToCard(plan: readonly (number | object)[], session = openAtFault()): Session {
  for (const step of plan) {
    if (typeof step === 'number') playTo(session, session.time + step * 1e6);
    else click(session, [step]);
  }
  const before = cardOf(session);
  playTo(session, session.time + 20e6, () => cardOf(session) !== before);
  return session;
}

async function checkCard(label: string, session: Session): Promise<void> {
  const branch = activeBranch(session);
  const { event, writes, expired, abandoned, elected, longestWait } = cardOf(session);

  // The card also counts a reconfig, which isn't part of the traffic. Its answer is lost when it replaces the leader.
  const unanswered = Number(cardOf(session).faults[0].verb === 'reconfig' && elected !== null);
  const holds = branch.eventLog.live.steps.filter((step) => step.at > FAULT_AT && isShown(step, false));
  expect.soft(holds.length, label).toBeLessThan(HOLDS_MAX);
  expect
    .soft(
      resultCauses(session, event).some(({ reason }) => reason !== ''),
      label,
    )
    .toBe(true);

  expect.soft(writeTest(session, event).failure, label).toBeNull();
  const view = { event, hash: null, marks: [], lesson: null, engine: VERSION };
  const link = await writeFragment({
    scenario: { text: branch.run.scenario.source },
    choices: {},
    clicks: clicksOf(branch),
    ...view,
  });

  for (const source of [`http://127.0.0.1/${link}`, '-']) {
    const { out } = await zablab(['run', source, '--json'], { stdin: writeSharedScenario(session) });
    const { ok, measurements } = JSON.parse(out) as { ok: boolean; measurements: Record<string, number> };
    const counts = ['failed', 'unknown', 'lost', 'expired'].map((name) => measurements[`traffic ${name}`]);
    expect
      .soft([ok, ...counts, measurements['elections']! > 0], label)
      .toEqual([
        violationOf(session) === null,
        writes.failed,
        writes.unknown - unanswered,
        writes.lost,
        expired.length + abandoned.length,
        elected !== null,
      ]);

    // The run's figure also covers the ordinary waits before the fault.
    if ((longestWait?.durationUs ?? 0) > 50_000) {
      expect.soft(measurements['traffic outage'], label).toBe(longestWait!.durationUs / 1000);
    }
  }
}

test(
  'each fault in the menus has a card that the link, the download, and the saved test agree with',
  { tags: ['release'] },
  async () => {
    const cards: string[] = [];
    const faults = listMenuFaults();
    const replayed = everyNth(faults, 20, 1).map(({ label }) => label);
    for (const { label, lines } of faults) {
      const session = playToCard(lines);
      if (replayed.includes(label)) await checkCard(label, session);
      cards.push(describeCard(label, session));
    }

    await expect(`${cards.join('\n')}\n`).toMatchFileSnapshot('menu-fault-cards.txt');
  },
);

test('so does each fault of a message, a site, the membership, and a lone server', async () => {
  const cards: string[] = [];
  const check = async (label: string, lines: readonly object[], session: Session): Promise<void> => {
    playToCard(lines, session);
    if (cards.length % repeats(1, 6) === 0) await checkCard(label, session);
    cards.push(describeCard(label, session));
  };

  for (const { label, lines } of playToMessage(openAtFault(), 'PROPOSAL')) {
    const session = openAtFault();
    playToMessage(session, 'PROPOSAL');
    await check(label, lines, session);
  }

  const sites =
    'servers: 5\nsites: { east: [s4, s5], west: [s3, bob], north: [s1, s2, alice, carol, dave, erin, frank] }';
  for (const { label, lines } of listSiteFaults(openWithEnsemble(sites))) {
    if (/^east: (?!Restore)/.test(label)) await check(label, lines, openWithEnsemble(sites));
  }

  for (const change of ['-remove 2', '-remove 3']) {
    await check(
      change,
      [{ alice: `reconfig ${change}` }],
      openWithEnsemble('servers: 3\n  reconfigEnabled: true\n  skipACL: true'),
    );
  }

  for (const line of [{ partition: [['s1']] }, { restart: 's1' }, { disk: { server: 's1', full: 'true' } }]) {
    await check(
      'one server',
      [line],
      openAtFault(undefined, (text) => resizeEnsemble(text, ['s1', 's2', 's3'], 1, 0).text),
    );
  }

  await expect(`${cards.join('\n')}\n`).toMatchFileSnapshot('other-fault-cards.txt');
});

test('each fault in the menus gives its branch a name of its own', () => {
  const session = openAtFault();
  const faults = listMenuFaults();
  const from = session.cursor.ensemble.world.events - 1;
  for (const { lines } of faults) {
    goTo(session, from);
    click(session, lines);
  }

  const names = branchInfo(session)
    .branches.slice(1)
    .map(({ firstClick }) => firstClick);
  expect(new Set(names).size).toBe(faults.length);
  expect(names).toEqual(expect.arrayContaining(['wipe s2', 'cut the power to s3 (torn write)']));
});

test.for(['kill', 'pause', 'stop', 'power-loss'])('%s of every server has a card without any traffic', (verb) => {
  for (const clients of ['[]', '[alice]']) {
    const session = playToCard(
      [{ [verb]: 'all' }],
      openAtFault(undefined, () => `name: Idle\nclients: ${clients}`),
    );
    expect(headlineText(cardOf(session), null)).toMatch(/s1, s2, and s3.*Too few servers/);
    expect(writeTest(session, cardOf(session).event).failure).toBeNull();
  }
});

test.for([
  [[{ kill: 's1' }, 8, { stop: 's3' }], /clean shutdown.*too few servers/],
  [[{ disk: { server: 's3', lying: 'true' } }, 4, { network: { latency: '100ms' } }], /^all links/],
  [[{ disk: { server: 's2', slow: '100' } }, 4, { kill: 's3' }], /^s2's disk.*earlier fault/],
  [[{ pause: 's2' }, { pause: 'alice' }], /bob is disconnected.*\nbob reconnects.*\n.*first answer/],
  [[{ cut: 's2 <> s3' }, 4, { cut: 's3 > s1' }], /^the link between s2 and s3 is cut/],
] as const)('Why? after %j matches %s', ([plan, pattern]) => {
  expect(whyOf(playToCard(plan)).join('\n')).toMatch(pattern);
});

const traffic = (keys: object): object => ({
  workload: { clients: ['alice', 'bob'], as: 'traffic', rate: '1/s', ...keys },
});
const ISOLATE = { partition: [['s3']] };
const BREAK_DNS = { dns: { server: 's1', resolves: 'false' } };

test.for([
  [[{ kill: 's1' }, 8, { pause: 's2' }], /^You paused s2 while s1 was down\./],
  [[{ remove: 's1' }, 20, { kill: 's2' }], /^You killed s2 while s1 was gone\./],
  [[{ kill: 's1' }, 8, { start: 's1' }, 4, { kill: 's2' }], /^You killed s2\./],
  [[ISOLATE, 20, { partition: [['s3'], ['s1']] }], /^You partitioned the network \(.*\) while s3 was isolated\./],
  [[{ network: { latency: '100ms' } }, 5, BREAK_DNS], /while all links were degraded\. Writes took up to 60\d ms\./],
  [[{ network: { latency: '50ms' } }, 40, { network: { latency: '100ms' } }], /delay\)\. Writes took up to 60\d ms\./],
  [[{ disk: { server: 's2', fail: 'fsync' } }, 8, { kill: 's1' }], /^You killed s1\./],
  [[BREAK_DNS, { restart: 's1' }, 8], /s1 exited because of an error/],
  [[{ clock: { server: 's3', speed: '10%' } }, ISOLATE, 20], /s3 was cut off, but serving/],
  [[{ expire: 'alice' }, { 'power-loss': 's3' }, 40], /expiry wasn’t committed for alice/],
  [[{ expire: 'alice' }], /was lost\.$/],
  [[traffic({ rate: '0/s' }), 2, ISOLATE], /No write was possible for [\d.]+ s\./],
] as const)('the card after %j matches %s', ([plan, pattern]) => {
  const card = cardOf(playToCard(plan));
  expect([headlineText(card, null), ...listRemarks(card)].join(' ')).toMatch(pattern);
});

test("without a quorum, the card names the running servers that can't vote", () => {
  const session = openWithEnsemble('servers: 3\n  reconfigEnabled: true\n  skipACL: true');
  playToCard([{ alice: 'reconfig -add server.2=s2:2888:3888:observer;2181' }], session);
  expect(headlineText(cardOf(session), null)).toContain('(make s2 an observer)');
  expect(listRemarks(cardOf(playToCard([{ kill: 's1' }], session)))).toEqual(['s2 couldn’t vote.']);
});

test('a card stops counting once the clients have stopped trying', () => {
  expect(cardOf(playToCard([ISOLATE, 1, traffic({ rate: '0/s' }), 40]))).toMatchObject({
    isRunning: false,
    impact: { hasResumed: false },
  });
});

test.for([[ISOLATE], [{ kill: 's3' }], [{ pause: 's2' }], [{ kill: ['s1', 's2'] }, 20, { calm: 'all' }, 10]])(
  'traffic that mostly reads shows the same outage after %j as writes do',
  (plan) => {
    const [writing, reading] = [TRAFFIC_COMMANDS.write, TRAFFIC_COMMANDS.read].map((commands) => {
      const { impact } = cardOf(playToCard([traffic({ do: commands }), 3, ...plan]));
      return { count: 0, durationUs: 0, ...impact };
    });
    expect(reading).toMatchObject({ kind: writing!.kind, count: writing!.count });
    expect(Math.abs(reading!.durationUs - writing!.durationUs)).toBeLessThan(1e6);
  },
);

test('Undo names the last action as its card does', () => {
  const session = openAtFault();
  expect(describeLastAction(session)).toBeNull();
  click(session, [{ kill: 's1' }, { disk: { server: 's2', slow: '100' } }]);
  expect(describeLastAction(session)).toBe('degrade s2’s disk (100× slower)');
});

test('overlapping pairs of faults have cards that agree with the terminal', async () => {
  // A loop takes too many events, and a destroyed server has no menu.
  const faults = listMenuFaults().filter(({ label }) => !/Full disk|Destroy/.test(label));
  for (let i = 0; i < PAIRS; i++) {
    const [a, b] = [0, 1].map((n) => faults[drawBelow(makeKey(String(i)), streamOf('pair'), n, faults.length)]!);
    await checkCard(`${a!.label} + ${b!.label}`, playToCard([...a!.lines, 1, ...b!.lines]));
  }
});

test('Why? names the earlier fault, the lost quorum, and the repair', () => {
  const why = whyOf(playToCard([{ kill: 's1' }, 8, { kill: 's2' }, 5, { start: 's1' }])).join('\n');
  expect(why).toMatch(
    /^s1 is killed.*earlier fault.*\ns2 is killed.*too few servers[^]*s1 starts. Enough servers[^]*first answer/,
  );
});

test.for([
  [{ pause: 's3' }, true],
  [{ kill: 's3' }, false],
] as const)(
  "after %j, the card's first row names syncLimit only if the winner waited it out",
  ([line, isAfterSyncLimit]) => {
    expect(cardOf(playToCard([line])).parts[0]).toMatchObject({ until: 'election', isAfterSyncLimit });
  },
);

test('an outage without an election has no rows, but its card tells the time without a quorum', () => {
  const card = cardOf(playToCard([{ partition: [['s1'], ['s2']] }, 4, { heal: 'all' }]));
  expect(card.parts).toEqual([]);
  expect(listRemarks(card)).toContain('No quorum was possible for 4 s.');
});

test('a restart of the leader that takes time has a card with its election', async () => {
  const session = playToCard([{ restart: { server: 's3', initLimit: 30 }, for: '20s' }]);
  expect(cardOf(session).parts[0]?.until).toBe('election');
  await checkCard('timed restart', session);
});

test('a session that ends without a quorum is on the card, before and after the servers expire it', () => {
  const session = playToCard([{ kill: ['s1', 's2'] }, 30]);
  expect(cardOf(session)).toMatchObject({ abandoned: expect.arrayContaining(['alice']), expired: [] });
  expect(cardOf(playToCard([{ calm: 'all' }, 20], session))).toMatchObject({
    abandoned: [],
    expired: expect.arrayContaining(['alice']),
  });
});

test('an ongoing fault has a card that keeps counting until it ends', async () => {
  const session = playToCard([{ network: { loss: '30%' } }, 40]);
  await checkCard('loss', session);
  const { comparison, isRunning, at } = cardOf(session);
  expect([isRunning, at > 45e6, comparison!.during.p50! > 20 * comparison!.before.p50!]).toEqual([true, true, true]);
  playToCard([{ calm: 'all' }, 20], session);
  expect(frameAt(session, NOTHING).live.results).toMatchObject([{ isRunning: false, faultCount: 1 }]);
});

test('a loop is one state, which ends with its fault', () => {
  const session = openAtFault();
  const captionAfter = (line: object): string => {
    click(session, [line]);
    playTo(session, session.time + 500_000);
    return statusCaptions(frameAt(session, NOTHING))[0].text;
  };

  expect(captionAfter({ disk: { server: 's2', full: 'true' } })).toMatch(
    /^s3 leads\. s2 is in a loop: .* its disk is full/,
  );
  expect(activeBranch(session).eventLog.keyEvents.filter(({ at }) => at > FAULT_AT).length).toBeLessThan(20);
  expect(captionAfter({ calm: 'all' })).toMatch(/^s3 leads/);
});

test('a saved test is a plain script, and fails without its fault', async () => {
  const session = playToCard([{ partition: [['leader']] }]);
  const { text } = writeTest(session, cardOf(session).event);
  expect(text).not.toMatch(/clicks|carol/);
  expect((await zablab(['run', '-'], { stdin: text.replace(/isolate: .*/, 'say: Nothing') })).out).toContain('FAILED');
  const reopened = openSession({
    text: writeSharedScenario(session),
    file: 'shared.yaml',
    event: cardOf(session).event,
  });

  expect(headlineText(cardOf(reopened), null)).toMatch(/^s3 was isolated/);
});

test.for([
  [{ kill: 'leader' }, { name: 'tickTime', values: ['2s', '500ms'] }],
  [{ network: { loss: '10%' } }, { name: 'loss', values: ['10%', '2.5%'] }],
] as const)('%j becomes an experiment', ([line, variable]) => {
  const session = playToCard([line]);
  expect(parseExperiment(writeExperiment(session, cardOf(session).event), 'varied.yaml').variables).toEqual([variable]);
});

test("the download of an experiment's run is a single run", () => {
  expect(
    hasSeveralRuns(readScenarioYaml(writeSharedScenario(openAtFault('experiments/failover')), 'shared.yaml')),
  ).toBe(false);
});

test('a script that a fault has thrown off course still becomes a passing test', () => {
  const session = playToCard([{ kill: 'p2' }, 20], openAtFault('services/leader-election'));
  expect(writeTest(session, cardOf(session).event).failure).toBeNull();
});
