// Each lesson's stage shows what its text says.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { LessonClient } from '../../src/view/lesson/client-activity.ts';
import type { LessonServer } from '../../src/view/lesson/view-model.ts';
import { boxContains, curveAround, pointOnCurve, type Point } from '../../web/robots/geometry.ts';
import { computeLessonLayout } from '../../web/robots/seats.ts';
import {
  visibleAcks,
  visibleElection,
  visibleLogEntries,
  visibleClientUpdates,
  visibleRefusal,
  visibleSync,
  isPartlyPartitioned,
  partitionSides,
} from '../../web/robots/visible-details.ts';
import { messageLabel } from '../../web/text/lesson-stage.ts';
import { COURSE_LESSONS } from '../support/course.ts';
import { scenesOf, type Scene } from './lesson-player.ts';

const textOf = (id: string): string => readFileSync(`scenarios/${id}.yaml`, 'utf8');
const played = new Map<string, ReturnType<typeof scenesOf>>();

/** `lesson` is a name, or the number that the file's name begins with. */
function step(lesson: number | string, number: number): { readonly before: Scene; readonly after: Scene } {
  const id =
    typeof lesson === 'string'
      ? lesson
      : COURSE_LESSONS.find((each) => each.startsWith(`lessons/${String(lesson).padStart(2, '0')}`))!;
  if (!played.has(id)) played.set(id, scenesOf('lesson.yaml', textOf(id)));
  return played.get(id)![number - 1]!;
}

const server = ({ viewModel }: Scene, name: string): LessonServer =>
  viewModel.servers.find((each) => each.name === name)!;
const client = ({ viewModel }: Scene, name: string): LessonClient =>
  viewModel.clients.find((each) => each.name === name)!;
const values = (scene: Scene, name: string): (string | null)[] => server(scene, name).znodes.map(({ value }) => value);
const entries = (scene: Scene, name: string): string[] =>
  visibleLogEntries(server(scene, name), scene.focus).map(({ zxid, value, state }) => `${zxid} ${value}: ${state}`);
const news = (scene: Scene, name: string): string[] =>
  visibleClientUpdates(client(scene, name), scene.focus).map(({ kind, text }) => `${kind} ${text}`);
const inFlight = ({ viewModel }: Scene, from: string, to: string): string[] =>
  viewModel.convoys.find((each) => each.from === from && each.to === to)?.messages.map(messageLabel) ?? [];

function decision({ viewModel, focus }: Scene): string | null {
  const { field, winner, loser } = visibleElection(viewModel, focus)?.decision ?? {};
  return field === undefined ? null : `${field}: ${winner![field]} beats ${loser![field]}`;
}

test('every server shows both znodes, and a down server shows what its disk has', () => {
  const scene = step(1, 5).before;
  expect(values(scene, 's1')).toEqual(['Meet Bob at 7', "Carol's cafe"]);
  expect(values(scene, 's3')).toEqual(['Meet Bob at 7', null]);
});

test("a logged write doesn't look committed until a quorum has acked it", () => {
  const [logged, committed] = [step(2, 2).after, step(2, 4).after];
  expect([values(logged, 's3'), entries(logged, 's3').at(-1)]).toEqual([
    ['Meet Bob at 7'],
    '1.4 Meet Bob at 8: fsynced',
  ]);

  expect(news(logged, 'bob')).toEqual(['read Meet Bob at 7']);
  expect(visibleAcks(server(step(2, 4).before, 's3'), committed.focus)).toMatchObject({
    from: ['s3'],
    needed: 2,
    committedAt: null,
  });

  expect(visibleAcks(server(committed, 's3'), committed.focus)).toMatchObject({ zxid: '1.4', from: ['s2', 's3'] });
  expect(committed.viewModel.servers.map(({ znodes }) => znodes[0]!.isStale)).toEqual([true, false, false]);
});

test("an uncommitted write stays on a down server's disk until synchronization removes it", () => {
  expect(entries(step(3, 2).after, 's3')).toContain('1.3 Meet Bob at 9: fsynced');
  expect(client(step(3, 2).after, 'alice').waiting).toEqual(['set /note "Meet Bob at 9"']);
  expect(entries(step(3, 3).after, 's3')).toContain('1.3 Meet Bob at 9: truncated');
  expect(entries(step(4, 6).before, 's3')).toEqual(['3.1 sold out: fsynced']);
  expect(entries(step(5, 7).after, 's3')).toEqual(['1.4 Meet at 9: replaced']);
});

test('a follower shows how it was synchronized, and no longer what an earlier leader removed', () => {
  const modeOf = (scene: Scene, name: string): string | undefined =>
    visibleSync(server(scene, name), scene.focus)?.mode;
  expect([modeOf(step(3, 3).after, 's3'), modeOf(step(3, 6).after, 's3'), modeOf(step(6, 4).after, 's5')]).toEqual([
    'TRUNC',
    'DIFF',
    'SNAP',
  ]);
  expect(entries(step(3, 6).after, 's3')).toEqual(['1.2 Meet Bob at 8: committed', '2.1 Meet Bob at 9: committed']);
});

test('clients show the errors that they got', () => {
  expect(news(step(3, 4).after, 'alice')).toEqual(['error CONNECTIONLOSS', 'read Meet Bob at 8']);
  expect(news(step(5, 5).after, 'alice')).toEqual(['error CONNECTIONLOSS']);
  expect(news(step(11, 6).after, 'bob')).toEqual(['error NONODE']);
});

test("the deciding field stays visible after an election, but an earlier one doesn't give the answer away", () => {
  const scenes = [step(4, 1).after, step(4, 3).after, step(4, 6).before, step(4, 6).after, step(12, 3).after];
  expect(scenes.map(decision)).toEqual([
    'zxid: 1.3 beats 1.2',
    'id: 3 beats 2',
    null,
    'epoch: 4 beats 3',
    'epoch: 2 beats 1',
  ]);
});

test('a partition shows two leaders with their epochs, each on its own side', () => {
  const { viewModel } = step(5, 4).before;
  expect(viewModel.servers.filter(({ role }) => role === 'leader').map(({ epoch }) => epoch)).toEqual([2, 1]);
  expect(partitionSides(viewModel)).toEqual([
    ['s1', 's2', 'bob'],
    ['s3', 'alice'],
  ]);
});

test('a lost write appears beside the value that survived', () => {
  const scene = step(7, 5).after;
  expect(entries(scene, 's1')).toEqual(['1.2 Soup for two: committed', '2.1 No nuts for Alice: lost']);
  expect(scene.viewModel.violated).toContain('I-LOSS');
});

test('a step stops at the refusal that it asks about', () => {
  const scene = step(8, 5).after;
  expect(server(scene, 's1').zxid).toBe('1.4');
  expect(visibleRefusal(server(scene, 's1'), scene.focus)).toMatchObject({
    client: 'alice',
    clientZxid: '1.5',
    serverZxid: '1.4',
  });
});

test('a watch is on its znode until it fires, and is restored with the last zxid', () => {
  expect([step(9, 1), step(9, 2)].map(({ after }) => server(after, 's1').znodes[0]!.watchers)).toEqual([['bob'], []]);
  expect(inFlight(step(9, 2).after, 's1', 'bob')).toEqual(['/note changed']);
  expect(news(step(9, 6).after, 'bob')).toEqual(['rewatch 1.5', 'notified NodeDataChanged']);
});

test('an ephemeral znode stays tied to the session that created it', () => {
  const { before, after } = step(10, 6);
  expect(server(before, 's3').znodes[0]!.owner).toEqual({ client: 'bob', number: 1 });
  expect([before, after].map((scene) => client(scene, 'bob').sessions.map(({ end }) => end === 'expired'))).toEqual([
    [false, false],
    [true, false],
  ]);
  expect([client(step(10, 3).after, 'bob').state, client(step(11, 4).after, 'bob').state]).toEqual([
    'disconnected',
    'expired',
  ]);
});

test('the fixed run goes back to the crash before it asks how it ends', () => {
  expect(server(step(12, 2).after, 's1')).toMatchObject({ epoch: 2, zxid: '1.2' });
  const { before } = step(12, 5);
  expect(server(before, 's1').epoch).toBe(1);
  expect(before.viewModel.servers.map(({ role }) => role)).not.toContain('leader');
});

test('two leaders have different epochs, and an epoch that is being established shows as such', () => {
  const leaders = step(13, 3).after.viewModel.servers.filter(({ role }) => role === 'leader');
  expect(leaders.map(({ epoch, phase }) => `${epoch} ${phase}`).toSorted()).toEqual(['2 BROADCAST', '3 BROADCAST']);
  expect(server(step(12, 2).after, 's2')).toMatchObject({ epoch: 1, nextEpoch: 2 });
});

test("a wiped server isn't said to have more znodes", () => {
  const { before } = step('pitfalls/wiping-a-voter', 3);
  expect(['s1', 's2'].map((name) => server(before, name).hiddenZnodes)).toEqual([1, 0]);
});

test('a promise shows beside the current epoch, and survives a crash', () => {
  const { before, after } = step('lessons/an-epoch-nobody-led', 4);
  expect(server(before, 's1')).toMatchObject({ acceptedEpoch: 2, epoch: 1 });
  expect(before.viewModel.convoys).toMatchObject([
    { from: 's1', to: 's2', isHeld: true, messages: [{ type: 'ACKEPOCH' }] },
  ]);
  expect(server(after, 's2')).toMatchObject({ role: 'down', acceptedEpoch: 2, epoch: 1 });
});

test('a write on two of three disks is drawn as uncommitted', () => {
  const { after } = step('lessons/on-two-disks', 7);
  expect(['s1', 's3'].map((name) => entries(after, name).at(-1))).toEqual(Array(2).fill('1.3 Meet Bob at 9: fsynced'));
});

test('an unfinished snapshot shows what it has copied, while the tree moves on', () => {
  const { before, after } = step('lessons/a-moment-that-never-was', 3);
  const copied = [{ path: '/alice', value: '7' }];
  expect([before, after].map((scene) => server(scene, 's1').snapshot?.copied)).toEqual([copied, copied]);
  expect(values(after, 's1')).toEqual(['8', '8']);
});

test('a restart replays the writes made during a snapshot, unless the bug skips them', () => {
  const [buggy, fixed] = [4, 6].map(
    (number) => server(step('lessons/a-moment-that-never-was', number).after, 's1').snapshot!,
  );
  expect(fixed!.copied.map(({ value }) => value)).toEqual(['7', '8']);
  expect(fixed!.log.flatMap(({ marks }) => marks)).toEqual(['began', 'ended']);
  expect(fixed!.log.slice(-2)).toMatchObject([
    { write: '/alice = 8', isReplayed: true },
    { isReplayed: true, marks: ['ended'] },
  ]);

  expect(buggy!.log.filter(({ isReplayed }) => isReplayed)).toEqual([]);
});

test(
  'the stage has the refused follower, all three pending writes, and the latency of all eight',
  { tags: ['release'] },
  () => {
    expect(server(step('lessons/an-epoch-nobody-led', 6).after, 's2')).toMatchObject({
      role: 'leader',
      refusedFollower: { name: 's3' },
    });
    expect(client(step('lessons/why-not-paxos', 1).after, 'alice').waiting).toHaveLength(3);
    const replies = client(step('lessons/a-cafe-in-every-city', 3).after, 'alice').news;
    expect(replies.filter(({ latencyUs = 0 }) => latencyUs > 10_000 && latencyUs < 40_000)).toHaveLength(8);
  },
);

test('a client shows the children that it listed, but not what it did in a setup that the step is silent about', () => {
  expect(news(step('lessons/your-own-recipe', 5).after, 'carol').at(-1)).toBe('listed n-0000000000, n-0000000002');
  expect(news(step('lessons/who-brings-the-soup', 9).before, 'carol')).toEqual([]);
});

test('a held ack of NEWLEADER is on its link', () => {
  expect(inFlight(step('lessons/on-two-disks', 4).before, 's1', 's2')).toEqual(['ACK 2.0']);
});

test('the picture shows what the text says', () => {
  expect(client(step(5, 4).before, 'bob').state).toBe('connected');
  expect(news(step(3, 7).after, 'alice')).toEqual(['error CONNECTIONLOSS', 'read Meet Bob at 9']);
  expect(client(step(11, 6).after, 'bob').news.at(-1)?.request).toMatch(/^multi \{ check /);
  expect(step(13, 6).after.viewModel.servers.filter(({ zxid }) => zxid !== '0.0' && zxid.endsWith('.0'))).toEqual([]);
});

test('the working links are drawn in a partial partition, but not in a complete one', () => {
  expect(isPartlyPartitioned(step('pitfalls/counting-on-a-majority', 2).before.viewModel)).toBe(true);
  expect(isPartlyPartitioned(step('pitfalls/leading-until-disconnected', 2).after.viewModel)).toBe(false);
});

test('a server that lacks all of a queue shows its empty parent', () => {
  const { viewModel } = step('pitfalls/trusting-an-empty-list', 2).after;
  expect(viewModel.servers.map(({ emptyQueue }) => emptyQueue)).toEqual([null, null, '/orders']);
});

test('a server that has dropped its clients on leaving its role is looking', () => {
  expect(server(step('pitfalls/leading-until-disconnected', 3).after, 's1').role).toBe('looking');
  expect(server(step('pitfalls/trusting-a-resumed-session', 3).after, 's3').role).toBe('looking');
});

test('a lost znode keeps its place', () => {
  const { after } = step('pitfalls/wiping-a-voter', 3);
  expect(server(after, 's3').znodes).toContainEqual(expect.objectContaining({ path: '/third', value: null }));
});

test('the server that turns a reader away says so', () => {
  const { after } = step('pitfalls/treating-a-read-as-current', 11);
  expect(visibleRefusal(server(after, 's1'), after.focus)?.client).toBe('bob');
});

test("a client's link bends around a server that's in its way", () => {
  const [from, to, obstacle] = [
    { x: 900, y: 100 },
    { x: 100, y: 500 },
    { x: 520, y: 220, width: 200, height: 200 },
  ];

  const control = curveAround(from, to, [obstacle]);
  const points = Array.from({ length: 20 }, (_, i) => pointOnCurve(from, control, to, i / 20));
  expect(points.filter((point) => boxContains(obstacle, point))).toEqual([]);
  expect(curveAround(from, to, [])).toEqual({ x: 500, y: 300 });
});

test.for([1, 2, 3, 4, 5, 7, 9, 15])('%i servers and their clients have separate seats inside the stage', (servers) => {
  for (const [width, height] of [
    [980, 770],
    [684, 640],
    [390, 0],
  ] as const) {
    const seating = computeLessonLayout({ width, height }, servers, 3, false);
    const { robotWidth, em } = seating;
    const overlaps = (a: Point, b: Point): boolean =>
      a !== b && Math.abs(a.x - b.x) < robotWidth && Math.abs(a.y - b.y) < 13 * em;
    expect(seating.servers.filter((a) => seating.servers.some((b) => overlaps(a, b)))).toEqual([]);
    expect(
      seating.servers.filter(
        ({ x, y }) => x < robotWidth / 2 || x > seating.width - robotWidth / 2 || y + 13 * em > seating.height,
      ),
    ).toEqual([]);

    expect(seating.clients).toHaveLength(3);
    expect(em).toBeGreaterThanOrEqual(11);
  }
});

test('no copy is called stale while its value is one of the answers', () => {
  const hasStale = ({ shown }: Scene): boolean =>
    shown.servers.some(({ znodes }) => znodes.some(({ isStale }) => isStale));
  expect([step(2, 5).before, step(5, 6).before, step(8, 1).after, step(8, 2).before].map(hasStale)).not.toContain(true);
  expect(hasStale(step(8, 2).after)).toBe(true);
});

test('the size of a quorum is withheld until the reader answers a question about it', () => {
  const tellsSize = ({ shown }: Scene): boolean =>
    shown.quorum !== null || shown.servers.some(({ acks }) => acks?.needed ?? acks?.committedAt);
  const questions = [step(1, 6), step(2, 4), step(5, 4), step(6, 1), step(6, 5)];
  expect([step(2, 3).after, step(6, 4).after, ...questions.map(({ before }) => before)].map(tellsSize)).not.toContain(
    true,
  );
  expect(questions.map(({ after }) => tellsSize(after))).not.toContain(false);
});

test("earlier replies don't show the order that a question asks about", () => {
  const { before, after } = step('lessons/half-a-menu', 6);
  expect([before, after].map(({ shown }) => shown.clients.some((each) => each.news.length > 0))).toEqual([false, true]);
});

test.for([
  ['{ alice: close }', 'once leader noted logged txn.body.type=closeSession', true],
  ['{ kill: alice }', 'once leader noted logged txn.body.type=closeSession', true],
  ['{ kill: leader }', 'no leader', false],
] as const)('after %s, a session without a deadline is ending only if there is a leader', ([line, until, isEnding]) => {
  const text = `
name: A session
clients: [{ name: alice, timeout: 4s }]
script: [until: alice is connected]
begin: alice is connected
beats: [{ say: Watch., do: ${line}, until: ${until} }]`;
  const { after } = scenesOf('lesson.yaml', text)[0]!;
  expect(client(after, 'alice').sessions).toMatchObject([{ expiresAt: null, end: null, isEnding }]);
});
