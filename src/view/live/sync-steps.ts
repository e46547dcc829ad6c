/**
 * The four steps in which a server rejoins: it reports its log, the leader sends a parcel, the server acks that, and it
 * may serve.
 */

import { firstIndexBeyond } from '../../base/binary-search.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { serverContextOf } from '../../ensemble/views.ts';
import { hasGap } from '../logs/gap.ts';
import { findOpenStep } from './election-steps.ts';
import type { NextStep, Step, StepHistory, StepSequence } from './steps.ts';
import { findSentPacket, type LogReport, type Sync, type SyncEnd } from './syncs.ts';

const INDEXES = { report: 1, parcel: 2, ack: 3, upToDate: 4 } as const;
/** Of the servers that rejoin alike within this time, only so many get steps. Playback pauses for the first one. */
const TOGETHER_US = 2_000_000;
const ALIKE_MAX = 2;

/** `sync` is the synchronization whose parcel, ACK, or UPTODATE the latest event sent. */
export function syncStep(
  { steps, reports, syncs }: StepHistory,
  ensemble: Ensemble,
  sync: Sync | null,
): NextStep | null {
  const { id } = ensemble.world.record;
  const report = reports.at(-1);
  if (report?.event === id) return needsRepair(ensemble, report) ? reportStep(steps, report) : null;
  if (sync === null) return null;

  const first = steps.find(
    ({ sequence }) => sequence.topic === 'sync' && sequence.link === sync.link && sequence.count > 1,
  );
  if (sync.sent === id) {
    return findSentPacket(ensemble, [sync.mode]) === null ? null : parcelStep(steps, syncs, sync, id, first);
  }

  if (sync.end?.event === id) return ackStep(steps, syncs, sync, sync.end, first);
  if (first === undefined) return null;
  return quietIf(first.isQuiet === true, {
    sequence: first.sequence,
    index: INDEXES.upToDate,
    facts: { kind: 'up-to-date', sync },
  });
}

function needsRepair(ensemble: Ensemble, { gap, leaderNode }: LogReport): boolean {
  return hasGap(gap) || (gap.last > 0 && serverContextOf(ensemble, leaderNode).config.forceSnapshotSync);
}

function reportStep(steps: readonly Step[], report: LogReport): NextStep | null {
  const shapeOf = ({ epoch, gap }: LogReport): string => `${epoch} ${gap.extra.length > 0} ${gap.missing.length > 0}`;
  const alike = stepsAround(steps, report).filter(
    ({ facts }) =>
      facts.kind === 'report' && facts.report.node !== report.node && shapeOf(facts.report) === shapeOf(report),
  );
  if (alike.length >= ALIKE_MAX) return null;

  const step = {
    sequence: makeSequence(report.event, report),
    index: INDEXES.report,
    facts: { kind: 'report', report },
  } as const;

  return quietIf(alike.length > 0 || findOpenStep(steps) !== undefined, step);
}

/** Without a report's step, the logs agreed. A leader may still send a snapshot, or have committed more since. */
function parcelStep(
  steps: readonly Step[],
  syncs: readonly Sync[],
  sync: Sync,
  event: number,
  report: Step | undefined,
): NextStep | null {
  const alike = stepsAround(steps, sync).filter(
    ({ facts, sequence }) => sequence.topic === 'sync' && facts.kind === 'sync' && isAlikePeer(facts.sync, sync),
  );
  if (report === undefined) {
    // An ensemble that's starting has no history to catch up on.
    if (sync.epoch === 1 && sync.lastZxid <= 0 && sync.at < TOGETHER_US && isStarting(steps)) return null;
    if (sync.reason === 'equal') return emptyDiffStep(steps, syncs, sync, event);
    if (alike.length > 0) return null;
  }

  const isQuiet = alike.length > 0 || findOpenStep(steps)?.sequence.isBrief === true;
  return quietIf(isQuiet, {
    sequence: report?.sequence ?? makeSequence(event, sync),
    index: INDEXES.parcel,
    facts: { kind: 'sync', sync },
  });
}

/** A learner that missed nothing is only news outside an election. */
function emptyDiffStep(steps: readonly Step[], syncs: readonly Sync[], sync: Sync, event: number): NextStep | null {
  const elected = steps.findLast(({ sequence }) => sequence.topic === 'election');
  const isBack = syncs.some(
    ({ node, epoch, released }) => node === sync.node && epoch === sync.epoch && released !== null,
  );
  if ((!isBack && sync.at - (elected?.at ?? 0) <= TOGETHER_US) || elected?.facts.kind === 'epoch') return null;
  return { sequence: makeSequence(event, sync, 1), index: 1, facts: { kind: 'sync', sync }, isQuiet: true };
}

/** The servers that have no steps of their own share one for what they discard. */
function ackStep(
  steps: readonly Step[],
  syncs: readonly Sync[],
  sync: Sync,
  end: SyncEnd,
  first: Step | undefined,
): NextStep | null {
  const hasDiscards = end.discarded.length > 0;
  if (first !== undefined) {
    const facts = { kind: 'synced', sync, end, learners: [sync.learner] } as const;
    return quietIf(first.isQuiet === true && !hasDiscards, { sequence: first.sequence, index: INDEXES.ack, facts });
  }

  if (!hasDiscards) return null;

  const peers = syncs.filter((each) => isAlikePeer(each, sync) && each.lastZxid === sync.lastZxid);
  const shared = stepsAround(steps, sync).filter(
    ({ facts, sequence }) => facts.kind === 'synced' && sequence.count === 1,
  );
  if (shared.length >= ALIKE_MAX || peers.some((each) => each.end === null)) return null;

  const named = [sync, ...peers]
    .filter((each) => each.end?.discarded.join() === end.discarded.join())
    .sort((a, b) => a.node - b.node);
  const learners = [...new Set(named.map(({ learner }) => learner))];
  return { sequence: makeSequence(end.event, sync, 1), index: 1, facts: { kind: 'synced', sync, end, learners } };
}

function isAlikePeer(one: Sync, other: Sync): boolean {
  const isSameChoice = one.epoch === other.epoch && one.mode === other.mode && one.reason === other.reason;
  return isSameChoice && one.node !== other.node && Math.abs(one.at - other.at) <= TOGETHER_US;
}

function stepsAround(steps: readonly Step[], { at }: LogReport): readonly Step[] {
  return steps.slice(firstIndexBeyond(steps.length, (i) => (steps[i]?.at ?? Infinity) >= at - TOGETHER_US));
}

function makeSequence(first: number, { link }: LogReport, count: number = INDEXES.upToDate): StepSequence {
  return { topic: 'sync', link, first, count, isBrief: false };
}

const quietIf = (isQuiet: boolean, step: NextStep): NextStep => (isQuiet ? { ...step, isQuiet } : step);

function isStarting(steps: readonly Step[]): boolean {
  return steps.every(({ sequence, isQuiet }) => sequence.topic === 'election' || isQuiet === true);
}
