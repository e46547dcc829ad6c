/**
 * Errors of QuorumPeerConfig with Java's exception types and messages, and Java's number and string parsing. Servers
 * log the messages, and clients get a different error code for each type.
 */

export type ConfigErrorType = 'ConfigException' | 'IllegalArgumentException';

export class ConfigError extends Error {
  readonly type: ConfigErrorType;
  /** Configuration line that caused the error; null if no single line did. */
  at: { readonly key: string; readonly value: string } | null = null;
  constructor(message: string, type: ConfigErrorType = 'ConfigException') {
    super(message);
    this.type = type;
  }
}

export function illegalArgument(message: string): ConfigError {
  return new ConfigError(message, 'IllegalArgumentException');
}

/** Calls `read` and adds this line to a ConfigError that it throws. */
export function readLine<T>(key: string, value: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (error instanceof ConfigError) error.at = { key, value };
    throw error;
  }
}

const INT_MAX = 0x7fff_ffff;

/** Integer.parseInt. */
export function parseInt32(text: string): number {
  const n = /^[+-]?\d+$/.test(text) ? Number(text) : Number.NaN;
  if (n >= -INT_MAX - 1 && n <= INT_MAX) return n;
  throw notANumber(text);
}

/** Long.parseLong, limited to the safe integers. Real ids and weights are far smaller. */
export function parseInt64(text: string): number {
  const n = /^[+-]?\d+$/.test(text) ? Number(text) : Number.NaN;
  if (Number.isSafeInteger(n)) return n;
  throw notANumber(text);
}

function notANumber(text: string): ConfigError {
  return illegalArgument(`For input string: "${text}"`);
}

/** String.split: drops empty parts at the end. */
export function splitParts(text: string, separator: string): string[] {
  const parts = text.split(separator);
  while (parts.length > 1 && parts.at(-1) === '') parts.pop();
  return parts.length === 1 && parts[0] === '' && text !== '' ? [] : parts;
}

/** String.trim: removes all characters up to U+0020 from both ends, but no other white space. */
export function trimmed(text: string): string {
  let from = 0;
  let to = text.length;
  while (from < to && text.charCodeAt(from) <= 0x20) from++;
  while (to > from && text.charCodeAt(to - 1) <= 0x20) to--;
  return text.slice(from, to);
}
