/** Says how far the search for harm and minimizing got, for the command and the Hunt page. */

import { pluralize } from '../../base/english.ts';
import { isCustomMutation } from '../../mutations/custom-mutations.ts';
import { isBrokenRule, type HarmLevel } from './harm-level.ts';
import type { HuntCounterexample } from './hunt-state.ts';

type RefinementOutcome = Pick<
  HuntCounterexample,
  'harmlessRuns' | 'isHarmSearchUnfinished' | 'crashes' | 'minimizingFailure'
>;

interface Violation {
  readonly property: string;
  readonly mutations: readonly string[];
  /** Whether the servers of `--against` have it too. */
  readonly violatedThere?: boolean | undefined;
}

export const OWN_DEPARTURE = "Your change departs from Zab's specification";

/** Whether the user's change only makes the servers differ from Zab, which may be just what it's meant to do. */
export function isOwnDeparture({ property, mutations, violatedThere }: Violation): boolean {
  return property === 'I-SPEC' && (violatedThere === false || mutations.some(isCustomMutation));
}

const HARM_HEADINGS: Readonly<Record<HarmLevel, string>> = {
  loss: 'A write was lost',
  client: 'A guarantee to clients was broken',
  outage: 'A server or the ensemble stopped working properly',
  state: "A server's data or behavior was wrong",
  rule: 'A server broke a rule, but no run has shown harm so far',
};

/** Returns the heading for violations of one level. It needs no replay, unlike a violation's own headline. */
export function harmHeading(level: HarmLevel, violations: readonly { readonly property: string }[]): string {
  return violations.some(({ property }) => property === 'I-APP')
    ? 'The application was affected'
    : HARM_HEADINGS[level];
}

/** Whether the search for harm made all of its runs, and none showed any. */
export function showedNoHarm({ harmlessRuns, isHarmSearchUnfinished }: RefinementOutcome): boolean {
  return harmlessRuns > 0 && isHarmSearchUnfinished !== true;
}

/** Returns the start of a sentence about a broken rule that no run has extended into harm. */
export function describeBrokenRule(outcome: RefinementOutcome & Violation): string {
  const { harmlessRuns, isHarmSearchUnfinished, crashes } = outcome;
  const opening = `${isOwnDeparture(outcome) ? OWN_DEPARTURE : 'A server broke a rule'}, but`;

  if (showedNoHarm(outcome)) return `${opening} ${pluralize(harmlessRuns, 'more run')} showed no harm`;
  if (harmlessRuns > 0) return `${opening} the search for harm stopped early, after ${pluralize(harmlessRuns, 'run')}`;

  if (crashes !== undefined || isHarmSearchUnfinished === true) {
    return `${opening} no run of the search for harm finished`;
  }

  return `${opening} the hunt didn't search for harm to a client`;
}

/** Returns a sentence about a search that has found nothing worse, if it says anything. */
export function describeHarmSearch(outcome: RefinementOutcome & { readonly property: string }): string[] {
  const search = isBrokenRule(outcome.property) ? 'The search for harm' : 'The search for worse harm';
  if (outcome.isHarmSearchUnfinished === true) return [`${search} stopped early.`];
  return showedNoHarm(outcome) ? [`${search} found none in ${pluralize(outcome.harmlessRuns, 'more run')}.`] : [];
}

export function describeRefinementFailures({ crashes, minimizingFailure }: RefinementOutcome): string[] {
  return [
    ...(crashes === undefined
      ? []
      : [`${pluralize(crashes.runs, 'run')} of the search for harm failed, and didn't count: ${crashes.message}`]),
    ...(minimizingFailure === undefined ? [] : [`Minimizing gave up because ${minimizingFailure}`]),
  ];
}
