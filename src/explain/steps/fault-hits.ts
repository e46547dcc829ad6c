/** Finds the calls that faults hit, and tells what their processes did around them. */

import { truncateText } from '../../base/text.ts';
import { isEphemeralCreation } from '../../ensemble/txn-view.ts';
import { shortTimeText } from '../../text/time.ts';
import { faultActionAt, findRuleOnset } from '../../view/record/fault-spans.ts';
import {
  DOUBTFUL_ERRORS,
  findHold,
  programCallStep,
  requestText,
  SLOW_US,
  withPlace,
  withSentences,
} from './call-steps.ts';
import { STEP_WEIGHTS, type StepCandidate } from './candidate.ts';
import { isCleared } from './cleared-faults.ts';
import { clientOfSession, type ViolationEvidence } from './evidence.ts';
import { describeFaults, type FaultDescription } from './fault-steps.ts';
import { latestNote } from './history.ts';
import {
  callsAfter,
  callsUpTo,
  handledIn,
  isAction,
  isOverlapped,
  listProgramCalls,
  pathsOf,
  siteOf,
  writeOf,
  type ProgramCall,
} from './program-calls.ts';

/** A call that failed or was held up after a fault, or a process's last call before a fault on that process. */
export interface FaultHit {
  readonly call: ProgramCall;
  readonly fault: FaultDescription;
}

const FAULTS_MAX = 50;
const HITS_MAX = 2;
/** How many calls before and after a hit may belong to the same piece of work. */
const NEIGHBORS_MAX = 3;

/** Returns the hits in order, without those of faults that the replays have cleared. */
export function listFaultHits(evidence: ViolationEvidence): FaultHit[] {
  const faults = describeFaults(evidence)
    .filter(({ role }) => role !== 'repair')
    .slice(-FAULTS_MAX)
    .map((fault) => withExpiredClient(evidence, fault));

  const disturbed = listProgramCalls(evidence)
    .filter((call) => isDisturbed(call, evidence.violation.at))
    .flatMap((call) => listSuspects(evidence, call, faults).map((fault) => ({ call, fault })));

  const interrupted = faults
    .filter(({ role, nodes }) => role === 'fault' && nodes.every((node) => isClient(evidence, node)))
    .filter(({ event }) => !isMessageRule(evidence, event))
    .flatMap((fault) =>
      fault.nodes.flatMap((node) => callsUpTo(evidence, node, fault.event).slice(-1)).map((call) => ({ call, fault })),
    );

  return [...disturbed, ...interrupted]
    .filter(({ fault }) => !isCleared(evidence, fault))
    .sort((a, b) => a.call.sent.event - b.call.sent.event);
}

/** Returns the fault that held the call up, and unless that explains it, the latest one that could have hit it. */
function listSuspects(
  evidence: ViolationEvidence,
  call: ProgramCall,
  faults: readonly FaultDescription[],
): FaultDescription[] {
  const earlier = faults.filter(({ event }) => event <= (call.end ?? call.sent).event);
  const holder = findHoldingFault(evidence, call, earlier);
  if (holder !== undefined && isExplainedByHold(call)) return [holder];

  const rule = findDroppingRule(evidence, call);
  const isParty = (node: number): boolean =>
    node === call.node || (call.kind === 'peer' && node >= 0 && evidence.names.node(node) === call.peer);
  const isSuspect = ({ nodes, events, role }: FaultDescription): boolean => {
    if (rule !== undefined) return events.includes(rule);
    if (nodes.some(isParty)) return true;

    // A fault on ZooKeeper's packets can delay a program's answer, but it can't keep a call from that program.
    const isUndelivered = call.kind === 'peer' && !call.isReceived;
    return !nodes.some((node) => isClient(evidence, node)) && !(isUndelivered && role === 'timing');
  };

  // A release counts as a timing fault, but it only ends the hold.
  const isRelease = ({ role, event }: FaultDescription): boolean =>
    role === 'timing' && faultActionAt(evidence.history.faultSnapshots, event) === null;
  const others = holder === undefined ? earlier : earlier.filter((fault) => fault !== holder && !isRelease(fault));
  return [holder, others.findLast(isSuspect)].filter((fault) => fault !== undefined);
}

/** Whether the call succeeded, and would have been quick without the time for which it was held. */
function isExplainedByHold(call: ProgramCall): boolean {
  const hold = findHold(call);
  if (hold === undefined || call.error !== null) return false;

  const afterHoldUs = call.end === null ? 0 : call.end.at - hold.endsAt;
  return hold.at - call.sent.at + afterHoldUs < SLOW_US;
}

function isClient({ ensemble }: ViolationEvidence, node: number): boolean {
  return ensemble.clients.some((client) => client.node === node);
}

/** A forced expiry happens on the leader, but it's the client that it hits. */
function withExpiredClient({ history }: ViolationEvidence, fault: FaultDescription): FaultDescription {
  const action = faultActionAt(history.faultSnapshots, fault.event);
  if (action?.type !== 'expire' || 'connection' in action.client || 'app' in action.client) return fault;

  const client = 'node' in action.client ? action.client.node : clientOfSession(history, action.client.session);
  return client === null ? fault : { ...fault, nodes: [client] };
}

/**
 * Returns the event of the rule that dropped the call's request or reply. The calls that fail with it lose the same
 * connection.
 */
function findDroppingRule({ history }: ViolationEvidence, call: ProgramCall): number | undefined {
  if (call.kind === 'peer') return undefined;

  const drop =
    call.request.drop ??
    history.requests.dropped.find(({ reply }) => reply !== undefined && reply.event === call.reply?.event)?.drop;
  return drop && findRuleOnset(history.faultSnapshots, drop.rule);
}

/** Returns the fault that held or delayed the call's request or reply. */
function findHoldingFault(
  { history }: ViolationEvidence,
  call: ProgramCall,
  faults: readonly FaultDescription[],
): FaultDescription | undefined {
  const hold = findHold(call);
  if (hold === undefined) return undefined;

  const { rule } = hold.note;
  const onset = rule === null ? hold.event : findRuleOnset(history.faultSnapshots, rule);
  return faults.find(({ events }) => onset !== undefined && events.includes(onset));
}

/** A rule only waits for its message, so it interrupts nothing when it's set. */
function isMessageRule({ history }: ViolationEvidence, event: number): boolean {
  return history.faultSnapshots.some((each) => each.event === event && each.action?.type === 'message-rule');
}

function isDisturbed({ kind, error, sent, end }: ProgramCall, now: number): boolean {
  return (
    DOUBTFUL_ERRORS.includes(error) ||
    error === 'REFUSED' ||
    (kind === 'request' && (end?.at ?? now) - sent.at >= SLOW_US)
  );
}

/**
 * The first hit of each of the latest faults, with what its process had just done, and did next. Hits on writes come
 * first.
 */
export function hitSteps(evidence: ViolationEvidence, hits: readonly FaultHit[]): StepCandidate[] {
  const firsts = new Map(
    hits.toReversed().map(({ call, fault }) => [`${fault.event} ${call.node} ${call.error === null}`, call]),
  );
  const isLostWrite = (call: ProgramCall): boolean => call.error !== null && call.kind === 'request' && isAction(call);
  const attempts = new Set([...firsts.values()].map((call) => findAppliedAttempt(evidence, call) ?? call));
  const ranked = [...attempts].sort((a, b) => Number(isLostWrite(b)) - Number(isLostWrite(a)));

  return ranked.slice(0, HITS_MAX).flatMap((call, rank) => {
    const weight = (isLostWrite(call) ? STEP_WEIGHTS.direct + 1 : STEP_WEIGHTS.cause - 2) - 10 * rank;
    const step = withNextCall(evidence, call, programCallStep(evidence, call, weight));
    return [
      withSentences(step, ...skippedSentences(evidence, call)),
      ...listNeighbors(evidence, call).map((each) =>
        programCallStep(evidence, each, weight - (isAction(each) ? 2 : 8)),
      ),
    ];
  });
}

/** Of this lost write and the lost attempts right before it, returns the latest that took effect. */
function findAppliedAttempt(evidence: ViolationEvidence, call: ProgramCall): ProgramCall | undefined {
  const calls = [...callsUpTo(evidence, call.node, call.sent.event - 1), call];
  const isLostAttempt = (each: ProgramCall): boolean =>
    DOUBTFUL_ERRORS.includes(each.error) && requestText(each) === requestText(call);
  return calls
    .slice(calls.findLastIndex((each) => !isLostAttempt(each)) + 1)
    .findLast((each) => writeOf(each) !== undefined);
}

/** The earlier calls in the same turn of the process's loop, and the later ones up to its next write. */
function listNeighbors(evidence: ViolationEvidence, call: ProgramCall): ProgramCall[] {
  const earlier = callsUpTo(evidence, call.node, call.sent.event - 1).slice(-NEIGHBORS_MAX);
  const turn = earlier.slice(earlier.findLastIndex((each) => siteOf(each) === siteOf(call)) + 1);
  const before = turn.filter(
    ({ end }, i) => (end !== null && (turn[i + 1] ?? call).sent.at - end.at < SLOW_US) || i === turn.length - 1,
  );

  const later = callsAfter(evidence, call)
    .filter(({ error }) => !DOUBTFUL_ERRORS.includes(error))
    .filter((each) => !isRepeatedSetup(evidence, call, each))
    .slice(0, NEIGHBORS_MAX);

  // What a process makes of a rejected retry shows only in its next action.
  const isRejectedRetry = (each: ProgramCall): boolean =>
    each.error !== null && requestText(each) === requestText(call);
  const reaction = later.findIndex((each) => isAction(each) && !isRejectedRetry(each));
  const action = reaction === -1 ? later.findIndex(isAction) : reaction;
  const isLost = call.error !== null && writeOf(call) === undefined;
  return [...before, ...later.slice(0, action === -1 && isLost ? 1 : action + 1)];
}

/** Whether a process that starts over only finds a permanent znode that it had created before the call that was hit. */
function isRepeatedSetup(evidence: ViolationEvidence, hit: ProgramCall, call: ProgramCall): boolean {
  if (call.error !== 'NODEEXISTS' || callsAfter(evidence, call).length === 0) return false;
  const creation = callsUpTo(evidence, hit.node, hit.sent.event - 1).find(
    (each) => requestText(each) === requestText(call),
  );
  return creation !== undefined && writeOf(creation)?.changes.some(isEphemeralCreation) === false;
}

/** Names the action that followed the same call at another time, if it doesn't follow now. */
function skippedSentences(evidence: ViolationEvidence, call: ProgramCall): string[] {
  const shapeOf = (each: ProgramCall): string =>
    `${siteOf(each)} ${each.kind === 'peer' ? '' : pathsOf(each.operation).join().replaceAll(/\d/g, '')}`;
  const nextActions = (each: ProgramCall): ProgramCall[] =>
    callsAfter(evidence, each).slice(0, NEIGHBORS_MAX).filter(isAction);
  const mayBeRetry = ({ node, sent }: ProgramCall): boolean => node === call.node && sent.event >= call.sent.event;
  const other = listProgramCalls(evidence).find(
    (each) => !mayBeRetry(each) && each.error === null && shapeOf(each) === shapeOf(call),
  );
  const [usual] =
    other === undefined || (writeOf(call) === undefined && call.end === null) || !isAction(call)
      ? []
      : nextActions(other);
  if (other === undefined || usual === undefined || shapeOf(usual) === shapeOf(call)) return [];

  // If that action also came before the first such call, it belongs to the loop's next turn.
  if (callsUpTo(evidence, other.node, other.sent.event).some((each) => shapeOf(each) === shapeOf(usual))) return [];

  const [actual] = nextActions(call);
  if (
    actual !== undefined &&
    (shapeOf(actual) === shapeOf(usual) || [call, usual].map(requestText).includes(requestText(actual)))
  ) {
    return [];
  }

  const action = withPlace(truncateText(requestText(usual), 80), usual.place);
  const caller = evidence.names.node(other.node);
  return [
    `At ${shortTimeText(other.sent.at)}, ${caller}'s call from this line is followed by ${action}, but this one isn't.`,
  ];
}

/** Adds how the process went on after an error, which shows whether it retried. */
export function withNextCall(evidence: ViolationEvidence, call: ProgramCall, step: StepCandidate): StepCandidate {
  if (call.error === null || evidence.violation.event <= (handledIn(call) ?? Infinity)) return step;
  if (isOverlapped(evidence, call)) return step;

  const who = evidence.names.node(call.node);
  const [next] = callsAfter(evidence, call);
  if (next === undefined) return withSentences(step, `${who} makes no further call.`);

  if (siteOf(next) === siteOf(call) && requestText(next) === requestText(call)) {
    const isPrompted =
      latestNote(evidence.history, 'call-received', call.node, next.sent.event)?.event === next.sent.event;
    return isPrompted ? step : withSentences(step, `${who} repeats the call.`);
  }

  return withSentences(
    step,
    `${withPlace(`${who}'s next call is ${truncateText(requestText(next), 80)}`, next.place)}.`,
  );
}
