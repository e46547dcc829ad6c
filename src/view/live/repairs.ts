/** Links a result's repairs to their faults, and lists what servers gave up to rejoin. */

import type { Zxid } from '../../base/zxid.ts';
import type { WorkingQuorum } from '../../ensemble/health.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import type { EventLog } from '../record/event-log.ts';
import { chosenFaults } from './clicks.ts';
import type { FaultAction } from './fault-actions.ts';
import type { Stall } from './requests.ts';

export interface Repair {
  /** The actions of one line or click. */
  readonly actions: readonly [FaultAction, ...FaultAction[]];
  /** The result's faults that it ended, or else the earlier ones. */
  readonly faults: readonly [FaultAction, ...FaultAction[]];
  /** Whether no quorum was possible before it, and one was afterward. */
  readonly restoresQuorum: boolean;
  /** Whether the last stop was over by then. */
  readonly isLate: boolean;
}

/** What a server gave up in order to rejoin, by a TRUNC or a SNAP. */
export interface Discard {
  readonly name: string;
  readonly zxids: readonly Zxid[];
}

const REPAIRS_KEPT = 8;

/** Returns the latest repairs from event `since` on. The start in a menu's restart belongs to the fault. */
export function listRepairs(eventLog: EventLog, since: number, lastStop: Stall | undefined): Repair[] {
  const { actions: all, quorumChanges } = eventLog.live.faults;
  const clicks: [FaultAction, ...FaultAction[]][] = [];
  for (const each of all
    .slice(countUpToEvent(all, since))
    .filter(({ isRepair, ends }) => isRepair && ends.length > 0)) {
    const last = clicks.at(-1);
    if (last?.[0].verb === each.verb && last[0].group === each.group) last.push(each);
    else clicks.push([each]);
  }

  const chosen = chosenFaults(all);
  return clicks.slice(-REPAIRS_KEPT).flatMap((actions): Repair[] => {
    const ended = chosen.filter(({ event }) => actions.some(({ ends }) => ends.includes(event)));
    const own = ended.filter(({ event }) => event >= since);
    const [first, ...others] = own.length > 0 ? own : ended;
    if (first === undefined || first.group === actions[0].group) return [];

    const restoresQuorum = quorumChanges.some(
      ({ event, isPossible }) => isPossible && actions.some((action) => action.event === event),
    );
    const isLate = lastStop?.hasResumed === true && actions[0].at > lastStop.to;
    return [{ actions, faults: [first, ...others], restoresQuorum, isLate }];
  });
}

/** Returns the uncommitted transactions that the quorum's members have given up since event `since`. */
export function listDiscards({ live: { syncs } }: EventLog, since: number, { members }: WorkingQuorum): Discard[] {
  const recent = syncs.slice(countUpToEvent(syncs, since));
  return members.flatMap(({ name, node }) => {
    const zxids = recent.flatMap((sync) =>
      sync.node === node && sync.end?.hasLostCommit === false ? sync.end.discarded : [],
    );
    return zxids.length === 0 ? [] : { name, zxids };
  });
}
