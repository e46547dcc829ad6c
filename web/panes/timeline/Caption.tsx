/** The sentence about the current moment, above the playback buttons. */
import { useEffect, useEffectEvent, useState, type CSSProperties, type ReactElement } from 'react';
import { takeAnnouncedEvent } from '../../browser/announce.ts';
import { EMBEDDED } from '../../store/embed.ts';
import { currentCaption } from '../../run/playback/caption.ts';
import { isRunPlaying } from '../../store/playback.ts';
import { getState, useStore } from '../../store/store.ts';
import { captionBesideStory } from '../story/contents.ts';

/** During playback, a sentence is announced to screen readers only if it stays for this long. */
const ANNOUNCE_AFTER_MS = 1000;
/** A phone sets longer sentences smaller. */
const LONG_CAPTION = 84;

export function Caption(): ReactElement {
  const whole = useStore(currentCaption);
  const text = useStore(captionBesideStory);
  const style: CSSProperties & { '--length': number } = { '--length': Math.max(1, text.length) };
  return (
    <>
      <p className="timeline-caption" title={text} style={style} data-long={text.length > LONG_CAPTION || undefined}>
        <span>{text}</span>
      </p>
      <SpokenCaption text={whole} />
    </>
  );
}

export function SpokenCaption({ text }: { readonly text: string }): ReactElement {
  // A countdown is announced once, not with every tenth of a second.
  const key = useStore((state) => (isRunPlaying(state) ? state.caption?.key : undefined)) ?? text;
  const isPlaying = useStore(isRunPlaying);
  const [spoken, setSpoken] = useState('');
  const readText = useEffectEvent(() => {
    const isRepeat = takeAnnouncedEvent() === getState().live.progress.current?.event;
    // An embed that plays by itself mustn't talk over the page around it.
    const isInBackground = EMBEDDED !== null && !document.hasFocus();
    return isRepeat || isInBackground ? '' : text;
  });

  useEffect(() => {
    const timer = setTimeout(() => setSpoken(key === '' ? '' : readText()), isPlaying ? ANNOUNCE_AFTER_MS : 0);
    return () => clearTimeout(timer);
  }, [key, isPlaying]);

  return <output className="hidden">{spoken}</output>;
}
