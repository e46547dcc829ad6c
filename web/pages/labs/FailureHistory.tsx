/** The few requests that show why a reply in lab 7 isn't linearizable. */
import { useMemo, type ReactElement } from 'react';
import type { HistoryCall } from '../../../src/properties/history/linearizability.ts';
import { labHistory } from '../../../src/view/history/counterexample.ts';
import { historyFigure } from '../../../src/view/history/figure.ts';
import { HISTORY_TEXT } from '../../text/history.ts';
import { HistoryChart } from '../learn/history/HistoryChart.tsx';

export function FailureHistory({ calls }: { readonly calls: readonly HistoryCall[] }): ReactElement | null {
  const history = useMemo(() => labHistory(calls), [calls]);
  if (history === null) return null;

  const premise = HISTORY_TEXT.excerpt(history.calls.length, calls.length);
  return <HistoryChart figure={{ ...historyFigure(history, true), premise }} />;
}
