/** Tracks the sessions that were opened after the ensemble had settled, and the recipes that clients are running. */

import { faultEffectOf } from '../../actions/action-effect.ts';
import { endsAllFaults, type ActionNote, type EventNote } from '../../actions/note.ts';
import type { EnsembleSpec } from '../../ensemble/spec.ts';
import type { NoteOf, NoteOrigin } from '../fact.ts';
import type { ClientGhost, GhostState, ServerGhost } from '../ghost/ghost.ts';
import { isZnodeHoldingRecipe, recipeResultPath } from '../ghost/recipe-ghost.ts';
import type { PropertyMemory } from '../memory.ts';
import { beginRecipeCall, isRecipe, withReply, type RecipeCall } from '../reference/recipes.ts';
import { maxHealthyLatencyUs } from './client-failures.ts';
import { canSettingsCauseTimeouts, mayCloseConnection } from './recent-faults.ts';
import { changesRoles, findServingLeader, ROLE_CHANGE_NOTES, settlingUs } from './settling.ts';

export interface FreshSession {
  readonly node: number;
  /** The event in which the client opened it. */
  readonly openedIn: number;
  /** When the client last started to connect, made a call while idle, or got a reply. */
  activeAt: number;
  /** When a server last answered it, including pings. */
  answeredAt: number;
  /** When the client was given a call that it hasn't started yet; Infinity if there is none. */
  submittedAt: number;
}

export interface FreshSessions {
  /** When the last fault ended or the roles last changed; Infinity while a fault lasts. */
  quietAt: number;
  /** Sessions that were opened while the ensemble was settled, with nothing since then that may break them. */
  sessions: readonly FreshSession[];
  recipes: readonly RecipeCall[];
  /** The znode through which a client holds a lock, leads, or is inside a barrier, by `node path`. */
  readonly held: Map<string, string>;
  /** Clients whose handle is closed or closing. */
  closed: readonly number[];
  /** Sessions whose clients have closed them. */
  closedSessions: readonly string[];
  /**
   * When to look at the ensemble if nothing but heartbeats happens until then, and whether the last such look found
   * unfinished work.
   */
  idleAt: number;
  wasUnfinished: boolean;
  /** When each server last finished a snapshot, by node; Infinity while it's writing one. */
  readonly snapshotAt: number[];
  /**
   * The last event in which a client, a role, or a snapshot made progress, or in which time had visibly passed, and its
   * time.
   */
  progress: number;
  progressAt: number;
  /** When to look for calls that hang. */
  checkAt: number;
  /** The parent's pzxid for each recipe that had nothing to wait for at the last look, by the event in which it began. */
  unblocked: ReadonlyMap<number, number>;
}

const CLOSED_SESSIONS_MAX = 16;

export const freshSessionsMemory: PropertyMemory<FreshSessions> = {
  make: () => ({
    quietAt: 0,
    sessions: [],
    recipes: [],
    held: new Map(),
    closed: [],
    closedSessions: [],
    idleAt: Infinity,
    wasUnfinished: false,
    snapshotAt: [],
    progress: 0,
    progressAt: 0,
    checkAt: Infinity,
    unblocked: new Map(),
  }),
  copy: (fresh) => ({
    ...fresh,
    sessions: fresh.sessions.map((session) => ({ ...session })),
    held: new Map(fresh.held),
    snapshotAt: fresh.snapshotAt.slice(),
  }),
  key: null,
  learning: {
    types: [
      ...ROLE_CHANGE_NOTES,
      'acted',
      'replied',
      'local-session',
      'session-expired',
      'snapshot-begun',
      'snapshot-done',
      'request-too-long',
      'client-state',
      'client-dials',
      'client-attempt-failed',
      'client-invoked',
      'client-returned',
      'client-sequence',
      'client-waits',
      'client-sequence-done',
    ],
    learn,
  },
};

/** Time after which a call counts as hanging, in microseconds. A recipe needs up to five requests in a row. */
export function hangLimitUs(spec: EnsembleSpec): number {
  return 5 * maxHealthyLatencyUs(spec);
}

/** Returns the leader if the ensemble has settled, or else null. */
export function findSettledLeader({ quietAt }: FreshSessions, ghost: GhostState, at: number): ServerGhost | null {
  const spec = ghost.reader?.spec;
  if (spec === undefined || at < quietAt + settlingUs(spec) || canSettingsCauseTimeouts(spec)) return null;
  return findServingLeader(ghost, spec);
}

export function findFreshSession({ sessions }: FreshSessions, node: number): FreshSession | undefined {
  return sessions.length === 0 ? undefined : sessions.find((session) => session.node === node);
}

function learn(fresh: FreshSessions, ghost: GhostState, note: EventNote, where: NoteOrigin): void {
  if (note.type === 'replied') return learnReply(fresh, ghost, note, where.at);
  const client = ghost.clients[where.node];
  fresh.idleAt =
    fresh.checkAt === Infinity || ghost.reader === null
      ? Infinity
      : where.at + 2 * maxHealthyLatencyUs(ghost.reader.spec);

  fresh.wasUnfinished = false;
  fresh.progress = where.event;
  fresh.progressAt = where.at;
  if (note.type === 'acted') learnAction(fresh, ghost, note, where);
  else if (note.type === 'snapshot-begun') fresh.snapshotAt[where.node] = Infinity;
  else if (note.type === 'snapshot-done') fresh.snapshotAt[where.node] = where.at;
  else if (client !== undefined) {
    learnSession(fresh, ghost, client, note, where);
    learnRecipe(fresh, client, note, where);
  } else if (note.type === 'request-too-long') {
    fresh.sessions = fresh.sessions.filter(({ node }) => ghost.clients[node]?.session !== note.session);
  } else if (ghost.reader !== null && changesRoles(note, ghost.reader.spec)) {
    unsettle(fresh, Math.max(fresh.quietAt, where.at));
  }
}

function learnReply(fresh: FreshSessions, { sessions }: GhostState, { session }: NoteOf<'replied'>, at: number): void {
  const answered =
    fresh.sessions.length === 0 ? undefined : findFreshSession(fresh, sessions.get(session)?.client ?? -1);
  if (answered !== undefined) answered.answeredAt = at;
}

function unsettle(fresh: FreshSessions, quietAt: number): void {
  fresh.quietAt = quietAt;
  fresh.checkAt = Infinity;
  if (fresh.sessions.length > 0) fresh.sessions = [];
}

function learnAction(
  fresh: FreshSessions,
  { faults }: GhostState,
  { action, applied }: ActionNote,
  { node, at }: NoteOrigin,
): void {
  const session = applied && action.type === 'invoke' ? findFreshSession(fresh, node) : undefined;
  if (session !== undefined) session.submittedAt = Math.min(session.submittedAt, at);
  // Counterexamples omit actions that had no effect, except for `calm`.
  const effect = applied || endsAllFaults(action) ? faultEffectOf(action) : null;
  if (effect === 'fault' || (effect === 'heal' && fresh.quietAt > at)) unsettle(fresh, Math.max(faults.any, at));
}

function learnSession(
  fresh: FreshSessions,
  ghost: GhostState,
  client: ClientGhost,
  note: EventNote,
  where: NoteOrigin,
): void {
  const { node, at, event } = where;
  const session = findFreshSession(fresh, node);
  if (note.type === 'client-returned' && note.operation.op === 'closeSession' && note.error === 'OK') {
    fresh.closedSessions = [...fresh.closedSessions.slice(1 - CLOSED_SESSIONS_MAX), note.session];
  }

  if (session !== undefined) {
    if (note.type === 'client-invoked' || note.type === 'client-sequence') session.submittedAt = Infinity;
    if (endsFreshSession(note)) fresh.sessions = fresh.sessions.filter((each) => each !== session);
    else if (note.type !== 'client-invoked' || client.calls.size === 1) session.activeAt = at;
  }

  if (note.type !== 'client-state' || note.why !== 'opened' || ghost.reader === null) return;
  if (findSettledLeader(fresh, ghost, at) === null) return;

  fresh.sessions = [
    ...fresh.sessions,
    { node, openedIn: event, activeAt: at, answeredAt: -Infinity, submittedAt: Infinity },
  ];

  fresh.checkAt = Math.min(fresh.checkAt, at + hangLimitUs(ghost.reader.spec));
}

/** Whether the client gives up its connection, or sends a request that makes the server close it (PIPE-07). */
function endsFreshSession(note: EventNote): boolean {
  if (note.type === 'client-state') return note.why !== 'established';
  if (note.type === 'client-invoked') return note.operation.op === 'closeSession' || mayCloseConnection(note.operation);
  if (note.type === 'client-returned') return note.error === 'UNIMPLEMENTED';
  return note.type === 'client-attempt-failed' || note.type === 'node-down';
}

function learnRecipe(fresh: FreshSessions, { node, name }: ClientGhost, note: EventNote, where: NoteOrigin): void {
  const change = (call: number | null, to: (recipe: RecipeCall) => RecipeCall): void => {
    if (fresh.recipes.length > 0) {
      fresh.recipes = fresh.recipes.map((each) =>
        each.node === node && (call === null || each.call === call) ? to(each) : each,
      );
    }
  };
  const close = (): void => {
    fresh.closed = [...fresh.closed, node];
    change(null, (recipe) => ({ ...recipe, isCutShort: true, isWaiting: false }));
  };
  switch (note.type) {
    case 'client-sequence': {
      const held = fresh.held.get(`${node} ${note.command.path}`) ?? null;
      fresh.recipes = [
        ...fresh.recipes,
        beginRecipeCall(note, where, { name, held, isCutShort: fresh.closed.includes(node) }),
      ];
      return;
    }
    case 'client-returned':
      return change(null, (recipe) => {
        const replied = recipe.call === note.call ? { ...withReply(recipe, note), isWaiting: false } : recipe;
        // A command such as deleteall may take any number of requests, but a recipe that keeps retrying makes no
        // progress.
        return recipe.call === note.call && isRecipe(recipe.command) ? replied : { ...replied, queuedAt: where.at };
      });
    case 'client-waits':
      return change(note.call, (recipe) => ({ ...recipe, mayPass: true, isWaiting: true }));
    case 'client-sequence-done':
      return learnOutcome(fresh, node, note);
    case 'client-invoked':
      return note.operation.op === 'closeSession' ? close() : undefined;
    case 'client-state':
      if (note.why === 'opened') fresh.closed = fresh.closed.filter((each) => each !== node);
      return note.state === 'CLOSED' || note.state === 'AUTH_FAILED' ? close() : undefined;
    case 'node-down':
      fresh.recipes = fresh.recipes.filter((each) => each.node !== node);
      for (const key of fresh.held.keys()) if (key.startsWith(`${node} `)) fresh.held.delete(key);
      break;
    default:
  }
}

function learnOutcome(fresh: FreshSessions, node: number, note: NoteOf<'client-sequence-done'>): void {
  const { op, path } = note.command;
  fresh.recipes = fresh.recipes.filter((each) => each.node !== node || each.call !== note.call);
  if (note.error !== 'OK') return;
  if (isZnodeHoldingRecipe(op)) fresh.held.set(`${node} ${path}`, recipeResultPath(note));
  else if (op === 'unlock' || op === 'resign' || op === 'leave') fresh.held.delete(`${node} ${path}`);
}
