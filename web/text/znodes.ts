/** Text of the Znodes pane. */
import { formatCount, pluralize } from '../../src/base/english.ts';
import { zxidText } from '../../src/base/zxid.ts';
import type { TreeViewModel, TreeRow } from '../../src/view/znodes/view-model.ts';
import type { PendingWrite, ZnodeState, ZnodeVersion } from '../../src/view/znodes/znode-facts.ts';

export const ZNODES_TEXT = {
  tree: 'Znode tree',
  whose: 'Show the tree of',
  all: 'All servers',
  layout: 'Layout',
  layouts: [
    { id: 'tree', label: 'Tree' },
    { id: 'list', label: 'List' },
  ],
  isDown: 'down',
  allDown: 'No server is running. A server keeps its tree in memory and rebuilds it from disk when it starts.',
  notLoaded: 'No tree has been loaded yet. A server rebuilds its tree from disk as it starts.',
  missing: 'doesn’t exist',
  stale: 'stale',
  uncommitted: 'not committed',
  close: 'Close the details',
} as const;

export const serverDownText = (name: string): string => `${name} is down. It will rebuild its tree from disk when it starts.`;
export const notLoadedText = (name: string): string => `${name} hasn’t loaded its tree from disk yet.`;
export const znodeCountText = (n: number): string => (n === 1 ? '1 znode' : `${formatCount(n)} znodes`);
export const znodeDetailsLabel = (path: string): string => `Details of ${path}`;
export const onServersText = (names: string): string => `on ${names}`;
export const formatOutOf = (n: number, all: number): string => `${n} of ${all}`;
export const toggleTitle = (name: string, isOpen: boolean): string => `${isOpen ? 'Collapse' : 'Expand'} ${name}`;
export const versionCountText = (n: number): string => (n === 1 ? '' : `${n} versions`);
export const watchedByText = (watchers: readonly string[]): string => `Watched by ${watchers.join(', ')}`;
export const watcherNames = (watchers: readonly string[]): string =>
  watchers.length > 2 ? pluralize(watchers.length, 'watch', 'watches') : watchers.join(', ');
export const dataText = (data: string | null): string => data ?? 'null';

export function treeSummaryText({ differences, znodes, comparedWith, rows }: TreeViewModel): string {
  if (differences === 0) return rows.length === 0 ? '' : znodeCountText(znodes);
  return `${formatCount(differences)} ${differences === 1 ? 'differs' : 'differ'}${comparedWith === '' ? '' : ` from ${comparedWith}`}`;
}

export function namesText(names: readonly string[]): string {
  if (names.length > 3) return `${names.length} servers`;
  return names.length === 3 ? `${names[0]}, ${names[1]}, and ${names[2]}` : names.join(' and ');
}

export function statText({ version, mzxid, isCommitted }: ZnodeState): string {
  return `${isCommitted ? `version ${version} · ` : ''}mzxid ${zxidText(mzxid)}`;
}

export function znodeKindText({ owner, lifetime }: ZnodeState): string {
  if (owner !== null) return `ephemeral, owned by ${owner}`;
  return lifetime === null ? '' : lifetime === 'container' ? lifetime : `TTL ${formatCount(lifetime)} ms`;
}

export const aclText = (acl: string): string => `ACL ${acl}`;

export function pendingWriteText({ zxid, data }: PendingWrite, exists: boolean): string {
  return `${data === null ? 'delete ' : exists ? `${data === '' ? 'write' : quoted(data)} ` : ''}proposed in ${zxidText(zxid)}`;
}

const quoted = (data: string): string => `“${data.length > 12 ? `${Array.from(data).slice(0, 11).join('')}…` : data}”`;

/** The line under a znode's name. A difference between servers matters most, then a pending write, then the znode's kind. */
export function znodeCaption({ facts, folded, isOpen, differBelow }: TreeRow, nameOf: (node: number) => string): string {
  const [first, second] = facts.versions;
  const [write] = facts.pending;
  if (first !== undefined && second !== undefined) return difference(first, second, folded > 0, nameOf);
  if (write !== undefined) return folded > 0 ? 'with pending writes' : pendingWriteText(write, first?.state !== null);
  if (differBelow > 0 && !isOpen)
    return folded > 0 ? 'with differences below' : `${formatCount(differBelow)} below ${differBelow === 1 ? 'differs' : 'differ'}`;
  if (folded > 0) return 'the same everywhere';
  if (first === undefined || first.state === null) return ZNODES_TEXT.missing;
  return first.state.isCommitted ? znodeKindText(first.state) : ZNODES_TEXT.uncommitted;
}

function difference(
  { state: mine }: ZnodeVersion,
  { state, nodes }: ZnodeVersion,
  isFold: boolean,
  nameOf: (node: number) => string,
): string {
  const who = namesText(nodes.map(nameOf));
  if (state === null) return `missing on ${who}`;
  if (mine === null) return `only on ${who}`;
  if (isFold) return `different on ${who}`;
  const has = `${state.isStale ? 'still ' : ''}${nodes.length === 1 ? 'has' : 'have'}`;
  if (state.data !== mine.data) return `${who} ${has} ${state.data === null || state.data === '' ? 'no data' : quoted(state.data)}`;
  return `${who} ${has} ${state.mzxid === mine.mzxid ? 'a different ACL' : `mzxid ${zxidText(state.mzxid)}`}`;
}
