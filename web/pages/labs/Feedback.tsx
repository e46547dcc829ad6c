/** The parts of what a grade says about one test. */
import type { ReactElement, ReactNode } from 'react';
import type { ExplanationStep } from '../../../src/explain/steps/explanation.ts';
import type { GradedItem } from '../../../src/lab/grade.ts';
import { sourceLineText } from '../../../src/text/narration/programs.ts';
import { shortTimeText } from '../../../src/text/time.ts';
import { StepBadge } from '../../browser/ui/StepBadge.tsx';
import { LABS_TEXT, reasonSentence } from '../../text/labs.ts';
import { LinkedPlaces } from './LinkedPlaces.tsx';
import type { TestName } from './test-names.ts';

export function TestTitle({ name, label }: TestName): ReactElement {
  return (
    <>
      {renderInlineCode(name)} {label !== undefined && <span className="muted">({label})</span>}
    </>
  );
}

export function Sentences({ reasons }: { readonly reasons: readonly string[] }): ReactElement {
  return (
    <>
      {reasons.map((each) => (
        <p key={each}>{renderInlineCode(reasonSentence(each))}</p>
      ))}
    </>
  );
}

export function Reasons({ mark: { call, plan }, why }: { readonly mark: GradedItem; readonly why: readonly string[] }): ReactElement {
  // In lab 7, the program's own error output follows the first two lines.
  const [reasons, quoted] = plan === undefined ? [why, []] : [why.slice(0, 2), why.slice(2)];
  return (
    <>
      <Sentences reasons={reasons} />
      {call !== undefined && <pre>{call}</pre>}
      {quoted.length > 0 && (
        <pre>
          <LinkedPlaces text={quoted.join('\n')} />
        </pre>
      )}
    </>
  );
}

export function Output({ mark: { story, output = [] } }: { readonly mark: GradedItem }): ReactElement {
  return (
    <>
      {output.length > 0 && (
        <pre>
          <LinkedPlaces text={[LABS_TEXT.output, ...output].join('\n')} />
        </pre>
      )}
      {story !== undefined && (
        <details>
          <summary>{LABS_TEXT.narration}</summary>
          <pre>{renderInlineCode(story)}</pre>
        </details>
      )}
    </>
  );
}

export function Steps({ steps }: { readonly steps: readonly ExplanationStep[] }): ReactElement {
  return (
    <ol className="failure-steps" aria-label={LABS_TEXT.whatHappened}>
      {steps.map((step) => (
        <li key={step.number}>
          <StepBadge step={step.number} isBad={step.kind === 'violation'} />
          <p>
            <b>
              <LinkedPlaces text={step.title} />
            </b>{' '}
            <span className="muted">
              <LinkedPlaces text={describeStep(step)} />
            </span>
          </p>
          <time className="muted">{shortTimeText(step.at)}</time>
        </li>
      ))}
    </ol>
  );
}

function describeStep({ title, text, sequel, place }: ExplanationStep): string {
  const isCited = place === null || title.includes(sourceLineText(place));
  return isCited ? `${text} ${sequel}` : `(${sourceLineText(place)}) ${text} ${sequel}`;
}

/** The grader puts names between backticks. The rest may be a student's text, so it isn't Markdown. */
function renderInlineCode(text: string): ReactNode[] {
  let at = 0;
  return text.split('`').map((part, i) => {
    at += part.length + 1;
    return i % 2 === 1 ? <code key={at}>{part}</code> : <LinkedPlaces key={at} text={part} />;
  });
}
