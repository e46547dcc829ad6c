/**
 * The timeline's lanes, with the cursor and a violation's steps. Dragging scrubs through the run. It fills its parent
 * and doesn't need React Aria.
 */
import {
  useCallback,
  useEffect,
  useMemo,
  useRef,
  useState,
  type PointerEvent,
  type ReactElement,
  type RefObject,
} from 'react';
import type { ExplanationStep } from '../../../src/explain/steps/explanation.ts';
import { shortTimeText, timeText } from '../../../src/text/time.ts';
import { cursorPlace } from '../../../src/view/timeline/step-axis.ts';
import { StepBadge } from '../../browser/ui/StepBadge.tsx';
import { useSize } from '../../browser/use-size.ts';
import { setSelection } from '../../run/select.ts';
import { onTick, TENTH_US } from '../../run/clock.ts';
import { goTo, refreshFrame, moveCursor } from '../../run/controller.ts';
import { useHighlight } from '../../run/highlight.ts';
import { currentCaption } from '../../run/playback/caption.ts';
import { showRequest } from '../../run/playback/show-request.ts';
import { lastKnownEvent } from '../../store/outline.ts';
import { isRunPlaying } from '../../store/playback.ts';
import { getState, update, useStore } from '../../store/store.ts';
import { isFollowingStep, stripSteps } from '../../store/story.ts';
import { EVENT_LABEL } from '../../text/time.ts';
import * as words from '../../text/timeline.ts';
import {
  isInView,
  layOutApplicationLanes,
  layOutLanes,
  layOutStepStrip,
  layOutStrip,
  placeSteps,
  findPointerTarget,
  type LaneLayout,
  type PointerTarget,
} from './lane-layout.ts';
import { TimelinePlot } from './Plot.tsx';
import { showTimelineRange, showWholeRun, zoomTimeline } from './zoom.ts';
import { TOUCH_QUERY, useMediaQuery } from '../../browser/use-media.ts';
import './lanes.css';

const NONE = [] as const;
/** Width of a cell in pixels. */
const CELL_WIDTH = 4;

export function TimelineLanes({ isFolded = false }: { readonly isFolded?: boolean }): ReactElement {
  const viewModel = useStore((state) => state.timeline);
  const nodes = useStore((state) => state.run?.nodes);
  const steps = useStore((state) => state.explanation?.steps ?? NONE);
  const countdowns = useStore(({ live, cursor, timeline }) =>
    cursor.event === timeline?.end ? live.countdowns : NONE,
  );
  const stops = useStore(stripSteps);
  const highlight = useHighlight();
  const isInLesson = useStore((state) => state.lessonProgress !== null);
  const showsServers = useStore((state) => state.showsServers || state.run?.beats.length !== 0);
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const [isMerged, setMerged] = useState(true);
  const nameOf = useCallback((node: number) => nodes?.[node]?.name ?? '', [nodes]);
  const layout = useMemo(() => {
    if (viewModel === null || size.width === 0) return null;
    if (isFolded) return stops === null ? layOutStrip(viewModel, size) : layOutStepStrip(viewModel, size, stops);
    if (viewModel.application !== null && !showsServers) {
      return layOutApplicationLanes(viewModel, viewModel.application, size);
    }
    // A lesson has room only for the servers.
    return layOutLanes(
      isInLesson ? { ...viewModel, requests: null } : viewModel,
      size,
      isMerged ? [...highlight.nodes, ...steps.map(({ node }) => node)] : 'all',
    );
  }, [viewModel, size, highlight, steps, stops, isMerged, isInLesson, showsServers, isFolded]);

  useCells(size.width);
  useWheel(box);
  return (
    <div className={`lanes-frame ${isFolded ? 'strip' : 'lanes'}`}>
      {isFolded && <StripStart />}
      <div className="lanes-box" ref={box}>
        {layout !== null && (
          <div className="lanes-sheet" style={{ height: layout.height }}>
            {!isFolded && <LaneNames layout={layout} selected={highlight.nodes} onSplit={() => setMerged(false)} />}
            <TimelinePlot layout={layout} nameOf={nameOf} zxid={highlight.zxid} steps={steps} countdowns={countdowns} />
            <Scrubber layout={layout} nameOf={nameOf} />
            <StepBadges layout={layout} steps={steps} />
          </div>
        )}
      </div>
      <Overview />
    </div>
  );
}

/** The strip has no axis, so when it shows only a part of the run, this says where that starts, and leads to the whole. */
function StripStart(): ReactElement | null {
  const from = useStore(({ timeline }) => timeline?.from ?? 0);
  const isCut = useStore(({ timeline }) => timeline !== null && (timeline.from > 0 || timeline.to < timeline.length));
  const view = useStore(({ timelineView }) => timelineView);
  // A zoomed strip has a scrollbar.
  if (view !== 'whole' && (view !== null || !isCut)) return null;

  const { label, hint } = words.stripStartText(view ?? from);
  return (
    <button type="button" className="strip-start" title={hint} onClick={showWholeRun}>
      {label}
    </button>
  );
}

function useCells(width: number): void {
  useEffect(() => {
    if (width === 0) return;
    update((draft) => void (draft.timelineCells = Math.max(10, Math.min(1000, Math.round((width - 80) / CELL_WIDTH)))));
    refreshFrame();
  }, [width]);
}

/**
 * Ctrl-scroll zooms, and scrolling sideways pans. React's wheel listeners are passive, so they couldn't stop the
 * browser from zooming too.
 */
function useWheel(box: RefObject<HTMLDivElement | null>): void {
  useEffect(() => {
    const element = box.current;
    const onWheel = (event: WheelEvent): void => {
      const { timeline, timelineView } = getState();
      const plot = element?.querySelector('svg')?.getBoundingClientRect();
      const isZoom = event.ctrlKey || event.metaKey;
      if (timeline === null || plot === undefined || (!isZoom && Math.abs(event.deltaX) <= Math.abs(event.deltaY))) {
        return;
      }

      event.preventDefault();
      const { from, to } = timelineView === null || timelineView === 'whole' ? timeline : timelineView;
      const perPixel = (to - from) / plot.width;
      if (isZoom) {
        zoomTimeline(
          2 ** Math.max(-0.5, Math.min(0.5, -event.deltaY / 100)),
          from + (event.clientX - plot.left) * perPixel,
        );
      } else showTimelineRange(from + event.deltaX * perPixel, to - from);
    };
    element?.addEventListener('wheel', onWheel, { passive: false });
    return () => element?.removeEventListener('wheel', onWheel);
  }, [box]);
}

interface LayoutProps {
  readonly layout: LaneLayout;
}

function LaneNames({
  layout,
  selected,
  onSplit,
}: LayoutProps & { readonly selected: readonly number[]; readonly onSplit: () => void }): ReactElement {
  const { lanes, axis, faults, clients, bar, left } = layout;
  const named = lanes
    .filter(({ isNamed }) => isNamed)
    .map(({ node, name, names, top }) => ({
      node,
      names,
      top,
      name: names.length > 1 ? words.mergedLaneText(names) : name,
    }));
  // A lane is too thin for a finger, and the Ensemble pane selects servers too.
  const [labels, buttons] = useMediaQuery(TOUCH_QUERY) ? [named, []] : [[], named];
  return (
    <>
      {faults > 0 && (
        <span className="lanes-name muted" style={{ top: axis, height: faults - 3 }}>
          {words.TIMELINE_TEXT.faults}
        </span>
      )}
      {[...layout.application, ...labels].map(({ name, top }) => (
        <b key={top} className="lanes-name" style={{ top, height: bar, width: left - 20 }} title={name}>
          <span>{name}</span>
        </b>
      ))}
      {clients.height > 0 && (
        <b className="lanes-name" style={clients}>
          {words.TIMELINE_TEXT.clients}
        </b>
      )}
      {lanes.map(
        ({ node, top }) =>
          selected.includes(node) && (
            <i key={node} className="lanes-highlight" style={{ top: top - 2, height: bar + 4 }} />
          ),
      )}
      {buttons.map(({ node, name, names, top }) => (
        <button
          key={node}
          type="button"
          className="lanes-name"
          style={{ top, height: bar, width: left - 20 }}
          title={names.join(', ')}
          tabIndex={names.length > 1 ? 0 : -1}
          aria-pressed={selected.includes(node)}
          onClick={() => (names.length > 1 ? onSplit() : setSelection({ kind: 'server', node }))}
        >
          {name}
        </button>
      ))}
    </>
  );
}

/** Handles the pointer. The slider inside it is invisible, and serves the keyboard and screen readers. */
function Scrubber({ layout, nameOf }: LayoutProps & { readonly nameOf: (node: number) => string }): ReactElement {
  const { left, width, x } = layout;
  const [hint, setHint] = useState<PointerTarget | null>(null);
  const onPointer = (event: PointerEvent<HTMLDivElement>): void => {
    const { currentTarget: plot, pointerId, clientX, clientY } = event;
    const edges = plot.getBoundingClientRect();
    const target = findPointerTarget(layout, clientX - edges.left, clientY - edges.top, nameOf);
    const isPress = event.type === 'pointerdown' && event.button === 0;
    if (isPress && target.isRequest === true && target.event !== null) return showRequest(target.event);

    if (isPress) plot.setPointerCapture(pointerId);
    if (plot.hasPointerCapture(pointerId)) {
      if (target.event === null || target.isRequest === true) moveCursor({ jumpTo: target.at }, 'drag');
      else moveCursor({ event: target.event }, 'drag');
    }

    setHint(plot.hasPointerCapture(pointerId) ? null : target);
  };
  return (
    <div
      className="lanes-scrubber"
      style={{ left, width }}
      onPointerDown={onPointer}
      onPointerMove={onPointer}
      onPointerLeave={() => setHint(null)}
    >
      <Cursor layout={layout} />
      {hint !== null && (
        <p
          className="lanes-hint"
          style={x(hint.at) < width / 2 ? { left: x(hint.at) + 8 } : { right: width - x(hint.at) + 8 }}
        >
          <span className="muted">{shortTimeText(hint.at)}</span> {hint.text}
        </p>
      )}
    </div>
  );
}

/** The only part that redraws with every frame. A zoomed timeline scrolls along when the cursor leaves it. */
function Cursor({ layout: { viewModel, x, width, stepAxis } }: LayoutProps): ReactElement {
  const { event, time } = useStore((state) => state.cursor);
  const end = useStore(lastKnownEvent);
  const sentence = useStore((state) => (isRunPlaying(state) ? '' : currentCaption(state)));
  const resting = useStore((state) => (isFollowingStep(state) ? (state.live.progress.current?.event ?? null) : null));
  const isBad = viewModel.violations.some((violation) => violation.event === event);
  const line = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const { timelineView: view } = getState();
    if (view === null || view === 'whole' || isInView(view, time)) return;
    const span = view.to - view.from;
    showTimelineRange(time - span * (time < view.from ? 0.8 : 0.2), span);
  }, [time]);

  useEffect(() => {
    const xOf = (at: number): number =>
      stepAxis === undefined ? x(at) : cursorPlace(stepAxis, { event, at }, resting) * width;
    const pixelUs = TENTH_US / Math.abs(xOf(time + TENTH_US) - xOf(time));
    return onTick((shown) => line.current?.style.setProperty('translate', `${Math.round(xOf(shown))}px`), pixelUs);
  }, [x, stepAxis, width, event, time, resting]);

  return (
    <>
      <input
        type="range"
        min={0}
        max={end}
        value={event}
        aria-label={EVENT_LABEL}
        aria-valuetext={words.sliderText(event, end, timeText(time), sentence)}
        onChange={({ target }) => moveCursor({ event: Number(target.value) }, 'drag')}
      />
      <div className="lanes-clip">
        <div
          className="lanes-cursor"
          ref={line}
          data-bad={isBad || undefined}
          data-outside={!isInView(viewModel, time) || undefined}
        />
      </div>
    </>
  );
}

function StepBadges({ layout, steps }: LayoutProps & { readonly steps: readonly ExplanationStep[] }): ReactElement[] {
  return placeSteps(layout, steps).map(({ step: { number, title, kind, event }, ...style }) => (
    <button
      key={number}
      type="button"
      className="lanes-step"
      style={style}
      title={words.stepTitle(number, title)}
      aria-label={words.stepTitle(number, title)}
      onClick={() => goTo(event)}
    >
      <StepBadge step={number} isBad={kind === 'violation'} />
    </button>
  ));
}

/** A scrollbar for a zoomed timeline. */
function Overview(): ReactElement | null {
  const view = useStore((state) => state.timelineView);
  const length = useStore((state) => state.timeline?.length ?? 1);
  if (view === null || view === 'whole') return null;

  const span = view.to - view.from;
  const style: Record<string, string> = { '--thumb': `max(24px, ${Math.min(100, (100 * span) / length)}%)` };
  return (
    <input
      className="lanes-overview"
      type="range"
      max={Math.max(view.from, length - span)}
      step="any"
      value={view.from}
      aria-label={words.TIMELINE_TEXT.range}
      style={style}
      onChange={({ target }) => showTimelineRange(Number(target.value), span)}
    />
  );
}
