/** Media queries as React state. */
import { useCallback, useSyncExternalStore } from 'react';

/** Matches phones, which show one pane at a time and open menus as bottom drawers. */
export const NARROW_SCREEN_QUERY = '(max-width: 839px)';
/** Matches windows with room for the Ensemble, Znodes, and side panes in one row. */
export const WIDE_SCREEN_QUERY = '(min-width: 1200px)';
export const TALL_SCREEN_QUERY = '(min-height: 780px)';
export const TOUCH_QUERY = '(pointer: coarse)';

const lists = new Map<string, MediaQueryList>();

export function useMediaQuery(query: string): boolean {
  const list = lists.get(query) ?? matchMedia(query);
  lists.set(query, list);
  const subscribe = useCallback(
    (listener: () => void) => {
      list.addEventListener('change', listener);
      return () => list.removeEventListener('change', listener);
    },
    [list],
  );
  return useSyncExternalStore(subscribe, () => list.matches);
}
