/** Describes the files in real servers' data directories. */

import { pluralize } from '../base/english.ts';
import { counterOf, epochOf, zxidText } from '../base/zxid.ts';
import type { ZxidRangeWithHolders } from '../datadir/compare.ts';
import type { DataDirectory, LogFile, SnapshotFile } from '../datadir/directory.ts';
import { EPOCH_FILE_NAMES } from '../datadir/epoch-file-names.ts';
import type { LogStopReason, ZxidRange } from '../datadir/log-file.ts';
import { computeTreeDigest } from '../datadir/snapshot-file.ts';

export interface DataFileDescription {
  readonly name: string;
  readonly says: string;
  /** Sentences about damage and other irregularities. */
  readonly notes: readonly string[];
}

const range = ({ first, last }: Pick<ZxidRange, 'first' | 'last'>): string =>
  first === last ? zxidText(first) : `${zxidText(first)} to ${zxidText(last)}`;

const DIGEST_MISMATCH_TEXT =
  'Its znodes don\'t match its digest, which a concurrent write can cause. A server logs "Digests are not matching" and starts anyway.';

export function describeSnapshot({
  name,
  packing,
  looksWhole,
  zxid,
  nodes,
  sessions,
  digest,
  problem,
}: SnapshotFile): DataFileDescription {
  if (!looksWhole) {
    return { name, says: 'incomplete', notes: [`A server skips it${problem === null ? '' : ` (${problem})`}.`] };
  }

  if (problem !== null) {
    return { name, says: 'corrupt', notes: [`A server can't read it and tries an older snapshot (${problem}).`] };
  }

  const isFuzzy = digest !== null && digest.zxid > zxid;
  const isOther =
    digest?.version === 2 && zxid > 0 && digest.zxid === zxid && computeTreeDigest(nodes) !== digest.digest;
  return {
    name,
    says: `valid${packing === 'none' ? '' : ` (${packing})`}, ${pluralize(nodes.length, 'znode')} and ${pluralize(sessions.length, 'session')} as of ${zxidText(zxid)}`,
    notes: [
      ...(isFuzzy
        ? [`It was written while transactions through ${zxidText(digest.zxid)} were being applied, which is normal.`]
        : []),
      ...(isOther ? [DIGEST_MISMATCH_TEXT] : []),
    ],
  };
}

const LOG_END_REASONS: Readonly<Record<LogStopReason, string>> = {
  'end-of-file': 'the file ends',
  padding: 'only zeros follow',
  'cut-record': 'the last record is cut off',
  'no-end-mark': 'a record has no end marker',
  'short-record': 'a record is too short',
  'bad-checksum': "a record's checksum doesn't match",
  'bad-length': 'a record is longer than the default jute.maxbuffer',
  'unknown-type': 'a record has an unknown type',
  'no-header': 'the header is missing',
  'bad-magic': "the header isn't that of a transaction log",
};

export function describeLog({ name, txns, stop, stopsAt, isFatal, behind }: LogFile): DataFileDescription {
  const first = txns[0];
  const last = txns.at(-1);
  const says =
    first === undefined || last === undefined
      ? 'no transactions'
      : `${pluralize(txns.length, 'transaction')}, ${range({ first: first.zxid, last: last.zxid })}`;

  const notes: string[] = [];
  if (isFatal) notes.push(`At byte ${stopsAt}, ${LOG_END_REASONS[stop]}. A server that reads this file won't start.`);
  else if (stop !== 'end-of-file' && stop !== 'padding') {
    notes.push(`At byte ${stopsAt}, ${LOG_END_REASONS[stop]}. A server ignores the rest of the file and starts.`);
  }

  if (behind !== null) {
    notes.push(
      `No server will read the ${pluralize(behind.count, 'intact transaction')} after that point (${range(behind)}).`,
    );
  }

  const gap = txns.findIndex((txn, i) => isGap(txns[i - 1]?.zxid ?? txn.zxid - 1, txn.zxid));
  if (gap > 0) {
    notes.push(`The log jumps from ${zxidText(txns[gap - 1]?.zxid ?? 0)} to ${zxidText(txns[gap]?.zxid ?? 0)}.`);
  }

  return { name, says, notes };
}

/** Counters are consecutive within an epoch, but a new epoch may start at any counter. */
function isGap(before: number, zxid: number): boolean {
  return epochOf(before) === epochOf(zxid) ? counterOf(zxid) !== counterOf(before) + 1 : zxid < before;
}

export function describeDirectory({ logs, snapshots, epochs, others }: DataDirectory): DataFileDescription[] {
  const numbers = EPOCH_FILE_NAMES.flatMap((name): DataFileDescription[] => {
    const epoch = epochs[name];
    if (epoch === null) return [];
    return [{ name, says: Number.isNaN(epoch) ? 'not a number' : String(epoch), notes: [] }];
  });
  const copies = [...logs, ...snapshots]
    .filter(({ name, zxid }, i, all) =>
      all.some((other, j) => j < i && other.zxid === zxid && other.name[0] === name[0]),
    )
    .map(({ name }) => name);
  const odd: DataFileDescription[] = others.map((name) => ({ name, says: 'ignored by ZooKeeper', notes: [] }));
  return [...snapshots.map(describeSnapshot), ...logs.map(describeLog), ...numbers, ...odd].map((each) =>
    copies.includes(each.name)
      ? { ...each, notes: [...each.notes, 'A server reads this copy too. Move it out of the directory.'] }
      : each,
  );
}

/** Says which of a server's files seem to be missing; null if none do. */
export function describeMissingFiles(name: string, { logs, snapshots, epochs }: DataDirectory): string | null {
  const newest = snapshots.findLast(({ looksWhole, problem }) => looksWhole && problem === null)?.zxid;
  const epoch = epochs.currentEpoch ?? 0;
  if (logs.length === 0 && (epoch > 0 || (newest ?? 0) > 0)) {
    return `${name} has ${epoch > 0 ? `reached epoch ${epoch}` : 'a snapshot'} but has no transaction logs, so its latest writes may be missing here. If it has a separate dataLogDir, add that directory.`;
  }

  if (snapshots.length + logs.length === 0) return `${name} has no data, so it starts empty.`;

  if (snapshots.length === 0 && epochs.currentEpoch === null) {
    return `${name} has only transaction logs. If this is its dataLogDir, add its dataDir too.`;
  }

  const from = newest ?? 0;
  const later = logs.flatMap(({ txns }) => txns.find(({ zxid }) => zxid > from)?.zxid ?? [])[0];
  if (later === undefined || counterOf(later) <= 1 || later === from + 1) return null;
  return `${name} has no log of the transactions between ${zxidText(from)} and ${zxidText(later)}. A log file seems to be missing.`;
}

/** Describes which servers have a range of transactions. `stretch` refers to them by their index in `names`. */
export function describeHeldRange(stretch: ZxidRangeWithHolders, names: readonly string[]): string {
  const { holders, others } = stretch;
  const have = (places: readonly number[]): string =>
    `${places.map((place) => names[place] ?? '').join(', ')} ${places.length === 1 ? 'has' : 'have'}`;
  const who = holders.length === names.length ? 'All servers have' : `Only ${have(holders)}`;
  const differ = others.length === 0 ? '' : ` ${have(others)} different transactions with the same zxids.`;
  return `${who} ${range(stretch)} (${pluralize(stretch.count, 'transaction')}).${differ}`;
}

export const SYNC_MODE_TEXT = {
  DIFF: 'receives the missing transactions (DIFF)',
  TRUNC: "truncates what the leader doesn't have (TRUNC)",
  SNAP: 'receives a snapshot from the leader (SNAP)',
} as const;
