/** Replaces Node's clock and timer functions by those of a simulation. */

import { addAbortListener } from 'node:events';
import os from 'node:os';
import timersModule from 'node:timers';
import promisesModule from 'node:timers/promises';
import util, { promisify } from 'node:util';
import type { AppProcess } from './app-process.ts';
import { withRealFallback, type GlobalReplacement, type SimulationStatus } from './patch-globals.ts';
import { normalizeDelay, VirtualTimer, findVirtualTimer, type TimerHost } from './timer.ts';

export interface VirtualClock extends TimerHost, SimulationStatus {
  /** Virtual microseconds. */
  readonly now: () => number;
  /** Wall-clock time at virtual time 0, in microseconds since 1970. */
  readonly startUs: number;
  readonly process: () => AppProcess;
}

type Callback = (...args: unknown[]) => void;

export function clockReplacements(clock: VirtualClock): GlobalReplacement[] {
  const now = (): number => clock.now() / 1000;
  const functions = { ...timerFunctions(clock), ...cancelFunctions() };
  return [
    { in: globalThis, values: { ...functions, Date: virtualDate(clock) } },
    { in: Temporal.Now, values: virtualTemporalNow(clock) },
    { in: timersModule, values: functions },
    { in: promisesModule, values: virtualTimerPromises(clock) },
    {
      in: AbortSignal,
      values: { timeout: withRealFallback(clock, virtualAbortTimeout(clock), AbortSignal.timeout.bind(AbortSignal)) },
    },
    {
      in: performance,
      values: {
        now: withRealFallback(clock, now, performance.now.bind(performance)),
        mark: virtualPerformanceMark(clock),
        measure: virtualPerformanceMeasure(clock),
        timeOrigin: clock.startUs / 1000,
      },
    },
    {
      in: process,
      values: {
        hrtime: virtualHrtime(clock),
        uptime: withRealFallback(clock, () => now() / 1000, process.uptime.bind(process)),
      },
    },
    { in: os, values: { uptime: withRealFallback(clock, () => now() / 1000, os.uptime) } },
    {
      in: util,
      values: { debounce: refuseUtilTimer(clock, 'debounce'), throttle: refuseUtilTimer(clock, 'throttle') },
    },
  ];
}

/** These functions use Node's internal timers, which can't be replaced. */
function refuseUtilTimer(status: SimulationStatus, name: string): () => never {
  const refuse = (): never => {
    throw new Error(
      `util.${name} isn't supported in a simulation, because it waits in real time. Use setTimeout instead.`,
    );
  };
  return withRealFallback(status, refuse, Reflect.get(util, name));
}

function timerFunctions(clock: VirtualClock): Readonly<Record<string, unknown>> {
  const { setTimeout, setInterval, setImmediate } = globalThis;
  const make = (ms: number, run: Callback, args: unknown[], repeats = false): VirtualTimer => {
    if (typeof run !== 'function') throw new TypeError(`the timer callback must be a function, but got ${typeof run}`);
    return new VirtualTimer(clock, clock.process(), ms, () => run(...args), repeats);
  };

  const promises = virtualTimerPromises(clock);
  const after = (run: Callback, ms: unknown, ...args: unknown[]): VirtualTimer => make(normalizeDelay(ms), run, args);
  const every = (run: Callback, ms: unknown, ...args: unknown[]): VirtualTimer =>
    make(normalizeDelay(ms), run, args, true);
  const soon = (run: Callback, ...args: unknown[]): VirtualTimer => make(0, run, args);
  return {
    setTimeout: Object.assign(withRealFallback(clock, after, setTimeout), { [promisify.custom]: promises.setTimeout }),
    setInterval: withRealFallback(clock, every, setInterval),
    setImmediate: Object.assign(withRealFallback(clock, soon, setImmediate), {
      [promisify.custom]: promises.setImmediate,
    }),
  };
}

/** Functions that cancel both simulated timers and real ones from before the simulation. */
function cancelFunctions(): Readonly<Record<string, unknown>> {
  const { clearTimeout, clearInterval, clearImmediate } = globalThis;
  const cancel =
    (real: (timer: never) => void) =>
    (handle: unknown): void => {
      const timer = findVirtualTimer(handle);
      if (timer === null) real(handle as never);
      else timer.close();
    };
  return {
    clearTimeout: cancel(clearTimeout),
    clearInterval: cancel(clearInterval),
    clearImmediate: cancel(clearImmediate),
  };
}

interface Abortable {
  readonly signal?: AbortSignal;
}

function virtualTimerPromises(clock: VirtualClock) {
  const { setTimeout, setInterval, setImmediate, scheduler } = promisesModule;
  const wait = (ms: number, value: unknown, { signal }: Abortable = {}): Promise<unknown> =>
    new Promise((resolve, reject) => {
      const abort = (): void => {
        timer.close();
        reject(abortError(signal));
      };
      const timer = new VirtualTimer(clock, clock.process(), ms, () => {
        signal?.removeEventListener('abort', abort);
        resolve(value);
      });
      if (signal?.aborted === true) abort();
      else signal?.addEventListener('abort', abort, { once: true });
    });

  const sleep = (ms: unknown, value?: unknown, options?: Abortable): Promise<unknown> =>
    wait(normalizeDelay(ms), value, options);
  const soon = (value?: unknown, options?: Abortable): Promise<unknown> => wait(0, value, options);
  const every = (ms: unknown, value?: unknown, options?: Abortable): AsyncGenerator =>
    yieldTicks(clock, normalizeDelay(ms), value, options);

  return {
    setTimeout: withRealFallback(clock, sleep, setTimeout),
    setImmediate: withRealFallback(clock, soon, setImmediate),
    setInterval: withRealFallback(clock, every, setInterval),
    scheduler: {
      wait: withRealFallback(
        clock,
        (ms: unknown, options?: Abortable) => sleep(ms, undefined, options),
        scheduler.wait.bind(scheduler),
      ),
      yield: withRealFallback(clock, () => soon(), scheduler.yield.bind(scheduler)),
    },
  };
}

/** The promise form of `setInterval`. Its timer keeps its pace while the consumer works, and missed ticks queue up. */
async function* yieldTicks(
  clock: VirtualClock,
  ms: number,
  value: unknown,
  { signal }: Abortable = {},
): AsyncGenerator {
  let ticks = 0;
  let change = Promise.withResolvers<void>();
  const tick = (): void => {
    ticks += 1;
    change.resolve();
  };

  using timer = new VirtualTimer(clock, clock.process(), ms, tick, true);
  const abort = (): void => {
    timer.close();
    change.resolve();
  };
  using _listener = signal && addAbortListener(signal, abort);

  for (;;) {
    if (signal?.aborted === true) throw abortError(signal);

    if (ticks === 0) {
      change = Promise.withResolvers();
      await change.promise;
    }
    for (; ticks > 0; ticks--) yield value;
  }
}

function abortError(signal: AbortSignal | undefined): Error {
  const error = new Error('The operation was aborted', { cause: signal?.reason });
  return Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' });
}

/** `AbortSignal.timeout` in virtual time. */
function virtualAbortTimeout(clock: VirtualClock): typeof AbortSignal.timeout {
  return (ms) => {
    const controller = new AbortController();
    const reason = new DOMException('The operation was aborted due to timeout', 'TimeoutError');
    const process = clock.process();
    clock.after(normalizeDelay(ms), () => process.take(() => controller.abort(reason)));
    return controller.signal;
  };
}

function virtualPerformanceMark(clock: VirtualClock): typeof performance.mark {
  const real = performance.mark.bind(performance);
  return withRealFallback(clock, (name, options) => real(name, { startTime: clock.now() / 1000, ...options }), real);
}

/** A measure without an end lasts until now. */
function virtualPerformanceMeasure(clock: VirtualClock): typeof performance.measure {
  const real = performance.measure.bind(performance);
  const measure = (name: string, from: string | PerformanceMeasureOptions = {}, endMark?: string): unknown => {
    const options = typeof from === 'string' ? { start: from } : from;
    const hasEnd = endMark !== undefined || options.end !== undefined || options.duration !== undefined;
    if (hasEnd) return Reflect.apply(real, null, [name, from, endMark]);

    return real(name, { ...options, end: clock.now() / 1000 });
  };
  return withRealFallback(clock, measure, real) as typeof performance.measure;
}

/** Replaces `new Date()`, `Date()` and `Date.now()`. All other uses of Date are unchanged. */
function virtualDate(clock: VirtualClock): DateConstructor {
  const { Date: Real } = globalThis;
  const now = withRealFallback(clock, () => Math.floor((clock.startUs + clock.now()) / 1000), Real.now);
  return new Proxy(Real, {
    construct: (target, args, newTarget) =>
      Reflect.construct(target, args.length === 0 ? [now()] : args, newTarget) as object,
    apply: () => String(new Real(now())),
    get: (target, name, receiver) => (name === 'now' ? now : (Reflect.get(target, name, receiver) as unknown)),
  });
}

function virtualTemporalNow(clock: VirtualClock): Readonly<Record<string, unknown>> {
  const instant = withRealFallback(
    clock,
    () => new Temporal.Instant(BigInt(clock.startUs + clock.now()) * 1000n),
    Temporal.Now.instant,
  );
  const inZone = (zone: Temporal.TimeZoneLike = Temporal.Now.timeZoneId()): Temporal.ZonedDateTime =>
    instant().toZonedDateTimeISO(zone);

  return {
    instant,
    zonedDateTimeISO: inZone,
    plainDateTimeISO: (zone?: Temporal.TimeZoneLike) => inZone(zone).toPlainDateTime(),
    plainDateISO: (zone?: Temporal.TimeZoneLike) => inZone(zone).toPlainDate(),
    plainTimeISO: (zone?: Temporal.TimeZoneLike) => inZone(zone).toPlainTime(),
  };
}

function virtualHrtime(clock: VirtualClock): typeof process.hrtime {
  const real = process.hrtime;
  const bigint = withRealFallback(clock, () => BigInt(clock.now()) * 1000n, real.bigint.bind(real));
  const hrtime = (since: readonly [number, number] = [0, 0]): [number, number] => {
    const ns = Number(bigint() - BigInt(since[0]) * 1_000_000_000n - BigInt(since[1]));
    return [Math.floor(ns / 1e9), ns % 1e9];
  };
  return Object.assign(hrtime, { bigint });
}
