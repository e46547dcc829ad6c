/** Warns of a wait for a client's expiry that an earlier session satisfied, while its current one is alive. */

import { sessionRecordOf } from '../../actions/script-memory.ts';
import type { NameBindings } from '../../actions/server-ref.ts';
import { findLatestSession, hasExpired } from '../../actions/session-record.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { parseCondition } from '../../scenario/condition.ts';
import type { ScriptLine } from '../../scenario/parse-scenario.ts';
import { clientsInCondition } from '../conditions/client-state.ts';
import type { RunWarning } from './warning.ts';

/** Call this when the line's wait has been met. A condition with a count says which session it means. */
export function earlierExpiryWarning(ensemble: Ensemble, line: ScriptLine, bindings: NameBindings): RunWarning | null {
  const condition = line.verb === 'until' ? parseCondition(line.value) : null;
  if (condition?.is !== 'expired' || condition.clients === null || condition.count !== null) return null;

  const sessions = sessionRecordOf(ensemble.world);
  const names = clientsInCondition(ensemble, condition.clients, bindings);
  const renewed = ensemble.clients.find(({ name, node }) => {
    const latest = names.includes(name) ? findLatestSession(sessions, node) : undefined;
    return latest !== undefined && !hasExpired(sessions, latest.session);
  });
  if (renewed === undefined) return null;

  const advice = `To wait for a second expiry, write "until: ${renewed.name} has expired above 1"`;
  const text = `"${line.text}" was met by an earlier session of ${renewed.name}, and its latest one hasn't expired. ${advice}`;
  return { kind: 'too-early', text, place: line.place };
}
