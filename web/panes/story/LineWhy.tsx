/** Why the first failed line failed. Each entry leads to its moment. */
import type { ReactElement } from 'react';
import { describeFailure, summarizeFailure } from '../../../src/text/failures.ts';
import { shortTimeText } from '../../../src/text/time.ts';
import { goTo } from '../../run/controller.ts';
import { useQuery } from '../../run/use-query.ts';
import { useStore } from '../../store/store.ts';
import { FAILED_LINE_TEXT as TEXT } from '../../text/failed-line.ts';
import './line-why.css';

export function LineWhy({ count }: { readonly count: number }): ReactElement {
  const answer = useQuery('lineExplanation', null, { dependsOn: String(count), isPartial: ({ isDone }) => !isDone });
  if (answer?.isDone !== true) return <output className="muted">{TEXT.working}</output>;
  if (answer.why === null) return <WithoutHistory />;

  const { line, place, event, at, mismatch, cause, steps, omitted, remarks, others } = answer.why;
  return (
    <div className="line-why" ref={bringIntoView}>
      <button type="button" className="line-why-failure" onClick={() => goTo(event)}>
        <time>{shortTimeText(at)}</time>
        <span>
          <b>
            {TEXT.place(place.line)}: {line}
          </b>
          {mismatch}
        </span>
      </button>
      {cause !== null && <p className="line-why-cause">{cause}</p>}
      {steps.length > 0 && (
        <ol aria-label={TEXT.history}>
          {steps.map((step) => (
            <li key={`${step.event} ${step.text}`}>
              <button type="button" onClick={() => goTo(step.event)}>
                <time>{shortTimeText(step.at)}</time>
                <span>
                  <b>{step.subject}</b> {step.text}
                </span>
              </button>
            </li>
          ))}
        </ol>
      )}
      {omitted > 0 && <p className="muted">{TEXT.omitted(omitted)}</p>}
      {remarks.length > 0 && <p>{remarks.join(' ')}</p>}
      {others.length > 0 && (
        <p className="muted">
          {TEXT.others}: {others.join('; ')}
        </p>
      )}
    </div>
  );
}

/** The explanation often opens below the edge of its pane. */
function bringIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

/** A fault that never fired has no history, but its result gives the reason. */
function WithoutHistory(): ReactElement {
  const unfired = useStore(({ verdict }) => verdict.scripted?.missed.find(({ isUnfired }) => isUnfired === true));
  return <p>{unfired === undefined ? TEXT.unknown : summarizeFailure(describeFailure(unfired))}</p>;
}
