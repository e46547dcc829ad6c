/** A challenge's goal, as sentences that get checked off. */
import type { ReactElement } from 'react';
import { substituteNamesInText } from '../../../../src/scenario/lesson/beats.ts';
import { Icon } from '../../../browser/icons.tsx';
import { boundNames } from '../../../store/current-step.ts';
import { useStore } from '../../../store/store.ts';
import { GUIDE_TEXT } from '../../../text/guide.ts';
import { WithLiterals } from './Literals.tsx';
import { smartQuotes, type LessonStepProps } from './step.ts';

export function Checklist({ progress }: Pick<LessonStepProps, 'progress'>): ReactElement | null {
  const { verdict, phase } = progress;
  const run = useStore((state) => state.run);
  if (verdict === null) return null;

  const next =
    phase === 'told' || verdict.loss !== null ? undefined : verdict.checklist.find(({ state }) => state === 'open');
  return (
    <ul className="lesson-checklist" aria-label={GUIDE_TEXT.goal}>
      {verdict.checklist.map((item, i) => (
        <li key={i} data-state={item.state}>
          <i>{item.state !== 'open' && <Icon name={item.state === 'met' ? 'check' : 'x'} size={12} />}</i>
          {/* The key makes a screen reader announce the whole sentence with its new state. */}
          <p>
            {' '}
            <span key={item.state}>
              <WithLiterals
                text={smartQuotes(substituteNamesInText(item.text, boundNames({ lessonProgress: progress, run })))}
              />
              <span className="hidden">{GUIDE_TEXT.goalStates[item.state]}</span>
              {item === next && item.found !== '' && (
                <small className="muted" aria-live="off">
                  {' '}
                  ({item.found})
                </small>
              )}
            </span>
          </p>
        </li>
      ))}
    </ul>
  );
}
