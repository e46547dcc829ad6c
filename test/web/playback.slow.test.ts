// Plays runs as the page does, with its pacer and a simulated screen, and checks what a reader gets to see.

import { expect, test } from 'vitest';
import { resizeEnsemble } from '../../src/scenario/resize.ts';
import { addClientLines, trafficLines } from '../../web/panes/ensemble/traffic.ts';
import { currentCaption } from '../../web/run/playback/caption.ts';
import {
  CAPTION_MIN_MS,
  isSlowReplay,
  makePacer,
  nextClockMove,
  offerCaption,
  passUserAction,
} from '../../web/run/playback/pacer.ts';
import { INITIAL_STATE, type State } from '../../web/store/state.ts';
import { statusCaptions } from '../../web/text/captions.ts';
import { headlineText, listRemarks, lossesText, partLabel } from '../../web/text/fault-result.ts';
import { clicksOf } from '../../web/worker/branches.ts';
import { frameAt, runInfo } from '../../web/worker/frame.ts';
import { openSession, performClick } from '../../web/worker/perform-action.ts';
import { moveTo, planCourse } from '../../web/worker/seek.ts';
import { activeBranch, type Session } from '../../web/worker/session.ts';
import { repeats } from '../support/sample.ts';
import { NOTHING, scenarioText } from './moment.ts';
import { resultCauses } from './why.ts';

const TICK_MS = 100;
const LIVE = scenarioText('basics/live-ensemble');

const open = (text = LIVE, seed = '1'): Session => openSession({ text, file: 'live.yaml', seed });
const act = (session: Session, line: object): void => void performClick(session, JSON.stringify(line), session.time);
const wait = (session: Session, seconds: number): void => {
  for (const until = session.time + seconds * 1e6; session.time < until;) moveTo(session, { time: until });
};
const stateOf = (session: Session, slowUntil = 0): State => ({
  ...INITIAL_STATE,
  ...frameAt(session, NOTHING),
  run: runInfo(session),
  slowUntil,
});
const hasResult = ({ live }: State): boolean => live.results.length > 0 && live.isResultCurrent;

/** Plays until `isDone`, and returns how long that took and each caption with its time on screen. */
function watch(session: Session, isDone: (state: State) => boolean, slowUntil = 0) {
  const pacer = makePacer();
  if (slowUntil === 0) passUserAction(pacer, stateOf(session));
  const captions: { key: string; text: string; ms: number }[] = [];
  const factors = new Set<number>();
  for (
    let state = stateOf(session, slowUntil);
    !isDone(state) && pacer.now < 120_000;
    state = stateOf(session, slowUntil)
  ) {
    const move = nextClockMove(pacer, state, false);
    const steps = isSlowReplay(state) ? 'all' : 'shown';
    if (move.kind === 'plan') {
      move.take(planCourse(session, move.target));
      continue;
    }

    if (move.kind === 'run') moveTo(session, { time: session.time + move.factor * TICK_MS * 1000, steps });
    else if (move.kind !== 'hold') moveTo(session, move.kind === 'glide' ? { time: move.time } : { rest: move.end });
    const { key, text } = pacer.caption ?? { key: 'none', text: currentCaption(state) };
    if (captions.at(-1)?.key !== key) captions.push({ key, text, ms: 0 });
    captions.at(-1)!.ms += TICK_MS;
    factors.add(move.pace.factor);
    pacer.now += TICK_MS;
  }

  return { seconds: pacer.now / 1000, captions, texts: captions.map(({ text }) => text), factors };
}

function cardOf(session: Session): string {
  return headlineText(stateOf(session).live.results.at(-1)!, null);
}

test('isolating the leader tells the whole sequence, and ends with a card', () => {
  const session = open();
  wait(session, 10);
  act(session, { partition: [['leader']] });
  const { texts } = watch(session, hasResult);
  expect(texts.join('\n').replaceAll(/[\d.]+ m?s\b/g, 'T')).toMatchInlineSnapshot(`
    "You isolated s3.
    Writes are stuck. s1 and s2 will give up on s3 in T unless they hear from it.
    s1 gives up on s3 and starts an election.
    s1 switches its vote to s2. Their logs match, so the higher ID wins.
    s2 wins the election with a quorum of votes.
    s2 proposes epoch 2. Servers that accept it will refuse any older leader.
    s1 is missing nothing, so s2 sends an empty DIFF.
    s2 brings s1 in sync and now leads epoch 2.
    s2 leads, and alice and bob have yet to reconnect.
    s2 is the new leader, and writes are flowing. One more failure would stop them."
  `);

  expect(cardOf(session)).toMatch(
    /^You isolated s3\. No write was possible for 1\d(\.\d)? s\. s2 took over\. No confirmed write was lost\.$/,
  );

  const result = stateOf(session).live.results[0]!;
  expect(result.parts.map(partLabel)).toEqual([
    'Until s2 began the election it won, after syncLimit',
    'Until s2 led',
    'Until alice was back',
  ]);

  expect(lossesText(result)).toMatch(/^\d+ writes failed, and \d+ got no answer.*\. bob lost its session\.$/);
  expect(resultCauses(session, result.event).map(({ subject, text }) => `${subject} ${text}`.trim()))
    .toMatchInlineSnapshot(`
    [
      "s3 is isolated from the rest",
      "s2 stops following because it timed out waiting for the leader (syncLimit is 10 s)",
      "s2 wins the election (round 2)",
      "s2 is now the leader of epoch 2",
      "alice set /alice 22 → ok (version 12)",
    ]
  `);
});

function isolateAndHeal(afterSeconds: number): Session {
  const session = open();
  wait(session, 3);
  act(session, { partition: [['leader']] });
  wait(session, afterSeconds);
  act(session, { heal: 'all' });
  return session;
}

test('after a late heal, the caption and the card name the wait for TCP, and Auto hurries through it', () => {
  const session = isolateAndHeal(39);
  const { endsAt } = stateOf(session).live.backoff!;
  const { seconds, texts, captions } = watch(session, ({ live }) => live.backoff === null);
  expect(texts).toEqual([
    'You healed the network.',
    expect.stringMatching(/^s3 is waiting for TCP.* It resends within 1\d s\.$/),
  ]);

  expect(captions[1]!.ms).toBeGreaterThan(CAPTION_MIN_MS);
  expect(endsAt).toBeGreaterThan(62e6);
  expect(seconds).toBeLessThan(5);
  const card = activeBranch(session).eventLog.live.faults.results.findLast(({ at }) => at < endsAt - 1e6)!;
  expect(listRemarks(card)).toContain('s3 was still outside the quorum, because it was waiting for TCP to resend.');

  wait(session, 0.1);
  const rejoin = activeBranch(session).eventLog.live.steps.find(({ facts, at }) => facts.kind === 'sync' && at > 42e6)!;
  expect(Math.abs(rejoin.at - endsAt)).toBeLessThan(100_000);
  expect(watch(session, ({ cursor }) => cursor.time > endsAt + 1e6).factors).not.toContain(6);
});

test("after an early heal, the followers' whole wait is one part of the card", () => {
  const session = isolateAndHeal(8);
  const { texts, factors } = watch(session, ({ live }) => live.backoff === null);
  expect(texts[1]).toMatch(/^TCP backed off during the cut, and resends within .* s1 and s2 will give up on s3/);
  expect(Math.max(...factors)).toBe(1);

  wait(session, 10);
  const result = stateOf(session).live.results[0]!;
  expect(partLabel(result.parts[0]!)).toMatch(/began the election it won, after syncLimit$/);
  expect(result.parts[0]!.durationUs).toBeGreaterThan(9.5e6);
  expect(cardOf(session)).not.toContain('TCP retransmitted');
});

/** Kills the leader, and moves to where "Skip to the result" finds its successor. */
function killUntilEstablished(session: Session): void {
  act(session, { kill: 'leader' });
  while (stateOf(session).live.step?.facts.kind !== 'established') moveTo(session, { nextStep: 1 });
}

test('skipping ends at the result, but never passes a later fault', () => {
  const session = open();
  wait(session, 3);
  killUntilEstablished(session);
  const established = stateOf(session).cursor.event;
  moveTo(session, { nextResult: true });
  const { live, cursor } = stateOf(session);
  expect(live.results).toMatchObject([{ event: cursor.event, elected: { name: 's2' } }]);

  moveTo(session, { jumpTo: 4e6 });
  act(session, { kill: 's1' });
  const killed = stateOf(session).cursor.event;
  moveTo(session, { event: established });
  moveTo(session, { nextResult: true });
  expect(stateOf(session).cursor.event).toBe(killed - 1);
});

test("a client that has closed its session isn't said to be reconnecting", () => {
  const session = open();
  wait(session, 3.3);
  act(session, { alice: 'close' });
  wait(session, 0.2);
  expect(statusCaptions(stateOf(session))[0].text).toBe('s3 leads, and alice closed its session.');
});

test("on a flaky network, the card's first client reconnects when Story says so", () => {
  const session = open();
  wait(session, 2);
  act(session, { network: { loss: '10%', latency: '1ms..50ms' } });
  wait(session, 2);
  act(session, { kill: 'leader' });
  wait(session, 8);

  const { downtime, parts } = stateOf(session).live.results.at(-1)!;
  const back = activeBranch(session).eventLog.live.steps.find(
    ({ sequence, index }) => sequence.topic === 'connection' && index === 2,
  )!;
  expect(parts.slice(-2).map(({ until }) => until)).toEqual(['leader', 'client']);
  expect(parts.reduce((at, { durationUs }) => at + durationUs, downtime!.from)).toBe(back.at);
});

test("a deposed leader's write isn't shown as pending", () => {
  const session = open(LIVE.replace('servers: 3', 'servers: 5'));
  wait(session, 3);
  act(session, { partition: [['s2', 's5', 'bob']] });
  wait(session, 11);
  expect(stateOf(session).stage.subject!.servers.map(({ write }) => write)).toEqual([null, null, null, null, null]);
});

test('a client leaves the caption as soon as it has reconnected', () => {
  const session = open();
  wait(session, 10);
  act(session, { partition: [['leader']] });
  const pacer = makePacer();
  const texts = new Set<string>();
  for (let i = 0; i < 200; i++, pacer.now += TICK_MS) {
    wait(session, TICK_MS / 1000);
    offerCaption(pacer, stateOf(session), null);
    texts.add(pacer.caption!.text);
  }

  expect([...texts].filter((text) => text.includes('reconnect'))).toEqual([
    's2 leads, and alice and bob have yet to reconnect.',
    's2 leads, and bob has yet to reconnect.',
  ]);
});

test('the card and the timeline give the same length of the outage', () => {
  const session = open();
  for (const line of [{ partition: [['leader']] }, { heal: 'all' }]) {
    wait(session, 2.7);
    act(session, line);
    wait(session, 20);
  }

  const { live, timeline } = frameAt(session, { ...NOTHING, timeline: { view: 'whole', cells: 300 } });
  expect(live.results).toMatchObject(timeline!.stalls.map(({ from, to }) => ({ downtime: { from, to } })));
  expect(live.results).toHaveLength(1);
});

test('whenever the leader is isolated, the card comes within 36 s and every caption can be read', () => {
  const runs = Array.from({ length: repeats(4, 1) }, (_, i) => {
    const session = open(LIVE, String(1 + (i % 3)));
    wait(session, 1 + 0.93 * i);
    act(session, { partition: [['leader']] });
    return watch(session, hasResult);
  });
  expect(Math.max(...runs.map(({ seconds }) => seconds))).toBeLessThan(36);
  expect(runs.flatMap(({ captions }) => captions.slice(0, -1)).filter(({ ms }) => ms < CAPTION_MIN_MS)).toEqual([]);
});

test("the user's own write plays in four steps among the traffic, and a read in two", () => {
  const session = open();
  wait(session, 1.2);
  const steps = (line: object): string[] => {
    act(session, line);
    const until = session.time + 200_000;
    return watch(session, ({ cursor }) => cursor.time > until).texts;
  };
  expect([...steps({ bob: 'set /bob hello' }), ...steps({ bob: 'get /alice' })]).toMatchInlineSnapshot(`
    [
      "bob sends “set /bob hello” to s2.",
      "The leader, s3, proposes bob’s write as transaction 1.8.",
      "s2 and s3 fsynced and acked 1.8. That’s a quorum, so s3 commits it.",
      "s2 has applied 1.8, so it confirms bob’s “set /bob hello”: ok (version 2).",
      "bob sends “get /alice” to s2.",
      "s2 answers bob’s “get /alice” from its own copy: "2" (version 2).",
    ]
  `);
});

test('a second election gets one step, and a slow replay shows all six', () => {
  const session = open();
  const stepsIn = ({ captions }: ReturnType<typeof watch>): number =>
    captions.filter(({ key }) => key.startsWith('step')).length;
  act(session, { kill: 'leader' });
  expect(stepsIn(watch(session, hasResult))).toBe(6);
  act(session, { start: 's3' });
  wait(session, 3);
  act(session, { kill: 'leader' });
  expect(stepsIn(watch(session, hasResult))).toBe(1);
  const { event, faults } = stateOf(session).live.results.at(-1)!;
  moveTo(session, { event: faults[0].event });
  expect(stepsIn(watch(session, ({ cursor }) => cursor.event >= event, event))).toBe(1 + 6);
});

test.for([
  [
    [{ kill: 's1' }],
    /^You killed s1\. alice was interrupted, but other writes continued\. No confirmed write was lost\.$/,
  ],
  [[{ 'cut-off': 'bob' }], /^You isolated bob\. bob was interrupted, but other writes continued\./],
  [
    [{ link: { from: 's1', to: 's2', loss: '50%' } }],
    /^You changed the link from s1 to s2 \(50% loss\)\. Writes weren’t interrupted\. No confirmed write was lost\.$/,
  ],
  [[{ network: { latency: '50ms' } }], /Writes took up to \d+ ms\./],
  [
    [{ kill: 's1' }, { kill: 's2' }],
    /^You killed s1 and s2\. Writes were still stopped at [\d.]+ s\. Too few servers could reach each other to form a quorum\.$/,
  ],
] as const)('the card for %j', { tags: ['release'] }, ([lines, text]) => {
  const session = open();
  wait(session, 2.2);
  for (const line of lines) act(session, line);
  watch(session, hasResult);
  expect(cardOf(session)).toMatch(text);
});

test("a follower that stops applying writes isn't called in sync", () => {
  const session = open();
  act(session, { stall: { server: 's1', thread: 'CommitProcessor' } });
  act(session, { workload: { clients: 'alice', as: 'traffic', rate: '0/s' } });
  wait(session, 2.9);
  expect(currentCaption(stateOf(session))).toMatch(/^s3 leads, but s1 is behind\./);
});

test(
  'a scripted run shows its first write in steps, and no caption is too short to read',
  { tags: ['release'] },
  () => {
    const { captions, texts } = watch(
      open(scenarioText('basics/first-steps')),
      ({ cursor }) => cursor.time > 2_500_000,
    );
    expect(captions.slice(0, -1).filter(({ ms }) => ms < CAPTION_MIN_MS)).toEqual([]);
    expect(texts).toMatchInlineSnapshot(`
    [
      "The servers start.",
      "s1 starts an election by voting for itself.",
      "s1 switches its vote to s3. Their logs match, so the higher ID wins.",
      "s3 wins the election with a quorum of votes.",
      "s3 proposes epoch 1. Servers that accept it will refuse any older leader.",
      "s2 is missing nothing, so s3 sends an empty DIFF.",
      "s3 brings s1 in sync and now leads epoch 1.",
      "s3 leads, and all three servers are in sync.",
      "alice sends “create /greeting hello” to s1.",
      "The leader, s3, proposes alice’s write as transaction 1.3.",
      "s1 and s2 fsynced and acked 1.3. That’s a quorum, so s3 commits it.",
      "s1 has applied 1.3, so it confirms alice’s “create /greeting hello”: created /greeting.",
      "bob’s “sync /greeting” is confirmed: ok.",
      "s2 answers bob’s “get -w /greeting” from its own copy: "hello" (version 0). It also sets a watch.",
      "bob’s watch fires: NodeDataChanged for /greeting. That uses up the watch.",
      "alice’s “set /greeting welcome” is confirmed: ok (version 1).",
      "alice’s “create /members” is confirmed: created /members.",
      "bob’s “create -e /members/bob” is confirmed: created /members/bob.",
      "s1 answers alice’s “ls /members” from its own copy: []. That’s stale: it hadn’t applied bob’s write, 1.6.",
      "s3 leads, and all three servers are in sync. Writes take about 4.3 ms.",
    ]
  `);
  },
);

test('a repair replaces a card that said writes were still stopped', () => {
  const session = open();
  act(session, { kill: ['s1', 's2'] });
  wait(session, 35);
  act(session, { start: 's1' });
  wait(session, 10);
  const { results } = stateOf(session).live;
  expect(results).toMatchObject([{ isSettled: true, impact: { kind: 'stopped' } }]);
  expect(results[0]!.noQuorumUs).toBeGreaterThan(0);
});

test('a long timeout is sped up to fit, and so is a long wait in a script', () => {
  const session = open(LIVE.replace('servers: 3', 'servers: 3\n  syncLimit: 40'));
  act(session, { partition: [['leader']] });
  expect(watch(session, ({ live }) => live.step?.facts.kind === 'trigger').seconds).toBeLessThan(25);
  const idle = open('name: Idle\nscript:\n  - until: all serving\n  - wait: 2min\n  - say: done\n');
  wait(idle, 1);
  expect([...watch(idle, ({ cursor }) => cursor.time > 20e6).factors]).toEqual([6]);
});

test('a paused run says so after a fault, shows a queued request at once, and captions vote changes', () => {
  const session = open();
  act(session, { kill: 's1' });
  expect(currentCaption(stateOf(session))).toBe('You killed s1. The run is paused, so press Next or Play.');
  wait(session, 0.01);
  act(session, { alice: 'create /x 1' });
  expect(currentCaption(stateOf(session))).toMatch(/^alice has no connection, so “create \/x 1” is queued\./);
  const votes = activeBranch(session).eventLog.votes.filter(({ note }) => note.type === 'vote-adopted');
  for (const { event } of votes) {
    moveTo(session, { event });
    expect(currentCaption(stateOf(session))).toMatch(/^s\d switches its vote (from s\d )?to s\d\. Their logs match/);
  }

  expect(votes.length).toBeGreaterThan(1);
});

test('traffic and added clients are actions, so the clicks reproduce the run', { tags: ['release'] }, () => {
  const session = open();
  const perform = (lines: readonly (readonly [string, unknown])[]): void =>
    lines.forEach(([verb, value]) => act(session, { [verb]: value }));
  const onStage = () =>
    stateOf(session).live.clients.filter(({ node }) =>
      stateOf(session).stage.clients.some((each) => each.node === node),
    );

  expect(onStage().map(({ name }) => name)).toEqual(['alice', 'bob']);
  perform(addClientLines(stateOf(session).live));
  wait(session, 3);
  for (const kind of ['lock', 'read', 'write'] as const) {
    perform(trafficLines(onStage(), { rate: 10, kind }));
    const before = stateOf(session).live.score.confirmed;
    wait(session, 2);
    expect(stateOf(session).live.score.confirmed - before).toBeGreaterThan(kind === 'read' ? 9 : 50);
    expect(onStage().map(({ traffic }) => traffic)).toEqual(
      Array.from({ length: 3 }, () => ({ name: 'traffic', rate: 10, totalRate: 10, kind })),
    );
  }

  const { cursor, live } = stateOf(session);
  expect(live.score).toMatchObject({ unknown: 0, lost: 0 });
  const again = openSession({
    text: LIVE,
    file: 'live.yaml',
    clicks: clicksOf(activeBranch(session)),
    event: cursor.event,
  });

  expect(stateOf(again)).toMatchObject({ cursor: { hash: cursor.hash }, live: { score: live.score } });
});

test.for([1, 2, 5])('the live ensemble keeps its traffic with %i servers', (servers) => {
  const session = open(resizeEnsemble(LIVE, ['s1', 's2', 's3'], servers, 0).text);
  wait(session, 2);
  expect(stateOf(session).live).toMatchObject({ flow: 'flowing', condition: { kind: 'working', servers, absent: [] } });
});

test("the caption names a menu's wipe, and not the start that ends it", () => {
  const session = open();
  wait(session, 2);
  for (const verb of ['kill', 'wipe', 'start']) act(session, { [verb]: 's1' });

  const pacer = makePacer();
  passUserAction(pacer, stateOf(session));
  expect(pacer.caption!.text).toBe('You wiped s1.');
});
