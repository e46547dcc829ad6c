/** The playback bar: the caption, the controls, the clock, and the lanes, which fold into a strip. */
import type { ReactElement } from 'react';
import { Button } from '../../browser/ui/Button.tsx';
import { pause, step } from '../../run/controller.ts';
import { stepNarration } from '../../run/next-step.ts';
import { togglePlay } from '../../run/play.ts';
import { isTimelinePane, playbackView } from '../../store/playback-bar.ts';
import { isRunning, isUnderWay } from '../../store/playback.ts';
import { useStore } from '../../store/store.ts';
import { PAUSE_LABEL, PLAY_LABEL } from '../../text/time.ts';
import { TIMELINE_TEXT } from '../../text/timeline.ts';
import { Caption } from './Caption.tsx';
import { Clock } from './Clock.tsx';
import { TimelineLanes } from './Lanes.tsx';
import { LaneSwitches } from './LaneSwitches.tsx';
import { TimelineOptions } from './Options.tsx';
import './timeline.css';

export function Timeline(): ReactElement {
  const isNarrow = useStore((state) => state.isNarrow);
  const view = useStore(playbackView);
  const isJumping = useStore(isUnderWay);
  return (
    <div className="timeline" data-view={view} data-narrow={isNarrow || undefined}>
      <Buttons isNarrow={isNarrow} hasEvents={!isNarrow && view !== 'strip'} />
      <Clock />
      {isJumping ? <Jump /> : <Caption />}
      <TimelineOptions view={view} />
      {!isNarrow && <LaneSwitches view={view} />}
      {!isTimelinePane(view) && <TimelineLanes isFolded={view === 'strip'} />}
    </div>
  );
}

function Jump(): ReactElement | null {
  const playback = useStore((state) => state.playback);
  if (!('to' in playback)) return <JumpProgress label={TIMELINE_TEXT.waiting} unit="event" to={0} />;

  const { unit, to } = playback;
  return (
    <JumpProgress
      label={unit === 'time' ? TIMELINE_TEXT.jumping(to) : TIMELINE_TEXT.catchingUp(to)}
      unit={unit}
      to={to}
    />
  );
}

/** `to` is 0 if it's unknown. */
function JumpProgress({
  label,
  unit,
  to,
}: {
  readonly label: string;
  readonly unit: 'time' | 'event';
  readonly to: number;
}): ReactElement {
  const value = useStore(({ cursor }) => cursor[unit]);
  return (
    <div className="timeline-caption timeline-jump">
      {label}
      <progress aria-label={label} {...(to > 0 && { value, max: to })} />
      <Button onPress={pause}>{TIMELINE_TEXT.stopJump}</Button>
    </div>
  );
}

/** `hasEvents` adds the buttons that step by a single event. */
function Buttons({ isNarrow, hasEvents }: { readonly isNarrow: boolean; readonly hasEvents: boolean }): ReactElement {
  const isPlaying = useStore(isRunning);
  const isDisabled = useStore((state) => state.phase !== 'ready');
  const plain = { variant: 'plain', isDisabled } as const;
  return (
    <fieldset className="timeline-buttons" aria-label={TIMELINE_TEXT.controls}>
      <Button
        {...plain}
        icon="previousKeyEvent"
        label={TIMELINE_TEXT.previousStep}
        keys="P"
        onPress={() => stepNarration(-1)}
      />
      {hasEvents && (
        <Button {...plain} icon="previous" label={TIMELINE_TEXT.stepBack} keys="←" onPress={() => step(-1)} />
      )}
      <Button
        variant="primary"
        className="timeline-play"
        icon={isPlaying ? 'pause' : 'play'}
        label={isPlaying ? PAUSE_LABEL : PLAY_LABEL}
        keys={TIMELINE_TEXT.space}
        isDisabled={isDisabled}
        onPress={togglePlay}
      />
      {hasEvents && (
        <Button {...plain} icon="next" label={TIMELINE_TEXT.stepForward} keys="→" onPress={() => step(1)} />
      )}
      <Button
        {...(isNarrow ? plain : { isDisabled })}
        icon="nextKeyEvent"
        label={TIMELINE_TEXT.nextStep}
        keys="N"
        onPress={() => stepNarration(1)}
      >
        {!isNarrow && TIMELINE_TEXT.next}
      </Button>
    </fieldset>
  );
}
