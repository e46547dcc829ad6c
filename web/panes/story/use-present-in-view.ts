/** Keeps Story's present in view. */
import { useLayoutEffect, useRef, type RefObject } from 'react';
import { useSize } from '../../browser/use-size.ts';

/** The share of the list's height that shows what comes next. */
const AHEAD_SHARE = 0.3;
/** Room for two rows before the open one. */
const BEHIND_PX = 52;
/** Room for an ordinary chart, and for a takeover's with its card. */
const CHART_PX = 520;
const TAKEOVER_PX = 740;
/** Room for a takeover's reasons, and for one row before them. */
const BEFORE_CHART_PX = 88;

/** Scrolls whenever `moment` changes. A mere change of size doesn't take a reader away from where they've scrolled. */
export function usePresentInView(
  box: RefObject<HTMLElement | null>,
  content: RefObject<HTMLElement | null>,
  moment: string,
  isOnChart = false,
): void {
  const room = useSize(box).height;
  const { height } = useSize(content);
  const last = useRef({ moment: '', top: 0 });

  useLayoutEffect(() => {
    const list = box.current;
    if (list === null || room === 0) return;

    const expectedTop = Math.min(last.current.top, list.scrollHeight - list.clientHeight);
    const hasReaderScrolled = Math.abs(list.scrollTop - expectedTop) > 1;
    if (height === 0 || (moment === last.current.moment && hasReaderScrolled)) return;

    const chart = isOnChart ? list.querySelector('.story-open') : null;
    if (chart === null) scrollToPresent(list);
    else scrollToChart(list, chart);
    last.current = { moment, top: list.scrollTop };
  }, [box, moment, room, height, isOnChart]);
}

function topIn(box: HTMLElement, element: Element): number {
  return element.getBoundingClientRect().top - box.getBoundingClientRect().top + box.scrollTop;
}

/** A chart gets its room at once, so that nothing moves while it grows. Its card stays in view, and no row above it is cut. */
function scrollToChart(box: HTMLElement, chart: Element): void {
  const top = topIn(box, chart);
  const spare = Math.min(BEFORE_CHART_PX, box.clientHeight - parseFloat(getComputedStyle(chart).maxHeight));
  const needed = Math.max(chart.clientHeight, chart.matches('.story-reasons + *') ? TAKEOVER_PX : CHART_PX);
  const forChart = Math.min(top - spare, Math.max(box.scrollTop, top + needed - box.clientHeight));

  const card = box.querySelector('.story-open + .story-result');
  const forCard = card === null ? 0 : topIn(box, card) + Math.min(0, card.clientHeight - box.clientHeight);
  const wanted = Math.max(forChart, forCard);
  const edges = [0, ...[...box.querySelectorAll('.story-rows > li')].map((row) => topIn(box, row))];
  box.scrollTop = edges.find((edge) => edge >= wanted - 1 && edge <= top) ?? wanted;
}

/** Scrolls as little as it takes to show the present and a bit of the future. If that doesn't fit, the current sentence comes first. */
function scrollToPresent(box: HTMLElement): void {
  const topOf = (element: Element): number => topIn(box, element);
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
