/**
 * Decides which of a real server's suspended threads may continue in lockstep. A gate is a breakpoint that a real
 * thread may pass only once the matching thread in the model has passed the same point.
 */

import type { FactBreakpoint, LockstepGate } from './breakpoints.ts';
import type { SuspendedThread } from './jdwp.ts';

export class BreakpointGates {
  /**
   * How many more times the model has passed each gate (a lockstep breakpoint) than the real server has, by gate and
   * value.
   */
  readonly #lead = new Map<string, number>();
  /** Zxids that the real server has logged since its last fsync. */
  #unsynced: number[] = [];
  #state = '';
  /** Whether the election is still waiting for a vote, or handling one. */
  #isVoting = false;
  /** Whether the election has ended, and its thread waits to take its role. */
  #hasDecided = false;
  /** Breakpoints (gates) at which the next real thread may continue without waiting for the model. */
  #opened: readonly LockstepGate[] = [];

  /** Notes that the model has passed a gate. */
  allow(gate: LockstepGate, value: number | string): void {
    this.#add(gate, value, 1);
  }

  /** Whether the model has passed this gate (a lockstep breakpoint) more often than the real server has. */
  isBehind(gate: LockstepGate, value: number | string): boolean {
    if (gate === 'vote') return !this.#hasDecided && (this.#isVoting || this.#isAllowed(gate, value));
    return this.#isAllowed(gate, value);
  }

  #isAllowed(gate: LockstepGate, value: number | string): boolean {
    return (this.#lead.get(`${gate} ${value}`) ?? 0) > 0;
  }

  /** Lets one thread that waits at any of these gates pass ahead of the model. */
  open(gates: readonly LockstepGate[]): void {
    this.#opened = gates;
  }

  /** Returns whether the thread may continue, and if so counts it as having passed. */
  admits({ stop, value }: SuspendedThread<FactBreakpoint>): boolean {
    const { gate } = stop;
    if (gate === undefined) return true;
    if (gate === 'connection-expiry') return false;
    if (gate === 'session-check') return this.isBehind('session-expired', 0);

    if (gate === 'vote' || gate === 'state') this.#isVoting = false;
    const values = this.#valuesAt(gate, stop, value);
    if (gate === 'state') this.#hasDecided = this.#state === 'LOOKING' && values.length > 0;
    if (values.length > 0 && !values.some((each) => this.#isAllowed(gate, each))) {
      if (!this.#opened.includes(gate)) return false;
      this.#opened = [];
    }

    for (const each of values) this.#add(gate, each, -1);
    if (gate === 'state' && values.length > 0) this.#enter(String(values[0]));
    if (gate === 'vote') this.#isVoting = true;
    if (gate === 'logged') this.#unsynced.push(value);
    if (gate === 'log-synced') this.#unsynced = [];
    return true;
  }

  #enter(state: string): void {
    this.#state = state;
    this.#hasDecided = false;
    this.#lead.delete('vote 0');
  }

  /**
   * Returns the values, such as zxids or a state, with which a thread passes the gate; none if this breakpoint hit
   * changes nothing.
   */
  #valuesAt(gate: LockstepGate, stop: FactBreakpoint, value: number): readonly (number | string)[] {
    if (gate === 'log-synced') return this.#unsynced;
    const fact = stop.fact?.(value);
    if (fact?.type === 'state') return fact.state === this.#state ? [] : [fact.state];
    if (fact?.type === 'serving') return fact.serving ? [0] : [];
    if (stop.reads === undefined) return [0];
    return value > 0 ? [value] : [];
  }

  #add(gate: LockstepGate, value: number | string, change: number): void {
    const key = `${gate} ${value}`;
    this.#lead.set(key, (this.#lead.get(key) ?? 0) + change);
  }
}
