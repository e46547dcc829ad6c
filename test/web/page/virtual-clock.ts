// Timers whose time passes only when a test says so.

const WAIT_MAX_MS = 3_600_000;

export class VirtualClock {
  now = 0;
  #nextId = 1;
  readonly #timers = new Map<number, { readonly at: number; readonly work: () => unknown }>();
  readonly #unfinished: Promise<unknown>[] = [];

  readonly schedule = (work: () => unknown, ms = 0): number => {
    this.#timers.set(this.#nextId, { at: this.now + ms, work });
    return this.#nextId++;
  };

  readonly cancel = (id: number): void => void this.#timers.delete(id);

  /** Makes work that really is asynchronous, such as compression, take no virtual time. */
  instant<Args extends unknown[], T>(work: (...args: Args) => Promise<T>): (...args: Args) => Promise<T> {
    return (...args) => {
      const result = work(...args);
      this.#unfinished.push(result);
      return result;
    };
  }

  async pass(ms: number): Promise<void> {
    const end = this.now + ms;
    while (await this.#fireNext(end));
    this.now = end;
  }

  async passUntil(isDone: () => boolean): Promise<void> {
    const end = this.now + WAIT_MAX_MS;
    await this.pass(0);
    while (!isDone()) {
      if (!(await this.#fireNext(end))) throw new Error('the page never became idle');
    }
  }

  async #fireNext(end: number): Promise<boolean> {
    await this.#finishWork();
    const [id, timer] = [...this.#timers].sort(([, a], [, b]) => a.at - b.at)[0] ?? [];
    if (timer === undefined || timer.at > end) return false;

    this.#timers.delete(id!);
    this.now = timer.at;
    timer.work();
    await this.#finishWork();
    return true;
  }

  async #finishWork(): Promise<void> {
    do {
      await Promise.allSettled(this.#unfinished.splice(0));
      await new Promise(setImmediate);
    } while (this.#unfinished.length > 0);
  }
}
