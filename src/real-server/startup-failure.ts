/**
 * Finds failures in a real server's log, and translates its reason for not starting into the model's name for that
 * reason.
 */

import type { RealServerObservation } from '../ensemble/real-action.ts';
import { InputError } from '../scenario/input-error.ts';

const STARTUP_FAILURE_PATTERNS: readonly (readonly [pattern: RegExp, why: string])[] = [
  [/No snapshot found, but there are log entries/, 'log-without-snapshot'],
  [/The current epoch, (\w+), is older than the last zxid, (\d+)/, 'history-newer-than-current-epoch'],
  [/The accepted epoch, (\w+) is less than the current epoch, (\w+)/, 'accepted-epoch-below-current'],
  [/Not able to find valid snapshots/, 'no-readable-snapshot'],
  [/Committed proposal cached out of order: 0x(\w+) is not the next proposal of 0x(\w+)/, 'hole-in-log'],
];

/** Whether this reason for refusing to start can be recognized both in the model and in a real server's log. */
export function isRecognizedStartupFailure(why: string): boolean {
  return STARTUP_FAILURE_PATTERNS.some(([, shared]) => shared === why);
}

/**
 * Returns the error for a server that exited before its first election for a reason other than its data, or null. A
 * refused configuration or a port that's taken says nothing about ZooKeeper's bugs.
 */
export function findSetupError(log: string): InputError | null {
  if (
    /Unable to load database on disk|\.loadDataBase\(/.test(log) ||
    STARTUP_FAILURE_PATTERNS.some(([pattern]) => pattern.test(log))
  ) {
    return null;
  }
  const what = /Invalid (config|arguments), exiting abnormally/.test(log)
    ? 'refused its configuration'
    : 'ended before it had loaded its data';
  const reason = lastExceptionLine(log).replace(/^Caused by: /, '');
  return new InputError(
    { file: '', line: 0, column: 0 },
    `the real server ${what}, so nothing was tested. Its log ends with: ${reason}`,
  );
}

export function parseStartupFailure(log: string): Extract<RealServerObservation, { type: 'refused-to-start' }> {
  for (const [pattern, why] of STARTUP_FAILURE_PATTERNS) {
    const found = pattern.exec(log);
    // The numbers are hexadecimal, except for the zxid that is compared with an epoch.
    if (found !== null) {
      return {
        type: 'refused-to-start',
        why,
        operands: found
          .slice(1)
          .map((text, i) => Number.parseInt(text, i === 1 && why.startsWith('history') ? 10 : 16)),
      };
    }
  }
  const [, cause] = /Unable to load database on disk\r?\n(.{1,300})/.exec(log) ?? [];
  return { type: 'refused-to-start', why: cause ?? lastExceptionLine(log), operands: [] };
}

/** Returns the first line of the last exception in a log, or the log's last line if there is none. */
export function lastExceptionLine(log: string): string {
  const lines = log.trimEnd().split('\n');
  return (lines.findLast((line) => /^(Caused by: )?[\w.]+(Exception|Error): /.test(line)) ?? lines.at(-1) ?? '').slice(
    0,
    300,
  );
}

/** Returns the number of times that a NullPointerException has aborted synchronization with a leader. */
export function countSyncNullPointers(log: string): number {
  return log.match(/Exception when following the leader\r?\njava\.lang\.NullPointerException/g)?.length ?? 0;
}
