/** The script and the expectations that a problem about logs may have beside its question. */

import type { Scenario } from '../scenario/parse-scenario.ts';
import { isAboutLogs } from '../scenario/problem-kinds.ts';
import { failsRun, type ExpectationResult } from '../simulation/outcome.ts';
import { runToEnd } from '../simulation/result.ts';
import { openRun } from '../simulation/run-scenario.ts';
import type { RunWarning } from '../simulation/warnings/warning.ts';

export interface OwnRunVerdict {
  /** A sentence for each failed check. */
  readonly failures: readonly string[];
  readonly warnings: readonly RunWarning[];
}

/** The script of a `reads` or `history` problem is its question. */
export function hasOwnRun({ document }: Scenario): boolean {
  return (
    isAboutLogs(document.problem?.kind) && ['script', 'expect', 'always', 'eventually'].some((key) => key in document)
  );
}

export function judgeOwnRun(scenario: Scenario): OwnRunVerdict {
  if (!hasOwnRun(scenario)) return { failures: [], warnings: [] };

  const { expectations, unexpected, warnings } = runToEnd(openRun(scenario));
  const violations = unexpected.map(({ id }) => `${id} is violated`);
  return { failures: [...expectations.filter(failsRun).map(describeFailure), ...violations], warnings };
}

function describeFailure({ text, found }: ExpectationResult): string {
  return `"${text}" failed (${found})`;
}
