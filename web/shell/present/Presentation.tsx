/** Presentation mode: one large sentence with the stage and the timeline, readable from the back of a lecture hall. */
import type { ReactElement } from 'react';
import { Button } from '../../browser/ui/Button.tsx';
import { EnsemblePane } from '../../panes/ensemble/EnsemblePane.tsx';
import { togglePresentation } from '../../run/navigate.ts';
import { togglePlay } from '../../run/play.ts';
import { currentSlide, stepSlide, type Slide } from '../../run/slides.ts';
import type { State } from '../../store/state.ts';
import { useStore } from '../../store/store.ts';
import { currentCaption } from '../../run/playback/caption.ts';
import { TimelineLanes } from '../../panes/timeline/Lanes.tsx';
import { PRESENTATION_TEXT } from '../../text/present.ts';
import { PAUSE_LABEL, PLAY_LABEL } from '../../text/time.ts';
import { PAGE_COMPONENTS } from '../catalog.ts';
import './present.css';

export function Presentation(): ReactElement {
  const slide = useStore(currentSlide);
  const isPlaying = useStore((state) => state.isPlaying);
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
  const seen = useStore((state) => state.outline?.points);
  const steps = useStore((state) => state.explanation?.steps);
  const points = (run?.points ?? []).map(({ title, say }, i) => {
    const { event = null, saw = '' } = seen?.[i] ?? {};
    return slide === 'question' ? say || title : event === null ? PRESENTATION_TEXT.notSeen(title) : saw;
  });
  const lines = slide === 'run' ? [] : slide === 'violation' ? (steps ?? []).map(({ title }) => title) : points;
  return (
    <div className="present-words">
      <h1>{heading}</h1>
      {lines.length > 0 && (
        <ol>
          {lines.map((line, i) => (
            <li key={`${i} ${line}`}>{line}</li>
          ))}
        </ol>
      )}
    </div>
  );
}

function headingOf(state: State, slide: Slide): string {
  const { run, outline, cursor, explanation, light } = state;
  if (slide === 'question') return run?.ask ?? run?.name ?? '';
  if (slide === 'answers') return run?.answer ?? PRESENTATION_TEXT.answers;
  if (slide === 'violation') return explanation?.headline ?? PRESENTATION_TEXT.violated(light.first?.id ?? '');
  return outline?.points.find(({ event }) => event === cursor.event)?.saw ?? currentCaption(state);
}
