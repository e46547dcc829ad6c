/** Warns about a condition that held only because a server hadn't loaded its tree, or didn't count. */

import type { Ensemble } from '../../ensemble/ensemble.ts';
import { parseCondition } from '../../scenario/condition.ts';
import { expectedCondition } from '../../scenario/expected-condition.ts';
import type { SourceLocation } from '../../scenario/input-error.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { conditionHolds, readCondition } from '../conditions/evaluate-condition.ts';
import { hasTree } from '../conditions/readable-servers.ts';
import { scriptStateOf } from '../driver.ts';
import { leftOutServersWarning } from './left-out-servers.ts';
import type { RunWarning } from './warning.ts';

export function misleadingPassWarning(ensemble: Ensemble, written: string, place: SourceLocation): RunWarning | null {
  return unloadedTreeWarning(ensemble, written, place) ?? leftOutServersWarning(ensemble, written, place);
}

function unloadedTreeWarning(ensemble: Ensemble, written: string, place: SourceLocation): RunWarning | null {
  if (ensemble.servers.every((server) => hasTree(ensemble, server))) return null;

  const condition = parseCondition(written);
  const scope = scriptStateOf(ensemble.world);
  if (condition === null || !conditionHolds(ensemble, condition, scope)) return null;
  if (readCondition(ensemble, condition, scope) === 'true') return null;

  // A tree that's still arriving in a snapshot can have what was asked for.
  if ((condition.is === 'node' && condition.exists) || (condition.is === 'session' && condition.known)) return null;

  const text = `"${written}" held on a server that had no tree loaded, which counts as an empty tree. Wait until that server is serving first`;
  return { kind: 'too-early', text, place };
}

/** Returns the warnings for the conditions that are checked at the end of the run. */
export function finalMisleadingPassWarnings({ document, placeOf }: Scenario, ensemble: Ensemble): RunWarning[] {
  const { expect = [], eventually = [] } = document;

  const inExpect = expect.map((entry, i) => {
    const text = 'before' in entry ? null : expectedCondition(entry);
    return text === null ? null : misleadingPassWarning(ensemble, text, placeOf(['expect', i]));
  });
  const inEventually = eventually.map((text, i) => misleadingPassWarning(ensemble, text, placeOf(['eventually', i])));

  return [...inExpect, ...inEventually].filter((warning) => warning !== null);
}
