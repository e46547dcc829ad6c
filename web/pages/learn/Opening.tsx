/** The course opens with what ZooKeeper is for: a live master failover. */
import type { ReactElement } from 'react';
import { Icon } from '../../browser/icons.tsx';
import { APPLICATION_LINKS, OPENING_TEXT } from '../../text/learn.ts';

export function CourseOpening(): ReactElement {
  return (
    <section className="course-opening">
      <h2 className="serif">{OPENING_TEXT.title}</h2>
      <p>{OPENING_TEXT.purpose}</p>
      <p>{OPENING_TEXT.task}</p>
      <a className="btn primary" href={APPLICATION_LINKS.cards[0].address}>
        <Icon name="play" /> {OPENING_TEXT.open}
      </a>
    </section>
  );
}
