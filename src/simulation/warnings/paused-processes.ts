/** Warns about a condition that holds only because a paused process keeps its state. */

import { sessionRecordOf } from '../../actions/script-memory.ts';
import { establishedLeader } from '../../actions/server-ref.ts';
import { hasExpired } from '../../actions/session-record.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { isRunning } from '../../ensemble/health.ts';
import { clientView } from '../../ensemble/views.ts';
import { parseCondition, type Condition } from '../../scenario/condition.ts';
import type { SourceLocation } from '../../scenario/input-error.ts';
import { conditionHolds } from '../conditions/evaluate-condition.ts';
import { nodesInCondition, scriptStateOf } from '../driver.ts';
import type { RunWarning } from './warning.ts';

export function pausedProcessWarning(ensemble: Ensemble, written: string, place: SourceLocation): RunWarning | null {
  const condition = /leader|connected/.test(written) ? parseCondition(written) : null;
  if (condition === null) return null;

  const problem = describePausedLeader(ensemble, condition) ?? describePausedClient(ensemble, condition);
  if (problem === null || !conditionHolds(ensemble, condition, scriptStateOf(ensemble.world))) return null;

  return { kind: 'too-early', text: `"${written}" held for ${problem}`, place };
}

function describePausedLeader(ensemble: Ensemble, condition: Condition): string | null {
  const leader = condition.is === 'leader-elected' ? establishedLeader(ensemble) : null;
  if (leader === null || isRunning(ensemble.world, leader.node)) return null;

  return 'a leader that was paused. To require one that runs, write "leader serving"';
}

function describePausedClient(ensemble: Ensemble, condition: Condition): string | null {
  const isOnConnection =
    condition.is === 'connected-to' ||
    ((condition.is === 'client' || condition.is === 'at-least') && condition.state === 'connected');
  if (!isOnConnection) return null;

  const { world, clients } = ensemble;
  const nodes = nodesInCondition(ensemble, condition, scriptStateOf(world).bindings);
  const views = clients.filter(({ node }) => nodes.includes(node)).map(({ node }) => clientView(ensemble, node));
  const unaware = views.find(
    ({ paused, state, session }) => paused && state === 'CONNECTED' && hasExpired(sessionRecordOf(world), session),
  );
  if (unaware === undefined) return null;

  return `a paused client whose session had expired. To test the session, write "session of ${unaware.name} not expired"`;
}
