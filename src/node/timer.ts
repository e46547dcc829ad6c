/** An application's timer in virtual time, with the methods of Node's own timers. */

import { bindToContext, type AppProcess } from './app-process.ts';

/** The part of the simulation that timers need. */
export interface TimerHost {
  /** Calls `run` after `ms` virtual milliseconds. Returns a function that cancels it. */
  readonly after: (ms: number, run: () => void) => () => void;
}

/** Longest timer in milliseconds. Node changes longer ones to 1 ms. */
const MS_MAX = 0x7fff_ffff;

let nextId = 1;
const timers = new Map<number, VirtualTimer>();

export class VirtualTimer {
  readonly #id = nextId++;
  readonly #alarms: TimerHost;
  readonly #process: AppProcess;
  readonly #ms: number;
  readonly #run: () => void;
  readonly #repeats: boolean;
  #cancel: (() => void) | null = null;

  constructor(alarms: TimerHost, process: AppProcess, ms: number, run: () => void, repeats = false) {
    this.#alarms = alarms;
    this.#process = process;
    this.#ms = ms;
    this.#run = bindToContext(run);
    this.#repeats = repeats;
    this.refresh();
  }

  refresh(): this {
    this.close();
    timers.set(this.#id, this);
    this.#cancel = this.#alarms.after(this.#ms, () => this.#process.take(() => this.#fire()));
    return this;
  }

  /** Runs the callback, unless the timer was canceled while its process was paused. */
  #fire(): void {
    if (this.#cancel === null) return;
    this.close();
    if (this.#repeats) this.refresh();
    this.#run();
  }

  close(): this {
    this.#cancel?.();
    this.#cancel = null;
    timers.delete(this.#id);
    return this;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }

  hasRef(): boolean {
    return true;
  }

  [Symbol.dispose](): void {
    this.close();
  }

  /** Numeric id of the timer, which `clearTimeout` accepts too. */
  [Symbol.toPrimitive](): number {
    return this.#id;
  }
}

/** Converts a timer's delay to milliseconds by Node's rules: at least 1, without a fraction. */
export function normalizeDelay(ms: unknown): number {
  const delay = Number(ms);
  return delay >= 1 && delay <= MS_MAX ? Math.trunc(delay) : 1;
}

/** Forgets all timers when the simulation ends. */
export function clearVirtualTimers(): void {
  timers.clear();
}

/** Finds a simulated timer by its object or id; null for anything else. */
export function findVirtualTimer(handle: unknown): VirtualTimer | null {
  if (handle instanceof VirtualTimer) return handle;
  return typeof handle === 'number' || typeof handle === 'string' ? (timers.get(Number(handle)) ?? null) : null;
}
