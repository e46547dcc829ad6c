/** Finds the fullest way to draw a chart's rows that fits its room. */
import type { RefObject } from 'react';
import { listEarlierPhases, listFinishedPhases, type FinishedPhase } from '../../../src/view/sequence/folded-phases.ts';
import { listForms } from '../../../src/view/sequence/short-forms.ts';
import type { ChartRow, SequenceChart } from '../../../src/view/sequence/view-model.ts';
import { useFittingLevel } from '../../browser/use-fitting-level.ts';
import { TOUCH_QUERY, useMediaQuery } from '../../browser/use-media.ts';
import { useSize } from '../../browser/use-size.ts';

interface Fit {
  readonly rows: readonly ChartRow[];
  /** By how many steps the rows move closer together. The stylesheet has their sizes. */
  readonly squeeze: number;
  /** A click on a folded phase goes there, which unfolds it. */
  readonly folded: readonly FinishedPhase[];
  readonly isHidden: boolean;
}

/** Each try costs a layout, so the forms between the whole one and the shortest skip some squeezes. */
const SQUEEZES = { outer: [0, 1, 2, 3], inner: [0, 2] } as const;

/** At level 0, the chart has all the room that it wants. From level 1, what's around it gives up what it can spare. */
export function useFit(
  list: RefObject<HTMLElement | null>,
  chart: SequenceChart,
  surroundings: string,
  mayHide: boolean,
): Fit & { readonly level: number } {
  const whole: Fit = { rows: chart.rows, squeeze: 0, folded: [], isHidden: false };
  const isFinished = chart.rows.every(({ tense }) => tense === 'past');
  const fits = [whole, ...(isFinished ? listShorterFits(chart, whole) : listFoldedFits(chart, whole))];

  // Rows are taller under a finger, which scrolls them easily.
  const isTouch = useMediaQuery(TOUCH_QUERY);
  if (mayHide && !isTouch && chart.merged !== null) fits.push({ ...whole, isHidden: true });

  const { width, height } = useSize(list);
  const content = [
    chart.event,
    chart.rows.length,
    fits.length,
    isFinished,
    width,
    height,
    innerHeight,
    surroundings,
  ].join();

  const level = useFittingLevel(list, content, fits.length - 1);
  return { ...(fits[level] ?? whole), level };
}

function listShorterFits(chart: SequenceChart, whole: Fit): Fit[] {
  const fits = listForms(chart).flatMap((rows, i, forms) => {
    const squeezes = i === 0 || i === forms.length - 1 ? SQUEEZES.outer : SQUEEZES.inner;
    return squeezes.map((squeeze) => ({ ...whole, rows, squeeze }));
  });

  const shortest = fits.at(-1) ?? whole;
  const folded = listEarlierPhases(shortest.rows);
  return folded.length === 0 ? fits : [...fits, { ...shortest, folded }];
}

/** While the cursor is in a chart, the current phase keeps all of its rows, and the finished ones make room. */
function listFoldedFits({ rows, kind }: SequenceChart, whole: Fit): Fit[] {
  const finished = listFinishedPhases(rows, kind);
  return [whole, ...finished.map((_, i) => ({ ...whole, folded: finished.slice(0, i + 1) }))];
}
