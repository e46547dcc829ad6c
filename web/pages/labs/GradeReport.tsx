/** The grade of a lab's program. */
import type { ReactElement, ReactNode } from 'react';
import type { LoadedLab } from '../../../src/lab/directory/load.ts';
import { withoutRepeatedErrors, type GradedItem } from '../../../src/lab/grade.ts';
import type { LogRunPlan } from '../../../src/lab/replicated-log/plan.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { gradeText, LABS_TEXT } from '../../text/labs.ts';
import './grade-report.css';
import { runLive, showFailure, useGrading } from './grading.ts';

/** In a short window, the results would otherwise appear off screen. */
const scrollToHeading = (heading: HTMLElement | null): void => heading?.scrollIntoView({ block: 'nearest' });

export function GradeReport({ lab }: { readonly lab: LoadedLab }): ReactElement {
  const { runs, grade, problem } = useGrading();
  return (
    <section className="lab-marks" aria-label={LABS_TEXT.verdict}>
      {problem !== '' && (
        <p className="error" ref={scrollToHeading}>
          {problem}
        </p>
      )}
      {grade !== null && grade.name === lab.name && (
        <>
          <h3 ref={scrollToHeading}>{gradeText(grade.marks, runs === null)}</h3>
          <ul>
            {withoutRepeatedErrors(grade.marks).map((mark, i) => (
              <GradeItem
                key={mark.title}
                mark={mark}
                whole={grade.marks[i] ?? mark}
                onOpen={(plan) => void runLive(lab, plan, grade.source)}
              />
            ))}
          </ul>
        </>
      )}
    </section>
  );
}

interface GradeItemProps {
  readonly mark: GradedItem;
  /** The item with its error spelled out, because the workbench doesn't show the items above it. */
  readonly whole: GradedItem;
  readonly onOpen: (plan: LogRunPlan) => void;
}

function GradeItem({ mark, whole, onOpen }: GradeItemProps): ReactElement {
  const { title, points, of, why, scenario, story, plan, output = [] } = mark;
  // In lab 7, the program's own error output follows the first two lines.
  const [reasons, quoted] = plan === undefined ? [why, []] : [why.slice(0, 2), why.slice(2)];
  return (
    <li>
      <p>
        <span className={points === of ? 'tag' : 'tag bad'}>
          {points === of ? '✓' : '✕'} {points}/{of}
        </span>{' '}
        <b>{renderInlineCode(title)}</b>
      </p>
      {reasons.map((each) => (
        <p key={each}>{renderInlineCode(each)}</p>
      ))}
      {quoted.length > 0 && <pre>{quoted.join('\n')}</pre>}
      {output.length > 0 && <pre>{[LABS_TEXT.output, ...output].join('\n')}</pre>}
      {scenario !== null && <Button onPress={() => void showFailure(scenario, whole)}>{LABS_TEXT.show}</Button>}
      {plan !== undefined && <Button onPress={() => onOpen(plan)}>{LABS_TEXT.show}</Button>}
      {story !== undefined && (
        <details>
          <summary>{LABS_TEXT.narration}</summary>
          <pre>{story}</pre>
        </details>
      )}
    </li>
  );
}

/** The grader puts names between backticks. The rest may be a student's text, so it isn't Markdown. */
function renderInlineCode(text: string): ReactNode[] {
  let at = 0;
  return text.split('`').map((part, i) => {
    at += part.length + 1;
    return i % 2 === 1 ? <code key={at}>{part}</code> : part;
  });
}
