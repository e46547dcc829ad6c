/** Course labs: the syllabus, or the lab that the address names. */
import { useEffect, type ReactElement } from 'react';
import type { LoadedLab } from '../../../src/lab/directory/load.ts';
import { BackLink } from '../../site/BackLink.tsx';
import { saveLabVisit } from '../../store/course.ts';
import { addressOf } from '../../store/route.ts';
import { getState } from '../../store/store.ts';
import { LABS_TEXT } from '../../text/labs.ts';
import './labs.css';
import { LabWorkspace } from './LabWorkspace.tsx';
import { useLab } from './selected-lab.ts';
import { listLabs, SITE_LABS } from './site-labs.ts';
import { Syllabus } from './Syllabus.tsx';

/** The syllabus and the labs share one scrolling area. */
function scrollToTop(page: HTMLElement | null): void {
  page?.closest('main')?.scrollTo(0, 0);
}

export function LabsPage(): ReactElement {
  const lab = useLab();

  // Following a link to a lab moves the reader's place, but leafing through this page's labs doesn't.
  useEffect(() => saveLabVisit(getState().route.id), []);

  return (
    <div key={lab?.name} className="site-page labs-page" ref={scrollToTop}>
      {lab === undefined ? <SyllabusHeader /> : <LabHeader lab={lab} />}
      {SITE_LABS.problems.map((problem) => (
        <p key={problem} className="error">
          {problem}
        </p>
      ))}
      {lab === undefined ? <Syllabus /> : <LabWorkspace lab={lab} />}
    </div>
  );
}

function SyllabusHeader(): ReactElement {
  return (
    <header className="syllabus-header">
      <h1 className="display">{LABS_TEXT.title}</h1>
      <p className="muted">{listLabs().length === 0 ? LABS_TEXT.none : LABS_TEXT.lede}</p>
      <a className="link" href={addressOf('docs', 'teaching')}>
        {LABS_TEXT.plan}
      </a>
    </header>
  );
}

function LabHeader({ lab }: { readonly lab: LoadedLab }): ReactElement {
  return (
    <header className="lab-header">
      {listLabs().some((other) => other !== lab) && (
        <BackLink className="link" href={addressOf('labs')}>
          {LABS_TEXT.all}
        </BackLink>
      )}
      <h1>{LABS_TEXT.heading(lab.number, lab.title)}</h1>
    </header>
  );
}
