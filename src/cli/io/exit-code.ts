/** Exit codes of all commands. */
export const EXIT_CODE = {
  ok: 0,
  /** An expectation or a property failed, or a search found a violation. */
  failed: 1,
  badInput: 2,
  /** The result rests on no judged run or comparison. */
  unjudged: 2,
  bug: 3,
  interrupted: 130,
} as const;

export type ExitCode = (typeof EXIT_CODE)[keyof typeof EXIT_CODE];

/** Receives the exit code when a command ends. */
export type ExitCallback = (code: ExitCode) => void;
