/** The Timeline pane: playback controls, the clock, the caption, and the lanes. */
import type { ReactElement } from 'react';
import { Button } from '../../browser/ui/Button.tsx';
import { pause, step } from '../../run/controller.ts';
import { stepNarration } from '../../run/next-step.ts';
import { isRunning, togglePlay } from '../../run/play.ts';
import { useStore } from '../../store/store.ts';
import { showsPictureFirst } from '../../store/visible-panes.ts';
import { PAUSE_LABEL, PLAY_LABEL } from '../../text/time.ts';
import { TIMELINE_TEXT } from '../../text/timeline.ts';
import { Caption } from './Caption.tsx';
import { Clock } from './Clock.tsx';
import { TimelineLanes } from './Lanes.tsx';
import { TimelineOptions } from './Options.tsx';
import './timeline.css';

export function Timeline(): ReactElement {
  const isNarrow = useStore((state) => state.isNarrow);
  const hasLanes = useStore((state) => !showsPictureFirst(state) || state.isEditing || state.route.page === 'compare');
  return (
    <div className="timeline" data-narrow={isNarrow || undefined}>
      <Buttons isNarrow={isNarrow} />
      <Clock />
      <CaptionOrProgress />
      <TimelineOptions hasLanes={hasLanes} />
      {hasLanes && <TimelineLanes />}
    </div>
  );
}

function CaptionOrProgress(): ReactElement {
  const time = useStore((state) => state.longJumpTo);
  const event = useStore((state) => state.catchingUpTo);
  if (event !== null) return <JumpProgress label={TIMELINE_TEXT.catchingUp(event)} unit="event" to={event} />;
  return time === null ? <Caption /> : <JumpProgress label={TIMELINE_TEXT.jumping(time)} unit="time" to={time} />;
}

/** `to` is 0 if it's unknown. */
function JumpProgress({ label, unit, to }: { readonly label: string; readonly unit: 'time' | 'event'; readonly to: number }): ReactElement {
  const value = useStore(({ cursor }) => cursor[unit]);
  return (
    <div className="timeline-caption timeline-jump">
      {label}
      <progress aria-label={label} {...(to > 0 && { value, max: to })} />
      <Button onPress={pause}>{TIMELINE_TEXT.stopJump}</Button>
    </div>
  );
}

function Buttons({ isNarrow }: { readonly isNarrow: boolean }): ReactElement {
  const isPlaying = useStore(isRunning);
  const isDisabled = useStore((state) => state.phase !== 'ready');
  const plain = { variant: 'plain', isDisabled } as const;
  return (
    <fieldset className="timeline-buttons" aria-label={TIMELINE_TEXT.controls}>
      <Button {...plain} icon="previousKeyEvent" label={TIMELINE_TEXT.previousStep} keys="P" onPress={() => stepNarration(-1)} />
      {!isNarrow && <Button {...plain} icon="previous" label={TIMELINE_TEXT.stepBack} keys="←" onPress={() => step(-1)} />}
      <Button
        variant="primary"
        className="timeline-play"
        icon={isPlaying ? 'pause' : 'play'}
        label={isPlaying ? PAUSE_LABEL : PLAY_LABEL}
        keys={TIMELINE_TEXT.space}
        isDisabled={isDisabled}
        onPress={togglePlay}
      />
      {!isNarrow && <Button {...plain} icon="next" label={TIMELINE_TEXT.stepForward} keys="→" onPress={() => step(1)} />}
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
