/** The Znodes pane: the trees of all servers laid over each other, or one server's tree compared with the leader's. */
import { Loading } from '../../browser/ui/Loading.tsx';
import { MenuTrigger } from 'react-aria-components';
import type { TreeViewModel } from '../../../src/view/znodes/view-model.ts';
import { useEffect, useRef, type ReactElement } from 'react';
import { Button } from '../../browser/ui/Button.tsx';
import { Menu, MenuItem } from '../../browser/ui/Menu.tsx';
import { PaneControls } from '../../browser/ui/Pane.tsx';
import { lazyWithPreload } from '../../browser/preloadable.ts';
import { useSize } from '../../browser/use-size.ts';
import { LiveSuspense } from '../../run/LiveSuspense.tsx';
import { stepFocus, useHighlight } from '../../run/highlight.ts';
import { useQuery } from '../../run/use-query.ts';
import { isRunPlaying } from '../../store/playback.ts';
import { visibleMarks } from '../../store/state.ts';
import { useStore } from '../../store/store.ts';
import { hasInspectBesideZnodes, isPaneVisible } from '../../store/visible-panes.ts';
import { notLoadedText, serverDownText, treeSummaryText, ZNODES_TEXT } from '../../text/znodes.ts';
import { browse, reveal, useBrowsing } from './browsing.ts';
import { FindField, Matches, Stepper } from './Find.tsx';
import { measureRoom } from './layout.ts';
import { ZnodeTree } from './ZnodeTree.tsx';
import './znodes.css';

const ZnodeCard = lazyWithPreload(async () => (await import('../inspect/ZnodeCard.tsx')).ZnodeCard);

export function ZnodesPane(): ReactElement {
  const { node: whose, opened, closed, find, matches } = useBrowsing();
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);

  // The server may have left the ensemble.
  const node = useStore(({ stage }) => (stage.servers.some((server) => server.node === whose) ? whose : -1));
  // The tree's view model arrives later than the ensemble's, so the tree may still be empty when the server is already
  // up.
  const isDown = useStore(({ stage }) =>
    stage.servers.every(
      (server) => (node !== -1 && server.node !== node) || server.role === 'down' || server.role === 'off',
    ),
  );

  const highlight = useHighlight();
  const marks = useStore(visibleMarks).flatMap((mark) => (mark.on === 'znode' ? [mark] : []));
  const stepPath = useStore((state) => stepFocus(state)?.path ?? null);
  const hasCard = useStore(
    (state) => state.selection.kind === 'znode' && !hasInspectBesideZnodes(state) && !isPaneVisible(state, 'inspect'),
  );
  const selected = highlight.path;
  useEffect(() => reveal(selected === null ? [] : [selected]), [selected]);

  // During playback, following each step's znode would reshuffle the rows.
  const isPlaying = useStore(isRunPlaying);
  const pinned = [...marks.map(({ path }) => path), ...(isPlaying || stepPath === null ? [] : [stepPath])];
  const answer = useQuery('tree', { node, opened, closed, selected, pinned, matches, ...measureRoom(size) });

  // The first query is sent before the pane is measured.
  const tree = answer !== undefined && (answer.room > 0 || answer.isSmall) ? answer : null;
  const name = tree?.servers.find((server) => server.node === node)?.name;
  const search = { node, text: find.trim(), selected };
  return (
    <>
      <PaneControls>
        <div className="znode-controls">
          <span className="znode-count">
            {search.text === '' ? (
              tree && <Stepper results={tree.differences} text={treeSummaryText(tree)} />
            ) : (
              <Matches request={search} />
            )}
          </span>
          <FindField value={find} request={search} />
          <MenuTrigger>
            <Button hasMenu>{name ?? ZNODES_TEXT.all}</Button>
            <ServerMenu servers={tree?.servers ?? []} node={node} onChoose={(chosen) => browse({ node: chosen })} />
          </MenuTrigger>
        </div>
      </PaneControls>
      <div className="znode-box" ref={box}>
        {tree === null && <Loading />}
        {tree?.rows.length === 0 && <p className="znodes-empty">{emptyText(name, isDown)}</p>}
        {tree !== null && tree.rows.length > 0 && (
          <ZnodeTree
            tree={tree}
            size={size}
            highlight={highlight}
            stepPath={stepPath}
            marks={marks}
            find={search.text}
            matches={matches}
          />
        )}
      </div>
      {hasCard && (
        <div className="znode-drawer">
          <LiveSuspense fallback={null}>
            <ZnodeCard />
          </LiveSuspense>
        </div>
      )}
    </>
  );
}

/** `name` is undefined for all servers. */
function emptyText(name: string | undefined, isDown: boolean): string {
  if (name === undefined) return isDown ? ZNODES_TEXT.allDown : ZNODES_TEXT.notLoaded;
  return isDown ? serverDownText(name) : notLoadedText(name);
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
