/**
 * Records what an application did: its processes' roles, calls, and failures. A run has an application if its clients
 * run programs, or use the `lock` or `elect` recipe.
 */

import { notesOf, type EventNote } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { clientRefAt, isSimulatedClient } from '../../ensemble/memory.ts';
import { isRejection, NO_WORKLOAD } from '../../measurements/requests.ts';
import { reportedValue } from '../../programs/state.ts';
import { runStateOf, type RunState } from '../facts/processes.ts';
import { isExpired } from '../facts/session-ends.ts';
import type { RequestRecord } from '../live/requests.ts';
import { countUpToEvent, entriesUpTo } from '../record/binary-search.ts';
import type { EventLog } from '../record/event-log.ts';
import { listChosenNames } from '../record/lock-lanes.ts';
import type { ApplicationHealth } from './health.ts';
import { recipeRoleAfter, reportedRole, type Role } from './roles.ts';

interface Moment {
  readonly event: number;
  readonly at: number;
}

/** A process's state from this event on. */
export interface ProcessChange extends Moment {
  readonly status: RunState;
  readonly role: Role | null;
}

export interface CallEnd extends Moment {
  readonly node: number;
  /** A client's name, or the path of a znode that a recipe guards. */
  readonly peer: string;
  /** refused: the peer answered with `error`. unanswered: it was down, or time ran out. */
  readonly outcome: 'answered' | 'refused' | 'unanswered';
  readonly error: string;
}

export interface ProgramFailure extends Moment {
  readonly node: number;
  readonly message: string;
  /** The call that the process was handling; null for none. */
  readonly call: { readonly peer: string; readonly message: string } | null;
}

/** A workload's totals after an event. */
export interface WorkloadScore extends Moment {
  readonly succeeded: number;
  readonly failed: number;
  readonly lastFailedAt: number | null;
  /** Of the requests that succeeded. */
  readonly longestUs: number;
}

export interface ApplicationHistory {
  readonly processes: Map<number, ProcessChange[]>;
  /** When some process took each role, by the role's name. */
  readonly gains: Map<string, (Moment & { readonly role: Role })[]>;
  /** By caller and peer. */
  readonly calls: Map<string, CallEnd[]>;
  readonly scores: Map<string, WorkloadScore[]>;
  readonly watchEvents: Map<number, Moment[]>;
  readonly failures: Map<number, ProgramFailure[]>;
  /** When each of the `ChosenNames` was first requested. */
  readonly chosenNames: Map<string, Moment[]>;
  readonly health: ApplicationHealth[];
}

const UNANSWERED_CODES: readonly string[] = ['TIMEOUT', 'REFUSED', 'UNKNOWNPEER'];

export function makeApplicationHistory(): ApplicationHistory {
  return {
    processes: new Map(),
    gains: new Map(),
    calls: new Map(),
    scores: new Map(),
    watchEvents: new Map(),
    failures: new Map(),
    chosenNames: new Map(),
    health: [],
  };
}

export function applicationHistoryUpTo(history: ApplicationHistory, id: number): ApplicationHistory {
  const cut = <Key, T extends Moment>(lists: ReadonlyMap<Key, T[]>): Map<Key, T[]> =>
    new Map(
      [...lists].map(([key, list]) => [key, entriesUpTo(list, id)] as const).filter(([, list]) => list.length > 0),
    );
  return {
    processes: cut(history.processes),
    gains: cut(history.gains),
    calls: cut(history.calls),
    scores: cut(history.scores),
    watchEvents: cut(history.watchEvents),
    failures: cut(history.failures),
    chosenNames: cut(history.chosenNames),
    health: entriesUpTo(history.health, id),
  };
}

export function hasPrograms({ spec }: Ensemble): boolean {
  return spec.clients.some(({ program }) => program !== undefined);
}

export function hasApplication(ensemble: Ensemble, { gains }: ApplicationHistory): boolean {
  const [[first] = []] = gains.values();
  return hasPrograms(ensemble) || (first !== undefined && first.event <= ensemble.world.events);
}

/** The last entry at or before event `id`. */
export function latestAt<T extends Pick<Moment, 'event'>>(list: readonly T[] | undefined, id: number): T | undefined {
  return list?.[countUpToEvent(list, id) - 1];
}

/** Whether the servers have expired the session that this client had last. The client may not know that yet. */
export function isSessionExpired({ world }: Ensemble, node: number): boolean {
  return isExpired(world, peek(world.parts, clientRefAt(world, node)).session);
}

/** Records the latest event, which `ended` these requests. */
export function recordApplication(
  { live, faultSnapshots }: EventLog,
  ensemble: Ensemble,
  ended: readonly RequestRecord[],
): void {
  const { application: history } = live;
  const { world } = ensemble;
  const { id: event, at, node } = world.record;
  if (faultSnapshots.at(-1)?.event === event) recordStatuses(history, ensemble);
  for (const note of notesOf(world.record)) {
    if (node !== -1 && isSimulatedClient(world, node)) {
      recordRole(history, ensemble, note);
      recordActivity(history, ensemble, note);
    }
  }

  for (const { workload, end, at: beganAt } of ended) {
    if (workload === NO_WORKLOAD || !hasPrograms(ensemble)) continue;
    const last = history.scores.get(workload)?.at(-1) ?? { succeeded: 0, failed: 0, lastFailedAt: null, longestUs: 0 };
    const change =
      end?.outcome === 'confirmed'
        ? { succeeded: last.succeeded + 1, longestUs: Math.max(last.longestUs, at - beganAt) }
        : { failed: last.failed + 1, lastFailedAt: at };
    append(history.scores, workload, { ...last, ...change, event, at });
  }
}

function recordStatuses({ processes }: ApplicationHistory, { world, clients }: Ensemble): void {
  const { id: event, at } = world.record;
  for (const { node } of clients) {
    const status = runStateOf(world, node);
    const last = processes.get(node)?.at(-1);
    if (status !== (last?.status ?? 'down')) {
      append(processes, node, { event, at, status, role: status === 'down' ? null : (last?.role ?? null) });
    }
  }
}

function recordRole({ processes, gains, chosenNames }: ApplicationHistory, ensemble: Ensemble, note: EventNote): void {
  const { id: event, at, node } = ensemble.world.record;
  const { status = 'running', role: before = null } = processes.get(node)?.at(-1) ?? {};
  const name = note.type === 'program-reported' ? reportedValue(note.values, 'role') : undefined;
  const role =
    name === undefined
      ? recipeRoleAfter(before, note)
      : reportedRole(ensemble, name, gains.get(name)?.[0]?.role, chosenNames);
  if (role === before) return;

  append(processes, node, { event, at, status, role });
  if (role !== null) append(gains, role.name, { event, at, role });
}

function recordActivity(
  { calls, failures, watchEvents, chosenNames }: ApplicationHistory,
  { world: { record } }: Ensemble,
  note: EventNote,
): void {
  const { id: event, at, node } = record;
  const endCall = (peer: string, outcome: CallEnd['outcome'], error = ''): void =>
    append(calls, `${node} ${peer}`, { event, at, node, peer, outcome, error });
  if (note.type === 'client-event') {
    append(watchEvents, node, { event, at });
  } else if (note.type === 'client-invoked') {
    for (const path of listChosenNames(note.operation)) {
      if (!chosenNames.has(path)) append(chosenNames, path, { event, at });
    }
  } else if (note.type === 'program-failed') {
    append(failures, node, {
      event,
      at,
      node,
      message: note.message,
      call: notesOf(record).find((each) => each.type === 'call-received') ?? null,
    });
  } else if (note.type === 'call-ended') {
    const { peer, outcome } = note;
    if ('reply' in outcome) endCall(peer, 'answered');
    else endCall(peer, UNANSWERED_CODES.includes(outcome.code) ? 'unanswered' : 'refused', outcome.message);
  } else if (note.type === 'client-sequence-done' && 'target' in note.command) {
    if (note.error === 'OK') endCall(note.command.target, 'answered');
    else endCall(note.command.target, isRejection(note.error) ? 'refused' : 'unanswered', note.error);
  }
}

export function append<Key, T>(lists: Map<Key, T[]>, key: Key, item: T): void {
  const list = lists.get(key) ?? [];
  list.push(item);
  lists.set(key, list);
}
