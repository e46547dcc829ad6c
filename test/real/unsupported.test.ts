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

test('confirm refuses to stop the real server, under any name', () => {
  const stop = (who: string) => () =>
    simulateBaseline(parseScenario(`name: x\nscript: [until: all serving, stop: ${who}]`, 'x'), {}, 's3', () => {});
  for (const who of ['s3', 'leader', 'all']) expect(stop(who)).toThrow('Use "kill"');
  expect(stop('all except s3')).not.toThrow();
});
