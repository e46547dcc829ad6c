/**
 * Keeps an overlay where it opened. React Aria follows a trigger that resizes, which would put another item under the
 * pointer.
 */
import { useCallback, useRef } from 'react';

/** Returns a popover's `getTargetRect`. It measures again only for another size of the window. */
export function useStillAnchor(): (trigger: Element) => DOMRect {
  const measured = useRef<{ readonly windowSize: string; readonly rect: DOMRect }>(null);
  return useCallback((trigger) => {
    const windowSize = `${innerWidth}×${innerHeight}`;
    if (measured.current?.windowSize !== windowSize) {
      measured.current = { windowSize, rect: trigger.getBoundingClientRect() };
    }
    return measured.current.rect;
  }, []);
}
