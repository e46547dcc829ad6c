/** A lesson's history figure at the cursor. */
import { drawnHistory, historyStart, isQuestionAhead } from '../../src/simulation/lesson/drawn-history.ts';
import { historyFigure, type HistoryFigure } from '../../src/view/history/figure.ts';
import { activeBranch, type Session } from './session.ts';

export interface HistoryRequest {
  /** The first event of each step so far. */
  readonly begun: readonly number[];
  /** Whether the last of those steps has ended. */
  readonly isOver: boolean;
}

export function historyFigureAt(session: Session, { begun, isOver }: HistoryRequest): HistoryFigure {
  const { beats = [] } = activeBranch(session).run.scenario.document;
  const history = drawnHistory(session.cursor, historyStart(beats, begun));
  return historyFigure(history, !isQuestionAhead(beats, begun.length - 1, isOver));
}
