/** Warns about a condition on `observers` that passed without some of them, because the word means only those that are OBSERVING. */
import { resolveNodes } from '../../actions/server-ref.ts';
import { joinFirstFew } from '../../base/english.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { serverAt } from '../../ensemble/views.ts';
import { affirmed, parseCondition, type Condition, type ServerRefList } from '../../scenario/condition.ts';
import type { SourceLocation } from '../../scenario/input-error.ts';
import { conditionHolds, serversOf } from '../conditions/evaluate-condition.ts';
import { scriptStateOf } from '../driver.ts';
import type { RunWarning } from './warning.ts';

export function leftOutObserversWarning(ensemble: Ensemble, written: string, place: SourceLocation): RunWarning | null {
  const condition = written.includes('observers') ? parseCondition(written) : null;
  if (condition === null) return null;

  const refs = listSubjects(affirmed(condition));
  const observers = refs.find(({ name }) => name === 'observers');
  const scope = scriptStateOf(ensemble.world);
  if (observers === undefined || !conditionHolds(ensemble, condition, scope)) return null;

  const checked = serversOf(ensemble, refs, scope.bindings);
  const everyObserver = ['all', 'voters', ...observers.except].join(' except ');
  const leftOut = resolveNodes(ensemble, everyObserver, scope.bindings).filter((node) => !checked.includes(node));
  if (leftOut.length === 0) return null;

  const names = joinFirstFew(leftOut.map((node) => serverAt(ensemble, node).name));
  const text = `"${written}" left out ${names}, because "observers" means the servers that are OBSERVING right now. To check every observer, write "${everyObserver}"`;
  return { kind: 'left-out', text, place };
}

/** Returns the servers that the condition claims something about. That's none if it only picks or counts the working ones. */
function listSubjects(condition: Condition): ServerRefList {
  if (!('servers' in condition) || ['connected-to', 'did', 'same'].includes(condition.is)) return [];

  const countsWorking = condition.is === 'at-least' && ['serving', 'OBSERVING', 'BROADCAST'].includes(condition.state);
  return countsWorking ? [] : condition.servers;
}
