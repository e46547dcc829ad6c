/**
 * What the user has opened, closed, and searched for. It outlasts the pane, which is rebuilt whenever the layout
 * changes.
 */
import type { TreeRequest, TreeRow } from '../../../src/view/znodes/view-model.ts';
import { createStore } from '../../browser/create-store.ts';
import { getState, useStore } from '../../store/store.ts';

interface Browsing extends Pick<TreeRequest, 'node' | 'opened' | 'closed'> {
  readonly find: string;
  readonly matches: readonly string[];
  /** Another scenario starts afresh, but another branch or seed doesn't. */
  readonly scenarioText: string | null;
}

const FRESH: Browsing = { node: -1, opened: [], closed: [], find: '', matches: [], scenarioText: null };
const UNFOLD_BATCH = 25;

const store = createStore(FRESH);
const current = (): Browsing => (store.get().scenarioText === getState().scenario.text ? store.get() : FRESH);
const isBelow = (path: string, ancestor: string): boolean =>
  path !== ancestor && (ancestor === '/' || path.startsWith(`${ancestor}/`));

export function useBrowsing(): Browsing {
  const browsing = store.use();
  return useStore((state) => state.scenario.text === browsing.scenarioText) ? browsing : FRESH;
}

export function browse(change: Partial<Browsing>): void {
  store.set({ ...current(), ...change, scenarioText: getState().scenario.text });
}

/** Closes an open znode. A closed one or a fold shows one more batch of children. */
export function toggleRow({ facts: { path }, isOpen }: TreeRow, rows: readonly TreeRow[]): void {
  if (!isOpen) {
    return showChildren(
      path,
      rows.filter(({ parent, folded }) => parent === path && folded === 0).length + UNFOLD_BATCH,
    );
  }

  // The row itself stays, even if the room alone wouldn't show it.
  showChildren(path, 0);
  browse({ closed: [...current().closed, path] });
}

export function showChildren(path: string, count = UNFOLD_BATCH): void {
  const { opened, closed } = current();
  browse({
    opened: [...opened.filter((each) => each.path !== path), { path, count }],
    closed: closed.filter((each) => each !== path),
  });
}

/** Reopens whatever hides these znodes. */
export function reveal(paths: readonly string[]): void {
  const { closed } = current();
  const kept = closed.filter((ancestor) => !paths.some((path) => isBelow(path, ancestor)));
  if (kept.length < closed.length) browse({ closed: kept });
}
