/** The button that unfolds the lanes, and their tabs. */
import { useEffect, type KeyboardEvent, type ReactElement } from 'react';
import { returnFocus } from '../../browser/focus.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { showLanes } from '../../run/lanes.ts';
import { showPane } from '../../run/navigate.ts';
import { PANES } from '../../store/panes.ts';
import { hasTabsBesideLanes, isTimelinePane, TIMELINE_PANES, type PlaybackView } from '../../store/playback-bar.ts';
import { useStore } from '../../store/store.ts';
import { TIMELINE_TEXT } from '../../text/timeline.ts';

const TABS = ['lanes', ...TIMELINE_PANES] as const;

/**
 * Each view has a layout of its own, which mounts the bar again. This is the ID of the control that then gets the focus
 * back.
 */
let pressed: string | null = null;

function keepFocusOn(id: string): void {
  pressed = id;
}

function restoreFocus(): void {
  if (pressed !== null) returnFocus(pressed);
  pressed = null;
}

export function LaneSwitches({ view }: { readonly view: PlaybackView }): ReactElement | null {
  const hasTabs = useStore(hasTabsBesideLanes) && view !== 'strip';
  const isComparing = useStore(({ route }) => route.page === 'compare');
  useEffect(restoreFocus);
  if (isComparing) return null;

  const toggle = (): void => {
    keepFocusOn('timeline-fold');
    showLanes(view === 'strip');
  };

  return (
    <div className="timeline-switches">
      {hasTabs && <LaneTabs selected={view} />}
      <Button id="timeline-fold" className="timeline-fold" hasMenu aria-expanded={view !== 'strip'} onPress={toggle}>
        {PANES.timeline.title}
      </Button>
    </div>
  );
}

function LaneTabs({ selected }: { readonly selected: PlaybackView }): ReactElement {
  const select = (view = selected): void => {
    if (view === selected) return;
    keepFocusOn(`timeline-${view}`);
    if (isTimelinePane(view)) showPane(view);
    else showLanes(true);
  };
  const onKeyDown = ({ key }: KeyboardEvent): void => {
    const index = TABS.findIndex((view) => view === selected);
    if (key === 'ArrowLeft') select(TABS.at(index - 1));
    if (key === 'ArrowRight') select(TABS[(index + 1) % TABS.length]);
  };
  return (
    <div className="ui-tab-list" role="tablist" aria-label={PANES.timeline.title}>
      {TABS.map((view) => (
        <div
          key={view}
          id={`timeline-${view}`}
          className="ui-tab"
          role="tab"
          tabIndex={view === selected ? 0 : -1}
          aria-selected={view === selected}
          data-selected={view === selected || undefined}
          onClick={() => select(view)}
          onKeyDown={onKeyDown}
        >
          {view === 'lanes' ? TIMELINE_TEXT.lanes : PANES[view].title}
        </div>
      ))}
    </div>
  );
}
