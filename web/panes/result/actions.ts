/** Carries out the result card's buttons. */
import type { FaultResult } from '../../../src/view/live/fault-results.ts';
import { undoBefore } from '../../run/branches.ts';
import { sendQuery } from '../../run/connection.ts';
import { pause, enqueuePaused, halt, move } from '../../run/controller.ts';
import { huntRequestStore } from '../../run/hunt-request.ts';
import { resume } from '../../run/play.ts';
import { enqueue } from '../../run/queue.ts';
import { getState, update } from '../../store/store.ts';
import { showPage } from '../../run/navigate.ts';
import { notify } from '../../run/notify.ts';
import { openExperiment } from '../../run/open-experiment.ts';
import { RESULT_TEXT } from '../../text/fault-result.ts';
import { downloadBlob, scenarioFileName } from '../editor/download.ts';
import { EMBEDDED } from '../../store/embed.ts';
import { currentPosition, type State } from '../../store/state.ts';

/** Whether the run can become a test, an experiment, or a hunt. */
export function canCarryRunOn({ run }: State): boolean {
  return EMBEDDED === null && run?.recorded === null;
}

/** Returns to the fault, and plays every step from there to the result. */
export function replaySlowly({ faults: [first], event }: FaultResult): Promise<void> {
  return enqueuePaused(async (turn) => {
    if (!(await move(turn, { event: first.event }))) return;
    update((draft) => void Object.assign(draft, { slowUntil: event, speed: null }));
    resume(turn);
  });
}

/** Returns to just before the first fault. A run that was playing plays on from there. */
export function undoFaults({ faults: [first] }: FaultResult): Promise<void> {
  const { branch } = currentPosition(getState());
  return enqueue(async (turn) => {
    // A double click arrives before the card is gone.
    if (currentPosition(getState()).branch !== branch) return;

    const wasPlaying = await halt(turn);
    await undoBefore(turn, first.event);
    if (wasPlaying) resume(turn);
  });
}

/** Downloads the run up to `event` as a test, unless that test would fail. */
export async function saveAsTest(event: number): Promise<void> {
  const test = await sendQuery('savedTest', { event });
  if (test === undefined) return;

  const notice = { id: 'test', of: 'branch', offers: [] } as const;
  if (test.failure !== null) {
    return notify({ ...notice, kind: 'warning', title: RESULT_TEXT.notSaved, text: test.failure });
  }

  const file = scenarioFileName('-test.yaml');
  downloadBlob(new Blob([test.text], { type: 'application/yaml' }), file);
  notify({ ...notice, kind: 'confirmation', ...RESULT_TEXT.saved(file) });
}

export async function varyRun({ event }: FaultResult): Promise<void> {
  pause();
  const text = await sendQuery('variedRun', { event });
  if (text !== undefined) await openExperiment(text);
}

export function huntFromHere(): Promise<void> {
  return enqueuePaused(() => {
    huntRequestStore.set({ isPending: true });
    showPage('hunt');
  });
}
