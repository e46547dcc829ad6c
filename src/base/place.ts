/**
 * Names a place in the user's input. An object is read as YAML that its author never sees, so its places go by their
 * paths.
 */

export interface Place {
  /** For an object, this is the call that received it, such as `simulate()`. */
  readonly file: string;
  /** Line number from 1; 0 for the whole input. */
  readonly line: number;
  readonly column: number;
  /** The entry of an object's `script` or `expect`, such as `script[2]`. */
  readonly path?: string;
}

export function isObjectSource(file: string): boolean {
  return /^\w+\(\)$/.test(file);
}

/** Returns `line 7` or `script[2]`. */
export function nameLine({ line, path }: Place): string {
  return path ?? `line ${line}`;
}

/** Returns `a.yaml:7:3` or `script[2]`, or else only the input's name. */
export function formatPlace({ file, line, column, path }: Place): string {
  if (isObjectSource(file)) return path ?? file.replace('()', '');
  return line === 0 ? file : `${file}:${line}:${column}`;
}
