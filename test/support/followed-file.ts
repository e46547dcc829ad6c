// Serves a file with `zablab page FILE` until the test ends.

import { expect, onTestFinished } from 'vitest';
import { pageCommand, type PageFlags } from '../../src/cli/page.ts';
import { memoryTerminal } from './command-line.ts';

/** Resolves to the address that the command printed, and a way to stop it early. */
export async function serveFile(flags: PageFlags, built: string) {
  const printed = { out: '', err: '' };
  let interrupt = (): void => undefined;
  const interrupted = new Promise<void>((resolve) => (interrupt = resolve));
  const ended = pageCommand(flags, memoryTerminal(printed, { interrupt: interrupted }), built);
  const stop = async (): Promise<void> => {
    interrupt();
    await ended;
  };

  const hasPrinted = async (): Promise<void> => {
    await expect.poll(() => printed.out).toMatch(/^http:/);
  };
  await Promise.race([ended, hasPrinted()]);
  onTestFinished(stop);
  return { url: printed.out.split(' ')[0]!, printed, stop };
}
