/** Recognizes errors that come from the sandbox, in code that would work in Node. */

const ADVICE: Readonly<Record<string, string>> = {
  fetch: '. Use zk.call(name, message)',
  Buffer: '. Use TextEncoder and TextDecoder',
  require: '. Use import',
};
const MISSING_GLOBAL =
  /^ReferenceError: '?(fetch|Buffer|require|process|global|Intl|URL|URLSearchParams|WeakRef|FinalizationRegistry|WebAssembly|WebSocket|Blob|Event|EventTarget|CustomEvent|DOMException|MessageChannel|AbortController|AbortSignal|ReadableStream|WritableStream)'? is not defined$/;

export const OVERFLOW =
  'overflowed the stack, which holds a few hundred calls. Check for endless recursion or deeply nested data';

/** Returns the limit behind an error's text, as a clause about the program; null if the error is the program's own. */
export function findLimitBehind(error: string): string | null {
  if (error.endsWith('Error: stack overflow')) return OVERFLOW;
  const [, name] = MISSING_GLOBAL.exec(error) ?? [];
  return name === undefined ? null : `used ${name}, which isn't available there${ADVICE[name] ?? ''}`;
}
