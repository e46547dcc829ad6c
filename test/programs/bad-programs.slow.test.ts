import { expect, test } from 'vitest';
import { repeats } from '../support/sample.ts';
import { runProgram } from './run-program.ts';

const withBody = (body: string): string => `export async function alice(zk) {\n  await zk.sleep(1);\n  ${body}\n}`;

test.for([
  ['for (;;) {}', 'app.ts:3 because it ran for a million steps'],
  ['while (true) await null;', 'app.ts:3 because it ran for a million steps'],
  ['for (;;) await (async () => { do; while (1) })().catch(() => {});', 'app.ts:3 because it ran for a million steps'],
  ['/(a+)+b/.test("a".repeat(60));', 'ran for a million steps'],
  ['Array.prototype.indexOf.call({ length: 2 ** 50 }, 1);', 'spent too long in built-in functions'],
  ['const a = new Uint8Array(1e7); for (;;) a.fill(1);', 'app.ts:3 because it spent too long'],
  ['for (;;) zk.get("/");', 'app.ts:3 because it made more than 2,000 calls'],
  [
    'for (;;) { zk.sleep(1e6); zk.sleep(1e6); zk.sleep(1e6); await zk.sleep(1); }',
    'app.ts:3 because it has more than 5,000 unfinished',
  ],
  ['for (;;) await zk.sleep(0);', 'in one second. Add a sleep'],
  ['await zk.close(); for (;;) await zk.get("/").catch(() => {});', 'until it calls open()'],
  [
    'const all = []; for (;;) { try { all.push(new Uint8Array(4e6)); } catch {} await zk.sleep(1); }',
    'ran out of memory',
  ],
  ['const f = () => f() + 1; f();', 'app.ts:3 because it overflowed the stack'],
  ['JSON.parse("[".repeat(1e6));', 'stack'],
  ['await zk.craete("/a");', 'app.ts:3: TypeError: the client has no method "craete". Did you mean create?'],
  ['try { await zk.getChildren("/"); } catch {}', 'Did you mean children?'],
  ['await zk.create("/a", 5);', 'app.ts:3: TypeError: create: the data must be a string'],
  ['await zk.create("/a", { length: 1e12 });', 'must be a string or a Uint8Array'],
  ['await zk.create("/a", "", { ephemral: true });', 'Did you mean ephemeral?'],
  ['await zk.set("/", "", { version: 1 });', 'the version must be a whole number'],
  ['await zk.sleep("1s");', 'sleep: expected a non-negative number'],
  ['await zk.get("/missing");', 'app.ts:3: ZooKeeperError: NONODE: /missing'],
  ['fetch;', "reached a limit of Zablab's sandbox"],
  ['new WeakRef({});', "WeakRef, which isn't available"],
  ['await import("node:fs");', `can't import "node:fs"`],
  ['throw null;', "didn't catch an error: null"],
])('%s is reported, and the other programs continue', ([body = '', expected]) => {
  const bob =
    'export async function bob(zk) { let n = 0; while (zk.now < 3500) { await zk.sleep(500); n++; } console.log(n > 3); }';
  const { violation, printed } = runProgram(`${withBody(body)}\n${bob}`);
  expect(violation).toContain(expected);
  expect(violation).toMatch(/^alice /);
  expect(printed).toEqual(['true']);
});

test.for([
  [withBody('const = 1;'), /^app.ts:3:\d+: syntax error/],
  [withBody('let a; let a;'), /^app.ts:3:1: SyntaxError/],
  ['export function alise() {}', /unknown function "alice": did you mean alise.*export it from app.ts/],
  ['function alice() {}', /exports no function/],
  ['\nimport fs from "node:fs"; fs;', /^app.ts:2:1: can't import "node:fs"/],
  ['import { a } from "../a.ts"; a;', /can't import "..\/a.ts"/],
  ['\nfor (;;);', /^app.ts:2:1: its top-level code ran for a million steps/],
  ['await new Promise(() => {});', /never happens/],
] as const)('%j is refused before the run', ([source, expected]) => {
  expect(() => runProgram(source, { clients: [{ name: 'alice', run: 'alice' }] })).toThrow(expected);
});

test("a program finds nothing of its host's", () => {
  const names = [
    'process',
    'require',
    'self',
    'window',
    'localStorage',
    'postMessage',
    'importScripts',
    'XMLHttpRequest',
    'std',
    'os',
    'host',
  ];
  const body = `const outer = zk.get.constructor('return globalThis')(); console.log(${JSON.stringify(names)}.filter((name) => name in outer));`;
  expect(runProgram(withBody(body)).printed).toEqual(['[]']);
});

test('many processes can run at once', () => {
  const count = repeats(1000, 100);
  const clients = [{ name: 'alice', count, run: 'alice' }];
  const { printed, violation } = runProgram(withBody('await zk.sleep(1000); console.log(zk.name);'), { clients });
  expect([violation, new Set(printed).size]).toEqual([null, count]);
});

test.for(["zk.measure('reads', zk.get('/'))", "zk.assert(zk.exists('/'))", "zk.get('/', true)"])(
  'a try hides no misuse: %s',
  (call) => {
    expect(runProgram(`export async function app(zk) { try { await ${call}; } catch {} }`).violation).toMatch(
      /app.ts:1: TypeError/,
    );
  },
);
