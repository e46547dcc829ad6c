/** Computes the inspector's details for the selected event, node, message, or session. */
import { checkpointsOf } from '../../src/simulation/simulation.ts';
import { inspectEvent, inspectObject, type Inspection } from '../../src/view/inspector/inspect.ts';
import { countEntriesUpTo } from '../../src/view/record/event-log.ts';
import { networkAnomaliesUpTo } from '../../src/view/causes/causal-chain.ts';
import { makeNameLookup } from '../../src/ensemble/names.ts';
import type { Selection } from '../../src/view/inspector/selection.ts';
import { branchHistory } from './causes.ts';
import { withClientHistory } from './client-history.ts';
import { activeBranch, cursorEvent, type Session } from './session.ts';
import { eventAt } from './frame.ts';
import { findRestingStep } from './live/course.ts';

export interface InspectRequest {
  readonly selection: Exclude<Selection, { readonly kind: 'znode' | 'invariants' }>;
  /**
   * Whether to show the latest narrated event instead of the one at the cursor, so that the inspector stays readable
   * during playback.
   */
  readonly isFromNarration: boolean;
}

export function inspectSelection(session: Session, { selection, isFromNarration }: InspectRequest): Inspection | null {
  if (selection.kind !== 'event') {
    const details = inspectObject(session.cursor.ensemble, selection, activeBranch(session).eventLog);
    if (details === null) return null;
    return { kind: 'details', details: selection.kind === 'client' ? withClientHistory(session, details) : details };
  }

  const { simulation, eventLog } = activeBranch(session);
  const past = checkpointsOf(simulation);
  const here = cursorEvent(session);
  const id = isFromNarration
    ? (eventLog.entries[countEntriesUpTo(eventLog, here) - 1]?.event ?? 0)
    : (findRestingStep(session)?.event ?? here);
  if (id === 0) return null;

  const { ensemble, monitor } = session.cursor;
  const isViolation = monitor.checker.violations.some(({ event }) => event === id);
  return inspectEvent({
    ...eventAt(past, id),
    anomalies: isViolation ? networkAnomaliesUpTo(eventLog, id, makeNameLookup(ensemble)) : [],
    history: branchHistory(activeBranch(session)),
    ...(isFromNarration ? { eventsMax: 1 } : {}),
  });
}
