/** The sentence about the current moment, unless Story already shows it. */
import { useEffect, useEffectEvent, useState, type ReactElement } from 'react';
import { takeAnnouncedEvent } from '../../browser/announce.ts';
import { EMBEDDED } from '../../store/embed.ts';
import { currentCaption } from '../../run/playback/caption.ts';
import { isRunPlaying } from '../../store/playback.ts';
import { getState, useStore } from '../../store/store.ts';
import { markedSentence } from '../story/contents.ts';

/** During playback, a sentence is announced to screen readers only if it stays for this long. */
const ANNOUNCE_AFTER_MS = 1000;

export function Caption(): ReactElement {
  const whole = useStore(currentCaption);
  const marked = useStore(markedSentence);
  const text = whole.startsWith(marked) ? whole.slice(marked.length).trimStart() : whole;
  return (
    <>
      <p
        className="timeline-caption"
        title={text}
        data-long={text.length > 100 ? 'very' : text.length > 84 || undefined}
      >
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
