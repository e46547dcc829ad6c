import { expect, test } from 'vitest';
import { clicksOf } from '../../../web/worker/branches.ts';
import { frameAt } from '../../../web/worker/frame.ts';
import { performClick, openSession, setChaos } from '../../../web/worker/perform-action.ts';
import { moveTo } from '../../../web/worker/seek.ts';
import { activeBranch, cursorEvent, type Session } from '../../../web/worker/session.ts';
import { NOTHING } from '../../web/moment.ts';

const stageOf = (session: Session) => frameAt(session, NOTHING).stage;
const chipsOf = (session: Session): string[] =>
  stageOf(session).faults.map(({ title, detail }) => `${title} ${detail}`);

function serving(...lines: readonly object[]): Session {
  const session = openSession({
    text: 'name: Five\nensemble: { servers: 5 }\nclients: [{ name: alice, servers: s1 }]\n',
    file: 'five',
  });

  expect(chipsOf(session)).toEqual([]);
  moveTo(session, { time: 1_500_000 });
  for (const line of lines) performClick(session, JSON.stringify(line), session.time);
  return session;
}

const FAULTS = {
  'Partition s1 s2 s3 | s4 s5': { partition: [['s4', 's5']] },
  'Cut s1 → s2': { cut: 's1 > s2' },
  'Cut s2 ↔ s3': { cut: 's2 <> s3' },
  'Down s1': { kill: 's1' },
  'Power off s2': { 'power-loss': 's2' },
  'Paused s3': { pause: 's3' },
  'Disk s4, full': { disk: { server: 's4', full: 'true' } },
  'Clock s4, 200% speed': { clock: { server: 's4', speed: '200%' } },
  'Stalled s5, SyncThread': { stall: { server: 's5', thread: 'SyncThread' } },
  'All links 2% loss': { network: { loss: '2%' } },
  'Lossy s5 → s2, 30% loss, 80 ms': { link: { from: 's5', to: 's2', loss: '30%', latency: '80ms' } },
};

test('the same loss in both directions is one fault', () => {
  const session = serving(
    { link: { from: 's3', to: 's4', loss: '30%' } },
    { link: { from: 's4', to: 's3', loss: '30%' } },
  );
  expect(chipsOf(session)).toEqual(['Lossy s3 ↔ s4, 30% loss']);
  for (const [verb, value] of stageOf(session).faults[0]!.ends) {
    performClick(session, JSON.stringify({ [verb]: value }), session.time);
  }
  expect(chipsOf(session)).toEqual([]);
});

test('each fault is listed, and its lines end it without ending the others', () => {
  const session = serving(...Object.values(FAULTS));
  expect(chipsOf(session)).toEqual(Object.keys(FAULTS));
  for (const [i] of Object.keys(FAULTS).entries()) {
    for (const [verb, value] of stageOf(session).faults[0]!.ends) {
      performClick(session, JSON.stringify({ [verb]: value }), session.time);
    }
    expect(chipsOf(session)).toEqual(Object.keys(FAULTS).slice(i + 1));
  }
});

test('a reset and a dropped packet are marked on their links for a while', () => {
  const session = serving({ break: 's5 - s1' }, { drop: { type: 'PING', from: 's5', to: 's2' } });
  moveTo(session, { time: 2_400_000 });
  expect(stageOf(session).incidents).toMatchObject([
    { kind: 'reset', from: 0, to: 4 },
    { kind: 'drop', from: 4, to: 1, label: 'PING' },
  ]);

  moveTo(session, { time: 4_000_000 });
  expect(stageOf(session).incidents).toEqual([]);
});

test('a comparison is current only while its server still holds the winning vote', () => {
  const session = serving({ kill: 's4' }, { alice: 'create /a 1' }, { alice: 'create /b 1' });
  moveTo(session, { time: 4_000_000 });
  performClick(session, '{"kill":"s5"}', session.time);
  performClick(session, '{"start":"s4"}', session.time);
  const [wrong, fields] = [[] as string[], new Set<string>()];
  while (session.time < 4_100_000) {
    moveTo(session, { step: 1, node: -1 });
    const { ballots, comparisons } = stageOf(session).election;
    for (const { node, isCurrent, isAdopted, mine, theirs, field, event } of comparisons.filter(
      ({ round }) => round === 2,
    )) {
      fields.add(`${field} ${[mine.sid, theirs.sid].includes(4) ? 'with s4' : 'without s4'}`);
      if (
        isCurrent &&
        ballots.find((ballot) => ballot.node === node)?.candidate !== (isAdopted ? theirs : mine).candidate
      ) {
        wrong.push(`${event}`);
      }
    }
  }

  expect(wrong).toEqual([]);
  expect([...fields].sort()).toEqual(['sid without s4', 'zxid with s4']);
});

test('chaos that is switched on in the past begins a branch, and stops when it is switched off', () => {
  const session = serving();
  const event = cursorEvent(session);
  moveTo(session, { time: 3_000_000 });
  moveTo(session, { event });
  expect(setChaos(session, { kinds: ['crash'], everyUs: 1_000_000 })).toBe(true);
  moveTo(session, { time: 3_100_000 });
  setChaos(session, null);
  moveTo(session, { time: 6_000_000 });
  expect(clicksOf(activeBranch(session)).map(({ at, line }) => `${at} ${line.split('"')[1]}`)).toEqual([
    '2000000 kill',
    '2750000 start',
    '3000000 kill',
  ]);

  expect(clicksOf(session.branches[0]!)).toEqual([]);
});
