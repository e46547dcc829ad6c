/** Lets keyboard users jump straight to a pane. Each link shows only while it has the focus. */
import type { ReactElement } from 'react';
import { PANE_NAMES, PANES, type PaneName } from '../../store/panes.ts';
import { useStore } from '../../store/store.ts';
import { selectedTab, tabGroups } from '../../store/visible-panes.ts';
import { WORKBENCH_TEXT } from '../../text/page.ts';

const TAB_STOPS = ':is(button, input, textarea, a[href], [tabindex]):not([tabindex="-1"], :disabled)';

function focusPane(pane: PaneName): void {
  const stops = [...document.querySelectorAll<HTMLElement>(`[data-pane="${pane}"] ${TAB_STOPS}`)];
  (stops.find((stop) => stop.matches('.timeline-play')) ?? stops.find((stop) => stop.checkVisibility()))?.focus();
}

export function SkipLinks(): ReactElement {
  const visible = useStore((state) =>
    tabGroups(state)
      .map((panes) => selectedTab(panes, state.recentPanes))
      .join(),
  );
  // Playback comes first, because it's the most used and the farthest away.
  const panes = PANE_NAMES.filter((pane) => visible.split(',').includes(pane)).sort(
    (a, b) => +(b === 'timeline') - +(a === 'timeline'),
  );
  return (
    <nav className="skip-links" aria-label={WORKBENCH_TEXT.skipLinks}>
      {panes.map((pane) => (
        <button key={pane} type="button" onClick={() => focusPane(pane)}>
          {WORKBENCH_TEXT.skipTo(PANES[pane].title)}
        </button>
      ))}
    </nav>
  );
}
