/** The Znodes pane: the trees of all servers laid over each other, or one server's tree compared with the leader's. */
import { useState, type ReactElement } from 'react';
import { MenuTrigger } from 'react-aria-components';
import type { TreeViewModel, TreeRow, TreeRequest } from '../../../src/view/znodes/view-model.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { Menu, MenuItem } from '../../browser/ui/Menu.tsx';
import { PaneControls, PaneNote } from '../../browser/ui/Pane.tsx';
import { SegmentedControl } from '../../browser/ui/Segmented.tsx';
import { stepFocus, useHighlight } from '../../run/highlight.ts';
import { useQuery } from '../../run/use-query.ts';
import { visibleMarks } from '../../store/state.ts';
import { useStore } from '../../store/store.ts';
import { notLoadedText, serverDownText, treeSummaryText, ZNODES_TEXT } from '../../text/znodes.ts';
import type { ZnodeLayoutMode } from './layout.ts';
import { ZnodeDetail } from './ZnodeDetail.tsx';
import { ZnodeTree } from './ZnodeTree.tsx';
import './znodes.css';

type Folding = Pick<TreeRequest, 'opened' | 'closed' | 'unfolded'>;

export function ZnodesPane(): ReactElement {
  const [chosen, setChosen] = useState<ZnodeLayoutMode | null>(null);
  const [layout, setLayout] = useState<ZnodeLayoutMode>('tree');
  const [whose, setWhose] = useState(-1);
  const [folding, setFolding] = useState<Folding>({ opened: [], closed: [], unfolded: [] });
  // Another scenario may have fewer servers.
  const node = useStore(({ stage }) => (stage.servers.some((server) => server.node === whose) ? whose : -1));
  // The tree's view model arrives later than the ensemble's, so the tree may still be empty when the server is already up.
  const isDown = useStore(({ stage }) =>
    stage.servers.every((server) => (node !== -1 && server.node !== node) || server.role === 'down' || server.role === 'off'),
  );
  const highlight = useHighlight();
  const marks = useStore(visibleMarks).flatMap((mark) => (mark.on === 'znode' ? [mark] : []));
  const stepPath = useStore((state) => stepFocus(state)?.path ?? null);
  const pinned = [highlight.path, ...marks.map(({ path }) => path), stepPath].filter((path) => path !== null);
  const tree = useQuery('tree', { node, ...folding, pinned }) ?? null;
  const name = tree?.servers.find((server) => server.node === node)?.name;
  return (
    <>
      <PaneNote>{tree !== null && treeSummaryText(tree)}</PaneNote>
      <PaneControls>
        <MenuTrigger>
          <Button hasMenu>{name ?? ZNODES_TEXT.all}</Button>
          <ServerMenu servers={tree?.servers ?? []} node={node} onChoose={setWhose} />
        </MenuTrigger>
        <SegmentedControl label={ZNODES_TEXT.layout} options={ZNODES_TEXT.layouts} value={chosen ?? layout} onChange={setChosen} />
      </PaneControls>
      {tree?.rows.length === 0 && <p className="znodes-empty">{emptyText(name, isDown)}</p>}
      {tree !== null && tree.rows.length > 0 && (
        <ZnodeTree
          tree={tree}
          chosen={chosen}
          onLayout={setLayout}
          highlight={highlight}
          stepPath={stepPath}
          marks={marks}
          onToggle={(row) => setFolding(toggleRow(folding, row))}
        />
      )}
      {tree !== null && tree.detail !== null && (
        <ZnodeDetail facts={tree.detail} servers={tree.servers} isSelected={highlight.path !== null} marks={marks} />
      )}
    </>
  );
}

/** `name` is undefined for all servers. */
function emptyText(name: string | undefined, isDown: boolean): string {
  if (name === undefined) return isDown ? ZNODES_TEXT.allDown : ZNODES_TEXT.notLoaded;
  return isDown ? serverDownText(name) : notLoadedText(name);
}

/** Closing a znode also refolds its children. */
function toggleRow({ opened, closed, unfolded }: Folding, { key, folded, isOpen }: TreeRow): Folding {
  if (folded > 0) return { opened, closed, unfolded: [...unfolded, key] };
  const without = (paths: readonly string[]): string[] => paths.filter((path) => path !== key);
  if (!isOpen) return { opened: [...without(opened), key], closed: without(closed), unfolded };
  return { opened: without(opened), closed: [...closed, key], unfolded: unfolded.filter((fold) => !fold.startsWith(`${key}//`)) };
}

interface ServerMenuProps extends Pick<TreeViewModel, 'servers'> {
  readonly node: number;
  readonly onChoose: (node: number) => void;
}

function ServerMenu({ servers, node, onChoose }: ServerMenuProps): ReactElement {
  return (
    <Menu title={ZNODES_TEXT.whose}>
      <MenuItem label={ZNODES_TEXT.all} isChecked={node === -1} onAction={() => onChoose(-1)} />
      {servers.map((server) => (
        <MenuItem
          key={server.node}
          label={server.name}
          hint={server.isUp ? '' : ZNODES_TEXT.isDown}
          isChecked={node === server.node}
          onAction={() => onChoose(server.node)}
        />
      ))}
    </Menu>
  );
}
