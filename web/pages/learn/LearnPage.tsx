/** The course as a numbered path, with the reader's progress. */
import { Fragment, type ReactElement, type ReactNode } from 'react';
import { Icon } from '../../browser/icons.tsx';
import { DEFAULT_NOTE } from '../../protocol/home.ts';
import { OPENING_STATES } from '../home/precomputed.ts';
import { homeThumbnailData } from '../home/thumbnail.ts';
import { describeLab } from './lab-summary.ts';
import { CourseOpening } from './Opening.tsx';
import { OwnLessons } from './OwnLessons.tsx';
import { ProgressBar } from './lesson/ProgressBar.tsx';
import { smartQuotes } from './lesson/step.ts';
import type { ThumbnailData } from '../../robots/thumbnail-data.ts';
import { Thumbnail } from '../../robots/Thumbnail.tsx';
import { isInLab, lessonNumber, readProgress, solvedChallenges, type CourseProgress } from '../../store/course.ts';
import { isLabFinished, readBestScore } from '../../store/lab-scores.ts';
import { workStore } from '../../store/saved-work.ts';
import { lessonAddress } from '../../store/lesson-address.ts';
import {
  COURSE_LABS,
  COURSE_LESSONS,
  COURSE_STOPS,
  isLab,
  isLesson,
  type CourseLab,
  type CourseStop,
  type LessonId,
} from '../../../src/lab/course.ts';
import { addressOf, HOME_PAGE } from '../../store/route.ts';
import { readSetting } from '../../store/saved-settings.ts';
import { LEARN_TEXT, COURSE_PARTS, LESSON_SUMMARIES } from '../../text/learn.ts';
import cards from './cards.generated.json';
import './learn.css';

interface LessonCardData {
  readonly title: string;
  /** Numbers of the steps that are challenges. */
  readonly challenges: readonly number[];
  readonly sketch: ThumbnailData;
}

/** A test generates these from each lesson's run, so that the page doesn't have to run a simulation for every lesson. */
const CARDS: Readonly<Record<LessonId, LessonCardData>> = cards;

/** The Zab page sums up the lessons on the protocol, so its card follows the last of them. */
const BEFORE_ZAB_PAGE: LessonId = 'lessons/why-not-paxos';

const partOf = (stop: CourseStop): number =>
  COURSE_PARTS.findLastIndex(({ first }) => COURSE_STOPS.indexOf(first) <= COURSE_STOPS.indexOf(stop));

export function LearnPage(): ReactElement {
  // A grade may end while this page is open.
  workStore.use();
  const progress = readProgress();
  const { finished, next } = progress;
  const finishedLabs = COURSE_LABS.filter(({ id }) => isLabFinished(id));
  const resume = resumeLink(progress);
  return (
    <div className="site-page">
      <div className="course-top">
        <div className="gap">
          <h1 className="display">{LEARN_TEXT.title}</h1>
          <p className="lede">{LEARN_TEXT.lede}</p>
        </div>
        <div className="course-progress">
          <b className="small">
            {LEARN_TEXT.complete(finished.length, COURSE_LESSONS.length)} ·{' '}
            {LEARN_TEXT.labsComplete(finishedLabs.length, COURSE_LABS.length)}
          </b>
          <ProgressBar filled={COURSE_STOPS.map((stop) => (isLesson(stop) ? finished.includes(stop) : finishedLabs.includes(stop)))} />
          <a className="btn big primary" href={resume.address}>
            {resume.label} <Icon name="arrow" />
          </a>
        </div>
      </div>
      <CourseOpening isNewReader={finished.length === 0 && progress.bookmarks.length === 0} />
      {COURSE_PARTS.map(({ title }, part) => (
        <section key={title} className="course-part">
          <h2>
            <small>{LEARN_TEXT.part(part + 1)}</small> {title}
          </h2>
          <ol>
            {part === 0 && <WarmUpCard />}
            {COURSE_STOPS.filter((stop) => partOf(stop) === part).map((stop) => (
              <Fragment key={isLesson(stop) ? stop : stop.id}>
                {isLesson(stop) ? <LessonCard id={stop} progress={progress} /> : <LabCard lab={stop} isNext={stop === next} />}
                {stop === BEFORE_ZAB_PAGE && <ZabCard />}
              </Fragment>
            ))}
            {part === COURSE_PARTS.length - 1 && <FinishCard isDone={next === null} />}
          </ol>
        </section>
      ))}
      <OwnLessons />
    </div>
  );
}

function resumeLink(progress: CourseProgress): { readonly address: string; readonly label: string } {
  const { next, bookmarks } = progress;
  if (next === null) return { address: addressOf('recap'), label: LEARN_TEXT.toRecap };
  if (isLab(next)) return { address: addressOf('labs', next.id), label: LEARN_TEXT.resumeLab(next.number, isInLab(next.id)) };

  const isBegun = bookmarks.some(({ id }) => id === next);
  return { address: resumeAddress(progress, next), label: LEARN_TEXT.resume(lessonNumber(next), isBegun) };
}

/** A lesson resumes at its bookmark, but never beyond a challenge that the reader has yet to solve. */
function resumeAddress({ bookmarks }: CourseProgress, id: LessonId): string {
  const solved = solvedChallenges(id);
  const unsolved = CARDS[id].challenges.filter((step) => !solved.includes(step));
  return lessonAddress(id, Math.min(bookmarks.find((each) => each.id === id)?.step ?? 1, ...unsolved));
}

function LessonCard({ id, progress }: { readonly id: LessonId; readonly progress: CourseProgress }): ReactElement {
  const { title, challenges, sketch } = CARDS[id];
  const { finished, bookmarks, next } = progress;
  const bookmark = bookmarks.find((each) => each.id === id);
  const solved = solvedChallenges(id).length;
  const isDone = finished.includes(id);
  const hasScore = challenges.length > 1 && (solved > 0 || bookmark !== undefined);
  const place = hasScore
    ? LEARN_TEXT.solved(solved, challenges.length)
    : bookmark !== undefined
      ? LEARN_TEXT.step(bookmark.step, bookmark.steps)
      : '';
  return (
    <CourseItem mark={lessonNumber(id)} status={isDone ? LEARN_TEXT.done : place} state={isDone ? 'done' : id === next ? 'next' : 'later'}>
      <Card href={resumeAddress(progress, id)} title={smartQuotes(title)} summary={LESSON_SUMMARIES[id]} sketch={sketch} />
    </CourseItem>
  );
}

function LabCard({ lab, isNext }: { readonly lab: CourseLab; readonly isNext: boolean }): ReactElement {
  const { title, about } = describeLab(lab);
  const best = readBestScore(lab.id);
  const status = best === null ? LEARN_TEXT.hours(lab.hours) : LEARN_TEXT.score(best);

  return (
    <CourseItem mark={<Icon name="code" size={12} />} status={status} state={isLabFinished(lab.id) ? 'done' : isNext ? 'next' : 'later'}>
      <a className="course-card course-lab" href={addressOf('labs', lab.id)}>
        <div>{LEARN_TEXT.lab(lab.number)}</div>
        <b>{title}</b> <span>{about}</span>
      </a>
    </CourseItem>
  );
}

function WarmUpCard(): ReactElement {
  const isDone = readSetting('warm-up') !== null;
  return (
    <CourseItem
      mark={<Icon name="play" size={12} />}
      status={isDone ? LEARN_TEXT.done : LEARN_TEXT.warmUp}
      state={isDone ? 'done' : 'later'}
    >
      <Card
        href={HOME_PAGE}
        title={LEARN_TEXT.warmUpTitle}
        summary={LEARN_TEXT.warmUpSummary}
        sketch={homeThumbnailData(OPENING_STATES[1], DEFAULT_NOTE)}
      />
    </CourseItem>
  );
}

function ZabCard(): ReactElement {
  return (
    <CourseItem mark={<Icon name="arrow" size={12} />} status={LEARN_TEXT.reference} state="later">
      <Card
        href={addressOf('zab')}
        title={LEARN_TEXT.zabTitle}
        summary={LEARN_TEXT.zabSummary}
        sketch={{ ...CARDS['lessons/02-one-two-done'].sketch, people: [] }}
      />
    </CourseItem>
  );
}

function FinishCard({ isDone }: { readonly isDone: boolean }): ReactElement {
  const [before, marked, after] = LEARN_TEXT.goal;
  return (
    <CourseItem mark={<Icon name="flag" size={12} />} status={LEARN_TEXT.finish} state={isDone ? 'done' : 'later'}>
      <div className="course-finish">
        <p>
          {before} <mark>{marked}</mark>
          {after}
        </p>
        <div>
          {(['recap', 'zab', 'bugs', 'labs'] as const).map((page) => (
            <a key={page} className="btn" href={addressOf(page)}>
              {LEARN_TEXT.onward[page]}
            </a>
          ))}
        </div>
      </div>
    </CourseItem>
  );
}

interface CourseItemProps {
  readonly mark: ReactNode;
  readonly status: string;
  readonly state: 'done' | 'next' | 'later';
  readonly children: ReactNode;
}

function CourseItem({ mark, status, state, children }: CourseItemProps): ReactElement {
  return (
    <li className="course-stop" data-state={state}>
      <p>
        <b>{mark}</b> {status}
      </p>
      {children}
    </li>
  );
}

interface CardProps {
  readonly href: string;
  readonly title: string;
  readonly summary: string;
  readonly sketch: ThumbnailData;
}

function Card({ href, title, summary, sketch }: CardProps): ReactElement {
  return (
    <a className="course-card" href={href}>
      <div>
        <Thumbnail sketch={sketch} />
      </div>
      <b>{title}</b> <span>{summary}</span>
    </a>
  );
}
