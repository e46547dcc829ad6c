/** Lets the reader time their actions in a challenge: let some time pass, or run the clock. */
import type { ReactElement } from 'react';
import { Icon } from '../../../browser/icons.tsx';
import { SOLVED_BY_READER } from '../../../run/beat.ts';
import { holdClock, passTime } from '../../../run/challenge.ts';
import { isChallengeLost } from '../../../store/current-step.ts';
import { isRunPlaying } from '../../../store/playback.ts';
import { useStore } from '../../../store/store.ts';
import { GUIDE_TEXT } from '../../../text/guide.ts';
import type { LessonStepProps } from './step.ts';

const WAITS_MS = [10, 1000, 5000];

export function ChallengeClock({
  progress: { phase, answer, isHeld, startedAt },
  beat,
}: LessonStepProps): ReactElement | null {
  const isOver = useStore((state) => state.internalError !== null || isChallengeLost(state));
  const isStopped = useStore((state) => !isRunPlaying(state) && (isHeld || phase !== 'running'));
  const elapsed = useStore(({ cursor }) => GUIDE_TEXT.elapsed(Math.max(0, cursor.time - (startedAt ?? Infinity))));
  if (
    !beat.isGoal ||
    isOver ||
    phase === 'setup' ||
    phase === 'over' ||
    (phase === 'running' && answer !== SOLVED_BY_READER)
  ) {
    return null;
  }

  return (
    <fieldset className="lesson-clock" aria-label={GUIDE_TEXT.clock}>
      <button
        type="button"
        className="btn"
        onClick={() => holdClock(!isStopped)}
        aria-label={isStopped ? GUIDE_TEXT.release : GUIDE_TEXT.hold}
      >
        <Icon name={isStopped ? 'play' : 'pause'} />
      </button>
      {WAITS_MS.map((ms) => (
        <button key={ms} type="button" className="btn" onClick={() => passTime(ms * 1000)}>
          {GUIDE_TEXT.wait(ms)}
        </button>
      ))}
      <span className="num muted" aria-live="off">
        {elapsed}
        {isStopped && `. ${GUIDE_TEXT.stopped}`}
      </span>
    </fieldset>
  );
}
