/** The workbench's panes, with dividers that resize them. */
import { useMemo, type ReactElement, type ReactNode } from 'react';
import { Button } from '../../browser/ui/Button.tsx';
import { Loading } from '../../browser/ui/Loading.tsx';
import { Pane } from '../../browser/ui/Pane.tsx';
import { LiveSuspense } from '../../run/LiveSuspense.tsx';
import { closeEditor, maximize, showPane } from '../../run/navigate.ts';
import { EMBEDDED } from '../../store/embed.ts';
import { pruneLayout, type PaneLayout, type TabGroup } from '../../store/layout.ts';
import { PANES, regionOf, type PaneName } from '../../store/panes.ts';
import {
  arrangedLayout,
  hasSettingsInRunBar,
  isPaneVisible,
  paneExists,
  selectedTab,
  tabGroups,
} from '../../store/visible-panes.ts';
import { getState, useStore } from '../../store/store.ts';
import { showsStoryRows } from '../../store/story.ts';
import { WORKBENCH_TEXT } from '../../text/page.ts';
import { PANE_COMPONENTS } from '../catalog.ts';
import { ResultAnnouncement, Results } from '../../panes/result/LazyResults.tsx';
import { SplitLayout } from '../../panes/SplitLayout.tsx';
import { ErrorBoundary } from '../../browser/ui/ErrorBoundary.tsx';
import type { State } from '../../store/state.ts';

export function Workbench(): ReactElement | null {
  // The text stands for the layout, which is a new object each time.
  const text = useStore((state) => JSON.stringify(shownLayout(state)));
  // oxlint-disable-next-line react-hooks/exhaustive-deps, react/memo-dependencies -- see above
  const shown = useMemo(() => shownLayout(getState()), [text]);
  return shown === null ? null : <SplitLayout layout={shown} Tabbed={Tabbed} regionOf={regionOf} />;
}

function shownLayout(state: State): PaneLayout | null {
  return pruneLayout(arrangedLayout(state), tabGroups(state).flat());
}

function Tabbed({ group }: { readonly group: TabGroup }): ReactElement {
  const { id, panes } = group;
  const pane = useStore((state) => selectedTab(panes, state.recentPanes)) ?? 'ensemble';

  // Story stays mounted behind a selected znode, so that it keeps its scroll position.
  const coversStory = useStore(
    ({ selection }) => selection.kind === 'znode' && pane === 'inspect' && panes.includes('story'),
  );
  const cards = useStore((state) => cardsBelow(state, group));
  const isBare = useStore((state) => pane === 'ensemble' && hasSettingsInRunBar(state));
  if (panes.includes('timeline')) {
    return <TimelinePane>{panes.length > 1 && <TimelineTab group={group} />}</TimelinePane>;
  }

  const tabs = panes.map((each) => ({ id: each, label: PANES[each].title }));
  return (
    <Pane
      label={regionOf(pane)}
      className={`pane-${id}${isBare ? ' is-bare' : ''}`}
      tabs={tabs}
      value={pane}
      covered={coversStory ? { id: 'story', content: <Content key="story" pane="story" /> } : undefined}
      onChange={showPane}
      corner={<PaneCornerButton pane={pane} group={group} />}
      footer={
        <>
          {cards === 'folded' && pane === 'ensemble' && <ResultAnnouncement />}
          {cards !== null && <Results shows={cards} />}
        </>
      }
    >
      <Content key={pane} pane={pane} />
    </Pane>
  );
}

/**
 * Returns the form of the results below a group. Story has the card among its rows, and the tabs beside it fold the
 * card into a row.
 */
function cardsBelow(state: State, { panes }: TabGroup): 'all' | 'overlay' | 'folded' | null {
  if (panes.includes('story')) return showsStoryRows(state) ? null : 'folded';

  // An embed without Story has the cards below its events. In a wide window, the events show them themselves.
  if (paneExists(state, 'story') || !panes.includes('events')) return null;
  if (!state.isBroad || state.isEditing) return 'overlay';
  return isPaneVisible(state, 'events') ? null : 'all';
}

export function TimelinePane({ children }: { readonly children?: ReactNode }): ReactElement {
  return (
    <section className="pane" aria-label={PANES.timeline.title} data-pane="timeline">
      <div className="pane-body">
        <Content pane="timeline" />
        {children}
      </div>
    </section>
  );
}

/** Takes the place of the lanes. Its tab is in the playback bar. */
function TimelineTab({ group }: { readonly group: TabGroup }): ReactElement {
  const [pane = 'metrics'] = group.panes;
  const { title } = PANES[pane];
  return (
    <div className="timeline-tab" role="tabpanel" aria-label={title}>
      <Pane
        label={title}
        className={`pane-${pane}`}
        tabs={[{ id: pane, label: title }]}
        value={pane}
        onChange={showPane}
        corner={<PaneCornerButton pane={pane} group={group} />}
      >
        <Content key={pane} pane={pane} />
      </Pane>
    </div>
  );
}

function Content({ pane }: { readonly pane: PaneName }): ReactElement {
  const Component = PANE_COMPONENTS[pane];
  const run = useStore((state) => state.run);
  return (
    <ErrorBoundary subject={run}>
      <LiveSuspense fallback={pane === 'timeline' ? null : <Loading />}>
        <Component />
      </LiveSuspense>
    </ErrorBoundary>
  );
}

function PaneCornerButton({ pane, group }: { readonly pane: PaneName; readonly group: TabGroup }): ReactElement | null {
  const isMaximized = useStore((state) => group.panes.some((each) => each === state.maximized));
  const isNarrow = useStore((state) => state.isNarrow);
  if (EMBEDDED !== null) return null;

  if (pane === 'editor') {
    return <Button variant="plain" icon="x" label={WORKBENCH_TEXT.closeEditor} onPress={closeEditor} />;
  }

  if (isMaximized) {
    return (
      <Button variant="plain" icon="min" label={WORKBENCH_TEXT.restore} keys="Esc" onPress={() => maximize(null)} />
    );
  }

  // No maximize button where the tabs need the whole row (narrow windows and the side group). Code needs one anyway.
  return pane !== 'code' && (isNarrow || group.id === 'side') ? null : (
    <Button
      variant="plain"
      icon="max"
      label={WORKBENCH_TEXT.maximize(PANES[pane].title)}
      onPress={() => maximize(pane)}
    />
  );
}
