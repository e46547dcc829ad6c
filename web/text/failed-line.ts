/** Text of a failed line's Why?, in the run bar, Story, and the editor. */
import { pluralize } from '../../src/base/english.ts';

export const FAILED_LINE_TEXT = {
  count: (lines: number): string => `${pluralize(lines, 'line')} failed`,
  why: 'Why?',
  place: (line: number): string => `Scenario line ${line}`,
  failed: (line: number): string => `Scenario line ${line} failed:`,
  working: 'Replaying the run…',
  unknown: 'Zablab couldn’t explain this line.',
  history: 'What led up to it',
  omitted: (steps: number): string => `${pluralize(steps, 'more step')} not shown`,
  others: 'Also failed',
} as const;
