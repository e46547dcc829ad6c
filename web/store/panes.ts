/** The workbench's panes. The layouts, the palette, and `?embed=` are all derived from this record. */
import { WORKBENCH_TEXT, PANE_TITLES } from '../text/page.ts';

/**
 * Where a pane is in a wide window: `main` is the place of Znodes, `bottom` that of Logs, and `side` is the right
 * column. Narrower layouts merge these places. A `fixed` pane is never a tab, so each layout positions it by name.
 */
export type PanePlace = 'main' | 'bottom' | 'side' | 'fixed';

interface PaneDefinition {
  readonly title: string;
  readonly place: PanePlace;
  /** Whether it's a part of Story or Inspect, which stands alone only in a lesson or an embed that names it. */
  readonly isPart?: true;
}

/** Tabs appear in this order. */
export const PANES = {
  ensemble: { title: PANE_TITLES.ensemble, place: 'fixed' },
  znodes: { title: PANE_TITLES.znodes, place: 'main' },
  logs: { title: PANE_TITLES.logs, place: 'bottom' },
  messages: { title: PANE_TITLES.messages, place: 'bottom', isPart: true },
  'whole-run': { title: PANE_TITLES.wholeRun, place: 'bottom' },
  metrics: { title: PANE_TITLES.metrics, place: 'bottom' },
  timeline: { title: PANE_TITLES.timeline, place: 'fixed' },
  story: { title: PANE_TITLES.story, place: 'side' },
  inspect: { title: PANE_TITLES.inspect, place: 'side' },
  code: { title: PANE_TITLES.code, place: 'side' },
  events: { title: PANE_TITLES.events, place: 'side', isPart: true },
  invariants: { title: PANE_TITLES.invariants, place: 'side', isPart: true },
  console: { title: PANE_TITLES.console, place: 'side', isPart: true },
  protocol: { title: PANE_TITLES.protocol, place: 'side', isPart: true },
  election: { title: PANE_TITLES.election, place: 'side', isPart: true },
  editor: { title: PANE_TITLES.editor, place: 'fixed' },
} as const satisfies Record<string, PaneDefinition>;

export type PaneName = keyof typeof PANES;

export const PANE_NAMES: readonly PaneName[] = Object.keys(PANES).filter((name): name is PaneName => name in PANES);

/**
 * The accessible name of a pane's region. It follows the pane's place in a wide window, so that it's the same in every
 * layout.
 */
export function regionOf(pane: PaneName): string {
  const { title, place } = PANES[pane];
  if (place === 'side') return WORKBENCH_TEXT.side;
  return place === 'bottom' ? PANES.logs.title : title;
}
