/** The two steps in which a learner catches up: the leader's packet sets out, and the learner has stored it. Learners that are alike share them. */
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { NextStep, Step } from './steps.ts';
import { findSentPacket, type Sync } from './syncs.ts';

/** Synchronizations that begin within this time of each other can share their steps. */
const TOGETHER_US = 2_000_000;
/** Stragglers get a step for what they discard, but only so many. */
const ENDS_MAX = 2;

export function syncStep(steps: readonly Step[], syncs: readonly Sync[], ensemble: Ensemble, sync: Sync): NextStep | null {
  // An ensemble that's starting has no history to catch up on.
  if (sync.epoch === 1 && sync.lastZxid <= 0 && sync.at < TOGETHER_US && isStarting(steps)) return null;
  if (sync.reason === 'equal') return rejoinStep(steps, ensemble, sync);
  const isAlike = ({ epoch, mode, reason, at }: Sync): boolean =>
    epoch === sync.epoch && mode === sync.mode && reason === sync.reason && Math.abs(at - sync.at) <= TOGETHER_US;
  const alike = steps.filter(
    ({ facts }) => 'sync' in facts && isAlike(facts.sync) && (facts.sync.node !== sync.node || facts.sync.event === sync.event),
  );
  const sequence = { topic: 'sync', first: ensemble.world.record.id, count: 2, isBrief: false } as const;
  const { end } = sync;
  if (end === null) {
    const sent = alike.length === 0 ? findSentPacket(ensemble, [sync.mode]) : null;
    return sent === null ? null : { sequence, index: 1, facts: { kind: 'sync', sync } };
  }
  const last = alike.at(-1);
  const begun = last?.sequence.topic === 'sync' && last.index === 1 ? last.sequence : null;
  const ends = alike.filter(({ facts }) => facts.kind === 'synced');
  if (begun === null && (end.discarded.length === 0 || ends.length >= ENDS_MAX)) return null;
  const peers = syncs.filter((each) => isAlike(each) && each.lastZxid === sync.lastZxid);
  if (peers.some((each) => each.end === null && each.node !== sync.node)) return null;
  const named = peers.filter((each) => each.end?.discarded.join() === end.discarded.join()).sort((a, b) => a.node - b.node);
  const facts = { kind: 'synced', sync, end, learners: [...new Set(named.map(({ learner }) => learner))] } as const;
  return begun === null ? { sequence: { ...sequence, count: 1 }, index: 1, facts } : { sequence: begun, index: 2, facts };
}

/** A learner that missed nothing is only news outside an election. */
function rejoinStep(steps: readonly Step[], { world }: Ensemble, sync: Sync): NextStep | null {
  const elected = steps.findLast(({ sequence }) => sequence.topic === 'election');
  if (sync.end !== null || sync.at - (elected?.at ?? 0) <= TOGETHER_US) return null;
  return {
    sequence: { topic: 'sync', first: world.record.id, count: 1, isBrief: false },
    index: 1,
    facts: { kind: 'sync', sync },
    isQuiet: true,
  };
}

function isStarting(steps: readonly Step[]): boolean {
  return steps.every(({ sequence, isQuiet }) => sequence.topic === 'election' || isQuiet === true);
}
