/** Keeps Story's present in view. */
import { useLayoutEffect, useRef, type RefObject } from 'react';
import { useSize } from '../../browser/use-size.ts';

/** The share of the list's height that shows what comes next. */
const AHEAD_SHARE = 0.3;
/** Room for two rows before the open one. */
const BEHIND_PX = 52;
/** Room for an ordinary chart, and for a takeover's with its reasons and its card. */
const CHART_PX = 520;
const TAKEOVER_PX = 900;
/** Room for a violation's own heading and its first sentences. */
const VIOLATION_PX = 96;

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

/** No row above the chart is cut. Its result stays in view, even if that hides the chart's top. */
function scrollToChart(box: HTMLElement, chart: Element): void {
  const top = topIn(box, chart);
  const isTakeover = chart.matches(':has(> .story-reasons)');
  const forChart =
    chart.matches('[data-lasting]') && !isTakeover ? topAtRest(box, chart) : topForGrowth(box, chart, isTakeover);

  const forResult = chart.matches(':has(> .story-result)') ? top + chart.clientHeight - box.clientHeight : 0;
  const wanted = Math.max(forChart, forResult);
  const edges = [0, ...[...box.querySelectorAll('.story-rows > li')].map((row) => topIn(box, row))];
  box.scrollTop = edges.find((edge) => edge >= wanted - 1 && edge <= top) ?? wanted;
}

/** Returns the scroll position that gives a chart its room at once, so that nothing moves while it grows. */
function topForGrowth(box: HTMLElement, chart: Element, isTakeover: boolean): number {
  const top = topIn(box, chart);
  const spare = Math.max(0, box.clientHeight - parseFloat(getComputedStyle(chart).maxHeight));
  const needed = Math.max(chart.clientHeight, isTakeover ? TAKEOVER_PX : CHART_PX);
  return Math.min(top - spare, Math.max(box.scrollTop, top + needed - box.clientHeight));
}

/** Returns the scroll position for a finished chart. The whole chart comes first, and then the action that it answers. */
function topAtRest(box: HTMLElement, chart: Element): number {
  const top = topIn(box, chart);
  const least = Math.min(top, top + chart.clientHeight - box.clientHeight);
  const action = [...box.querySelectorAll('[data-action]')].at(-1) ?? chart;
  return Math.max(least, Math.min(top, topIn(box, action)));
}

/**
 * Scrolls as little as it takes to show the present and a bit of the future. If that doesn't fit, the current sentence
 * comes first.
 */
function scrollToPresent(box: HTMLElement): void {
  const topOf = (element: Element): number => topIn(box, element);
  const parts = [...box.querySelectorAll('[data-present]')];
  const numbered = box.querySelector('.violation-steps [aria-current]');
  const focus =
    numbered ??
    box.querySelector('button[aria-current=step]') ??
    parts.find(({ clientHeight }) => clientHeight > 0) ??
    parts[0];

  const last = numbered ?? parts.at(-1);
  if (focus === undefined || last === undefined) return;

  // What follows a violation can wait, because the steps that led to it explain it.
  if (numbered?.matches('.violation-last') === true) {
    box.scrollTop =
      topOf(numbered) + Math.min(numbered.clientHeight, VIOLATION_PX, box.clientHeight) - box.clientHeight;
    return;
  }

  const bottom = topOf(last) + last.clientHeight + AHEAD_SHARE * box.clientHeight;
  const rowTop = topOf(focus.closest('.story-row') ?? focus);
  box.scrollTop = Math.min(
    Math.max(Math.min(box.scrollTop, rowTop - BEHIND_PX), bottom - box.clientHeight),
    topOf(focus),
  );
}
