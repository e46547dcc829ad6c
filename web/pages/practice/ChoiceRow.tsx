/** One thing that may be possible. After the answer, it says why, and offers the run or the order that shows it. */
import type { ReactElement } from 'react';
import type { Choice } from '../../../src/practice/problem.ts';
import { PRACTICE_TEXT } from '../../text/practice.ts';
import { smartQuotes } from '../learn/lesson/step.ts';
import type { Attempt } from './attempt.ts';
import { watchRun } from './watch.ts';

interface Props {
  readonly choice: Choice;
  readonly phase: Attempt['phase'];
  readonly isTicked: boolean;
  /** Whether the figure shows its order. */
  readonly isOrdered: boolean;
  readonly onTick: (isTicked: boolean) => void;
  readonly onOrder: () => void;
}

export function ChoiceRow({ choice, phase, isTicked, isOrdered, onTick, onOrder }: Props): ReactElement {
  const { label, can, why, run, order } = choice;
  const isOver = phase !== 'open';
  const isMistake = phase === 'checked' && isTicked !== can;
  const { marks } = PRACTICE_TEXT;
  const [right, wrong] = can ? [marks.can, marks.missed] : [marks.cannot, marks.extra];

  return (
    <div className="practice-choice" data-can={isOver ? can : undefined}>
      <label>
        <input
          type="checkbox"
          checked={isTicked}
          aria-disabled={isOver}
          onChange={({ target }) => isOver || onTick(target.checked)}
        />
        <b>{smartQuotes(label)}</b>
      </label>
      {isOver && (
        <p>
          <strong data-mistake={isMistake || undefined}>{isMistake ? wrong : right}</strong> {smartQuotes(why)}
        </p>
      )}
      {isOver && run !== undefined && (
        <button
          type="button"
          className="link"
          aria-label={PRACTICE_TEXT.watchLabel(label)}
          onClick={() => void watchRun(run)}
        >
          {PRACTICE_TEXT.watch}
        </button>
      )}
      {isOver && order !== undefined && (
        <button
          type="button"
          className="link"
          aria-label={PRACTICE_TEXT.orderLabel(label)}
          aria-pressed={isOrdered}
          onClick={onOrder}
        >
          {PRACTICE_TEXT.order}
        </button>
      )}
    </div>
  );
}
