/** Says why a server's process ended by itself. */

import type { ExitReason } from '../../base/step.ts';

/** Each reason completes "because", in the present and in the past. */
const EXIT_REASONS: Readonly<Record<ExitReason, readonly [present: string, past: string]>> = {
  stopped: ['it was asked to stop', 'it was asked to stop'],
  'refused-to-start': ["it can't start from its data directory", "it couldn't start from its data directory"],
  'io-error-at-start': ["it can't write to its disk during startup", "it couldn't write to its disk during startup"],
  'election-port': ["it can't bind its election port", "it couldn't bind its election port"],
  'config-not-saved': ["it can't save a new configuration", "it couldn't save a new configuration"],
  'snapshot-failed': ["it can't write a snapshot", "it couldn't write a snapshot"],
  'processor-failed': ["it can't log or process requests", "it couldn't log or process requests"],
  'database-not-loaded': ["it can't reload its data from disk", "it couldn't reload its data from disk"],
  'hole-in-log': ['its log is missing transactions', 'its log was missing transactions'],
  'not-truncated': ["it can't truncate its log", "it couldn't truncate its log"],
  'write-in-snapshot': [
    "it can't truncate a write that's in its snapshot",
    "it couldn't truncate a write that's in its snapshot",
  ],
  'quorum-packet-error': [
    'it expects a DIFF, TRUNC, or SNAP but gets another packet',
    'it expected a DIFF, TRUNC, or SNAP but got another packet',
  ],
  'unmatched-txn-commit': [
    "a COMMIT doesn't match its oldest pending proposal",
    "a COMMIT didn't match its oldest pending proposal",
  ],
};

/** Returns the sentence without its subject. */
export function describeExit(reason: ExitReason): string {
  return reason === 'stopped' ? 'exits (stopped)' : `exits because ${EXIT_REASONS[reason][0]}`;
}

/** Returns a clause that completes "exited because". */
export function describePastExit(reason: ExitReason): string {
  return EXIT_REASONS[reason][1];
}

/** Whether the narration already has a line for this exit: the `stop`, or the server's own note, which says more. */
export function isExitAnnounced(reason: ExitReason): boolean {
  return reason === 'stopped' || reason === 'refused-to-start' || reason === 'election-port';
}
