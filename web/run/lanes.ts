/** Folds and unfolds the timeline's lanes. The browser remembers the choice, unless the page is embedded. */
import { EMBEDDED } from '../store/embed.ts';
import { hasTabsBesideLanes, isTimelinePane } from '../store/playback-bar.ts';
import { readSetting, saveSetting } from '../store/saved-settings.ts';
import { update } from '../store/store.ts';
import { refreshFrame } from './controller.ts';

export function restoreLanes(): void {
  const saved = EMBEDDED === null ? readSetting('lanes') : null;
  if (saved !== null) update((draft) => void (draft.wantsLanes = saved === 'unfolded'));
}

export function showLanes(isUnfolded: boolean): void {
  update((draft) => {
    draft.wantsLanes = isUnfolded;
    if (isTimelinePane(draft.maximized ?? '') || isUnfolded) draft.maximized = null;
    if (hasTabsBesideLanes(draft)) draft.recentPanes = draft.recentPanes.filter((pane) => !isTimelinePane(pane));
  });
  if (EMBEDDED === null) saveSetting('lanes', isUnfolded ? 'unfolded' : 'folded');
  refreshFrame();
}
