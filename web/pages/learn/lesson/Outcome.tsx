/** How a step ended: whether the answer was right and why, or who solved the challenge. */
import { lazy, useEffect, useRef, type ReactElement } from 'react';
import { substituteNamesInText } from '../../../../src/scenario/lesson/beats.ts';
import type { Loss } from '../../../../src/simulation/lesson/step-history.ts';
import { LiveSuspense } from '../../../run/LiveSuspense.tsx';
import { SOLVED_BY_READER } from '../../../run/beat.ts';
import { showContinuation, undoTo } from '../../../run/challenge.ts';
import { isChallengeLost, boundNames } from '../../../store/current-step.ts';
import { scriptLineText } from '../../../text/branches.ts';
import { useStore } from '../../../store/store.ts';
import { GUIDE_TEXT } from '../../../text/guide.ts';
import { PitfallNote } from '../PitfallLink.tsx';
import { LessonText } from './LessonText.tsx';
import { WithLiterals } from './Literals.tsx';
import { smartQuotes, type LessonStepProps } from './step.ts';

const StepExperiment = lazy(async () => ({ default: (await import('./StepExperiment.tsx')).StepExperiment }));

/** On a phone, scrolling to the outcome may take the stage out of view, so the run's last picture stays this long first. */
const LINGER_MS = 1200;

/** The last step's pitfall is left to the lesson's own list, which follows. */
export function StepOutcome({ progress, beat, isLast }: LessonStepProps & { readonly isLast: boolean }): ReactElement {
  const box = useRef<HTMLDivElement>(null);
  const isDone = progress.phase === 'over' || beat.isStill;
  const hasOutcome =
    progress.phase === 'over' || progress.phase === 'astray' || isChallengeLost({ lessonProgress: progress });
  const mayLinger = useStore(({ isNarrow }) => isNarrow && progress.phase === 'over');
  useEffect(() => {
    const element = box.current;
    if (!hasOutcome || element === null) return undefined;

    // An experiment's plot arrives after the text.
    const observer = new ResizeObserver(() => revealOutcome(element));
    const delayMs = mayLinger && pinnedStageHeight(element) === 0 ? LINGER_MS : 0;
    const timer = setTimeout(() => observer.observe(element), delayMs);
    return () => {
      clearTimeout(timer);
      observer.disconnect();
    };
  }, [hasOutcome, mayLinger]);

  return (
    <div ref={box} className="lesson-outcome">
      <Verdict progress={progress} beat={beat} />
      {progress.phase === 'over' && beat.conclusion !== null && (
        <LessonText className="lesson-say" text={beat.conclusion.say} heading="h2" />
      )}
      {beat.pitfall !== null && isDone && !isLast && <PitfallNote id={beat.pitfall} />}
      {beat.experiment !== null && isDone && (
        <LiveSuspense fallback={null}>
          <StepExperiment key={progress.beat} {...beat.experiment} />
        </LiveSuspense>
      )}
    </div>
  );
}

/** An outcome that's too long for the room below the stage is read from its start. */
function revealOutcome(outcome: HTMLElement): void {
  outcome.style.scrollMarginTop = `${pinnedStageHeight(outcome)}px`;
  outcome.scrollIntoView({ block: 'nearest' });
}

/** Returns the height of a stage that stays above the text while that scrolls; 0 for any other stage. */
function pinnedStageHeight(outcome: HTMLElement): number {
  const stage = outcome.closest('.lesson-page')?.querySelector('.lesson-stage') ?? null;
  if (stage === null || getComputedStyle(stage).position !== 'sticky') return 0;

  const { left, height } = stage.getBoundingClientRect();
  const isBesideText = left >= outcome.getBoundingClientRect().right;
  return isBesideText ? 0 : height;
}

function Verdict({ progress: { phase, answer, right, begun, verdict }, beat }: LessonStepProps): ReactElement | null {
  const from = begun.at(-1)?.event ?? 0;
  const actions = useStore(({ clicks }) => clicks.filter(({ after }) => after >= from).length);
  if (verdict !== null && verdict.loss !== null && phase !== 'over') {
    return <LossFeedback loss={verdict.loss} event={verdict.undoTo} />;
  }

  if (phase === 'astray') {
    return beat.isGoal ? (
      <Feedback title={GUIDE_TEXT.notYet}>{GUIDE_TEXT.tryMore}</Feedback>
    ) : (
      <Feedback title={GUIDE_TEXT.astray} />
    );
  }

  if (phase !== 'over') return null;
  if (beat.isGoal) {
    return answer === SOLVED_BY_READER ? (
      <Feedback title={GUIDE_TEXT.solved(actions)}>
        {beat.par !== null && beat.par < actions ? GUIDE_TEXT.par(beat.par) : null}
      </Feedback>
    ) : (
      <Feedback title={GUIDE_TEXT.shown}>{`${beat.solution ?? ''} ${GUIDE_TEXT.tryYourself}`.trim()}</Feedback>
    );
  }

  const correct = beat.answers[right];
  if (correct === undefined) return null;

  const title = answer === right ? GUIDE_TEXT.right : answer === -1 ? GUIDE_TEXT.revealed : GUIDE_TEXT.wrong;
  return <Feedback title={title}>{(beat.answers[answer] ?? correct).why}</Feedback>;
}

function LossFeedback({ loss: { why, replay }, event }: { readonly loss: Loss; readonly event: number }): ReactElement {
  const reason = useStore((state) => smartQuotes(substituteNamesInText(why, boundNames(state))));
  return (
    <div className="lesson-feedback">
      <b>{replay === undefined ? GUIDE_TEXT.lost : GUIDE_TEXT.broken}</b>
      <p>{reason}</p>
      {replay !== undefined && (
        <ol>
          {replay.clicks.map(({ line }, i) => (
            <li key={i}>
              <code>{scriptLineText(line)}</code>
            </li>
          ))}
        </ol>
      )}
      <button type="button" className="btn" onClick={() => undoTo(event)}>
        {GUIDE_TEXT.stepBack}
      </button>
      {replay !== undefined && (
        <button type="button" className="btn" onClick={() => showContinuation(replay)}>
          {GUIDE_TEXT.showFailure}
        </button>
      )}
    </div>
  );
}

function Feedback({
  title,
  children = null,
}: {
  readonly title: string;
  readonly children?: string | null;
}): ReactElement {
  return (
    <div className="lesson-feedback">
      <b>{title}</b>
      {children !== null && (
        <p>
          <WithLiterals text={children} />
        </p>
      )}
    </div>
  );
}
