/** What a lesson's last step offers: a lab, the matching application, faults to try, and related scenarios. */
import type { ReactElement } from 'react';
import { COURSE_LABS, type CourseLab } from '../../../../src/lab/course.ts';
import type { RunInfo } from '../../../protocol/protocol.ts';
import { performSuggestion } from '../../../run/perform-action.ts';
import { findScenario } from '../../../run/scenarios.ts';
import { lessonAddress } from '../../../store/lesson-address.ts';
import { EMBEDDED } from '../../../store/embed.ts';
import { addressOf } from '../../../store/route.ts';
import { GUIDE_TEXT } from '../../../text/guide.ts';
import { APPLICATION_LINKS, LEARN_TEXT } from '../../../text/learn.ts';
import { describeLab } from '../lab-summary.ts';
import { smartQuotes } from './step.ts';

interface Props {
  readonly run: RunInfo;
  readonly number: number;
  /** The scenario that the buttons already lead to. */
  readonly onward: string | null;
}

export function LessonEnd({ run: { tries, next }, number, onward }: Props): ReactElement {
  const lab = EMBEDDED === null ? COURSE_LABS.find(({ needs }) => needs.at(-1) === number) : undefined;
  const applications = APPLICATION_LINKS.cards.filter(({ address }) => next.some((id) => lessonAddress(id) === address));
  const isShown = (id: string): boolean => id === onward || applications.some(({ address }) => lessonAddress(id) === address);
  const related = next.flatMap((id) => (isShown(id) ? [] : (findScenario(id) ?? [])));
  return (
    <div className="lesson-end" tabIndex={-1}>
      {lab !== undefined && <LabOffer lab={lab} />}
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

function LabOffer({ lab }: { readonly lab: CourseLab }): ReactElement {
  const { title, about } = describeLab(lab);
  return (
    <>
      <h2>{GUIDE_TEXT.lab}</h2>
      <a className="lesson-feedback" href={addressOf('labs', lab.id)}>
        <b>
          {LEARN_TEXT.lab(lab.number)}: {title} →
        </b>
        <p>
          {about} {LEARN_TEXT.hours(lab.hours)}.
        </p>
      </a>
    </>
  );
}
