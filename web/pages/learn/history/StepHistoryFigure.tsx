/** The stage of a step with `figure: history`. */
import type { ReactElement } from 'react';
import { useQuery } from '../../../run/use-query.ts';
import { useStore } from '../../../store/store.ts';
import { HistoryChart } from './HistoryChart.tsx';

export function StepHistoryFigure(): ReactElement {
  const progress = useStore((state) => state.lessonProgress);
  const begun = progress?.begun.map(({ event }) => event) ?? [];
  const figure = useQuery('historyFigure', { begun, isOver: progress?.phase === 'over' });
  return <div className="history-stage">{figure !== undefined && <HistoryChart figure={figure} />}</div>;
}
