/**
 * A simulated process of an application, with its timers and connections. All applications share one Node process, so
 * the owner of a timer or socket is found through its asynchronous context.
 *
 * While a process is paused, its callbacks wait. After its end they are dropped.
 */

import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks';

const current = new AsyncLocalStorage<AppProcess>();

export class AppProcess {
  readonly name: string;
  isPaused = false;
  isOver = false;
  /** Open connections and listeners. `abandon` closes them when the process dies. */
  readonly connections = new Set<{ readonly abandon: () => void }>();
  #due: (() => void)[] = [];

  constructor(name: string) {
    this.name = name;
  }

  /** Runs `work` as part of this process. Everything that it starts asynchronously belongs to the process too. */
  run<T>(work: () => T): T {
    return current.run(this, work);
  }

  /** Runs a callback from outside, such as a due timer or an arrived packet. It waits if the process is paused. */
  take(work: () => void): void {
    if (this.isOver) return;
    if (this.isPaused) this.#due.push(work);
    else work();
  }

  /** Ends the pause. Returns the callbacks that waited, in order. */
  resume(): readonly (() => void)[] {
    this.isPaused = false;
    return this.#due.splice(0);
  }

  end(): void {
    this.isOver = true;
    this.#due = [];
    for (const connection of this.connections) connection.abandon();
  }
}

/** Process that the running code belongs to; undefined for code outside all applications. */
export function currentAppProcess(): AppProcess | undefined {
  return current.getStore();
}

/** Binds a function to the current asynchronous context, as Node does with its own callbacks. */
export function bindToContext<A extends unknown[]>(run: (...args: A) => void): (...args: A) => void {
  const context = new AsyncResource('ZablabCallback');
  return (...args) => context.runInAsyncScope(run, null, ...args);
}
