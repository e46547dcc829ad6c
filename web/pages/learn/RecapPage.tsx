/** The course on one page, in the vocabulary of the Zab paper and the ZooKeeper Programmer's Guide. */
import type { ReactElement } from 'react';
import { Icon } from '../../browser/icons.tsx';
import { lessonNumber } from '../../store/course.ts';
import { lessonAddress } from '../../store/lesson-address.ts';
import { addressOf } from '../../store/route.ts';
import { GUIDE_TEXT } from '../../text/guide.ts';
import { LEARN_TEXT } from '../../text/learn.ts';
import { RECAP_TEXT, RECAP_SECTIONS } from '../../text/recap.ts';
import './learn.css';

export function RecapPage(): ReactElement {
  return (
    <div className="site-page">
      <div className="course-top">
        <div className="gap">
          <h1 className="display">{RECAP_TEXT.title}</h1>
          <p className="lede">{RECAP_TEXT.lede}</p>
        </div>
        <a className="btn big" href={addressOf('learn')}>
          {GUIDE_TEXT.course}
        </a>
      </div>
      <ol className="recap-argument" aria-label={RECAP_TEXT.argumentTitle}>
        {RECAP_TEXT.argument.map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ol>
      <div className="recap-sections">
        {RECAP_SECTIONS.map(({ title, lessons, terms }) => (
          <section key={title}>
            <h2>{title}</h2>
            <p>
              {lessons.map((id) => (
                <a key={id} className="link muted" href={lessonAddress(id)}>
                  {GUIDE_TEXT.numbered(lessonNumber(id))}
                </a>
              ))}
            </p>
            <dl>
              {terms.map(([term, meaning]) => (
                <div key={term}>
                  <dt>{term}</dt> <dd>{meaning}</dd>
                </div>
              ))}
            </dl>
          </section>
        ))}
      </div>
      <div className="course-finish">
        <p>{RECAP_TEXT.onward}</p>
        <div>
          <a className="btn primary" href={addressOf('labs')}>
            {LEARN_TEXT.onward.labs} <Icon name="arrow" />
          </a>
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
