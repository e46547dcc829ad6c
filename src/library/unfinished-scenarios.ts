/**
 * Warns when a test leaves a scenario before its checks have run. `simulate` isn't told when its test ends, so this waits until no simulation is
 * advancing. That can be after the last test, when Jest fails a run that uses the console, so it emits a process warning instead.
 */
import { waitForPendingPromises } from './settle.ts';

/** One for each call of `simulate`, which its forks share. */
export interface WatchedScenario {
  /** The test's file and line. */
  readonly caller: string;
}

const pending = new Map<WatchedScenario, string>();
const printed = new Set<string>();
let waits = 0;

/** `unchecked` names the first check that the scenario hasn't reached; null if there's none. */
export function recordProgress(scenario: WatchedScenario, unchecked: string | null): void {
  if (unchecked === null) pending.delete(scenario);
  else pending.set(scenario, unchecked);
  printWhenIdle();
}

export function beginWait(): void {
  waits += 1;
}

export function endWait(): void {
  waits -= 1;
  printWhenIdle();
}

function printWhenIdle(): void {
  if (pending.size > 0) void waitForPendingPromises().then(printPending);
}

function printPending(): void {
  if (waits > 0) return;

  for (const [{ caller }, unchecked] of pending) {
    const where = caller === '' ? '' : ` at ${caller}`;
    const text = `The simulation${where} stopped before checking ${unchecked}. Advance it past the scenario's end, or use runExperiment.`;
    if (!printed.has(text)) emitWarning(text);
    printed.add(text);
  }
  pending.clear();
}

function emitWarning(text: string): void {
  const { process } = globalThis as { readonly process?: { readonly emitWarning?: (text: string, type: string) => void } };
  if (process?.emitWarning === undefined) console.warn(text);
  else process.emitWarning(text, 'Zablab');
}
