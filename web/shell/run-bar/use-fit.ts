/**
 * Shortens the run bar's labels until its controls fit. What it holds depends on the run, so the window's width alone
 * can't say.
 */
import { useLayoutEffect, type RefObject } from 'react';

/** The stylesheets say what each level of `data-tight` hides. */
const LEVELS = 8;
/** A title may be cut to this many pixels before anything else gives way. */
const TITLE_WIDTH_MIN = 170;

export function useFit(ref: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const bar = ref.current;
    if (bar === null) return undefined;

    let length = 0;
    const refit = (): void => {
      length = bar.textContent.length;
      fit(bar);
    };

    // A count changes many times a second, but seldom its number of digits.
    const changes = new MutationObserver(() => bar.textContent.length !== length && refit());
    changes.observe(bar, { childList: true, characterData: true, subtree: true });
    addEventListener('resize', refit);
    document.fonts.addEventListener('loadingdone', refit);
    refit();
    return () => {
      changes.disconnect();
      removeEventListener('resize', refit);
      document.fonts.removeEventListener('loadingdone', refit);
    };
  }, [ref]);
}

function fit(bar: HTMLElement): void {
  bar.dataset['tight'] = '';
  for (let level = 1; level <= LEVELS && isCrowded(bar); level++) bar.dataset['tight'] += ` ${level}`;
}

/** On a phone, the bar has no box of its own. */
function isCrowded(bar: HTMLElement): boolean {
  const title = bar.querySelector('.run-title > span');
  if (title === null || bar.clientWidth === 0) return false;
  return bar.scrollWidth > bar.clientWidth || title.clientWidth < Math.min(title.scrollWidth, TITLE_WIDTH_MIN);
}
