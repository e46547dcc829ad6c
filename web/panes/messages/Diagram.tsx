/** Canvas of the space-time diagram, with its pointer and keyboard control. Choosing an event moves the cursor. */
import { useEffect, useMemo, useRef, type KeyboardEvent, type ReactElement } from 'react';
import type { SpaceTimeViewModel } from '../../../src/view/space-time/window.ts';
import { useSize } from '../../browser/use-size.ts';
import { getState } from '../../store/store.ts';
import { useTheme } from '../../store/use-theme.ts';
import { SPACE_TIME_TEXT } from '../../text/messages.ts';
import {
  setHovered,
  setChartContent,
  startChart,
  stopChart,
  objectUnderPointer,
  type SpaceTimeChart,
  type ChartOptions,
  type ChartContent,
} from './chart.ts';
import { LaneLabels } from './LaneLabels.tsx';
import { handleDiagramKey, type DiagramCursor } from './keyboard.ts';
import { placeNodeLines, type HoveredObject } from './geometry.ts';
import './messages.css';

/** The run behind a diagram: the workbench's simulation, or a saved trace. */
export interface DiagramSource extends DiagramCursor, Pick<ChartOptions, 'ask'> {
  /** Called when the user clicks a line's name. */
  readonly choose: (node: number) => void;
  /** Describes the diagram's keys to screen readers. */
  readonly keys: string;
}

export type DiagramView = Omit<ChartContent, 'lanes' | 'width' | 'theme'>;

interface Props {
  readonly chart: SpaceTimeChart | null;
  readonly source: DiagramSource;
  readonly view: DiagramView;
  readonly names: readonly string[];
  readonly hidden: readonly number[];
  /** The event at the cursor, the last event, and a description of the former. */
  readonly slider: { readonly event: number; readonly head: number; readonly text: string };
  readonly onChart: (chart: SpaceTimeChart | null) => void;
  readonly onAway: (isAway: boolean) => void;
  readonly onViewModel: (viewModel: SpaceTimeViewModel) => void;
  readonly onFound: (found: HoveredObject | null) => void;
}

export function SpaceTimeDiagram(props: Props): ReactElement {
  const { chart, source, view, names, hidden, slider, onChart, onAway, onViewModel, onFound } = props;
  const room = useRef<HTMLDivElement>(null);
  const box = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const overlay = useRef<HTMLCanvasElement>(null);
  const { height } = useSize(room);
  const { width } = useSize(box);
  const theme = useTheme();
  const lanes = useMemo(() => placeNodeLines(names.length, hidden, height), [names.length, hidden, height]);

  useEffect(() => {
    if (box.current === null || canvas.current === null || overlay.current === null) return undefined;
    const parts = { box: box.current, canvas: canvas.current, overlay: overlay.current };
    const { ask, goTo } = source;
    const started = startChart({
      ...parts,
      ask,
      onViewModel,
      onAway,
      onEvent: goTo,
      leavesWheel: () => getState().isNarrow,
    });

    onChart(started);
    return () => {
      stopChart(started);
      onChart(null);
    };
  }, [source, onChart, onViewModel, onAway]);

  useEffect(() => {
    if (chart !== null && lanes.height > 0) setChartContent(chart, { ...view, lanes, width, theme });
  }, [chart, view, lanes, width, theme]);

  const look = (found: HoveredObject | null): void => {
    if (chart === null) return;
    setHovered(chart, found);
    onFound(found);
  };

  const onKeyDown = (event: KeyboardEvent): void => {
    if (
      chart === null ||
      event.ctrlKey ||
      event.metaKey ||
      event.altKey ||
      !handleDiagramKey(chart, event.key, source)
    ) {
      return;
    }
    event.preventDefault();
    event.stopPropagation();
  };

  return (
    <div className="space-time-room" ref={room}>
      <LaneLabels names={names} lanes={lanes} selection={view.selection.nodes} onChoose={source.choose} />
      <div
        className="space-time-box"
        ref={box}
        style={{ height: lanes.height }}
        onPointerMove={(event) =>
          look(chart === null || event.buttons !== 0 ? null : (objectUnderPointer(chart, event)?.found ?? null))
        }
        onPointerLeave={() => look(null)}
      >
        <canvas ref={canvas} aria-hidden="true" />
        <canvas ref={overlay} aria-hidden="true" />
        {/* This invisible slider makes the diagram accessible to keyboards and screen readers. */}
        <input
          type="range"
          min={0}
          max={slider.head}
          value={slider.event}
          aria-label={SPACE_TIME_TEXT.diagram}
          aria-valuetext={slider.text}
          aria-describedby="space-time-keys"
          onChange={(event) => source.goTo(Number(event.target.value))}
          onKeyDown={onKeyDown}
        />
        <span className="hidden" id="space-time-keys">
          {source.keys}
        </span>
      </div>
    </div>
  );
}
