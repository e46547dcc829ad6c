/**
 * I-DUR: when a leader commits a transaction, the voters that lack it on disk can't form a quorum, or they could elect
 * a leader without it. When a leader is established, its history and its epoch are on a quorum of disks. This property
 * needs no actual loss. It catches acks that were counted twice, came too early or came from servers without a vote.
 *
 * Checked at each commit and each establishment, from the files that would survive a power loss. A server that holds a
 * later transaction or a later snapshot counts. No server may go back to an earlier epoch. A disk that was wiped or
 * damaged counts as holding whatever had been proposed until then, and one that may lose fsynced data as holding
 * everything. Not checked after the members were edited by hand. Exercised by a commit.
 */

import { endangersDurability } from '../../actions/catalog.ts';
import type { EventNote } from '../../actions/note.ts';
import { epochOf, makeZxid, type Zxid } from '../../base/zxid.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { formsQuorum } from '../../spec/quorum.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOf, NoteOrigin } from '../fact.ts';
import { isCommitted, lastAppliedZxid } from '../ghost/applied-history.ts';
import { latestBroadcastBy } from '../ghost/broadcast-index.ts';
import type { GhostState, ServerGhost } from '../ghost/ghost.ts';
import { defineInvariant } from '../property.ts';

/**
 * commit: `sid` committed `zxid`. history: `sid` was established as leader with a history up to `zxid`. epoch: `sid`
 * was established as leader of the epoch of `zxid`. epoch-back: `sid` went back to the epoch of `zxid`. `holders` holds
 * the epoch that it had stored before.
 */
interface Finding {
  readonly property: 'I-DUR';
  readonly kind: 'commit' | 'history' | 'epoch' | 'epoch-back';
  readonly operands: { readonly sid: number; readonly zxid: Zxid; readonly holders: readonly number[] };
}

interface DiskFaults {
  /** Disks that a fault has made unreliable, with the last zxid that each may have lost. */
  broken: readonly { readonly node: number; readonly through: Zxid }[];
  areMembersEdited: boolean;
}

export const durableCommitInvariant = defineInvariant({
  id: 'I-DUR',
  isOptional: true,
  isHunted: true,
  statement: "no quorum of disks lacks a committed write, a quorum has each leader's epoch, and epochs never go back",
  exercisedBy: 'a write is committed',
  memory: {
    make: (): DiskFaults => ({ broken: [], areMembersEdited: false }),
    copy: (disks) => ({ ...disks }),
    key: (disks) => disks,
  },
  types: ['committed', 'established', 'acted', 'disk-wiped', 'members-given', 'accepted-epoch', 'current-epoch'],
  onNote: check,
  sentence,
});

function check(
  { ghost, counts }: CheckState,
  note: EventNote,
  { node }: NoteOrigin,
  disks: DiskFaults,
): Finding | null {
  switch (note.type) {
    case 'acted':
      if (note.applied && endangersDurability(note.action)) {
        disks.broken = [
          ...disks.broken,
          { node, through: note.action.type === 'disk' ? Infinity : lastIssuedZxid(ghost) },
        ];
      }
      return null;
    case 'disk-wiped':
      disks.broken = [...disks.broken, { node, through: lastIssuedZxid(ghost) }];
      return null;
    case 'members-given':
      disks.areMembersEdited = true;
      return null;
    case 'accepted-epoch':
    case 'current-epoch':
      return disks.areMembersEdited ? null : checkEpoch(disks, ghost.servers[node], note);
    case 'committed':
    case 'established': {
      const server = ghost.servers[node];
      if (server === undefined || disks.areMembersEdited || ghost.reader === null) return null;
      if (note.type === 'established') return checkLeader(ghost, disks, server, note.epoch);

      counts['I-DUR'] += 1;
      // A deposed leader may still commit a transaction that's already in a newer leader's history.
      const txn = latestBroadcastBy(ghost.book, note.zxid, node)?.txn;
      if (txn !== undefined && isCommitted(ghost.committed, txn)) return null;
      return checkHolders(ghost, disks, server, 'commit', note.zxid);
    }
    default:
      return null;
  }
}

/** Highest zxid that any server has proposed, or has reserved by accepting its epoch. */
function lastIssuedZxid({ servers }: GhostState): Zxid {
  return Math.max(
    ...servers.flatMap((server) =>
      server ? [server.lastBroadcast, makeZxid(Math.max(server.acceptedEpoch, 0), 0)] : [],
    ),
  );
}

/** Reports a server that stores a lower epoch than it had stored before. */
function checkEpoch(
  disks: DiskFaults,
  server: ServerGhost | undefined,
  { type, epoch }: NoteOf<'accepted-epoch' | 'current-epoch'>,
): Finding | null {
  if (server === undefined) return null;
  const before = type === 'accepted-epoch' ? server.acceptedEpoch : server.currentEpoch;
  if (epoch >= before || mayHaveLost(disks, server, makeZxid(before, 0))) return null;
  return {
    property: 'I-DUR',
    kind: 'epoch-back',
    operands: { sid: server.sid, zxid: makeZxid(epoch, 0), holders: [before] },
  };
}

/** A quorum must have saved the leader's history, and its epoch: otherwise a later election may forget them. */
function checkLeader(ghost: GhostState, disks: DiskFaults, server: ServerGhost, epoch: number): Finding | null {
  const found = checkHolders(ghost, disks, server, 'history', lastAppliedZxid(server.line, ghost.committed));
  return found ?? (epoch === 0 ? null : checkHolders(ghost, disks, server, 'epoch', makeZxid(epoch, 0)));
}

function checkHolders(
  ghost: GhostState,
  disks: DiskFaults,
  { sid }: ServerGhost,
  kind: Finding['kind'],
  zxid: Zxid,
): Finding | null {
  const { reader, config, servers } = ghost;
  if (reader === null || zxid === 0) return null;

  const holders: number[] = [];
  for (const server of servers) {
    if (server === undefined || !config.verifier.voters.includes(server.sid)) continue;
    const isHeld =
      kind === 'epoch' ? reader.durableEpoch(server.node) >= epochOf(zxid) : reader.lastDurable(server.node) >= zxid;
    if (!isHeld && !mayHaveLost(disks, server, zxid)) continue;

    holders.push(server.sid);
    if (formsQuorum(config.verifier, holders)) return null;
  }

  // Half of an even ensemble is no quorum, but every election includes one of its servers (Flexible Paxos).
  const lacking = config.verifier.voters.filter((voter) => !holders.includes(voter));
  if (kind === 'commit' && !formsQuorum(config.verifier, lacking)) return null;

  return { property: 'I-DUR', kind, operands: { sid, zxid, holders } };
}

function mayHaveLost({ broken }: DiskFaults, server: ServerGhost, zxid: Zxid): boolean {
  return broken.some(({ node, through }) => node === server.node && zxid <= through);
}

function sentence({ kind, operands: { sid, zxid, holders } }: Finding, w: NameLookup): string {
  const server = w.server(sid);
  if (kind === 'epoch-back') return `${server} went back from epoch ${holders.join()} to epoch ${epochOf(zxid)}`;

  const where =
    holders.length === 0
      ? 'before any server had it on disk'
      : `when only ${holders.map((holder) => w.server(holder)).join(' and ')} had it on disk`;
  if (kind === 'commit') return `${server} committed ${w.zxid(zxid)} ${where}`;
  if (kind === 'epoch') return `${server} established epoch ${epochOf(zxid)} ${where}`;
  return `${server} became the leader with a history through ${w.zxid(zxid)} ${where}`;
}
