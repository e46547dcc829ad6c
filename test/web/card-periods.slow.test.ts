// A result counts the same period in Story, Compare, and Metrics, and credits only what the record shows.

import { expect, test } from 'vitest';
import { latestResults, type FaultResult } from '../../src/view/live/fault-results.ts';
import { headlineText, impactText, listRemarks } from '../../web/text/fault-result.ts';
import { compareWith } from '../../web/worker/compare.ts';
import { requestMetrics } from '../../web/worker/live/request-metrics.ts';
import { openSession, performClick } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch, type Session } from '../../web/worker/session.ts';
import { repeats } from '../support/sample.ts';
import { playTo } from './live-run.ts';
import { openAtFault, playToMessage } from './menu-faults.ts';
import { openGroup, playMenuSequence, wait } from './menu-sequences.ts';

const cardsOf = (session: Session): FaultResult[] =>
  latestResults(activeBranch(session).eventLog.live.faults, Infinity, Infinity);
const impactOf = (result: FaultResult | null | undefined): string => impactText(result!).join('');

function play(clicks: readonly (readonly [second: number, line: object])[], until: number): Session {
  const session = openGroup(3);
  for (const [second, line] of clicks) playTo(session, second, line);
  return playTo(session, until);
}

/** Reads the clients' own notes. A card's period ends with the next fault that it doesn't name. */
function* checkCard(session: Session, card: FaultResult): Generator<string> {
  const { entries, live } = activeBranch(session).eventLog;
  const start = card.faults[0].event;
  const end = live.faults.actions.find(({ event, isRepair }) => !isRepair && event > card.event)?.event ?? Infinity;
  const notes = entries
    .filter(({ event }) => event >= start && event < end)
    .flatMap((entry) => entry.notes.map((note) => ({ ...entry, note })));
  const writes = notes.flatMap(({ note, at }) =>
    note.type === 'client-returned' && note.operation.op === 'setData' ? { at, error: note.error } : [],
  );

  // Other traffic has more kinds of writes.
  const errors = writes.filter(({ error }) => error !== 'OK').length;
  if (card.writes.failed + card.writes.unknown < errors) yield `it misses some of ${errors} errors`;
  if (card.impact.kind === 'unnoticed' && writes.some(({ error }) => error === 'CONNECTIONLOSS')) {
    yield 'a write was interrupted';
  }

  // A card that's running may be a second behind.
  const elected = notes.findLast(({ note }) => note.type === 'established');
  if (!card.isRunning && elected?.event !== card.elected?.event) yield 'it misses an election';
  if (card.downtime === null) return;

  const { from, to } = card.downtime;
  const inside = live.requests.requests.filter(({ isWrite, at, end: own }) => {
    return isWrite && at > from && own?.outcome === 'confirmed' && own.at < to;
  });
  if (inside.length > 0) yield 'a write succeeded while none was possible';

  const partsUs = card.parts.reduce((sum, { durationUs }) => sum + durationUs, 0);
  if (partsUs > 0 && Math.abs(to - from - partsUs) > 2000) yield "its parts don't add up";
}

test('after three faults from the menus, each card counts everything up to the next one', { tags: ['release'] }, () => {
  const found: string[] = [];
  let checked = 0;
  for (let seed = 1; seed <= repeats(100, 5); seed++) {
    const { session, clicks } = [...playMenuSequence(seed)].at(-1)!;
    for (const card of cardsOf(wait(session, 20e6))) {
      const where = `seed ${seed} (${clicks.map(({ label }) => label).join(', ')})`;
      found.push(...[...checkCard(session, card)].map((what) => `${where}: ${headlineText(card, null)} But ${what}`));
      checked += 1;
    }
  }

  expect(found).toEqual([]);
  expect(checked).toBeGreaterThan(5);
});

test('a card counts a cost that comes long after it has settled', () => {
  const script = '[{ wait: 2s }, { kill: s1 }, { wait: 20s }, { disconnect: alice }, { wait: 20s }]';
  const text = `name: Late\nclients: [{ name: alice, servers: s3 }]\nscript: ${script}`;
  const session = openSession({ text, file: 'late.yaml', event: 0 });
  expect(cardsOf(playTo(session, 10)).map(impactOf)).toEqual(['No client wrote in the meantime.']);
  expect(cardsOf(playTo(session, 30)).map(impactOf)).toEqual(['alice was interrupted.']);
});

test("a refused command counts, but doesn't move the card in Story", () => {
  const session = play([[3, { kill: 's3' }]], 10);
  const [before] = cardsOf(session);
  const [after] = cardsOf(playTo(playTo(session, 10, { alice: 'set /missing x' }), 12));
  expect([after!.writes.failed, after!.listedAt]).toEqual([before!.writes.failed + 1, before!.event]);
});

test('a write that a fault hits in flight counts for that fault, on its card and in Metrics', () => {
  const session = openAtFault();
  playToMessage(session, 'PROPOSAL');
  performClick(session, 'kill: leader', session.time);
  playTo(session, 12);

  const { report } = requestMetrics(session, { client: null, kind: null, width: 400, height: 200 });
  const unknown = [cardsOf(session)[0]!.writes, report.faults[0]!.totals, report.faultless].map((each) => each.unknown);
  expect(unknown).toEqual([1, 1, 0]);
});

test('Compare gives both branches one period, although one of them has two cards in it', () => {
  const session = play([[8, { kill: 's1' }]], 20);
  moveTo(session, { jumpTo: 5e6 });
  performClick(session, '{ disk: { server: s2, slow: 100 } }', 5e6);
  playTo(playTo(session, 8, { kill: 's1' }), 20);
  expect(cardsOf(session)).toHaveLength(2);

  const { mine, theirs } = compareWith(session, { branch: 0, since: null })!.costs!;
  expect([mine.result, theirs.result].map(impactOf)).toEqual(
    Array(2).fill(expect.stringMatching(/^alice was interrupted/)),
  );
});

test("a client that an earlier fault keeps waiting isn't called uninterrupted", () => {
  const session = play(
    [
      [3, { isolate: 'bob' }],
      [40, { dns: { server: 's1', resolves: 'false' } }],
    ],
    58,
  );
  expect(impactOf(cardsOf(session).at(-1))).toMatch(/^bob was still interrupted/);
});

test('a card tells the wait if the clients were stuck long before the quorum was lost', () => {
  const [card] = cardsOf(
    play(
      [
        [3, { hold: { type: 'ACK', from: 'followers' } }],
        [8, { kill: 's3' }],
        [8, { calm: 'all' }],
      ],
      16,
    ),
  );
  expect(impactOf(card)).toMatch(/^Writes stopped for [5-7](?:\.\d)? s\.$/);
});

test('only the repair that made a quorum possible says so', () => {
  const clicks = [
    [3, { kill: ['s1', 's2', 's3'] }],
    [4, { start: 's1' }],
    [5, { start: 's2' }],
  ] as const;
  expect(listRemarks(cardsOf(play(clicks, 12))[0]!)).toEqual([
    'No quorum was possible for 2 s.',
    '1 s after s1 was killed, you started s1.',
    '2 s after s2 was killed, you started s2, which made a quorum possible again.',
  ]);
});
