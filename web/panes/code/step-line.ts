/** The line behind Story's open row, which Code marks while the run is paused. */
import { HELPERS_FILE } from '../../../src/library/sandbox/package-files.ts';
import type { SourceLine } from '../../../src/programs/program.ts';
import { createStore } from '../../browser/create-store.ts';
import { pause } from '../../run/controller.ts';
import { showPane } from '../../run/navigate.ts';
import { isRunPlaying } from '../../store/playback.ts';
import { getState, useStore } from '../../store/store.ts';
import { openStep } from '../story/contents.ts';

/** The step whose link the reader has clicked. */
const linkedStep = createStore({ event: 0 });

export function showStepLine(): void {
  linkedStep.set({ event: openStep(getState())?.event ?? 0 });
  pause();
  showPane('code');
}

/**
 * Only a click leads into the read-only helpers, and playback marks nothing, so that the reader's own code stays in
 * view.
 */
export function useStepLine(): SourceLine | null {
  const step = useStore((state) => (isRunPlaying(state) ? null : openStep(state)));
  const { event } = linkedStep.use();
  if (step?.facts.kind !== 'process') return null;

  const { place } = step.facts;
  return place?.file === HELPERS_FILE && step.event !== event ? null : place;
}
