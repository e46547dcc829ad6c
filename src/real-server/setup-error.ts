/** Failures of this machine or the jars, which say nothing about a scenario, and would stop every other one too. */

import { InputError } from '../scenario/input-error.ts';

export class SetupError extends InputError {
  /** `flag` is the option to change, if there is one. */
  constructor(message: string, flag = '') {
    super({ file: flag, line: 0, column: 0 }, message);
  }
}

const FILE_ERROR_CODES = new Set(['ENOSPC', 'EDQUOT', 'EFBIG', 'EROFS', 'EACCES', 'EPERM', 'ENOENT', 'ENOTDIR', 'EIO']);

/** Returns a SetupError if the file system refused the real server's files, and otherwise the same error. */
export function explainFileError(error: unknown): unknown {
  const isFileError = error instanceof Error && 'code' in error && FILE_ERROR_CODES.has(String(error.code));
  if (!isFileError) return error;

  return new SetupError(
    `couldn't write the real server's files (${error.message}). They need a writable directory with free space.`,
  );
}
