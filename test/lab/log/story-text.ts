// A run's trace file, and its verdict and steps as the report prints them.

import type { RunOutcome } from '../../../src/lab/replicated-log/state.ts';
import { briefRows, formatRows } from '../../../src/lab/trace/story/lines.ts';
import { tellRun } from '../../../src/lab/trace/write.ts';

export const serializeTrace = (...run: Parameters<typeof tellRun>): string => tellRun(...run).text;

export function storyText(outcome: RunOutcome): string {
  const { trace, story } = tellRun(outcome);
  return [story.verdict?.headline, story.verdict?.text, ...formatRows(trace, story, briefRows(story))].join('\n');
}
