/**
 * CommitProcessor (COMMIT-01..09): matches commits from the leader with the requests of this server's clients. Requests
 * of one session stay in order. Reads run on workers. A write runs alone on the main thread, while no read is running.
 *
 * The queues belong to the role. The thread that submits a request adds it to a queue, and wakes the main thread
 * through its mailbox. Commits arrive in the mailbox itself. A commit can therefore be handled while its own request is
 * still queued (ZOOKEEPER-1863).
 */

import { assert, unreachable } from '../../../base/assert.ts';
import { at, lengthOf, push, shift } from '../../../base/deque.ts';
import { own } from '../../../base/parts.ts';
import { threadId, type Effect, type Item } from '../../../base/step.ts';
import type { ServerContext } from '../context.ts';
import { COMMIT, COMMIT_INTAKE, COMMIT_WORKER } from '../thread-kinds.ts';
import { chainOf, type Committed, type RequestProcessors, type StartItem, type StopItem } from '../thread-state.ts';
import {
  failCriticalThread,
  processRead,
  processSync,
  processWrite,
  stepFinal,
  type FinalItem,
} from './final-request-processor.ts';
import { needsCommit, type ServerRequest } from './request.ts';

export type CommitInput =
  | StartItem
  | StopItem
  | Committed
  | FinalItem
  /** Notification from processRequest, sent after it has added to queuedRequests. */
  | { readonly type: 'wakeup' }
  | { readonly type: 'iterate' }
  | { readonly type: 'fall-asleep' }
  | { readonly type: 'signalled' }
  | ProcessItem
  | WrittenItem;

/** Commit that has left its queue. It is applied even if the processor has been stopped since (ZOOKEEPER-3598). */
interface ProcessItem extends Item {
  readonly type: 'process';
  readonly committed: Committed;
  readonly request: ServerRequest | null;
}

interface WrittenItem extends Item {
  readonly type: 'written';
  readonly session: string;
}

const WAKEUP = { type: 'wakeup' } as const;
const FALL_ASLEEP = { type: 'continue', item: { type: 'fall-asleep' } } as const;
const ITERATE = { type: 'continue', item: { type: 'iterate' } } as const;

/**
 * CommitProcessor.processRequest, called by the thread of the previous stage: queues the request and wakes the main
 * thread.
 */
export function queueRequest(ctx: ServerContext, incarnation: number, request: ServerRequest): void {
  const chain = chainOf(own(ctx.parts, ctx.refs.processors), incarnation);
  if (chain === null || chain.stopped) return;

  push(chain.queuedRequests, request);
  if (needsCommit(request, matchesSyncs(chain))) push(chain.queuedWriteRequests, request);
  const to = ctx.decide.server.drainsRequestsBeforeCommit ? COMMIT : COMMIT_INTAKE;
  ctx.effects.push({ type: 'enqueue', to: threadId(to, incarnation), item: WAKEUP });
}

export type IntakeInput = StartItem | StopItem | { readonly type: 'wakeup' | 'timeout' };

/** One wake-up in `lateOneIn` is delayed by `lateUs` virtual microseconds, as if the thread had stalled. */
const lateOneIn = 32;
const lateUs = 8000;

/**
 * Relays wake-ups, some of them late, to reproduce ZOOKEEPER-1863. There, the main thread found no queued request and
 * then polled for a commit; a request and its commit could both arrive in between. The main thread's mailbox is
 * ordered, so such a gap needs a separate thread.
 */
export function stepCommitIntake(ctx: ServerContext, input: IntakeInput): void {
  if (input.type === 'stop') ctx.thread.ending = true;
  if (input.type !== 'wakeup' && input.type !== 'timeout') return;
  if (input.type === 'wakeup' && ctx.draw('commit-intake', lateOneIn) === 0) {
    ctx.thread.blockedOn = { on: 'sleep', until: ctx.now + lateUs };
    return;
  }
  ctx.effects.push({ type: 'enqueue', to: threadId(COMMIT, ctx.thread.incarnation), item: WAKEUP });
}

/**
 * Checks the queues once. One event covers the code between two points of the Java method at which another thread can
 * interfere.
 */
export function stepCommitProcessor(ctx: ServerContext, input: CommitInput): void {
  const chain = chainOf(own(ctx.parts, ctx.refs.processors), ctx.thread.incarnation);
  if (chain === null) {
    ctx.thread.ending = true;
    return;
  }

  if (isUnderWay(input)) {
    if (input.type === 'process') process(ctx, chain, input.committed, input.request);
    else stepFinal(ctx, chain, input);
    return;
  }

  if (chain.stopped) {
    chain.ended = true;
    ctx.thread.ending = true;
    return;
  }

  if (input.type === 'wakeup' && chain.unheard > 0) {
    chain.unheard--;
    return;
  }

  lookAtQueues(ctx, chain, input);
  if (!ctx.decide.server.looksBeforeSleeping) prepareToSleep(ctx, chain, input);
}

/**
 * Reproduces ZOOKEEPER-4537: the thread checks its queues without the lock, and then goes to sleep under the lock. A
 * request that arrives in between wakes no thread, and stays queued until another event wakes it. In Java commits can
 * be missed in the same way; here they arrive in the mailbox and cannot be.
 */
function prepareToSleep(ctx: ServerContext, chain: RequestProcessors, input: CommitInput): void {
  const waiting = lengthOf(chain.queuedRequests);
  if (input.type === 'fall-asleep') {
    chain.unheard = waiting;
    return;
  }
  if (ctx.effects.some(isContinue) || lengthOf(chain.committedRequests) > 0 || chain.unheard > 0) return;
  ctx.effects.push(waiting > 0 ? { type: 'continue', item: WAKEUP } : FALL_ASLEEP);
}

function isContinue({ type }: Effect): boolean {
  return type === 'continue';
}

function lookAtQueues(
  ctx: ServerContext,
  chain: RequestProcessors,
  input: Exclude<CommitInput, ProcessItem | FinalItem>,
): void {
  switch (input.type) {
    case 'start':
    case 'stop':
    case 'fall-asleep':
      return;
    case 'wakeup':
      takeRequest(ctx, chain);
      return;
    case 'commit':
    case 'commit-sync':
      push(chain.committedRequests, input);
      return iterate(ctx, chain);
    case 'iterate':
    case 'signalled':
      chain.waitsForEmptyPool = false;
      return iterate(ctx, chain);
    case 'written':
      return releaseReads(ctx, chain, input.session);
    default:
      unreachable(input);
  }
}

/** Whether the input continues work that Java does inside FinalRequestProcessor, which ignores `stopped`. */
function isUnderWay(input: CommitInput): input is ProcessItem | FinalItem {
  return input.type === 'process' || input.type === 'final';
}

/** One pass of the main loop: takes a queued request if requests come first, otherwise a commit. */
function iterate(ctx: ServerContext, chain: RequestProcessors): void {
  if (lengthOf(chain.committedRequests) === 0) return;
  const drains = ctx.decide.server.drainsRequestsBeforeCommit;

  // Take requests first only if no local write is pending. Otherwise the next commit is that write's or another
  // server's (CommitProcessor.run).
  if (drains && chain.pendingRequests.size === 0 && takeRequest(ctx, chain)) {
    ctx.effects.push(ITERATE);
    return;
  }

  if (chain.numRequestsProcessing > 0) {
    chain.waitsForEmptyPool = true;
    ctx.thread.blockedOn = { on: 'condition', condition: emptyPool(chain.incarnation), deadline: null };
    return;
  }

  if (!ctx.decide.server.appliesForeignCommits && isForeign(chain, at(chain.committedRequests, 0))) {
    failOnForeign(ctx, chain);
  } else takeCommitted(ctx, chain);
}

/**
 * Whether the next commit is for a write other than its session's first pending one here. That happens if the client
 * sent it through another server, or through this one before reconnecting.
 */
function isForeign(chain: RequestProcessors, committed: Committed): boolean {
  const head = chain.pendingRequests.get(sessionOf(committed))?.[0];
  return head !== undefined && needsCommit(head, matchesSyncs(chain)) && !matches(head, committed);
}

/**
 * Reproduces ZOOKEEPER-2684: the processor expected each commit to match the session's first pending request. Any other
 * cxid ended the thread.
 */
function failOnForeign(ctx: ServerContext, chain: RequestProcessors): void {
  const committed = at(chain.committedRequests, 0);
  const zxid = committed.type === 'commit' ? committed.zxid : -1;
  ctx.note({ type: 'bad', what: 'commit', zxid, expected: -1, why: 'unexpected-cxid' });
  failCriticalThread(ctx);
}

/** Takes the next queued request (COMMIT-02). Returns false if the queue is empty. */
function takeRequest(ctx: ServerContext, chain: RequestProcessors): boolean {
  if (lengthOf(chain.queuedRequests) === 0) return false;
  const request = shift(chain.queuedRequests);
  const pending = chain.pendingRequests.get(request.session);
  if (pending !== undefined) {
    if (ctx.traced && !needsCommit(request, matchesSyncs(chain))) {
      ctx.note({ type: 'read-waits-for-write', session: request.session });
    }
    pending.push(request);
  } else if (needsCommit(request, matchesSyncs(chain))) {
    chain.pendingRequests.set(request.session, [request]);
  } else {
    sendToWorker(ctx, chain, request);
  }

  return true;
}

/** Takes the next commit together with its local request, if this server has one (COMMIT-06, COMMIT-07). */
function takeCommitted(ctx: ServerContext, chain: RequestProcessors): void {
  const committed = at(chain.committedRequests, 0);
  let request: ServerRequest | null = null;
  if (matches(firstWrite(ctx, chain, committed), committed)) {
    const pending = chain.pendingRequests.get(sessionOf(committed));
    const head = pending?.[0];
    if (pending === undefined || head === undefined || !needsCommit(head, matchesSyncs(chain))) {
      // The commit's request is still in queuedRequests. The commit waits while requests are taken from there.
      const took = takeRequest(ctx, chain);
      assert(took, 'a commit waits for a request that is nowhere');
      ctx.effects.push(ITERATE);
      return;
    }

    request = head;
    pending.shift();
    takeFirstWrite(chain, head);
  }

  shift(chain.committedRequests);
  // A shutdown that waits for this thread cannot observe it between taking and applying a commit. Both therefore happen
  // in one event.
  const item: ProcessItem = { type: 'process', committed, request };
  if (joinsCommitThread(ctx, chain)) process(ctx, chain, committed, request);
  else ctx.effects.push({ type: 'continue', item });
}

function joinsCommitThread(ctx: ServerContext, chain: RequestProcessors): boolean {
  const { leaderShutdownPlan, learnerShutdownPlan } = ctx.decide.zab;
  const plan: readonly (string | readonly string[])[] =
    chain.role === 'leader' ? leaderShutdownPlan : learnerShutdownPlan;
  for (const entry of plan) {
    if (typeof entry === 'string' ? entry === 'join-commit' : entry.includes('join-commit')) return true;
  }
  return false;
}

/**
 * Returns the local write that the next commit may match, or null. It's the oldest queued write, or before 3.5.0 the
 * session's first pending request.
 */
function firstWrite(ctx: ServerContext, chain: RequestProcessors, committed: Committed): ServerRequest | null {
  if (!ctx.decide.server.drainsRequestsBeforeCommit) {
    return chain.pendingRequests.get(sessionOf(committed))?.[0] ?? null;
  }
  return lengthOf(chain.queuedWriteRequests) === 0 ? null : at(chain.queuedWriteRequests, 0);
}

function takeFirstWrite(chain: RequestProcessors, request: ServerRequest): void {
  const { queuedWriteRequests: queue } = chain;
  if (lengthOf(queue) > 0 && at(queue, 0).session === request.session && at(queue, 0).cxid === request.cxid) {
    shift(queue);
  }
}

function matches(request: ServerRequest | null, committed: Committed): boolean {
  if (request === null) return false;
  const { session, cxid } = committed.type === 'commit' ? committed.txn : committed.request;
  return request.session === session && request.cxid === cxid;
}

function sessionOf(committed: Committed): string {
  return committed.type === 'commit' ? committed.txn.session : committed.request.session;
}

function process(
  ctx: ServerContext,
  chain: RequestProcessors,
  committed: Committed,
  request: ServerRequest | null,
): void {
  if (committed.type === 'commit') processWrite(ctx, chain, request, committed.txn);
  else processSync(ctx, chain, committed.request);
  if (request !== null) ctx.effects.push(continueReleasing(request.session));
  else if (lengthOf(chain.committedRequests) > 0) ctx.effects.push(ITERATE);
}

/** Releases the reads behind a session's write up to its next write, one read per event (COMMIT-08). */
function releaseReads(ctx: ServerContext, chain: RequestProcessors, session: string): void {
  const pending = chain.pendingRequests.get(session);
  const head = pending?.[0];
  if (pending !== undefined && head !== undefined && !needsCommit(head, matchesSyncs(chain))) {
    pending.shift();
    sendToWorker(ctx, chain, head);
    ctx.effects.push(continueReleasing(session));
    return;
  }

  if (pending !== undefined && head === undefined) chain.pendingRequests.delete(session);
  if (lengthOf(chain.committedRequests) > 0) ctx.effects.push(ITERATE);
}

function continueReleasing(session: string): Effect {
  const item: WrittenItem = { type: 'written', session };
  return { type: 'continue', item };
}

/** Runs a read on the session's worker; a session always uses the same one (COMMIT-09). */
function sendToWorker(ctx: ServerContext, chain: RequestProcessors, request: ServerRequest): void {
  const { commitWorkers } = ctx.config;
  if (commitWorkers === 0) {
    const rest = processRead(ctx, chain, request);
    if (rest !== null) ctx.effects.push({ type: 'continue', item: rest });
    return;
  }
  chain.numRequestsProcessing++;
  ctx.effects.push({
    type: 'enqueue',
    to: threadId(COMMIT_WORKER, chain.incarnation, workerOf(request.session, commitWorkers)),
    item: request,
  });
}

/** Value of a lower-case hexadecimal digit. Faster than parseInt, which matters because every request needs it. */
function hexDigit(code: number): number {
  return code < 58 ? code - 48 : code - 87;
}

/**
 * Index of the session's worker: the last 16 bits of its id modulo the number of workers. Java takes the whole id
 * (WorkerService.schedule). The result is the same for 2, 4, 8 workers and so on; with another number, a session may
 * have another worker than in Java.
 */
function workerOf(session: string, workers: number): number {
  let end = 0;
  for (let i = session.length - 4; i < session.length; i++) end = end * 16 + hexDigit(session.charCodeAt(i));
  return end % workers;
}

export type WorkerInput = StartItem | StopItem | ServerRequest | FinalItem | { readonly type: 'done' };

/** CommitWorkRequest.doWork: runs reads on a worker thread. */
export function stepCommitWorker(ctx: ServerContext, input: WorkerInput): void {
  const chain = chainOf(own(ctx.parts, ctx.refs.processors), ctx.thread.incarnation);
  if (chain === null) {
    ctx.thread.ending = true;
    return;
  }
  switch (input.type) {
    case 'start':
      return;
    case 'stop':
      ctx.thread.ending = true;
      return;
    case 'request': {
      const rest = chain.stopped ? null : processRead(ctx, chain, input);
      if (ctx.effects.length <= 1) workDone(ctx, chain);
      else ctx.effects.push({ type: 'continue', item: { type: 'done' } });
      if (rest !== null) ctx.effects.push({ type: 'continue', item: rest });
      return;
    }
    case 'done':
      return workDone(ctx, chain);
    case 'final':
      return stepFinal(ctx, chain, input);
    default:
      unreachable(input);
  }
}

function workDone(ctx: ServerContext, chain: RequestProcessors): void {
  chain.numRequestsProcessing--;
  if (chain.numRequestsProcessing === 0 && chain.waitsForEmptyPool) {
    ctx.effects.push({ type: 'signal', condition: emptyPool(chain.incarnation) });
  }
}

export function emptyPool(incarnation: number): string {
  return `empty-pool/${incarnation}`;
}

function matchesSyncs(chain: RequestProcessors): boolean {
  return chain.role !== 'leader';
}
