/** Finds neighboring events in a space-time diagram, for keyboard control and for the description below the diagram. */
import type { NodeEventMark } from '../../../src/view/space-time/recorder.ts';
import type { SpaceTimeViewModel } from '../../../src/view/space-time/window.ts';

/** End of an arrow, or a mark. */
export interface NavigationTarget {
  readonly event: number;
  readonly at: number;
  readonly node: number;
  /** Index of the arrow; -1 for a mark. */
  readonly arrow: number;
  readonly mark: NodeEventMark | null;
}

/** Returns all arrow ends and marks of one event. */
export function navigationTargets(viewModel: SpaceTimeViewModel, event: number): NavigationTarget[] {
  return stops(viewModel).filter((stop) => stop.event === event);
}

function stops({ arrows, count, marks }: SpaceTimeViewModel): NavigationTarget[] {
  const found: NavigationTarget[] = marks.map((mark) => ({
    event: mark.event,
    at: mark.at,
    node: mark.node,
    arrow: -1,
    mark,
  }));
  for (let arrow = 0; arrow < count; arrow++) {
    const received = arrows.received[arrow] ?? 0;
    const from = arrows.from[arrow] ?? 0;
    const to = arrows.to[arrow] ?? 0;
    found.push({ event: arrows.sent[arrow] ?? 0, at: arrows.sentAt[arrow] ?? 0, node: from, arrow, mark: null });
    if (received > 0) found.push({ event: received, at: arrows.receivedAt[arrow] ?? 0, node: to, arrow, mark: null });
  }
  return found;
}

/** Next or previous event on the node's line; 0 if the diagram shows none. */
export function adjacentEventOnLine(
  viewModel: SpaceTimeViewModel,
  node: number,
  event: number,
  direction: 1 | -1,
): number {
  return nearest(
    stops(viewModel).filter((stop) => stop.node === node && (stop.event - event) * direction > 0),
    event,
  );
}

/** Event on another line that is nearest to this one; 0 for none. */
export function nearestEventOnLine(viewModel: SpaceTimeViewModel, node: number, event: number): number {
  return nearest(
    stops(viewModel).filter((stop) => stop.node === node),
    event,
  );
}

function nearest(stops: readonly NavigationTarget[], event: number): number {
  let found = 0;
  for (const stop of stops) {
    if (found === 0 || Math.abs(stop.event - event) < Math.abs(found - event)) found = stop.event;
  }
  return found;
}

/** Event at the other end of the message that this event sent or received; 0 for none. */
export function eventAtOtherEnd({ arrows, count }: SpaceTimeViewModel, event: number): number {
  const all = Array.from({ length: count }, (_, i) => i);
  const sent = all.find((i) => arrows.sent[i] === event && arrows.received[i] !== 0);
  if (sent !== undefined) return arrows.received[sent] ?? 0;

  const read = all.find((i) => arrows.received[i] === event);
  return read === undefined ? 0 : (arrows.sent[read] ?? 0);
}
