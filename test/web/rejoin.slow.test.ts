// Presses Next through a server's rejoining, and reads its messages, its card, and Logs without the captions.

import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { resizeEnsemble } from '../../src/scenario/resize.ts';
import type { Frame } from '../../src/view/frame.ts';
import { parcelPackets } from '../../src/view/stage/message-identity.ts';
import { opensAtSubject } from '../../web/run/opening-moment.ts';
import { conditionText } from '../../web/text/captions.ts';
import { describeLogStatus, zxidRangeText } from '../../web/text/logs.ts';
import { gapText, rejoinStages, syncLabel } from '../../web/text/rejoin.ts';
import { stepText } from '../../web/text/steps.ts';
import { REPAIR_DEMONSTRATIONS } from '../../web/text/story.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { openSession, performClick } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch, cursorEvent, type Session } from '../../web/worker/session.ts';
import { everyNth } from '../support/sample.ts';
import { NOTHING, scenarioText, sessionAt, stepUntil } from './moment.ts';
import { verdictOf } from './verdict.ts';

const WITH_LOGS = { ...NOTHING, logs: { width: 544, limit: 60, cuts: [], pinned: [] } };
const FOUR_STEPS = ['report', 'sync', 'synced', 'up-to-date'];

const open = (id: string, text = scenarioText(id)): Session => openSession({ text, file: `${id}.yaml` });
const act = (session: Session, line: object): boolean => performClick(session, JSON.stringify(line), session.time);
const kindOf = ({ live }: Frame): string | undefined => live.progress.current?.facts.kind;
const columnsOf = ({ logs }: Frame): string =>
  logs!.columns.slice(0, logs!.repair!.columns).map(zxidRangeText).join(' ');

function press(session: Session, times: number): Frame[] {
  return Array.from({ length: times }, () => {
    moveTo(session, { nextStep: 1 });
    return frameAt(session, WITH_LOGS);
  });
}

function describePicture({ stage: { messages, rejoins, subject }, logs }: Frame): string {
  const rejoin = rejoins.at(-1)!;
  const labels = messages
    .filter(
      (message) => message.isFollowed && message.sync !== undefined && parcelPackets(messages, message)[0] === message,
    )
    .map(({ sync }) => syncLabel(sync!))
    .flatMap(({ title, text, chips, footer }) => [
      title,
      text,
      ...chips.map(({ zxid, value }) => `[${`${zxid} ${value}`.trim()}]`),
      footer,
    ]);

  const znode = subject?.servers.find(({ node }) => node === rejoin.node)?.znode;
  const stages = rejoinStages(rejoin).flatMap(({ label, isDone }) => (isDone ? label : []));
  const { cells, remark } = logs!.rows.find(({ node }) => node === rejoin.node)!;
  const row = cells.map(({ repair, storage }): string => repair ?? storage).toSpliced(logs!.repair!.agreed, 0, '|');
  return [
    labels,
    ['  card:', znode?.value, znode?.isUncommitted && 'uncommitted', gapText(rejoin), ...stages],
    ['  log:', ...row, '→', ...(remark === null ? [] : describeLogStatus(remark, null))],
  ]
    .map((words) => words.filter(Boolean).join(' '))
    .join('\n');
}

function restartAmongTraffic(): Session {
  const session = open('basics/live-ensemble');
  moveTo(session, { time: 3e6 });
  act(session, { kill: 's1' });
  moveTo(session, { time: 11e6 });
  act(session, { start: 's1' });
  return session;
}

/** s1 has a proposal that's still waiting for acks, so the leader truncates it and sends it again. */
function restartWithProposal(): Session {
  const text = `ensemble: { servers: 5 }
clients: [{ name: alice, servers: s5 }]
script:
  - until: all serving
  - alice: create /a 1
  - until: all has applied 1.2
  - pause: s2, s3, s4
  - { alice: set /a 2, async: true }
  - until: s1 has synced 1.3
  - kill: s1
  - hold: { type: ACK, to: s5, zxid: "1.3", times: 3 }
  - resume: s2, s3, s4
  - wait: 100ms
  - start: s1
  - wait: 1s
begin: s2 has synced 1.3 && s1 is FOLLOWING`;
  return open('proposal', text);
}

test('four pictures tell each kind of repair, and the columns of Logs stay still', async () => {
  const sessions = [
    ...[...REPAIR_DEMONSTRATIONS.keys()].map((id) => [id, open(id)] as const),
    ['among traffic', restartAmongTraffic()],
    ['a proposal follows the TRUNC', restartWithProposal()],
  ] as const;
  const told = sessions.map(([name, session]) => {
    const frames = press(session, 4);
    expect(frames.map(kindOf), name).toEqual(FOUR_STEPS);
    expect(new Set(frames.map(columnsOf)).size, name).toBe(1);
    return [`# ${name}: ${columnsOf(frames[0]!)}`, ...frames.map(describePicture), ''].join('\n');
  });
  await expect(told.join('\n')).toMatchFileSnapshot('rejoin-pictures.txt');
});

test.for([...REPAIR_DEMONSTRATIONS.keys()])(
  '%s makes the same choice among five servers',
  { tags: ['release'] },
  (id) => {
    const session = open(id, resizeEnsemble(scenarioText(id), ['s1', 's2', 's3'], 5, 0).text);
    moveTo(session, { end: true });
    expect(id.toUpperCase()).toContain(activeBranch(session).eventLog.live.syncs.at(-1)!.mode);
    expect(verdictOf(session).failedLines).toBeNull();
  },
);

test.for([1, 2])('a crash after %i steps claims no repair, and the next attempt has all four', (presses) => {
  const session = open('sync/old-leader-snap');
  const [first] = press(session, presses);
  act(session, { kill: 's3' });
  const interrupted = frameAt(session, WITH_LOGS);
  expect([interrupted.stage.rejoins, columnsOf(interrupted)]).toEqual([[], columnsOf(first!)]);

  moveTo(session, { time: session.time + 100_000 });
  act(session, { start: 's3' });
  expect(press(session, 4).map(kindOf)).toEqual(FOUR_STEPS);
});

test('a fault’s card waits until the server has rejoined', () => {
  const session = restartAmongTraffic();
  expect([frameAt(session, NOTHING), ...press(session, 4)].filter(({ live }) => live.isResultCurrent)).toEqual([]);
  moveTo(session, { time: 13e6 });
  const { live } = frameAt(session, NOTHING);
  expect([live.isResultCurrent, live.results.at(-1)!.end.outsiders]).toEqual([true, []]);
});

test('followers that are up to date add no presses to an election', () => {
  const kinds = press(open('basics/election-of-five'), 7).map(kindOf);
  expect(kinds).toEqual(['trigger', 'vote', 'winner', 'epoch', 'sync', 'established', 'request']);
});

test('a line that cuts three links takes one press', () => {
  const frame = stepUntil(sessionAt('sync/sync-03-one-too-many', 1000), (each) => kindOf(each) === 'fault', NOTHING, {
    nextStep: 1,
  });
  expect(stepText(frame.live.progress.current!.facts, false)).toBe('The links from s5 to s2, s3, and s4 are cut.');
});

test('during an election, the caption says what the favorite waits for', () => {
  const captions = new Set<string>();
  stepUntil(sessionAt('basics/election-of-three', 0), ({ live: { condition } }) => {
    if (condition.kind === 'electing') captions.add(conditionText(condition, 0));
    return condition.kind === 'working';
  });
  expect([...captions]).toMatchInlineSnapshot(`
    [
      "The servers are waiting for a leader with a quorum.",
      "s3 is ahead, and the deciding vote is on its way.",
      "s3 has enough votes, and will win in a moment unless a better one arrives.",
      "s3 has won, and is waiting for a quorum to synchronize with it.",
    ]
  `);
});

test.for(['services/naming', 'failures/long-absence'])(
  'the timeline of %s shades no outage while clients first connect',
  (id) => {
    const session = open(id);
    moveTo(session, { end: true });
    expect(activeBranch(session).eventLog.live.requests.stalls).not.toEqual([]);
    expect(frameAt(session, { ...NOTHING, timeline: { view: 'whole', cells: 100 } }).timeline!.stalls).toEqual([]);
  },
);

const idsIn = (folder: string): string[] =>
  readdirSync(`scenarios/${folder}`).map((file) => `${folder}/${file.replace('.yaml', '')}`);

test.for([...everyNth(idsIn('sync'), 4), 'failures/long-absence'])(
  '%s opens within a dozen presses of its synchronization',
  (id) => {
    const session = open(id);
    const opening = cursorEvent(session);
    moveTo(session, { end: true });
    const steps = activeBranch(session).eventLog.live.steps.filter(
      ({ event, isFolded }) => event > opening && isFolded !== true,
    );
    expect(steps.slice(0, 12).some(({ sequence, facts }) => sequence.topic === 'sync' && facts.kind === 'sync')).toBe(
      true,
    );
  },
);

test('the total power loss is a few presses away', () => {
  const name = 'failures/power-loss-of-all';
  expect(press(open(name), 8).some(({ stage }) => stage.servers.some(({ role }) => role === 'off'))).toBe(true);
});

test('only the scenarios about the first election open at their start', { tags: ['release'] }, () => {
  const ids = ['basics', 'failures', 'services'].flatMap(idsIn);
  expect(ids.filter((id) => cursorEvent(open(id)) === 0)).toEqual([
    'basics/election-of-five',
    'basics/election-of-three',
    'basics/first-steps',
  ]);
  expect(idsIn('services').filter((id) => !opensAtSubject(id))).toEqual([]);
});
