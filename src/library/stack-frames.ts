/** Finds the user's code in a stack trace. */

/** File and line of the code that has called the library. */
export function findCaller(): string {
  return firstUserFrame(new Error('here').stack ?? '');
}

/** File and line of the first stack frame outside Node and this library; '' if there is none. */
export function firstUserFrame(stack: string): string {
  return framesOf(stack).find((file) => !file.startsWith('node:') && !file.startsWith(OWN_FOLDER)) ?? '';
}

function framesOf(stack: string): string[] {
  return [...stack.matchAll(/^\s*at .*?\(?((?:file:\/\/|node:|\/|[A-Za-z]:\\)[^\s()]+:\d+):\d+\)?$/gm)].map(
    ([, file = '']) => file,
  );
}

/** Directory of the package's code. In a bundle, this file is directly inside it; in the sources, it's one level down. */
const OWN_FOLDER = (framesOf(new Error('here').stack ?? '')[0] ?? 'unknown')
  .replace(/[^/\\]*$/, '')
  .replace(/library[/\\]$/, '');
