/** The steps that led to a failure. Selecting one marks its line in the editor. */
import { useEffect, useState, type ReactElement, type ReactNode } from 'react';
import type { LoadedLab } from '../../../src/lab/directory/load.ts';
import { submissionFileName } from '../../../src/lab/lab.ts';
import type { ListedStep } from '../../../src/lab/listed-steps.ts';
import { shortTimeText } from '../../../src/text/time.ts';
import { StepBadge } from '../../browser/ui/StepBadge.tsx';
import { markInProgram } from '../../panes/editor/stored-program.ts';
import { loadProgram } from '../../store/saved-program.ts';
import { LABS_TEXT } from '../../text/labs.ts';
import { renderInlineCode } from './Feedback.tsx';
import { givenFileNames, showGivenFile } from './given-files.ts';
import { LinkedPlaces } from './LinkedPlaces.tsx';
import { followLine } from './places.ts';
import { programOf } from './program.ts';

interface Props {
  readonly lab: LoadedLab;
  /** The program that was graded. */
  readonly source: string;
  readonly steps: readonly ListedStep[];
}

interface StepProps {
  readonly step: ListedStep;
  readonly isSelected: boolean;
  readonly onSelect: () => void;
}

export function FailureSteps({ lab, source, steps }: Props): ReactElement {
  const [selected, setSelected] = useState<number | null>(null);
  useEffect(() => () => markInProgram(null), []);

  const select = ({ number, place }: ListedStep): void => {
    const isOwn = place?.file === submissionFileName(lab);
    setSelected(number);
    markInProgram(isOwn ? followLine(place.line, source, loadProgram(programOf(lab))) : null);
    if (place !== null && givenFileNames(lab).includes(place.file)) showGivenFile(lab, place.file, place.line);
  };

  return (
    <ol className="failure-steps" aria-label={LABS_TEXT.whatHappened}>
      {steps.map((step) => (
        <Step
          key={`${step.number} ${step.at} ${step.title}`}
          step={step}
          isSelected={selected !== null && step.number === selected}
          onSelect={() => select(step)}
        />
      ))}
    </ol>
  );
}

function Step({ step, isSelected, onSelect }: StepProps): ReactElement {
  const { number, at, title, details, isFolded, hasInlineCode, role } = step;
  const render = (text: string): ReactNode => (hasInlineCode ? renderInlineCode(text) : <LinkedPlaces text={text} />);

  return (
    <li aria-current={isSelected ? 'step' : undefined}>
      {number !== null && (
        <button type="button" className="select-step" aria-label={LABS_TEXT.showStep(number)} onClick={onSelect}>
          <StepBadge step={number} isBad={role === 'failure'} />
        </button>
      )}
      <p className={number === null ? 'muted' : undefined}>
        {role === 'opening' && <span className="tag bad">{LABS_TEXT.startHere}</span>} {render(title)}{' '}
        {(!isFolded || isSelected) && <span className="muted">{render(details)}</span>}
      </p>
      <time className="muted">{shortTimeText(at)}</time>
    </li>
  );
}
