/** Timers in virtual time. Timers of a process do not fire while it is paused, and are removed when it ends. */

interface Timer {
  /** Due time in virtual microseconds. */
  readonly at: number;
  readonly id: number;
  /** Node of the process that owns the timer; -1 for none. */
  readonly node: number;
  readonly run: () => void;
}

export class VirtualTimerQueue {
  /** Pending timers, sorted by due time, then by order of creation. */
  #timers: Timer[] = [];
  #nextId = 1;
  readonly #isPaused: (node: number) => boolean;

  constructor(isPaused: (node: number) => boolean) {
    this.#isPaused = isPaused;
  }

  add(at: number, node: number, run: () => void): number {
    const timer = { at, id: this.#nextId++, node, run };
    const behind = this.#timers.findIndex((other) => other.at > at);
    this.#timers.splice(behind === -1 ? this.#timers.length : behind, 0, timer);
    return timer.id;
  }

  /** Returns whether the timer was still pending. */
  cancel(id: number): boolean {
    const { length } = this.#timers;
    this.#timers = this.#timers.filter((timer) => timer.id !== id);
    return this.#timers.length < length;
  }

  /** Removes all timers of a process. */
  end(node: number): void {
    this.#timers = this.#timers.filter((timer) => timer.node !== node);
  }

  /** Due time of the next timer in virtual microseconds; Infinity if there is none. */
  get nextAt(): number {
    return this.#next()?.at ?? Infinity;
  }

  /** Removes the next timer and runs it. */
  fire(): void {
    const timer = this.#next();
    if (timer === undefined) return;
    this.cancel(timer.id);
    timer.run();
  }

  /** First timer whose process is not paused. Timers that fell due during a pause therefore fire after it. */
  #next(): Timer | undefined {
    return this.#timers.find(({ node }) => node === -1 || !this.#isPaused(node));
  }
}
