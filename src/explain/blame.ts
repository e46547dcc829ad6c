/** Says who is at fault for a violation: the application, ZooKeeper, or some of its bugs. */

import { joinWithAnd } from '../base/english.ts';
import { findMutation, MUTATIONS } from '../mutations/catalog.ts';
import type { Violation } from '../properties/catalog.ts';
import { invariantLabel } from '../properties/names.ts';
import { runsPrograms } from '../scenario/programs/client-programs.ts';
import type { Run } from '../simulation/run-scenario.ts';
import { describeModelOnly } from '../text/bugs/model-only.ts';
import type { Explanation } from './steps/explanation.ts';

/** `run` must have reached the violation. Returns '' if the answer is obvious or unknown. */
export function describeBlame(run: Run, violation: Violation, causes: Explanation['causes']): string {
  return `${assignBlame(run, violation, causes)} ${describeModelOnly(causes.flat())}`.trim();
}

/** Returns the blamed bugs that are in the catalog. An application may need a bug only for its timing, so it has none. */
export function listKnownBugs({ property }: Violation, [bugs = []]: Explanation['causes']): string[] {
  if (property === 'I-APP') return [];
  return weighBugs(bugs, property).blamed.filter((id) =>
    MUTATIONS.some((bug) => bug.id === id && bug.properties.length > 0),
  );
}

function assignBlame(run: Run, violation: Violation, causes: Explanation['causes']): string {
  if (violation.property === 'I-APP') return blameForApplication(run, violation, causes);
  const side = runsPrograms(run.scenario.document) ? 'ZooKeeper broke its rule, not the application.' : '';
  return `${side} ${blameBugs(causes, run.mutations.length, violation.property)}`.trim();
}

/** For a rule of a scenario without programs. `run` must have reached the violation. */
export function describeRuleBlame(run: Run, violation: Violation, causes: Explanation['causes']): string {
  const earlier = findEarlierViolation(run, violation);
  if (earlier !== undefined) return `ZooKeeper had already violated ${invariantLabel(earlier.property)}.`;
  return `ZooKeeper violated none of its invariants.${describeNeededBugs(causes)}`;
}

function blameForApplication(run: Run, violation: Violation, causes: Explanation['causes']): string {
  if (violation.kind === 'limit') {
    return "Zablab's sandbox couldn't run the program any further, so this run doesn't show whether the application is correct.";
  }
  const earlier = findEarlierViolation(run, violation);
  if (earlier !== undefined) {
    return `ZooKeeper had already violated ${invariantLabel(earlier.property)}, so the application may not be at fault.`;
  }
  return `The application broke its rule, and ZooKeeper violated none of its invariants.${describeNeededBugs(causes)}`;
}

function findEarlierViolation({ monitor }: Run, { event }: Violation): Violation | undefined {
  return monitor.checker.violations.find((each) => each.property !== 'I-APP' && each.event <= event);
}

function describeNeededBugs([bugs = []]: Explanation['causes']): string {
  return bugs.length === 0 ? '' : ` This run also needs ${joinWithAnd(bugs)}, perhaps only for its timing.`;
}

/**
 * Of the bugs that a run needs, blames those that are known to violate the invariant, and any that they can't do
 * without.
 */
export function weighBugs(
  ids: readonly string[],
  property: string,
): { readonly blamed: readonly string[]; readonly aside: string } {
  const known = ids.flatMap((id) => findMutation(id) ?? []).filter(({ properties }) => properties.includes(property));
  const isBlamed = (id: string): boolean =>
    findMutation(id) === null || known.some((bug) => bug.id === id || bug.beside?.includes(id) === true);
  const others = known.length === 0 ? [] : ids.filter((id) => !isBlamed(id));
  const aside = `This seed also needs ${joinWithAnd(others)}, perhaps only for ${others.length === 1 ? 'its' : 'their'} timing.`;
  return { blamed: ids.filter((id) => !others.includes(id)), aside: others.length === 0 ? '' : aside };
}

function blameBugs([bugs = [], ...others]: Explanation['causes'], enabled: number, property: string): string {
  if (bugs.length === 0 || bugs.length === enabled) return '';
  const { blamed, aside } = weighBugs(bugs, property);
  const also = others.map((each) => `So ${each.length === 1 ? 'is' : 'are'} ${joinWithAnd(each)}, independently.`);
  const lead = `Of this run's ${enabled} bugs, ${joinWithAnd(blamed)} ${blamed.length === 1 ? 'is' : 'together are'} responsible.`;
  return [lead, ...also, aside].join(' ').trim();
}
