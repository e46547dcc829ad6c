/** The steps to a failure as the page lists them, whether they come from a client's calls or from lab 7's story. */

import { assert } from '../base/assert.ts';
import type { ExplanationStep } from '../explain/steps/explanation.ts';
import type { SourceLine } from '../programs/program.ts';
import { sourceLineText } from '../text/narration/programs.ts';
import type { LabTrace } from './trace/schema.ts';
import type { StoryRow, TraceStory } from './trace/story/rows.ts';

export interface ListedStep {
  /** Null for the faults between two steps. */
  readonly number: number | null;
  readonly at: number;
  readonly title: string;
  readonly details: string;
  /** Whether the details show only while the step is selected. */
  readonly isFolded: boolean;
  /** Whether backticks in those texts mark code. Otherwise, they're part of a quoted line. */
  readonly hasInlineCode: boolean;
  /** The line that selecting the step marks. */
  readonly place: SourceLine | null;
  /** `opening` is the step to look at first, and `failure` is where the mistake shows. */
  readonly role: 'opening' | 'failure' | 'other';
}

export function listCallSteps(steps: readonly ExplanationStep[]): ListedStep[] {
  return steps.map(({ number, kind, at, title, text, sequel, place }) => ({
    number,
    at,
    title: withPlace(title, place),
    details: `${text} ${sequel}`.trim(),
    isFolded: false,
    hasInlineCode: false,
    place,
    role: kind === 'violation' ? 'failure' : 'other',
  }));
}

/** A story has more steps, and they quote whole messages, so it fits a laptop's screen only if most details are folded. */
export function listStorySteps(trace: LabTrace, story: TraceStory, rows: readonly StoryRow[]): ListedStep[] {
  const listed: ListedStep[] = [];
  for (const step of rows.map((row) => listStoryStep(trace, story, row))) {
    const before = listed.at(-1);
    const sharesRow = step.number === null && before?.number === null && before.at === step.at;
    if (sharesRow) {
      listed[listed.length - 1] = {
        ...before,
        title: `${before.title} ${step.title}`,
        details: `${before.details} ${step.details}`.trim(),
      };
    } else listed.push(step);
  }
  return listed;
}

function listStoryStep(
  { events }: LabTrace,
  { steps, opening }: TraceStory,
  { event, step, text, briefRemarks, citation }: StoryRow,
): ListedStep {
  const at = events[event - 1]?.at;
  assert(at !== undefined, "a row is about one of the trace's events");

  const place = step === null ? null : (citation?.line ?? null);
  const earlierRole = event === opening ? 'opening' : 'other';
  const role = event === steps.at(-1) ? 'failure' : earlierRole;
  return {
    number: step,
    at,
    title: withPlace(text, place),
    details: briefRemarks.join(' '),
    isFolded: step !== null && role === 'other',
    hasInlineCode: true,
    place,
    role,
  };
}

function withPlace(title: string, place: SourceLine | null): string {
  return place === null || title.includes(sourceLineText(place)) ? title : `${title} (${sourceLineText(place)})`;
}
