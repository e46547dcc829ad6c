// What `zablab explore` claims, and when it fails.

import { expect, test } from 'vitest';
import { exploreJson } from '../../../src/cli/explain/explore-json.ts';
import { zablab } from '../../support/command-line.ts';
import { savedAs } from '../../support/folder.ts';

const SETUP = 'until: all serving, alice: create /x old, until: /x exists on all, say: Start';

const model = (lines: string, rest = ''): string =>
  `mode: coarse\nclients: [alice, bob]\nscript: [${SETUP}, ${lines}]\nexplore: { from: Start }\n${rest}`;

const explore = (text: string, ...flags: string[]) => zablab(['explore', savedAs('own.yaml', text), ...flags]);

test.for([
  [model('alice: set /x new', 'expect: [/x = new on all, holds: I-LOSS]'), 0, 'Search complete'],
  [model('alice: set /x new', 'expect: [/x = never on all]'), 1, 'FAILED: "/x = never on all" fails'],
  [model('alice: set /x new, { bob: get /x, expect: new }'), 1, 'fails in some order of events'],
  [model('say: Nothing', 'expect: [/x missing on all]'), 1, '"/x missing on all" fails'],
  [model('alice: set /x new', 'expect: [leader is s1]'), 2, `can't check this entry of "expect"`],
  [model('alice: set /x new', 'expect: [holds: I-SYNC]'), 2, `can't check this entry of "expect"`],
  [model('{ alice: set /x new, within: 1ms }'), 2, `"within" can't be explored`],
  [model('{ kill: leader, as: old }'), 2, `"as" can't be explored`],
] as const)('model %# exits with its verdict', async ([text, code, message]) => {
  const ran = await explore(text);
  expect([ran.code, ran.out + ran.err]).toEqual([code, expect.stringContaining(message)]);
});

test('a search that stops before any result fails if it has something to check', async () => {
  const { code, out } = await explore(model('alice: set /x new', 'expect: [/x = new on all]'), '--states', '3');
  expect([code, out]).toEqual([1, expect.stringContaining(`"expect" wasn't checked`)]);
  expect((await explore(model('alice: set /x new'), '--states', '3')).code).toBe(0);
});

test.for([
  ['[1.1, 1.2]', false],
  ['[1.1]', true],
] as const)("after the setup's one election with s1's log %s, the list is complete: %s", async ([log, isComplete]) => {
  const servers = `[{ name: s1, log: ${log} }, { name: s2, log: [1.1] }, { name: s3, log: [1.1] }]`;
  const text = `mode: coarse\nensemble: { servers: ${servers} }\nclients: [bob]\nscript: [until: all serving, bob: get /1.1]`;

  const { results } = exploreJson.parse(JSON.parse((await explore(text, '--json')).out));
  expect(results?.complete).toBe(isComplete);
  expect(/Search complete|only this result/.test((await explore(text)).out)).toBe(isComplete);
});
