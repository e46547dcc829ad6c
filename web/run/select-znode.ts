/** Selecting a znode brings Inspect to the front, and closing it goes back to the tab that it covered. */
import { getState, update } from '../store/store.ts';
import { hasInspectBesideZnodes, isPaneVisible, withPaneFirst } from '../store/visible-panes.ts';
import { setSelection } from './select.ts';

export function selectZnode(path: string): void {
  if (hasInspectBesideZnodes(getState())) {
    update((draft) => void (draft.recentPanes = withPaneFirst(draft.recentPanes, 'inspect')));
  }
  setSelection({ kind: 'znode', path });
}

export function deselectZnode(): void {
  if (isPaneVisible(getState(), 'inspect')) {
    update((draft) => void (draft.recentPanes = draft.recentPanes.filter((pane) => pane !== 'inspect')));
  }
  setSelection({ kind: 'event' });
}
