// Script lines: they act, wait, and report when they cannot be performed.

import { describe, expect, test } from 'vitest';
import { notesOf } from '../../src/actions/note.ts';
import type { Ensemble } from '../../src/ensemble/ensemble.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd, type RunResult } from '../../src/simulation/result.ts';
import { openRun, type RunOptions } from '../../src/simulation/run-scenario.ts';
import { formatTranscriptLine, latestTranscriptLines } from '../../src/simulation/transcript.ts';
import { expectAnswers } from '../support/messages.ts';

const HEAD = 'name: script\nclients: [{ name: alice, servers: s3, timeout: 30s }]\nscript:\n';

function play(script: string, options: RunOptions = {}, onEvent?: (ensemble: Ensemble) => void): RunResult {
  return runToEnd(openRun(parseScenario(HEAD + script, 'x.yaml'), options), onEvent);
}

/** The end time of a run depends on its last event. */
const withoutTimes = (text: string): string => text.replace(/ended at [.\d]+m?s/, 'ended at TIME');

/** Returns the failed expectations with what was found instead. */
function missed(result: RunResult): string[] {
  return result.expectations.filter(({ ok }) => !ok).map(({ text, found }) => `${text}: ${found}`);
}

/** Scripts with a line that has no effect or does not finish in time. */
const MISSED: readonly (readonly [what: string, script: string, options?: RunOptions])[] = [
  ['nobody has the role', '- kill: leader\n'],
  ['the lines after it are run all the same', '- kill: leader\n- until: all serving\n'],
  ['nobody is left', '- kill: s1 except s1\n'],
  ['nobody to move to', '- move: { client: alice, to: leader }\n'],
  ['a dead server is paused', '- kill: s1\n- pause: s1\n'],
  ['nothing is in flight', '- release: { type: PROPOSAL }\n'],
  ['no connection to break', '- wait: 1s\n- kill: s1\n- wait: 1s\n- break: s1 - s2\n'],
  ['no such file', '- tear-tail: { server: s1, file: log }\n'],
  ['no connection to lose', '- until: alice is connected\n- disconnect: alice\n- disconnect: alice\n'],
  [
    'a partition holds what is to arrive',
    [
      '- until: all serving',
      '- until: alice is connected',
      '- alice: create /a 1\n  async: true',
      '- until: PROPOSAL from leader to followers in flight',
      '- partition: [[leader, alice], rest]',
      '- deliver: { type: PROPOSAL, from: leader, to: s1 }',
      '- wait: 1s',
      '- check: PROPOSAL from leader to s1 in flight',
    ].join('\n'),
  ],
  ['the client is down', '- kill: alice\n- alice: get /a\n  expect: ok\n'],
  ['the session is over', '- until: alice is connected\n- alice: close\n- alice: get /a\n'],
  ['the client stands still', '- pause: alice\n- alice: get /a\n  within: 1s\n'],
  ['the answer is too late', '- until: alice is connected\n- pause: all\n- alice: get /a\n  within: 3s\n'],
  ['what it waits for does not come', '- until: s1 is LEADING\n  within: 2s\n'],
  [
    'the client dies while its operation waits',
    '- kill: s1, s2, s3\n- alice: create /a 1\n  async: true\n  expect: ok\n- kill: alice\n- wait: 1s\n',
  ],
  [
    'an operation that nobody waits for gives something else',
    '- until: alice is connected\n- alice: create /a 1\n  async: true\n  expect: ok\n- alice: get /a\n  expect: "2"\n  async: true\n- wait: 2s\n',
  ],
  [
    'the run ends before the answer',
    '- until: all serving\n- partition: [all, alice]\n- alice: create /a 1\n  async: true\n  expect: ok\n',
  ],
  [
    'the run ends before the line',
    '- until: all serving\n- wait: 5s\n- check: leader elected\n',
    { untilUs: 2_000_000 },
  ],
  ['the run ends while the line waits', '- until: no leader\n- until: s1 is LEADING\n', { untilUs: 1_000_000 }],
  ['a name means others than expected', '- until: leader elected\n- check: [rest is s1, rest is not all]\n'],
];

describe('a script line that cannot take effect', () => {
  test('is a failed expectation', async () => {
    const answers = MISSED.map(([what, input, options]) => {
      const result = play(input, options);
      expect(result.ok, what).toBe(false);
      return { what, input, answer: missed(result).map(withoutTimes) };
    });
    await expectAnswers('scenario/missed-lines.txt', answers);
  });

  test('passes if the requested state already holds, and says so', async () => {
    const script = [
      '- until: all serving\n- until: alice is connected',
      '- start: all\n- resume: s1\n- heal: all\n- mend: s1 <> s2\n- calm: all',
      '- clock: { server: s1, speed: 100% }\n- disk: { server: s1, full: false, slow: 1, lying: false, fail: none }',
      '- disk: { server: s1, full: false, slow: 1, lying: false, lateNames: false, fail: none }',
      '- unstall: { server: s1, thread: SyncThread }\n- move: { client: alice, to: s3 }',
      '- partition: [[s1], [s2, s3]]\n- partition: [[s1], [s2, s3]]\n- pause: s1\n- pause: s1\n- power-loss: s2\n- power-loss: s2',
    ].join('\n');

    const lines: string[] = [];
    const result = play(script, {}, (ensemble) =>
      lines.push(...latestTranscriptLines(ensemble, 'story').map(formatTranscriptLine)),
    );
    expect(missed(result)).toEqual([]);
    const already = lines.flatMap((line) => line.split('no change: ').slice(1));
    await expectAnswers('scenario/already-so.txt', [{ what: 'no change', input: script, answer: already }]);
  });

  test('is reported in the transcript', async () => {
    const lines: string[] = [];
    const script = '- kill: leader\n- until: s1 is LEADING\n  within: 1s\n';
    play(script, {}, (ensemble) => lines.push(...latestTranscriptLines(ensemble, 'story').map(formatTranscriptLine)));
    const ofScript = lines.filter((line) => line.includes(' -- '));
    await expectAnswers('scenario/missed-lines-told.txt', [
      { what: 'the transcript', input: script, answer: ofScript },
    ]);
  });
});

test('a client that opens a session while it has one leaves the old one to expire, with its ephemeral nodes', () => {
  const script = [
    '- until: alice is connected',
    '- alice: create -e /a old\n  expect: /a',
    '- alice: sync /\n  async: true\n  expect: SESSIONEXPIRED',
    '- open: alice',
    '- until: alice is connected',
    '- alice: create -e /a new\n  expect: NODEEXISTS',
    '- wait: 25s',
    '- check: /a = old on all',
    '- wait: 10s',
    '- check: [/a missing on all, session of alice known on all]',
  ].join('\n');
  expect(missed(play(script))).toEqual([]);
});

describe('an operation', () => {
  test('right after the start waits for its client to be ready', () => {
    const result = play('- alice: create /a 1\n  expect: [/a, CONNECTIONLOSS]\n');
    expect(missed(result)).toEqual([]);
    expect(result.expectations).toHaveLength(1);
  });

  test('compares a Stat field as a number, in hex or decimal', () => {
    const same = [
      'ephemeralOwner = 0x0',
      'ephemeralOwner = 0',
      'czxid = 0x100000002',
      'czxid = 4294967298',
      'version = 0x0',
    ];
    const other = ['ephemeralOwner = 0x1', 'czxid = 0x2', 'czxid = 1.20', 'version = 0x'];
    const check = (text: string): string => `- { alice: stat /a, expect: ${text} }\n`;
    const missedOf = (texts: string[]): number =>
      missed(play(`- until: alice is connected\n- alice: create /a\n${texts.map(check).join('')}`)).length;
    expect(missedOf(same)).toBe(0);
    expect(missedOf(other)).toBe(other.length);
  });

  test('can expect any one of several results', () => {
    const result = play(
      '- until: alice is connected\n- alice: create /a 1\n  expect: [CONNECTIONLOSS, ok]\n- alice: set /a 2\n  expect: version = 1\n- alice: stat /a\n  expect: numChildren = 0\n- alice: ls /\n  expect: a, zookeeper\n',
    );
    expect(missed(result)).toEqual([]);
  });
});

describe('a client command takes effect before the next line', () => {
  test('the client is no longer connected after disconnect', () => {
    expect(
      missed(
        play(
          '- until: alice is connected\n- disconnect: alice\n- check: alice is connecting\n- until: alice is connected\n',
        ),
      ),
    ).toEqual([]);
  });

  test('the client is still connected after an async disconnect', () => {
    const script = '- until: alice is connected\n- disconnect: alice\n  async: true\n- check: alice is connected\n';
    expect(missed(play(script))).toEqual([]);
  });

  test('the client is connecting to the other server after move', () => {
    const script =
      '- until: all serving\n- until: alice is connected\n- move: { client: alice, to: s1 }\n- check: alice is connecting\n- until: alice is connected\n- check: alice is connected to s1\n';
    expect(missed(play(script))).toEqual([]);
  });
});

test('a run that ends early fails at the unfinished line', () => {
  const { expectations } = play('- until: all serving\n- wait: 5s\n- check: leader elected\n', { untilUs: 2_000_000 });
  expect(expectations.at(-1)).toMatchObject({ ok: false, place: { file: 'x.yaml', line: 6, column: 10 } });
});

describe('names', () => {
  test('`as` keeps referring to the same servers after their roles change', () => {
    const script = [
      '- until: leader elected\n  as: first',
      '- check: first is s3',
      '- pick: followers\n  as: others',
      '- kill: leader\n  as: dead',
      '- check: dead is first',
      '- until: leader elected\n  as: second',
      '- check: [second is not first, first is down, "others except second is FOLLOWING"]',
      '- start: first',
      '- until: all except first except second serving',
      '',
    ].join('\n');
    expect(missed(play(script))).toEqual([]);
  });

  test('a server that just restarted no longer has its old role', () => {
    expect(
      missed(play('- until: all serving\n- kill: s3\n- start: s3\n- check: [s3 not serving, s3 is not LEADING]\n')),
    ).toEqual([]);
  });

  test('`rest` means every server but the leader, or all servers if there is no leader', () => {
    expect(missed(play('- check: rest is all\n- until: leader elected\n- check: rest is not all\n'))).toEqual([]);
  });
});

describe('trace expectations', () => {
  const traced = (expectations: string): RunResult => {
    const text = `${HEAD}- until: all serving\n- pick: leader\n  as: first\n- alice: create /a 1\n- kill: s1\n- alice: set /a 2\nexpect:\n${expectations}`;
    return runToEnd(openRun(parseScenario(text, 'x.yaml')));
  };

  test('count notes by type, location, and operands, and resolve names to IDs and nodes', () => {
    const result = traced(
      [
        '- trace: { note: committed, zxid: 1.2, at: first }\n  times: 1',
        '- trace: { note: elected, leader: s3, at: s1 }',
        '- trace: { note: node-down, at: s1 }\n  times: 1..2',
        '- trace: { note: client-state, server: first, state: CONNECTED }',
        '- trace: { note: acted, action.type: kill }\n  times: 1',
        '- trace: { note: left-role }\n  times: 0',
        '- trace: { note: established }\n  before: 1s',
      ].join('\n'),
    );
    expect(missed(result)).toEqual([]);
  });

  test('report what was found when they fail', async () => {
    const broadcast = '{ note: broadcast, zxid: 1.2 }';
    const committed = '{ note: committed, zxid: 1.2 }';
    expect(missed(traced(`- order: [${broadcast}, ${committed}]\n`))).toEqual([]);
    const rows = [
      ['too few', `- trace: ${committed}\n  times: 2+\n`],
      ['too early', '- trace: { note: established }\n  after: 5s\n'],
      ['too late', '- { state: leader elected, before: 1s }\n- { state: leader elected, before: 100ms }\n'],
      ['in another order', `- order: [${committed}, ${broadcast}]\n`],
    ] as const;

    await expectAnswers(
      'scenario/missed-trace.txt',
      rows.map(([what, input]) => ({ what, input, answer: missed(traced(input)) })),
    );
  });
});

test('a run records notes for script progress and `say` lines', async () => {
  const texts: string[] = [];
  const script = '- say: Now they choose.\n- until: leader elected\n';
  play(script, {}, ({ world }) => {
    for (const note of notesOf(world.record)) {
      if (note.type === 'script' || note.type === 'said') {
        texts.push(note.type === 'said' ? note.text : `${note.what} ${note.text}`);
      }
    }
  });
  await expectAnswers('scenario/script-notes.txt', [{ what: 'the notes of the script', input: script, answer: texts }]);
});
