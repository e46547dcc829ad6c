/** Tells the user that a command plays only a lesson's script, which is usually just its setup. */

import { escapeControlChars } from '../../base/text.ts';
import { performsActions } from '../../scenario/lesson/beats.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import type { Terminal } from './terminal.ts';

export function warnOfUnplayedSteps(terminal: Terminal, { document, file }: Scenario): void {
  if (!performsActions(document.beats ?? [])) return;

  terminal.err(
    `zablab: ${escapeControlChars(file)}: This command plays only the script, and not the lesson's steps. ` +
      'To test their actions, copy them into "script".\n',
  );
}
