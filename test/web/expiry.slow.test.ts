// Explanation of an expired session. The inspector and the command show its owner, its last heartbeat, and what delayed
// the later ones.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { performClick, openSession } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch, type Session } from '../../web/worker/session.ts';
import { zablab } from '../support/command-line.ts';
import { expectAnswers, expectTexts, withoutFigures } from '../support/messages.ts';
import { eventOf, sessionAt } from './moment.ts';

const KEPT = 'test/kept/lock-expired.ndjson';

/** Explains the first event after the cursor that has a note of this type. */
function explained(
  session: Session,
  type: string,
): { readonly facts: readonly string[]; readonly steps: readonly string[] } {
  const { event } = activeBranch(session).eventLog.entries.find(({ notes }) =>
    notes.some((note) => note.type === type),
  )!;
  moveTo(session, { event });
  const { details, why } = eventOf(session);
  return { facts: details, steps: why.map(({ subject, text }) => `${subject} ${text}`.trim()) };
}

test('the session expiry of a partitioned real client is explained', async () => {
  const session = openSession({ text: readFileSync(KEPT, 'utf8'), file: 'session' });
  const { facts, steps } = explained(session, 'session-expired');
  await expectTexts('view/expiry.txt', { facts, steps });

  // The client learns of the expiry when it reconnects.
  const { event } = activeBranch(session).eventLog.entries.find(({ notes }) =>
    notes.some(
      (note) => note.type === 'outside-heard' && note.packet.type === 'CONNECTED' && /^0+$/.test(note.packet.session),
    ),
  )!;

  moveTo(session, { event });
  const { why } = eventOf(session);
  expect(why.slice(0, 3).map(({ text }) => text)).toEqual(steps.slice(0, 3).map((step) => step.replace(/^s\d /, '')));
  expect(why.at(-1)?.text).toContain('0x1a29812e1fc0000');
});

test("a simulated client's session expiry names the last heartbeat and what blocked the next one", async () => {
  const answers = [];
  for (const line of [
    '{"pause":"alice"}',
    '{"kill":"alice"}',
    '{"cut-off":"alice"}',
    '{"cut":"s1 > s3"}',
    '{"expire":"alice"}',
  ]) {
    const session = sessionAt('basics/first-steps', 900);
    performClick(session, line, session.time);
    moveTo(session, { time: session.time + 15_000_000 });
    const { facts, steps } = explained(session, 'session-expired');
    answers.push({ what: line, answer: [...facts, ...steps].map(withoutFigures) });
  }
  await expectAnswers('view/expiry-simulated.txt', answers);
});

test("a partition that healed earlier isn't blamed for a session expiry", () => {
  const session = sessionAt('basics/first-steps', 900);
  performClick(session, '{"cut":"s3 > s1"}', session.time);
  moveTo(session, { time: session.time + 3_000_000 });
  performClick(session, '{"mend":"s3 > s1"}', session.time);
  performClick(session, '{"pause":"alice"}', session.time);
  moveTo(session, { time: session.time + 15_000_000 });
  const { steps } = explained(session, 'session-expired');
  expect(steps.filter((step) => step.includes('s3 to s1'))).toEqual([]);
  expect(steps).toContain('alice is paused');
});

test("an isolated leader only proposes to expire a session, and Inspect says why that isn't enough", () => {
  const session = sessionAt('basics/first-steps', 900);
  performClick(session, '{"isolate":"leader"}', session.time);
  moveTo(session, { time: session.time + 15_000_000 });
  expect(explained(session, 'session-expired').facts).toContain(
    "s3 can't reach a quorum, so this proposal has no effect unless it commits later.",
  );
});

test('zablab run prints the explanation below the session expiry line', async () => {
  const { out } = await zablab(['run', KEPT, '--level', 'story']);
  const [, reasons = ''] = out.split(/because it timed out\n/);
  expect(reasons).toMatch(/^ +.* 127\.0\.0\.1:51806, .*\n +s3 .* 2\.200 s/);
  expect(reasons).toMatch(/\n +2\.715 s {2}the network /);
});
