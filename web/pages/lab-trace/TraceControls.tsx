/** The buttons and keys that step through a trace, with the time and the place in its story. */
import { useEffect, type ReactElement } from 'react';
import { timeText } from '../../../src/text/time.ts';
import { isShortcutOff } from '../../store/single-keys.ts';
import { isKeyHandledByFocus } from '../../browser/focus.ts';
import { Button } from '../../browser/ui/Button.tsx';
import '../../panes/timeline/timeline.css';
import { eventPositionText, TIMELINE_TEXT } from '../../text/timeline.ts';
import type { TracedRun } from '../../run/lab-trace/indexed-trace.ts';
import { currentNode, goTo, step, stepToRow, traceViewerStore } from '../../run/lab-trace/store.ts';
import { presentRow } from '../../run/lab-trace/story-level.ts';
import { STORY_TEXT } from '../../text/story.ts';
import { Sentence } from './parts.tsx';
import { SegmentedControl } from '../../browser/ui/Segmented.tsx';
import { liveStore, moveForward, pause, play } from '../../run/lab-trace/live.ts';
import { LIVE_LOG_TEXT } from '../../text/live-log.ts';

export function TraceControls({ run }: { readonly run: TracedRun }): ReactElement {
  const { event: number, isPlaying, playhead, level } = traceViewerStore.use();
  const { setup, speed } = liveStore.use();
  const event = run.events[number - 1];
  const present = presentRow(run, { event: number, playhead });
  const isAtStep = level === 'violation' && present.step !== null;
  const place = isAtStep
    ? STORY_TEXT.place(present.step, run.steps.length)
    : eventPositionText(number, run.events.length);
  useEffect(() => {
    document.addEventListener('keydown', onKeyDown);
    return () => document.removeEventListener('keydown', onKeyDown);
  }, []);

  return (
    <div className="trace-controls">
      <fieldset className="timeline-buttons" aria-label={TIMELINE_TEXT.controls}>
        <Button
          variant="plain"
          icon="previousKeyEvent"
          label={TIMELINE_TEXT.previousStep}
          keys="P"
          onPress={() => stepToRow(-1)}
        />
        <Button variant="plain" icon="previous" label={TIMELINE_TEXT.stepBack} keys="←" onPress={() => step(-1)} />
        {setup !== null && (
          <Button
            variant="primary"
            icon={isPlaying ? 'pause' : 'play'}
            label={isPlaying ? LIVE_LOG_TEXT.pause : LIVE_LOG_TEXT.play}
            keys="Space"
            onPress={togglePlayback}
          />
        )}
        <Button
          variant="plain"
          icon="next"
          label={TIMELINE_TEXT.stepForward}
          keys="→"
          onPress={() => moveForward(() => step(1))}
        />
        <Button
          icon="nextKeyEvent"
          label={TIMELINE_TEXT.nextStep}
          keys="N"
          onPress={() => moveForward(() => stepToRow(1))}
        >
          <span>{TIMELINE_TEXT.next}</span>
        </Button>
      </fieldset>
      <p className="timeline-clock">
        <b>{timeText(playhead ?? event?.at ?? 0)}</b> <span>{place}</span>
      </p>
      <input
        type="range"
        min={1}
        max={run.events.length}
        value={number}
        aria-label={LIVE_LOG_TEXT.position}
        onChange={({ target }) => goTo(Number(target.value))}
      />
      <output className="hidden" aria-live={isPlaying ? 'off' : 'polite'}>
        <Sentence text={present.text} />
      </output>
      {setup !== null && (
        <SegmentedControl
          label={LIVE_LOG_TEXT.speed}
          options={LIVE_LOG_TEXT.speeds}
          value={speed}
          onChange={(id) => liveStore.set({ speed: id })}
        />
      )}
    </div>
  );
}

const togglePlayback = (): void => (traceViewerStore.get().isPlaying ? pause() : play());

/** The same keys as in a simulated run. */
function onKeyDown(event: KeyboardEvent): void {
  const { key, shiftKey } = event;
  if (event.defaultPrevented || event.altKey || event.ctrlKey || event.metaKey || isKeyHandledByFocus(event)) return;
  if (isShortcutOff(event)) return;

  const node = shiftKey ? currentNode() : -1;
  if (key === 'ArrowLeft') step(-1, node);
  else if (key === 'ArrowRight') moveForward(() => step(1, node));
  else if (key === 'p') stepToRow(-1);
  else if (key === 'n') moveForward(() => stepToRow(1));
  else if (key === ' ' && liveStore.get().setup !== null) togglePlayback();
  else return;

  event.preventDefault();
}
