/** Entry point of the `zablab` command. The launcher zablab.mjs imports the bundle of this file and calls `main` once. */

import { processTerminal } from './io/terminal.ts';
import { runCli } from './program.ts';

export async function main(argv: readonly string[]): Promise<void> {
  process.exitCode = await runCli(argv, processTerminal());
}
