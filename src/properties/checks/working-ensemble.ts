/**
 * I-WORK: once the ensemble has settled (../causes/settling.ts), it works. No server leaves its role, and a session
 * that's opened from then on connects, stays connected, and gets every reply in time. Its recipes wait only for other
 * clients. Earlier faults excuse nothing, and leave nothing behind (../causes/leftovers.ts). Once the clients are idle,
 * the servers hold no unfinished work (../causes/backlog.ts).
 *
 * In any session, a recipe's result must follow from the replies to its requests (../reference/recipes.ts).
 *
 * Exercised by a reply in such a session. Hunts end their runs with these sessions (src/search/hunt/acceptance.ts).
 */

import type { EventNote } from '../../actions/note.ts';
import { unreachable } from '../../base/assert.ts';
import { formatCount } from '../../base/english.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { specOfServer } from '../../ensemble/server-program.ts';
import type { World } from '../../kernel/world.ts';
import { DISCONNECT_REASONS } from '../../text/connection-loss.ts';
import { describeLeaveReason } from '../../text/narration/left-role.ts';
import type { LossReason } from '../../zookeeper/client/note.ts';
import { formatOperation } from '../../zookeeper/client/zkcli-print.ts';
import type { ErrorCode } from '../../zookeeper/server/protocol.ts';
import { listOf } from '../../zookeeper/server/tree/name-set.ts';
import type { LeaveReason } from '../../zookeeper/zab/note.ts';
import { findBacklog, type Backlog } from '../causes/backlog.ts';
import {
  isConnectionFailure,
  maxHealthyLatencyUs,
  mayBeThrottled,
  mayExceedConnectionLimit,
} from '../causes/client-failures.ts';
import {
  findFreshSession,
  findSettledLeader,
  freshSessionsMemory,
  hangLimitUs,
  type FreshSession,
  type FreshSessions,
} from '../causes/fresh-sessions.ts';
import { findClientLeftover, findServerLeftover, type Leftover } from '../causes/leftovers.ts';
import { shortestTickUs } from '../causes/mixed-settings.ts';
import { findWrongStatistic } from '../causes/statistics.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOf, NoteOrigin, WorldReader } from '../fact.ts';
import { committedTree, sidOfNode, type ClientGhost, type GhostState } from '../ghost/ghost.ts';
import { clientNameOfNode, recipeResultPath } from '../ghost/recipe-ghost.ts';
import { defineInvariant } from '../property.ts';
import { isBlocked, isErrorAllowed, isSuccessAllowed, type RecipeCall } from '../reference/recipes.ts';
import { possibleTimeoutsMs } from '../reference/sessions.ts';

interface Failure<Kind, Operands> {
  readonly property: 'I-WORK';
  readonly kind: Kind;
  readonly operands: Operands;
}

type Finding =
  | Failure<'lost-role', { readonly sid: number; readonly role: string; readonly why: LeaveReason }>
  | Failure<'disconnected' | 'turned-away', { readonly client: string; readonly sid: number; readonly why: LossReason }>
  | Failure<'spinning', { readonly events: number }>
  | Failure<'leftover', { readonly name: string; readonly what: Leftover | Backlog }>
  | Failure<'statistics', { readonly name: string; readonly what: string }>
  | Failure<'expired' | 'unanswered' | 'needless-ping', { readonly client: string }>
  | Failure<
      'refused' | 'recipe-failed',
      { readonly client: string; readonly command: string; readonly error: ErrorCode }
    >
  | Failure<'recipe-hangs' | 'recipe-succeeded', { readonly client: string; readonly command: string }>;

export const workingEnsembleInvariant = defineInvariant({
  id: 'I-WORK',
  isOptional: true,
  isHunted: true,
  statement: 'once the ensemble has recovered, no request or recipe of a new session fails or hangs',
  exercisedBy: 'a session that was opened after the ensemble had recovered gets a reply',
  memory: freshSessionsMemory,
  types: [
    'left-role',
    'replied',
    'client-state',
    'client-attempt-failed',
    'client-expired',
    'client-returned',
    'client-sequence-done',
  ],
  onNote: checkNote,
  onEvent: checkPeriodically,
  sentence,
});

function failure<Kind extends Finding['kind'], Operands>(kind: Kind, operands: Operands): Failure<Kind, Operands> {
  return { property: 'I-WORK', kind, operands };
}

/** Errors that say nothing about the tree. The reference model checks the others. */
const SESSION_ERRORS: readonly ErrorCode[] = ['SESSIONEXPIRED', 'SESSIONMOVED', 'NOTREADONLY', 'THROTTLEDOP'];

/**
 * Events within one tick, with no fault and no progress, that count as spinning. Heartbeats among 99 servers take a few
 * thousand.
 */
const SPIN_EVENTS = 30_000;
const SPIN_EVENTS_PER_TXN = 100;

function checkNote(
  { ghost, counts }: CheckState,
  note: EventNote,
  { node, at }: NoteOrigin,
  fresh: FreshSessions,
): Finding | null {
  if (note.type === 'left-role') {
    const isSettled = findSettledLeader(fresh, ghost, at) !== null;
    return isSettled ? failure('lost-role', { sid: sidOfNode(ghost, node), role: note.role, why: note.why }) : null;
  }

  if (note.type === 'replied') return note.operation.op === 'ping' ? checkPing(ghost, fresh, note.session, at) : null;
  if (note.type === 'client-sequence-done') return checkRecipe(ghost, fresh, note, node);

  const session = findFreshSession(fresh, node);
  const client = ghost.clients[node];
  if (session === undefined || client === undefined || ghost.reader === null) return null;
  if (note.type !== 'client-returned') return checkConnection(ghost, ghost.reader, client, note, at - session.activeAt);
  if (note.zxid === -1) return null;

  counts['I-WORK'] += 1;
  return SESSION_ERRORS.includes(note.error) &&
    !(note.error === 'THROTTLEDOP' && mayBeThrottled(ghost.reader.spec, note.operation))
    ? failure('refused', { client: client.name, command: note.operation.op, error: note.error })
    : null;
}

/** A client pings only after it has sent nothing for a third of its session timeout, or for a second (CLI-02). */
function checkPing(ghost: GhostState, fresh: FreshSessions, id: string, at: number): Finding | null {
  const client = ghost.clients[ghost.sessions.get(id)?.client ?? -1];
  const session = client?.session === id ? findFreshSession(fresh, client.node) : undefined;
  if (client === undefined || session === undefined || ghost.reader === null) return null;

  const quietUs = Math.min(1_000_000, (1000 * Math.min(...(possibleTimeoutsMs(ghost, client.node) ?? [0]))) / 3);
  return at < session.answeredAt + quietUs - hangLimitUs(ghost.reader.spec)
    ? failure('needless-ping', { client: client.name })
    : null;
}

function checkConnection(
  ghost: GhostState,
  { spec, specOf }: WorldReader,
  { name }: ClientGhost,
  note: EventNote,
  idleUs: number,
): Finding | null {
  if (note.type === 'client-expired') return failure('expired', { client: name });
  if (note.type !== 'client-state' && note.type !== 'client-attempt-failed') return null;

  const { why, server } = note;
  if (server === null || !isConnectionFailure(why)) return null;

  const operands = { client: name, sid: sidOfNode(ghost, server), why };
  // The eager ACL check refuses a write ahead of the replies to earlier requests.
  if (note.type === 'client-state') {
    return why === 'xid-out-of-order' && spec.server.enableEagerACLCheck === true
      ? null
      : failure('disconnected', operands);
  }

  const target = ghost.servers[server];
  const isOpen =
    target?.up === true &&
    (spec.zoo.leaderServes || target.state !== 'LEADING') &&
    !mayExceedConnectionLimit(specOf(server), name);

  const hasWaited = why !== 'connect-timeout' || idleUs > maxHealthyLatencyUs(spec);
  return isOpen && hasWaited ? failure('turned-away', operands) : null;
}

function checkRecipe(
  ghost: GhostState,
  fresh: FreshSessions,
  note: NoteOf<'client-sequence-done'>,
  node: number,
): Finding | null {
  const recipe = fresh.recipes.find((each) => each.node === node && each.call === note.call);
  if (recipe === undefined) return null;

  const { error } = note;
  if (error !== 'OK') {
    return isErrorAllowed(recipe, error) ? null : failure('recipe-failed', { ...identify(ghost, recipe), error });
  }

  // An older session may read from a server that hasn't applied the creation of the znode yet.
  const isStillHeld =
    recipe.held !== null && isOfFreshSession(fresh, recipe) && committedTree(ghost).nodes.owners.has(recipe.held);
  return isSuccessAllowed(recipe, recipeResultPath(note), isStillHeld)
    ? null
    : failure('recipe-succeeded', identify(ghost, recipe));
}

function identify(ghost: GhostState, { node, command }: RecipeCall) {
  return { client: clientNameOfNode(ghost, node), command: formatOperation(command) };
}

function isOfFreshSession(fresh: FreshSessions, { node, startedIn }: RecipeCall): boolean {
  return startedIn >= (findFreshSession(fresh, node)?.openedIn ?? Infinity);
}

/** Looks at the open calls at regular times, because a call that hangs leaves no note. */
function checkPeriodically({ ghost }: CheckState, ensemble: Ensemble, fresh: FreshSessions): Finding | null {
  const { now, events } = ensemble.world;
  if (events - fresh.progress >= SPIN_EVENTS && now < fresh.checkAt) return checkSpinning(ghost, ensemble, fresh);
  if (now >= fresh.idleAt) return checkIdleEnsemble(ghost, ensemble, fresh);
  if (now < fresh.checkAt || ghost.reader === null) return null;

  const limitUs = hangLimitUs(ghost.reader.spec);
  fresh.checkAt = now + limitUs;
  const isUnanswered = ({ node, activeAt, submittedAt }: FreshSession): boolean =>
    now > submittedAt + limitUs ||
    (now > activeAt + limitUs && ghost.clients[node]?.server !== -1 && ghost.clients[node]?.calls.size !== 0);
  const silent = fresh.sessions.find(isUnanswered);
  if (silent !== undefined) return failure('unanswered', { client: clientNameOfNode(ghost, silent.node) });

  const stuck = findStuckRecipe(ghost, ghost.reader, fresh, now);
  return stuck === undefined ? checkLeftovers(ghost, ensemble, fresh) : failure('recipe-hangs', identify(ghost, stuck));
}

/** Looks twice, because the leader may just have begun work of its own, such as deleting a container. */
function checkIdleEnsemble(ghost: GhostState, { world, spec }: Ensemble, fresh: FreshSessions): Finding | null {
  fresh.idleAt = Infinity;
  // Real clients leave no notes, so there's no telling whether they're idle.
  const isIdle = !ghost.hasOutside && ghost.clients.every((client) => (client?.calls.size ?? 0) === 0);
  const found =
    isIdle && findSettledLeader(fresh, ghost, world.now) !== null ? findUnfinishedWork(ghost, world, fresh) : null;
  if (found === null || fresh.wasUnfinished) return found;

  fresh.wasUnfinished = true;
  fresh.idleAt = world.now + maxHealthyLatencyUs(spec);
  return null;
}

/**
 * With nothing left to do, no command is between two requests, and the servers have finished and counted all of their
 * work.
 */
function findUnfinishedWork(ghost: GhostState, world: World, fresh: FreshSessions): Finding | null {
  const stuck = fresh.recipes.find(({ isWaiting }) => !isWaiting);
  if (stuck !== undefined) return failure('recipe-hangs', identify(ghost, stuck));
  for (const { index, name } of world.nodes) {
    if (ghost.servers[index]?.zabState !== 'BROADCAST') continue;
    const backlog = findBacklog(world, index, fresh.closedSessions);
    if (backlog !== null) return failure('leftover', { name, what: backlog });

    const what = findWrongStatistic(ghost, world, index);
    if (what !== null) return failure('statistics', { name, what });
  }
  return null;
}

/**
 * Checks for a thread that takes steps forever without achieving anything, so that time never advances and no deadline
 * passes.
 */
function checkSpinning(ghost: GhostState, { world, spec }: Ensemble, fresh: FreshSessions): Finding | null {
  const { committed, startsWithData } = ghost;
  const events = world.events - fresh.progress;
  // Reading or sending a large tree takes many events too.
  if (events < SPIN_EVENTS + SPIN_EVENTS_PER_TXN * committed.length || startsWithData) return null;

  const isSpinning =
    fresh.quietAt <= fresh.progressAt && world.now - fresh.progressAt < shortestTickUs(ghost) && spec.hardware === null;
  fresh.progress = world.events;
  fresh.progressAt = world.now;
  return isSpinning ? failure('spinning', { events }) : null;
}

function checkLeftovers(ghost: GhostState, ensemble: Ensemble, fresh: FreshSessions): Finding | null {
  for (const { index, name } of ensemble.world.nodes) {
    const what = findLeftover(ghost, ensemble, fresh, index);
    if (what !== null) return failure('leftover', { name, what });
  }
  return null;
}

function findLeftover(ghost: GhostState, ensemble: Ensemble, fresh: FreshSessions, node: number): Leftover | null {
  const { world, spec } = ensemble;
  if (ghost.servers[node]?.up === true) {
    const { purgeIntervalMs } = specOfServer(world, node).zoo;
    const purgedBy =
      Math.max(fresh.quietAt, fresh.snapshotAt[node] ?? 0) + 1000 * purgeIntervalMs + maxHealthyLatencyUs(spec);
    return findServerLeftover(ensemble, node, purgeIntervalMs > 0 && world.now > purgedBy);
  }

  const client = ghost.clients[node];
  if (client === undefined || client.server === -1 || findFreshSession(fresh, node) === undefined) return null;

  // A client that accepts read-only servers opens a second connection to look for a better one.
  return spec.clients.some(({ name, canBeReadOnly }) => name === client.name && canBeReadOnly)
    ? null
    : findClientLeftover(ensemble, node);
}

/**
 * Returns a recipe that had nothing to wait for at this look and at the last one, although its parent's children stayed
 * the same.
 */
function findStuckRecipe(
  ghost: GhostState,
  reader: WorldReader,
  fresh: FreshSessions,
  now: number,
): RecipeCall | undefined {
  const before = fresh.unblocked;
  const unblocked = new Map<number, number>();
  fresh.unblocked = unblocked;
  const leader = fresh.recipes.length === 0 ? null : findSettledLeader(fresh, ghost, now);
  if (leader === null) return undefined;

  const running = fresh.recipes.filter(
    (recipe) => isOfFreshSession(fresh, recipe) && ghost.clients[recipe.node]?.server !== -1,
  );
  return running.find((recipe) => {
    const parent = reader.nodeAt(leader.node, recipe.command.path);
    if (isBlocked(recipe, parent === null ? [] : listOf(parent.children), running)) return false;

    // Replies to the client's other calls are progress too, since requests are answered in order.
    const isBusy = recipe.queuedAt + hangLimitUs(reader.spec) > now;
    if (!isBusy) unblocked.set(recipe.startedIn, parent?.pzxid ?? -1);
    return !isBusy && before.get(recipe.startedIn) === unblocked.get(recipe.startedIn);
  });
}

const LEFTOVERS: Readonly<Record<Leftover | Backlog, string>> = {
  requests: 'requests in process, although every client has its replies',
  transactions: 'transactions in its queues, although all of them are applied',
  'old-role': 'threads or queues of an earlier role',
  'learner-handlers': 'the LearnerHandler or the synchronization of a connection that has ended',
  'connection-threads': 'threads that belong to no connection',
  'connection-counts': 'a closed connection in its tables',
  sessions: 'an outdated entry in its session tracker',
  'old-snapshots': 'snapshots that a purge should have deleted',
  'orphaned-watches': 'watches of a connection that has ended',
  'old-socket': 'an earlier connection open',
};

function sentence(f: Finding, w: NameLookup): string {
  const since = 'even though the ensemble had settled and had no faults';
  switch (f.kind) {
    case 'lost-role': {
      const what = f.operands.role === 'LEADING' ? 'stepped down' : 'left its leader';
      return `${w.server(f.operands.sid)} ${what} (${describeLeaveReason(f.operands)}), ${since}`;
    }
    case 'disconnected':
      return `${f.operands.client} lost its connection to ${w.server(f.operands.sid)} (${DISCONNECT_REASONS[f.operands.why]}), ${since}`;
    case 'turned-away':
      return `${f.operands.client} couldn't connect to ${w.server(f.operands.sid)} (${DISCONNECT_REASONS[f.operands.why]}), ${since}`;
    case 'spinning':
      return `a thread is spinning: ${formatCount(f.operands.events)} events passed within one tick, with no fault and no progress`;
    case 'leftover':
      return `${f.operands.name} still has ${LEFTOVERS[f.operands.what]}`;
    case 'statistics':
      return `${f.operands.name} reports the wrong ${f.operands.what} in its statistics`;
    case 'needless-ping':
      return `${f.operands.client} sent a ping although it hadn't been idle for long`;
    case 'expired':
      return `${f.operands.client} lost its new session, ${since}`;
    case 'unanswered':
      return `${f.operands.client} is still waiting for a reply, ${since}`;
    case 'refused':
      return `${f.operands.client}'s ${f.operands.command} failed with ${f.operands.error}, ${since}`;
    case 'recipe-failed':
      return `${f.operands.client}'s "${f.operands.command}" failed with ${f.operands.error}, but none of its replies justifies that`;
    case 'recipe-succeeded':
      return `${f.operands.client}'s "${f.operands.command}" reported success before it had done its work`;
    case 'recipe-hangs':
      return `${f.operands.client}'s "${f.operands.command}" hangs, even though it has no other client to wait for`;
    default:
      return unreachable(f);
  }
}
