/** The virtual time, with its pace during playback and its place in the story while paused. */
import { useEffect, useRef, useState, type ReactElement } from 'react';
import { shortTimeText, timeText, tenthsText } from '../../../src/text/time.ts';
import { onTick, shownTime, TENTH_US } from '../../run/clock.ts';
import { lastKnownEvent } from '../../store/outline.ts';
import { playbackView } from '../../store/playback-bar.ts';
import { isRunPlaying } from '../../store/playback.ts';
import type { State } from '../../store/state.ts';
import { useStore } from '../../store/store.ts';
import { storyPlace } from '../../store/story.ts';
import { STORY_TEXT } from '../../text/story.ts';
import { eventPositionText, paceText, TIMELINE_TEXT } from '../../text/timeline.ts';

const SAMPLE_MS = 1000;
/** A clock that covers less virtual time than this in a sample looks stuck. */
const PROGRESS_MIN_US = 100_000;

/** The animation clock writes the digits straight to the DOM, because time also advances between view model updates. */
export function Clock(): ReactElement {
  const pace = useStore((state) => (isRunPlaying(state) ? state.pace : null));
  const text = useStore((state) => (isRunPlaying(state) ? paceText(state.pace) : placeText(state)));
  const format =
    pace === null ? timeText : pace.factor >= 1 ? tenthsText : pace.factor === 0 ? shortTimeText : timeText;
  const digits = useRef<HTMLElement>(null);
  useEffect(() => {
    const show = (time: number): void => {
      if (digits.current !== null && digits.current.textContent !== format(time)) {
        digits.current.textContent = format(time);
      }
    };
    return onTick(show, format === tenthsText ? TENTH_US : 0);
  }, [format]);

  const isComputing = useIsStuck(pace !== null && pace.factor >= 1);
  const step = pace?.step ?? null;
  return (
    <p className="timeline-clock">
      <span className="timeline-time">
        <b ref={digits} />
        {step !== null && step.sequence.count > 1 && (
          <span className="timeline-beats" aria-hidden="true">
            {Array.from({ length: step.sequence.count }, (_, i) => (
              <i key={i} data-on={i < step.index || undefined} />
            ))}
          </span>
        )}
      </span>{' '}
      <span>{isComputing ? TIMELINE_TEXT.computing : text}</span>
    </p>
  );
}

/** The unfolded lanes have buttons for single events, so the clock then counts those. */
function placeText(state: State): string {
  const place = playbackView(state) === 'strip' && state.route.page === 'workbench' ? storyPlace(state) : null;
  return place === null
    ? eventPositionText(state.cursor.event, lastKnownEvent(state))
    : STORY_TEXT.place(place.step, place.of);
}

/**
 * Whether the clock hardly moves although it should, as in an election among many servers, which takes long to
 * simulate.
 */
function useIsStuck(shouldRun: boolean): boolean {
  const [isStuck, setStuck] = useState(false);
  useEffect(() => {
    if (!shouldRun) return undefined;
    let before = shownTime();
    const timer = setInterval(() => {
      setStuck(Math.abs(shownTime() - before) < PROGRESS_MIN_US);
      before = shownTime();
    }, SAMPLE_MS);
    return () => {
      clearInterval(timer);
      setStuck(false);
    };
  }, [shouldRun]);
  return shouldRun && isStuck;
}
