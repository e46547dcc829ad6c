// Opens a scenario of the page at a given event, as the page's worker does.

import { readFileSync } from 'node:fs';
import { withSimpleTiming } from '../../src/scenario/timing.ts';
import type { Frame, FrameRequest } from '../../src/view/frame.ts';
import type { Inspection } from '../../src/view/inspector/inspect.ts';
import { treeViewModel, type TreeViewModel, type TreeRequest } from '../../src/view/znodes/view-model.ts';
import type { CursorDestination } from '../../web/protocol/protocol.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { inspectSelection } from '../../web/worker/inspect.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch, type Session } from '../../web/worker/session.ts';

export const NOTHING: FrameRequest = { logs: null, list: null, timeline: null };

/** Requests every element that a view model can contain. */
export const ALL: FrameRequest = {
  logs: { width: 3400, limit: 60, cuts: [], pinned: [] },
  list: { mode: 'all', first: 'cursor', count: 20 },
  timeline: { view: null, cells: 100 },
};

/** Returns the inspector's view of the event at the cursor. */
export function eventOf(session: Session): Extract<Inspection, { readonly kind: 'event' }> {
  const found = inspectSelection(session, { selection: { kind: 'event' }, isFromNarration: false });
  if (found?.kind !== 'event') throw new Error('no event has happened yet');
  return found;
}

/** Returns one server's tree, or all servers' for node -1. */
export function treeOf(session: Session, node: number, request: Partial<TreeRequest> = {}): TreeViewModel {
  const whole = {
    node,
    opened: [],
    closed: [],
    room: 20,
    isWide: false,
    selected: null,
    matches: [],
    pinned: [],
    ...request,
  };
  return treeViewModel(session.cursor.ensemble, activeBranch(session).eventLog, whole, session.time);
}

export function scenarioText(id: string): string {
  return readFileSync(`scenarios/${id}.yaml`, 'utf8');
}

/** Tests name events by number, which simple timing keeps as it is. */
export function sessionAt(id: string, event: number, seed: string | null = null): Session {
  return openSession({ text: withSimpleTiming(scenarioText(id)), file: `${id}.yaml`, seed, event });
}

/** Steps forward until the view model satisfies the predicate. */
export function stepUntil(
  session: Session,
  isThere: (frame: Frame) => boolean,
  request = NOTHING,
  step: CursorDestination = { step: 1, node: -1 },
): Frame {
  for (let steps = 0; steps < 5000; steps++) {
    const frame = frameAt(session, request);
    if (isThere(frame)) return frame;
    moveTo(session, step);
  }
  throw new Error('it never came to that');
}
