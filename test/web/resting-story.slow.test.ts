// What Story rests on after the leader is lost, for any size: the chart's shorter forms, and the result below them.

import { expect, test } from 'vitest';
import { sessionRecordOf } from '../../src/actions/script-memory.ts';
import { findLastingExchange, listEntries } from '../../src/view/live/story-entries.ts';
import { listStoryRows } from '../../src/view/live/story-rows.ts';
import { listEarlierPhases } from '../../src/view/sequence/folded-phases.ts';
import { layOutSequence } from '../../src/view/sequence/layout.ts';
import { listForms } from '../../src/view/sequence/short-forms.ts';
import type { ChartRow, SequenceChart } from '../../src/view/sequence/view-model.ts';
import { impactText, lostSessionsText } from '../../web/text/fault-result.ts';
import { stepText } from '../../web/text/steps.ts';
import { rowText } from '../../web/text/story.ts';
import { reasonsText } from '../../web/text/takeover.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { chartAtCursor } from '../../web/worker/sequence-chart.ts';
import { activeBranch, type Session } from '../../web/worker/session.ts';
import { everyNth } from '../support/sample.ts';
import { playTo } from './live-run.ts';
import { NOTHING, scenarioText } from './moment.ts';

const SHORTEST =
  /^Election votes Quorum Discovery FOLLOWERINFO LEADERINFO ACKEPOCH Quorum Sync (?:(?:DIFF|TRUNC|SNAP) )+NEWLEADER ACK Quorum UPTODATE$/;

const CASES = [1, 2, 3, 4].flatMap((seed) =>
  [3, 5, 7, 9].flatMap((servers) =>
    [0, 2].flatMap((observers) =>
      ['kill', 'isolate'].map((fault) => ({ servers, observers, fault, seed, second: 2 + 0.37 * seed })),
    ),
  ),
);

const logOf = (session: Session) => activeBranch(session).eventLog;
const phasesOf = (rows: readonly ChartRow[]): string[] =>
  rows.flatMap(({ phase }) => (phase === 'after' ? [] : (phase ?? [])));

function openGroup(servers: number, observers: number, seed: number): Session {
  const text = scenarioText('basics/live-group').replace(
    'servers: 3',
    `servers: ${servers}\n  observers: ${observers}`,
  );
  return openSession({ text, file: 'group.yaml', seed: String(seed) });
}

function takeoverOf(session: Session): SequenceChart {
  return chartAtCursor(session, {
    step: logOf(session).live.steps.findLast(({ facts }) => facts.kind === 'established')!.event,
  }).chart!;
}

function leadOf(session: Session): string {
  const past = {
    rows: listStoryRows(frameAt(session, NOTHING).live.progress.rows),
    failedLines: [],
    prints: [],
    reached: 0,
  };
  const entries = listEntries({
    ...past,
    open: findLastingExchange(past),
    results: [],
    causes: [],
    upcoming: [],
    points: [],
    end: null,
  });
  const { lead } = entries.find((entry) => entry.kind === 'open')!;
  return `${rowText(lead!.action!, null)} ${reasonsText(lead!, null, takeoverOf(session).leavers)}`;
}

/** The leader, and the voters whose dots in a row are solid. */
function countPrompt({ lines }: SequenceChart, { arrows }: ChartRow): number {
  return 1 + arrows.filter(({ from, straggler }) => straggler === undefined && lines[from]!.role !== 'observer').length;
}

test.for(everyNth(CASES, 7))(
  '$servers servers and $observers observers after $fault, seed $seed',
  { tags: ['release'] },
  ({ servers, observers, fault, seed, second }) => {
    const session = playTo(
      playTo(openGroup(servers, observers, seed), second, { [fault]: 'leader' }),
      fault === 'kill' ? 8 : 30,
    );

    const chart = takeoverOf(session);
    const forms = listForms(chart);
    const shortest = forms.at(-1)!;
    expect(forms.map(phasesOf)).toEqual(forms.map(() => phasesOf(chart.rows)));

    const names = shortest.map(({ name }) => name.replace(/^\d+ (?=votes)|, OBSERVERINFO$/, ''));
    expect(names.join(' ')).toMatch(SHORTEST);

    const { faults, steps } = logOf(session).live;
    const result = faults.results.at(-1)!;
    expect(shortest[1]!.detail).toMatch(new RegExp(`^${result.elected!.name} wins: .*(?:zxid|ID)$`));

    // The candidates' votes for themselves say whose logs differed.
    const ballots = logOf(session).transcript.flatMap((each) => {
      const vote =
        'packet' in each && each.at > second * 1e6 && each.packet.type === 'NOTIFICATION' ? each.packet : null;
      return vote?.state === 'LOOKING' && 'from' in each && vote.leader === each.from + 1 && vote.leader < servers
        ? vote.zxid
        : [];
    });

    if (new Set(ballots).size === 1) expect(shortest[1]!.detail).toMatch(/same zxid, highest ID$/);

    expect(layOutSequence(chart.lines, 360).width).toBeLessThanOrEqual(180);
    expect(chart.lines).toHaveLength(servers + observers);

    // The leader goes on with the first quorum of promises, so any further voter is a straggler.
    expect(
      countPrompt(
        chart,
        shortest.find(({ name }) => name === 'ACKEPOCH')!,
      ),
    ).toBe((servers + 1) / 2);

    // Every server that could have joined has an arrow, or else the last row names it.
    const release = shortest.at(-1)!;
    const unseen = chart.lines.filter(({ role }, i) => role !== 'leader' && !release.arrows.some(({ to }) => to === i));
    const absent = unseen.map(({ name }) => name).filter((name) => name !== `s${servers}`);
    expect(release.absent.match(/s\d+|^\d+/g) ?? []).toEqual(absent.length > 3 ? [String(absent.length)] : absent);

    // After a kill, every follower notices at once.
    const followers = { 3: 's1 and s2' }[servers] ?? `${servers - 1} followers`;
    expect(leadOf(session)).toMatch(
      fault === 'kill' ? `You killed s${servers}. ${followers} lose` : `You isolated s${servers}.`,
    );

    const losers = sessionRecordOf(session.cursor.ensemble.world).expiries.map(({ client }) => client);
    const expected = session.cursor.ensemble.clients
      .filter(({ node }) => losers.includes(node))
      .map(({ name }) => name);
    expect(
      lostSessionsText(result)
        .match(/alice|bob/g)
        ?.toSorted() ?? [],
    ).toEqual(expected);

    const reasons = steps
      .filter(({ event }) => event === result.sessionLoss)
      .map(({ facts }) => stepText(facts, false, null));
    expect(reasons).toEqual(expected.length === 0 ? [] : [expect.stringMatching(/gives up|expire/)]);
  },
);

test('the wait for syncLimit is the last thing that a chart drops', () => {
  const forms = listForms(takeoverOf(playTo(playTo(openGroup(5, 0, 1), 3, { isolate: 'leader' }), 15)));
  expect(forms.at(-2)!.slice(1)).toEqual(forms.at(-1));
  expect(forms.at(-2)![0]!.detail).toMatch('syncLimit');
});

test('a killed client’s result leads to the leader’s decision', () => {
  const { live } = logOf(playTo(playTo(openGroup(3, 0, 1), 3, { kill: 'bob' }), 20));
  expect(live.steps.find(({ event }) => event === live.faults.results.at(-1)!.sessionLoss)?.facts).toMatchObject({
    kind: 'expiry',
  });
});

test('a client that gives up is told with its timeout, and with the attempt that timed out', () => {
  const { live } = logOf(playTo(playTo(openGroup(3, 0, 1), 3, { isolate: 'leader' }), 20));
  const { facts } = live.steps.find(({ event }) => event === live.faults.results.at(-1)!.sessionLoss)!;

  expect(stepText(facts, false, null)).toMatch(/its 10 s timeout, or 13\.3 s\. Its attempt to connect to s3 timed out/);
});

test('a takeover names its fault and its missing observer, although observers noticed first', () => {
  const session = playTo(playTo(openGroup(3, 2, 3), 3, { kill: 'leader' }), 8);
  expect(leadOf(session)).toMatch('You killed s3.');
  expect(listForms(takeoverOf(session)).at(-1)!.at(-1)!.absent).toBe('s5 joins later');

  const early = playTo(playTo(openGroup(3, 2, 3), 3, { kill: 'leader' }), 3.32);
  expect(takeoverOf(early).rows.map(({ absent }) => absent)).toContain('s5 hasn’t joined');
});

test('an outage that a slow client prolongs says so', () => {
  const session = playTo(playTo(openGroup(3, 0, 1), 2, { kill: 'bob' }), 20, { kill: 'leader' });
  playTo(playTo(session, 20.1, { pause: 'alice' }), 24, { resume: 'alice' });

  const { live, processes } = logOf(playTo(session, 32));
  const result = live.faults.results.at(-1)!;
  const [, seconds] = /That includes ([\d.]+) s until a client reconnected\.$/.exec(impactText(result).join(''))!;
  const takeover = processes.servers.findLast(({ role }) => role === 'leader')!;
  expect(Number(seconds)).toBeCloseTo((result.downtime!.to - takeover.at) / 1e6, 0);
});

test('a winner with the newest log isn’t said to win by its ID', () => {
  const session = playTo(openSession({ text: scenarioText('basics/best-log-wins'), file: 'best.yaml' }), 30);
  expect(
    listForms(takeoverOf(session))
      .at(-1)!
      .find(({ fold }) => fold === 'summary')!.detail,
  ).toMatch(/wins: newest zxid$/);
});

test.for([2.416, 2.536])('a stale answer for the old leader isn’t a rival, after a kill at %f s', (second) => {
  const session = playTo(playTo(openGroup(9, 2, 1), second, { kill: 'leader' }), 3.6);
  const chart = takeoverOf(session);
  const { detail, arrows } = listForms(chart).at(-1)![1]!;
  expect(detail).toBe('s8 wins: same zxid, highest ID');
  expect(arrows.map(({ from }) => chart.lines[from]!.role)).not.toContain('observer');
});

test('the shortest form keeps the failed attempts, and only they may fold', () => {
  const session = playTo(playTo(playTo(openGroup(5, 0, 1), 3, { kill: 'leader' }), 3.1, { kill: 's4' }), 9);
  const shortest = listForms(takeoverOf(session)).at(-1)!;
  const again = shortest.findLastIndex(({ phase }) => phase === 'again');
  const outcomes = shortest.flatMap(({ fold, detail }) => (fold === 'summary' ? detail.split(':')[0] : []));
  expect(outcomes).toEqual([expect.stringMatching(/^s\d settles on s4$/), 's2 settles on s4', 's3 wins']);
  expect(Math.max(...listEarlierPhases(shortest).map(({ to }) => to))).toBe(again);
});

test('a chart has only its whole form while the cursor is in it, or if the reader has unfolded a row', () => {
  const session = playTo(playTo(openGroup(7, 0, 1), 3, { kill: 'leader' }), 3.1);
  expect(chartAtCursor(session, {}).chart!.merged).toBeNull();

  const { event, rows } = takeoverOf(playTo(session, 5));
  const unfolded = [rows.find(({ fold }) => fold === 'folded')!.key];
  expect(chartAtCursor(session, { begun: event, unfolded }).chart!.merged).toBeNull();
});

test('a result has the length of an outage from the event that ends it', () => {
  const session = openGroup(3, 0, 1);
  playTo(session, 3, { kill: 'leader' });
  playTo(session, 9, { start: 's3' });
  playTo(session, 15, { isolate: 'leader' });

  const { requests, faults } = logOf(playTo(session, 35)).live;
  const end = requests.stalls.findLast(({ from, to }) => to - from > 10e6)!.event;
  expect(faults.results.findLast(({ event }) => event < end)!.impact.kind).toBe('still-stopped');
  expect(faults.results.findLast(({ event }) => event <= end)!.downtime).not.toBeNull();
});
