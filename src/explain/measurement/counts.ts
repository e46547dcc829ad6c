/** Says what a count consists of, by name and time. */

import type { MeasurementState } from '../../measurements/state.ts';
import type { RequestTally } from '../../measurements/tally.ts';
import { faultsAmong, type Account } from '../line/account.ts';
import { causeOf, type Cause } from '../line/cause.ts';
import { accountForConnection, accountForDisconnect, accountForUnsent } from '../line/connection.ts';
import { stepsAround } from '../line/outage.ts';
import { findNotes, type Scene } from '../line/record.ts';
import { quorumHistory } from '../line/servers.ts';
import { accountForExpiry } from '../line/session.ts';
import type { ErrorCount } from '../line/wordings/measurements.ts';
import { sum } from './pieces.ts';
import type { Failures, SubjectRecord } from './record.ts';

/** A workload or one of its commands, at the moment when it was checked. */
export interface CountedRequests {
  readonly scene: Scene;
  readonly state: MeasurementState;
  readonly name: string;
  readonly subject: SubjectRecord;
  readonly tally: RequestTally;
}

/**
 * `measure` is `errors`, or the outcome that's counted. If it counts nothing, or counts successes, all requests are
 * accounted for.
 */
export function accountForRequests(
  { scene, state, name, subject, tally: { outcomes } }: CountedRequests,
  measure: string,
): Account {
  const all = [...subject.failures.values()];
  const counted = all.filter(({ outcome }) => measure === 'errors' || outcome === measure);
  const failures = counted.length === 0 ? all : counted;
  const waiting = [...state.waiting.values()].filter(({ workload, command }) => workload === name || command === name);
  const [oldest] = waiting;
  const { now } = scene.ensemble.world;
  const stuck = oldest === undefined ? [] : [{ client: oldest.client, dueAt: oldest.dueAt, at: now }];
  const loss = failures.find(({ error }) => error === 'CONNECTIONLOSS')?.first;
  const facts = {
    workload: name,
    total: waiting.length + outcomes.confirmed + outcomes.lost + outcomes.failed + outcomes.unknown,
    succeeded: counted.length === 0 ? { count: outcomes.confirmed + outcomes.lost, lost: outcomes.lost } : null,
    errors: countErrors(failures),
    waiting: oldest === undefined ? null : { count: waiting.length, since: oldest.dueAt },
    troubleAt: loss?.at ?? now,
  };

  const because =
    loss === undefined ? oldest && accountForConnection(scene, oldest.client).cause : explainLoss(scene, loss);
  const steps = stepsAround(scene, [...failures.map(({ first }) => first), ...stuck]);

  // A halted client sends nothing, which may cost far more successes than the first error did.
  const halted = measure === 'confirmed' ? listHaltedSenders(scene, name) : [];
  if (halted.length > 0) {
    return { cause: causeOf('request-counts', facts), steps: [...steps, ...faultsAmong(scene, halted)] };
  }

  return { cause: causeOf('request-counts', facts, { because: because ?? null }), steps };
}

/** Returns the workload's clients that went down or were paused after it began. */
function listHaltedSenders(scene: Scene, workload: string): number[] {
  const halts = [...findNotes(scene, 'node-down'), ...findNotes(scene, 'node-paused')];

  return findNotes(scene, 'acted').flatMap(({ event, note: { action } }) => {
    if (action.type !== 'workload' || action.name !== workload) return [];
    return action.nodes.filter((node) => halts.some((halt) => halt.node === node && halt.event > event));
  });
}

function explainLoss(scene: Scene, { client, call }: Failures['first']): Cause | null {
  const reply = findNotes(scene, 'client-returned', client).findLast(
    ({ note }) => note.call === call && note.error === 'CONNECTIONLOSS',
  );
  if (reply === undefined) return null;
  return (reply.note.xid === 0 ? accountForUnsent(scene, reply, true) : accountForDisconnect(scene, reply)).cause;
}

export function accountForElections(scene: Scene, state: MeasurementState): Account {
  const leaders = state.leaders.map(({ node, at }) => ({ name: scene.names.node(node), at }));
  return { cause: causeOf('leaders', { leaders }), steps: serverSteps(scene) };
}

export function accountForExpiries(scene: Scene, { expiries }: SubjectRecord): Account {
  const owners = expiries.map(({ client, at }) => ({ name: scene.names.node(client), at }));
  const first = expiries.slice(0, 1);
  const [account] = first.map((expiry) => accountForExpiry(scene, expiry));

  const ends = (account?.steps ?? []).filter(({ isDecisive }) => isDecisive === true);
  const cause = causeOf('expired-sessions', { owners }, { because: account?.cause ?? null });
  return { cause, steps: [...stepsAround(scene, first), ...ends] };
}

export function accountForLosses(scene: Scene, subject: SubjectRecord): Account {
  const losses = subject.losses.map(({ count, leader, at }, i) => ({
    name: scene.names.node(leader),
    count: count - (subject.losses[i - 1]?.count ?? 0),
    at,
  }));
  return { cause: causeOf('lost-writes', { losses }), steps: serverSteps(scene) };
}

/** The most frequent error comes first. */
function countErrors(failures: readonly Failures[]): ErrorCount[] {
  const countOf = (some: readonly Failures[]): number => sum(some.map(({ count }) => count));
  const counts = [...new Set(failures.map(({ error }) => error))].map((error) => {
    const own = failures.filter((each) => each.error === error);
    return {
      error,
      count: countOf(own),
      unknown: countOf(own.filter(({ outcome }) => outcome === 'unknown')),
      firstAt: Math.min(...own.map(({ first }) => first.at)),
      lastAt: Math.max(...own.map(({ lastAt }) => lastAt)),
    };
  });
  return counts.sort((a, b) => b.count - a.count);
}

function serverSteps(scene: Scene): Account['steps'] {
  const servers = scene.ensemble.servers.map(({ node }) => node);
  return [...quorumHistory(scene, servers), ...faultsAmong(scene, servers)];
}
