/** Decides whether a hunt passes, for its exit code, its first line, and its JUnit report. */

import { isPassedDeparture, isSeedCounted } from '../../search/hunt/hunt-state.ts';
import { showedNoHarm } from '../../search/hunt/refinement-text.ts';
import type { HuntJson } from './json.ts';
import type { HuntFlags } from './options.ts';

/** Whether the runs got far enough to put the invariants to the test. */
export function hasServed({ runs, properties, exercised }: HuntJson): boolean {
  const telling = properties.length > 0 ? properties : ['I-LEAD', 'I-CODE'];
  return runs > 0 && telling.some((id) => exercised[id] !== undefined);
}

/** Says why a hunt without a failure is no pass; null if it rests on judged runs. */
export function describeMissingEvidence(json: HuntJson, { against }: HuntFlags): string | null {
  if (json.found.length + json.aborted.length > 0) return null;
  if (json.runs === 0) return 'Inconclusive: no run finished.';

  if (!hasServed(json)) {
    return json.properties.length > 0
      ? 'Inconclusive: no run exercised the invariants that you chose.'
      : 'Inconclusive: the ensemble never served clients in any run. Check that its servers can start and form a quorum.';
  }

  const isUncompared = against !== undefined && json.against === undefined;
  return isUncompared
    ? 'Inconclusive: no run was compared, because the saved ones had no --against. Add more seeds.'
    : null;
}

/** Whether the change only departs from Zab, although every seed had every other check and the search for harm finished. */
function isHarmlessDeparture(json: HuntJson): boolean {
  const { found, aborted, complete } = json;
  if (found.length === 0 || aborted.length > 0 || !complete || !hasServed(json)) return false;

  return found.every(
    (each) =>
      isPassedDeparture(each) &&
      each.violatedThere === false &&
      isSeedCounted(json, each.seed) &&
      showedNoHarm(each) &&
      each.crashes === undefined,
  );
}

export function hasFailures(json: HuntJson): boolean {
  return json.found.length + json.aborted.length > 0 && !isHarmlessDeparture(json);
}
