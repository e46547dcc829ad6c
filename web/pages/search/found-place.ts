/** Shows the place on a page that a search result names. */
import { useEffect, useRef, type RefObject } from 'react';
import { placeName } from './places.ts';
import './found-place.css';

/** Scrolls to the element and marks it. Returns a function that removes the mark. */
export function revealPlace(element: Element): () => void {
  const fits = element.getBoundingClientRect().height < innerHeight / 2;
  element.scrollIntoView({ block: fits ? 'center' : 'start' });
  element.toggleAttribute('data-found', true);
  return () => element.removeAttribute('data-found');
}

/** Returns a ref for a page, and reveals the element in it whose `data-place` is `place`. */
export function useFoundPlace(place: string): RefObject<HTMLDivElement | null> {
  const page = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = page.current?.querySelector(`[data-place="${CSS.escape(place)}"]`) ?? null;
    return element === null ? undefined : revealPlace(element);
  }, [place]);
  return page;
}

/** Returns the first row after `start` that has this name. Without `start`, it searches the whole page. */
export function findRow(page: Element, start: Element | undefined, name: string): Element | undefined {
  const isAfterStart = (row: Element): boolean =>
    start === undefined || (start.compareDocumentPosition(row) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0;
  return [...page.querySelectorAll('tbody tr')].find(
    (row) => isAfterStart(row) && placeName(row.firstElementChild?.textContent ?? '') === name,
  );
}
