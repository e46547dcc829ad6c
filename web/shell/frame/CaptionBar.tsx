/** The only header of a page that's embedded with `caption`. With `next`, it also has the buttons to step and to play. */
import type { ReactElement } from 'react';
import { SpokenCaption } from '../../panes/timeline/Caption.tsx';
import { Button } from '../../browser/ui/Button.tsx';
import { stepNarration } from '../../run/next-step.ts';
import { togglePlay } from '../../run/play.ts';
import { isRunning } from '../../store/playback.ts';
import { currentCaption } from '../../run/playback/caption.ts';
import { EMBEDDED, isEmbedded } from '../../store/embed.ts';
import { useStore } from '../../store/store.ts';
import { PAUSE_LABEL, PLAY_LABEL } from '../../text/time.ts';
import { TIMELINE_TEXT } from '../../text/timeline.ts';
import './caption-bar.css';

export function CaptionBar(): ReactElement {
  const text = useStore(currentCaption);
  return (
    <div className="caption-bar">
      <p>{text}</p>
      {!isEmbedded('timeline') && <SpokenCaption text={text} />}
      {EMBEDDED?.names.includes('next') === true && <StepButtons />}
    </div>
  );
}

function StepButtons(): ReactElement {
  const isPlaying = useStore(isRunning);
  const isDisabled = useStore(({ run }) => run === null);
  return (
    <>
      <Button
        variant="plain"
        icon={isPlaying ? 'pause' : 'play'}
        label={isPlaying ? PAUSE_LABEL : PLAY_LABEL}
        isDisabled={isDisabled}
        onPress={togglePlay}
      />
      <Button
        {...(!isPlaying && { variant: 'primary' })}
        icon="nextKeyEvent"
        isDisabled={isDisabled}
        onPress={() => stepNarration(1)}
      >
        {TIMELINE_TEXT.next}
      </Button>
    </>
  );
}
