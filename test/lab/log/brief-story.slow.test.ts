// A failure's list of steps is short, points at the right server, and says only what happened in the run.

import { expect, test } from 'vitest';
import {
  FIRST_SCRIPTED_SEED,
  generateRunPlan,
  PRACTICE_SEEDS,
  seedsForStep,
} from '../../../src/lab/replicated-log/plan.ts';
import type { ProgramAction } from '../../../src/lab/replicated-log/protocol.ts';
import { executePlan } from '../../../src/lab/replicated-log/run.ts';
import type { RunEntry, RunOutcome } from '../../../src/lab/replicated-log/state.ts';
import { messageText } from '../../../src/lab/trace/payloads.ts';
import { briefRows, formatRows } from '../../../src/lab/trace/story/lines.ts';
import { entryText } from '../../../src/lab/trace/story/phrases.ts';
import { tellRun } from '../../../src/lab/trace/write.ts';
import { sampleWhere } from '../../support/sample.ts';
import { edited, ZAB } from './edits.ts';
import { inProcess } from './in-process.ts';
import { MISTAKES } from './mistakes.ts';
import { storyText } from './story-text.ts';
import { studentRaft } from './student-programs.ts';
import { UNSAVED_CHANGES } from './unsaved-changes.ts';

function firstFailure({ source, step }: { source: string; step: number }): RunOutcome {
  const programs = inProcess(source);
  for (const seed of seedsForStep(step, 0, PRACTICE_SEEDS).filter((each) => each >= FIRST_SCRIPTED_SEED)) {
    const outcome = executePlan(generateRunPlan(step, seed), programs);
    if (outcome.violation !== null) return outcome;
  }
  throw new Error('the mistake breaks no rule');
}

const mistake = (name: string) => [...MISTAKES, ...UNSAVED_CHANGES].find((each) => each.name.includes(name))!;

/** The reference's entry on a server's disk after the run's entry `last`. */
function storedEntry({ entries, names }: RunOutcome, server: string, index: string, last: number): unknown {
  const actions = entries.slice(0, last + 1).flatMap((entry) => (names[entry.server] === server ? entry.actions : []));
  return actions
    .flatMap((action) =>
      action.do === 'persist' && `log/${index}` in action.values ? [action.values[`log/${index}`]] : [],
    )
    .at(-1);
}

type Check = (run: RunOutcome, id: number, entry: RunEntry, parts: string[]) => void;

/**
 * Each sentence, with a check against the lines that the programs got and printed. `id` is the position of `entry` in
 * the run.
 */
const SENTENCES: readonly (readonly [RegExp, Check])[] = [
  [
    /^Its last `(\w+)` from (.+) was `(.+)`\.$/,
    ({ entries }, id, { server }, [kind, senders, text]) => {
      for (const [sender] of senders!.matchAll(/s\d/g)) {
        const heard = entries.slice(0, id + 1).filter((each) => each.server === server && each.line['from'] === sender);
        expect(
          heard.map(({ line }) => messageText(line['message'])).findLast((each) => each.startsWith(`${kind} `)),
        ).toBe(text);
      }
    },
  ],
  [
    /^Its log now has (.+) as entry (\d+), where (s\d) had (.+)\.$/,
    (run, id, { server, cause }, [own, index, sender, theirs]) => {
      expect(entryText(storedEntry(run, run.names[server]!, index!, id))).toBe(own);
      expect(entryText(storedEntry(run, sender!, index!, cause))).toBe(theirs);
    },
  ],
  [
    /^(s\d) lacks entry (\d+), `\w+ \w (\w+)`.*, but none of (s\d)'s later messages to it has that write\.$/,
    (run, id, { server }, [behind, index, write, leader]) => {
      const { entries, names } = run;
      const actions = entries.slice(id).flatMap((each) => (each.server === server ? each.actions : []));
      const sent = actions.filter((action) => action.do === 'send' && names[action.to] === behind);
      expect([names[server], sent.length > 0]).toEqual([leader, true]);
      expect(JSON.stringify(storedEntry(run, leader!, index!, id))).toContain(`"${write} "`);
      expect(JSON.stringify([sent, storedEntry(run, behind!, index!, entries.length)])).not.toContain(`"${write} "`);
    },
  ],
  [
    /^It answers without saving `\w+ \w (\w+)`.* as entry (\d+), which (s\d) then applies\.$/,
    (run, id, { server, line, actions }, [write, index, leader]) => {
      const applies = run.entries.slice(id).flatMap((each) => (run.names[each.server] === leader ? each.actions : []));
      expect([line['from'], JSON.stringify(line)]).toEqual([leader, expect.stringContaining(`"${write} "`)]);
      expect(actions).toContainEqual(expect.objectContaining({ do: 'send', to: run.names.indexOf(leader!) }));
      expect(JSON.stringify(storedEntry(run, run.names[server]!, index!, id) ?? null)).not.toContain(`"${write} "`);
      expect(applies).toContainEqual(expect.objectContaining({ do: 'apply', index: Number(index) }));
    },
  ],
  [
    /^It set timer `(\w+)` /,
    ({ entries }, _, { line, cause }, [name]) => {
      expect(line['name']).toBe(name);
      expect(entries[cause]?.actions).toContainEqual(expect.objectContaining({ do: 'timer', name }));
    },
  ],
];

const SAMPLE =
  /votes twice|higher term$|duplicated ack|decrement nextIndex|late heartbeat|prevLogTerm|without a majority|entries as a follower/;

test('the sentences agree with the run, and a typical story has at most 20 lines', () => {
  const seen = new Set<RegExp>();
  const mistakes = MISTAKES.filter(({ name, step }) => name.startsWith('Raft') && step < 7);
  const lengths = sampleWhere(mistakes, ({ name }) => SAMPLE.test(name)).map((each) => {
    const run = firstFailure(each);
    const { trace, story, numbers } = tellRun(run);
    for (const { event, remarks, briefRemarks } of briefRows(story)) {
      expect(remarks).toEqual(expect.arrayContaining([...briefRemarks]));
      const id = numbers.indexOf(event);
      for (const [pattern, check] of SENTENCES) {
        for (const [, ...parts] of remarks.map((remark) => pattern.exec(remark)).filter((match) => match !== null)) {
          check(run, id, run.entries[id]!, parts);
          seen.add(pattern);
        }
      }
    }
    return formatRows(trace, story, briefRows(story)).length;
  });

  expect(seen.size).toBe(SENTENCES.length);
  expect(lengths.sort((a, b) => a - b)[Math.floor(lengths.length / 2)]).toBeLessThanOrEqual(20);
});

test.for<[string, { source: string; step: number }, 'the leader' | 'the follower']>([
  ['a Raft leader ignores rejections', mistake('decrement nextIndex'), 'the leader'],
  [
    'a Zab leader sends only its last entry',
    {
      step: 4,
      source: edited(ZAB, [
        ['after, log: this.log.slice(after - this.snap.index)', 'after: this.last - 1, log: this.log.slice(-1)'],
      ]),
    },
    'the leader',
  ],
  ['a follower ignores the commit index', mistake('ignores leaderCommit'), 'the follower'],
  [
    'a follower rejects the entries that it needs',
    {
      step: 4,
      source: edited(studentRaft('one list'), [
        ['if (m.prev < this.cp.at || ', 'if (m.entries.length > 2 || m.prev < this.cp.at || '],
      ]),
    },
    'the follower',
  ],
])('when %s, the story starts at the culprit', ([, program, culprit]) => {
  const run = firstFailure(program);
  const { story, numbers } = tellRun(run);
  const { server } = run.entries[numbers.indexOf(story.opening!)]!;
  const leader = run.entries.findLast(({ actions }) => actions.some((action) => action.do === 'lead'))!.server;
  expect(server).toBe(culprit === 'the leader' ? leader : run.violation?.stuck);
});

test('the story makes no claim about the writes in messages that it cannot read', () => {
  const source = edited(mistake('decrement nextIndex').source, [
    ['entries, commit: this.commit });', 'entries: btoa(JSON.stringify(entries)), commit: this.commit });'],
    ['this.onAppend(from, m);', 'this.onAppend(from, { ...m, entries: JSON.parse(atob(m.entries)) });'],
  ]);
  expect(storyText(firstFailure({ source, step: 4 }))).toMatch(/never catches up(?![^]*later messages)/);
});

test('an ignored rejection cites the line that sends the same message again, and leaves out the follower that keeps up', () => {
  const run = firstFailure(mistake('decrement nextIndex'));
  const lines = [{ file: 'log.ts', line: 7 }];
  const locate = (actions: readonly ProgramAction[]) =>
    actions.map((action) => (action.do === 'send' ? { ...action, lines } : action));
  const entries = run.entries.map((entry) => ({
    ...entry,
    actions: locate(entry.actions),
    printed: locate(entry.printed ?? []),
  }));

  const text = storyText({ ...run, entries });
  expect(text).toMatch(/> \d+\. +s2 receives `got` from s3 and shows no reaction\. \(log\.ts:7\)/);
  expect(text).not.toMatch(/s1 receives|from s1|s1 has applied/);
});

test.for<[string, string, RegExp, RegExp]>([
  [
    'the entry that the message had to match',
    'prevLogTerm',
    /before: \[4, 2\][^]*\(epoch 1\) as entry 4, where s\d had .*\(epoch 2\)/,
    /sends `got/,
  ],
  ['no heartbeats before a commit without a majority', 'without a majority', /> 1\. .*applies/, /entries: \[\]/],
  [
    "the other followers' acks in one line",
    'duplicated ack',
    /Its last `got` from s\d, s\d, and s\d was/,
    /Its last[^]*Its last/,
  ],
  [
    'an ack for a log that was never saved',
    'with a no-op saves its log only if it grew',
    /> \d+\. .*\n.*\n.*sends `ack \{term: 2, ok: true[^]*answers without saving/,
    /had applied/,
  ],
  ['simultaneous faults in one line', 'late heartbeat', /heals\. A partition separates/, /It sends/],
])('the steps show %s', ([, name, shown, hidden]) => {
  const text = storyText(firstFailure(mistake(name)));
  expect(text).toMatch(shown);
  expect(text).not.toMatch(hidden);
});

test('a leader that takes a rejection for an ack is the culprit, not the follower that lacks the entry', () => {
  const source = edited(studentRaft('one list'), [
    ['if (m.prev < this.cp.at || ', "if (m.entries.some((e) => e.r.value == 'a2 ') || m.prev < this.cp.at || "],
    [
      'if (m.ok) this.match[from] = Math.max(this.match[from] ?? 0, m.match);',
      'this.match[from] = m.ok ? m.match : this.last;',
    ],
  ]);
  expect(storyText(firstFailure({ source, step: 4 }))).toMatch(/> \d+\. +s\d applies[^>]*$/);
});
