/**
 * The znodes as a few rows. A parent keeps as many seats as its children have ever needed, so rows stay put while
 * others come and go. The work depends on the number of seats, and not on the tree's size.
 */

import { truncateText } from '../../../base/text.ts';
import { childPath, isValidPath, parentPath } from '../../../zookeeper/server/tree/path.ts';
import { isEphemeral } from '../../../zookeeper/server/tree/znode.ts';
import { countUpToEvent } from '../../record/binary-search.ts';
import { isUserNode, znodeDataText } from '../../record/znode-changes.ts';
import { firstNames, inTreeOrder } from '../../znodes/order.ts';
import { latestAt } from '../history.ts';
import { TEXT_MAX } from './exchanges.ts';
import { znodeAt, type PictureMoment } from './moment.ts';
import { shareSeats } from './seats.ts';
import { sequenceOf } from './sequence.ts';
import type { ZnodeVersion } from './znode-index.ts';

type RowContent =
  | {
      readonly kind: 'znode';
      readonly value: string;
      readonly isEphemeral: boolean;
      /** Whether it was created or changed a moment ago. */
      readonly isFresh: boolean;
      readonly oldValue: string | null;
      /** The session that last set it; null if none has since its creation. */
      readonly setBy: string | null;
      /** The number of its children, if they have no rows. */
      readonly folded: number;
    }
  /** missing: it doesn't exist, but a process watches it or has just asked for it. */
  | { readonly kind: 'deleted' | 'missing' }
  /** The other children of `path`. */
  | { readonly kind: 'more'; readonly count: number }
  /** Watched paths that are in no fold, usually because they don't exist. */
  | { readonly kind: 'others'; readonly count: number; readonly paths: readonly string[] };

/** A row of depth 0 shows its whole path. */
export type ZnodeRow = RowContent & { readonly key: string; readonly path: string; readonly depth: number };

/** Null is a vacant seat. */
export type ZnodeSeats = readonly (ZnodeRow | null)[];

export interface WantedPaths {
  /** These get a row even if their siblings are folded. */
  readonly ofStep: readonly string[];
  /** These keep their rows after they're deleted, and other znodes' changes are marked only as they happen. */
  readonly harmed: readonly string[];
  readonly urgent: readonly string[];
  readonly watched: readonly string[];
  /** Marks each znode's last change however old it is, for a caller that ends the marks itself. */
  readonly keepsChanges?: boolean;
}

interface TreeMoment extends PictureMoment, Pick<WantedPaths, 'harmed' | 'keepsChanges'> {
  /** Wanted paths that don't exist. */
  readonly absent: readonly string[];
}

const SEATS_MAX = 12;
/** Below a folded tree, these seats show the folded znodes that matter right now. */
const SPARE_SEATS = 2;
const STEP_ROWS_MAX = 4;
const DEPTH_MAX = 4;
/**
 * How long a change stays marked. An expiry's deletions are rare, so they can stay long enough to be read at full
 * speed.
 */
const FRESH_US = { step: 10_000, write: 600_000, expiry: 3_000_000 } as const;

const OTHERS_KEY = 'others';
const moreKey = (parent: string): string => `more ${parent}`;

export function seatZnodes(
  picture: PictureMoment,
  { ofStep, harmed, urgent, watched, keepsChanges = false }: WantedPaths,
): ZnodeSeats {
  if (picture.server === null) return [];
  const wanted = [...new Set([...ofStep, ...harmed, ...urgent, ...watched])].filter(isValidPath);
  const absent = wanted.filter((path) => znodeAt(picture, path) === null).slice(0, SEATS_MAX);
  const moment = { ...picture, absent, harmed, keepsChanges };

  const spare = countDemand(moment, '/', 0) > SEATS_MAX ? SPARE_SEATS : 0;
  const seats = seatChildren(moment, '/', 0, SEATS_MAX - spare);

  const hasNoRow = (path: string): boolean => isValidPath(path) && !seats.some((row) => row?.key === path);
  const outside = wanted.filter((path) => path === '/' || !isUserNode(path) || znodeAt(moment, path) === null);
  const expired = recentDeletions(moment, moment.index.deletions).filter(
    (each) => spare > 0 && each.endsSession && isFresh(moment, each),
  );
  const extras = [...new Set([...ofStep, ...harmed, ...urgent, ...expired.map(({ path }) => path), ...outside])].filter(
    hasNoRow,
  );
  const room = Math.max(SPARE_SEATS, Math.min(STEP_ROWS_MAX, ofStep.filter(hasNoRow).length));
  const rows = extras.slice(0, room).map((path) => describeRow(moment, path, 0, true));

  const paths = outside.filter((path) => hasNoRow(path) && !rows.some((row) => row?.key === path));
  if (paths.length > 0) rows.push({ kind: 'others', key: OTHERS_KEY, path: '/', depth: 0, count: paths.length, paths });
  return [...seats, ...rows, ...vacantSeats(spare - rows.length)];
}

/** Returns the key of the path's own row, or of the one that it's folded into; null for neither. */
export function findRowKey(seats: ZnodeSeats, path: string): string | null {
  const rowOf = (key: string): ZnodeRow | null | undefined => seats.find((row) => row?.key === key);
  if (rowOf(path) !== undefined) return path;
  if (seats.some((row) => row?.kind === 'others' && row.paths.includes(path))) return OTHERS_KEY;

  for (let below = path; below.startsWith('/') && below !== '/'; below = parentPath(below)) {
    const parent = parentPath(below);
    const row = rowOf(moreKey(parent)) ?? rowOf(parent);
    if (row?.kind === 'more' || (row?.kind === 'znode' && row.folded > 0)) return row.key;
  }

  return null;
}

function seatChildren(moment: TreeMoment, parent: string, depth: number, room: number): ZnodeSeats {
  if (room === 0) return [];
  const family = listFamily(moment, parent, room);
  const paths = family.paths.length > room ? family.paths.slice(0, room - 1) : family.paths;
  const count = countChildren(moment, parent) - paths.filter((path) => znodeAt(moment, path) !== null).length;
  const more: ZnodeRow[] = count > 0 ? [{ kind: 'more', key: moreKey(parent), path: parent, depth, count }] : [];

  const ownSeats = Math.min(room, family.seats);
  const demands = paths.map((path) => countDemand(moment, path, depth + 1));
  const shares = shareSeats(demands, room - ownSeats);
  const rows = paths.flatMap((path, i) => {
    const below = seatChildren(moment, path, depth + 1, shares[i] ?? 0);
    return [describeRow(moment, path, depth, below.length === 0), ...below];
  });

  return [...rows, ...more, ...vacantSeats(ownSeats - paths.length - more.length)];
}

/** Returns the number of seats for everything below `parent`. It stops counting once they can't fit. */
function countDemand(moment: TreeMoment, parent: string, depth: number): number {
  if (depth === DEPTH_MAX) return 0;
  const { paths, seats } = listFamily(moment, parent, SEATS_MAX);
  return paths.reduce((sum, path) => (sum > SEATS_MAX ? sum : sum + countDemand(moment, path, depth + 1)), seats);
}

/**
 * Returns the first children in order, with more than `room` of them if there are more. A deleted one keeps its seat
 * until it's needed.
 */
function listFamily(
  moment: TreeMoment,
  parent: string,
  room: number,
): { readonly paths: readonly string[]; readonly seats: number } {
  const { index, ensemble, absent } = moment;
  const znode = znodeAt(moment, parent);
  const names = znode === null ? [] : firstNames(znode.children, SEATS_MAX + 2);
  const existing = names.map((name) => childPath(parent, name)).filter(isUserNode);
  const family = index.families.get(parent);
  const peak = latestAt(family?.peaks, ensemble.world.events)?.seats ?? 0;

  const awaited = znode === null ? [] : absent.filter((path) => parentPath(path) === parent);
  const seats = Math.max(peak, existing.length + awaited.length);
  const gone = recentDeletions(moment, family?.deletions ?? []).filter(
    (each) => sequenceOf(each.path) === null || isFresh(moment, each),
  );
  const isCrowded = countChildren(moment, parent) > room;
  const others = [...new Set([...awaited, ...gone.map(({ path }) => path)])];
  const paths = inTreeOrder([
    ...existing,
    ...others.slice(0, (isCrowded ? seats : Math.min(seats, room)) - existing.length),
  ]);

  return { paths: parent === '/' ? inOrderOfCreation(moment, paths) : paths, seats };
}

/** At the top, a new znode goes last, so that it doesn't push whole subtrees aside. */
function inOrderOfCreation(moment: TreeMoment, paths: readonly string[]): string[] {
  const { ranks, versions } = moment.index;
  const rankOf = (path: string): number => {
    const first = versions.get(path)?.[0];
    const isCreated = first !== undefined && first.event <= moment.ensemble.world.events;
    if (isCreated) return ranks.get(path) ?? -1;
    return znodeAt(moment, path) === null ? ranks.size : -1;
  };
  return paths.toSorted((a, b) => rankOf(a) - rankOf(b));
}

function describeRow(moment: TreeMoment, path: string, depth: number, isFolded: boolean): ZnodeRow | null {
  const place = { key: path, path, depth };
  const znode = znodeAt(moment, path);
  const versions = latestVersions(moment, moment.index.versions.get(path) ?? []);
  if (znode === null) {
    const deletion = versions.findLast(({ text }) => text === null);
    if (deletion !== undefined && isFresh(moment, deletion)) return { ...place, kind: 'deleted' };
    return moment.absent.includes(path) ? { ...place, kind: 'missing' } : null;
  }

  // A commit is recorded a moment before the server applies it.
  const current = versions.findLast(({ zxid }) => zxid === znode.mzxid);
  const before = current?.isSet === true ? (versions.findLast(({ zxid }) => zxid < znode.mzxid)?.text ?? null) : null;
  const value = truncateText(znodeDataText(znode.data), TEXT_MAX);
  const isChanged = current !== undefined && isFresh(moment, current) && before !== value;
  return {
    ...place,
    kind: 'znode',
    value,
    isEphemeral: isEphemeral(znode),
    isFresh: isChanged,
    oldValue: isChanged ? before : null,
    setBy: current?.isSet === true ? current.session : null,
    folded: isFolded ? countChildren(moment, path) : 0,
  };
}

/** Leaves out /zookeeper. */
function countChildren(moment: PictureMoment, path: string): number {
  const znode = znodeAt(moment, path);
  return znode === null ? 0 : znode.children.length - Number(path === '/');
}

/** Newest first. */
function recentDeletions(moment: PictureMoment, deletions: readonly ZnodeVersion[]): ZnodeVersion[] {
  return latestVersions(moment, deletions)
    .filter(({ path }) => znodeAt(moment, path) === null)
    .reverse();
}

function latestVersions({ ensemble }: PictureMoment, versions: readonly ZnodeVersion[]): ZnodeVersion[] {
  const end = countUpToEvent(versions, ensemble.world.events);
  return versions.slice(Math.max(0, end - 2 * SEATS_MAX), end);
}

function isFresh({ time, harmed, keepsChanges }: TreeMoment, { at, endsSession, path, text }: ZnodeVersion): boolean {
  if (keepsChanges === true || (harmed.includes(path) && text === null)) return true;
  if (harmed.length > 0 && !harmed.includes(path)) return time - at < FRESH_US.step;
  return time - at < (endsSession ? FRESH_US.expiry : FRESH_US.write);
}

function vacantSeats(count: number): null[] {
  return Array.from({ length: Math.max(0, count) }, () => null);
}
