/**
 * Many mistakes are harmless without the crash that follows, so a heading tells that crash: the mistake's, or one of
 * its own.
 */

import type { StepCandidate } from './candidate.ts';
import type { ViolationEvidence } from './evidence.ts';
import type { ExplanationStep } from './explanation.ts';
import { MUCH_LATER_US, notableFaults, sequelSentences, type TimedClause } from './fault-sentences.ts';
import { crashClause, crashSentences, crashVerb, faultSteps, type FaultDescription } from './fault-steps.ts';

/** Adds a step for the crash that follows a mistake, if it hits the same server or leads to an election. */
export function withCrashAfterBug(
  evidence: ViolationEvidence,
  steps: readonly StepCandidate[],
  faults: readonly FaultDescription[],
  concerned: readonly number[],
): readonly StepCandidate[] {
  const index = steps.findIndex(({ mistake }) => mistake !== undefined);
  const [bug, next] = [steps[index], steps[index + 1]];
  if (bug === undefined || next === undefined) return steps;

  const between = faults.filter(({ event }) => event >= bug.event && event < next.event);
  if (sharesHeading(bug, between[0])) return steps;

  const own = between.find(({ crashes }) => crashes.some(({ node }) => node === bug.node));
  const ofServers = between.findLast(({ crashes }) => crashes.some(({ log }) => log !== undefined));
  const crash = own ?? (next.kind === 'election' ? ofServers : undefined);
  return crash === undefined ? steps : steps.toSpliced(index + 1, 0, ...faultSteps(evidence, [crash], concerned));
}

/**
 * Returns a step's title, and the sentences about the faults `after` it and the `requests` among them. Each fault is in
 * only one of the two.
 */
export function tellFaultsAfter(
  evidence: ViolationEvidence,
  step: Omit<ExplanationStep, 'sequel'>,
  after: readonly FaultDescription[],
  requests: readonly TimedClause[],
  concerned: readonly number[],
): Pick<ExplanationStep, 'title' | 'until'> & { readonly sentences: readonly string[] } {
  const tell = (faults: readonly FaultDescription[]): string[] =>
    sequelSentences(notableFaults(evidence, faults, concerned), requests, step.at);
  const [first, ...later] = after;
  const crash = after.flatMap(({ crashes }) => crashes).find(({ node }) => node === step.node && step.kind === 'bug');
  if (first === undefined || crash === undefined) return { title: step.title, sentences: tell(after) };

  const remains = crashSentences(evidence, crash);
  if (!sharesHeading(step, first)) return { title: step.title, sentences: [...tell(after), ...remains] };

  const others = first.nodes.filter((node) => node !== step.node);
  const alongside =
    others.length === 0
      ? []
      : [{ ...first, nodes: others, clause: `${crashClause(crash, others, evidence.names)} too` }];

  return {
    title: `${step.title}, and then ${crashVerb(crash)}`,
    until: crash.event,
    sentences: [...tell([...alongside, ...later]), ...remains],
  };
}

/** Whether the fault takes the node down right after its mistake. */
function sharesHeading(
  { mistake, node, at }: Pick<StepCandidate, 'mistake' | 'node' | 'at'>,
  fault?: FaultDescription,
): boolean {
  if (mistake === undefined || fault === undefined) return false;
  return fault.at - at < MUCH_LATER_US && fault.crashes.some((crash) => crash.node === node);
}
