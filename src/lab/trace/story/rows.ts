/** The story of a lab 7 run, as the terminal and the page show it. Its texts put the program's own data in `backticks`. */

import type { SourceLine } from '../../../programs/program.ts';

/** `steps` lead to the violation. `main` adds every fault, new leader, change to a log, and reply. `detail` is the rest. */
export type StoryLevel = 'steps' | 'main' | 'detail';

export interface Citation {
  /** What the line did, such as "saved the shorter log". */
  readonly deed: string;
  readonly line: SourceLine;
  /** The line in the helper through which it did that; null if it used none. */
  readonly helper: SourceLine | null;
  /** The line that called `line`'s function; null if it's unknown. */
  readonly caller: SourceLine | null;
}

export interface IndexedEntry {
  readonly index: number;
  readonly value: unknown;
}

export interface StoryRow {
  /** Numbered from 1. */
  readonly event: number;
  /** The briefest level that shows the row. */
  readonly level: StoryLevel;
  /** Its number among the steps to the violation; null for any other row, including the faults between the steps. */
  readonly step: number | null;
  readonly text: string;
  readonly remarks: readonly string[];
  /** Those to show in a list of rows. The others repeat the step before, or only detail a consequence. */
  readonly briefRemarks: readonly string[];
  readonly citation: Citation | null;
  /** The events that receive the messages, requests, and replies that the row is about. */
  readonly messages: readonly number[];
  /** The entries that the event's server deletes, replaces, or loses. Compacted ones aren't among them. */
  readonly deleted: readonly IndexedEntry[];
}

export interface Verdict {
  readonly headline: string;
  readonly text: string;
  /** The requirement that's broken; null for an exception. */
  readonly rule: string | null;
  /** Lines to show as they are, such as a stack trace. */
  readonly output: readonly string[];
  /** The index of the disputed entry; null if there's none. */
  readonly index: number | null;
}

export interface TraceStory {
  /** The rows of the levels `steps` and `main`, in order. */
  readonly rows: readonly StoryRow[];
  /** Tells any event, even one of the level `detail`. */
  readonly rowAt: (event: number) => StoryRow;
  /** The events of the numbered steps. The last one is where the violation shows. */
  readonly steps: readonly number[];
  /** The event of the step to look at first; null without a violation. */
  readonly opening: number | null;
  readonly verdict: Verdict | null;
}
