/** Errors in a zkCli command. Their fields give a message (src/text/command-faults.ts) and a corrected example. */

export type Expectation =
  | 'command'
  | 'multi-command' // a command that multi allows
  | 'path'
  | 'data'
  | 'version'
  | 'config-version'
  | 'ttl'
  | 'batch-size'
  | 'watch-mode'
  | 'acl'
  | 'permissions'
  | 'scheme'
  | 'limit'
  | 'node-count'
  | 'byte-count'
  | 'participants'
  | 'quota-path'
  | 'servers'
  | 'alone' // an option that excludes the others
  | 'option'
  | 'version-option' // -v, in place of 3.4's last argument
  | 'watch-option'
  | 'one-server'
  | 'server-name'
  | 'base64'
  | 'end'
  | 'closing-quote'
  | 'blank'
  | 'opening-brace'
  | 'closing-brace'
  | 'leading-slash'
  | 'no-trailing-slash'
  | 'node-name' // neither empty nor '.' nor '..'
  | 'path-character';

export interface CommandFault {
  /** Position of the error, in UTF-16 units starting at 1. */
  readonly column: number;
  /** Text at `column`; empty at the end of the command. */
  readonly found: string;
  readonly expected: Expectation;
  /** Valid values at `column`; empty if they cannot be listed. For `alone`, the options that conflict with `found`. */
  readonly choices: readonly string[];
  /** Most similar valid value; null if none is close. */
  readonly nearest: string | null;
}

export class CommandError extends Error {
  override readonly name = 'CommandError';
  readonly fault: CommandFault;

  constructor(fault: CommandFault, problem = `expected ${fault.expected}`) {
    super(`column ${fault.column}: ${problem}`);
    this.fault = fault;
  }
}
