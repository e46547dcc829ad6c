/**
 * Builds the explanation of a violation from its run. Each kind of step proposes candidates that concern the violation,
 * and the four with the highest weights become steps. Nothing here is specific to one bug, so a new counterexample is
 * explained as well as a known one.
 */

import { escapeControlChars } from '../../base/text.ts';
import { PROPERTIES_BY_ID } from '../../properties/catalog.ts';
import { capitalizeSentence } from '../../text/capitalization.ts';
import { explainApplication } from './application-steps.ts';
import { bugStep, type DecisiveEvent } from './bug-step.ts';
import { STEP_WEIGHTS, type StepCandidate } from './candidate.ts';
import { causeSteps } from './cause-steps.ts';
import { isCleared, listMissedFaults } from './cleared-faults.ts';
import { clientSteps } from './client-steps.ts';
import { tellFaultsAfter, withCrashAfterBug } from './crash-after-bug.ts';
import { dropSteps } from './drop-steps.ts';
import { electionSteps } from './election-steps.ts';
import { gatherEvidence, unique, type ViolationEvidence, type ReplayedRun } from './evidence.ts';
import type { Explanation, ExplanationStep } from './explanation.ts';
import { whileDownClause } from './fault-sentences.ts';
import { describeFaults, faultSteps, type FaultDescription } from './fault-steps.ts';
import { functionSteps } from './function-steps.ts';
import { rejectedEpochSteps } from './liveness-steps.ts';
import { tellRequests, type ToldRequests } from './request-steps.ts';
import { withShortRecovery } from './short-recovery.ts';
import { storageSteps } from './storage-steps.ts';
import { violationStep } from './violation-step.ts';
import { transactionSteps, withReconfig } from './write-steps.ts';

/**
 * Minimum and maximum number of steps before the violation itself. Earlier faults, requests, a reconfiguration, a
 * crash, and a recovery can add more.
 */
const STEP_COUNT = { min: 2, max: 4 } as const;

/** `deciding` is null if the run has no injected bug, or if no single decision causes the violation. */
export function buildExplanation(
  replayed: ReplayedRun,
  deciding: DecisiveEvent | null,
): Omit<Explanation, 'brokenRule' | 'causes' | 'knownBugs' | 'blame' | 'replays'> {
  const evidence = gatherEvidence(replayed);
  const { violation, harm } = evidence;
  const { step: last, marks } = violationStep(evidence);
  const ofCode = explainClientCode(evidence, last);
  const steps =
    ofCode?.steps.map((candidate, i) => ({ ...candidateToStep(candidate, i + 1, evidence), sequel: '' })) ??
    explainServers(evidence, deciding, last);
  const invariant = {
    id: violation.property,
    statement: capitalizeSentence(`${PROPERTIES_BY_ID[violation.property].statement}.`, evidence),
  };

  return {
    headline: harm.headline,
    invariant,
    event: violation.event,
    steps,
    marks: [...marks, ...(ofCode?.marks ?? [])],
  };
}

/** Returns null unless the violation is that of a user's program or function. */
function explainClientCode(
  evidence: ViolationEvidence,
  last: StepCandidate,
): ReturnType<typeof explainApplication> | null {
  const { property } = evidence.violation;
  const calls = ['I-APP', 'I-MUTEX', 'I-RECIPE'].includes(property) ? functionSteps(evidence) : [];
  if (calls.length > 0) return { steps: [...calls, last], marks: [] };
  return property === 'I-APP' ? explainApplication(evidence, last) : null;
}

function explainServers(
  evidence: ViolationEvidence,
  deciding: DecisiveEvent | null,
  last: StepCandidate,
): ExplanationStep[] {
  const buggy = deciding?.event.node ?? -1;
  const concerned = [...evidence.servers, ...evidence.clients, ...(buggy < 0 ? [] : [buggy])];
  const all = describeFaults(evidence);
  const needed = all.filter((fault) => !isCleared(evidence, fault));
  const others = [
    ...transactionSteps(evidence),
    ...clientSteps(evidence),
    ...electionSteps(evidence),
    ...rejectedEpochSteps(evidence),
    ...causeSteps(evidence),
    ...storageSteps(evidence, buggy),
    ...faultSteps(evidence, needed, concerned),
    ...(deciding === null ? dropSteps(evidence, concerned) : []),
  ].filter(({ event }) => event < last.event);

  const weightiest = selectCandidates([...(deciding === null ? [] : [bugStep(evidence, deciding)]), ...others]);
  const selected = [...withShortRecovery(evidence, withReconfig(evidence, weightiest, concerned)), last];
  const faults = [...needed, ...listMissedFaults(all, needed, selected)].sort((a, b) => a.event - b.event);
  const requests = tellRequests(evidence, selected, faults);
  const chosen = withCrashAfterBug(
    evidence,
    withEarlierFaults(evidence, requests, faults, concerned),
    faults,
    concerned,
  );

  const untold = faults.filter(({ event }) => !chosen.some((each) => each.kind === 'fault' && each.event === event));
  return chosen.map((candidate, i) => {
    // A fault can violate an invariant in its own event.
    const end = chosen[i + 1]?.kind === 'violation' ? last.event + 1 : (chosen[i + 1]?.event ?? 0);
    const after = untold.filter(
      ({ event }) => event >= candidate.event && event < end && candidate.kind !== 'violation',
    );
    const calls = requests.between.filter(
      ({ event }) => event > candidate.event && event <= (chosen[i + 1]?.event ?? 0),
    );

    const opening = i === 0 ? requests.setup : [];
    const step = candidateToStep({ ...candidate, sentences: [...opening, ...candidate.sentences] }, i + 1, evidence);
    const { sentences, ...heading } = tellFaultsAfter(evidence, step, after, calls, concerned);
    return { ...step, ...heading, sequel: escapeControlChars(sentences.join(' ')) };
  });
}

/** Picks the candidates with the highest weights, preferring the later one in a tie, and sorts them chronologically. */
function selectCandidates(candidates: readonly StepCandidate[]): StepCandidate[] {
  const ranked = candidates.toSorted((a, b) => b.weight - a.weight || b.event - a.event);
  const distinct: StepCandidate[] = [];
  for (const candidate of ranked) {
    const isWanted =
      distinct.length < (candidate.weight > STEP_WEIGHTS.background + 1 ? STEP_COUNT.max : STEP_COUNT.min);
    if (isWanted && !distinct.some(({ event, kind }) => event === candidate.event && kind === candidate.kind)) {
      distinct.push(candidate);
    }
  }
  return distinct.sort((a, b) => a.event - b.event || Number(a.kind === 'recovery') - Number(b.kind === 'recovery'));
}

/**
 * Adds the faults that precede the first step: as a prefix such as "While s1 is down" if that covers them, or else as
 * their own step.
 */
function withEarlierFaults(
  evidence: ViolationEvidence,
  { steps, between }: ToldRequests,
  faults: readonly FaultDescription[],
  concerned: readonly number[],
): readonly StepCandidate[] {
  const [first, ...later] = steps;
  const earlier = faults.filter(({ event }) => event < (first?.event ?? 0));
  const [opening] = earlier;
  if (first === undefined || opening === undefined) return steps;

  const [request = '', ...more] = first.sentences;
  // A client's request can outlive it, but it wasn't sent while the client was down.
  const hitsSender = earlier.some(({ nodes }) => nodes.some((node) => first.clients?.includes(node) === true));
  const hasSequel = between.some(({ event }) => event <= first.event);
  const circumstances = hitsSender || hasSequel ? null : whileDownClause(evidence, earlier, first.requestEvent ?? 0);
  if (circumstances !== null) return [{ ...first, sentences: [`${circumstances}, ${request}`, ...more] }, ...later];
  return [...faultSteps(evidence, [{ ...opening, role: 'fault' }], concerned), ...steps];
}

function candidateToStep(
  candidate: StepCandidate,
  number: number,
  evidence: ViolationEvidence,
): Omit<ExplanationStep, 'sequel'> {
  const {
    kind,
    event,
    at,
    node,
    servers = [],
    clients = [],
    zxids = [],
    paths = [],
    callouts = [],
    contrast = null,
  } = candidate;

  const title = escapeControlChars(capitalizeSentence(candidate.title, evidence));
  const text = escapeControlChars(candidate.sentences.join(' '));
  const { place = null, actionEvents = [], mistake, studentCode, code, until = event } = candidate;
  const scriptLines = unique(actionEvents.flatMap((each) => evidence.scriptLines.get(each) ?? []));
  const step = {
    number,
    kind,
    event,
    at,
    title,
    text,
    node,
    servers,
    clients,
    zxids,
    paths,
    callouts,
    contrast,
    place,
    scriptLines,
  };

  return {
    ...step,
    ...(mistake !== undefined && { mistake }),
    ...(studentCode !== undefined && { studentCode }),
    ...(code !== undefined && { code }),
    ...(until > event && { until }),
  };
}
