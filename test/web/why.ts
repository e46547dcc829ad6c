// Asks Why? as the page does.

import type { ResultCause } from '../../src/view/live/story-entries.ts';
import { continueResultExplanation, type ResultExplanation } from '../../web/worker/live/result-replays.ts';
import type { Session } from '../../web/worker/session.ts';

export function askWhy(session: Session, event: number): ResultExplanation {
  for (;;) {
    const answer = continueResultExplanation(session, event);
    if (answer !== null) return answer;
  }
}

export function resultCauses(session: Session, event: number): readonly ResultCause[] {
  return askWhy(session, event).causes;
}
