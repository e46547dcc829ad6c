/** The only header of a page that's embedded with `caption`. */
import type { ReactElement } from 'react';
import { currentCaption } from '../../run/playback/caption.ts';
import { useStore } from '../../store/store.ts';
import './caption-bar.css';

export function CaptionBar(): ReactElement {
  const text = useStore(currentCaption);
  return <p className="caption-bar">{text}</p>;
}
