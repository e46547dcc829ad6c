/** Text of presentation mode. */
import { invariantLabel } from '../../src/properties/names.ts';
export const PRESENTATION_TEXT = {
  controls: 'Presentation controls',
  back: 'Back',
  next: 'Next',
  leave: 'Exit',
  answers: 'What happened',
  notSeen: (point: string): string => `${point}: this didn't happen in this run.`,
  violated: (invariant: string): string => `${invariantLabel(invariant)} is violated`,
} as const;
