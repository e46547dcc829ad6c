import { expect, test } from 'vitest';
import { frameAt } from '../../web/worker/frame.ts';
import { QUERIES } from '../../web/worker/queries.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { ALL, NOTHING, sessionAt, stepUntil } from './moment.ts';

test('before the first event, every server is down and no message is in flight', () => {
  const frame = frameAt(sessionAt('basics/first-steps', 0), ALL);
  expect(frame.cursor).toMatchObject({ event: 0, time: 0, head: 0 });
  expect(frame.stage.servers.map(({ role }) => role)).toEqual(['down', 'down', 'down']);
  expect(frame.stage.messages).toEqual([]);
});

test('a view model is plain data, which can be posted to another thread', () => {
  const frame = frameAt(sessionAt('basics/first-steps', 500), ALL);
  expect(structuredClone(frame)).toEqual(frame);
  expect(JSON.parse(JSON.stringify(frame))).toEqual(frame);
});

test("a frame omits what wasn't requested", () => {
  const frame = frameAt(sessionAt('basics/first-steps', 500), NOTHING);
  expect(Object.keys(frame).toSorted()).toEqual([
    'cursor',
    'invariants',
    'lesson',
    'live',
    'narration',
    'outlook',
    'refusal',
    'stage',
  ]);
});

test('the same event gives the same view model whether the run came there, went back, or jumped', () => {
  const straight = frameAt(sessionAt('failures/leader-crash', 700), ALL);
  const session = sessionAt('failures/leader-crash', 850);
  moveTo(session, { event: 120 });
  moveTo(session, { event: 700 });
  const jumped = frameAt(session, ALL);
  moveTo(session, { event: 699 });
  moveTo(session, { step: 1, node: -1 });
  const stepped = frameAt(session, ALL);
  for (const frame of [jumped, stepped]) {
    expect(frame.cursor.hash).toBe(straight.cursor.hash);
    expect(frame.stage).toEqual(straight.stage);
    expect(frame.logs).toEqual(straight.logs);
    expect(frame.invariants).toEqual(straight.invariants);
  }
});

test('a looking server shows its vote and how many agree, a leader its role and epoch', () => {
  const session = sessionAt('basics/first-steps', 0);
  const voting = stepUntil(session, ({ stage }) => stage.servers.some(({ vote }) => vote !== null && vote.agree === 2));
  const voter = voting.stage.servers.find(({ vote }) => vote?.agree === 2);
  expect(voter).toMatchObject({ role: 'looking', label: 'LOOKING', phase: 'ELECTION', vote: { voters: 3 } });
  const leading = stepUntil(session, ({ stage }) =>
    stage.servers.some(({ role, serving }) => role === 'leading' && serving),
  );
  expect(leading.stage.servers.find(({ role }) => role === 'leading')).toMatchObject({
    name: 's3',
    epoch: 1,
    phase: 'BROADCAST',
  });

  expect(leading.narration?.text).not.toBe('');
});

test('a message in flight is shown with its family, type, and travel time', () => {
  const session = sessionAt('basics/first-steps', 0);
  const { stage, cursor } = stepUntil(session, ({ stage }) =>
    stage.messages.some(({ family }) => family === 'broadcast'),
  );
  const message = stage.messages.find(({ family }) => family === 'broadcast');
  expect(message).toMatchObject({ type: 'ACK', held: null });
  expect(message!.sentAt).toBeLessThanOrEqual(cursor.time);
  expect(message!.arriveAt).toBeGreaterThan(message!.sentAt);
});

test('the invariant indicator is dark until something can be checked, then shows that the invariants held', () => {
  expect(frameAt(sessionAt('basics/first-steps', 3), ALL).invariants).toMatchObject({ light: 'dark', first: null });
  const late = frameAt(sessionAt('basics/first-steps', 600), ALL);
  expect(late.invariants).toMatchObject({ light: 'held', violated: 0, first: null });
});

test('each invariant says what it guarantees and what would exercise it', async () => {
  const { properties } = await QUERIES.properties(sessionAt('basics/first-steps', 600));
  expect(properties.find(({ id }) => id === 'I-LOSS')).toMatchObject({ violation: null });
  for (const { title, exercisedBy } of properties) expect([title, exercisedBy]).not.toContain('');
});
