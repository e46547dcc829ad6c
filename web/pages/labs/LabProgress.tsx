/** A lab's best score, and the way on through the course. */
import type { ReactElement } from 'react';
import { isLesson, lessonNumber, tasksFrom } from '../../../src/lab/course.ts';
import type { LoadedLab } from '../../../src/lab/directory/load.ts';
import { Icon } from '../../browser/icons.tsx';
import { openVersion } from '../../panes/editor/stored-program.ts';
import { skipLab } from '../../store/course.ts';
import { isBestScoreUnstored, isLabFinished, readBestScore } from '../../store/lab-scores.ts';
import { lessonAddress } from '../../store/lesson-address.ts';
import { addressOf } from '../../store/route.ts';
import { isSameText, loadProgram } from '../../store/saved-program.ts';
import { workStore } from '../../store/saved-work.ts';
import { currentCourse } from '../../store/site-course.ts';
import { LAB_PROGRESS_TEXT as TEXT } from '../../text/labs.ts';
import { stopGrading } from './grading.ts';
import { programOf } from './program.ts';

export function LabProgress({ lab }: { readonly lab: LoadedLab }): ReactElement {
  workStore.use();
  const { name } = lab;
  const best = readBestScore(name);
  const isFinished = isLabFinished(name);
  const { address, target } = linkAfter(name);

  const leave = (): void => {
    stopGrading();
    skipLab(name);
  };

  return (
    <section className="lab-progress" aria-label={TEXT.label}>
      {best === null ? <span className="muted">{TEXT.noScore}</span> : <b>{TEXT.best(best)}</b>}
      {isBestScoreUnstored(name) && <span className="muted">{TEXT.unstored}</span>}
      {best !== null && !isSameText(best.source, loadProgram(programOf(lab))) && (
        <button type="button" className="link" onClick={() => openVersion(programOf(lab), best.source)}>
          {TEXT.restore}
        </button>
      )}
      <a className={isFinished ? 'btn primary' : 'btn plain'} href={address} onClick={leave}>
        {TEXT.onward(target, isFinished)} <Icon name="arrow" />
      </a>
    </section>
  );
}

/** A lab that has no place in the course leads to Learn. */
function linkAfter(name: string): { readonly address: string; readonly target: string } {
  const course = currentCourse();
  const [current, next] = tasksFrom(course, name);
  if (current === undefined) return { address: addressOf('learn'), target: TEXT.course };
  if (next === undefined) return { address: addressOf('recap'), target: TEXT.recap };
  if (isLesson(next)) return { address: lessonAddress(next.id), target: TEXT.lesson(lessonNumber(course, next.id)) };
  return { address: addressOf('labs', next.id), target: TEXT.lab(next.number) };
}
