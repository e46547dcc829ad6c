// Condenses the real servers' verdicts into the evidence that the product states.

import { joinWithAnd } from '../../src/base/english.ts';
import { MUTATIONS } from '../../src/mutations/catalog.ts';
import { isHarmful } from '../../src/mutations/mutation.ts';
import { RELEASE_PRESETS } from '../../src/mutations/presets.ts';
import { isInReleases, sortReleases } from '../../src/mutations/releases.ts';
import type { BugObservation } from '../../src/text/bugs/evidence.ts';
import { OBSTACLES, OPERATOR_STEPS, scriptPath } from '../real/evidence/trials.ts';
import { readVerdicts, type BugRecord, type Verdict } from '../real/evidence/verdicts.ts';

/** The bugs that `zablab releases` reports. */
export const RELEASE_BUGS = MUTATIONS.filter(isHarmful).filter(({ versions }) =>
  RELEASE_PRESETS.some((each) => each !== 'fixed' && isInReleases(versions, each)),
);

export function bugObservations(): Record<string, BugObservation> {
  const records = readVerdicts();
  const ids = Object.keys({ ...records, ...OBSTACLES, ...OPERATOR_STEPS }).toSorted();
  return Object.fromEntries(ids.map((id) => [id, observationOf(id, records[id] ?? {})]));
}

export function observationOf(id: string, record: BugRecord): BugObservation {
  const { earlier = {}, runs = [] } = record;
  const on = sortReleases([...(earlier.shownOn ?? []), ...releasesWith('shown', runs)]);
  const confirmedAs = runs.find(({ outcome }) => outcome === 'shown')?.real ?? earlier.real;
  const note = listNotes(id, record).join(' ');

  return {
    ...(on.length > 0 && { on }),
    ...(confirmedAs !== undefined && { confirmedAs }),
    ...(earlier.isInSource && { isInSource: true }),
    ...(note !== '' && { note }),
  };
}

function releasesWith(wanted: Verdict['outcome'], runs: readonly Verdict[]): string[] {
  return runs.filter(({ outcome }) => outcome === wanted).map(({ release }) => release);
}

function listNotes(id: string, { earlier = {}, runs = [] }: BugRecord): string[] {
  const { shownOn = [], passedOn = [], note = '' } = earlier;
  const isShownByScript = runs.some(({ outcome, real }) => outcome === 'shown' && real === undefined);
  const unsettled = releasesWith('inconclusive', runs).filter(
    (release) => ![...shownOn, ...passedOn].includes(release),
  );
  const naming = (opening: string, releases: readonly string[]): string =>
    releases.length === 0 ? '' : `${opening} ${joinWithAnd(sortReleases(releases))}.`;

  return [
    isShownByScript && !note.includes(scriptPath(id)) ? `${scriptPath(id)} shows it.` : '',
    note,
    naming('The fix held on', [...passedOn, ...releasesWith('passed', runs)]),
    naming('Its scenario ended differently on', releasesWith('different', runs)),
    naming('A trial was inconclusive on', unsettled),
    id in OBSTACLES ? `It has no trial on real servers, because ${OBSTACLES[id]}.` : '',
    OPERATOR_STEPS[id] ?? '',
  ].filter((sentence) => sentence !== '');
}
