import { expect, test } from 'vitest';
import { detailRowText, type DetailRow, type InspectorDetails } from '../../src/view/inspector/details.ts';
import type { Selection } from '../../src/view/inspector/selection.ts';
import { inspectSelection } from '../../web/worker/inspect.ts';
import { openSession, performClick } from '../../web/worker/perform-action.ts';
import { QUERIES } from '../../web/worker/queries.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { extendBranch, type Session } from '../../web/worker/session.ts';
import { describeZnode } from '../../web/worker/znode.ts';
import { expectTexts } from '../support/messages.ts';
import { playTo } from './live-run.ts';
import { openGroup } from './menu-sequences.ts';
import { eventOf, NOTHING, sessionAt, stepUntil, treeOf } from './moment.ts';

function detailsOf(session: Session, selection: Selection): InspectorDetails | null {
  if (selection.kind === 'znode' || selection.kind === 'invariants') throw new Error('that has its own query');
  const found = inspectSelection(session, { selection, isFromNarration: false });
  return found?.kind === 'details' ? found.details : null;
}

function rowsOf(details: InspectorDetails | null, section: string): readonly DetailRow[] {
  return details?.sections.find(({ key }) => key === section)?.rows ?? [];
}

const textIn = (details: InspectorDetails | null, section: string, key: string): string | undefined => {
  const found = rowsOf(details, section).find((row) => row.key === key);
  return found === undefined ? undefined : detailRowText(found);
};

/** Moves to the first event from the cursor on whose description matches. */
function goToSaid(session: Session, words: RegExp): void {
  stepUntil(session, ({ narration }) => words.test(narration?.text ?? ''), NOTHING, { keyEvent: 1 });
}

test("an event describes what it changed and traces back to the client's request", () => {
  const session = sessionAt('basics/first-steps', 0);
  goToSaid(session, /^create .* → created/);
  const { event, changed, why } = eventOf(session);
  expect(changed.map(({ name }) => name)).toEqual([event.subject]);
  const said = why.map(({ subject, text }) => `${subject} ${text}`);
  expect(said[0]).toMatch(/^\w+ calls create /);
  for (const words of ['proposes', 'fsyncs its log through', 'commits', 'applies']) {
    expect(
      said.some((text) => text.includes(words)),
      words,
    ).toBe(true);
  }

  expect(why.map((step) => step.event)).toEqual(why.map((step) => step.event).toSorted((a, b) => a - b));
  expect(why.at(-1)!.event).toBeLessThan(event.event);
});

test('an applied transaction lists only the zxid and its own znode as changed', () => {
  const session = sessionAt('failures/leader-crash', 0);
  goToSaid(session, /^commits 1\.3/);
  stepUntil(session, () => eventOf(session).event.text.startsWith('applies 1.3'));
  expect(eventOf(session).changed).toMatchObject([
    {
      rows: [
        { name: 'Applied', before: '1.2', after: '1.3' },
        {
          name: 'alice',
          before: expect.stringContaining('1 pending request'),
          after: expect.not.stringContaining('1 pending request'),
        },
        { name: '/motd', before: '“hello”', after: '“welcome”' },
      ],
    },
  ]);
});

test('events that follow a crash name the crash as their cause', () => {
  const session = sessionAt('failures/leader-crash', 600);
  goToSaid(session, /now the leader of epoch 2/);
  expect(eventOf(session).why[0]).toMatchObject({ subject: 's3', text: expect.stringContaining('is killed') });
});

test('a violation caused by a manually dropped message names the drop, and so does the verdict', async () => {
  const session = sessionAt('basics/first-steps', 700);
  performClick(
    session,
    '{"drop":{"type":"PROPOSAL","from":"s3","to":"s1","zxid":"1.6","inFlight":"true"}}',
    session.time,
  );

  const byHand = {
    event: 701,
    text: expect.stringMatching(/^the in-flight PROPOSAL 1\.6 from s3 to s1 is dropped \(an injected fault/),
  };

  expect(eventOf(session).why).toEqual([]);
  stepUntil(session, ({ invariants }) => invariants.light === 'violated');
  expect(eventOf(session).headline).toMatch(/unexpected commit/);
  expect(eventOf(session).why.at(-1)).toMatchObject(byHand);
  expect(await QUERIES.properties(session)).toMatchObject({ anomalies: [byHand] });
});

test('a heartbeat late in a quiet run is traced to the ping it answers', () => {
  const session = sessionAt('basics/first-steps', 4009);
  expect(eventOf(session).headline).toMatch(/receives PING/);
  expect(eventOf(session).why).toMatchObject([{ event: 4002, subject: 's3', text: expect.stringContaining('pings') }]);
  stepUntil(session, () => eventOf(session).headline === 'sends a heartbeat');
  expect(eventOf(session)).toMatchObject({ why: [], origin: 'timer' });
});

test("a server's details show its role, disk, learners, and what each thread is waiting for", () => {
  const session = sessionAt('failures/leader-crash', 460);
  const leader = detailsOf(session, { kind: 'server', node: 2 });
  expect(leader).toMatchObject({ title: 's3', about: 'LEADING' });
  expect(textIn(leader, 'role', 'currentEpoch')).toBe('1');
  expect(
    rowsOf(leader, 'learners')
      .map(({ name }) => name)
      .toSorted(),
  ).toEqual(['s1', 's2']);

  expect(rowsOf(leader, 'connections').map(({ name }) => name)).toEqual(['alice']);
  const threads = [...rowsOf(leader, 'threads'), ...rowsOf(leader, 'idle')];
  expect(threads.map((row) => `${row.name}: ${detailRowText(row)}`)).toContainEqual(
    expect.stringMatching(/^LearnerCnxAcceptor#1: \w+/),
  );

  moveTo(session, { event: 200 });
  const voter = detailsOf(session, { kind: 'server', node: 0 });
  expect(textIn(voter, 'role', 'vote')).toMatch(/^s\d \(epoch 0, zxid 0\.0\)$/);
});

test("a standalone server's details say that it serves", () => {
  const text = 'name: Alone\nensemble: { servers: 1 }\nscript: [until: all serving, wait: 1s]';
  const session = openSession({ text, file: 'alone.yaml' });
  extendBranch(session, 1e6, Infinity);
  moveTo(session, { time: 1e6 });
  expect(textIn(detailsOf(session, { kind: 'server', node: 0 }), 'role', 'doing')).toBe('serving clients on its own');
});

test('an abandoned session shows its ephemeral znodes, which keep their owner, and its remaining time', () => {
  const session = sessionAt('basics/first-steps', 0);
  stepUntil(session, () => treeOf(session, 2).rows.some(({ facts }) => facts.versions[0]?.state?.owner === 'bob'));
  const bob = session.cursor.ensemble.clients.find(({ name }) => name === 'bob')!.node;
  const before = textIn(detailsOf(session, { kind: 'client', node: bob }), 'client', 'session');
  performClick(session, '{"open":"bob"}', session.time);
  goToSaid(session, /^(opens session|connects to .* new session)/);
  const after = textIn(detailsOf(session, { kind: 'client', node: bob }), 'client', 'session');
  expect(after).toMatch(/^0x/);
  expect(after).not.toBe(before);
  expect(treeOf(session, 2).rows.map(({ facts }) => facts.versions[0]?.state?.owner)).toContain('bob');
  const left = detailsOf(session, { kind: 'session', id: before!.slice(2).padStart(16, '0') });
  expect(rowsOf(left, 'ephemerals').map(detailRowText)).toEqual(['/members/bob']);
  expect(textIn(left, 'session', 'client')).toBeUndefined();
  expect(textIn(left, 'session', 'expires')).toMatch(/^in \d/);
});

test('a session, a znode, and a message link to each other', () => {
  const session = sessionAt('basics/first-steps', 0);
  stepUntil(session, () => treeOf(session, 2).rows.some(({ facts }) => facts.versions[0]?.state?.owner === 'bob'));
  const owner = describeZnode(session, '/members/bob', false)
    .rows.find(({ key }) => key === 'lives')!
    .value.at(-1)!;
  expect(owner.text).toBe('bob');
  const held = detailsOf(session, owner.to as Selection);
  expect(rowsOf(held, 'ephemerals').map(detailRowText)).toEqual(['/members/bob']);
  expect(textIn(held, 'session', 'expires')).toMatch(/^in \d/);
  const { stage } = stepUntil(session, (frame) =>
    frame.stage.messages.some(({ title }) => title.startsWith('PROPOSAL')),
  );
  const { key, from } = stage.messages.find(({ title }) => title.startsWith('PROPOSAL'))!;
  const [link, direction, n] = key.split('.').map(Number);
  const message = { kind: 'message', link: link!, direction: direction!, n: n! } as const;
  expect(rowsOf(detailsOf(session, message), 'message').find((row) => row.key === 'from')!.value[0]!.to).toEqual({
    kind: 'server',
    node: from,
  });

  moveTo(session, { event: 1 });
  expect(detailsOf(session, message)).toBeNull();
});

test('a stale read is explained by the partition, the newer leader, and the missed write', async () => {
  const session = sessionAt('failures/stale-sync', 784);
  const decisive = eventOf(session).why.filter(({ isDecisive }) => isDecisive);
  await expectTexts('view/old-value.txt', {
    'failures/stale-sync': decisive.map(({ subject, text }) => `${subject} ${text}`.trim()),
  });

  // Later in the run, the same read returns the newest value.
  moveTo(session, { event: 450 });
  goToSaid(session, /^get \/a → "new"/);
  expect(eventOf(session).why.filter(({ isDecisive }) => isDecisive)).toEqual([]);
});

test('a deposed leader only believes that its followers are up to date', async () => {
  const session = sessionAt('failures/stale-sync', 784);
  const learners = rowsOf(detailsOf(session, { kind: 'server', node: 2 }), 'learners');
  await expectTexts('view/deposed-leader.txt', {
    learners: learners.map((row) => `${row.name}: ${detailRowText(row)}`).toSorted(),
  });

  const follower = rowsOf(detailsOf(session, { kind: 'server', node: 1 }), 'learners');
  expect(follower.map(detailRowText)).toEqual(['up to date']);
});

test('an event with no earlier cause says who started it', () => {
  const session = sessionAt('failures/stale-sync', 778);
  expect(eventOf(session)).toMatchObject({ why: [], origin: 'script' });
  performClick(session, '{"pause":"s1"}', session.time);
  expect(eventOf(session)).toMatchObject({ why: [], origin: 'person' });
});

test('a transaction shows how far it got on each server', () => {
  const session = sessionAt('failures/leader-in-minority', 1900);
  const details = detailsOf(session, { kind: 'zxid', zxid: '1.4' });
  expect(details?.about).toBe('not committed');
  expect(textIn(details, 'txn', 'change 0')).toBe('/a minority');
  expect([textIn(details, 'everywhere', 'on s5'), textIn(details, 'everywhere', 'on s4')]).toEqual([
    expect.stringMatching(/^fsynced/),
    'not in its log',
  ]);

  expect(textIn(detailsOf(session, { kind: 'zxid', zxid: '1.2' }), 'everywhere', 'on s4')).toBe('fsynced, applied');
  expect(detailsOf(session, { kind: 'zxid', zxid: '9.9' })).toBeNull();
  moveTo(session, { end: true });
  expect(textIn(detailsOf(session, { kind: 'zxid', zxid: '1.4' }), 'everywhere', 'on s5')).toBe(
    'on disk, but superseded by a snapshot',
  );
});

test('a link shows each direction separately', () => {
  const session = sessionAt('failures/leader-crash', 450);
  performClick(session, '{"link":{"from":"s1","to":"s2","loss":"30%"}}', 0);
  performClick(session, '{"cut":"s2 > s1"}', 0);
  const details = detailsOf(session, { kind: 'link', a: 0, b: 1 });
  expect(['from-0', 'from-1'].map((side) => [textIn(details, side, 'state'), textIn(details, side, 'loss')])).toEqual([
    ['open', '30%'],
    ['cut', '0%'],
  ]);
});

test('a leader’s details claim neither a commit nor a delivery before the ack', () => {
  const session = playTo(openGroup(3), 3, { kill: 's1' });
  playTo(session, 4, { hold: { type: 'NEWLEADER' } });
  playTo(session, 4, { start: 's1' });

  const leader = detailsOf(playTo(session, 5), { kind: 'server', node: 2 });
  expect(textIn(leader, 'role', 'doing')).toBe('proposing writes, and committing those that a quorum acks');
  expect(rowsOf(leader, 'learners').map(detailRowText)).toContain('waiting for its ack of NEWLEADER');
});

test('a leader only believes that a paused follower is up to date', () => {
  const session = sessionAt('failures/stale-sync', 784);
  performClick(session, '{"pause":"s1"}', session.time);

  const learners = rowsOf(detailsOf(session, { kind: 'server', node: 1 }), 'learners');
  expect(learners.map(detailRowText)).toEqual(['up to date, as far as the leader knows']);
});
