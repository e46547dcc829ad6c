// What a sequence chart says when further faults come in the middle of its exchange.

import { expect, test } from 'vitest';
import type { SequenceChart } from '../../src/view/sequence/view-model.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { chartAtCursor } from '../../web/worker/sequence-chart.ts';
import { activeBranch, type Session } from '../../web/worker/session.ts';
import { playTo } from './live-run.ts';
import { openGroup } from './menu-sequences.ts';
import { stepUntil } from './moment.ts';

const FAULTS = [
  'disk: { server: s1, full: true }',
  'disk: { server: s1, lying: true }',
  'clock: { server: s1, speed: 150% }',
  'link: { from: s1, to: s2, latency: 50ms }',
  'cut: s1 > s2',
  'cut: s2 > s1',
  'isolate: s1',
  'isolate: s2',
  'pause: s1',
  'kill: s1',
  'power-loss: s1',
  'remove: s1',
];

const chartOf = (session: Session): SequenceChart => chartAtCursor(session, {}).chart!;

function lastTakeover(session: Session): SequenceChart {
  const { sequence } = activeBranch(session).eventLog.live.steps.findLast(({ facts }) => facts.kind === 'established')!;
  return chartAtCursor(session, { begun: sequence.first }).chart!;
}

/** Returns the rows of the chart of a write that's waiting for its acks while the lines run. */
function listRows(...lines: string[]): string[] {
  const start = [
    'until: alice is connected',
    'until: all serving',
    'hold: { type: PROPOSAL, times: 2 }',
    'alice: create /a, async: true',
  ];
  const script = [...start, ...lines].map((line) => `{ ${line} }, { wait: 20ms }`);
  const text = `ensemble: { servers: 3 }\nclients: [{ name: alice, servers: [s3] }]\nscript: [${script.join()}]`;
  const session = playTo(openSession({ text, file: 'faults.yaml', event: 0 }), 3);

  const { txn } = activeBranch(session).eventLog.commits.proposals.find((each) => each.txn.body.type === 'create')!;
  const { rows } = chartAtCursor(session, { zxid: txn.zxid }).chart!;
  return rows.map(({ name, detail }) => `${name} ${detail}`);
}

function listRepairs(...lines: string[]): string[] {
  return listRows(...lines).filter((row) => /^(?:Started|Resumed|Healed|Cleared|Partly)/.test(row));
}

test('a second fault isn’t a repair of the first', { tags: ['release'] }, () => {
  const pairs = FAULTS.slice(0, -1).flatMap((first) => FAULTS.map((second) => [first, second]));
  expect(pairs.flatMap((pair) => listRepairs(...pair).map((row) => `${pair.join(', ')}: ${row}`))).toEqual([]);
});

test.for([
  ['disk: { server: s1, full: true }', 'disk: { server: s1, full: false }', 'Cleared Disk: s1'],
  ['disk: { server: s1, full: true, lying: true }', 'disk: { server: s1, full: false }', 'Partly repaired Disk: s1'],
  ['cut: s1 <> s2', 'mend: s1 > s2', 'Partly repaired Cut: s1 ↔ s2'],
  ['cut: s1 <> s2', 'mend: s1 <> s2', 'Healed s1 ↔ s2'],
  ['isolate: s1', 'mend: [s1 <> s2, s1 <> s3, s1 <> alice]', 'Healed the partition ends'],
  ['kill: s1', 'restart: s1', 'Started s1'],
  ['isolate: s1', 'heal: all', 'Healed the partition ends'],
  ['pause: s1', 'resume: s1', 'Resumed s1'],
  ['kill: s1', 'start: s1', 'Started s1'],
])('after %s, %s is a repair', ([fault, repair, row]) => {
  expect(listRepairs(fault!, repair!)).toEqual([row]);
});

test.for([
  ['restart: s1', 'Restart s1'],
  ['remove: s1', 'Destroyed s1'],
])('%s has its own row, and doesn’t resume a paused server', ([line, row]) => {
  expect(listRows('pause: s1', line!)).toContain(row);
  expect(listRepairs('pause: s1', line!)).toEqual([]);
});

test('clearing the network’s fault doesn’t repair a link with its own settings', () => {
  const link = 'link: { from: s1, to: s2, latency: 80ms, loss: 10% }';
  expect(listRepairs(link, 'network: { loss: 10% }', 'network: {}')).toEqual(['Cleared All links: all links']);
});

test('a leader that decides without waiting for a quorum’s votes is elected too', () => {
  const text = 'ensemble: { servers: 2 }\nmutations: [ZOOKEEPER-975]\nscript: [until: all serving]';
  const session = openSession({ text, file: 'early.yaml', event: 0 });
  stepUntil(session, ({ stage }) => stage.servers[1]!.role === 'leading');

  expect(chartOf(session).title).toBe('s2 is elected');
});

test('settling on a leader that’s stepping down doesn’t elect it', () => {
  const session = playTo(openGroup(5, 8), 3, { disk: { server: 's5', full: true } });
  stepUntil(session, ({ stage }) => stage.election.ballots.length > 0);
  stepUntil(session, () => chartOf(session).rows.some(({ phase }) => phase === 'discovery'));

  const { title, lines } = chartOf(session);
  expect([title, lines.filter(({ role }) => role === 'leader')]).toEqual(['The election is undecided', []]);
});

test.for([
  [3, ['s2', 's3'], ['s1']],
  [5, ['s3', 's4', 's5'], ['s1', 's2']],
] as const)('among %i servers without %j, %j wait for votes', ([servers, killed, lookers]) => {
  const session = playTo(playTo(openGroup(servers), 3, { kill: killed }), 3.5, { start: 's3' });
  const { rows, lines } = chartOf(playTo(session, 3.6));
  const wait = rows[rows.findIndex(({ name }) => name === 'Started') - 1]!;

  expect([wait.detail, wait.marked.map((line) => lines[line]!.name).sort()]).toEqual(['waiting for votes', lookers]);
});

test('a server that another one only takes for the leader doesn’t win', () => {
  const session = playTo(openGroup(5, 178, 0), 2.055, { link: { from: 's5', to: 's3', latency: '200ms' } });
  playTo(playTo(session, 6.088, { cut: 's5 <> s2' }), 9.408, { disk: { server: 's5', fail: 'append' } });

  const { votes } = lastTakeover(playTo(session, 14)).merged!;
  const outcomes = votes.flatMap(({ fold, detail }) => (fold === 'summary' ? detail : []));
  expect(outcomes).toEqual(['s4 settles on s5', 's4 wins: same zxid, highest ID']);
});

test('a candidate that dies with a quorum’s votes isn’t elected', () => {
  const session = playTo(playTo(openGroup(5), 3, { kill: 'leader' }), 3.1, { kill: 's4' });
  expect(chartOf(playTo(session, 3.3)).title).toBe('The election is undecided');
});

test('a latecomer whose handshake fails only tries to join', () => {
  const session = playTo(openGroup(3, 66, 0), 2.183, { disk: { server: 's3', full: true } });
  expect(lastTakeover(playTo(session, 5)).rows.at(-1)!.name).toBe('s3 tries to join');
});
