/** Adds the requests that no other step mentions. In a minimized run, the violation needs every one of them. */

import { listTreeChanges } from '../../ensemble/txn-view.ts';
import { OPEN_ACL_UNSAFE } from '../../zookeeper/server/protocol.ts';
import { bodyOf } from '../../zookeeper/server/tree/txn-body.ts';
import { stepPosition, STEP_WEIGHTS, type StepCandidate } from './candidate.ts';
import { clientOfSession, unique, type ViolationEvidence } from './evidence.ts';
import type { TimedClause } from './fault-sentences.ts';
import { notesOfType } from './history.ts';
import { delaySentences, findResult, isOvertaken, isPrompt } from './request-progress.ts';
import { describeRepeats, findHiddenEffect, foldRepeats, setupSentences, type Repeats } from './request-sentences.ts';
import { ACTIONS_MAX, selectRequests, type TracedRequest } from './requests.ts';
import { writeStep } from './write-steps.ts';

type Position = ReturnType<typeof stepPosition>;
type Moments = readonly { readonly event: number }[];

export interface ToldRequests {
  readonly steps: readonly StepCandidate[];
  /** The requests without a step. Like faults, they follow the text of the step before them. */
  readonly between: readonly TimedClause[];
  /** Sentences that open the first step. */
  readonly setup: readonly string[];
}

/** Beyond this, the size of the data may be what matters. */
const PLAIN_DATA_BYTES_MAX = 100;

/** `steps` end with the violation, and `faults` are told between them. */
export function tellRequests(
  evidence: ViolationEvidence,
  steps: readonly StepCandidate[],
  faults: Moments,
): ToldRequests {
  const { requests, paths } = selectRequests(evidence);
  const eventOf = (request: TracedRequest): number => positionOf(evidence, request).event;
  const untold = requests.filter((request) => !isTold(steps, request)).sort((a, b) => eventOf(a) - eventOf(b));
  const cleanups = untold.some(({ isOnHarmed }) => isOnHarmed) ? cleanupSteps(evidence, steps, paths) : [];
  const told = [...cleanups, ...steps.map((step) => withHiddenEffect(evidence, step, requests))];
  const moments = [...told, ...faults];

  const setupEnd = untold.findIndex(
    (request) => !isPlain(request) || moments.some(({ event }) => event < eventOf(request)),
  );
  const setup = setupEnd === -1 ? untold : untold.slice(0, setupEnd);

  const added: StepCandidate[] = [];
  const between: TimedClause[] = [];
  for (const group of groupRequests(evidence, untold.slice(setup.length), moments)) {
    const [[first]] = group;
    const opensStory = [...added, ...moments].every(({ event }) => event >= eventOf(first));
    if (opensStory || deservesStep(first)) added.push(requestStep(evidence, group, moments));
    else {
      between.push(
        ...group.map((each) => ({ ...positionOf(evidence, each[0]), clause: requestClause(evidence, each, moments) })),
      );
    }
  }

  const unimplied = setup.filter((request) => !isImplied(request, requests));
  return {
    steps: [...added, ...told].sort((a, b) => a.event - b.event),
    between,
    setup: setupSentences(evidence, unimplied),
  };
}

/** A step that quotes a call's error also says if the call took effect. */
function withHiddenEffect(
  evidence: ViolationEvidence,
  step: StepCandidate,
  requests: readonly TracedRequest[],
): StepCandidate {
  const quoted = requests.find((request) => step.call !== undefined && isTold([step], request));
  const effect = quoted && findHiddenEffect(evidence, quoted);
  if (effect === undefined) return step;
  return {
    ...step,
    sentences: [...step.sentences, `It takes effect anyway, as ${evidence.names.zxid(effect.note.zxid)}.`],
  };
}

/** Requests share a group if nothing else is told between them, unless that would hide one that deserves a heading. */
function groupRequests(
  evidence: ViolationEvidence,
  requests: readonly TracedRequest[],
  moments: Moments,
): [Repeats, ...Repeats[]][] {
  const slots = new Map<number, TracedRequest[]>();
  for (const request of requests) {
    const position = positionOf(evidence, request);
    const slot = moments.filter(({ event }) => event < position.event).length;
    slots.set(slot, [...(slots.get(slot) ?? []), request]);
  }

  // A loop over different requests doesn't fold, so it counts as a long run.
  const folded = [...slots.values()].map((members) => foldRepeats(evidence, members));
  const isLong = folded.flat().filter(([{ isOnHarmed }]) => !isOnHarmed).length > ACTIONS_MAX;
  return folded.flatMap((slot) => {
    const kept = isLong ? slot.filter(([{ isOnHarmed }]) => isOnHarmed) : slot;
    const headings = [
      kept.find(([request]) => request.isOnHarmed),
      kept.find(([request]) => !request.isOnHarmed && deservesStep(request)),
    ];

    const groups: [Repeats, ...Repeats[]][] = [];
    for (const repeats of kept) {
      const last = groups.at(-1);
      if (last === undefined || headings.includes(repeats)) groups.push([repeats]);
      else last.push(repeats);
    }

    return groups;
  });
}

/** A picture can't show what is gone, so a request that removes something gets a heading too. */
function deservesStep({ isOnHarmed, operation: { op } }: TracedRequest): boolean {
  return isOnHarmed || op === 'delete' || op === 'closeSession';
}

/** Whether it's a sync that had nothing to wait for, a read without a watch, or the creation of an ordinary znode. */
function isPlain({ operation, reply, life, isOnHarmed }: TracedRequest): boolean {
  if (isOnHarmed || reply?.note.error !== 'OK') return false;
  if (operation.op === 'sync') return life?.pendingSync === undefined;
  if (operation.op === 'getData') return !operation.watch;
  if (operation.op !== 'create' || operation.mode !== 'PERSISTENT') return false;
  return (
    (operation.data?.length ?? 0) <= PLAIN_DATA_BYTES_MAX &&
    JSON.stringify(operation.acl) === JSON.stringify(OPEN_ACL_UNSAFE)
  );
}

/** That an ordinary znode was created goes without saying once the story uses it. */
function isImplied({ operation: setup }: TracedRequest, requests: readonly TracedRequest[]): boolean {
  if (setup.op !== 'create') return false;
  return requests.some(
    ({ operation }) => operation !== setup && 'path' in operation && `${operation.path}/`.startsWith(`${setup.path}/`),
  );
}

/**
 * Returns the untold cleanups of containers and TTL znodes. Without them, the requests would create a znode that still
 * seems to exist.
 */
function cleanupSteps(
  evidence: ViolationEvidence,
  steps: readonly StepCandidate[],
  paths: readonly string[],
): StepCandidate[] {
  const cleanups = notesOfType(evidence.history, 'broadcast').filter(({ note: { txn, zxid } }) => {
    const body = bodyOf(txn);
    const isCleanup = body.type === 'deleteContainer' && clientOfSession(evidence.history, txn.session) === null;
    return isCleanup && paths.includes(body.path) && !steps.some(({ zxids = [] }) => zxids.includes(zxid));
  });
  return cleanups.map((proposal) => writeStep(evidence, proposal, STEP_WEIGHTS.related));
}

function isTold(steps: readonly StepCandidate[], { sent, reply, proposal }: TracedRequest): boolean {
  if (steps.some(({ call, event }) => call === sent.note.call && (event === sent.event || event === reply?.event))) {
    return true;
  }

  if (sent.note.type === 'client-sequence') {
    return steps.some(({ kind, event }) => kind === 'request' && event === reply?.event);
  }

  // The transaction of a failed request doesn't say what was asked.
  if (proposal === undefined) return false;
  if (proposal.note.txn.body.type !== 'closeSession' && listTreeChanges(proposal.note.txn).length === 0) return false;
  return steps.some(({ kind, zxids = [] }) => kind === 'request' && zxids.includes(proposal.note.zxid));
}

/**
 * A write is told at its commit, as in the other steps, and a read at its reply if that's prompt. Other requests are
 * told when they're made.
 */
function positionOf(evidence: ViolationEvidence, { sent, life }: TracedRequest): Position {
  const result = life && !isOvertaken(evidence, life) ? findResult(evidence, life) : undefined;
  const isAtResult = result !== undefined && (life?.proposal !== undefined || isPrompt(sent, result));
  return { ...stepPosition(isAtResult ? result : sent), node: sent.node };
}

/** Whether something else is told between the request and its reply. */
function isInterrupted(evidence: ViolationEvidence, request: TracedRequest, moments: Moments): boolean {
  const { reply } = request;
  const position = positionOf(evidence, request);
  return reply !== undefined && moments.some(({ event }) => position.event <= event && event < reply.event);
}

function requestClause(evidence: ViolationEvidence, repeats: Repeats, moments: Moments): string {
  const last = repeats.at(-1) ?? repeats[0];
  const timing = {
    isCallEarlier: !isPrompt(last.sent, positionOf(evidence, last)),
    isReplyLater: isInterrupted(evidence, last, moments),
  };
  return describeRepeats(evidence, repeats, timing);
}

function requestStep(
  evidence: ViolationEvidence,
  group: readonly [Repeats, ...Repeats[]],
  moments: Moments,
): StepCandidate {
  const [heading, ...later] = group;
  const requests = group.flat();

  // A heading quotes the reply, so its step waits for a prompt one, unless something else is told in between.
  const quoted = heading.at(-1) ?? heading[0];
  const { reply, life } = quoted;
  const position = positionOf(evidence, quoted);
  const isInOrder = !isInterrupted(evidence, quoted, moments) && (life === undefined || !isOvertaken(evidence, life));
  const waits = reply !== undefined && isPrompt(position, reply) && isInOrder;

  // Only the waits of the violation's own clients are worth the words.
  const explainDelay = ([{ life }, repeat]: Repeats): string[] =>
    repeat === undefined && evidence.clients.includes(life?.invoked.node ?? -1) ? delaySentences(evidence, life) : [];
  const sequel = later.flatMap((each) => [`Then ${requestClause(evidence, each, moments)}.`, ...explainDelay(each)]);

  return {
    ...(waits ? stepPosition(reply) : position),
    kind: 'request',
    weight: STEP_WEIGHTS.related,
    title: requestClause(evidence, heading, moments),
    sentences: [...explainDelay(heading), ...sequel],
    clients: unique(requests.map(({ sent }) => sent.node)),
    paths: unique(requests.flatMap(listPaths)),
    actionEvents: requests.flatMap(({ submitted }) => submitted ?? []),
  };
}

function listPaths({ operation, proposal }: TracedRequest): string[] {
  if (proposal !== undefined) return listTreeChanges(proposal.note.txn).map(({ path }) => path);
  return 'path' in operation && operation.path !== null ? [operation.path] : [];
}
