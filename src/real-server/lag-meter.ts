/**
 * Measures how far a busy machine holds up a run while virtual time follows the wall clock. To the simulated servers, a
 * real one that waits for a processor looks the same as one that hangs.
 */
const SAMPLE_MS = 100;
/** A run is slow if its delays add up to this much, plus a share of the measured time. */
const LAG_MS_MAX = 300;
const LAG_SHARE_MAX = 0.05;

export interface LagSource {
  /** Whether a delay could change the run now. In lockstep it can't, because virtual time waits. */
  readonly matters: () => boolean;
  /** How long the real server has waited for the machine since the last call, which was `elapsedMs` ago. */
  readonly takeWaitedMs: (elapsedMs: number) => number;
}

export class LagMeter {
  readonly #source: LagSource;
  readonly #timer: NodeJS.Timeout;
  #sampledAt = performance.now();
  #measuredMs = 0;
  #lagMs = 0;

  constructor(source: LagSource) {
    this.#source = source;
    this.#timer = setInterval(() => this.#sample(), SAMPLE_MS).unref();
  }

  #sample(): void {
    const now = performance.now();
    const elapsedMs = now - this.#sampledAt;
    this.#sampledAt = now;
    const waitedMs = this.#source.takeWaitedMs(elapsedMs);
    if (!this.#source.matters()) return;

    this.#measuredMs += elapsedMs;
    // A late timer means that this process was held up too.
    this.#lagMs += Math.max(waitedMs, elapsedMs - SAMPLE_MS);
  }

  /** Ends the measurement, and returns whether the run was slow. */
  stop(): boolean {
    clearInterval(this.#timer);
    this.#sample();
    return this.#lagMs > LAG_MS_MAX + LAG_SHARE_MAX * this.#measuredMs;
  }
}
