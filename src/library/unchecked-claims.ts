/**
 * Fails the process if a `simulate` test leaves a claim unchecked. `simulate` isn't told when its test ends, and some
 * runners hide their workers' exit codes. So this also warns once no simulation is advancing and no file is being read
 * or written. That can be after the last test, when Jest fails a run that uses the console, so it's a process warning.
 */

import { watchFilesAndZlib, type WorkWatcher } from './file-and-zlib-work.ts';
import { afterRealTime, waitForPendingPromises } from './settle.ts';

export interface Claim {
  /** The same in a fork. */
  readonly id: string;
  /** Completes "The simulation". */
  readonly problem: string;
  readonly advice: string;
  /** A wait claims nothing, so it only gets the warning. */
  readonly isWait?: boolean;
  /** Gives a condition a last chance, since it may hold by now. */
  readonly isMet?: () => boolean;
}

/** One for each call of `simulate`, which its forks share. */
export interface WatchedTest {
  /** The test's file and line. */
  readonly caller: string;
  /** The IDs of the claims that a fork has checked. */
  readonly checkedInForks: Set<string>;
  hasThrown: boolean;
}

/** A browser has none of this. */
interface HostProcess {
  exitCode?: number | string | null;
  readonly once?: (event: 'exit', listener: () => void) => void;
  readonly emitWarning?: (text: string, type: string) => void;
  readonly getActiveResourcesInfo?: () => readonly string[];
}

const REQUEST_POLL_MS = 1;

const open = new Map<WatchedTest, readonly Claim[]>();
/** The tests whose open claims have changed since the last warning. */
const pending = new Set<WatchedTest>();
const printed = new Set<string>();
let waits = 0;
let isWatchingExit = false;
/** Only while some test is pending. */
let files: WorkWatcher | null = null;

/** `claims` are all that the test's own simulation has yet to check. */
export function recordOpenClaims(test: WatchedTest, claims: readonly Claim[]): void {
  if (claims.length === 0) {
    open.delete(test);
    pending.delete(test);
  } else {
    open.set(test, claims);
    pending.add(test);
    watchExit();
  }

  watchFilesWhilePending();
  printWhenIdle();
}

export function beginWait(): void {
  waits += 1;
}

export function endWait(): void {
  waits -= 1;
  printWhenIdle();
}

function listUnchecked(test: WatchedTest): Claim[] {
  if (test.hasThrown) return [];
  return (open.get(test) ?? []).filter((claim) => !test.checkedInForks.has(claim.id) && !isMetByNow(claim));
}

function isMetByNow({ isMet }: Claim): boolean {
  try {
    return isMet?.() === true;
  } catch {
    // The test may have taken down what its condition reads.
    return false;
  }
}

function nameSimulation({ caller }: WatchedTest): string {
  return caller === '' ? 'The simulation' : `The simulation at ${caller}`;
}

function watchExit(): void {
  const { process } = globalThis as { readonly process?: HostProcess };
  if (isWatchingExit || process === undefined) return;

  isWatchingExit = true;
  process.once?.('exit', () => {
    for (const test of open.keys()) {
      for (const { problem, advice } of listUnchecked(test).filter(({ isWait }) => isWait !== true)) {
        console.error(`Zablab: FAILED. ${nameSimulation(test)} ${problem}. ${advice}`);
        process.exitCode ||= 1;
      }
    }
  });
}

function printWhenIdle(): void {
  if (pending.size > 0) void waitForPendingPromises().then(printPending);
}

function printPending(): void {
  if (waits > 0) return;
  if (hasPendingRequest()) {
    afterRealTime(REQUEST_POLL_MS, printWhenIdle);
    return;
  }

  for (const test of pending) {
    for (const { problem, advice } of listUnchecked(test)) {
      const text = `${nameSimulation(test)} ${problem}, and nothing is advancing it. ${advice}`;
      if (!printed.has(text)) emitWarning(text);
      printed.add(text);
    }
  }
  pending.clear();
  watchFilesWhilePending();
}

function watchFilesWhilePending(): void {
  if (pending.size > 0) {
    files ??= watchFilesAndZlib();
  } else {
    files?.stop();
    files = null;
  }
}

/**
 * Whether Node is carrying out a request, such as FSReqPromise. Unlike a timer or a socket, which test runners keep
 * open, each has a caller that waits.
 */
function hasPendingRequest(): boolean {
  const { process } = globalThis as { readonly process?: HostProcess };
  const isListed = process?.getActiveResourcesInfo?.().some((name) => name.includes('Req')) === true;
  return isListed || files?.isUnderWay() === true;
}

function emitWarning(text: string): void {
  const { process } = globalThis as { readonly process?: HostProcess };
  if (process?.emitWarning === undefined) console.warn(text);
  else process.emitWarning(text, 'Zablab');
}
