/** The course on one page, in the vocabulary of the Zab paper and the ZooKeeper Programmer's Guide. */
import type { ReactElement } from 'react';
import { labsOf, lessonNumber } from '../../../src/lab/course.ts';
import { Icon } from '../../browser/icons.tsx';
import { BackLink } from '../../site/BackLink.tsx';
import { lessonAddress } from '../../store/lesson-address.ts';
import { addressOf } from '../../store/route.ts';
import { currentCourse } from '../../store/site-course.ts';
import { useStore } from '../../store/store.ts';
import { GUIDE_TEXT } from '../../text/guide.ts';
import { LEARN_TEXT } from '../../text/learn.ts';
import { RECAP_TEXT, RECAP_SECTIONS } from '../../text/recap.ts';
import { useFoundPlace } from '../search/found-place.ts';
import { placeName } from '../search/places.ts';
import { PitfallNote } from './PitfallLink.tsx';
import './learn.css';

export function RecapPage(): ReactElement {
  const place = useStore((state) => state.route.id);
  const page = useFoundPlace(place);
  const course = currentCourse();
  const hasLabs = labsOf(course).length > 0;
  const numberOf = (id: string): number => lessonNumber(course, id);
  const isComplete = RECAP_SECTIONS.every(({ lessons }) => lessons.every((id) => numberOf(id) > 0));
  const sections = RECAP_SECTIONS.map((section) => ({
    ...section,
    lessons: section.lessons.filter((id) => numberOf(id) > 0).toSorted((a, b) => numberOf(a) - numberOf(b)),
  })).filter((section) => section.lessons.length > 0 || hasPlace(section, place));

  return (
    <div className="site-page" ref={page}>
      <div className="course-top">
        <div className="gap">
          <h1 className="display">{RECAP_TEXT.title}</h1>
          <p className="lede">{isComplete ? RECAP_TEXT.lede : RECAP_TEXT.shortLede}</p>
        </div>
        <BackLink className="btn big" href={addressOf('learn')}>
          {GUIDE_TEXT.course}
        </BackLink>
      </div>
      <ol
        className="recap-argument"
        aria-label={RECAP_TEXT.argumentTitle}
        data-place={placeName(RECAP_TEXT.argumentTitle)}
      >
        {RECAP_TEXT.argument.map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ol>
      <div className="recap-sections">
        {sections.map(({ title, lessons, terms }) => (
          <section key={title} data-place={placeName(title)}>
            <h2>{title}</h2>
            <p>
              {lessons.map((id) => (
                <a key={id} className="link muted" href={lessonAddress(id)}>
                  {GUIDE_TEXT.numbered(numberOf(id))}
                </a>
              ))}
            </p>
            <Terms terms={terms} />
          </section>
        ))}
      </div>
      <div className="course-finish">
        <p>{hasLabs ? RECAP_TEXT.onward : RECAP_TEXT.onwardWithoutLabs}</p>
        <div>
          {hasLabs && (
            <a className="btn primary" href={addressOf('labs')}>
              {LEARN_TEXT.onward.labs} <Icon name="arrow" />
            </a>
          )}
          <a className="btn" href={addressOf('bugs')}>
            {LEARN_TEXT.onward.bugs}
          </a>
          {RECAP_TEXT.reading.map(([title, href]) => (
            <a key={href} className="btn" href={href} target="_blank" rel="noreferrer">
              {title} <Icon name="out" />
            </a>
          ))}
        </div>
      </div>
    </div>
  );
}

function Terms({ terms }: Pick<(typeof RECAP_SECTIONS)[number], 'terms'>): ReactElement {
  return (
    <dl>
      {terms.map(([term, meaning, ...pitfalls]) => (
        <div key={term} data-place={placeName(term)}>
          <dt>{term}</dt>
          <dd>
            {' '}
            {meaning}
            {pitfalls.map((id) => (
              <PitfallNote key={id} id={id} place={placeName(term)} />
            ))}
          </dd>
        </div>
      ))}
    </dl>
  );
}

/** A link may name a term from a section that the reader's course doesn't cover. */
function hasPlace({ title, terms }: (typeof RECAP_SECTIONS)[number], place: string): boolean {
  return [title, ...terms.map(([term]) => term)].some((name) => placeName(name) === place);
}
