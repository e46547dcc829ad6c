/** Draws the znodes and the branches between them. It's one tab stop, and the arrow keys move within it. */
import { useEffect, useRef, useState, type KeyboardEvent, type ReactElement } from 'react';
import type { TreeRow } from '../../../src/view/znodes/view-model.ts';
import type { Size } from '../../browser/use-size.ts';
import { ZNODES_TEXT } from '../../text/znodes.ts';
import { showChildren, toggleRow } from './browsing.ts';
import { placeZnodes } from './layout.ts';
import { activate, captionOf, ZnodeRow, type TreeProps } from './ZnodeRow.tsx';

const exists = ({ facts, folded }: TreeRow): boolean =>
  folded > 0 || facts.versions.some(({ state }) => state !== null);
const leadsToDifference = (row: TreeRow, differing: readonly TreeRow[]): boolean =>
  differing.some(({ key }) => `${key}/`.startsWith(`${row.key}/`));
const itemAt = (tree: HTMLElement | null, i: number): HTMLElement | undefined =>
  tree?.querySelectorAll<HTMLElement>('[role=treeitem]')[i];

export function ZnodeTree({ size, ...props }: TreeProps & { readonly size: Size }): ReactElement {
  const { tree, highlight, stepPath, marks, matches } = props;
  const { rows } = tree;
  const element = useRef<HTMLDivElement>(null);
  const { layout, placed, height } = placeZnodes(tree, size, (row) => captionOf(row, props));
  const [focused, setFocused] = useState('/');
  const stop = rows.some(({ key }) => key === focused) ? focused : '/';
  const differing = rows.filter(({ isDiffering }) => isDiffering);

  // Only a new target or a new size scrolls, so that opening a fold doesn't.
  const match = matches.find((path) => path === highlight.path) ?? matches[0];
  const target = match ?? highlight.path ?? marks[0]?.path ?? stepPath ?? differing[0]?.key;
  const scrolledTo = useRef('');
  useEffect(() => {
    const item = itemAt(
      element.current,
      rows.findIndex(({ key }) => key === target),
    );
    const goal = item === undefined ? '' : `${target} ${size.height} ${layout}`;
    if (goal !== scrolledTo.current) item?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
    scrolledTo.current = goal;
  }, [element, rows, target, size.height, layout]);

  const links = (isWanted: (row: TreeRow) => boolean): string =>
    placed.map(({ row, link }) => (isWanted(row) ? link : '')).join('');
  return (
    <div
      className="znode-tree"
      ref={element}
      role="tree"
      tabIndex={-1}
      aria-label={ZNODES_TEXT.tree}
      data-layout={layout}
      style={{ height }}
      onKeyDown={(event) => handleKey(event, stop, props)}
    >
      <svg width="100%" height={height} aria-hidden="true">
        <path d={links(exists)} />
        <path d={links((row) => !exists(row))} strokeDasharray="2 3" />
        <path d={links((row) => !tree.isSmall && leadsToDifference(row, differing))} className="znode-trail" />
      </svg>
      {placed.map((each) => (
        <ZnodeRow key={each.row.key} {...props} {...each} isStop={each.row.key === stop} onFocus={setFocused} />
      ))}
    </div>
  );
}

function handleKey(event: KeyboardEvent<HTMLElement>, stop: string, props: TreeProps): void {
  const { rows } = props.tree;
  const at = rows.findIndex(({ key }) => key === stop);
  const row = rows[at];
  if (row === undefined) return;

  const focus = (i: number): void => itemAt(event.currentTarget, i)?.focus();
  const press = (): void => {
    // A fold may vanish as it opens, and would take the focus with it.
    if (row.folded > 0) focus(at - 1);
    activate(row, props);
  };

  const open = (): unknown => (row.folded > 0 ? press() : row.children > 0 && toggleRow(row, rows));
  const goUp = (): void =>
    row.skipped === null ? focus(rows.findIndex(({ key }) => key === row.parent)) : showChildren(row.skipped);
  const action = {
    ArrowDown: () => focus(at + 1),
    ArrowUp: () => focus(at - 1),
    Home: () => focus(0),
    End: () => focus(rows.length - 1),
    ArrowRight: () => (row.isOpen ? focus(at + 1) : open()),
    ArrowLeft: () => (row.isOpen ? toggleRow(row, rows) : goUp()),
    Enter: press,
    ' ': press,
  }[event.key];
  if (action === undefined) return;

  event.preventDefault();
  event.stopPropagation();
  action();
}
