// A fault with `for` ends by itself, and ends nothing else.

import { expect, test } from 'vitest';
import { actionToScriptLine } from '../../src/actions/line.ts';
import { peek } from '../../src/base/parts.ts';
import { drawBelow, makeKey } from '../../src/base/random.ts';
import type { Ensemble } from '../../src/ensemble/ensemble.ts';
import { explainLine } from '../../src/explain/line/explain-line.ts';
import { runToCompletion } from '../../src/explain/run-in-slices.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { parseRecordedAction } from '../../src/simulation/recording-actions.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { runText } from '../support/run-text.ts';
import { repeats } from '../support/sample.ts';

const HEAD = 'clients: [alice]';
const run = (...lines: string[]) => runText(HEAD, ['until: all serving', ...lines]);
const failures = (...lines: string[]) => run(...lines).result.expectations.filter(({ ok }) => !ok);

function describeFaults({ world: { parts, network, nodes } }: Ensemble): string {
  const { blocked, overrides, everywhere, unresolved, rules } = peek(parts, network);
  const processes = nodes.map(({ part, disk }) => {
    const { power, paused, clock } = peek(parts, part);
    return [power === 'up', power === 'up' && paused, clock?.percent ?? 100, peek(parts, disk).faults];
  });
  const links = [...overrides].toSorted(([a], [b]) => a - b);
  return JSON.stringify([blocked, links, everywhere, unresolved.map(({ node }) => node), rules.length, processes]);
}

const FAULTS = [
  'kill: s1',
  'stop: s1',
  'power-loss: s1',
  'kill: alice',
  'pause: s2',
  'pause: [s2, s3]',
  'isolate: s1',
  'partition: [[s2, alice]]',
  'cut: s1 <> s2',
  'cut-off: alice',
  'disk: { server: s2, slow: 5 }',
  'disk: { server: s2, slow: 9, lying: true }',
  'clock: { server: s3, speed: 150% }',
  'dns: { server: s3, resolves: false }',
  'link: { from: s1, to: s2, latency: 5ms }',
  'link: { from: s1, to: all, latency: 2ms, loss: 1% }',
  'network: { latency: 3ms }',
  'hold: { from: s1, to: s3 }',
  'lose-reply: alice',
];

test.for(FAULTS)('"%s" is in force for its time, and can be stored', (fault) => {
  const states: [number, string][] = [];
  const script = ['until: all serving', `{ at: 1s, ${fault}, for: 3s }`];
  const { notes, result } = runText(HEAD, script, {}, (ensemble) =>
    states.push([ensemble.world.now, describeFaults(ensemble)]),
  );
  const stateAt = (us: number): string | undefined => states.findLast(([at]) => at <= us)?.[1];
  expect(stateAt(3_999_999)).not.toBe(stateAt(999_999));
  expect(stateAt(4_000_000)).toBe(stateAt(999_999));
  expect(result.warnings).toEqual([]);
  const action = notes.filter((note) => note.type === 'acted').find(({ atUs }) => atUs === 1_000_000)!.action;
  expect(parseRecordedAction(JSON.parse(JSON.stringify(action)))).toEqual(action);
  expect(actionToScriptLine(action, ['s1', 's2', 's3', 'alice'])).toMatchObject({ for: '3s' });
});

test('once the timed faults of any mix have ended, exactly the others are left', () => {
  // A rule may have been used up, and `link` copies the network's current values for the keys that it omits.
  const mixable = FAULTS.filter((fault) => !/^(?:hold|lose-reply|network)/.test(fault));
  const wrong = Array.from({ length: repeats(40, 10) }, (_, seed) => {
    let draws = 0;
    const draw = (below: number): number => drawBelow(makeKey(String(seed)), 1, draws++, below);
    const lines = Array.from({ length: 5 }, (_, i) => {
      const lasts = draw(3) === 0 ? '' : `, for: ${50 + draw(500)}ms`;
      return `{ at: ${500 + 100 * i}ms, ${mixable[draw(mixable.length)]}${lasts} }`;
    });

    const endOf = (script: readonly string[]): string =>
      describeFaults(runText(`${HEAD}\nuntil: 1.6s`, ['wait: 1ms', ...script], { traced: false }).ensemble);
    return endOf(lines) === endOf(lines.filter((line) => !line.includes('for:'))) ? [] : [lines];
  });
  expect(wrong.flat()).toEqual([]);
});

test('the end hits the server that the fault hit, while the script continues', () => {
  const lines = ['{ kill: leader, for: 5s, as: old }', 'until: new leader', 'check: old is down', 'until: old serving'];
  expect(failures(...lines, 'check: all serving')).toEqual([]);
});

test('of two faults on one server, the longer one decides', () => {
  const lines = [
    '{ pause: s1, for: 1s }',
    '{ pause: s1, for: 3s }',
    '{ pause: s1, for: 2s }',
    'wait: 2999ms',
    'check: s1 is paused',
  ];
  expect(failures(...lines, 'wait: 1ms', 'check: s1 is not paused')).toEqual([]);
});

test('of two timed faults that take a server down, the longer one lasts', () => {
  const verbs = ['kill', 'stop', 'restart', 'power-loss'];
  const pairs = verbs.flatMap((first) =>
    verbs.flatMap((second) => [100, 900].map((ms) => [first, second, ms] as const)),
  );

  const wrong = pairs.filter(([first, second, ms]) => {
    const faults = [`{ at: 1s, ${first}: s1, for: 500ms }`, `{ at: 1.1s, ${second}: s1, for: ${ms}ms }`];
    const { notes } = runText('until: 2.1s', faults);
    const starts = notes.filter(({ type, atUs }) => type === 'node-up' && atUs > 1e6).map(({ atUs }) => atUs);
    return starts.join() !== String(1000 * Math.max(1500, 1100 + ms));
  });
  expect(wrong).toEqual([]);
});

test("a short restart doesn't end a longer fault", () => {
  const lines = [
    'until: all serving',
    '{ restart: s1, for: 5s }',
    '{ restart: s1, for: 1s }',
    'wait: 2s',
    'check: s1 is down',
  ];

  expect(runText('', lines).result.ok).toBe(true);
});

test("a fault that has been repaired doesn't end the next one", () => {
  const lines = [
    '{ kill: s1, for: 2s }',
    'start: s1',
    'wait: 1s',
    '{ pause: s1, for: 2s }',
    'wait: 1.5s',
    'check: s1 is paused',
  ];
  expect(failures(...lines, 'wait: 1s', 'check: s1 is not paused')).toEqual([]);
});

test('a link follows the network again, even if that has changed', () => {
  const { ensemble } = run('{ link: { from: s1, to: s2, latency: 5ms }, for: 1s }', 'network: { latency: 3ms }');
  expect(peek(ensemble.world.parts, ensemble.world.network).overrides.size).toBe(0);
});

test('a server that is still shutting down is started once it is down', () => {
  expect(failures('{ stop: s1, for: 0s }', 'until: s1 is down', 'until: s1 serving')).toEqual([]);
});

test("a run waits for the end of a fault, unless it's been cleared or is a stall", () => {
  const seconds = (...lines: string[]): number => Math.round(run(...lines).ensemble.world.now / 1e6);
  expect(seconds('{ pause: s1, for: 8s }')).toBeGreaterThanOrEqual(8);
  expect(seconds('{ pause: s1, for: 8s }', 'calm: all')).toBeLessThan(4);
  expect(seconds('stall: { server: s1, thread: SyncThread, for: 8s }')).toBeLessThan(4);
});

test('the narration shows both moments', () => {
  const narration = run('{ partition: [[s3, alice]], for: 1s }').narration.join('\n');
  expect(narration).toMatch(
    /partitioned into \{s3, alice\} and the rest \(for 1(\.0)? s\)[^]*the network heals between \{s1, s2\} and \{s3, alice\}/,
  );
});

test.for([
  ['kill: s1', 's1 is killed for 2'],
  ['kill: alice', 'alice is killed for 2'],
  ['power-loss: s1', 's1 loses power for 2'],
  ['pause: s1', 's1 is paused for 2'],
])('the narration of "%s" says how long it lasts', ([fault, words]) => {
  expect(run(`{ ${fault}, for: 2s }`).narration.join('\n')).toContain(words);
});

test('a click can have "for"', () => {
  const { result } = runText(
    'clicks: [{ at: 1s, kill: s1, for: 5s }]\nexpect: [all serving, { trace: { note: node-up }, after: 6s }]',
    ['until: all serving'],
  );
  expect(result.expectations.filter(({ ok }) => !ok)).toEqual([]);
});

test("a failed line's replays leave out a fault together with its end", () => {
  const lines = ['until: all serving', 'pause: s3, for: 1s', 'kill: s1, for: 9s', 'wait: 2s', 'check: not s1 is down'];
  const scenario = parseScenario(`name: x\nscript:\n${lines.map((line) => `- { ${line} }`).join('\n')}`, 'x.yaml');
  const history = runToCompletion(explainLine(scenario, {}, runToEnd(openRun(scenario)).expectations));
  expect(history?.remarks.join('\n')).toMatchInlineSnapshot(`
    "With 7 s more, and no further lines, line 7 would have passed.
    With this seed, line 7 passes without line 5 (kill)."
  `);
});

const warnings = (...lines: string[]) => run(...lines).result.warnings.map(({ text }) => text);

test('a packet stays held until the longest hold on it ends, in any order', () => {
  const holds = [
    '{ hold: { type: PROPOSAL, to: s1 }, for: 3s }',
    '{ hold: { type: PROPOSAL, to: followers }, for: 100ms }',
  ];
  const write = ['{ alice: create /a, async: true }', 'wait: 1s', 'check: [/a missing on s1, /a exists on s2]'];

  for (const lines of [holds, holds.toReversed()]) {
    expect(
      failures('alice: ls /', 'wait: 100ms', ...lines, ...write, 'wait: 2100ms', 'check: /a exists on s1'),
    ).toEqual([]);
  }
  expect(failures('alice: ls /', 'wait: 100ms', 'hold: { type: PROPOSAL, to: s1 }', holds[1]!, ...write)).toEqual([]);
});

test('the end of a fault on packets names it', () => {
  const { narration } = run('{ hold: { type: PROPOSAL, to: s1 }, for: 1s }', '{ lose-reply: alice, for: 1s }');

  expect(narration).toContain(' the `hold` fault ends (PROPOSAL to s1)');
  expect(narration).toContain(' the `lose-reply` fault ends (reply to alice)');
});

test.each(['kill: s1', 'pause: s1', 'cut: s1 > s2'])(
  'a second "%s" changes nothing only if it ends no later than the first',
  (fault) => {
    const lineFor = (ms: number): string => (ms === Infinity ? fault : `{ ${fault}, for: ${ms}ms }`);

    for (const first of [300, Infinity]) {
      for (const second of [100, 500, Infinity]) {
        expect(warnings(lineFor(first), 'wait: 100ms', lineFor(second)).length, `${first}, ${second}`).toBe(
          second > first ? 0 : 1,
        );
      }
    }
  },
);

test('the narration of a network fault excepts a link with its own values', () => {
  const slow = '{ network: { latency: 200ms }, for: 1s }';
  const { narration } = run(slow, '{ link: { from: s1, to: all, loss: 1% }, for: 2s }');

  expect(narration.findLast((line) => line.includes('all links'))).toContain('except those that `link` has changed');
});
