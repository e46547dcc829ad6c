/** Shows one client request in the workbench. */
import { getState } from '../../store/store.ts';
import { goTo } from '../controller.ts';
import { maximize, showPane } from '../navigate.ts';
import { setSelection } from '../select.ts';

/**
 * Pauses at the event that ended the request, restores the panes, and opens Inspect. A lesson or a presentation only
 * pauses there.
 */
export function showRequest(event: number): void {
  const { lessonProgress, isProjecting, route } = getState();
  goTo(event);
  if (lessonProgress !== null || isProjecting || route.page !== 'workbench') return;

  setSelection({ kind: 'event' });
  maximize(null);
  showPane('inspect');
}
