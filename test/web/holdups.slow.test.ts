// When a quorum can talk but no leader serves, every interface says what the servers are waiting for.

import { expect, test } from 'vitest';
import { liveViewModel } from '../../src/view/live/view-model.ts';
import { conditionText } from '../../web/text/captions.ts';
import { headlineText, listRemarks } from '../../web/text/fault-result.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch } from '../../web/worker/session.ts';
import { repeats } from '../support/sample.ts';
import { drawStallPlan, examineStall, EXPLAINED, openStall, type StallPlan } from './holdup-claims.ts';

const planOf = (...lines: StallPlan['lines']): StallPlan => ({ seed: 1, servers: 3, lines });
const afterFault = (fault: object): StallPlan => planOf([2, fault], [3, { kill: 's3' }]);

const SLOW_ELECTION = planOf([4, { pause: 's1' }], [8, { kill: 's3' }], [15, { resume: 's1' }]);

test.for([
  ['vote', SLOW_ELECTION, /^Writes are stuck\. s1 hasn’t heard s2’s vote\. s2 will send it again in [\d.]+ s, unless/],
  ['quorum-connect', afterFault({ hold: { type: 'FOLLOWERINFO' } }), /s2 will give up in .* connects to it/],
  ['quorum-epoch', afterFault({ drop: { type: 'ACKEPOCH' } }), /s2 will give up in .* accepts its epoch \(initLimit\)/],
  ['quorum-sync', afterFault({ hold: { type: 'NEWLEADER' } }), /s2 will give up in .* synchronizes with it/],
] as const)('the caption counts down to a %s timeout, which comes on time', ([kind, plan, pattern]) => {
  const { captions, outcomes } = examineStall(plan);
  expect(captions[10]).toMatch(pattern);
  expect(outcomes).toContain(`${kind} fired`);
  expect(outcomes.filter((outcome) => outcome.endsWith('wrong'))).toEqual([]);
});

test('a server that rejoins a working quorum counts down to initLimit too', () => {
  const plan = planOf([2, { kill: 's1' }], [3, { hold: { type: 'LEADERINFO' } }], [4, { start: 's1' }]);
  expect(examineStall(plan).outcomes).toEqual(['joining fired']);
});

test.for([
  [{ stall: { server: 's2', thread: 'QuorumPeer' } }, 'The election is waiting for s2, whose QuorumPeer is stalled.'],
  [{ stall: { server: 's1', thread: 'WorkerReceiver' } }, 'waiting for s1, whose WorkerReceiver is stalled.'],
  [{ disk: { server: 's1', slow: 100_000 } }, 'The election is waiting for s1, which is waiting for its slow disk.'],
] as const)('with %j, the caption names the server that no timer will free', ([fault, sentence]) => {
  const { captions } = examineStall(planOf([2, fault], [3, { kill: 's3' }], [20, { alice: 'get /a' }]));
  expect(captions.at(-1)).toContain(sentence);
  expect(captions.filter((caption) => caption.includes('send it again'))).toEqual([]);
});

test('a minority that looks for a leader has no countdown', () => {
  const { outcomes } = examineStall({
    ...planOf([2, { pause: 's1' }], [3, { kill: ['s3', 's4', 's5'] }], [9, { resume: 's1' }]),
    servers: 5,
  });
  expect(outcomes.filter((outcome) => outcome.startsWith('vote'))).toEqual([]);
});

test('the caption says that attempts keep failing only after the second one', () => {
  const plan = planOf([2, { hold: { type: 'ACKEPOCH' }, for: '99s' }], [3, { kill: 's3' }], [20, { alice: 'get /a' }]);
  const { captions } = examineStall(plan);
  expect(captions[70]).not.toMatch(/keep failing/);
  expect(captions.at(-1)).toMatch(/The attempts to form a quorum keep failing\. s2 will give up in/);
});

test("a result doesn't credit a repair that a long election followed, and says what that waited for", () => {
  const session = openStall(SLOW_ELECTION);
  examineStall(SLOW_ELECTION, session);
  moveTo(session, { time: 60e6 });

  const card = activeBranch(session).eventLog.live.faults.results.at(-1)!;
  expect(headlineText(card, null)).not.toContain('resumed');
  expect(card.parts.find(({ until }) => until === 'leader')!.durationUs).toBeGreaterThan(10e6);
  expect(listRemarks(card).join(' ')).toMatch(/s1 hadn’t heard s2’s vote, and s2 would send it again only after/);
});

test('in generated runs, nearly every stalled moment is explained, and every timer does what it says', () => {
  const reports = Array.from({ length: repeats(60, 8) }, (_, i) => examineStall(drawStallPlan(i + 1)));
  const captions = reports.flatMap((report) => report.captions);
  const outcomes = reports.flatMap((report) => report.outcomes);

  expect(captions.length).toBeGreaterThan(20);
  expect(captions.filter((caption) => EXPLAINED.test(caption)).length / captions.length).toBeGreaterThan(0.9);
  expect(outcomes.filter((outcome) => outcome.endsWith('wrong'))).toEqual([]);
}, 120_000);

test("the caption and the result say why a leader that can't log stays in office", () => {
  const plan = planOf([2, { cut: 's1 <> s3' }], [3, { stall: { server: 's3', thread: 'SyncThread' } }]);
  const session = openStall(plan);
  examineStall(plan, session);
  const { eventLog } = activeBranch(session);
  const { ensemble } = session.cursor;
  const { now } = ensemble.world;

  expect(conditionText(liveViewModel(ensemble, eventLog, now).condition, now)).toContain('But s3 can’t log');
  expect(listRemarks(eventLog.live.faults.results.at(-1)!).join(' ')).toContain(
    'so s3 stayed in office, but s3 couldn’t log',
  );
});
