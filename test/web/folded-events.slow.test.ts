import { expect, test } from 'vitest';
import type { EventRow } from '../../src/view/timeline/event-row.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { openSession, performClick } from '../../web/worker/perform-action.ts';
import { QUERIES } from '../../web/worker/queries.ts';
import { searchEvents } from '../../web/worker/search-events.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch, extendBranch, type Session } from '../../web/worker/session.ts';
import { sampleOf } from '../support/sample.ts';
import { ALL, NOTHING, sessionAt } from './moment.ts';
import { playFaults, randomFaults } from './random-faults.ts';

function rowsOf(session: Session): readonly EventRow[] {
  return frameAt(session, { ...NOTHING, list: { mode: 'key', first: 0, count: 10_000 } }).list!.rows;
}

const sentences = (session: Session): string[] =>
  rowsOf(session).map(({ subject, text }) => `${subject} ${text}`.trim());

function play(ensemble: string, lines: readonly string[], untilUs: number): Session {
  const script = ['until: all serving', 'alice: create /alice', ...lines].map((line) => `  - ${line}\n`).join('');
  const session = openSession({
    text: `name: Folding\nensemble: ${ensemble}\nclients: [alice]\nscript:\n${script}`,
    file: 'folding.yaml',
  });
  extendBranch(session, untilUs, Infinity);
  return session;
}

const traffic = (rate: string): string => `workload: { clients: alice, do: set /alice $n, rate: ${rate} }`;

test('servers that do the same thing share a row', () => {
  expect(sentences(play('{ servers: 15 }', [], 100_000))[0]).toBe(
    'Each of 15 servers starts with an empty data directory',
  );
  expect(rowsOf(play('{ servers: 3 }', [], 100_000))[0]).toMatchObject({
    subject: 's1',
    folded: { detail: 'also s2 and s3' },
  });
});

test('faults share a row only if they come at the same time', () => {
  const session = play('{ servers: 5 }', ['kill: s4', 'wait: 400ms', 'kill: [s1, s2]', 'wait: 1s'], 5_000_000);
  const kills = rowsOf(session).filter(({ text }) => text.includes('killed'));
  expect(kills.map(({ subject, folded }) => [subject, folded?.detail])).toEqual([
    ['s4', undefined],
    ['s1', 'also s2'],
  ]);
});

test('lost pings never appear in the key events', () => {
  const session = play('{ servers: 3 }', ['link: { from: s3, to: s1, loss: 30% }'], 20_000_000);
  const notes = activeBranch(session).eventLog.entries.flatMap((entry) => entry.notes);
  expect(notes.filter((note) => note.type === 'packet-dropped' && note.packet === 'PING').length).toBeGreaterThan(2);
  expect(sentences(session).filter((text) => /PING|dropped/.test(text))).toEqual([]);
});

test("background writes count up in one row, and the user's own write starts a new one", () => {
  const session = play('{ servers: 3 }', [traffic('2/s'), 'wait: 5.2s', 'alice: create /mine'], 9_500_000);
  const texts = sentences(session).slice(-4);
  expect(texts).toEqual([
    expect.stringMatching(/^1\d writes confirmed \(1\d in all\)$/),
    expect.stringContaining('commits'),
    expect.stringContaining('created /mine'),
    expect.stringMatching(/^\d writes confirmed \(2\d in all\)$/),
  ]);

  const row = rowsOf(session).at(-4)!;
  moveTo(session, { event: row.folded!.firstEvent });
  expect(sentences(session).at(-4)).toBe('1 write confirmed (2 in all)');
});

test.each(sampleOf([1, 2, 3], 1))(
  'the rows account for every key event and every background write (seed %i)',
  (seed) => {
    const plan = randomFaults(seed);
    const line = '{"workload":{"clients":["alice","bob"],"do":"create -s /n","rate":"2/s"}}';
    const faults = [...plan.faults, { at: 19_000_000, line: '{"kill":"bob"}' }];
    const session = playFaults({ ...plan, faults, harmless: { at: 1_500_000, line } }, 20_000_000);
    const { score } = frameAt(session, NOTHING).live;
    const { eventLog } = activeBranch(session);
    const rows = rowsOf(session);
    for (const outcome of ['confirmed', 'failed', 'unknown'] as const) {
      const shown = rows.reduce(
        (sum, { subject }) => sum + Number(new RegExp(`(\\d+) writes? ${outcome}`).exec(subject)?.[1] ?? 0),
        0,
      );
      expect(shown).toBe(score[outcome]);
    }

    const covers = ({ event, folded }: EventRow, id: number): boolean =>
      folded?.isTraffic !== true && (folded?.firstEvent ?? event) <= id && id <= event;
    expect(eventLog.keyEvents.filter(({ event }) => rows.filter((row) => covers(row, event)).length !== 1)).toEqual([]);
  },
);

test('a folded row unfolds to its latest events', async () => {
  const session = play('{ servers: 3 }', [traffic('5/s')], 6_000_000);
  const unfold = ({ event, folded }: EventRow) =>
    QUERIES.unfoldedEvents(session, { first: folded!.firstEvent, last: event, isTraffic: folded!.isTraffic === true });
  const rows = rowsOf(session);
  expect((await unfold(rows[0]!)).rows.map(({ subject }) => subject).sort()).toEqual(['s1', 's2', 's3']);
  const { rows: writes, earlier } = await unfold(rows.at(-1)!);
  expect(rows.at(-1)!.subject).toBe(`${earlier + writes.length} writes confirmed`);
  expect(writes.filter(({ text }) => /^set \/alice \d+ → ok/.test(text))).toHaveLength(20);
});

test('a leader only proposes to expire a session, which is named after its client', () => {
  expect(sentences(play('{ servers: 3 }', ['partition: [[leader]]'], 13_000_000))).toContain(
    "s3 proposes to expire alice's session because it timed out",
  );
});

test("a script line that the user's fault left waiting isn't reported as a failure", () => {
  const session = sessionAt('basics/alices-note', 1);
  extendBranch(session, Infinity, Infinity, () =>
    activeBranch(session).eventLog.entries.some(({ txn }) => txn?.body.type === 'create'),
  );

  performClick(session, '{"kill":"s3"}', 0);
  extendBranch(session, 70_000_000, 20_000, () => activeBranch(session).simulation.monitor.outcome.scriptDone);
  expect(activeBranch(session).simulation.monitor.outcome.decided.some(({ ok }) => !ok)).toBe(true);
  expect(sentences(session).filter((text) => text.includes('until'))).toEqual([]);
  expect(sentences(play('{ servers: 3 }', ['{ until: no leader, within: 1s }'], 3_000_000)).at(-1)).toContain('until');
});

test.each([
  ['2/s', 8],
  ['20/s', 1],
])('at %s, Logs shows %i single transactions', (rate, singles) => {
  // The latest step's write gets a column of its own, so the script ends with a read.
  const session = play('{ servers: 3 }', ['alice: ls /', traffic(rate)], 6_000_000);
  const { columns } = frameAt(session, { ...ALL, logs: { ...ALL.logs!, width: 200 } }).logs!;
  expect(columns.filter(({ from, to }) => from === to)).toHaveLength(singles);
  expect(columns).toHaveLength(singles + 1);
});

test.each(sampleOf([1, 2, 3], 1))(
  'searching for an outcome lists as many writes as the scoreboard counts (seed %i)',
  (seed) => {
    const plan = randomFaults(seed);
    const line = '{"workload":{"clients":["alice","bob"],"do":"create -s /n","rate":"2/s"}}';
    const faults = [
      { at: 1_800_000, line: '{"isolate":"leader"}' },
      ...plan.faults,
      { at: 19_000_000, line: '{"kill":"bob"}' },
    ];

    const session = playFaults({ ...plan, faults, harmless: { at: 1_500_000, line } }, 20_000_000);
    const { score } = frameAt(session, NOTHING).live;
    const expected = {
      confirmed: /→ created/,
      failed: /→ [A-Z]+$|never sent|no reply/,
      unknown: /outcome unknown|EXPIRED|no reply/,
      lost: /later leader/,
    };

    for (const outcome of ['confirmed', 'failed', 'unknown', 'lost'] as const) {
      const { rows } = searchEvents(session, { text: outcome, within: null });
      expect(rows).toHaveLength(score[outcome]);
      expect(rows.filter(({ text }) => !text.startsWith('create -s /n') || !expected[outcome].test(text))).toEqual([]);
    }

    expect(score.unknown).toBeGreaterThan(0);
  },
);
