/** Converts a trace to the data of the workbench's space-time diagram. */
import { truncateText } from '../../../src/base/text.ts';
import type { TraceAction, TraceEvent } from '../../../src/lab/trace/schema.ts';
import type { ArrowKind } from '../../../src/view/space-time/arrows.ts';
import type { MarkKind } from '../../../src/view/space-time/marks.ts';
import type { LatestRunState } from '../../../src/view/space-time/window.ts';
import { addArrow, makeSpaceTimeDiagram, type SpaceTimeDiagram } from '../../../src/view/space-time/recorder.ts';
import { messageName } from '../../../src/lab/trace/payloads.ts';
import { TRACE_TEXT } from '../../text/trace.ts';
import type { DiagramAnnotations } from '../../panes/messages/geometry.ts';
import { subjectOf } from '../../../src/lab/trace/arrivals.ts';
import { mayBeInFlight, timeOf, type TracedRun } from '../../run/lab-trace/indexed-trace.ts';

export interface DiagramData {
  readonly diagram: SpaceTimeDiagram;
  readonly head: LatestRunState;
  readonly annotations: DiagramAnnotations;
}

export function buildDiagramData(run: TracedRun): DiagramData {
  const { events, names, steps, story } = run;
  const diagram = { ...makeSpaceTimeDiagram(), upTo: events.length, changes: listLineChanges(run) };
  const end = timeOf(run, events.length);
  events.forEach((event, i) => addEvent(diagram, run, event, i + 1));
  const onWay = new Set(events.flatMap(({ at }, i) => (mayBeInFlight(run, at) ? [i + 1] : [])));
  const violations = steps
    .slice(-1)
    .map((event) => ({ event, at: timeOf(run, event), property: story.verdict?.rule ?? TRACE_TEXT.error }));
  const numbered = steps.map((event) => ({
    event,
    at: timeOf(run, event),
    node: names.indexOf(subjectOf(events[event - 1])),
  }));

  return {
    diagram,
    head: { at: end, onWay, violations },
    annotations: { steps: numbered, partitions: partitionsOf(run) },
  };
}

const EVENT_MARKS: Partial<Record<TraceEvent['type'], MarkKind>> = { start: 'start', crash: 'crash', timer: 'timeout' };
const ACTION_MARKS: Partial<Record<TraceAction['do'], MarkKind>> = {
  persist: 'persist',
  apply: 'committed',
  snapshot: 'committed',
  lead: 'established',
  log: 'output',
};

function addEvent(diagram: SpaceTimeDiagram, run: TracedRun, event: TraceEvent, number: number): void {
  const { at, actions } = event;
  const node = run.names.indexOf(subjectOf(event));
  if (node === -1) return;

  const marks = actions.map((action) =>
    action.do === 'lead' && action.epoch === null ? undefined : ACTION_MARKS[action.do],
  );

  // A plain `role` mark isn't drawn. It lets the keyboard and the pointer reach an event that has no other mark.
  for (const kind of new Set([EVENT_MARKS[event.type] ?? 'role', ...marks])) {
    if (kind !== undefined) diagram.marks.push({ event: number, at, node, kind });
  }

  for (const action of actions) {
    const deliveries = run.deliveries.get(action) ?? (action.do === 'send' || action.do === 'request' ? [0] : []);
    const from = node;
    const to = 'to' in action ? run.names.indexOf(action.to) : -1;
    for (const received of deliveries) {
      const arrow = {
        sent: number,
        sentAt: at,
        received,
        receivedAt: timeOf(run, received),
        from,
        to,
        zxid: -1,
        epoch: 0,
      };
      addArrow(diagram, kindOf(diagram, action), arrow);
    }
  }
}

/**
 * Message names are guessed. If the guessed field is really data, every message gets a different name, so we stop
 * naming after this many.
 */
const KINDS_MAX = 100;

function kindOf({ kinds }: SpaceTimeDiagram, action: TraceAction): ArrowKind {
  const name = arrowName(action);
  const isAllowed = kinds.length < KINDS_MAX || action.do !== 'send' || kinds.some((kind) => kind.name === name);
  return {
    family: action.do === 'send' ? 'broadcast' : 'client',
    sign: 'plain',
    name: isAllowed ? name : messageName(null),
  };
}

export function arrowName(action: TraceAction): string {
  if (action.do === 'send') return messageName(action.message);
  if (action.do === 'request') return truncateText(action.command, 22);
  // A reply's name would cover that of its request.
  return '';
}

/** Programs don't report when they step down, so only the leader of the highest epoch so far gets the leader's line. */
export function listLineChanges({ events, names, servers }: TracedRun): SpaceTimeDiagram['changes'] {
  const changes: SpaceTimeDiagram['changes'] = [];
  for (let node = servers.length; node < names.length; node++) {
    changes.push({ role: 'client', epoch: 0, event: 0, at: 0, node });
  }

  let leader = -1;
  let newest = -Infinity;
  events.forEach((each, i) => {
    const event = i + 1;
    const at = each.at;
    const node = names.indexOf(subjectOf(each));
    if (each.type === 'start' || each.type === 'crash') {
      changes.push({ role: each.type === 'start' ? 'follower' : 'down', epoch: 0, event, at, node });
      if (leader === node) leader = -1;
    }

    for (const action of each.actions) {
      if (action.do !== 'lead' || action.epoch === null || action.epoch < newest) continue;
      if (leader !== -1 && action.epoch > newest) changes.push({ role: 'follower', epoch: 0, event, at, node: leader });
      changes.push({ role: 'leader', epoch: action.epoch, event, at, node });
      [leader, newest] = [node, action.epoch];
    }
  });

  return changes;
}

export function partitionsOf(run: TracedRun): DiagramAnnotations['partitions'] {
  const changes = run.events.flatMap((each, i) =>
    each.type === 'network' ? [{ event: i + 1, at: each.at, isolated: each.isolated }] : [],
  );
  const end = { event: run.events.length, at: timeOf(run, run.events.length) };
  return changes.flatMap((from, i) =>
    from.isolated.map((name) => ({ node: run.names.indexOf(name), from, to: changes[i + 1] ?? end })),
  );
}
