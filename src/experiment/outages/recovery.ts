/** Follows a run after a fault or a cure, until its writes are back or count as down. */

import type { Ensemble } from '../../ensemble/ensemble.ts';
import { findCommittingQuorum } from '../../ensemble/health.ts';
import { serverView } from '../../ensemble/views.ts';
import type { Run } from '../../simulation/run-scenario.ts';
import type { ScenarioSimulation } from '../../simulation/scenario-checker.ts';
import { advanceSimulation } from '../../simulation/simulation.ts';

export interface RecoveryLimits {
  /** The quorum must be back within this time. */
  readonly limitUs: number;
  /** It must then last this long. A fault takes up to two syncLimits to unseat a leader. */
  readonly holdUs: number;
}

export interface Recovery {
  /** `cut-short` means that the run took too many events to tell. */
  readonly status: 'recovered' | 'down' | 'cut-short';
  /** The whole time without a quorum that can commit. */
  readonly outageUs: number;
  /** When the run was last looked at. */
  readonly endUs: number;
}

/** Looking after every event would take longer than the run itself. */
const STEP_US = 100_000;
const HOLD_MARGIN_US = 5_000_000;

/** Observers can flood a stalled election (ZOOKEEPER-3534). */
export const EVENTS_MAX = 1_000_000;

export function readLimits({ ensemble, monitor }: Run): RecoveryLimits {
  const { syncLimit, tickTimeMs } = ensemble.spec.zoo;
  return { limitUs: monitor.checker.state.live.withinUs, holdUs: 2000 * syncLimit * tickTimeMs + HOLD_MARGIN_US };
}

/** Writes are back once a quorum has lasted, and has committed something. */
export function awaitRecovery(simulation: ScenarioSimulation, { limitUs, holdUs }: RecoveryLimits): Recovery {
  const { ensemble } = simulation;
  const { now: startUs, events: firstEvent } = ensemble.world;
  let outageUs = 0;
  let since: { readonly atUs: number; readonly zxid: number } | null = null;

  for (let endUs = startUs + STEP_US; ; endUs += STEP_US) {
    const events = EVENTS_MAX - (ensemble.world.events - firstEvent);
    if (advanceSimulation(simulation, { until: endUs, events }) === 'events') {
      return { status: 'cut-short', outageUs, endUs: ensemble.world.now };
    }

    const zxid = findCommittedZxid(ensemble);
    if (zxid === null) outageUs += STEP_US;
    since = zxid === null ? null : (since ?? { atUs: endUs, zxid });

    const hasLasted = since !== null && endUs - since.atUs >= holdUs;
    if (hasLasted && zxid !== since?.zxid) return { status: 'recovered', outageUs, endUs };

    const isLate = endUs - startUs >= limitUs;
    if (isLate && (since === null || hasLasted)) return { status: 'down', outageUs, endUs };
  }
}

/** Returns the leader's last committed zxid; null if no quorum can commit. */
function findCommittedZxid(ensemble: Ensemble): number | null {
  const quorum = findCommittingQuorum(ensemble);
  return quorum === null ? null : serverView(ensemble, quorum.leader.node).lastProcessedZxid;
}
