/** One problem: its text and choices beside its figure, before and after the answer. */
import { useEffect, useRef, useState, type FormEvent, type MouseEvent, type ReactElement } from 'react';
import { KIND_SUMMARIES } from '../../../src/practice/kinds.ts';
import { isRight, listMisconceptions, type Problem } from '../../../src/practice/problem.ts';
import { takeFocus } from '../../browser/focus.ts';
import { Icon } from '../../browser/icons.tsx';
import { BackLink } from '../../site/BackLink.tsx';
import { lessonAddress } from '../../store/lesson-address.ts';
import { addressOf } from '../../store/route.ts';
import { PRACTICE_TEXT } from '../../text/practice.ts';
import { smartQuotes } from '../learn/lesson/step.ts';
import { useAttempt, type Attempt } from './attempt.ts';
import { ChoiceRow } from './ChoiceRow.tsx';
import { GridTable } from './GridTable.tsx';

interface Props {
  readonly problem: Problem;
  readonly title: string;
  readonly number: number;
  readonly address: string;
  /** The next problem's address; null after the last. */
  readonly next: string | null;
}

export function ProblemView({ problem, title, number, address, next }: Props): ReactElement {
  const { choices } = problem;
  const [attempt, setAttempt] = useAttempt(address, choices.length);
  const [ordered, setOrdered] = useState<number | null>(null);
  const isOver = attempt.phase !== 'open';
  const figure = choices[ordered ?? -1]?.order ?? (isOver ? problem.solvedFigure : problem.figure);

  // The button that had the focus is gone, both in a new problem and after the answer.
  const question = useRef<HTMLHeadingElement>(null);
  const verdict = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    const heading = isOver ? verdict.current : question.current;
    if (heading !== null) takeFocus(heading);
  }, [isOver]);

  const check = (event: FormEvent): void => {
    event.preventDefault();
    setAttempt({ ...attempt, phase: 'checked' });
  };

  return (
    <form className="practice" onSubmit={check}>
      <div className="practice-setup">
        <p className="practice-head">
          <BackLink className="link" href={addressOf('practice')}>
            {PRACTICE_TEXT.title}
          </BackLink>
          <b className="gap">{title}</b>
          <span className="muted">{PRACTICE_TEXT.number(number)}</span>
        </p>
        <h1 tabIndex={-1} ref={question}>
          {smartQuotes(problem.heading)}
        </h1>
        <p>{smartQuotes(problem.setup)}</p>
      </div>
      <GridTable grid={figure} />
      <div className="practice-answer">
        <fieldset>
          <legend>
            <b>{smartQuotes(problem.question)}</b>{' '}
            {!isOver && <span className="muted">{PRACTICE_TEXT.instruction}</span>}
          </legend>
          {choices.map((choice, i) => (
            <ChoiceRow
              key={choice.label}
              choice={choice}
              phase={attempt.phase}
              isTicked={attempt.ticks[i] === true}
              isOrdered={ordered === i}
              onTick={(isTicked) => setAttempt({ ...attempt, ticks: attempt.ticks.with(i, isTicked) })}
              onOrder={() => setOrdered(ordered === i ? null : i)}
            />
          ))}
        </fieldset>
      </div>
      {isOver && (
        <section className="practice-feedback">
          <h2 tabIndex={-1} ref={verdict}>
            {smartQuotes(headlineOf(problem, attempt))}
          </h2>
          <Feedback problem={problem} attempt={attempt} />
        </section>
      )}
      <div className="practice-actions">
        {isOver ? (
          <a className="btn big primary" href={next ?? addressOf('practice')} onClick={ignoreSecondClick}>
            {next === null ? PRACTICE_TEXT.more : PRACTICE_TEXT.another} <Icon name="arrow" />
          </a>
        ) : (
          <>
            <button type="button" className="btn big" onClick={() => setAttempt({ ...attempt, phase: 'revealed' })}>
              {PRACTICE_TEXT.reveal}
            </button>
            <button type="submit" className="btn big primary" onClick={ignoreSecondClick}>
              {PRACTICE_TEXT.check}
            </button>
          </>
        )}
      </div>
    </form>
  );
}

/** Check and Another problem take each other's place, so a double click would press both. */
function ignoreSecondClick(event: MouseEvent): void {
  if (event.detail > 1) event.preventDefault();
}

function headlineOf(problem: Problem, { phase, ticks }: Attempt): string {
  if (phase === 'revealed') return PRACTICE_TEXT.rule;
  if (isRight(problem, ticks)) return PRACTICE_TEXT.right;

  const [first, second] = listMisconceptions(problem, ticks);
  if (first === undefined) return PRACTICE_TEXT.wrong;
  return `${PRACTICE_TEXT.wrong} ${second === undefined ? first.title : PRACTICE_TEXT.severalMistakes}`;
}

function Feedback({ problem, attempt }: { readonly problem: Problem; readonly attempt: Attempt }): ReactElement {
  const misconceptions = attempt.phase === 'checked' ? listMisconceptions(problem, attempt.ticks) : [];
  const [lesson] = KIND_SUMMARIES[problem.kind].lessons;

  return (
    <>
      {misconceptions.map(({ rule, title, text }) => (
        <p key={rule}>
          {misconceptions.length > 1 && <b>{smartQuotes(title)} </b>}
          {smartQuotes(text)}
        </p>
      ))}
      <p>
        {smartQuotes(problem.rule)}{' '}
        <a className="link" href={lessonAddress(lesson)}>
          {PRACTICE_TEXT.review}
        </a>
      </p>
    </>
  );
}
