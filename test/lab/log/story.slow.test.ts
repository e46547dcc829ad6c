// The story's sentences agree with the disk, however a program stores its log, and a failure's steps show the mistake.

import { expect, test } from 'vitest';
import {
  FIRST_SCRIPTED_SEED,
  generateRunPlan,
  PRACTICE_SEEDS,
  seedsForStep,
} from '../../../src/lab/replicated-log/plan.ts';
import { executePlan } from '../../../src/lab/replicated-log/run.ts';
import type { RunOutcome } from '../../../src/lab/replicated-log/state.ts';
import { partitionsAfter } from '../../../src/lab/trace/partitions.ts';
import { readTrace } from '../../../src/lab/trace/read.ts';
import { tellStory } from '../../../src/lab/trace/story/story.ts';
import { tellRun } from '../../../src/lab/trace/write.ts';
import { sampleOf } from '../../support/sample.ts';
import { edited, PAXOS, RAFT, ZAB_PHASES } from './edits.ts';
import { inProcess } from './in-process.ts';
import { storyText } from './story-text.ts';
import { LAYOUTS, MULTI_PAXOS, studentRaft } from './student-programs.ts';

type Layout = keyof typeof LAYOUTS;

const UNREADABLE = 'pages of entries';
const READABLE = (Object.keys(LAYOUTS) as Layout[]).filter((layout) => layout !== UNREADABLE);
const ALWAYS_TRUNCATES = ['if (m.entries.some(', 'if (true || m.entries.some('] as const;

const play = (source: string, step: number, seed: number): RunOutcome =>
  executePlan(generateRunPlan(step, seed), inProcess(source));

function firstFailure(source: string, step: number): RunOutcome {
  for (const seed of seedsForStep(step, 0, PRACTICE_SEEDS).filter((each) => each >= FIRST_SCRIPTED_SEED)) {
    const outcome = play(source, step, seed);
    if (outcome.violation !== null) return outcome;
  }
  throw new Error('the mistake breaks no rule');
}

/** The indexes that a sentence names after a verb. */
function claimed(text: string, verb: string): number[] {
  const list =
    new RegExp(String.raw`${verb} (?:\x60.*? as )?entr(?:y|ies) (\d+(?:(?: to |,? and |, )\d+)*)`).exec(text)?.[1] ??
    '';
  return [...list.matchAll(/(\d+)(?: to (\d+))?/g)].flatMap(([, from, to = from]) =>
    Array.from({ length: Number(to) - Number(from) + 1 }, (_, i) => Number(from) + i),
  );
}

/** Compares each sentence with the log that the program printed before its write. */
function checkSentences(outcome: RunOutcome, verbsSeen: Set<string>): string[] {
  const { trace, story } = tellRun(outcome);
  const logs = new Map<string, Map<number, readonly unknown[]>>();
  return trace.events.flatMap((event, i) => {
    if (event.type === 'network') return [];
    const printed = event.actions.findLast(
      (action, at) => action.do === 'log' && (event.type === 'start' || event.actions[at + 1]?.do === 'persist'),
    );
    const { text } = story.rowAt(i + 1);
    if (printed?.do !== 'log') return /stores|deletes|rewrites|compacts/.test(text) ? [text] : [];

    const [base, items] = JSON.parse(printed.text) as [number, unknown[][]];
    const [old, log] = [logs.get(event.node), new Map(items.map((item, at) => [base + at + 1, item]))];
    logs.set(event.node, log);
    if (event.type === 'start' || old === undefined) return [];

    const hasNewRequest = (index: number): boolean => old.get(index)?.[1] !== log.get(index)?.[1];
    const truth = {
      stores: [...log.keys()].filter(hasNewRequest),
      deletes: [...old.keys()].filter((index) => index > base && hasNewRequest(index)),
      compacts: [...old.keys()].filter((index) => index <= base),
      rewrites: [...log.keys()].filter(
        (index) => !hasNewRequest(index) && old.get(index)?.join() !== log.get(index)?.join(),
      ),
    };

    return Object.entries(truth).flatMap(([verb, indexes]) => {
      if (indexes.length > 0) verbsSeen.add(verb);
      return claimed(text, verb).join() === indexes.join() ? [] : [`${text} It really ${verb} [${indexes.join()}].`];
    });
  });
}

test.for(READABLE)(
  'the sentences about %s agree with the disk, in a correct and a wrong program',
  { tags: ['release'] },
  (layout) => {
    const correct = studentRaft(layout);
    const wrong = edited(correct, [ALWAYS_TRUNCATES]);
    const seeds = sampleOf([1, 2, 3, 4, 5, 6, 7, 8], 1).map((seed) => seed + READABLE.indexOf(layout));
    const runs = [firstFailure(wrong, 4), ...seeds.flatMap((seed) => [play(correct, 6, seed), play(wrong, 5, seed)])];

    const verbs = new Set<string>();
    expect(runs.flatMap((run) => checkSentences(run, verbs))).toEqual([]);
    expect([...verbs]).toEqual(expect.arrayContaining(['stores', 'deletes', 'compacts']));
  },
);

test.for([
  ['Raft', RAFT],
  ['Zab', ZAB_PHASES],
  ['Paxos', PAXOS],
  ["a student's Raft", studentRaft('a key per entry, from 0')],
] as const)('compaction in %s is never a loss', { tags: ['release'] }, ([, source]) => {
  const texts = sampleOf([1, 2, 3, 4], 1).flatMap((seed) =>
    tellRun(play(source, 7, seed)).story.rows.map(({ text }) => text),
  );
  expect(texts.filter((text) => text.includes('has applied'))).toEqual([]);
  expect(texts.join()).toContain('compacts entries');
});

test.for([...READABLE, UNREADABLE] as const)(
  'with %s, a failure opens where the applied entry is deleted, also from its file',
  (layout) => {
    const { story, text } = tellRun(firstFailure(edited(studentRaft(layout), [ALWAYS_TRUNCATES]), 4));
    const row = story.rowAt(story.opening!);
    const told = [row.text, ...row.remarks].join('\n');
    expect(told).toMatch(layout === UNREADABLE ? /saves `page\d/ : /deletes entry \d, which s\d has applied/);
    expect(told).toMatch(/a duplicate[^]*Only 1 of 3 servers has/);
    expect(story.rows.some((each) => each.text.includes('stores'))).toBe(layout !== UNREADABLE);
    expect(tellStory(readTrace(text, 'run')).rows).toEqual(story.rows);
  },
);

const ONE_LIST = studentRaft('one list').replace(/tell\(\) \{.*/, 'tell() {}');

test("a trace's partitions are those of its run, even where they overlap", () => {
  let overlaps = 0;
  for (let seed = 1; seed <= 12; seed++) {
    const outcome = play(ONE_LIST, 3, seed);
    const { trace, numbers } = tellRun(outcome);
    const asStoredEarlier = (events: typeof trace.events) => {
      const earlier = { ...trace, events: events.map((event) => ({ ...event, partition: undefined })) };
      return readTrace(JSON.stringify(earlier), 'a.trace.json').events;
    };
    const reworded = trace.events.map((event) => ({ ...event, text: 'something changes' }));
    const [stored, storedReworded] = [asStoredEarlier(trace.events), asStoredEarlier(reworded)];
    const sides: string[] = [];
    for (const [id, { line }] of outcome.entries.entries()) {
      const side = JSON.stringify(line['side']);
      if (line['event'] === 'cut') sides.push(side);
      else if (line['event'] !== 'heal') continue;
      else if (line['side'] === undefined) sides.length = 0;
      else sides.splice(sides.indexOf(side), 1);

      if (sides.length > 1) overlaps++;
      const sidesIn = (events: typeof trace.events) =>
        partitionsAfter(events, numbers[id]!).map((each) => JSON.stringify(each.side));
      expect(sidesIn(reworded)).toEqual(sides);
      expect(sidesIn(stored)).toEqual(sides);
      expect(sidesIn(storedReworded)).toEqual([]);
    }
  }
  expect(overlaps).toBeGreaterThan(0);
});

test.for<[string, string, number, string, string, RegExp]>([
  [
    'an ack for entries that were never compared',
    ONE_LIST,
    5,
    'ack(true, m.prev + m.entries.length)',
    'ack(true, this.last)',
    /prev: 1.*entries: \[\][^]*match: 4[^]*> \d+\. .*applies entry 2[^>]*Only 1 of 3/,
  ],
  [
    'a vote that ignores terms',
    ONE_LIST,
    5,
    'm.lastTerm - this.termAt(this.last) || ',
    '',
    /lastTerm: 1.*\n.*\n.*\n.*ok: true.*\n.*disk held.*\(term 2\)\.\n.*> \d+\. +s\d becomes the leader.*but it lacks/,
  ],
  [
    'a vote that a restart loses',
    ONE_LIST,
    3,
    'this.voted = from; this.save();',
    'this.voted = from;',
    /^Two servers became[^]*\d\. +s3 restarts\.\n(?!.*voted)[^]*> \d+\. +s3[^]*it sent `vote/,
  ],
  [
    'a read from local state',
    ONE_LIST,
    5,
    'this.waiting[r.client] = r.n;',
    "if (r.op == 'get') return answer(r, this.kv[r.key] ?? ''); this.waiting[r.client] = r.n;",
    /^A read missed[^]*heard from no other server/,
  ],
  [
    'a rejection that the leader ignores',
    ONE_LIST,
    5,
    'this.next[from] = Math.min',
    'if (m.ok) this.next[from] = Math.min',
    /never catches up[^]*> \d+\. .*shows no reaction\.\n.*ok: false.*\n.*lacks entry 2.*\n.*keeps repeating on s\d: \d{3} times/,
  ],
  [
    'a heartbeat that sets no timer',
    ONE_LIST,
    3,
    "timer('election', 150, 300); // heard",
    '//',
    /receives `append`.*\n.*\n.*It sets no timer/,
  ],
  [
    'a hang after an old leader overwrote entries',
    ONE_LIST,
    5,
    'if (m.term < this.term) return ack(false, this.done);',
    '',
    /never gets a reply[^]*> \d+\. +s\d deletes .*has applied.*\n.*`append \{term: 1/,
  ],
  [
    'a Paxos leader that adopts the oldest value',
    MULTI_PAXOS,
    6,
    'each.b > best[slot].b',
    'each.b < best[slot].b',
    /> \d+\. .*lacks `append x a2`.*\n.*\{b: 23, v: append x a2\}.*\n.*slot: 2, v: append x b1/,
  ],
  [
    'a Paxos acceptor that breaks its promise',
    MULTI_PAXOS,
    5,
    "'p2a' && m.b >= this.promised",
    "'p2a'",
    /> \d+\. +s\d deletes.*\n.*`p2a \{b: 11[^]*disk held `promised: 22`/,
  ],
])('the steps show %s', ([, source, step, found, by, evidence]) => {
  expect(storyText(firstFailure(edited(source, [[found, by]]), step))).toMatch(evidence);
});
