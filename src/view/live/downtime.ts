/**
 * Finds the time in which no write was possible. A stall can be shorter, because it begins only when some client
 * happens to write.
 */

import { STUCK_US } from '../../measurements/outages.ts';
import { isLeftBehind, type RoleChange } from '../facts/processes.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import type { EventLog } from '../record/event-log.ts';
import type { FaultAction } from './fault-actions.ts';
import { isMeasured, type Stall } from './requests.ts';

export type Downtime = Pick<Stall, 'from' | 'to'>;

/**
 * Returns the time from the loss of the working quorum until a client could write again; null if the actions didn't
 * cost that quorum, or if the stall is the worse news. `winner` is the first leader that has been established since
 * the first action.
 */
export function findDowntime(
  eventLog: EventLog,
  actions: readonly FaultAction[],
  winner: RoleChange | undefined,
  stall: Stall | undefined,
): Downtime | null {
  const downtime = winner === undefined ? findBreak(eventLog, actions, stall) : findTakeover(eventLog, actions, winner);
  return downtime === null || (stall !== undefined && exceeds(stall, downtime)) ? null : downtime;
}

/** Whether the clients also waited for something else. The card then tells their wait. */
function exceeds(stall: Downtime, { from, to }: Downtime): boolean {
  return stall.to < from || stall.from <= from - STUCK_US || stall.to >= to + STUCK_US;
}

/** A leader got its quorum back without an election. */
function findBreak(eventLog: EventLog, actions: readonly FaultAction[], stall: Stall | undefined): Downtime | null {
  if (stall?.hasResumed !== true) return null;

  const from = findQuorumLoss(eventLog, actions, stall.from);
  const repair = actions.find(({ at, hasQuorum }) => at > from && hasQuorum);
  return repair === undefined ? null : { from, to: Math.min(stall.to, repair.at + (repair.backoffUs ?? 0)) };
}

/** An election ends every connection, so nobody can write before the first client is back. */
function findTakeover(eventLog: EventLog, actions: readonly FaultAction[], winner: RoleChange): Downtime | null {
  const former = eventLog.processes.servers.findLast(({ role, event }) => role === 'leader' && event < winner.event);
  if (former === undefined) return null;

  // A fault such as `stop` or a stalled thread leaves the quorum in place until the election.
  const electionStart = findElectionStart(eventLog, former, winner);
  const from = Math.min(findQuorumLoss(eventLog, actions, electionStart), electionStart);
  return { from, to: findFirstReturn(eventLog, winner) };
}

/**
 * Returns the downtime that a stall's card will report, or its part so far; null if there's none, or if the card is
 * already there at event `id`.
 */
export function predictDowntime(eventLog: EventLog, stall: Stall, id: number): Downtime | null {
  const { actions, results } = eventLog.live.faults;
  const card = results[countUpToEvent(results, id) - 1];
  if (card !== undefined && stall.isOver && stall.to <= card.at) return null;

  const since = card?.isSettled === false ? card.faults[0].event - 1 : (card?.event ?? 0);
  const recent = actions.slice(countUpToEvent(actions, since), countUpToEvent(actions, id));
  const onset = recent.find(({ isRepair }) => !isRepair);
  if (onset === undefined) return null;

  const pending = recent.slice(recent.indexOf(onset));
  const winners = eventLog.processes.servers.filter(
    ({ role, event }) => role === 'leader' && event >= onset.event && event <= id,
  );
  if (winners.length > 1) return null;

  const own = { ...stall, from: Math.max(stall.from, onset.at) };
  const downtime = findDowntime(eventLog, pending, winners[0], own);
  if (stall.isOver) return downtime;

  const from =
    downtime?.from ??
    Math.min(findQuorumLoss(eventLog, pending, stall.from), findQuorumLoss(eventLog, pending, stall.to));
  const soFar = { from, to: stall.to };
  return exceeds(own, soFar) ? null : soFar;
}

/** Returns the events after `since` in which a client connected, except to a server that an election had left behind. */
export function listConnections({ entries, processes }: EventLog, since: number): EventLog['entries'] {
  return entries
    .slice(countUpToEvent(entries, since))
    .filter(({ notes, event }) =>
      notes.some(
        (note) =>
          note.type === 'client-state' &&
          note.why === 'established' &&
          note.server !== null &&
          !isLeftBehind(processes, note.server, event),
      ),
    );
}

/**
 * Returns since when the actions have cost the working quorum; Infinity if it's there at `time`. A repair counts once
 * TCP's backoff is over.
 */
function findQuorumLoss({ live }: EventLog, actions: readonly FaultAction[], time: number): number {
  // A quorum can also return between two actions, as when a restarted server has joined. A confirmed write proves it.
  const proof = live.requests.requests.findLast(
    (request) =>
      request.isWrite && !isMeasured(request) && request.end?.outcome === 'confirmed' && request.end.at <= time,
  );
  const recent = actions.slice(countUpToEvent(actions, proof?.event ?? 0));

  const lastWorking = recent.findLastIndex(({ at, hasQuorum, backoffUs = 0 }) => hasQuorum && at + backoffUs <= time);
  const loss = recent.slice(lastWorking + 1).find(({ at, hasQuorum }) => !hasQuorum && at <= time);

  // A repair costs no quorum, so it was lost between two actions, as when a server exits by itself.
  return loss === undefined || loss.isRepair ? Infinity : loss.at;
}

function findElectionStart({ live: { steps } }: EventLog, former: RoleChange, winner: RoleChange): number {
  const between = steps.slice(countUpToEvent(steps, former.event), countUpToEvent(steps, winner.event));
  const first = between.findLast(({ sequence }) => sequence.topic === 'election')?.sequence.first;
  return between.find(({ event }) => event === first)?.at ?? winner.at;
}

function findFirstReturn(eventLog: EventLog, winner: RoleChange): number {
  const [connection] = listConnections(eventLog, winner.event);
  if (connection === undefined) return winner.at;

  // A client that started later wasn't waiting for this leader.
  const start = eventLog.processes.all.findLast(
    ({ node, event }) => node === connection.node && event < connection.event,
  );
  return start === undefined || start.event > winner.event ? winner.at : connection.at;
}
