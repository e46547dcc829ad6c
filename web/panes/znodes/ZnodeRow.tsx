/** One row of the tree: a znode with its value or its versions, or a fold that names its first members. */
import type { ReactElement, ReactNode } from 'react';
import type { ViolationMark } from '../../../src/explain/steps/explanation.ts';
import type { TreeViewModel, TreeRow } from '../../../src/view/znodes/view-model.ts';
import { Icon } from '../../browser/icons.tsx';
import type { Highlight } from '../../run/highlight.ts';
import { deselectZnode, selectZnode } from '../../run/select-znode.ts';
import * as words from '../../text/znodes.ts';
import { showChildren, toggleRow } from './browsing.ts';
import { ServersWithVersion } from './Holders.tsx';
import { fitNames, type PlacedZnode } from './layout.ts';
import { Excerpt } from './Value.tsx';
import { measureText } from '../ensemble/layout/text-fit.ts';

export interface TreeProps {
  readonly tree: TreeViewModel;
  readonly highlight: Highlight;
  /** The znode of the current step; null for none. */
  readonly stepPath: string | null;
  readonly marks: readonly Extract<ViolationMark, { readonly on: 'znode' }>[];
  readonly find: string;
  readonly matches: readonly string[];
}

interface Props extends TreeProps, PlacedZnode {
  readonly isStop: boolean;
  readonly onFocus: (key: string) => void;
}

/** Room for a fold's count. */
const COUNT_WIDTH = 70;

export function captionOf(row: TreeRow, { tree, marks }: TreeProps, room = Infinity): string {
  const nameOf = (node: number): string => tree.servers.find((server) => server.node === node)?.name ?? '';
  return (
    marks.find(({ path }) => path === row.key)?.label ??
    words.znodeCaption(row, nameOf, (text) => measureText(text) <= room)
  );
}

export function activate(row: TreeRow, { highlight, tree }: TreeProps): void {
  if (row.folded > 0) toggleRow(row, tree.rows);
  else if (highlight.path === row.key) deselectZnode();
  else selectZnode(row.key);
}

/** Whether the selected zxid or client has something to do with the znode. */
function isRelated({ facts: { versions, pending, watchers } }: TreeRow, { zxid, client }: Highlight): boolean {
  if (client !== null) return watchers.includes(client) || versions.some(({ state }) => state?.owner === client);
  return pending.some((write) => write.zxid === zxid) || versions.some(({ state }) => state?.mzxid === zxid);
}

function kindOf({ folded, facts }: TreeRow): string {
  const [state] = facts.versions.flatMap((version) => version.state ?? []);
  if (state === undefined) return folded > 0 ? 'fold' : 'ghost';
  return state.owner === null ? 'persistent' : 'ephemeral';
}

export function ZnodeRow(props: Props): ReactElement {
  const { tree, highlight, marks, row, x, y, room, isInner, isStop, onFocus } = props;
  const { key, facts, folded, children, isOpen, depth, lines } = row;
  const version = facts.versions.find(({ state }) => state !== null);
  const mark = marks.find(({ path }) => path === key);
  const shown =
    facts.versions.find(({ nodes }) => mark?.nodes.some((node) => nodes.includes(node)))?.state ?? version?.state;
  const caption = captionOf(row, props, props.captionRoom);
  const value = lines === 1 && !!shown && words.excerptText(shown) !== '' && <Excerpt state={shown} />;
  const hasData = !isInner && value !== false;
  const holders = facts.versions.length > 1 && lines === 1 && version !== undefined && (
    <ServersWithVersion servers={tree.servers} versions={facts.versions} version={version} />
  );
  // An open znode has one line below its dot. In a large tree, the next name may need that room.
  const belowDot = isInner && mark === undefined && (holders || (tree.isSmall && value));
  return (
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events -- the tree handles the keys
    <div
      role="treeitem"
      className="znode"
      tabIndex={isStop ? 0 : -1}
      title={
        folded > 0 ? words.toggleTitle(words.znodeCountText(folded), false) : `${key}\n${captionOf(row, props)}`.trim()
      }
      aria-level={depth + 1}
      aria-selected={highlight.path === key}
      aria-expanded={children + folded > 0 ? isOpen : undefined}
      data-wrapped={props.isWrapped || undefined}
      data-inner={isInner || undefined}
      data-kind={kindOf(row)}
      data-calm={(!tree.isSmall && !row.isDiffering) || undefined}
      data-quiet={`${key}/`.startsWith('/zookeeper/') || undefined}
      data-related={key === props.stepPath || isRelated(row, highlight) || undefined}
      data-bad={mark === undefined ? undefined : true}
      style={isInner ? { left: x, top: y, width: room } : { left: x, top: y }}
      onFocus={() => onFocus(key)}
      onClick={() => activate(row, props)}
    >
      <Toggle row={row} tree={tree} className="znode-dot" />
      <span className="znode-label">
        <span className="znode-line">
          {row.skipped !== null && <SkippedSiblings parent={row.skipped} />}
          {folded === 0 && (
            <b translate="no">{props.matches.includes(key) ? markMatch(props.name, props.find) : props.name}</b>
          )}{' '}
          {hasData && value}{' '}
          <HiddenZnodes
            row={row}
            tree={tree}
            width={hasData || (tree.isSmall && folded === 0) ? null : room - COUNT_WIDTH - 6 * caption.length}
          />
          {!isInner && <Watchers names={facts.watchers} />}
        </span>{' '}
        <small>
          {isInner && <Watchers names={facts.watchers} />}
          {belowDot || (caption !== '' && <span>{caption}</span>)}
        </small>
      </span>
      {!isInner && holders}
      <VersionLines row={row} tree={tree} />
    </div>
  );
}

/** The search may span several rows' names, of which this one has the last. */
function markMatch(name: string, find: string): ReactNode {
  const lowerName = name.toLowerCase();
  const wanted = find
    .toLowerCase()
    .match(/[^\s/]+/g)
    ?.findLast((part) => lowerName.includes(part));
  if (wanted === undefined) return name;

  const at = lowerName.lastIndexOf(wanted);
  return [
    name.slice(0, at),
    <mark key="match">{name.slice(at, at + wanted.length)}</mark>,
    name.slice(at + wanted.length),
  ];
}

type PartProps = Pick<Props, 'row' | 'tree'>;

function VersionLines({ row: { facts, lines }, tree }: PartProps): ReactElement[] {
  return facts.versions.slice(0, lines - 1).map((version) => {
    const { state, nodes } = version;
    const hasData = state !== null && words.excerptText(state) !== '';
    return (
      <span key={nodes[0]} className="znode-version">
        {hasData ? (
          <Excerpt state={state} />
        ) : (
          <small>{words.ZNODES_TEXT[state === null ? 'missing' : 'noData']}</small>
        )}
        <small className="znode-status">{words.versionStatusText(version)}</small>
        <ServersWithVersion servers={tree.servers} versions={facts.versions} version={version} />
      </span>
    );
  });
}

/** `width` is the room for names; null for only a count. */
function HiddenZnodes({ row, tree, width }: PartProps & { readonly width: number | null }): ReactElement | null {
  if (row.hiddenNames.length === 0) return null;
  const names = width === null ? [] : fitNames(row.hiddenNames, width);
  const rest = row.children + row.folded - names.length;
  return (
    <Toggle row={row} tree={tree} className="znode-hidden">
      {names.length > 0 && (
        <span className="znode-names" translate="no">
          {names.join(', ')}
        </span>
      )}{' '}
      {rest > 0 && <span className="tag">{words.hiddenCountText(rest, names.length > 0)}</span>}
    </Toggle>
  );
}

/** A target for the pointer only. The keyboard opens and closes znodes with the arrow keys. */
function Toggle({
  row,
  tree,
  className,
  children,
}: PartProps & { readonly className: string; readonly children?: ReactNode }): ReactElement {
  const canToggle = row.children > 0;
  return (
    <span
      className={className}
      role="presentation"
      title={canToggle ? words.toggleTitle(row.name, row.isOpen) : undefined}
      onClick={(event) => {
        if (!canToggle) return;
        event.stopPropagation();
        toggleRow(row, tree.rows);
      }}
    >
      {children}
    </span>
  );
}

function SkippedSiblings({ parent }: { readonly parent: string }): ReactElement {
  return (
    <span
      className="znode-skipped"
      aria-hidden="true"
      title={words.toggleTitle(parent, false)}
      onClick={(event) => {
        event.stopPropagation();
        showChildren(parent);
      }}
    >
      <Icon name="more" />
    </span>
  );
}

function Watchers({ names }: { readonly names: readonly string[] }): ReactElement | null {
  if (names.length === 0) return null;
  return (
    <span className="znode-watch" title={words.watchedByText(names)}>
      <Icon name="eye" />
      <span className="hidden">{words.watchedByText(names)}</span>
      <span aria-hidden="true">{words.watcherNames(names)}</span>
    </span>
  );
}
