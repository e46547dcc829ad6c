/** Opens Messages' sequence chart from other panes. */
import { getState, update } from '../store/store.ts';
import { sendQuery } from './connection.ts';
import { goTo } from './controller.ts';
import { showPane } from './navigate.ts';
import { setSelection } from './select.ts';

/** Shows the exchange at the cursor. */
export function showExchange(): void {
  if (getState().selection.kind === 'zxid') setSelection({ kind: 'event' });
  update((draft) => {
    draft.spaceTime.showsAll = false;
    draft.pinnedExchange = null;
  });
  showPane('messages');
}

/** Goes to the end of the first takeover after an event, and shows it. */
export async function showTakeover(since: number): Promise<void> {
  const end = await sendQuery('takeoverEnd', { since });
  if (typeof end === 'number') goTo(end);
  showExchange();
}
