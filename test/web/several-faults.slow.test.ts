// What the panes say while several faults are active.

import { expect, test } from 'vitest';
import type { Frame } from '../../src/view/frame.ts';
import { countSide } from '../../src/view/stage/quorum.ts';
import { overlayTrees } from '../../src/view/znodes/overlay.ts';
import { collectZnodeFacts } from '../../src/view/znodes/znode-facts.ts';
import { tallyVotes } from '../../web/panes/ensemble/lookups.ts';
import { keepSequenceNumber } from '../../web/panes/ensemble/scene/znode-text.ts';
import { placeFaultLabels } from '../../web/panes/timeline/fault-labels.ts';
import { layOutStrip, textWidth } from '../../web/panes/timeline/lane-layout.ts';
import { conditionText, statusCaptions } from '../../web/text/captions.ts';
import { partitionSideCaption } from '../../web/text/ensemble.ts';
import { impactText } from '../../web/text/fault-result.ts';
import { faultsText, foldedFaultsText } from '../../web/text/injected-faults.ts';
import { progressText } from '../../web/text/logs.ts';
import { isToldByVotes, rowText } from '../../web/text/story.ts';
import { uncommittedText, znodeCaption } from '../../web/text/znodes.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { findLatestStep } from '../../web/worker/live/steps.ts';
import { openSession, performClick } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { chartAtCursor } from '../../web/worker/sequence-chart.ts';
import { activeBranch, cursorEvent, extendBranch, type Session } from '../../web/worker/session.ts';
import { repeats } from '../support/sample.ts';
import { describePlan, planFaults, playPlan } from './generated-faults.ts';
import { openLive, playTo } from './live-run.ts';
import { openGroup, playMenuSequence, takeLocks, wait } from './menu-sequences.ts';
import { ALL, eventOf, NOTHING, scenarioText, stepUntil, treeOf } from './moment.ts';
import { listClaims, storyEntries } from './story-claims.ts';
import { resultCauses } from './why.ts';

const captionOf = (frame: Frame): string => statusCaptions(frame)[0].text;

const impactsOf = (session: Session): string[] =>
  frameAt(session, NOTHING).live.results.map((result) => impactText(result).join(''));

function znodeCaptions(session: Session): string[] {
  return treeOf(session, -1).rows.map((row) => `${row.key}: ${znodeCaption(row, (node) => `s${node + 1}`)}`);
}

test("the strip has the bar's faults, and no mark's label lies on a bar", () => {
  const failures = new Set<string>();
  for (const plan of [1, 12, 23, 34, 45, 56, 67, 78].map(planFaults)) {
    for (const session of playPlan(plan, 600)) {
      const { stage, timeline, cursor } = frameAt(session, { ...NOTHING, timeline: { view: null, cells: 200 } });
      const layout = layOutStrip(timeline!, { width: 900 });
      const bars = layout.viewModel.network;
      const drawn = bars.findLast(({ from, to }) => from <= cursor.time && cursor.time <= to)?.faults ?? [];
      const active = stage.faults.filter(({ kind }) => kind !== 'held');
      if (active.length > 0 && drawn.length !== active.length) {
        failures.add(`${describePlan(plan)}: ${drawn.length} of ${active.length} faults`);
      }

      for (const { at, text } of placeFaultLabels(layout, () => 's1').ofMarks.filter((label) => label !== null)) {
        const isOnBar = bars.some(({ from, to }) => at < layout.x(to) && at + textWidth(text) > layout.x(from));
        if (isOnBar) failures.add(`${describePlan(plan)}: "${text}" is on a bar`);
      }
    }
  }
  expect([...failures]).toEqual([]);
});

test.for([3, 5])(
  "among %i servers, those that still follow a leader that has stepped down don't vote for it",
  { tags: ['release'] },
  (size) => {
    const session = openGroup(size);
    performClick(session, `{ disk: { server: s${size}, full: true } }`, session.time);

    const { stage, live, cursor } = stepUntil(session, (frame) => frame.stage.election.ballots.length > 0);
    expect(stage.servers.filter(({ serving }) => serving).length).toBeGreaterThan(size / 2);
    expect(tallyVotes(stage)).toEqual([{ candidate: `s${size}`, votes: 1 }]);
    expect(conditionText(live.condition, cursor.time)).not.toContain('enough votes');

    const next = stepUntil(session, (frame) => captionOf(frame).includes('enough votes'));
    expect(captionOf(next)).not.toContain(`s${size}`);
  },
);

test.for([
  [3, [{ kill: 's3' }], 3, /^s3 is down\./],
  [3, [{ kill: 's3' }], 3.001, /^The servers are waiting for a leader with a quorum/],
  [3, [{ stop: 's3' }], 3, /^s3 is shutting down\./],
  [3, [{ pause: 's3' }], 3, /^s3 is paused\./],
  [3, [{ isolate: 's3' }], 3, /^s3 has lost its quorum\./],
  [3, [{ kill: 'bob' }], 9, /^s3 leads\. bob’s session will expire/],
  [3, [{ remove: 's1' }], 25, /^s3 leads, but s1 is gone for good\. One more failure/],
  [5, [{ isolate: 's1' }, { isolate: 's2' }], 6, /^Writes are stuck\. s5 leads\. s1 and s2 will/],
] as const)('among %i servers, the caption after %j says who leads', ([size, lines, second, expected]) => {
  const session = openGroup(size);
  for (const line of lines) playTo(session, 3, line);

  expect(captionOf(frameAt(playTo(session, second), NOTHING))).toMatch(expected);
});

test('a server that’s joining isn’t in sync yet', () => {
  const session = playTo(playTo(openGroup(3), 3, { kill: 's1' }), 4, { start: 's1' });
  const joining = stepUntil(session, ({ stage }) => stage.servers[0]!.role === 'following');
  expect(captionOf(joining)).toMatch(/^s3 leads, but s1 is not in sync yet/);
});

test('a write that waited for its client to reconnect doesn’t count toward the latency', () => {
  const session = playTo(openGroup(5, 13), 3.184, { kill: 's5' });
  const latencies = [4, 5, 6, 7, 8].flatMap((second) => {
    const { latencyUs, latencyExtremes } = frameAt(playTo(session, second + 0.2), NOTHING).live;
    return latencyExtremes?.[1].latencyUs ?? latencyUs ?? [];
  });

  expect(latencies.length).toBeGreaterThan(1);
  expect(Math.max(...latencies)).toBeLessThan(20_000);
});

test('a leader’s fast clock gives no countdown to a client that keeps writing', () => {
  const session = playTo(openGroup(5), 3, { clock: { server: 's5', speed: '1000%' } });
  const secondsLeft = [12, 12.4, 12.8].map((second) => {
    playTo(session, second);
    const overlay = overlayTrees(session.cursor.ensemble, activeBranch(session).eventLog, -1);
    return collectZnodeFacts(overlay, '/online/alice').versions[0]!.state!.expiresIn;
  });

  expect(secondsLeft).toEqual([null, null, null]);
});

test('a session whose end is committed owns nothing, although the trees still have its znode', () => {
  const session = playTo(openGroup(3), 3, { isolate: 'alice' });
  const { commits, live } = activeBranch(session).eventLog;
  const hasEnded = (): boolean => commits.txns.some(({ txn }) => txn.body.type === 'closeSession');
  while (!hasEnded()) extendBranch(session, 30e6, 1);

  session.time = session.cursor.ensemble.world.now;
  performClick(session, '{"kill":"alice"}', session.time);
  const owned = live.steps.flatMap(({ facts }) => (facts.kind === 'fault' ? [facts.owned] : []));
  expect(owned).toEqual([['/online/alice'], []]);
});

test('a long command that fails among background writes has its own chart', () => {
  const session = playTo(openGroup(3), 3, { hold: { type: 'ACK', from: 'followers' } });
  playTo(playTo(session, 3, { alice: `create /long ${'x'.repeat(60)}` }), 11);
  const { steps } = activeBranch(session).eventLog.live;
  const last = steps.findLast(({ facts }) => 'command' in facts && facts.command.startsWith('create /long'))!;

  expect(chartAtCursor(session, { step: last.event }).chart!.rows[0]!.name).toBe('create');
});

test('a leader that resumes steps down when its countdown says', () => {
  const session = playTo(playTo(openGroup(3), 3, { pause: 's3' }), 14.4, { resume: 's3' });
  const { endsAt } = frameAt(session, NOTHING).live.countdowns.find(({ kind }) => kind === 'leader')!;
  const isLeadingAt = (us: number): boolean =>
    frameAt(playTo(session, us / 1e6), NOTHING).stage.servers.at(-1)!.role === 'leading';

  expect([isLeadingAt(endsAt - 20_000), isLeadingAt(endsAt + 20_000)]).toEqual([true, false]);
});

test('a side that lacks only the next configuration’s quorum counts that one', () => {
  const countOf = (together: number, voters: number) => ({ of: 'servers', together, voters, needed: 3 }) as const;
  const captionWith = (next: number): string =>
    partitionSideCaption(countSide({ quorum: countOf(3, 5), nextQuorum: countOf(next, 4) })).join(' ');

  expect([captionWith(3), captionWith(2)]).toEqual(['Quorum 3 of 5', 'No quorum 2 of 4 in the new configuration']);
});

test('a waiting write has only the acks that have arrived by the cursor', () => {
  const session = playTo(playTo(openGroup(5), 3, { hold: { type: 'ACK', from: 's1, s2, s3' } }), 6);
  const zxid = frameAt(session, ALL).logs!.columns.find(({ fate }) => fate === 'waiting')!.from;
  const { summary, rows } = chartAtCursor(session, { zxid }).chart!;
  expect(summary).toBe('It has acks from 2 of 5 voters.');

  moveTo(session, { event: rows.find(({ name }) => name === 'PROPOSAL')!.event });
  expect(chartAtCursor(session, { zxid }).chart!.summary).toBe('It has acks from 0 of 5 voters.');
});

test('a leader that has applied a write before logging it counts as having applied it', () => {
  const text = scenarioText('basics/live-group').replace('servers: 3', 'servers: 5');
  const session = playTo(openSession({ text, file: 'group.yaml', seed: '99' }), 0.370829, { pause: 's5' });
  const { columns, rows } = frameAt(playTo(session, 1), ALL).logs!;
  const cells = rows.map((row) => row.cells.at(-1)!);

  expect([cells.at(-1)!.storage, progressText(columns.at(-1)!, cells, 3)]).toEqual(['absent', 'applied on all']);
});

test('the caption gives each absent server its own reason, and the folded card counts the faults', () => {
  const session = playTo(openLive(9), 3, { link: { from: 's9', to: 's2', latency: '2s' } });
  playTo(playTo(session, 3, { kill: 's4' }), 9);
  expect(conditionText(frameAt(session, NOTHING).live.condition, session.time)).toBe(
    's9 leads, but s4 is down, and s2 is behind.',
  );
  expect(frameAt(playTo(session, 19), NOTHING).live.results.map(foldedFaultsText)).toEqual(['2 faults.']);
});

test("Inspect shows a step's own event at its rest, but the cursor's on the way there", () => {
  const session = playTo(openLive(5), 3, { kill: 'leader' });
  const passed: number[] = [];
  for (let i = 0; i < 6; i++) {
    moveTo(session, { nextStep: 1 });
    const step = findLatestStep(activeBranch(session).eventLog, cursorEvent(session))!;
    expect(eventOf(session).event.event).toBe(step.event);
    if (cursorEvent(session) > step.event) passed.push(cursorEvent(session) - 1);
  }

  expect(passed).not.toEqual([]);
  for (const event of passed) {
    moveTo(session, { event });
    expect(eventOf(session).event.event).toBe(event);
  }
});

test('a sequential name keeps its number', () => {
  expect(keepSequenceNumber('/queue/alice-696-0000000001', 112, 12)).toMatch(/^\/queue.*…0+1$/);
});

test(
  'after any three faults and repairs from the menus, Story and Znodes say only what’s true',
  { tags: ['release'] },
  () => {
    const failures = new Set<string>();
    const topics = new Set<string>();
    for (let seed = 1; seed <= repeats(100, 13); seed++) {
      for (const rest of playMenuSequence(seed)) {
        for (const { topic, says, isTrue } of listClaims(rest)) {
          topics.add(topic);
          if (!isTrue) failures.add(`seed ${seed} (${rest.clicks.map(({ label }) => label).join(', ')}): ${says}`);
        }
      }
    }

    expect([...failures]).toEqual([]);
    expect([...topics].sort()).toEqual(['chart', 'click', 'copy', 'latency', 'loop', 'result', 'winner']);
  },
);

test('a minority’s values and deletions are uncommitted, and “never” only once a later epoch has begun', () => {
  const split = playTo(playTo(openGroup(5), 3, { partition: [['s2', 's5', 'bob']] }), 20);
  expect(znodeCaptions(split)).toContain('/bob: “9” never committed on s2 and s5');
  expect(znodeCaptions(split)).toContain('/online/alice: deletion never committed on s2 and s5');

  // No side can elect another leader.
  const stuck = playTo(playTo(openGroup(3), 3, { partition: [['s3', 'bob'], ['s1'], ['s2']] }), 20);
  expect(znodeCaptions(stuck)).toContain('/online/alice: deletion uncommitted on s3');
  expect(znodeCaptions(stuck).join()).not.toMatch('never');

  const { versions } = treeOf(split, -1).rows.find(({ key }) => key === '/bob')!.facts;
  expect(uncommittedText(versions[1]!.uncommitted!)).toMatch('No client can see this change.');
});

test('a winner with a lower ID keeps its reason', () => {
  const session = playTo(playTo(playTo(openGroup(3), 3, { kill: 's3' }), 8, { kill: 's1' }), 11, { start: 's3' });
  const { row } = storyEntries(playTo(session, 13)).find((entry) => entry.kind === 'open')!;
  expect([rowText(row!, null), isToldByVotes(row!)]).toEqual([expect.stringMatching('later epoch than s3'), false]);
});

test('a wait for a lock isn’t a write’s latency', () => {
  const session = openGroup(3);
  takeLocks(session);
  playTo(session, 6.5, { kill: 'bob' });

  const { latencyUs, latencyExtremes, clients } = frameAt(playTo(session, 18), NOTHING).live;
  expect(Math.max(latencyUs!, clients[0]!.latencyUs!)).toBeLessThan(20_000);
  expect(latencyExtremes).toBeNull();
});

test.for([
  [{ disk: { server: 's3', lying: 'true' } }, 'matters only if s3 loses power'],
  [{ disk: { server: 's3', lateNames: 'true' } }, 'matters only if s3 loses power'],
  [{ disk: { server: 's1', slow: '100' } }, 'only if a quorum needs s1’s disk'],
  [{ dns: { server: 's2', resolves: 'false' } }, 'only for new connections to s2'],
  [{ clock: { server: 's1', speed: '10%' } }, 'when s1 has to send a heartbeat or notice a failure in time'],
] as const)('a quiet fault says when it would matter: %j', ([line, clause]) => {
  const session = playTo(playTo(openGroup(3), 3, line), 7);
  expect(impactsOf(session)).toEqual([expect.stringContaining(clause)]);
  expect(impactsOf(playTo(playTo(session, 7, { calm: 'all' }), 11))).toEqual(['Writes weren’t interrupted.']);
});

test('a harmless pause’s result doesn’t pass for the answer to the next fault', () => {
  const session = playTo(playTo(openGroup(5), 3, { pause: 's4' }), 7);
  expect(impactsOf(session)).toEqual(['Writes weren’t interrupted.']);
  expect(impactsOf(playTo(playTo(session, 7, { pause: 's5' }), 10))).toEqual([
    'Writes weren’t interrupted at the time.',
  ]);
});

test('votes don’t fold while the election is undecided', () => {
  const { rows } = chartAtCursor(playTo(playTo(openGroup(3), 3, { kill: 's3' }), 3.003), {}).chart!;
  expect(rows.map(({ name }) => name)).toEqual(['Election', 'vote s1', 'vote s3', 'vote s2', 'vote s2']);
});

test('a split counts its servers apart from its clients', () => {
  const session = playTo(openGroup(9), 3, { partition: [['s2', 's7', 's8', 's9', 'bob']] });
  const fault = activeBranch(wait(session, 1000)).eventLog.live.faults.actions.at(-1)!;
  expect(faultsText({ faults: [fault], faultCount: 1 })).toBe('You isolated 4 servers and bob.');
});

test.for([
  [{ hold: { from: 's2', to: 's3' } }, /^$/],
  [{ cut: 's2 > s3' }, /syncLimit/],
  [{ cut: 's3 > s2' }, /syncLimit/],
] as const)('Why? adds only a timeout to a follower’s departure, after %j', ([fault, reason]) => {
  const session = playTo(playTo(openGroup(3), 3, fault), 17);
  const causes = resultCauses(session, frameAt(session, NOTHING).live.results.at(-1)!.event);
  const entries = storyEntries(session, causes);
  expect(entries.filter((entry) => entry.kind === 'cause' && entry.cause.subject === 's2')).toEqual([]);

  const reasons = entries.flatMap((entry) =>
    entry.kind === 'row' && !entry.row.isSetup && entry.row.quoted.facts.kind === 'trigger' ? entry.reason : [],
  );
  expect(reasons).toEqual([expect.stringMatching(reason)]);
});

test('a full disk’s takeover has one quorum of votes, and one row for the loop', () => {
  const session = openSession({ text: scenarioText('basics/live-group'), file: 'group.yaml' });
  playTo(playTo(session, 0.4, { disk: { server: 's3', full: 'true' } }), 1.7);
  const { steps } = activeBranch(session).eventLog.live;

  const { rows } = chartAtCursor(session, {
    step: steps.findLast(({ facts }) => facts.kind === 'winner')!.event,
  }).chart!;
  const told = rows.filter(({ kind }) => ['phase', 'quorum', 'fact'].includes(kind)).map(({ name }) => name);
  expect(told.join(', ')).toBe('Election, Quorum, Discovery, s3 keeps retrying, Quorum, Sync, Quorum');
});
