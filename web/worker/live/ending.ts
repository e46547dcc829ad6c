/** Finds the end of the shown branch's story, where Next and playback stop. */
import { traceRowAt } from '../../../src/ensemble/trace.ts';
import type { Run } from '../../../src/simulation/run-scenario.ts';
import { advanceSimulation, checkpointsOf } from '../../../src/simulation/simulation.ts';
import type { Ending } from '../../../src/view/live/outlook.ts';
import { logInternalError } from '../internal-error.ts';
import type { Preview } from '../preview.ts';
import { activeBranch, eventCount, EVENTS_PER_REQUEST, forkBranchAt, type Branch, type Session } from '../session.ts';
import { hasEndlessClient, isUntouched } from './played-out.ts';

/** Null if it's too far beyond the script to look for. */
const scriptedEndings = new WeakMap<Run, Ending | null>();

/** `known` is the branch, or a preview of it. */
export function findEnding(session: Session, known: Preview = activeBranch(session)): Ending | 'unknown' | 'never' {
  const branch = activeBranch(session);
  const { run, simulation, chaos } = branch;
  const isOpenEnded =
    run.scenario.lines.length === 0 || run.scenario.document.beats !== undefined || session.recorded !== null;
  if (isOpenEnded || chaos !== null) return 'never';

  const { live } = known.eventLog;
  const isScriptDone = live.scriptEnd < Infinity;
  const isEndless = hasEndlessClient(known.simulation);
  if (isUntouched(simulation)) {
    if (isScriptDone && !isEndless && !scriptedEndings.has(run)) {
      scriptedEndings.set(run, lookBeyondScript({ ...branch, ...known }));
    }
    const scripted = scriptedEndings.get(run) ?? null;
    if (scripted !== null) return scripted;
  }

  if (isEndless) return 'never';

  const latest = live.endings.at(-1);
  return latest !== undefined && latest.event >= simulation.monitor.outcome.lastEntry
    ? { ...latest, steps: live.steps }
    : 'unknown';
}

/** The event of the end, if the branch has reached it and it isn't before event `from`; otherwise Infinity. */
export function findEndFrom(session: Session, from: number): number {
  const ending = findEnding(session);
  return typeof ending === 'object' && from <= ending.event && ending.event <= eventCount(session)
    ? ending.event
    : Infinity;
}

/** A run continues for a while after its script. The story includes that time only if something happens in it. */
function lookBeyondScript(known: Branch): Ending | null {
  const { scriptEnd } = known.eventLog.live;
  const { simulation, eventLog } = forkBranchAt(known, scriptEnd);
  const { live } = eventLog;
  const countHappenings = (): number =>
    live.steps.length + live.requests.requests.length + simulation.monitor.checker.violations.length;
  const before = countHappenings();
  try {
    advanceSimulation(simulation, { events: EVENTS_PER_REQUEST });
  } catch (error) {
    // The page shows the error once the real branch reaches the same event.
    logInternalError(error);
    return null;
  }

  const { steps, endings } = live;
  if (countHappenings() > before) return endings[0] === undefined ? null : { ...endings[0], steps };

  // A demonstration's last line says that it's over, so that needs no further press.
  const event = live.isDemonstration ? (steps.at(-1)?.event ?? scriptEnd) : scriptEnd;
  return { event, time: traceRowAt(checkpointsOf(simulation).trace, event)?.at ?? 0, steps };
}
