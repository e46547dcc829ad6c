/** The buttons at a lesson's end: on to the next lesson, or to a lab that can be skipped. */
import type { ReactElement } from 'react';
import { Icon } from '../../../browser/icons.tsx';
import { skipLab } from '../../../store/course.ts';
import { lessonAddress } from '../../../store/lesson-address.ts';
import { addressOf } from '../../../store/route.ts';
import { GUIDE_TEXT } from '../../../text/guide.ts';
import { LEARN_TEXT } from '../../../text/learn.ts';
import type { Onward } from './onward.ts';

export function OnwardLinks({ onward: { lesson, labs } }: { readonly onward: Onward }): ReactElement {
  const address = lesson === null ? addressOf('recap') : lessonAddress(lesson);
  const [lab] = labs;
  if (lab === undefined) {
    return (
      <a className="btn big primary" href={address}>
        {lesson === null ? LEARN_TEXT.toRecap : GUIDE_TEXT.nextLesson} <Icon name="arrow" />
      </a>
    );
  }

  return (
    <span className="lesson-onward">
      <a className="btn big plain" href={address} onClick={() => skipLab((labs.at(-1) ?? lab).id)}>
        {lesson === null ? LEARN_TEXT.toRecap : GUIDE_TEXT.skipLab}
      </a>
      <a className="btn big primary" href={addressOf('labs', lab.id)}>
        {LEARN_TEXT.resumeLab(lab.number, false)} <Icon name="arrow" />
      </a>
    </span>
  );
}
