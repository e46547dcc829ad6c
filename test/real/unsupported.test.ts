// Script lines that a real server cannot perform. They are rejected with the reason before anything starts.

import { expect, test } from 'vitest';
import { simulateBaseline } from '../../src/real-server/simulated-run.ts';
import { assertSupportedOnRealServer } from '../../src/real-server/unsupported.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';

const refuse = (line: string, head = ''): void =>
  assertSupportedOnRealServer(parseScenario(`name: x\n${head}script:\n  - ${line}\n`, 'x.yaml'), 's1');

test.for([
  ['clock: { server: s1, speed: 200% }', "this machine's clock"],
  ['disk: { server: s1, fail: fsync }', 'a single operation'],
  ['upgrade: { server: s1, to: 3.9.4 }', 'the release given with --jar'],
])('this action is refused only for the real server: %s', ([line = '', says]) => {
  expect(() => refuse(line)).toThrow(says);
  expect(() => refuse(line.replace('s1', 's2'))).not.toThrow();
});

test('a real server allows full, slow, and lying disks and torn writes, but not reconfiguration', () => {
  expect(() => refuse('disk: { server: s1, full: true, slow: 3, lying: true, lateNames: true }')).not.toThrow();
  expect(() => refuse('power-loss: { server: s1, torn: true, middle: true }')).not.toThrow();
  expect(() => refuse('wait: 1s', 'ensemble: { reconfigEnabled: true }\n')).toThrow('members are fixed');
});

test.for([
  ['stop: s3', 'kill'],
  ['stop: leader', 'kill'],
  ['stop: all', 'kill'],
  ['{ repeat: [s3], do: [stop: $it] }', 'kill'],
  ['stop: all except s3', 'stop'],
] as const)('with a real s3, confirm runs "%s" as %s, and reports a change', ([line, verb]) => {
  const said: string[] = [];
  const scenario = parseScenario(`name: x\nscript: [until: all serving, ${line}]`, 'x');
  const { run } = simulateBaseline(scenario, {}, 's3', (text) => said.push(text));
  expect([run.scenario.lines[1]?.verb, said.length]).toEqual([verb, verb === 'kill' ? 1 : 0]);
});
