// One write or election of a run. The events that belong to it are found by their causes, however many others happen at the same time.

import { expect, test } from 'vitest';
import { checkpointsOf } from '../../src/simulation/simulation.ts';
import { eventsBetween } from '../../src/simulation/timeline.ts';
import { notesOf } from '../../src/actions/note.ts';
import type { QuorumRoundViewModel, QuorumRoundArrowKind } from '../../src/view/space-time/quorum-round-view-model.ts';
import { buildQuorumRounds, type QuorumRound } from '../../src/view/space-time/quorum-rounds.ts';
import { zxidText } from '../../src/base/zxid.ts';
import { performClick, openSession } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import type { Session } from '../../web/worker/session.ts';
import { currentQuorumRound } from '../../web/worker/space-time.ts';
import { quorumRoundTitle } from '../../web/text/messages.ts';
import { sessionAt } from './moment.ts';
import { expectTexts } from '../support/messages.ts';

const branchOf = (session: Session) => session.branches[session.active]!;
const listOf = (session: Session): QuorumRound[] => buildQuorumRounds(branchOf(session).eventLog.agreementEvents);
const viewModelOf = (session: Session, { event }: QuorumRound): QuorumRoundViewModel =>
  currentQuorumRound(branchOf(session), event, event).viewModel!;
const namesOf = ({ passages }: QuorumRoundViewModel, kind: QuorumRoundArrowKind): string[] =>
  passages.filter((passage) => passage.kind === kind).map(({ name }) => name);

function runOn(session: Session, seconds: number): Session {
  for (let i = 0; i < seconds; i++) moveTo(session, { time: session.time + 1_000_000 });
  return session;
}

const titles = (session: Session): string[] =>
  listOf(session).map((agreement) => {
    const name = (node: number): string => branchOf(session).simulation.ensemble.world.nodes[node]?.name ?? '';
    const viewModel = viewModelOf(session, agreement);
    return quorumRoundTitle(viewModel, name(agreement.node), name(viewModel.rows.find(({ part }) => part === 'client')?.node ?? -1));
  });

test('a write goes from its client through the leader to the followers, and returns after a quorum acks', () => {
  const session = sessionAt('failures/leader-crash', 560);
  const write = listOf(session).find((each) => each.kind === 'write' && zxidText(each.zxid) === '1.2')!;
  const viewModel = viewModelOf(session, write);
  expect(namesOf(viewModel, 'way')).toEqual(['create', 'REPLY']);
  expect(namesOf(viewModel, 'ask')).toEqual(['PROPOSAL', 'PROPOSAL']);
  expect([namesOf(viewModel, 'counted'), namesOf(viewModel, 'late')]).toEqual([['ACK'], ['ACK']]);
  expect(viewModel.rows.map(({ node, part }) => `${node} ${part}`)).toEqual(['3 client', '2 leader', '0 voter', '1 voter']);
  expect(write.quorum!.sids).toEqual([1, 3]);
  // A follower with a slow disk reads the commit first. Its record is drawn from the fsync on.
  expect(namesOf(viewModel, 'commit')).toEqual(['COMMIT', 'COMMIT']);
  expect(viewModel.records.map(({ logged, applied }) => applied - logged > 0)).toEqual([true, true, false]);
  expect(viewModel.confirmedAfter).toBeGreaterThan(viewModel.safeAfter!);
  expect(viewModel.passages.filter(({ kind }) => kind === 'counted').every(({ end }) => end < viewModel.quorum)).toBe(true);
  expect(viewModel.passages.filter(({ kind }) => kind === 'late').every(({ end }) => end > viewModel.quorum)).toBe(true);
});

/** Two clients, one of them connected to a follower, write as fast as they can. */
const CROWD = [
  'name: Crowd',
  'ensemble: { servers: 5 }',
  'clients: [alice, bob]',
  'script:',
  '  - until: all serving',
  '  - until: alice is connected',
  '  - until: bob is connected',
  ...Array.from({ length: 40 }, (_, i) => `  - ${i % 2 === 0 ? 'alice' : 'bob'}: create /n${i} x\n    async: true`),
  '',
].join('\n');

test('each concurrent write has its own messages, from request to reply', () => {
  const session = runOn(openSession({ text: CROWD, file: 'crowd.yaml', seed: '3', event: 0 }), 3);
  const { simulation } = branchOf(session);
  const events = eventsBetween(checkpointsOf(simulation), 1, simulation.ensemble.world.events);
  const replies = new Map(
    events.flatMap((record) =>
      notesOf(record).flatMap((note) => (note.type === 'replied' && note.txnZxid > 0 ? [[note.txnZxid, note] as const] : [])),
    ),
  );
  const writes = listOf(session).filter((each) => each.kind === 'write');
  expect(replies.size).toBe(40);
  for (const write of writes) {
    const viewModel = viewModelOf(session, write);
    const reply = replies.get(write.zxid);
    if (reply === undefined) continue; // A session's creation or end has no reply.
    const way = viewModel.passages.filter(({ kind }) => kind === 'way');
    const [requested, answered] = [events[way[0]!.sent - 1]!.effect, events[way.at(-1)!.sent - 1]!.effect];
    expect([requested, answered]).toMatchObject([
      { packet: { type: 'OP', xid: reply.xid } },
      { packet: { type: 'REPLY', xid: reply.xid } },
    ]);
    expect(namesOf(viewModel, 'ask')).toHaveLength(4);
    expect(viewModel.passages.filter(({ kind }) => kind !== 'way').every(({ zxid }) => zxid === write.zxid)).toBe(true);
  }
});

test('a write without a quorum is marked as such and shows its outcome', async () => {
  const withoutQuorum = (scenario: string): string[] =>
    titles(runOn(sessionAt(scenario, 0), 90)).filter((title) => title.includes('no quorum'));
  await expectTexts('view/writes-without-quorum.txt', {
    'failures/half-done-write-lost': withoutQuorum('failures/half-done-write-lost'),
    'failures/half-done-write-survives': withoutQuorum('failures/half-done-write-survives'),
  });
});

test('an election shows the votes that elected the leader, or that it was abandoned', async () => {
  const session = runOn(sessionAt('failures/leader-in-minority', 0), 60);
  const elections = titles(session).filter((title) => !title.startsWith('Write'));
  await expectTexts('view/elections.txt', { 'failures/leader-in-minority': elections });
  for (const election of listOf(session)) {
    if (election.kind !== 'election' || election.quorum === null) continue;
    const { passages } = viewModelOf(session, election);
    const servers = branchOf(session).simulation.ensemble.servers;
    const counted = passages.filter(({ kind }) => kind === 'counted').map(({ from }) => servers.find(({ node }) => node === from)!.sid);
    expect([election.sid, ...counted].sort((a, b) => a - b)).toEqual(election.quorum.sids);
  }
});

test('each server starts an election by voting for itself, then adopts a better vote', () => {
  const session = runOn(sessionAt('basics/election-of-five', 0), 2);
  const election = listOf(session).find(({ kind, fate }) => kind === 'election' && fate === 'established')!;
  const { cards } = viewModelOf(session, election);
  const votesOf = (node: number): string[] => cards.filter((card) => card.node === node).map(({ name }) => name);
  // A card that another one replaces before the next message is left out.
  expect(['s1', 's2', 's3', 's4', 's5'].map((_, node) => votesOf(node).join(' '))).toEqual(['s1 s5', 's2 s5', 's5', 's4 s5', 's5']);
  expect(cards.filter(({ name }) => name === 's5').every(({ isForCandidate }) => isForCandidate)).toBe(true);
});

test('the selected write is shown while the cursor is inside it, otherwise the latest one, and each branch has its own', () => {
  const session = sessionAt('failures/leader-crash', 560);
  const [first, second, third] = listOf(session).filter(({ kind }) => kind === 'write');
  const shown = (event: number, begun: number): number => currentQuorumRound(branchOf(session), event, begun).viewModel!.agreement.event;
  expect(shown(third!.event - 1, 0)).toBe(second!.event);
  expect(shown(second!.event + 1, first!.event)).toBe(first!.event);
  expect(shown(510, first!.event)).toBe(third!.event);
  moveTo(session, { event: second!.event });
  performClick(session, '{"kill":"s3"}', 0);
  runOn(session, 1);
  expect(listOf(session).find(({ event }) => event === second!.event)).toMatchObject({ quorum: null, fate: 'dropped' });
});
