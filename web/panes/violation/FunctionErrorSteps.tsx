/** The calls that led to an error in a user's function. Such an error ends the run without a violation. */
import type { ReactElement } from 'react';
import { goTo } from '../../run/controller.ts';
import { useQuery } from '../../run/use-query.ts';
import { useStore } from '../../store/store.ts';
import { STORY_TEXT } from '../../text/story.ts';
import { StepItem } from './StepItem.tsx';

export function FunctionErrorSteps(): ReactElement {
  const steps = useQuery('functionErrorSteps', null) ?? [];
  const reached = useStore(({ cursor }) => cursor.event);
  const head = useStore(({ cursor }) => cursor.head);

  // The event that threw was undone, so the run ends just before it.
  const current = steps.findLast(({ event }) => Math.min(event, head) <= reached);

  return (
    <section className="story-list" aria-label={STORY_TEXT.rows}>
      <ol className="violation-steps">
        {steps.map(({ number, at, title, text, kind, event }) => (
          <StepItem
            key={number}
            {...{ number, at, title }}
            isCurrent={number === current?.number}
            isBad={kind === 'violation'}
            onSelect={() => goTo(Math.min(event, head))}
          >
            {text !== '' && <p>{text}</p>}
          </StepItem>
        ))}
      </ol>
    </section>
  );
}
