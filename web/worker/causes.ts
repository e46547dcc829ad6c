/** Explains an event by the steps that led to it. */
import type { TraceEvent } from '../../src/actions/trace-event.ts';
import { checkpointsOf } from '../../src/simulation/simulation.ts';
import { eventsBetween } from '../../src/simulation/timeline.ts';
import type { CausalStep } from '../../src/view/causes/evidence.ts';
import { inspectEvent, type PastEvent } from '../../src/view/inspector/inspect.ts';
import { truncateRowText } from '../../src/view/timeline/event-row.ts';
import { activeBranch, eventCount, type Branch, type Session } from './session.ts';
import { eventAt } from './frame.ts';

/** A cause is usually close to its effect, so one replay restores this many events. */
const EVENTS_PER_REPLAY = 50;

/** Returns a branch's past, whose events are restored by replay. */
export function branchHistory({ simulation, eventLog }: Branch): PastEvent['history'] {
  const past = checkpointsOf(simulation);
  let replayed: readonly TraceEvent[] = [];
  const find = (id: number): TraceEvent | undefined => replayed.find((event) => event.id === id);
  const restore = (id: number): TraceEvent | undefined => {
    if (find(id) === undefined) replayed = eventsBetween(past, Math.max(1, id - EVENTS_PER_REPLAY), id);
    return find(id);
  };

  return { trace: past.trace, evidence: eventLog, eventAt: restore };
}

/** Returns every cause of an event, oldest first. */
export function allCauses(session: Session, event: number): readonly CausalStep[] {
  if (event < 1 || event > eventCount(session)) return [];
  const branch = activeBranch(session);
  const found = inspectEvent({
    ...eventAt(checkpointsOf(branch.simulation), event),
    anomalies: [],
    history: branchHistory(branch),
  });
  return found.kind === 'event' ? found.why.map(truncateRowText) : [];
}

/** Returns the causes, newest first: the last step and the decisive ones, or else the last two steps and the first. */
export function mainCauses(session: Session, event: number): readonly CausalStep[] {
  const steps = allCauses(session, event);
  const hasDecisive = steps.some(({ isDecisive }) => isDecisive);
  const isMain = ({ isDecisive = false }: CausalStep, i: number): boolean =>
    i === steps.length - 1 || (hasDecisive ? isDecisive : i === 0 || i === steps.length - 2);
  return steps.filter(isMain).toReversed();
}
