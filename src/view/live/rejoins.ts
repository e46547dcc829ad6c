/** The servers that are rejoining their leader, or just have. Their cards and the Logs pane tell that story. */

import { peek } from '../../base/parts.ts';
import { epochOf } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { processStatus, serverAt } from '../../ensemble/views.ts';
import { countZxids } from '../logs/collapse.ts';
import { findLogGap, hasGap } from '../logs/gap.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import type { CommitRecord, CommittedCounters } from '../record/commits.ts';
import type { EventLog } from '../record/event-log.ts';
import { findSyncOutcome } from './sync-outcome.ts';
import { RECENT_SYNCS_MAX, syncsUpTo, type LogReport, type Sync } from './syncs.ts';

export interface Rejoin extends Pick<RejoinProgress, 'isRepaired' | 'behind' | 'extra'> {
  readonly report: LogReport;
  /** Null until the leader has chosen. */
  readonly sync: Sync | null;
  readonly state: 'under-way' | 'serving' | 'interrupted';
}

/** What a rejoining server's card shows. */
export interface RejoinProgress {
  readonly node: number;
  readonly isCompared: boolean;
  readonly isRepaired: boolean;
  readonly isServing: boolean;
  /** Whether matching the leader has cost it a committed transaction, which is no repair. */
  readonly hasLostCommit: boolean;
  /** The transactions that it still lacks, and those that it has but shouldn't. */
  readonly behind: number;
  readonly extra: number;
}

/** A story stays in the picture for this long after its last step, unless a write or a new leader takes over. */
const LINGER_US = { amongTraffic: 3_000_000, alone: 10_000_000 } as const;

/** Servers that were already up to date have no story. */
export function listRejoins(
  ensemble: Ensemble,
  { live, logs }: EventLog,
  committed: CommittedCounters,
  time: number,
): Rejoin[] {
  const { events } = ensemble.world;
  const count = countUpToEvent(live.reports, events);
  const recent = live.reports.slice(Math.max(0, count - RECENT_SYNCS_MAX), count);
  const latest = new Map(
    recent.filter(({ epoch }) => epoch === recent.at(-1)?.epoch).map((report) => [report.node, report]),
  );
  const syncs = new Map(syncsUpTo(live.syncs, events, RECENT_SYNCS_MAX).map((sync) => [sync.link, sync]));
  const lingerUs = live.requests.trafficSince > 0 ? LINGER_US.amongTraffic : LINGER_US.alone;
  const lastWrite = live.followed.writes[countUpToEvent(live.followed.writes, events) - 1]?.event ?? 0;

  return [...latest.values()].flatMap((report): Rejoin[] => {
    const sync = syncs.get(report.link) ?? null;
    const isReplaced = sync?.mode === 'SNAP' && sync.gap.last > 0;
    if (!hasGap(report.gap) && !hasGap((sync ?? report).gap) && !isReplaced) return [];

    const state = findRejoinState(ensemble, report);
    const end = sync?.end ?? null;
    const isWiped = logs.wipes.some((event) => report.event < event && event <= events);
    const isPast = isWiped || time - (end ?? report).at > lingerUs || lastWrite > (sync?.released ?? report.event);
    if (state !== 'under-way' && isPast) return [];

    const outcome =
      sync !== null && end?.outcome === 'pending' ? findSyncOutcome(ensemble, committed, sync) : end?.outcome;
    const isRepaired = outcome === 'repaired';
    if (isRepaired || state === 'interrupted') return [{ report, sync, state, isRepaired, behind: 0, extra: 0 }];

    // Once it has acked, the leader's newer proposals are ordinary traffic.
    const { missing, extra } = findLogGap(ensemble, committed, report, end === null ? Infinity : sync?.gap.last);
    return [{ report, sync, state, isRepaired, behind: countZxids(missing), extra: countZxids(extra) }];
  });
}

function findRejoinState(ensemble: Ensemble, { node, link }: LogReport): Rejoin['state'] {
  const { world } = ensemble;
  const { refs } = serverAt(ensemble, node);
  const learner = peek(world.parts, refs.learner);
  const hasLeft = learner.link !== link || learner.stage === 'shutdown' || learner.stage === 'idle';
  if (hasLeft || processStatus(world, node) !== 'up') return 'interrupted';
  return learner.running ? 'serving' : 'under-way';
}

export function rejoinProgress(rejoins: readonly Rejoin[], commits: CommitRecord): RejoinProgress[] {
  return rejoins
    .filter(({ state }) => state !== 'interrupted')
    .map(({ report, sync, state, ...facts }) => ({
      node: report.node,
      isCompared: sync !== null,
      isServing: state === 'serving',
      hasLostCommit: sync !== null && facts.extra === 0 && discardsCommit(sync, commits),
      ...facts,
    }));
}

function discardsCommit({ gap, epoch, event }: Sync, { txns }: CommitRecord): boolean {
  // The leader sends its own proposals again, and a zxid that both logs have may be committed only in the leader's
  // version.
  const gone = gap.extra.filter(
    ({ from, to }) => epochOf(from) < epoch && !gap.missing.some((each) => each.from <= to && from <= each.to),
  );
  return gone.some(({ from, to }) => {
    const commit = txns.findLast((each) => each.event <= event && each.txn.zxid <= to);
    return commit !== undefined && commit.txn.zxid >= from;
  });
}
