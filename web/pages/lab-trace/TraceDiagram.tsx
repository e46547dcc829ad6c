/** A trace in the workbench's space-time diagram. */
import { useMemo, useState, type MouseEvent, type ReactElement } from 'react';
import { truncateText } from '../../../src/base/text.ts';
import { spaceTimeWindow, type SpaceTimeViewModel } from '../../../src/view/space-time/window.ts';
import { PaneControls } from '../../browser/ui/Pane.tsx';
import { Switch } from '../../browser/ui/Switch.tsx';
import { SPACE_TIME_TEXT } from '../../text/messages.ts';
import { formatJsonValue } from '../../../src/lab/trace/payloads.ts';
import { actionText, TRACE_TEXT } from '../../text/trace.ts';
import { objectUnderPointer, type SpaceTimeChart } from '../../panes/messages/chart.ts';
import type { DiagramDescription } from '../../panes/messages/describe.ts';
import { DescriptionLine } from '../../panes/messages/DescriptionLine.tsx';
import { SpaceTimeDiagram, type DiagramSource, type DiagramView } from '../../panes/messages/Diagram.tsx';
import { eventOfHovered, axisPosition, type HoveredObject } from '../../panes/messages/geometry.ts';
import { ZoomButtons } from '../../panes/messages/ZoomButtons.tsx';
import { arrowName, buildDiagramData, type DiagramData } from './diagram-data.ts';
import { Legend } from './Legend.tsx';
import { deliveredAction, subjectOf } from '../../../src/lab/trace/arrivals.ts';
import {
  payloadOf,
  describeMissingDelivery,
  describeWithoutSubject,
  timeOf,
  describeResponse,
  type TracedRun,
} from '../../run/lab-trace/indexed-trace.ts';
import { currentNode, goTo, showLevel, showLine, showTab, step, traceViewerStore } from '../../run/lab-trace/store.ts';
import { liveStore } from '../../run/lab-trace/live.ts';
import type { TraceAction } from '../../../src/lab/trace/schema.ts';

/** Pixels per event, which leaves room for the messages' names. */
const INITIAL_SCALE = 30;
const NO_LINES: readonly number[] = [];

const diagrams = new WeakMap<TracedRun, DiagramData>();

function diagramDataOf(run: TracedRun): DiagramData {
  const data = diagrams.get(run) ?? buildDiagramData(run);
  diagrams.set(run, data);
  return data;
}

/** It reads the run from the store, so that the chart keeps its camera while a live run grows. */
const SOURCE: DiagramSource = {
  ask: (request) => {
    const { run } = traceViewerStore.get();
    const data = run === null ? null : diagramDataOf(run);
    return Promise.resolve(data === null ? null : spaceTimeWindow(data.diagram, request, data.head));
  },
  now: () => ({ event: traceViewerStore.get().event, node: Math.max(0, currentNode()) }),
  goTo,
  step,
  choose: (node) => {
    const { run, only } = traceViewerStore.get();
    const name = run?.names[node] ?? null;
    traceViewerStore.set({ only: only === name ? null : name });
    showLevel('all');
  },
  keys: SPACE_TIME_TEXT.keys,
};

export function TraceDiagram({ run }: { readonly run: TracedRun }): ReactElement {
  const { event, axis } = traceViewerStore.use();
  const [chart, setChart] = useState<SpaceTimeChart | null>(null);
  const [isAway, setAway] = useState(false);
  const [viewModel, setViewModel] = useState<SpaceTimeViewModel | null>(null);
  const [pointed, setPointed] = useState<DiagramDescription | null>(null);
  const { branch } = liveStore.use();
  const { diagram, head, annotations } = diagramDataOf(run);
  const view = useMemo((): DiagramView => {
    const selection = {
      nodes: [run.names.indexOf(subjectOf(run.events[event - 1]))],
      client: null,
      path: null,
      zxid: null,
    };
    const cursor = axisPosition(axis, event, timeOf(run, event));
    const end = axisPosition(axis, diagram.upTo, head.at);
    return {
      axis,
      cursor,
      end,
      selection,
      annotations,
      firstScale: INITIAL_SCALE,
      showsPings: true,
      cone: null,
      branch,
    };
  }, [run, event, axis, diagram, head, annotations, branch]);

  const here = describe(run, event);
  const showClickedLine = (click: MouseEvent): void => {
    const found = chart === null ? null : (objectUnderPointer(chart, click)?.found ?? null);
    const sent =
      found === null || found.what === 'mark' || viewModel === null
        ? undefined
        : actionOfArrow(run, viewModel, found.index);
    if (sent === undefined) return;

    showTab('event');
    showLine(sent);
  };

  return (
    <div className="messages-tab" role="presentation" onClick={showClickedLine}>
      <PaneControls>
        <ZoomButtons chart={chart} isAway={isAway} />
        <Switch
          className="btn"
          isSelected={axis === 'time'}
          onChange={(isOn) => traceViewerStore.set({ axis: isOn ? 'time' : 'order' })}
        >
          {TRACE_TEXT.byTime}
        </Switch>
      </PaneControls>
      <SpaceTimeDiagram
        {...{ view, chart }}
        source={SOURCE}
        names={run.names}
        hidden={NO_LINES}
        slider={{ event, head: run.events.length, text: `${here.who} ${here.text}` }}
        onChart={setChart}
        onAway={setAway}
        onViewModel={setViewModel}
        onFound={(found) =>
          setPointed(found === null || viewModel === null ? null : describeHoveredObject(run, viewModel, found))
        }
      />
      <div className="trace-diagram-foot">
        {pointed === null ? <Legend /> : <DescriptionLine description={pointed} />}
      </div>
    </div>
  );
}

const withPayload = (text: string, payload: unknown): string =>
  payload === undefined ? text : `${text}: ${truncateText(formatJsonValue(payload), 300)}`;

function describe(run: TracedRun, number: number): DiagramDescription {
  const event = run.events[number - 1];
  const text =
    event === undefined
      ? ''
      : `${withPayload(describeWithoutSubject(run, event), payloadOf(deliveredAction(run, event)))}. ${describeResponse(run, event)}`;
  return { event: number, at: timeOf(run, number), who: subjectOf(event), text: text.trim() };
}

function describeHoveredObject(
  run: TracedRun,
  viewModel: SpaceTimeViewModel,
  found: HoveredObject,
): DiagramDescription {
  const described = describe(run, eventOfHovered(viewModel, found));
  if (found.what === 'mark' || found.end === 'received') return described;

  const sent = actionOfArrow(run, viewModel, found.index);
  if (sent === undefined) return described;

  const missing = describeMissingDelivery(run, sent, described.at);
  return {
    ...described,
    text: withPayload(`${actionText(sent)}${missing === null ? '' : ` (${missing})`}`, payloadOf(sent)),
  };
}

function actionOfArrow(run: TracedRun, { arrows, kinds }: SpaceTimeViewModel, index: number): TraceAction | undefined {
  const { to, kind, sent, received } = arrows;
  const arrival = received[index] ?? 0;
  return run.events[(sent[index] ?? 0) - 1]?.actions.find((action) => {
    if (arrival !== 0) return run.deliveries.get(action)?.includes(arrival);
    const isSame = 'to' in action && action.to === run.names[to[index] ?? 0];
    return isSame && !run.deliveries.has(action) && arrowName(action) === kinds[kind[index] ?? 0]?.name;
  });
}
