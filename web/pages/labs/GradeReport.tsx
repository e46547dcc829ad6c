/** The grade of a lab's program: the points, the one thing to fix, and every test behind a fold. */
import { lazy, Suspense, useEffect, useState, type ReactElement } from 'react';
import type { LoadedLab } from '../../../src/lab/directory/load.ts';
import { isFileRejected, isPassed, mainReasons } from '../../../src/lab/first-mistake.ts';
import { withoutRepeatedErrors, type GradedItem } from '../../../src/lab/grade.ts';
import { isScriptLab } from '../../../src/lab/lab.ts';
import { readHeaderField } from '../../../src/scenario/header.ts';
import { LAB_TEXT } from '../../../src/text/labs.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { scrollToFunction } from '../../panes/editor/stored-program.ts';
import { isSameText, loadProgram } from '../../store/saved-program.ts';
import { workStore } from '../../store/saved-work.ts';
import { gradeText, LABS_TEXT } from '../../text/labs.ts';
import { FailurePicture } from './FailurePicture.tsx';
import { FoldedStory, Output, Reasons, Sentences, TestTitle } from './Feedback.tsx';
import './grade-report.css';
import { showFailure, useGrading, type ShownGrade } from './grading.ts';
import { LinkedPlaces } from './LinkedPlaces.tsx';
import { programOf } from './program.ts';
import { nameMistake, nameRetry, nameTest } from './test-names.ts';
import { listCallSteps } from '../../../src/lab/listed-steps.ts';
import { FailureSteps } from './FailureSteps.tsx';
import { listShownFailures, type ShownFailure } from './shown-failures.ts';

const FailureHistory = lazy(async () => ({ default: (await import('./FailureHistory.tsx')).FailureHistory }));

interface Props {
  readonly lab: LoadedLab;
  readonly grade: ShownGrade;
}

/** In a short window, the results would otherwise appear off screen. */
function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

export function GradeReport({ lab }: Pick<Props, 'lab'>): ReactElement {
  const { grade, problem } = useGrading();
  return (
    <section className="lab-marks" aria-label={LABS_TEXT.verdict}>
      {problem !== '' && (
        <p className="error" ref={reveal}>
          <LinkedPlaces text={problem} />
        </p>
      )}
      {grade?.name === lab.name && (
        <>
          <Verdict lab={lab} grade={grade} />
          <AllTests lab={lab} grade={grade} />
        </>
      )}
    </section>
  );
}

/** A retry that still fails is among the failures instead. */
function RetryOutcome({ grade: { retried, whyNotRetried } }: Pick<Props, 'grade'>): ReactElement | null {
  if (whyNotRetried !== undefined) return <p>{LAB_TEXT.notRetried(whyNotRetried)}</p>;
  return retried !== null && isPassed(retried) ? <p>✓ {LAB_TEXT.passesNow}</p> : null;
}

function Verdict({ lab, grade }: Props): ReactElement {
  const [first, second] = listShownFailures(grade);

  // A starter begins with its types, which would hide the function that failed.
  const called = first?.mark.call?.split(' ')[0];
  useEffect(() => {
    if (called !== undefined) scrollToFunction(called);
  }, [called]);

  if (first === undefined) {
    return (
      <div className="failure-overview" ref={reveal}>
        <Points lab={lab} grade={grade} />
        <RetryOutcome grade={grade} />
      </div>
    );
  }

  const { mark } = first;
  const { scenario, event } = mark;
  const steps = mark.storySteps ?? listCallSteps(mark.steps ?? []);
  const picture = scenario !== null && event !== undefined && (
    <FailurePicture key={scenario} text={scenario} event={event} />
  );
  return (
    <div className="first-mistake">
      <div className="failure-overview" ref={reveal}>
        <div className="grade-heading">
          <Points lab={lab} grade={grade} />
          <OpenRunButton lab={lab} grade={grade} mark={mark} />
        </div>
        <RetryOutcome grade={grade} />
        <FailureText lab={lab} grade={grade} failure={first} />
        <RequestHistory mark={mark} />
        {/* The steps explain the mistake, while the picture shows only its result. */}
        {steps.length === 0 ? (
          picture
        ) : (
          <FailureSteps key={steps.length} lab={lab} source={grade.source} steps={steps} />
        )}
      </div>
      <Output mark={mark} />
      <Sentences reasons={first.laterReasons} />
      {steps.length > 0 && picture}
      {second !== undefined && <FailureText lab={lab} grade={grade} failure={second} />}
    </div>
  );
}

function FailureText({
  lab,
  grade: { marks },
  failure: { mark, origin },
}: Props & { readonly failure: ShownFailure }): ReactElement {
  const name = origin === 'retry' ? nameRetry(lab, mark) : nameMistake(lab, mark, marks.indexOf(mark));
  const isNamed = origin !== 'grade' || !isFileRejected(marks);
  return (
    <div className="failure-text">
      <p>
        <b>{origin === 'retry' ? LAB_TEXT.stillFails : LAB_TEXT.fixFirst}:</b> {isNamed && <TestTitle {...name} />}
      </p>
      {isScriptLab(lab) && mark.scenario !== null && <p>{readHeaderField(mark.scenario, 'about')}</p>}
      <Reasons mark={mark} why={mainReasons(mark)} />
    </div>
  );
}

function RequestHistory({ mark: { history } }: { readonly mark: GradedItem }): ReactElement {
  return <Suspense fallback={null}>{history !== undefined && <FailureHistory calls={history} />}</Suspense>;
}

function Points({ lab, grade: { marks, source } }: Props): ReactElement {
  workStore.use();
  const isOver = useGrading().runs === null;
  const status = isOver ? LABS_TEXT.stopped : LABS_TEXT.stillGrading;
  return (
    <h2>
      {marks.length === 0 ? status : gradeText(marks, isOver)}
      {!isSameText(source, loadProgram(programOf(lab))) && <span className="muted"> {LABS_TEXT.outdated}</span>}
    </h2>
  );
}

function OpenRunButton({ lab, grade, mark }: Props & { readonly mark: GradedItem }): ReactElement | null {
  const [isOpening, setOpening] = useState(false);
  if (mark.scenario === null && mark.plan === undefined) return null;

  const open = (): void => {
    setOpening(true);
    void showFailure(lab, mark, grade.source).finally(() => setOpening(false));
  };
  return <Button {...(!isOpening && { onPress: open })}>{isOpening ? LABS_TEXT.opening : LABS_TEXT.show}</Button>;
}

function AllTests({ lab, grade }: Props): ReactElement | null {
  const { marks } = grade;
  const isAllShown = marks.length <= 1 && marks.every((mark) => !isPassed(mark) && mark.summary === undefined);
  if (isAllShown) return null;

  const tests = marks.filter(({ of }) => of > 0);
  return (
    <>
      <details>
        <summary>{LAB_TEXT.allTests(tests.filter(isPassed).length, tests.length)}</summary>
        <ul>
          {withoutRepeatedErrors(marks).map((mark, i) => (
            <li key={mark.title}>
              <p>
                <span className={isPassed(mark) ? 'tag' : 'tag bad'}>
                  {isPassed(mark) ? '✓' : '✕'} {mark.points}/{mark.of}
                </span>{' '}
                <b>
                  <TestTitle {...nameTest(lab, mark)} />
                </b>
              </p>
              <Reasons mark={mark} why={mark.why} />
              {/* The workbench doesn't show the items above this one, so it gets the error spelled out. */}
              <OpenRunButton lab={lab} grade={grade} mark={marks[i] ?? mark} />
              <RequestHistory mark={mark} />
              <Output mark={mark} />
              <FoldedStory mark={mark} />
            </li>
          ))}
        </ul>
      </details>
      {marks.some(({ withheld }) => withheld !== undefined) && <p className="muted">{LAB_TEXT.withheld}</p>}
    </>
  );
}
