/** Finds where "Skip to the result" ends, once the new leader is established. */
import { lastEventAtOrBefore } from '../../../src/ensemble/trace.ts';
import { checkpointsOf } from '../../../src/simulation/simulation.ts';
import { countUpToEvent } from '../../../src/view/record/binary-search.ts';
import { activeBranch, cursorEvent, EVENTS_PER_REQUEST, extendBranch, type Session } from '../session.ts';
import { lookAhead } from './course.ts';
import { findEndFrom } from './ending.ts';

/** A fault's result is due within this time. */
const RESULT_US = 20_000_000;
/** An election without a fault has no result, but its followers and clients are back within this time. */
const RETURN_US = 1_000_000;

/** Returns the event of the next result. It never passes a fault, a request that Story tells, a violation, or the end. */
export function findNextResult(session: Session): number {
  const here = cursorEvent(session);
  const ahead = lookAhead(session);
  const { eventLog, simulation } = activeBranch(ahead);
  const { steps, faults } = eventLog.live;

  const findStop = (): number => {
    const result = faults.results
      .slice(countUpToEvent(faults.results, here))
      .find(({ impact }) => impact.kind !== 'still-stopped');
    const news = steps
      .slice(countUpToEvent(steps, here))
      .find(
        ({ facts, event, sequence }) =>
          facts.kind === 'fault' || (sequence.topic === 'request' && sequence.first === event),
      );
    const violated = simulation.monitor.checker.violations[0]?.event ?? 0;
    return Math.min(
      result?.event ?? Infinity,
      (news?.event ?? Infinity) - 1,
      violated >= here ? violated : Infinity,
      findEndFrom(ahead, here),
    );
  };

  const hasFault = faults.actions.some(({ event, isRepair }) => event <= here && !isRepair);
  const until = session.time + (hasFault ? RESULT_US : RETURN_US);
  extendBranch(ahead, until, EVENTS_PER_REQUEST, () => findStop() < Infinity);
  return Math.min(findStop(), lastEventAtOrBefore(checkpointsOf(simulation).trace, until));
}
