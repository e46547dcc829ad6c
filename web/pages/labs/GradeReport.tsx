/** The grade of a lab's program: the points, the one thing to fix, and every test behind a fold. */
import type { ReactElement, ReactNode } from 'react';
import type { LoadedLab } from '../../../src/lab/directory/load.ts';
import { indexOfFirstMistake, isFileRejected, isPassed, mainReasons } from '../../../src/lab/first-mistake.ts';
import { withoutRepeatedErrors, type GradedItem } from '../../../src/lab/grade.ts';
import { LAB_TEXT } from '../../../src/text/labs.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { isSameText, loadProgram } from '../../store/saved-program.ts';
import { workStore } from '../../store/saved-work.ts';
import { gradeText, LABS_TEXT } from '../../text/labs.ts';
import './grade-report.css';
import { runLive, showFailure, useGrading } from './grading.ts';
import { LinkedPlaces } from './LinkedPlaces.tsx';
import { programOf } from './program.ts';

/** In a short window, the results would otherwise appear off screen. */
const scrollToHeading = (heading: HTMLElement | null): void => heading?.scrollIntoView({ block: 'nearest' });

export function GradeReport({ lab }: { readonly lab: LoadedLab }): ReactElement {
  workStore.use();
  const { runs, grade, problem } = useGrading();
  return (
    <section className="lab-marks" aria-label={LABS_TEXT.verdict}>
      {problem !== '' && (
        <p className="error" ref={scrollToHeading}>
          <LinkedPlaces text={problem} />
        </p>
      )}
      {grade !== null && grade.name === lab.name && (
        <>
          <h3 ref={scrollToHeading}>
            {gradeText(grade.marks, runs === null)}
            {!isSameText(grade.source, loadProgram(programOf(lab))) && <span className="muted"> {LABS_TEXT.outdated}</span>}
          </h3>
          <Items marks={grade.marks} onOpen={(mark) => openFailingRun(lab, mark, grade.source)} />
        </>
      )}
    </section>
  );
}

function openFailingRun(lab: LoadedLab, mark: GradedItem, source: string): void {
  if (mark.plan !== undefined) void runLive(lab, mark.plan, source);
  else if (mark.scenario !== null) void showFailure(lab, mark.scenario, mark);
}

interface ItemsProps {
  readonly marks: readonly GradedItem[];
  readonly onOpen: (mark: GradedItem) => void;
}

function Items({ marks, onOpen }: ItemsProps): ReactElement {
  const first = marks[indexOfFirstMistake(marks)];
  const tests = marks.filter(({ of }) => of > 0);
  const isAllShown = marks.length === 1 && first !== undefined && first.summary === undefined;
  return (
    <>
      {first !== undefined && (
        <div className="first-mistake">
          <p>
            <b>{LAB_TEXT.fixFirst}</b> {!isFileRejected(marks) && <span className="muted">({renderInlineCode(first.title)})</span>}
          </p>
          <Feedback mark={first} why={mainReasons(first)} onOpen={() => onOpen(first)} />
        </div>
      )}
      {marks.some(({ withheld }) => withheld !== undefined) && <p className="muted">{LAB_TEXT.withheld}</p>}
      {!isAllShown && (
        <details>
          <summary>{LAB_TEXT.allTests(tests.filter(isPassed).length, tests.length)}</summary>
          <ul>
            {withoutRepeatedErrors(marks).map((mark, i) => (
              <li key={mark.title}>
                <p>
                  <span className={isPassed(mark) ? 'tag' : 'tag bad'}>
                    {isPassed(mark) ? '✓' : '✕'} {mark.points}/{mark.of}
                  </span>{' '}
                  <b>{renderInlineCode(mark.title)}</b>
                </p>
                {/* The workbench doesn't show the items above this one, so it gets the error spelled out. */}
                <Feedback mark={mark} why={mark.why} onOpen={() => onOpen(marks[i] ?? mark)} />
              </li>
            ))}
          </ul>
        </details>
      )}
    </>
  );
}

interface FeedbackProps {
  readonly mark: GradedItem;
  readonly why: readonly string[];
  readonly onOpen: () => void;
}

function Feedback({ mark, why, onOpen }: FeedbackProps): ReactElement {
  const { call, scenario, story, plan, output = [] } = mark;
  // In lab 7, the program's own error output follows the first two lines.
  const [reasons, quoted] = plan === undefined ? [why, []] : [why.slice(0, 2), why.slice(2)];
  return (
    <>
      {reasons.map((each) => (
        <p key={each}>{renderInlineCode(each)}</p>
      ))}
      {call !== undefined && <pre>{call}</pre>}
      {quoted.length > 0 && (
        <pre>
          <LinkedPlaces text={quoted.join('\n')} />
        </pre>
      )}
      {(scenario !== null || plan !== undefined) && <Button onPress={onOpen}>{LABS_TEXT.show}</Button>}
      {output.length > 0 && (
        <pre>
          <LinkedPlaces text={[LABS_TEXT.output, ...output].join('\n')} />
        </pre>
      )}
      {story !== undefined && (
        <details>
          <summary>{LABS_TEXT.narration}</summary>
          <pre>
            <LinkedPlaces text={story} />
          </pre>
        </details>
      )}
    </>
  );
}

/** The grader puts names between backticks. The rest may be a student's text, so it isn't Markdown. */
function renderInlineCode(text: string): ReactNode[] {
  let at = 0;
  return text.split('`').map((part, i) => {
    at += part.length + 1;
    return i % 2 === 1 ? <code key={at}>{part}</code> : <LinkedPlaces key={at} text={part} />;
  });
}
