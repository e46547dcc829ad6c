/** Starts a program that was given no options, whichever release it was written for. */

import { defaultOptions } from './default-options.ts';

type Attempt = { readonly error: unknown; readonly isBeforeFirstCall: boolean } | null;

const ADVICE = '. It was started without options, so give its second parameter a default: options = {}';

/** `countCalls` returns the number of calls that the client has received so far. */
export async function startWithoutOptions<Client>(
  main: (client: Client, options: never) => unknown,
  client: Client,
  countCalls: () => number,
): Promise<void> {
  const start = (options: object | undefined): Promise<Attempt> =>
    attempt(() => main(client, options as never), countCalls);
  const options = defaultOptions(main);
  const first = await start(options);
  if (first === null) return;
  if (options !== undefined || !(first.error instanceof TypeError)) throw first.error;

  if (first.isBeforeFirstCall) {
    const second = await start({});
    if (second === null) return;
    // `{}` got the program going, so this error is its own.
    if (!second.isBeforeFirstCall && !(second.error instanceof TypeError)) throw second.error;
  }

  if (main.length !== 1 && first.error.message.includes('undefined')) {
    first.error.message = first.error.message.replace(/\.?$/, ADVICE);
  }

  throw first.error;
}

async function attempt(work: () => unknown, countCalls: () => number): Promise<Attempt> {
  const before = countCalls();
  // If the program has already failed when it returns, later calls are the test's or another program's.
  let callsAtReturn: number | null = null;
  try {
    const running = work();
    callsAtReturn = countCalls();
    queueMicrotask(() => queueMicrotask(() => (callsAtReturn = null)));
    await running;
    return null;
  } catch (error) {
    return { error, isBeforeFirstCall: (callsAtReturn ?? countCalls()) === before };
  }
}
