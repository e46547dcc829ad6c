/** Keeps Story's present in view. */
import { useLayoutEffect, useRef, type RefObject } from 'react';
import { useSize } from '../../browser/use-size.ts';

/** The share of the list's height that shows what comes next. */
const AHEAD_SHARE = 0.3;
/** Room for two rows before the open one. */
const BEHIND_PX = 52;
/** Room for an ordinary takeover's chart, and for one row before it. */
const CHART_PX = 520;
const BEFORE_CHART_PX = 26;

/** Scrolls whenever `moment` changes. A mere change of size doesn't take a reader away from where they've scrolled. */
export function usePresentInView(box: RefObject<HTMLElement | null>, content: RefObject<HTMLElement | null>, moment: string): void {
  const room = useSize(box).height;
  const { height } = useSize(content);
  const last = useRef({ moment: '', top: 0 });

  useLayoutEffect(() => {
    const list = box.current;
    if (list === null || room === 0) return;

    const expectedTop = Math.min(last.current.top, list.scrollHeight - list.clientHeight);
    const hasReaderScrolled = Math.abs(list.scrollTop - expectedTop) > 1;
    if (height === 0 || (moment === last.current.moment && hasReaderScrolled)) return;

    scrollToPresent(list);
    last.current = { moment, top: list.scrollTop };
  }, [box, moment, room, height]);
}

/** Scrolls as little as it takes to show the present and a bit of the future. If that doesn't fit, the current sentence comes first. */
function scrollToPresent(box: HTMLElement): void {
  const origin = box.getBoundingClientRect().top - box.scrollTop;
  const topOf = (element: Element): number => element.getBoundingClientRect().top - origin;
  const chart = box.querySelector('.story-open');
  if (chart !== null) {
    // It gets its room at once, so that nothing moves while it grows.
    const highest = topOf(chart) - BEFORE_CHART_PX;
    box.scrollTop = Math.min(highest, Math.max(box.scrollTop, topOf(chart) + CHART_PX - box.clientHeight));
    return;
  }

  const parts = [...box.querySelectorAll('[data-present]')];
  const numbered = box.querySelector('.violation-steps [aria-current]');
  const focus =
    numbered ?? box.querySelector('button[aria-current=step]') ?? parts.find(({ clientHeight }) => clientHeight > 0) ?? parts[0];
  const last = numbered ?? parts.at(-1);
  if (focus === undefined || last === undefined) return;

  const bottom = topOf(last) + last.clientHeight + AHEAD_SHARE * box.clientHeight;
  const rowTop = topOf(focus.closest('.story-row') ?? focus);
  box.scrollTop = Math.min(Math.max(Math.min(box.scrollTop, rowTop - BEHIND_PX), bottom - box.clientHeight), topOf(focus));
}
