/** Presentation mode: one large sentence with the stage and the timeline, readable from the back of a lecture hall. */
import type { ReactElement } from 'react';
import { SpokenCaption } from '../../panes/timeline/Caption.tsx';
import { Button } from '../../browser/ui/Button.tsx';
import { EnsemblePane } from '../../panes/ensemble/EnsemblePane.tsx';
import { togglePresentation } from '../../run/navigate.ts';
import { togglePlay } from '../../run/play.ts';
import { currentSlide, stepSlide, type Slide } from '../../run/slides.ts';
import { isRunPlaying } from '../../store/playback.ts';
import type { State } from '../../store/state.ts';
import { useStore } from '../../store/store.ts';
import { currentCaption } from '../../run/playback/caption.ts';
import { TimelineLanes } from '../../panes/timeline/Lanes.tsx';
import { guideSlideWords, PRESENTATION_TEXT } from '../../text/present.ts';
import { PAUSE_LABEL, PLAY_LABEL } from '../../text/time.ts';
import { PAGE_COMPONENTS } from '../catalog.ts';
import './present.css';

export function Presentation(): ReactElement {
  const slide = useStore(currentSlide);
  const isPlaying = useStore(isRunPlaying);
  return (
    <div className="present" data-slide={slide}>
      {slide === 'lesson' ? (
        <div className="present-lesson">
          <PAGE_COMPONENTS.lesson />
        </div>
      ) : (
        <>
          <SlideText slide={slide} />
          <div className="present-stage">
            <EnsemblePane />
          </div>
          {slide !== 'run' && (
            <div className="present-lanes">
              <TimelineLanes />
            </div>
          )}
        </>
      )}
      <div className="present-controls" role="toolbar" aria-label={PRESENTATION_TEXT.controls}>
        <Button icon="left" label={PRESENTATION_TEXT.back} keys="←" onPress={() => stepSlide(-1)} />
        <Button icon={isPlaying ? 'pause' : 'play'} label={isPlaying ? PAUSE_LABEL : PLAY_LABEL} onPress={togglePlay} />
        <Button icon="right" label={PRESENTATION_TEXT.next} keys="→" onPress={() => stepSlide(1)} />
        <Button onPress={togglePresentation}>{PRESENTATION_TEXT.leave}</Button>
      </div>
    </div>
  );
}

function SlideText({ slide }: { readonly slide: Slide }): ReactElement {
  const heading = useStore((state) => headingOf(state, slide));
  const run = useStore((state) => state.run);
  const outline = useStore((state) => state.outline);
  const steps = useStore((state) => state.explanation?.steps);

  const isGuide = run !== null && (slide === 'question' || slide === 'answers');
  const violation = slide === 'violation' ? (steps ?? []).map(({ title }) => ({ subject: '', text: title })) : [];
  const words = isGuide ? guideSlideWords(slide, run, outline) : { heading, points: violation };
  return (
    <div className="present-words">
      <h1>{words.heading}</h1>
      {words.points.length > 0 && (
        <ol>
          {words.points.map(({ subject, text }, i) => (
            <li key={`${i} ${text}`}>
              {subject !== '' && <b>{text === '' ? subject : `${subject}: `}</b>}
              {text}
            </li>
          ))}
        </ol>
      )}
      <SpokenCaption
        text={[words.heading, ...words.points.flatMap(({ subject, text }) => [subject, text])].join(' ')}
      />
    </div>
  );
}

function headingOf(state: State, slide: Slide): string {
  const { outline, cursor, explanation, invariants } = state;
  if (slide === 'violation') return explanation?.headline ?? PRESENTATION_TEXT.violated(invariants.first?.id ?? '');
  return outline?.points.find(({ event }) => event === cursor.event)?.saw ?? currentCaption(state);
}
