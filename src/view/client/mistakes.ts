/**
 * Finds common mistakes with ephemeral znodes. A server can't see what a client believes, so a warning needs both the
 * mistake and the absence of every step that a careful client would take. test/real/clients/recipes.test.ts checks that
 * Curator's and kazoo's recipes get none.
 */

import { compareText } from '../../base/text.ts';
import { CLIENT_WARNING_TEXT as WORDS } from '../../text/client-warnings.ts';
import { operationText } from '../../text/narration/operations.ts';
import type { CreateOperation, Operation, Result } from '../../zookeeper/server/protocol.ts';
import { sessionHex } from '../../zookeeper/server/session-id.ts';
import { parentPath } from '../../zookeeper/server/tree/path.ts';
import type { ClientActivityLog } from './activity-log.ts';
import type { Ephemeral, Moment } from './committed-changes.ts';
import {
  connectionDuring,
  hasHadTime,
  isUnanswered,
  REACTION_US,
  type Call,
  type SessionRecord,
} from './session-record.ts';

export interface ClientWarning extends Moment {
  readonly session: string;
  readonly text: string;
  /** The evidence in order, followed by the remedy. */
  readonly reasons: readonly string[];
}

/** One operation of a call. A multi has several. */
interface Step<O = Operation> {
  readonly call: Call;
  readonly operation: O;
  /** Null unless the client learned that the operation succeeded. */
  readonly result: Result | null;
}

/** A session's operations, by the znode that they name and by its parent. Each list is in order. */
interface SessionSteps {
  readonly session: SessionRecord;
  readonly on: (path: string) => readonly Step[];
  readonly below: (parent: string) => readonly Step[];
}

const SEQUENCE = /\d{10}$/;
/** A UUID or a similar random token, which recipes put into a znode's name so that they can find it again. */
const TOKEN = /[\da-f][\da-f-]{7,}/gi;

/** Returns the warnings about these sessions, in order. */
export function findMistakes(ledger: ClientActivityLog, ids: Iterable<string>): ClientWarning[] {
  const sessions = [...ids].flatMap((id) => ledger.sessions.get(id) ?? []);
  return sessions
    .map(indexSteps)
    .flatMap((steps) => [
      ...findOrphans(ledger, steps),
      ...findLostDeletes(ledger, steps),
      ...findStaleZnodes(ledger, steps),
    ])
    .sort((a, b) => a.event - b.event);
}

function indexSteps(session: SessionRecord): SessionSteps {
  const [byPath, byParent] = [new Map<string, Step[]>(), new Map<string, Step[]>()];
  const add = (index: Map<string, Step[]>, key: string, step: Step): unknown =>
    index.get(key)?.push(step) ?? index.set(key, [step]);
  for (const step of session.calls.flatMap(stepsOf)) {
    const { operation } = step;
    if (!('path' in operation) || operation.path === null) continue;
    add(byPath, operation.path, step);
    add(byParent, parentPath(operation.path), step);
  }
  return { session, on: (path) => byPath.get(path) ?? [], below: (parent) => byParent.get(parent) ?? [] };
}

function stepsOf(call: Call): Step[] {
  const { operation, answer } = call;
  const result = answer?.error === 'OK' ? answer.result : null;
  if (!('ops' in operation)) return [{ call, operation, result }];

  const results = result !== null && 'results' in result ? result.results : [];
  return operation.ops.map((each, i) => ({ call, operation: each, result: results[i]?.result ?? null }));
}

function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

function isCreate(step: Step): step is Step<CreateOperation & Operation> {
  return 'acl' in step.operation && 'mode' in step.operation;
}

function sequentialCreates({ below }: SessionSteps, parent: string): Step<CreateOperation & Operation>[] {
  return below(parent)
    .filter(isCreate)
    .filter(({ operation }) => operation.mode === 'EPHEMERAL_SEQUENTIAL');
}

function createdPath({ result }: Step): string | null {
  return result !== null && 'path' in result ? result.path : null;
}

function childrenIn({ result }: Step): readonly string[] {
  return result !== null && 'children' in result ? result.children : [];
}

/** Finds the ephemeral sequential znodes whose create lost its reply and was then repeated. */
function findOrphans({ committed, now }: ClientActivityLog, steps: SessionSteps): ClientWarning[] {
  const { session } = steps;
  const known = new Set(session.calls.flatMap(stepsOf).map(createdPath));
  return (committed.ephemerals.get(session.id) ?? []).flatMap((znode) => {
    if (known.has(znode.path)) return [];
    const { path, xid, created, deleted } = znode;
    const creates = sequentialCreates(steps, parentPath(path));

    // kazoo numbers its requests from 1 on each connection, so a session can use an xid more than once.
    const lost = creates.findLast(
      ({ call, operation, result }) =>
        result === null && call.xid === xid && call.event < created.event && path.startsWith(operation.path),
    );
    if (lost === undefined) return [];

    const lostAt = lost.call.answer ?? connectionDuring(session, lost.call.event)?.to ?? null;
    const retry = creates.find(
      (step) =>
        step.result !== null &&
        step.call.event >= (lostAt?.event ?? Infinity) &&
        isRetry(lost.operation, step.operation),
    );

    const answer = retry?.call.answer ?? null;
    if (retry === undefined || answer === null || answer.event > (deleted?.event ?? Infinity)) return [];
    if (isRecovered(steps, znode, lost, retry)) return [];

    // After a failed attempt, Curator deletes the znode with the old token in the background, while the next attempt is
    // already under way.
    if (lost.operation.path !== retry.operation.path && !hasHadTime(session, answer.at, (deleted ?? now).at)) return [];
    const reasons = [
      WORDS.lostCreate(lost.call.at, operationText(lost.operation), path),
      WORDS.retried(retry.call.at, createdPath(retry) ?? ''),
      deleted === null ? WORDS.orphanRemains(path) : WORDS.orphanDeleted(path, deleted.at, deleted.by),
      WORDS.orphanRemedy,
    ];

    return [{ event: answer.event, at: answer.at, session: session.id, text: WORDS.orphan(path), reasons }];
  });
}

/** Finds the ephemeral znodes that the client failed to delete and then forgot, while another session watches them. */
function findLostDeletes(
  { committed, sessions, now }: ClientActivityLog,
  { session, on }: SessionSteps,
): ClientWarning[] {
  return (committed.ephemerals.get(session.id) ?? []).flatMap(({ path, created, deleted }) => {
    const end = deleted ?? now;
    const isInLifetime = ({ event }: Moment): boolean => event > created.event && event <= end.event;
    const lost = on(path).findLast(({ call, operation }) => operation.op === 'delete' && isInLifetime(call))?.call;
    if (lost === undefined || !isUnanswered(lost)) return [];

    const lostAt = lost.answer ?? connectionDuring(session, lost.event)?.to ?? null;
    if (lostAt === null || !hasHadTime(session, lostAt.at, end.at)) return [];

    const isWatch = ({ operation }: Call): boolean =>
      'watch' in operation && operation.watch && operation.path === path;
    const waiter = [...sessions.values()].find(
      (other) => other !== session && other.calls.some((call) => isWatch(call) && isInLifetime(call)),
    );
    if (waiter === undefined) return [];

    const reasons = [
      WORDS.lostDelete(lost.at, operationText(lost.operation)),
      WORDS.watchedBy(sessionHex(waiter.id)),
      deleted === null ? WORDS.orphanRemains(path) : WORDS.orphanDeleted(path, deleted.at, deleted.by),
      WORDS.leftoverRemedy,
    ];

    return [{ event: lostAt.event, at: lostAt.at, session: session.id, text: WORDS.leftover(path), reasons }];
  });
}

/**
 * Whether the second create repeats the first. A retry may have new data, such as a timestamp, or a new token in its
 * name.
 */
function isRetry(first: CreateOperation, second: CreateOperation): boolean {
  return (
    first.path === second.path ||
    (first.data === second.data && first.path.replace(TOKEN, '*') === second.path.replace(TOKEN, '*'))
  );
}

/** Whether the client may know the znode although it never got its name. */
function isRecovered(
  steps: SessionSteps,
  { path }: Ephemeral,
  lost: Step<CreateOperation>,
  retry: Step<CreateOperation>,
): boolean {
  const isBeforeRetry = ({ call }: Step): boolean => call.event < retry.call.event;
  const isWrite = ({ operation: { op } }: Step): boolean => op === 'delete' || op === 'setData' || op === 'check';
  if (steps.on(path).some((step) => isWrite(step) || isBeforeRetry(step))) return true;
  if (lost.operation.path === retry.operation.path && lost.operation.data === retry.operation.data) return false;

  // The second create may come from another thread, while the first thread finds its znode in a listing. A recipe also
  // lists the children once after each create and each watch event, so only further listings count as a search.
  const parent = parentPath(path);
  const listings = steps.on(parent).filter((step) => childrenIn(step).includes(nameOf(path)));
  const creates = sequentialCreates(steps, parent).filter(
    ({ call, result }) => result !== null && call.event > lost.call.event,
  );
  const events = steps.session.watchEvents.filter(
    (each) => each.event > retry.call.event && isAtOrBelow(each.path, parent),
  );
  const asksServer = steps.session.calls.some(
    ({ operation, event }) => operation.op === 'getEphemerals' && event > lost.call.event,
  );
  return asksServer || listings.some(isBeforeRetry) || listings.length > creates.length + events.length;
}

function isAtOrBelow(path: string, parent: string): boolean {
  return path === parent || parentPath(path) === parent;
}

/**
 * Finds the znodes of the client's earlier sessions that it saw in this session, and didn't replace when they were
 * deleted.
 */
function findStaleZnodes(ledger: ClientActivityLog, steps: SessionSteps): ClientWarning[] {
  const { session } = steps;
  const opened = session.connections[0]?.from.event ?? 0;
  const isEarlier = ({ owner, connections }: SessionRecord): boolean =>
    owner !== '' && owner === session.owner && connections.every(({ to }) => to !== null && to.event <= opened);
  return [...ledger.sessions.values()].filter(isEarlier).flatMap((earlier) =>
    (ledger.committed.ephemerals.get(earlier.id) ?? []).flatMap((znode) => {
      const { path, created, deleted } = znode;
      const connection = deleted?.by === 'session-end' ? connectionDuring(session, deleted.event) : undefined;
      if (deleted === null || connection === undefined) return [];

      const sightings = findSightings(steps, earlier, znode).filter(
        ({ call }) => call.event > created.event && call.event < deleted.event,
      );
      const seen = sightings.at(-1);
      if (
        seen === undefined ||
        isHandled(ledger, steps, { path, deleted, sightings, end: connection.to ?? ledger.now })
      ) {
        return [];
      }

      const reasons = [
        WORDS.createdEarlier(created.at, sessionHex(earlier.id), path),
        WORDS.seen(seen.call.at, sessionHex(session.id), operationText(seen.operation), seen.operation.op),
        WORDS.vanished(deleted.at, (connection.to ?? ledger.now).at - deleted.at),
        WORDS.staleRemedy,
      ];

      return [{ event: deleted.event, at: deleted.at, session: session.id, text: WORDS.stale(path), reasons }];
    }),
  );
}

/** Returns the replies from which a client could conclude that it still owns the znode. */
function findSightings(steps: SessionSteps, earlier: SessionRecord, { path }: Ephemeral): readonly Step[] {
  const own = steps.on(path);
  const refused = own.filter(
    (step) => isCreate(step) && step.operation.mode === 'EPHEMERAL' && step.call.answer?.error === 'NODEEXISTS',
  );
  if (refused.length > 0) return refused;
  if (SEQUENCE.test(path)) return findLeadingListings(steps, path);

  // Anyone may check a znode. The check stands in for a create only in a client that has checked before creating it.
  const checks = own.filter(({ operation, result }) => operation.op === 'exists' && result !== null);
  if (checks.length === 0) return [];

  const before = indexSteps(earlier).on(path);
  return before[before.findIndex(isCreate) - 1]?.operation.op === 'exists' ? checks : [];
}

/**
 * Returns the listings that put the znode first in line. Clients that only observe a queue watch it, or go on to read
 * its members.
 */
function findLeadingListings(steps: SessionSteps, path: string): readonly Step[] {
  const parent = parentPath(path);
  if (sequentialCreates(steps, parent).length > 0) return [];

  const listings = steps.on(parent).filter(({ operation }) => operation.op.startsWith('getChildren'));
  const reads = steps.below(parent).filter(({ operation }) => operation.op === 'getData' && !operation.watch);
  return listings.filter((listing, i) => {
    const { call, operation } = listing;
    const [first] = childrenIn(listing).toSorted((a, b) => compareText(a.slice(-10), b.slice(-10)));
    const next = listings[i + 1]?.call.event ?? Infinity;
    const isRead = reads.some((read) => read.call.event > call.event && read.call.event < next);
    return first === nameOf(path) && !('watch' in operation && operation.watch) && !isRead;
  });
}

interface Disappearance {
  readonly path: string;
  readonly deleted: Moment;
  readonly sightings: readonly Step[];
  /** End of the connection, or of the run. */
  readonly end: Moment;
}

/** Whether the client replaced the znode, or may still have been about to. */
function isHandled(
  { committed }: ClientActivityLog,
  steps: SessionSteps,
  { path, deleted, sightings, end }: Disappearance,
): boolean {
  const [seen, before] = [sightings.at(-1)?.call, sightings.at(-2)?.call];
  const isInTime = ({ event }: Moment): boolean => event > (seen?.event ?? 0) && event <= end.event;
  const isGivenUp = steps
    .on(path)
    .some(({ call, operation }) => operation.op === 'delete' && call.event < deleted.event);
  if (isGivenUp || steps.on(path).some((step) => isCreate(step) && isInTime(step.call))) return true;

  const pollingUs = seen === undefined || before === undefined || SEQUENCE.test(path) ? 0 : seen.at - before.at;
  if (end.at - deleted.at < 2 * pollingUs) return true;
  if (!isWatched(steps, path)) return false;

  const isTaken = committed.changes.some(
    (change) => change.path === path && change.event > deleted.event && isInTime(change),
  );
  const notified = steps.session.watchEvents.find(
    (each) => each.event > deleted.event && [path, parentPath(path)].includes(each.path),
  );
  return isTaken || notified === undefined || end.at - notified.at < REACTION_US;
}

function isWatched({ on, session }: SessionSteps, path: string): boolean {
  const isPersistent = ({ operation }: Call): boolean => operation.op === 'addWatch' && path.startsWith(operation.path);
  const watches = ({ operation }: Step): boolean => 'watch' in operation && operation.watch;
  return on(path).some(watches) || on(parentPath(path)).some(watches) || session.calls.some(isPersistent);
}
