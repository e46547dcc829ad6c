/** The virtual time, with its pace during playback and its event while paused. */
import { useEffect, useRef, type ReactElement } from 'react';
import { shortTimeText, timeText, tenthsText } from '../../../src/text/time.ts';
import { onTick } from '../../run/clock.ts';
import { lastKnownEvent } from '../../run/outline.ts';
import { useStore } from '../../store/store.ts';
import { eventPositionText, paceText } from '../../text/timeline.ts';

/** The animation clock writes the digits straight to the DOM, because time also advances between view model updates. */
export function Clock(): ReactElement {
  const pace = useStore((state) => (state.isPlaying ? state.pace : null));
  const text = useStore((state) => (state.isPlaying ? paceText(state.pace) : eventPositionText(state.cursor.event, lastKnownEvent(state))));
  const format = pace === null ? timeText : pace.factor >= 1 ? tenthsText : pace.factor === 0 ? shortTimeText : timeText;
  const digits = useRef<HTMLElement>(null);
  useEffect(
    () =>
      onTick((time) => {
        if (digits.current !== null && digits.current.textContent !== format(time)) digits.current.textContent = format(time);
      }),
    [format],
  );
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
      <span>{text}</span>
    </p>
  );
}
