/** Deadlines and counters of the bounded-liveness property. */

import type { Zxid } from '../../base/zxid.ts';

export interface LivenessOptions {
  /**
   * Time limit in virtual microseconds: from the end of the last fault until the ensemble is stable, and then for the
   * reply of each call.
   */
  readonly withinUs: number;
  /**
   * Shorter limit than `withinUs`. It applies if all servers are electing, or all have a leader, when the last fault
   * ends, because none of them is then waiting for an older attempt to time out.
   */
  readonly electionUs: number;
  /** Limit of an election in events, because votes can circulate endlessly in almost no virtual time. */
  readonly electionEvents: number;
  /** Grace period before a missing watch event is a violation, in microseconds. */
  readonly graceUs: number;
  /** Whether `withinUs` begins only once TCP has retransmitted. A limit that the caller chose doesn't. */
  readonly waitsForTcp: boolean;
}

/** Reason why an ensemble cannot be expected to serve. */
export type LivenessExemption = 'no-quorum' | 'refused-to-start' | 'different-members' | 'conflicting-settings';

export interface LivenessState extends LivenessOptions {
  /** Virtual time at which the last fault ended; -1 while a fault is active. */
  calmAt: number;
  /** How long after `calmAt` TCP's backoff still held up votes. */
  backoffUs: number;
  phase: 'faults' | 'settling' | 'stable' | 'excused';
  /** Virtual time of the next liveness check; Infinity for none. */
  deadline: number;
  /** Event number of the next liveness check; Infinity for none. */
  lastEvent: number;
  /**
   * Virtual time by which the ensemble must be stable. `deadline` may be earlier if the shorter limit (`electionUs`)
   * applies.
   */
  settledBy: number;
  /** Epoch of the leader that was already in place at `calmAt`; -1 for none. */
  ledEpoch: number;
  stableAt: number;
  /** Latest proposal that the leader had not committed at `proposedBy`; -1 for none. */
  proposed: Zxid;
  proposedBy: number;
  excuse: LivenessExemption | null;
}

/**
 * Built as one object literal, so that all instances share a V8 hidden class. That matters because every event reads
 * this state.
 */
export function makeLivenessState({
  withinUs,
  electionUs,
  electionEvents,
  graceUs,
  waitsForTcp,
}: LivenessOptions): LivenessState {
  return {
    withinUs,
    electionUs,
    electionEvents,
    graceUs,
    waitsForTcp,
    calmAt: -1,
    backoffUs: 0,
    phase: 'faults',
    deadline: Infinity,
    lastEvent: Infinity,
    settledBy: Infinity,
    ledEpoch: -1,
    stableAt: -1,
    proposed: -1,
    proposedBy: -1,
    excuse: null,
  };
}

/** Whether a liveness check is due at that event. */
export function isLivenessCheckDue({ deadline, lastEvent }: LivenessState, event: number, at: number): boolean {
  return at >= deadline || event >= lastEvent;
}

export function copyLivenessState(live: LivenessState): LivenessState {
  return {
    withinUs: live.withinUs,
    electionUs: live.electionUs,
    electionEvents: live.electionEvents,
    graceUs: live.graceUs,
    waitsForTcp: live.waitsForTcp,
    calmAt: live.calmAt,
    backoffUs: live.backoffUs,
    phase: live.phase,
    deadline: live.deadline,
    lastEvent: live.lastEvent,
    settledBy: live.settledBy,
    ledEpoch: live.ledEpoch,
    stableAt: live.stableAt,
    proposed: live.proposed,
    proposedBy: live.proposedBy,
    excuse: live.excuse,
  };
}
