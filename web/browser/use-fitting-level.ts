/** Hook for content that has ever shorter forms. They're all tried before the browser paints. */
import { useLayoutEffect, useState, useSyncExternalStore, type RefObject } from 'react';

/** Allows for rounding, in pixels. */
const TOLERANCE = 0.5;

/**
 * Returns the lowest level at which the element's children fit inside it. `content` must change whenever they or their
 * room do.
 */
export function useFittingLevel(
  ref: RefObject<Element | null>,
  content: string,
  levelMax: number,
  overflows = isOverflowing,
): number {
  const fontStatus = useSyncExternalStore(subscribeToFonts, () => document.fonts.status);
  const key = `${fontStatus} ${content}`;
  const [tried, setTried] = useState({ key, level: 0 });
  const level = tried.key === key ? tried.level : 0;

  useLayoutEffect(() => {
    if (level < levelMax && ref.current !== null && overflows(ref.current)) setTried({ key, level: level + 1 });
  }, [ref, key, level, levelMax, overflows]);

  return level;
}

function subscribeToFonts(onChange: () => void): () => void {
  document.fonts.addEventListener('loadingdone', onChange);
  return () => document.fonts.removeEventListener('loadingdone', onChange);
}

function isOverflowing(element: Element): boolean {
  if (element.scrollWidth > element.clientWidth) return true;

  // A touch target may be taller than its row, so `scrollHeight` would be too strict.
  const bottom = (element.lastElementChild?.getBoundingClientRect().bottom ?? 0) + element.scrollTop;
  return bottom > element.getBoundingClientRect().bottom + TOLERANCE;
}
