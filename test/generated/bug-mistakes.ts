// What each bug makes a server or client do, for the heading of the decisive step. It's the bug's title without the
// subject and the consequence.

import { ok } from 'node:assert';
import { MUTATIONS } from '../../src/mutations/catalog.ts';
import { decisionNameOf, type Mutation } from '../../src/mutations/mutation.ts';
import { readHeaderField } from '../../src/scenario/header.ts';
import { bugScenarioId, makeBugCatalogEntry } from '../../src/text/bugs/entry.ts';
import { SHIPPED } from '../support/shipped-scenarios.ts';

const TITLE = /^(?:.*?: )?(?:[\w-]+ )?(?:server|leader|follower|observer|voter|client) (?:still )?([^,]+)/i;

/** These titles name another actor, or only the symptom, or something that happens later than the decision. */
const REWORDED: Readonly<Record<string, string>> = {
  'best-vote-never-repeated': "doesn't resend its better vote",
  'child-lost-on-replay': "replays a create without adding the znode to its parent's list",
  'cleanup-deletes-replacement': 'cleans up a znode that a client has since replaced',
  'close-goes-by-path': "lists another session's znode for deletion when a session closes",
  'close-without-a-word': 'leaves a pending ephemeral znode out of closeSession',
  'database-kept-after-log-failure': 'keeps its in-memory data after a failed log write',
  'ended-session-writes': 'accepts a write from a session that has ended',
  'epoch-by-old-voters': 'advances the epoch without a quorum of the new voters',
  'fsync-lies': 'trusts an fsync that its disk never performed',
  'herd-lock': 'watches the whole queue instead of its predecessor',
  'joiner-blocks-election': "rejects a candidate with a shorter log, but can't lead itself",
  'joins-by-next-config': "won't rejoin until a quorum of the future voters confirms the leader",
  'lead-when-woken': 'takes the lead without checking who is first in line',
  'leave-at-once': 'leaves the barrier without waiting for the others',
  'lock-without-fencing': 'writes without checking that it still holds the lock',
  'log-behind-partial-record': 'keeps using a log file that ends in a partial record',
  'lossy-channel': 'loses a packet on a connection that stays open',
  'newer-epoch-ignored': 'keeps leading although a follower has accepted a newer epoch',
  'unsaved-config': 'switches configuration without requiring its file to be saved',
  'numbered-by-children': 'takes the number of children as the next sequence number',
  'pr-1848': 'saves its epoch before its log',
  'pr-1930': "joins the epoch before it has logged the leader's history",
  'pr-1993': 'saves its epoch before its log',
  'proposed-config-in-force': 'lets an uncommitted configuration take effect on a joining server',
  'purge-before-snapshot-synced': 'purges old snapshots without fsyncing the ones it keeps',
  'retry-duplicates': 'retries a create without looking for its first znode',
  'sequence-number-sticks': 'leaves a sequence counter stuck at its limit',
  'session-owned-by-server': "accepts a late write from a session's old connection",
  'take-when-read': "takes a queue item that it hasn't deleted",
  'touches-untold': "doesn't report its clients' heartbeats to the leader",
  'truncation-across-epochs': 'relies on a TRUNC that reaches back into an older epoch',
  'truncation-of-acked': 'still counts the ack of a write that it tells a follower to truncate',
  'two-acks-suffice': 'takes two acks for a quorum',
  'upgraded-session-ignored': "resumes a newly upgraded session, but won't serve it",
  'vote-without-epoch': 'compares votes without their epochs',
  'watch-after-read': 'replies to a read before registering its watch',
  'ZOOKEEPER-335': "doesn't save the new epoch on disk",
  'ZOOKEEPER-962': 'starts forwarding writes to a joining follower too late',
  'ZOOKEEPER-975': 'ends the election although no candidate has a quorum',
  'ZOOKEEPER-1090': 'advances its zxid before applying the write',
  'ZOOKEEPER-1154': 'sends a diverged follower a DIFF without a TRUNC',
  'ZOOKEEPER-1208': 'keeps accepting requests from a session that is closing',
  'ZOOKEEPER-1277': 'lets its zxid counter overflow into the next epoch',
  'ZOOKEEPER-1419': 'prefers a vote from an older epoch',
  'ZOOKEEPER-1496': 'keeps accepting requests from a session that has expired',
  'ZOOKEEPER-1573': 'stops replaying its log at a create whose parent is gone',
  'ZOOKEEPER-1653': 'rejects its own log for being ahead of currentEpoch',
  'ZOOKEEPER-1863': 'handles a commit before the request that it answers',
  'ZOOKEEPER-2212': 'adopts a configuration from a vote, and keeps its old role',
  'ZOOKEEPER-2307': 'uses a new epoch before saving it',
  'ZOOKEEPER-2332': 'takes an empty log file for a corrupt one',
  'ZOOKEEPER-2623': 'turns a standalone check into an unreadable transaction',
  'ZOOKEEPER-2684': 'matches a commit to the wrong request',
  'ZOOKEEPER-2845': 'leaves its role without applying the rest of its log',
  'ZOOKEEPER-3023': "acks the leader's history before applying it",
  'ZOOKEEPER-3056': "doesn't snapshot its empty database",
  'ZOOKEEPER-3104': "queues NEWLEADER before it takes a follower's snapshot",
  'ZOOKEEPER-3125': "replays a delete without updating the parent's pzxid",
  'ZOOKEEPER-3127': 'marks a whole multi as applied after its first operation',
  'ZOOKEEPER-3145': "doesn't list the deleted znodes in closeSession",
  'ZOOKEEPER-3231': 'counts incomplete snapshots among those that a purge keeps',
  'ZOOKEEPER-3534': 'keeps an endless exchange of notifications going',
  'ZOOKEEPER-3598': 'replays its log while its CommitProcessor is still running',
  'ZOOKEEPER-4306': "can't read an oversized closeSession",
  'ZOOKEEPER-4466': 'lets one kind of watch replace another on the same path',
  'ZOOKEEPER-4471': 'removes persistent watches along with data watches',
  'ZOOKEEPER-4475': 'passes NodeChildrenChanged to a recursive watch',
  'ZOOKEEPER-4537': 'lets its CommitProcessor sleep without rechecking its queues',
  'ZOOKEEPER-4646': "acks NEWLEADER before the leader's history is on its disk",
  'ZOOKEEPER-4655': 'leaves the zxid out of a watch event',
  'ZOOKEEPER-4685': 'acks a synchronized write before it acks NEWLEADER',
  'ZOOKEEPER-4712': 'stops following, but leaves its SyncThread running',
  'ZOOKEEPER-4743': "lets a znode's version overflow to -1",
  'ZOOKEEPER-4925': 'leaves synchronized writes out of its committedLog',
  'ZOOKEEPER-5094': 'keeps unlogged writes in memory after an interrupted TRUNC',
  'reconfig-without-header': 'never answers a malformed reconfig',
};

/** A bug that changes several decisions may strike at one that its title isn't about. A plan's key also names the bug. */
const SIDE_DECISIONS: Readonly<Record<string, string>> = {
  appliesSyncedBeforeAck: "acks the leader's history before applying it",
  checksCommittedLog: 'overlooks a gap in its committedLog',
  commitNeedsPending: 'fails on the COMMIT of a proposal that it has already logged',
  countsObserversAsSynced: "keeps leading although a reconfiguration needs an observer's ack",
  keepsDatabase: 'drops its in-memory database before an election',
  keepsPendingAfterNewLeader: 'clears its pending proposals at NEWLEADER',
  'pr-2111 newLeaderPlan': 'starts its request processors before it has logged its history',
  'ZOOKEEPER-4394 newLeaderPlan': 'starts its request processors before it has logged its history',
  refusesDiscontinuousSync: 'accepts a history with a gap',
  truncationSkipsNewerSnapshots: 'keeps a snapshot that has the writes it just truncated',
  upgradeResetsOwner: 'forgets which connection owns an upgraded session',
};

/** The keys are a bug's ID, or its ID and the name of a decision. */
export function bugMistakes(): Record<string, string> {
  const bugs = MUTATIONS.filter(({ harm }) => harm !== 'none');
  return Object.fromEntries(
    bugs.flatMap((bug) => [[bug.id, REWORDED[bug.id] ?? deriveMistake(bug)], ...listSideMistakes(bug)]),
  );
}

function deriveMistake(bug: Mutation): string {
  const [, text = ''] = SHIPPED.find(([file]) => file === `scenarios/${bugScenarioId(bug)}.yaml`) ?? [];
  const { title } = makeBugCatalogEntry(bug, { name: readHeaderField(text, 'name'), about: '' });
  const mistake = TITLE.exec(title)?.[1];
  ok(
    mistake !== undefined,
    `"${title}" doesn't start with who acts, so add ${bug.id} to REWORDED in test/generated/bug-mistakes.ts.`,
  );

  return mistake;
}

function listSideMistakes({ id, edits }: Mutation): [string, string][] {
  const names = new Set(edits.map(decisionNameOf));
  if (names.size === 1) return [];

  return [...names].flatMap((name): [string, string][] => {
    const key = `${id} ${name}`;
    const mistake = SIDE_DECISIONS[key] ?? SIDE_DECISIONS[name];
    return mistake === undefined ? [] : [[key, mistake]];
  });
}
