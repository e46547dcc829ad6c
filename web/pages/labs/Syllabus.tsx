/** Every lab of the course at a glance: what it teaches, what it takes, and when to do it. */
import type { ReactElement } from 'react';
import { labsOf, lessonNumber } from '../../../src/lab/course.ts';
import type { LoadedLab } from '../../../src/lab/directory/load.ts';
import { isProgramLab, isSandboxedLab } from '../../../src/lab/lab.ts';
import { findLab } from '../../../src/lab/labs.ts';
import { LAB_PREPARATION } from '../../../src/lab/preparation.ts';
import { readIncludedLabs } from '../../store/included.ts';
import { readBestScore } from '../../store/lab-scores.ts';
import { addressOf } from '../../store/route.ts';
import { readSetting } from '../../store/saved-settings.ts';
import { workStore } from '../../store/saved-work.ts';
import { currentCourse } from '../../store/site-course.ts';
import { LABS_TEXT, labTaskText } from '../../text/labs.ts';
import { LEARN_TEXT } from '../../text/learn.ts';
import { Card, PLAIN_SKETCH, SKETCHES } from '../learn/Card.tsx';
import { listLabs } from './site-labs.ts';

/** Each lab borrows the thumbnail of a lesson on its topic. */
const LAB_SKETCHES = new Map([
  ['happen', SKETCHES['lessons/05-two-crowns']],
  ['vote', SKETCHES['lessons/04-who-gets-the-crown']],
  ['order', SKETCHES['lessons/07-lightning']],
  ['sync', SKETCHES['lessons/on-two-disks']],
  ['lock', SKETCHES['lessons/11-the-table-by-the-window']],
  ['repair', SKETCHES['lessons/counting-guests']],
  ['find', SKETCHES['lessons/12-the-day-they-forgot']],
  ['log', SKETCHES['lessons/02-one-two-done']],
]);

export function Syllabus(): ReactElement {
  workStore.use();
  const last = readSetting('lab');
  return (
    <ol className="labs-list" aria-label={LABS_TEXT.which}>
      {listLabs().map((lab) => (
        <li key={lab.name} data-state={lab.name === last ? 'next' : 'later'}>
          <Card
            href={addressOf('labs', lab.name)}
            title={
              <>
                <span className="muted">{lab.number}</span> {lab.title}
              </>
            }
            summary={lab.about || labTaskText(lab.id)}
            sketch={LAB_SKETCHES.get(lab.id) ?? PLAIN_SKETCH}
          >
            <small>{listFacts(lab).join(' · ')}</small>
          </Card>
        </li>
      ))}
    </ol>
  );
}

function listFacts(lab: LoadedLab): string[] {
  return [describeEffort(lab), describeLanguage(lab), describePlace(lab)].filter((fact) => fact !== null);
}

/** We don't know how long an instructor's lab takes. */
function describeEffort({ name }: LoadedLab): string | null {
  const best = readBestScore(name);
  if (best !== null) return LEARN_TEXT.score(best);

  const hours = LAB_PREPARATION.get(name)?.hours;
  return hours === undefined || readIncludedLabs().some((own) => own.name === name) ? null : LABS_TEXT.hours(hours);
}

/** The page's own copy of lab 7 lists only the language that a browser runs. */
function describeLanguage(lab: LoadedLab): string {
  const base = findLab(lab.id) ?? lab;
  if (isProgramLab(base)) return LABS_TEXT.languages(base.languages.length);
  return isSandboxedLab(base) ? 'TypeScript' : 'YAML';
}

function describePlace({ name }: LoadedLab): string | null {
  const course = currentCourse();
  const lesson = labsOf(course).find(({ id }) => id === name)?.offeredBy ?? null;
  return lesson === null ? null : LABS_TEXT.afterLesson(lessonNumber(course, lesson));
}
