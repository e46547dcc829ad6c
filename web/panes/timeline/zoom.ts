/** Zooms and scrolls the timeline. Ranges are in virtual microseconds. */
import type { TimelineView } from '../../../src/view/timeline/view-model.ts';
import { refreshFrame } from '../../run/controller.ts';
import { getState, update } from '../../store/store.ts';

const SPAN_MIN_US = 20;

function showView(view: TimelineView): void {
  update((draft) => void (draft.timelineView = view));
  refreshFrame();
}

/** Shows `span` microseconds starting at `from`, or the whole run if that's shorter. */
export function showTimelineRange(from: number, span: number): void {
  const { timeline } = getState();
  if (timeline === null) return;
  const start = Math.max(0, Math.min(from, timeline.length - span / 2));
  if (span < timeline.length) showView({ from: start, to: start + span });
  else showView(span < timeline.to - timeline.from ? { from: 0, to: span } : 'whole');
}

/** Zooms in by `factor`. The time `around` stays where it is; by default that's the cursor. */
export function zoomTimeline(factor: number, around?: number): void {
  const { timeline, timelineView, cursor } = getState();
  if (timeline === null) return;

  const { from, to } = timelineView === null || timelineView === 'whole' ? timeline : timelineView;
  const center = around ?? Math.max(from, Math.min(to, cursor.time));
  const span = Math.max(SPAN_MIN_US, (to - from) / factor);
  showTimelineRange(center - ((center - from) / (to - from)) * span, span);
}

/** Switches between the whole run and the usual view, which follows the cursor. */
export function showWholeRun(): void {
  const { timeline, timelineView } = getState();
  const isScrolled = timeline !== null && (timeline.from > 0 || timeline.to < timeline.length);
  showView(timelineView === null && isScrolled ? 'whole' : null);
}
