// Compares takeOver with the Node that runs the tests: what it exports, and how those functions behave.

import nodeCrypto from 'node:crypto';
import { readFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { setInterval as every, setTimeout as sleep } from 'node:timers/promises';
import util from 'node:util';
import { afterEach, expect, test } from 'vitest';
import type { TakenOver } from '../../src/node/take-over-types.d.ts';
import { takeOver } from '../../src/node/take-over.ts';

let sim: TakenOver;

afterEach(() => sim.release());

/** An export is suspect if its name or its code suggests time or chance. */
const SUSPECT_NAME =
  /time|clock|^now$|interval|immediate|delay|sleep|^wait|schedul|rand|rng|uuid|generate|encapsul|usage/i;
const SUSPECT_CODE = /\b(setTimeout|setInterval|getLibuvNow|hrtime|DateNow|now|MathRandom|randomFillSync)\(/;

/** Loading these prints a warning, or they belong to tools instead of applications. */
const SKIPPED_MODULES = /^(_|sys$|punycode$|constants$|wasi$|inspector|repl$|node:(ffi|test|bench|quic|vfs))/;

/** Suspects that stay real, each with the words of the manual that say so. */
const REAL: readonly (readonly [RegExp, string])[] = [
  [/^(crypto.generateKeyPair(Sync)?)$/, '`generateKeyPair`'],
  [/^crypto.generatePrime(Sync)?$/, '`generatePrime`'],
  [/^subtle.generateKey$/, '`subtle.generateKey`'],
  [/^(crypto.encapsulate|subtle.encapsulate(Bits|Key))$/, '`encapsulate`'],
  [/^console.(time|timeEnd|timeLog|timeStamp)$/, '`console.time`'],
  [/^child_process\./, 'child processes'],
  [/^readline.emitKeypressEvents$/, "`node:readline`'s key timeout"],
  [/^Atomics.wait$/, '`Atomics.wait`'],
  [/^process.(cpu|threadCpu|resource)Usage$/, '`cpuUsage`, `threadCpuUsage`, `resourceUsage`'],
  [/^perf(_hooks|ormance).(timerify|monitorEventLoopDelay|eventLoopUtilization)$/, 'the rest of `node:perf_hooks`'],
];

/** Suspects that read no clock and draw nothing, or that only call a simulated function. */
const HARMLESS: readonly RegExp[] = [
  /^fs(\/promises)?.[fl]?utimes(Sync)?$/,
  /^net.[gs]etDefaultAutoSelectFamilyAttemptTimeout$/,
  /^process.memoryUsage$/,
  /^Temporal.Now.timeZoneId$/,
  /^crypto.getRandomValues$/,
  /^(net|tls).(connect|createConnection)$/,
];

/** Returns every public function of Node's modules and of the global objects that keep time or draw numbers. */
function listFunctions(): Map<string, unknown> {
  const modules = builtinModules.filter((name) => !SKIPPED_MODULES.test(name));
  const owners: Record<string, object> = {
    ...Object.fromEntries(modules.map((name) => [name, process.getBuiltinModule(name)])),
    globalThis,
    performance,
    Math,
    Atomics,
    AbortSignal,
    'Temporal.Now': Temporal.Now,
    webcrypto: crypto,
    subtle: crypto.subtle,
  };

  const functions = new Map<string, unknown>();
  for (const [owner, object] of Object.entries(owners)) {
    const isInstance = [performance, crypto, crypto.subtle].some((each) => each === object);
    const names = [object, ...(isInstance ? [Object.getPrototypeOf(object)] : [])].flatMap(Object.getOwnPropertyNames);
    for (const name of names.filter((each) => /^(?!constructor|caller|arguments|fips|localStorage)[a-z]/.test(each))) {
      const value: unknown = Reflect.get(object, name);
      if (typeof value === 'function') functions.set(`${owner}.${name}`, value);
    }
  }
  return functions;
}

test("each of Node's timers, clocks, and sources of randomness is simulated, refused, or listed as real", () => {
  const real = listFunctions();
  const suspects = [...real.keys()].filter(
    (name) => SUSPECT_NAME.test(name.split('.').at(-1)!) || SUSPECT_CODE.test(String(real.get(name))),
  );

  sim = takeOver();
  const simulated = listFunctions();
  const untouched = suspects.filter((name) => simulated.get(name) === real.get(name));
  const known = [...HARMLESS, ...REAL.map(([pattern]) => pattern)];
  expect(suspects).toEqual(expect.arrayContaining(['util.debounce', 'Math.random', 'performance.now']));
  expect(untouched.filter((name) => !known.some((pattern) => pattern.test(name)))).toEqual([]);

  const manual = readFileSync('docs/reference/clients.md', 'utf8');
  expect(REAL.filter(([, words]) => !manual.includes(words))).toEqual([]);
});

test("simulated timers have the methods of Node's", () => {
  const timer = setTimeout(() => {});
  clearTimeout(timer);
  const methods = Reflect.ownKeys(Object.getPrototypeOf(timer)).filter((key) => key !== util.inspect.custom);

  sim = takeOver();
  const simulated = setTimeout(() => {});
  expect(methods.filter((key) => !(key in simulated))).toEqual([]);
});

test('disposing of a timer cancels it', async () => {
  sim = takeOver();
  let hasFired = false;
  setTimeout(() => (hasFired = true), 10)[Symbol.dispose]();
  await sim.advance(100);
  expect(hasFired).toBe(false);
});

test.for(['debounce', 'throttle'])('util.%s is refused by name', (name) => {
  sim = takeOver();
  expect(() => Reflect.get(util, name)(() => {}, 1, 1)).toThrow(`util.${name} isn't supported`);
});

test.for([
  { workMs: 100, ticks: [200, 400, 600] },
  { workMs: 500, ticks: [200, 700, 1200] },
])('an interval of promises keeps its pace during $workMs ms of work', async ({ workMs, ticks }) => {
  sim = takeOver();
  const seen: number[] = [];
  await sim.run(async () => {
    const start = Date.now();
    for await (const _ of every(200)) {
      if (seen.push(Date.now() - start) === 3) break;
      await sleep(workMs);
    }
  });
  expect(seen).toEqual(ticks);
});

test('an interval of promises ends when its signal aborts', async () => {
  sim = takeOver();
  const start = Date.now();
  const ticks = sim.run(async () => {
    for await (const _ of every(200, null, { signal: AbortSignal.timeout(500) })) await sleep(1);
  });
  await expect(ticks).rejects.toMatchObject({ name: 'AbortError' });
  expect(Date.now() - start).toBe(500);
});

test("performance's origin and measures agree with Date", async () => {
  const { timeOrigin } = performance;
  sim = takeOver();
  performance.mark('start');
  await sim.advance(1500);
  expect(Math.floor(performance.timeOrigin + performance.now())).toBe(Date.now());
  expect(performance.measure('since', 'start').duration).toBeCloseTo(1500);
  expect(performance.measure('fixed', { start: 1, duration: 2 }).duration).toBe(2);

  sim.release();
  expect(performance.timeOrigin).toBe(timeOrigin);
});

test('randomFillSync fills the same bytes as in Node', () => {
  const kinds = [
    (buffer: ArrayBuffer) => buffer,
    (buffer: ArrayBuffer) => new DataView(buffer, 4),
    (buffer: ArrayBuffer) => new Uint32Array(buffer, 4),
  ];

  // A filled byte is zero once in 256 times, so look at several fills.
  const listFilled = (view: (typeof kinds)[number], range: number[]): unknown => {
    const fills = Array.from({ length: 8 }, () => new Uint8Array(16));
    try {
      for (const { buffer } of fills) Reflect.apply(nodeCrypto.randomFillSync, null, [view(buffer), ...range]);
    } catch (error) {
      return error instanceof RangeError;
    }
    return Array.from({ length: 16 }, (_, i) => fills.some((bytes) => bytes[i] !== 0));
  };
  const listAll = (): unknown =>
    kinds.map((view) => [[], [1], [1, 2], [2, 15]].map((range) => listFilled(view, range)));

  const real = listAll();
  sim = takeOver();
  expect(listAll()).toEqual(real);
});
