/**
 * Returns a page to the reader's place after Back, Forward, a reload, or a link back. Browsers do that only for the
 * window.
 */
import { useEffect } from 'react';
import { saveScrollPlace, takeScrollPlace } from '../../site/scroll-place.ts';
import { useStore } from '../../store/store.ts';

const SAVE_DELAY_MS = 200;
const READER_EVENTS = ['wheel', 'pointerdown', 'keydown'];

/** It comes after the page, so that it overrides the page's own jump to its top or to a section. */
export function ScrollMemory(): null {
  const id = useStore(({ route }) => route.id);

  useEffect(() => {
    const main = document.querySelector('main');
    if (main === null) return undefined;

    const visit = new AbortController();
    void restorePlace(main, visit.signal).then(() => trackPlace(main, visit.signal));
    return () => visit.abort();
    // oxlint-disable-next-line react/exhaustive-effect-dependencies
  }, [id]);

  return null;
}

/** A page may still be growing, so this keeps trying until the place exists or the reader takes over. */
function restorePlace(main: HTMLElement, signal: AbortSignal): Promise<void> {
  const top = takeScrollPlace();
  if (top === null) return Promise.resolve();

  return new Promise((resolve) => {
    const stop = (): void => {
      observer.disconnect();
      resolve();
    };

    const scroll = (): void => {
      main.scrollTop = top;
      if (main.scrollTop > top - 1) stop();
    };

    const observer = new MutationObserver(scroll);
    observer.observe(main, { subtree: true, childList: true });
    for (const type of READER_EVENTS) addEventListener(type, stop, { signal, capture: true, passive: true });
    signal.addEventListener('abort', stop);
    scroll();
  });
}

function trackPlace(main: HTMLElement, signal: AbortSignal): void {
  let timer = 0;
  const save = (): void => saveScrollPlace(main.scrollTop);
  const saveSoon = (): void => {
    const address = location.hash;
    clearTimeout(timer);
    timer = window.setTimeout(() => !signal.aborted && location.hash === address && save(), SAVE_DELAY_MS);
  };

  main.addEventListener('scroll', saveSoon, { signal });
  // A click may leave the page before the delay is over.
  addEventListener('click', save, { signal, capture: true });
}
