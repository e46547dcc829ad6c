/** Changes the selection, which every pane highlights. */
import type { Selection } from '../../src/view/inspector/selection.ts';
import { update } from '../store/store.ts';
import { refreshFrame } from './controller.ts';

export function setSelection(selection: Selection): void {
  update((draft) => {
    draft.selection = selection;
    if (selection.kind === 'server') draft.selectedServer = selection.node;
  });
  refreshFrame();
}
