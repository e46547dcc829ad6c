/** The text of a lesson's step, its question or challenge, and the buttons to go back and forward. */
import { useEffect, useLayoutEffect, useRef, useState, type ReactElement } from 'react';
import { lessonNumber } from '../../../../src/lab/course.ts';
import { isPitfall } from '../../../../src/scenario/pitfall.ts';
import type { RunInfo } from '../../../protocol/protocol.ts';
import { LiveSuspense } from '../../../run/LiveSuspense.tsx';
import { SOLVED_BY_READER, beginBeat, endBeat } from '../../../run/beat.ts';
import { nextBeat, previousBeat, returnToBeat, showSolution, pressInBeat } from '../../../run/lesson.ts';
import { enqueue, type Operation } from '../../../run/queue.ts';
import { BackLink } from '../../../site/BackLink.tsx';
import { saveLessonVisit, saveStep } from '../../../store/course.ts';
import { saveChallenge } from '../../../store/stored-steps.ts';
import { EMBEDDED } from '../../../store/embed.ts';
import { addressOf } from '../../../store/route.ts';
import { currentCourse } from '../../../store/site-course.ts';
import { useStore } from '../../../store/store.ts';
import { GUIDE_TEXT } from '../../../text/guide.ts';
import { readPitfallOrigin } from '../pitfall-origin.ts';
import { AnswerChoices } from './Choices.tsx';
import { Checklist } from './Checklist.tsx';
import { ChallengeClock } from './ChallengeClock.tsx';
import { LessonEnd } from './LessonEnd.tsx';
import { LessonText } from './LessonText.tsx';
import { WithLiterals } from './Literals.tsx';
import { findOnward } from './onward.ts';
import { OnwardLinks } from './OnwardLinks.tsx';
import { StepOutcome } from './Outcome.tsx';
import { ProgressBar } from './ProgressBar.tsx';
import { smartQuotes, type LessonStepProps } from './step.ts';
import { useLessonFocus } from './use-focus.ts';
import './lesson.css';

interface Props extends LessonStepProps {
  readonly run: RunInfo;
}

export function Lesson({
  progress,
  run,
  beat,
  share,
  prompt,
}: Props & { readonly share: ReactElement; readonly prompt: ReactElement | null }): ReactElement {
  const id = useStore((state) => state.scenario.id);
  const isLast = progress.beat === run.beats.length - 1;
  const isAtEnd = isLast && (progress.phase === 'over' || beat.isStill);
  const box = useRef<HTMLElement>(null);
  const onward = findOnward(id, run);
  const leadsOn = isAtEnd && onward !== null;
  const leadsBack = isAtEnd && isPitfall(id) && EMBEDDED === null;
  useSavedProgress(id, { progress, beat, run });
  useLessonFocus(box, { progress, beat }, isLast);
  useLayoutEffect(() => {
    for (const scroller of [box.current, box.current?.closest('main')]) scroller?.scrollTo({ top: 0 });
    // oxlint-disable-next-line react/exhaustive-effect-dependencies
  }, [progress.beat]);

  return (
    <section className={beat.isGoal ? 'lesson is-challenge' : 'lesson'} aria-label={GUIDE_TEXT.title} ref={box}>
      <LessonHead progress={progress} run={run} id={id} share={share} />
      <div className="lesson-step" aria-live="polite">
        <div className={progress.phase === 'over' && (beat.ask !== null || beat.conclusion !== null) ? 'is-past' : ''}>
          <LessonText key={progress.beat} className="lesson-say" text={beat.say} heading="h1" />
        </div>
        {beat.ask !== null && (
          <p className="lesson-ask" tabIndex={-1}>
            <WithLiterals text={beat.ask} />
          </p>
        )}
        <AnswerChoices progress={progress} beat={beat} />
        <Checklist progress={progress} />
        {prompt}
        {beat.hint !== null && progress.phase !== 'over' && <Hint key={`hint ${progress.beat}`} text={beat.hint} />}
        <ChallengeClock progress={progress} beat={beat} />
        <StepOutcome progress={progress} beat={beat} isLast={isLast} />
      </div>
      {isAtEnd && <LessonEnd run={run} id={id} onward={onward?.lesson ?? null} />}
      <div className="lesson-actions">
        {progress.beat > 0 && (
          <button type="button" className="btn big plain" onClick={() => void enqueue(previousBeat)}>
            {GUIDE_TEXT.back}
          </button>
        )}
        <span className="gap" />
        {beat.isGoal &&
          progress.phase !== 'told' &&
          progress.phase !== 'setup' &&
          (progress.phase !== 'over' || progress.answer !== SOLVED_BY_READER) && (
            <button type="button" className="btn big plain" onClick={() => pressInBeat(returnToBeat)}>
              {progress.phase === 'over' ? GUIDE_TEXT.tryIt : GUIDE_TEXT.reset}
            </button>
          )}
        {leadsBack && <OriginLink id={id} className="btn big primary" />}
        {leadsOn && <OnwardLinks onward={onward} />}
        {!leadsBack && !leadsOn && <MainButton progress={progress} beat={beat} isLast={isLast} />}
      </div>
    </section>
  );
}

interface HeadProps extends Pick<LessonStepProps, 'progress'> {
  readonly run: RunInfo;
  readonly id: string | null;
  readonly share: ReactElement;
}

function LessonHead({ progress, run, id, share }: HeadProps): ReactElement {
  const time = run.beats.slice(0, progress.beat + 1).findLast((each) => each.time !== null)?.time ?? null;
  const [isSharing, setSharing] = useState(false);
  return (
    <>
      <div className="lesson-head">
        {EMBEDDED === null &&
          (isPitfall(id) ? <OriginLink id={id} className="link muted gap" /> : <CourseLink id={id} />)}
        {!isPitfall(id) && <b className="gap">{smartQuotes(run.name)}</b>}
        {time !== null && <span>{time}</span>}
        <span className="muted">{GUIDE_TEXT.place(progress.beat, run.beats.length)}</span>
        <button type="button" className="link" aria-expanded={isSharing} onClick={() => setSharing(!isSharing)}>
          {GUIDE_TEXT.share}
        </button>
        {isPitfall(id) && (
          <p className="pitfall-title">
            <strong>{GUIDE_TEXT.pitfall}:</strong> <b>{smartQuotes(run.name)}</b>
          </p>
        )}
        <ProgressBar filled={run.beats.map((_, i) => i <= progress.beat)} />
      </div>
      {isSharing && (
        <div className="lesson-share">
          <LiveSuspense fallback={null}>{share}</LiveSuspense>
        </div>
      )}
    </>
  );
}

function CourseLink({ id }: { readonly id: string | null }): ReactElement {
  const number = lessonNumber(currentCourse(), id);
  return (
    <BackLink className="link muted" href={addressOf('learn')}>
      {number === 0 ? GUIDE_TEXT.course : GUIDE_TEXT.numbered(number)}
    </BackLink>
  );
}

function OriginLink({ id, className }: { readonly id: string | null; readonly className: string }): ReactElement {
  const { address, label } = readPitfallOrigin(id);
  return (
    <BackLink className={className} href={address}>
      {label}
    </BackLink>
  );
}

function Hint({ text }: { readonly text: string }): ReactElement {
  const [isShown, show] = useState(false);
  if (isShown) {
    return (
      <p className="lesson-hint" ref={reveal}>
        <WithLiterals text={text} />
      </p>
    );
  }
  return (
    <p>
      <button type="button" className="link" onClick={() => show(true)}>
        {GUIDE_TEXT.hint}
      </button>
    </p>
  );
}

function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

function MainButton({ progress, beat, isLast }: LessonStepProps & { readonly isLast: boolean }): ReactElement {
  const [label, press] = mainAction({ progress, beat }, isLast);
  const isQuiet = progress.phase === 'running' || (progress.phase !== 'over' && (beat.ask !== null || beat.isGoal));
  // A double click counts once, and even a longer burst of clicks stops at a question or a challenge.
  const isAsking = press === showSolution || (beat.ask !== null && progress.phase === 'told');
  const isIgnored = (clicks: number): boolean => progress.phase === 'setup' || clicks === 2 || (isAsking && clicks > 2);
  return (
    <button
      type="button"
      className={isQuiet ? 'btn big' : 'btn big primary'}
      onClick={({ detail }) => !isIgnored(detail) && pressInBeat(press)}
    >
      {label}
    </button>
  );
}

function mainAction(
  { progress: { phase, answer }, beat }: LessonStepProps,
  isLast: boolean,
): readonly [label: string, press: Operation] {
  if (phase === 'running' && !(beat.isGoal && answer === SOLVED_BY_READER)) return [GUIDE_TEXT.ahead, endBeat];
  if (phase === 'over' || beat.isStill) return [isLast ? GUIDE_TEXT.finish : GUIDE_TEXT.next, nextBeat];
  if (beat.isGoal) return [GUIDE_TEXT.oneWay, showSolution];
  if (phase === 'astray') return [GUIDE_TEXT.again, returnToBeat];

  const begin: Operation = (turn) => beginBeat(turn, -1);
  if (beat.ask !== null) return [GUIDE_TEXT.guess, begin];
  return [beat.lines.length === 0 ? GUIDE_TEXT.next : (beat.button ?? GUIDE_TEXT.doIt), begin];
}

function useSavedProgress(id: string | null, { progress, beat, run: { beats } }: Props): void {
  const step = progress.beat + 1;
  const isSolved = beat.isGoal && progress.phase === 'over' && progress.answer === SOLVED_BY_READER;
  const hasTakenPart = progress.previous !== undefined || progress.answer !== -1;
  useEffect(() => {
    if (id === null || isPitfall(id)) return;
    if (isSolved) saveChallenge(id, step);
    const challenges = beats.flatMap(({ isGoal }, i) => (isGoal ? [i + 1] : []));
    const place = { id, step, steps: beats.length };
    if (hasTakenPart) saveStep(place, challenges);
    else saveLessonVisit(place, challenges);
  }, [id, step, isSolved, hasTakenPart, beats]);
}
