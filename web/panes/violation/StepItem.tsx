/** One numbered step on the way to a violation. */
import type { ReactElement, ReactNode } from 'react';
import { shortTimeText } from '../../../src/text/time.ts';
import { StepBadge } from '../../browser/ui/StepBadge.tsx';
import { StepTitle } from './StepTitle.tsx';
import './violation.css';

interface Props {
  readonly number: number;
  readonly at: number;
  readonly title: string;
  readonly isBad: boolean;
  /** Whether the title says what a bug did. */
  readonly isBug?: boolean;
  readonly isCurrent: boolean;
  readonly onSelect: () => void;
  readonly children: ReactNode;
}

export function StepItem({
  number,
  at,
  title,
  isBad,
  isBug = false,
  isCurrent,
  onSelect,
  children,
}: Props): ReactElement {
  return (
    <li className={isBad ? 'violation-last' : undefined} aria-current={isCurrent ? 'step' : undefined}>
      <StepBadge step={number} isBad={isBad} />
      <div>
        <time>{shortTimeText(at)}</time>
        <button type="button" onClick={onSelect}>
          <StepTitle title={title} isBug={isBug} />
        </button>
        {children}
      </div>
    </li>
  );
}
