// A lesson's handshake shows what was sent and saved, in order, and nothing that hasn't happened yet.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { HandshakeBlock, HandshakeRow } from '../../src/view/lesson/handshake/blocks.ts';
import { listFoldable } from '../../src/view/lesson/handshake/folding.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { handshakeAtCursor } from '../../web/worker/sequence-chart.ts';
import { activeBranch, cursorEvent, type Session } from '../../web/worker/session.ts';
import { expectTexts } from '../support/messages.ts';
import { replayRun } from './chart-oracles.ts';
import { playStep } from './lesson-player.ts';
import { NOTHING } from './moment.ts';

const rowsOf = (blocks: readonly HandshakeBlock[]): HandshakeRow[] => blocks.flatMap(({ rows }) => rows);

function printRow(row: HandshakeRow): string {
  const names = (nodes: readonly number[]): string => nodes.map((node) => `s${node + 1}`).join(', ');
  if ('nodes' in row) return `${names(row.nodes)}: ${row.text}`;
  if (row.kind !== 'message') return row.text;

  const route = `${names([row.from])} → ${names(row.arrows.map(({ to }) => to))}`;
  return [`${route}: ${row.name} ${row.detail}`, row.trouble, row.paperName].filter((part) => part !== '').join(' | ');
}

function print(blocks: readonly HandshakeBlock[]): string[] {
  return blocks.flatMap((block) => {
    const { label, gist, rows } = block;
    return listFoldable(blocks).always.includes(block)
      ? gist.map((row) => `[${label}] ${printRow(row)}`)
      : [`[${label}]`, ...rows.map(printRow)];
  });
}

/** Compares the rows with a replay of the run, and with the disks. */
function* compareWithRun(session: Session, blocks: readonly HandshakeBlock[], since: number): Generator<string> {
  const rows = rowsOf(blocks);
  const events = replayRun(session).events.slice(since, cursorEvent(session));
  if (rows.some(({ event }, i) => event < (rows[i - 1]?.event ?? 0) || event > cursorEvent(session))) {
    yield 'a row is out of order';
  }

  const steps = /INFO$|^(?:ACKEPOCH|DIFF|TRUNC|SNAP|NEWLEADER|UPTODATE)$/;
  const sent = events.flatMap(({ id, node, effect }) =>
    effect?.type === 'send' && steps.test(effect.packet.type) ? `${id} ${node} ${effect.packet.type}` : [],
  );
  const drawn = rows.flatMap((row) =>
    row.kind === 'message' && steps.test(row.name) ? `${row.event} ${row.from} ${row.name}` : [],
  );
  if (drawn.join() !== sent.join()) yield `draws ${drawn.join()} for ${sent.join()}`;

  for (const { node, name, acceptedEpoch, epoch, zxid } of frameAt(session, NOTHING).lesson!.servers) {
    const saves = rows.flatMap((row) => (row.kind === 'save' && row.nodes.includes(node) ? row.text : []));
    const onDisk = [
      [/acceptedEpoch/, acceptedEpoch],
      [/currentEpoch/, epoch],
      [/\./, zxid],
    ] as const;
    for (const [kind, value] of onDisk) {
      const last = saves.findLast((text) => kind.test(text));
      if (last?.split(' ').includes(String(value)) === false) yield `${name} ${last}, but its disk has ${value}`;
    }
  }
}

function playLesson(text: string, steps = Infinity) {
  const session = openSession({ text, file: 'lesson.yaml' });
  const begun: number[] = [];
  const look = (): HandshakeBlock[] => handshakeAtCursor(session, begun[0]!);
  return activeBranch(session)
    .run.scenario.document.beats!.slice(0, steps)
    .map((beat) => {
      const starts: HandshakeBlock[][] = [];
      playStep(session, beat, begun, () => void starts.push(look()));
      const after = look();
      const mistakes = [...compareWithRun(session, after, begun[0]!)];

      const [event, time] = [cursorEvent(session), session.time];
      moveTo(session, { event: begun.at(-1)! });
      const revisited = look();
      moveTo(session, { event });
      session.time = time;
      return { before: starts[0]!, after, revisited, mistakes };
    });
}

const shipped = (name: string, steps?: number) =>
  playLesson(readFileSync(`scenarios/lessons/${name}.yaml`, 'utf8'), steps);
const LESSONS = {
  17: shipped('an-epoch-nobody-led'),
  18: shipped('on-two-disks'),
  19: shipped('12-the-day-they-forgot', 5),
};
const STEPS = Object.values(LESSONS).flat();
const step = (lesson: keyof typeof LESSONS, number: number) => LESSONS[lesson][number - 1]!;

function afterOwnStep(lines: string, until: string, begin = 'all serving && alice is connected'): HandshakeBlock[] {
  const head = `name: Own\nclients: [alice]\nscript: [until: all serving, until: alice is connected]\nbegin: ${begin}`;
  return playLesson(`${head}\nbeats: [{ say: Watch., figure: handshake, do: [${lines}], until: "${until}" }]`)[0]!
    .after;
}

test('the steps come to rest with these rows', async () => {
  const shown = [
    [17, 4],
    [17, 5],
    [17, 6],
    [18, 1],
    [18, 4],
    [18, 7],
    [18, 9],
    [19, 2],
  ] as const;
  const pictures = shown.map(([lesson, number]) => [`${lesson}.${number}`, print(step(lesson, number).after)]);
  await expectTexts('view/handshakes.txt', Object.fromEntries(pictures));
});

test('every message of a handshake has its row, and the last save agrees with the disk', () => {
  expect(STEPS.flatMap(({ mistakes }) => mistakes)).toEqual([]);
});

test('a question looks the same after its step has been played', () => {
  expect(STEPS.map(({ revisited }) => print(revisited))).toEqual(STEPS.map(({ before }) => print(before)));
});

test("a question's rows don't have its answer", () => {
  expect(print(step(18, 2).before).join()).not.toContain('DIFF');
  expect(print(step(18, 3).before).join()).not.toMatch(/s1: saves (?:history|currentEpoch)/);
  expect(print(step(18, 3).after).at(-1)).toBe('s1: saves history through 1.3');
  expect(print(step(19, 5).before).join()).not.toMatch(/s3 wins|s1: saves currentEpoch/);
});

test('a rewind starts over', () => {
  expect(step(18, 5).before).toEqual([]);
});

test('the last phase never folds, and the others fold oldest first, to what they came to', () => {
  expect(
    listFoldable(step(17, 6).after).forRoom.map(
      ({ label, gist }) => `${label}: ${gist.map(({ kind }) => kind).join()}`,
    ),
  ).toEqual(['Election: elected', 'Discovery: refused,promised', 'Synchronization: established']);
  expect(listFoldable(step(18, 7).after).forRoom.map(({ label }) => label)).toEqual(['Election', 'Discovery']);
});

test('the refusal that a step asks about stays open, and the TRUNC that follows is folded away', () => {
  const { before, after } = step(17, 6);
  const { always, forRoom } = listFoldable(after, rowsOf(before).at(-1)!.event);
  expect([always, forRoom].map((blocks) => blocks.map(({ label }) => label))).toEqual([
    ['Epoch 1', 'Synchronization', 's3 joins'],
    ['Election'],
  ]);
  expect(always.flatMap(({ gist }) => gist.map(printRow)).join()).not.toContain('TRUNC');
});

test('an outcome belongs to the server that it begins with, or else to the one that commits', () => {
  const outcomes = STEPS.flatMap(({ after }) => rowsOf(after)).filter((row) => 'node' in row);
  expect(outcomes.length).toBeGreaterThan(20);
  expect(outcomes.filter(({ node, text }) => /s\d/.exec(text)?.[0] !== `s${node + 1}`)).toEqual([]);
});

test("only a leader's save says that it doesn't wait for acks, also when none has come", () => {
  const saves = (lesson: 17 | 18, number: number) =>
    print(step(lesson, number).after).filter((row) => row.includes('saves currentEpoch'));
  expect(saves(17, 4)).toEqual(['s1: saves currentEpoch 3', 's3: saves currentEpoch 3 without waiting for acks']);
  expect(saves(18, 6)).toEqual(['s2: saves currentEpoch 2 without waiting for acks']);
});

test('a learner whose leader has died says how long it may wait', () => {
  const lines =
    '{ hold: { type: LEADERINFO, to: s1 } }, { kill: s3 }, { until: LEADERINFO from s2 to s1 in flight }, { kill: s2 }';
  expect(print(afterOwnStep(lines, '1s')).at(-1)).toBe('s1 is still waiting for s2, and will time out within 19 s');
  expect(print(afterOwnStep(lines, '21s')).join()).not.toContain('still waiting');
});

test('a handshake that began before the lesson is drawn whole', () => {
  expect(print(afterOwnStep('{ wait: 1ms }', 'all serving', 's3 has acceptedEpoch 1')).join()).toMatch(
    /wins.*FOLLOWERINFO.*NEWLEADER/,
  );
});

test('a snapshot is one save', () => {
  const rows = print(
    afterOwnStep('{ kill: s1 }, { alice: create /a }, { wait: 9ms }, { wipe: s1 }, { start: s1 }', 's1 serving'),
  );
  expect(rows.slice(rows.indexOf('[s1 joins]')).join()).toMatch(
    /SNAP.*NEWLEADER,s1: saves history[^,]*,s1: saves currentEpoch/,
  );
});

test('only the latest writes are listed, and no sessions', () => {
  const proposals = (lines: string): string[] =>
    print(afterOwnStep(lines, '300ms')).filter((row) => row.includes('PROPOSAL'));
  expect(proposals('{ alice: close }')).toEqual([]);
  expect(proposals('{ workload: { clients: alice, do: create -s /a, rate: 100/s } }')).toHaveLength(12);
});
