/**
 * A blocking connection to a student's program. Node can't read a child's ordinary pipes synchronously, so there are
 * two kinds.
 */

import type { StudentWorkspace } from './student-workspace.ts';

export interface ProgramLaunch {
  readonly argv: readonly string[];
  /** Shell text in front of the command, such as `docker run ...`; empty for none. */
  readonly around: string;
  readonly env: NodeJS.ProcessEnv;
  readonly workspace: StudentWorkspace;
  /** The file that receives standard error. */
  readonly errors: string;
}

export interface StudentChannel {
  /**
   * Sends a request. Its whole answer must arrive within `patienceMs`, not counting time in which the grader is
   * suspended.
   */
  readonly write: (text: string, patienceMs: number) => void;
  /** Waits for more of the answer. Each character of `bytes` is one byte. */
  readonly read: () => { readonly bytes: string } | 'exited' | 'late';
  readonly close: (mayBeStuck: boolean) => void;
}

/** How often a channel counts the time that it has waited. */
export const TICK_MS = 100;

/** Limit for one answer of the program, in milliseconds. Most answers take 0.1 ms. */
export const RESPONSE_TIMEOUT_MS = 5000;

export const RESPONSE_BYTES_MAX = 1_000_000;

/** The line of `sh` that runs its arguments inside the wrapper. */
export const wrapperScript = (around: string): string => `exec ${around.replaceAll('\n', ' ')} "$@"`;
