/**
 * Seats a column of processes. The number of a program's seats depends only on the scenario, so a fault never moves a
 * card.
 */

import { groupByKey } from '../../logs/collapse.ts';
import type { Process, ProcessFacts, ProcessStatus } from './processes.ts';
import { shareSeats } from './seats.ts';

/** A process, or several that have no seats of their own. */
export interface ApplicationCard extends ProcessFacts {
  /** Names the seat. */
  readonly key: string;
  readonly names: readonly string[];
  readonly nodes: readonly number[];
  readonly isNear: boolean;
  /** Whether the current step is about it. */
  readonly isActing: boolean;
  /** How many of its processes aren't connected, if their statuses differ. */
  readonly exceptions: readonly { readonly status: ProcessStatus; readonly count: number }[];
}

const SEATS_MAX = 6;

export function seatColumn(processes: readonly Process[], actor: number | null): ApplicationCard[] {
  const programs = groupByKey(processes, ({ program }) => program);
  // A folded program needs a second seat for the process that matters.
  const seatsNeeded = programs.reduce((sum, { length }) => sum + Math.min(2, length), 0);
  const groups = seatsNeeded > SEATS_MAX ? [processes] : programs;

  const demands = groups.map(({ length }) => length);
  const shares = shareSeats(demands, SEATS_MAX);
  return groups.flatMap((group, i) => {
    const seats = fillSeats(group, shares[i] ?? 0, actor);
    return seats.flatMap((members, seat) => mergeProcesses(members, `${group[0]?.client.name} ${seat}`, actor) ?? []);
  });
}

/** The first processes have the seats, until a more remarkable one needs one. The last seat is for all the others. */
function fillSeats(group: readonly Process[], count: number, actor: number | null): (readonly Process[])[] {
  if (group.length <= count) return group.map((process) => [process]);

  const rankOf = ({ client, facts: { failure, status, role } }: Process): number => {
    const isAway = status !== 'connected' && status !== 'connecting' && status !== 'not-started';
    return [client.node === actor, failure !== null, isAway, role?.isHolder, true].indexOf(true);
  };

  const chosen = group.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, count - 1);
  const regulars = group.slice(0, count - 1);
  const guests = chosen.filter((process) => !regulars.includes(process));

  const seats = regulars.map((process) => (chosen.includes(process) ? [process] : guests.splice(0, 1)));
  return [...seats, group.filter((process) => !chosen.includes(process))];
}

/** The card says only what is true of every member. */
function mergeProcesses(members: readonly Process[], key: string, actor: number | null): ApplicationCard | null {
  const [first, ...others] = members;
  if (first === undefined) return null;

  const shared = <Key extends keyof ProcessFacts>(name: Key): ProcessFacts[Key] | null =>
    others.every(({ facts }) => JSON.stringify(facts[name]) === JSON.stringify(first.facts[name]))
      ? first.facts[name]
      : null;

  const statuses = members.flatMap(({ facts: { status } }) =>
    status === null || status === 'connected' ? [] : status,
  );
  const exceptions = groupByKey(statuses, (status) => status).map((alike) => ({
    status: alike[0],
    count: alike.length,
  }));

  return {
    key,
    names: members.map(({ client }) => client.name),
    nodes: members.map(({ client }) => client.node),
    isNear: first.isNear,
    isActing: first.client.node === actor,
    exceptions: shared('status') === null ? exceptions : [],
    status: shared('status'),
    server: shared('server'),
    role: shared('role'),
    hasLostZnode: shared('hasLostZnode') ?? false,
    report: shared('report') ?? [],
    isExpired: shared('isExpired') ?? false,
    countdown: shared('countdown'),
    failure: shared('failure'),
    lastRead: shared('lastRead'),
  };
}
