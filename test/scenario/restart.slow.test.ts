// Servers that restart after a change of their zoo.cfg: other members, another role, another release, or data without a
// snapshot.

import { expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';

interface Options {
  readonly head?: string;
  readonly expect?: readonly string[];
}

/** Returns failed expectations and violated properties. */
function faultsOf(
  script: readonly string[],
  { head = 'ensemble: { servers: 3 }', expect: ends = [] }: Options,
): string[] {
  const listed = (lines: readonly string[]): string => lines.map((line) => `  - ${line}\n`).join('');
  const lines = listed(['until: all serving', 'until: alice is connected', ...script]);
  const text = `name: restart\n${head}\nclients: [alice]\nscript:\n${lines}expect:\n${listed(ends)}`;
  const { expectations, properties } = runToEnd(openRun(parseScenario(text, 'restart.yaml'), { guard: true }));
  return [
    ...expectations.filter(({ ok }) => !ok).map(({ text: line, found }) => `${line}: ${found}`),
    ...properties.filter(({ status }) => status === 'violated').map(({ id }) => id),
  ];
}

const written = (value: number): string => `alice: set /a ${value}\n    expect: ok\n    within: 30s`;
const settled = (condition: string): string => `until: ${condition}\n    within: 30s`;

test('an ensemble grows manually from three servers to five, one at a time, without losing data', () => {
  const join = (joiner: string, members: string): string[] => [
    `add: ${joiner}`,
    settled(`${joiner} serving`),
    ...['s1', 's2', 's3', 's4', 's5'].flatMap((name) =>
      members.includes(name)
        ? [`restart: { server: ${name}, voters: "${members}" }`, settled('all serving'), settled('alice is connected')]
        : [],
    ),
    written(members.length),
  ];
  const script = [
    'alice: create /a 1',
    ...join('s4', 's1, s2, s3, s4'),
    ...join('s5', 's1, s2, s3, s4, s5'),
    'kill: s1, s2',
    'wait: 1s',
    settled('alice is connected'),
    written(3),
  ];
  expect(faultsOf(script, { expect: ['/a = 3 on s3, s4, s5'] })).toEqual([]);
});

test.for(['false', 'true'])(
  'observers become voters when the others are gone, with reconfigEnabled: %s',
  (reconfigEnabled) => {
    const script = [
      'alice: create /a 1',
      settled('same tree on all'),
      'power-loss: s1, s2, s3',
      'restart: { server: "s4, s5, s6", voters: "s4, s5, s6" }',
      settled('s4, s5, s6 serving'),
      'wait: 10s',
      settled('alice is connected'),
      written(2),
    ];
    const head = `ensemble: { servers: 3, observers: 3, reconfigEnabled: ${reconfigEnabled} }`;
    expect(faultsOf(script, { head, expect: ['/a = 2 on s4, s5, s6'] })).toEqual([]);
  },
);

test('a single server grows into an ensemble of three and shrinks back to one', () => {
  const script = [
    'alice: create /a 1',
    ...['s2', 's3'].flatMap((joiner) => [
      `add: ${joiner}`,
      'restart: { server: all, voters: all }',
      settled('all serving'),
    ]),
    settled('alice is connected'),
    written(2),
    settled('same tree on all'),
    'kill: all',
    'restart: { server: s1, voters: s1 }',
    'wait: 1s',
    settled('alice is connected'),
    written(3),
  ];
  expect(faultsOf(script, { head: 'ensemble: { servers: 1 }', expect: ['/a = 3 on s1'] })).toEqual([]);
});

test('a voter becomes an observer', () => {
  const script = [
    'restart: { server: all, voters: "s1, s2", observers: s3 }',
    settled('s3 is OBSERVING'),
    settled('all serving'),
  ];
  expect(faultsOf(script, { expect: ['s3 is OBSERVING'] })).toEqual([]);
});

test('data without a snapshot needs snapshot.trust.empty, at each start [CFG-59]', () => {
  const script = [
    'alice: create /a 1',
    'until: s1 has synced 1.2',
    'restart: { server: s1, to: 3.5.9, snapshot.trust.empty: true }',
    settled('s1 serving'),
    'kill: s1',
    'start: s1',
    settled('s1 serving'),
    'restart: { server: s2, to: 3.5.9 }',
    settled('s2 is down'),
  ];
  expect(faultsOf(script, { head: 'preset: 3.4.14', expect: ['/a = 1 on s1'] })).toEqual(['I-BOOT']);
});

test('a member list with only observers is rejected', () => {
  expect(() => faultsOf(['restart: { server: s1, observers: s2 }'], { expect: ['all serving'] })).toThrow(
    /"observers" also needs "voters"/,
  );
});
