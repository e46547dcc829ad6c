/** What a lesson's last step offers: the matching application, faults to try, and related scenarios. */
import type { ReactElement } from 'react';
import type { RunInfo } from '../../../protocol/protocol.ts';
import { performSuggestion } from '../../../run/perform-action.ts';
import { findScenario } from '../../../run/scenarios.ts';
import { lessonAddress } from '../../../store/course.ts';
import { GUIDE_TEXT } from '../../../text/guide.ts';
import { APPLICATION_LINKS } from '../../../text/learn.ts';
import { smartQuotes } from './step.ts';

/** `onward` is the scenario that the main button already leads to. */
export function LessonEnd({ run: { tries, next }, onward }: { readonly run: RunInfo; readonly onward: string | null }): ReactElement {
  const applications = APPLICATION_LINKS.cards.filter(({ address }) => next.some((id) => lessonAddress(id) === address));
  const isShown = (id: string): boolean => id === onward || applications.some(({ address }) => lessonAddress(id) === address);
  const related = next.flatMap((id) => (isShown(id) ? [] : (findScenario(id) ?? [])));
  return (
    <div className="lesson-end" tabIndex={-1}>
      {applications.length > 0 && <h2>{GUIDE_TEXT.application}</h2>}
      {applications.map(({ address, title, about }) => (
        <a key={address} className="lesson-feedback" href={address}>
          <b>{title} →</b>
          <p>{about}</p>
        </a>
      ))}
      {tries.length > 0 && <h2>{GUIDE_TEXT.tries}</h2>}
      {tries.map((each) => (
        <button key={each.text} type="button" onClick={() => void performSuggestion(each)}>
          {smartQuotes(each.text)}
        </button>
      ))}
      {related.length > 0 && <h2>{GUIDE_TEXT.related}</h2>}
      {related.map(({ id, title }) => (
        <a key={id} className="link" href={lessonAddress(id)}>
          {title}
        </a>
      ))}
    </div>
  );
}
