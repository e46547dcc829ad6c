/**
 * The line with which a run says what its simple timing left out. It isn't a warning, because nothing is wrong with the
 * scenario.
 */

import { TIMINGS } from '../ensemble/timing.ts';
import type { Measurement } from '../measurements/measure.ts';
import type { Violation } from '../properties/catalog.ts';
import type { Scenario } from '../scenario/parse-scenario.ts';
import { expectedViolations } from './outcome.ts';
import type { TimingGaps } from './timing-gaps.ts';

/** The invariants that a server can violate by losing unsynced data. */
const STORAGE_INVARIANTS: readonly string[] = ['I-BOOT', 'I-LOG', 'I-LOSS', 'I-REC'];

/** Returns one sentence on what simple timing left out of this run; null if that made no difference that we know of. */
export function describeTimingCaveat(
  scenario: Scenario,
  gaps: TimingGaps,
  measurements: readonly Measurement[],
  violations: readonly Violation[],
): string | null {
  const { timing, beats, traceHash } = scenario.document;
  // Lessons, counterexamples, and bugs' scenarios don't claim to predict real servers.
  const isStaged = beats !== undefined || traceHash !== undefined || expectedViolations(scenario).length > 0;
  if (timing === 'realistic' || isStaged) return null;

  const hasLatency = measurements.some(({ kind, value }) => kind === 'wait' || (kind === 'latency' && value !== null));
  const omitted = [
    ...(gaps.hasNarrowHeal ? ["TCP's backoff, which could stretch this partition past a timeout"] : []),
    ...(gaps.hasWaitUnderLoss && hasLatency
      ? ["TCP's fast retransmission, so its latencies under loss aren't realistic"]
      : []),
    ...describeWriteBack(gaps, violations),
  ];

  return omitted.length === 0
    ? null
    : `Simple timing leaves out ${omitted.join(', and ')}. Add "timing: realistic" to include that.`;
}

function describeWriteBack({ powerLostAt, hasLostSnapshot }: TimingGaps, violations: readonly Violation[]): string[] {
  const writeBack = "Linux's writeback of the page cache";
  if (hasLostSnapshot) return [`${writeBack}, which makes a real server's first snapshot safe after half a minute`];

  const { writeBackUs } = TIMINGS.realistic;
  const couldBeWritten = powerLostAt !== null && writeBackUs !== null && powerLostAt >= writeBackUs;
  const isHarmed = violations.some(({ property }) => STORAGE_INVARIANTS.includes(property));
  return couldBeWritten && isHarmed
    ? [`${writeBack}, which limits a real power loss to the last half minute's writes`]
    : [];
}
