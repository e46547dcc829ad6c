/** The parts of what a grade says about one test. */
import type { ReactElement, ReactNode } from 'react';
import type { GradedItem } from '../../../src/lab/grade.ts';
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

export function Reasons({
  mark: { call, plan, steps },
  why,
}: {
  readonly mark: GradedItem;
  readonly why: readonly string[];
}): ReactElement {
  // In lab 7, the program's own error output follows the first two lines.
  const [reasons, quoted] = plan === undefined ? [why, []] : [why.slice(0, 2), why.slice(2)];
  return (
    <>
      <Sentences reasons={reasons} />
      {/* Steps show the arguments where they matter. */}
      {call !== undefined && steps === undefined && <pre>{call}</pre>}
      {quoted.length > 0 && (
        <pre>
          <LinkedPlaces text={quoted.join('\n')} />
        </pre>
      )}
    </>
  );
}

export function Output({ mark: { output = [] } }: { readonly mark: GradedItem }): ReactElement | null {
  if (output.length === 0) return null;
  return (
    <pre>
      <LinkedPlaces text={[LABS_TEXT.output, ...output].join('\n')} />
    </pre>
  );
}

export function FoldedStory({ mark: { story } }: { readonly mark: GradedItem }): ReactElement | null {
  if (story === undefined) return null;
  return (
    <details>
      <summary>{LABS_TEXT.narration}</summary>
      <pre>{renderInlineCode(story)}</pre>
    </details>
  );
}

/** The grader puts names between backticks. The rest may be a student's text, so it isn't Markdown. */
export function renderInlineCode(text: string): ReactNode[] {
  let at = 0;
  return text.split('`').map((part, i) => {
    at += part.length + 1;
    return i % 2 === 1 ? <code key={at}>{part}</code> : <LinkedPlaces key={at} text={part} />;
  });
}
