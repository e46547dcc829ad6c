/** Runs one scenario with a real server for `zablab confirm`, and shows how far it has come. */

import { confirmOnRealServer, type ConfirmationResult, type ConfirmOptions } from '../../real-server/confirm.ts';
import { explainFileError } from '../../real-server/setup-error.ts';
import { makeProgressLine, type Terminal } from '../io/terminal.ts';

const PHASE_LABELS = {
  model: 'running the model',
  real: 'running the real server',
  again: 'running the real server again, without lockstep',
  control: 'running the real server again as a control',
} as const;

/** Returns the scenario's result. `heading` begins the progress line. */
export async function confirmWithProgress(
  options: Omit<ConfirmOptions, 'onPart'>,
  heading: string,
  terminal: Terminal,
): Promise<ConfirmationResult> {
  const progress = makeProgressLine(terminal);
  let say = (): string => PHASE_LABELS.model;
  const ticking = setInterval(() => progress.show(() => heading + say()), 1000).unref();

  const onPart: ConfirmOptions['onPart'] = (part, modelMs) => {
    const begun = performance.now();
    say = () =>
      `${PHASE_LABELS[part]}, ${seconds(performance.now() - begun)} s${modelMs === 0 ? '' : ` (${seconds(modelMs)} s in the model)`}`;
  };

  try {
    return await confirmOnRealServer({ ...options, onPart });
  } catch (error) {
    throw explainFileError(error);
  } finally {
    clearInterval(ticking);
    progress.clear();
  }
}

function seconds(ms: number): string {
  return (ms / 1000).toFixed(0);
}
