/** The course as a numbered path, with the reader's progress. */
import { useEffect, type ReactElement } from 'react';
import { isLab, isLesson, labsOf, lessonNumber, lessonsOf, tasksOf, type Course } from '../../../src/lab/course.ts';
import { Icon } from '../../browser/icons.tsx';
import { isInLab, readProgress, type CourseProgress } from '../../store/course.ts';
import { hasWork } from '../../store/has-work.ts';
import { isLabFinished } from '../../store/lab-scores.ts';
import { addressOf } from '../../store/route.ts';
import { workStore } from '../../store/saved-work.ts';
import { chooseCourse, currentCourse, listCourses, offersServices } from '../../store/site-course.ts';
import { useStore } from '../../store/store.ts';
import { LEARN_TEXT, PITFALLS_TEXT } from '../../text/learn.ts';
import { PRACTICE_TEXT } from '../../text/practice.ts';
import { SERVICES } from '../../text/services.ts';
import { useFoundPlace } from '../search/found-place.ts';
import { FinishCard, resumeAddress, StopCard } from './Cards.tsx';
import { ProgressBar } from './lesson/ProgressBar.tsx';
import { CourseOpening } from './Opening.tsx';
import { OwnLessons } from './OwnLessons.tsx';
import { PitfallList } from './PitfallList.tsx';
import { WorkFileButtons } from './WorkFileButtons.tsx';
import './learn.css';

export function LearnPage(): ReactElement {
  // A grade may end while this page is open.
  workStore.use();
  const wanted = useStore((state) => state.route.id);
  useEffect(() => chooseCourse(wanted), [wanted]);
  const page = useFoundPlace(wanted);
  const course = currentCourse(wanted);
  const progress = readProgress(course);
  const hasServices = course.hasExtras || (offersServices() && SERVICES.some(({ id }) => id === wanted));

  return (
    <div className="site-page" ref={page}>
      <div className="course-top" data-compact={hasServices || undefined}>
        <div className="gap">
          <h1 className="display">{course.title}</h1>
          {course.about !== '' && <p className="lede">{course.about}</p>}
          <CourseLinks course={course} />
        </div>
        {tasksOf(course).length > 0 && <ProgressSummary course={course} progress={progress} />}
      </div>
      {hasServices && <CourseOpening />}
      {course.parts.map(({ title, stops }, part) => (
        <section key={`${part} ${title}`} className="course-part">
          <h2>
            <small>{LEARN_TEXT.part(part + 1)}</small> {title}
          </h2>
          <ol>
            {stops.map((stop) => (
              <StopCard key={`${stop.kind} ${stop.id}`} stop={stop} course={course} progress={progress} />
            ))}
            {part === course.parts.length - 1 && <FinishCard course={course} isDone={progress.next === null} />}
          </ol>
        </section>
      ))}
      {(course.hasExtras || wanted === PITFALLS_TEXT.place) && <PitfallList />}
      <OwnLessons course={course} />
    </div>
  );
}

function CourseLinks({ course }: { readonly course: Course }): ReactElement {
  const others = listCourses().filter(([, each]) => each !== course);

  return (
    <p className="course-others">
      <a className="link" href={addressOf('practice')}>
        <b>{PRACTICE_TEXT.offer}</b>
      </a>
      <WorkFileButtons />
      {others.length > 0 && <span className="muted">{LEARN_TEXT.otherCourses}</span>}
      {others.map(([name, { title }]) => (
        <a key={name} className="link" href={addressOf('learn', name)}>
          {title}
        </a>
      ))}
    </p>
  );
}

function ProgressSummary({
  course,
  progress,
}: {
  readonly course: Course;
  readonly progress: CourseProgress;
}): ReactElement {
  const { finished } = progress;
  const [lessons, labs] = [lessonsOf(course), labsOf(course)];
  const finishedLabs = labs.filter(({ id }) => isLabFinished(id));
  const counts = [
    ...(lessons.length === 0 ? [] : [LEARN_TEXT.complete(finished.length, lessons.length)]),
    ...(labs.length === 0 ? [] : [LEARN_TEXT.labsComplete(finishedLabs.length, labs.length)]),
  ];

  const resume = resumeLink(course, progress);

  return (
    <div className="course-progress">
      {hasWork() && (
        <>
          <b className="small">{counts.join(' · ')}</b>
          <ProgressBar
            filled={tasksOf(course).map((task) =>
              isLesson(task) ? finished.includes(task.id) : finishedLabs.includes(task),
            )}
          />
        </>
      )}
      <a className="btn big primary" href={resume.address}>
        {resume.label} <Icon name="arrow" />
      </a>
      {course.hasExtras && (
        <a className="btn big" href={addressOf('raft')}>
          {LEARN_TEXT.toRaft} <Icon name="arrow" />
        </a>
      )}
    </div>
  );
}

function resumeLink(course: Course, progress: CourseProgress): { readonly address: string; readonly label: string } {
  const { next, bookmarks } = progress;
  if (next === null) return { address: addressOf('recap'), label: LEARN_TEXT.toRecap };

  if (isLab(next)) {
    return { address: addressOf('labs', next.id), label: LEARN_TEXT.resumeLab(next.number, isInLab(next.id)) };
  }

  const isBegun = bookmarks.some(({ id }) => id === next.id);
  return { address: resumeAddress(progress, next), label: LEARN_TEXT.resume(lessonNumber(course, next.id), isBegun) };
}
