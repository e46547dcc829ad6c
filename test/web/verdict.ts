// A branch's verdict, once the worker has looked ahead.

import { branchFacts } from '../../web/worker/facts/branch-facts.ts';
import { continueForecast } from '../../web/worker/facts/forecast.ts';
import type { Session } from '../../web/worker/session.ts';

export function verdictOf(session: Session) {
  while (continueForecast(session));
  return branchFacts(session).verdict;
}
