/**
 * What's known about each bug outside the model. `zablab releases`, the Bugs pages, and the reports all read this table, and
 * docs/bug-evidence.md is generated from it. Add a release only after a real server of that release has shown the bug.
 */
import { joinWithAnd } from '../../base/english.ts';
import type { Mutation } from '../../mutations/mutation.ts';
import { sortReleases } from '../../mutations/releases.ts';

interface BugObservation {
  /** Releases on which a real server has shown the bug. */
  readonly on?: readonly string[];
  /** Which of the scenario's servers was a real ZooKeeper process when `zablab confirm` reproduced the bug on 3.8.0. */
  readonly confirmedAs?: string;
  /** Whether the faulty logic was found in the source of ZooKeeper's master branch. */
  readonly isInSource?: true;
  /** Set if the mutation's issue numbers are related to the bug, but aren't reports of it. */
  readonly isUnreported?: true;
  /** Whether the bug lets a client get around an ACL. */
  readonly isSecurity?: true;
  readonly note?: string;
}

const FIX_CONFIRMED_NOTE = 'A real 3.9.4 passed its scenario.';
const FOUND_BY_HUNT_NOTE = "A hunt's counterexample showed it on a real server.";
const NEEDS_RECONFIG = "Its scenario can't be forced on a real server, because it changes the ensemble's members.";
const NEEDS_DISK_ERROR = "Its scenario can't be forced on a real server, because a single disk operation has to fail.";

export const BUG_OBSERVATIONS: Readonly<Record<string, BugObservation>> = {
  'ZOOKEEPER-1549': { confirmedAs: 's3', on: ['3.6.3', '3.9.4'] },
  'ZOOKEEPER-1653': {
    on: ['3.9.4'],
    note: "Its scenario doesn't reproduce on 3.6.3 or 3.8.0, which write the epoch before the log (ZOOKEEPER-4643).",
  },
  'ZOOKEEPER-2003': { confirmedAs: 's2', on: ['3.6.3', '3.9.4'] },
  'ZOOKEEPER-2332': { confirmedAs: 's1', on: ['3.6.3'], note: FIX_CONFIRMED_NOTE },
  'ZOOKEEPER-2590': { isSecurity: true },
  'ZOOKEEPER-2623': { confirmedAs: 's3', on: ['3.6.3'], note: FIX_CONFIRMED_NOTE },
  'ZOOKEEPER-3023': { confirmedAs: 's1', on: ['3.6.3'], note: FIX_CONFIRMED_NOTE },
  'ZOOKEEPER-3056': {
    note: 'Later releases write a first snapshot. To start one on older data that has none, set snapshot.trust.empty (since 3.5.6).',
  },
  'ZOOKEEPER-3534': { note: 'Real servers of an unknown release have shown it too.' },
  'ZOOKEEPER-3598': { confirmedAs: 's1', on: ['3.6.3', '3.9.4'], note: 'Upstream reverted its fix before 3.6.0.' },
  'ZOOKEEPER-4026': { on: ['3.8.0'], note: FOUND_BY_HUNT_NOTE },
  'ZOOKEEPER-4306': {
    on: ['3.8.0', '3.9.4'],
    note: 'Real servers with the default jute.maxbuffer showed it when a session with over 2 MB of ephemeral paths closed.',
  },
  'ZOOKEEPER-4394': { confirmedAs: 's1', on: ['3.6.3'], note: FIX_CONFIRMED_NOTE },
  'ZOOKEEPER-4466': { confirmedAs: 's1', on: ['3.6.3'], note: FIX_CONFIRMED_NOTE },
  'ZOOKEEPER-4471': { on: ['3.8.0'], note: FOUND_BY_HUNT_NOTE },
  'ZOOKEEPER-4537': {
    note: "Its scenario can't be forced on a real server, because the moment lies between two instructions of one method.",
  },
  'ZOOKEEPER-4643': { confirmedAs: 's1', on: ['3.6.3'], note: FIX_CONFIRMED_NOTE },
  'ZOOKEEPER-4646': { confirmedAs: 's2', on: ['3.6.3'], note: FIX_CONFIRMED_NOTE },
  'ZOOKEEPER-4685': { confirmedAs: 's1', note: `On 3.6.3, ZOOKEEPER-3023 hides it. ${FIX_CONFIRMED_NOTE}` },
  'ZOOKEEPER-4712': { confirmedAs: 's1', on: ['3.6.3'], note: FIX_CONFIRMED_NOTE },
  'ZOOKEEPER-4799': { isSecurity: true, note: "This is CVE-2024-23944. Debian's package of 3.8.0 includes the fix." },
  'ZOOKEEPER-4925': {
    confirmedAs: 's5',
    note: `Upstream lists only 3.9.3 as affected. In earlier releases, the gap occurs only after a SNAP or TRUNC. ${FIX_CONFIRMED_NOTE}`,
    on: ['3.6.3'],
  },
  'ZOOKEEPER-5094': { confirmedAs: 's3', on: ['3.6.3', '3.9.4'] },
  'acked-write-never-commits': {
    on: ['3.8.0', '3.9.4'],
    isInSource: true,
    note: 'scenarios/real/acked-write-never-commits.py shows it by delaying two acks. The other releases are known only from their source.',
  },
  'best-vote-never-repeated': { isInSource: true, note: NEEDS_RECONFIG },
  'child-lost-on-replay': { on: ['master'], isUnreported: true, note: 'The fix for ZOOKEEPER-4846 introduced it.' },
  'cleanup-deletes-replacement': {
    on: ['3.8.0'],
    isInSource: true,
    note: 'scenarios/real/cleanup-deletes-replacement.py shows it with default settings. The other releases are known only from their source.',
  },
  'database-kept-after-log-failure': { isInSource: true, note: NEEDS_DISK_ERROR },
  'ended-session-writes': {
    on: ['3.8.0', '3.9.4'],
    isInSource: true,
    note: "scenarios/real/ended-session-writes.py shows it by delaying a follower's packets for about 6 s. The other releases are known only from their source.",
  },
  'epoch-by-old-voters': { isInSource: true, note: NEEDS_RECONFIG },
  'epoch-frozen-before-file': { on: ['master'], note: NEEDS_DISK_ERROR },
  'first-snapshot-not-fsynced': {
    confirmedAs: 's1',
    on: ['3.6.3', '3.9.4', 'master'],
    note: 'The server logs "No snapshot found, but there are log entries".',
  },
  'joiner-blocks-election': {
    on: ['3.8.0'],
    isInSource: true,
    note: 'scenarios/real/joiner-blocks-election.py shows it on four real servers. The other releases are known only from their source.',
  },
  'joiner-round-ignored': {
    on: ['3.8.0'],
    isInSource: true,
    note: 'scenarios/real/joiner-round-ignored.py shows it on two real servers. The other releases are known only from their source.',
  },
  'joins-by-next-config': { on: ['3.8.0'], isInSource: true, note: NEEDS_RECONFIG },
  'leader-keeps-unlogged-write': {
    on: ['3.8.0', '3.9.4'],
    isInSource: true,
    note: "It's a second way into ZOOKEEPER-4882. scenarios/real/leader-keeps-unlogged-write.py shows it by suspending the leader's thread with a debugger. The other releases are known only from their source.",
  },
  'log-behind-partial-record': {
    confirmedAs: 's1',
    on: ['3.6.3', '3.9.4'],
    note: 'A real server whose disk was briefly full lost 20 of 205 committed writes.',
  },
  'log-kept-beyond-snapshot': { confirmedAs: 's1', note: 'It needs forceSnapshotSync, a flag meant for testing.', on: ['3.6.3', '3.9.4'] },
  'log-read-across-holes': { confirmedAs: 's5', on: ['3.6.3', '3.9.4'] },
  'newer-epoch-ignored': { confirmedAs: 's4', on: ['3.6.3', '3.9.4', 'master'], note: 'Confirming it takes five minutes.' },
  'pending-acl-ignored': { confirmedAs: 's3', on: ['3.6.3', '3.9.4'], isSecurity: true },
  'promoted-observer-skips-log': {
    on: ['3.8.0', '3.9.4'],
    isInSource: true,
    note: 'scenarios/real/promoted-observer-skips-log.py shows it by pausing and killing real servers. The other releases are known only from their source.',
  },
  'proposed-config-in-force': {
    on: ['3.8.0', '3.9.4', 'master'],
    note: 'The script scenarios/real/proposed-config-in-force.py shows it with five real servers.',
  },
  'purge-before-snapshot-synced': { isInSource: true, on: ['3.8.0'], note: FOUND_BY_HUNT_NOTE },
  'read-only-needs-local-sessions': { on: ['3.9.4'], note: "ZooKeeper's ReadOnlyModeTest expects this behavior." },
  'read-only-serves-uncommitted': {
    on: ['3.8.0', '3.9.4'],
    note: 'scenarios/real/read-only-serves-uncommitted.py shows it on three real servers.',
  },
  'reconfig-behind-commit': { isInSource: true, note: NEEDS_RECONFIG },
  'recovered-log-not-fsynced': { on: ['3.8.0', 'master'], note: 'Real servers showed the missing fsync, but not the data loss.' },
  'rolled-log-not-fsynced': { isInSource: true, on: ['3.9.4'], note: FOUND_BY_HUNT_NOTE },
  'root-under-two-names': {
    confirmedAs: 's3',
    on: ['3.6.3', '3.9.4'],
    note: 'The server counts the mismatch in zk_digest_mismatches_count.',
  },
  'sequence-number-sticks': { isInSource: true, note: 'It takes 2,147,483,647 creates under one znode.' },
  'session-owned-by-server': { confirmedAs: 's3', on: ['3.6.3', '3.9.4', 'master'] },
  'snapshot-overwrites-its-like': {
    on: ['3.8.0', 'master'],
    note: "A real server's snapshot was empty while it was being rewritten. On 3.8.0, a hunt's counterexample left a real server unable to start.",
  },
  'throttled-set-watches': { on: ['3.9.4'], note: 'On a real server that throttled requests, one of ten clients got its event.' },
  'torn-middle-refused': { confirmedAs: 's1', on: ['3.6.3', '3.9.4'], note: 'The server logs "CRC check failed".' },
  'trunc-snapshot-not-fsynced': { isInSource: true },
  'truncation-across-epochs': {
    note: "It didn't reproduce on 3.8.0, because a real server doesn't delete any snapshots when it truncates its log.",
  },
  'truncation-keeps-next-larger': { confirmedAs: 's3', on: ['3.6.3', '3.9.4', 'master'] },
  'truncation-of-acked': { confirmedAs: 's3', on: ['3.6.3', '3.9.4', 'master'] },
  'truncation-oldest-first': {
    confirmedAs: 's2',
    on: ['3.6.3', '3.9.4', 'master'],
    note: 'On 3.9.4, the server sometimes refuses to start after the crash instead.',
  },
  'upgraded-session-ignored': { on: ['3.8.0'], isInSource: true, note: 'It took pausing two of four real servers while the client moved.' },
  'write-waits-for-old-voters': {
    on: ['3.8.0'],
    isInSource: true,
    note: 'Real servers showed it only with delayed acks, and 18 unforced attempts missed it.',
  },
};

export interface BugEvidence {
  /** The strongest evidence: a real server showed the bug, it has a ticket upstream, or it has been seen only in the model. */
  readonly kind: 'reproduced' | 'upstream' | 'model';
  readonly reproducedOn: readonly string[];
  /** Tickets that report the bug, such as `ZOOKEEPER-4643`. */
  readonly tickets: readonly string[];
  readonly isInSource: boolean;
  readonly isSecurity: boolean;
  /** Which of the scenario's servers was a real ZooKeeper process when `zablab confirm` reproduced the bug; null if it hasn't. */
  readonly confirmedAs: string | null;
  /** Full sentences that qualify the evidence; null if there are none. */
  readonly note: string | null;
}

export function bugEvidenceOf({ id, issues }: Pick<Mutation, 'id' | 'issues'>): BugEvidence {
  const {
    on = [],
    confirmedAs = null,
    isInSource = false,
    isUnreported = false,
    isSecurity = false,
    note = null,
  } = BUG_OBSERVATIONS[id] ?? {};
  const reproducedOn = sortReleases(confirmedAs === null ? on : ['3.8.0', ...on]);
  const tickets = isUnreported ? [] : [...(id.startsWith('ZOOKEEPER-') ? [id] : []), ...issues.map((issue) => `ZOOKEEPER-${issue}`)];
  const kind = reproducedOn.length > 0 ? 'reproduced' : tickets.length > 0 ? 'upstream' : 'model';
  return { kind, reproducedOn, tickets, isInSource, isSecurity, confirmedAs, note };
}

/** States the evidence in a few words. */
export function evidenceText({ kind, reproducedOn }: Pick<BugEvidence, 'kind' | 'reproducedOn'>): string {
  if (kind === 'reproduced') return `Reproduced on ${joinWithAnd(reproducedOn)}`;
  return kind === 'upstream' ? 'Known upstream' : 'Seen only in the model';
}
