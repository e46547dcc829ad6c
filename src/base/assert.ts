/** A broken invariant of this program. Failures of the simulated world are data, and bad user input is an InputError. */
export class InternalError extends Error {
  override readonly name = 'Bug';
}

/** Throws InternalError unless `ok`. Hot paths pass a function, which builds the message only when the assertion fails. */
export function assert(ok: boolean, message: string | (() => string)): asserts ok {
  if (!ok) throw new InternalError(typeof message === 'string' ? message : message());
}

/**
 * Marks the end of an exhaustive switch. The compiler proves that it is never reached; at run time it throws
 * InternalError.
 */
export function unreachable(x: never): never {
  throw new InternalError(`no case for ${String(JSON.stringify(x))}`);
}
