/**
 * Warns about a condition on `followers` or `observers` that passed without some server, because those words mean only
 * the ones in that state.
 */

import { resolveNodes } from '../../actions/server-ref.ts';
import { joinFirstFew } from '../../base/english.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { isRunning } from '../../ensemble/health.ts';
import { serverAt } from '../../ensemble/views.ts';
import { affirmed, parseCondition, type Condition, type ServerRefList } from '../../scenario/condition.ts';
import type { SourceLocation } from '../../scenario/input-error.ts';
import { conditionHolds, serversOf } from '../conditions/evaluate-condition.ts';
import { scriptStateOf } from '../driver.ts';
import type { RunWarning } from './warning.ts';

export function leftOutServersWarning(ensemble: Ensemble, written: string, place: SourceLocation): RunWarning | null {
  const condition = /observers|followers/.test(written) ? parseCondition(written) : null;
  if (condition === null || !conditionHolds(ensemble, condition, scriptStateOf(ensemble.world))) return null;

  const problem = describeLeftOutObservers(ensemble, condition) ?? describeLeftOutFollowers(ensemble, condition);
  return problem === null ? null : { kind: 'left-out', text: `"${written}" left out ${problem}`, place };
}

function describeLeftOutObservers(ensemble: Ensemble, condition: Condition): string | null {
  const { everyone, leftOut } = findLeftOut(ensemble, condition, 'observers', 'all except voters');
  if (leftOut.length === 0) return null;

  const names = joinFirstFew(leftOut.map(({ name }) => name));
  return `${names}, because "observers" means the servers that are OBSERVING right now. To check every observer, write "${everyone}"`;
}

/**
 * Scripts often say `followers` to pass over a server that they have stopped, so only a running one counts, and only if
 * it matters.
 */
function describeLeftOutFollowers(ensemble: Ensemble, condition: Condition): string | null {
  const { world } = ensemble;
  const { everyone, leftOut } = findLeftOut(ensemble, condition, 'followers', 'voters except leader');
  const failing = leftOut.filter(
    ({ name, node }) =>
      isRunning(world, node) && !conditionHolds(ensemble, withServer(condition, name), scriptStateOf(world)),
  );
  if (failing.length === 0) return null;

  const names = joinFirstFew(failing.map(({ name }) => name));
  return `${names}, which would have failed it, because "followers" means the servers that are FOLLOWING right now. To check every other voter, write "${everyone}"`;
}

/** `whole` refers to every server that could have the role. `everyone` adds the condition's own exceptions to it. */
function findLeftOut(ensemble: Ensemble, condition: Condition, role: string, whole: string) {
  const { bindings } = scriptStateOf(ensemble.world);
  const refs = listSubjects(affirmed(condition));
  const ref = refs.find(({ name }) => name === role);
  if (ref === undefined) return { everyone: whole, leftOut: [] };

  const everyone = [whole, ...ref.except].join(' except ');
  const checked = serversOf(ensemble, refs, bindings);
  const leftOut = resolveNodes(ensemble, everyone, bindings).filter((node) => !checked.includes(node));
  return { everyone, leftOut: leftOut.map((node) => serverAt(ensemble, node)) };
}

function withServer(condition: Condition, name: string): Condition {
  if (condition.is === 'not') return { ...condition, what: withServer(condition.what, name) };
  return 'servers' in condition ? { ...condition, servers: [...condition.servers, { name, except: [] }] } : condition;
}

/**
 * Returns the servers that the condition claims something about. That's none if it only picks or counts the working
 * ones.
 */
function listSubjects(condition: Condition): ServerRefList {
  if (!('servers' in condition) || ['connected-to', 'did', 'same'].includes(condition.is)) return [];

  const countsWorking =
    condition.is === 'at-least' && ['serving', 'FOLLOWING', 'OBSERVING', 'BROADCAST'].includes(condition.state);
  return countsWorking ? [] : condition.servers;
}
