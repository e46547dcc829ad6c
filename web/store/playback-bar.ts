/** What the playback bar holds, and how much room it takes. Every layout has a place for it, with the size of its lanes. */
import { EMBEDDED } from './embed.ts';
import type { PaneLayout, TabGroup } from './layout.ts';
import type { State } from './state.ts';

/** The panes that can take the lanes' place, since their time also runs sideways. */
export const TIMELINE_PANES = ['metrics', 'whole-run'] as const;
type TimelinePane = (typeof TIMELINE_PANES)[number];

export type PlaybackView = 'strip' | 'lanes' | TimelinePane;

export const isTimelinePane = (name: string): name is TimelinePane => TIMELINE_PANES.some((pane) => pane === name);

const STRIP_HEIGHT = { wide: 84, narrow: 152, cramped: 108 } as const;

/** A phone has no room for these below another pane, and an embed's author chose panes to show together. */
export function hasTabsBesideLanes({ isNarrow }: State): boolean {
  return !isNarrow && EMBEDDED === null;
}

export function playbackView(state: State): PlaybackView {
  const { route, maximized, recentPanes, wantsLanes, isNarrow } = state;
  if (route.page === 'compare' || (maximized !== null && !isTimelinePane(maximized) && !isNarrow)) return 'strip';

  const tab = recentPanes.find(isTimelinePane);
  if (hasTabsBesideLanes(state) && tab !== undefined) return tab;
  if (wantsLanes !== null) return wantsLanes ? 'lanes' : 'strip';

  return EMBEDDED?.panes.includes('timeline') === true ? 'lanes' : 'strip';
}

/**
 * Gives the bar its size in a layout. Each view has an ID of its own, so that the user's size for one doesn't apply to
 * another.
 */
export function placePlaybackBar(layout: PaneLayout, state: State): PaneLayout {
  if (!('panes' in layout)) {
    return { ...layout, parts: layout.parts.map((part) => placePlaybackBar(part, state)) };
  }
  if (layout.panes.includes('timeline')) return playbackGroup(layout, state);
  return hasTabsBesideLanes(state)
    ? { ...layout, panes: layout.panes.filter((pane) => !isTimelinePane(pane)) }
    : layout;
}

function playbackGroup(lanes: TabGroup, state: State): TabGroup {
  const view = playbackView(state);
  if (view === 'lanes') return lanes;
  if (view !== 'strip') return { id: view, size: '48%', min: 160, panes: [view, 'timeline'] };

  // A low phone that has Logs below the picture gives up the strip itself.
  const isCramped = !state.isTall && state.run?.isAboutRepair === true && state.run.isDemonstration;
  const onPhone = isCramped ? 'cramped' : 'narrow';
  const size = STRIP_HEIGHT[state.isNarrow ? onPhone : 'wide'];
  return { id: `strip-${size}`, size, min: size, max: size, panes: lanes.panes };
}
