/** Tells what changed in a run of lab 7, and which steps led to its violation. */
import { assert } from '../../../base/assert.ts';
import type { LabTrace } from '../schema.ts';
import type { StoryRow, TraceStory } from './rows.ts';

export function tellStory({ events, violation }: LabTrace): TraceStory {
  const steps = violation?.steps ?? [];
  const rowAt = (number: number): StoryRow => {
    const event = events[number - 1];
    assert(event !== undefined, 'the event is in the trace');
    const [line] = event.actions[0]?.lines ?? [];
    return {
      event: number,
      level: steps.includes(number) ? 'steps' : event.key ? 'main' : 'detail',
      step: steps.includes(number) ? steps.indexOf(number) + 1 : null,
      text: event.type === 'network' ? event.text : `${event.node} handles \`${event.type}\`.`,
      remarks: [],
      citation: line === undefined ? null : { deed: 'responded', line, helper: null },
      messages: event.type === 'receive' ? [number] : [],
      deleted: [],
    };
  };
  const rows = events.map((_, i) => rowAt(i + 1)).filter(({ level }) => level !== 'detail');
  const verdict = violation && { headline: violation.rule, text: violation.text, rule: violation.rule, output: [], index: null };
  return { rows, rowAt, steps, opening: steps.at(-1) ?? null, verdict };
}
