// Submitted code runs in a sandbox. It has no access to the outside and is always terminated. Its errors are reported
// with their place.

import { expect, test } from 'vitest';
import { loadSandbox } from '../../src/lab/sandbox/sandbox.ts';

const { open } = await loadSandbox();
const call = (body: string): unknown => {
  const code = open(`type T = number;\nexport function f(a: T): unknown {\n${body}\n}`, 'mine.ts');
  try {
    return code.call('f', [2]);
  } finally {
    code.close();
  }
};

test('a sandboxed function takes and returns plain data', () => {
  expect(call('return { a, list: [a + 1] };')).toEqual({ a: 2, list: [3] });
});

test.for([
  ['return Date.now();', 'Date is not available'],
  ['return Math.random();', 'Math.random is not available'],
  ['return fetch("x");', 'fetch is not available'],
  ['return process.env;', 'process'],
  ['return require("fs");', 'require'],
  ['return a.b.c;', "cannot read property 'c' of undefined"],
  ['throw new Error("mine");', '`f` threw an error: mine'],
  ['throw 7;', '`f` threw an error: 7'],
  ['for (;;);', "`f` didn't return"],
  ['const g = (): T => g() + 1; return g();', '`f` overflowed the stack'],
  ['const all: T[][] = []; for (;;) all.push([1, 2, 3, 4, 5, 6, 7, 8, 9]);', '`f` needs more than 8 MB of memory'],
  ['const all: string[] = []; for (;;) all.push("x".repeat(100000));', '`f` needs more than 8 MB of memory'],
] as const)('the sandbox stops this code with an error: %s', ([body, says]) => {
  expect(() => call(body)).toThrow(says);
});

test('runtime and syntax errors include the line number', () => {
  expect(() => call('const b: T = a;\nreturn (b as any).c.d;')).toThrow(/^mine\.ts:4:1: /);
  expect(() => open('export const a = 1;\nexport function f( {', 'mine.ts')).toThrow(/^mine\.ts:2:/);
});

test('repeating a call gives the same result even if the code keeps state', () => {
  const code = open('let n = 0;\nexport const f = (a: number): number => a + n++;', 'mine.ts');
  expect([code.call('f', [1]), code.call('f', [5]), code.call('f', [1])]).toEqual([1, 6, 1]);
  code.close();
});

test('a program can wait for the first of two watches and a timer', () => {
  const body = "return Promise.race([rings('/a'), rings('/b'), zk.sleep(50).then(() => 'late')]);";
  const source = `export async function f(zk) {\nconst rings = (p) => new Promise((done) => void zk.exists(p, () => done(p)));\n${body}\n}`;
  const code = open(source, 'mine.ts');
  const answers = [{ value: null }, { value: null }];
  expect(code.drive('f', ['me'], answers)).toEqual({ is: 'waiting', paths: ['/a', '/b'], ms: 50 });
  expect(code.drive('f', ['me'], [...answers, { value: '/b' }])).toEqual({ is: 'done', value: '/b' });
  expect(code.drive('f', ['me'], [...answers, { value: '' }])).toEqual({ is: 'done', value: 'late' });

  // A failed call must not leave a watch behind.
  expect(code.drive('f', ['me'], [{ error: 'CONNECTIONLOSS' }, { value: null }])).toMatchObject({ paths: ['/b'] });
  code.close();
});
