/** The address of a lesson's step. The home page needs this, but not the rest of the course. */
import { toStoredStep } from './released-steps.ts';

export function lessonAddress(id: string, step = 1): string {
  return step === 1 ? `#s=${id}` : `#s=${id}&lesson=${toStoredStep(id, step)}`;
}
