/** Names the version that saved the input, for the commands that don't print a run's warnings. */

import { escapeControlChars } from '../../base/text.ts';
import { describeOtherVersion } from '../../base/version.ts';
import type { RunLink } from '../../scenario/link.ts';
import type { RunResult } from '../../simulation/result.ts';
import type { Terminal } from './terminal.ts';

/** Prints nothing if this version saved the input, or if its run is known to be the same. */
export function warnOfOtherVersion(
  terminal: Pick<Terminal, 'err'>,
  link: RunLink | null,
  result: Pick<RunResult, 'warnings'> | null,
): void {
  const ofFile = result?.warnings.find(({ kind }) => kind === 'other-version')?.text ?? null;
  const text = describeOtherVersion('link', link?.engine ?? null, false) ?? ofFile;
  if (text !== null) terminal.err(`zablab: ${escapeControlChars(text)}.\n`);
}
