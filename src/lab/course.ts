/** The lessons and labs in order. Learn follows this list, and `npm run generate` writes the course plan and the handouts' links from it. */

/** Enough to offer a lab without loading its grader. */
export interface CourseLab {
  readonly id: string;
  readonly number: number;
  readonly title: string;
  /** Numbers of lessons, in ascending order. The last of them offers the lab. */
  readonly needs: readonly number[];
  readonly hours: string;
}

/** A lesson is a scenario's name. The number in a name is only part of that name: a lesson's number is its place among the lessons. */
export const COURSE_WEEKS = [
  {
    week: '1',
    topics: 'quorums, commits, and lost replies',
    stops: [
      'lessons/01-the-machine-in-both-pairs',
      'lessons/02-one-two-done',
      'lessons/03-did-it-happen',
      { id: 'happen', number: 0, title: 'Make it happen', needs: [1, 2, 3], hours: '1' },
    ],
  },
  {
    week: '2',
    topics: 'elections, partitions, ensemble sizes, and fsync',
    stops: [
      'lessons/04-who-gets-the-crown',
      { id: 'vote', number: 1, title: 'Who should lead', needs: [1, 4], hours: '2' },
      'lessons/05-two-crowns',
      'lessons/06-a-fourth-for-free',
      'lessons/07-lightning',
      { id: 'order', number: 2, title: 'In which order', needs: [3, 7], hours: '2' },
    ],
  },
  {
    week: '3',
    topics: 'znodes, watches, sessions, versions, and locks',
    stops: [
      'lessons/who-brings-the-soup',
      'lessons/08-bob-in-the-rain',
      'lessons/09-a-flag-that-flies-once',
      'lessons/10-bobs-chair',
      'lessons/counting-guests',
      'lessons/half-a-menu',
      'lessons/11-the-table-by-the-window',
      'lessons/your-own-recipe',
      { id: 'lock', number: 4, title: 'A lock worth its name', needs: [10, 11, 12, 13, 14, 15], hours: '5' },
    ],
  },
  {
    week: '4',
    topics: 'more recipes. Read sections 1 to 3 of the ZooKeeper paper',
    stops: ['lessons/three-more-recipes', { id: 'repair', number: 5, title: 'Fix a work queue', needs: [12, 16], hours: '3' }],
  },
  {
    week: '5',
    topics: 'discovery, synchronization, and a real bug',
    stops: [
      'lessons/an-epoch-nobody-led',
      'lessons/on-two-disks',
      { id: 'sync', number: 3, title: 'Bring it up to date', needs: [3, 7, 18], hours: '5' },
      'lessons/12-the-day-they-forgot',
    ],
  },
  {
    week: '6',
    topics:
      'snapshots, primary order, and performance. Read the rest of that paper, and the Zab paper beside [the specification](specification.md)',
    stops: ['lessons/a-moment-that-never-was', 'lessons/why-not-paxos', 'lessons/a-cafe-in-every-city', 'lessons/13-now-you'],
  },
  {
    week: 'Exam',
    topics: '',
    stops: [{ id: 'find', number: 6, title: 'Find it, explain it', needs: [19, 23], hours: '4' }],
  },
  {
    week: 'Project',
    topics: 'The Zab, Raft, or Paxos paper',
    stops: [{ id: 'log', number: 7, title: 'A log of your own', needs: [1, 2, 3, 4, 5, 6, 7, 17, 18, 20, 21], hours: '20 to 30' }],
  },
] as const;

export type LessonId = Extract<(typeof COURSE_WEEKS)[number]['stops'][number], string>;
export type CourseStop = LessonId | CourseLab;

export const isLesson = (stop: CourseStop): stop is LessonId => typeof stop === 'string';
export const isLab = (stop: CourseStop): stop is CourseLab => !isLesson(stop);

export const COURSE_STOPS = COURSE_WEEKS.flatMap<CourseStop>(({ stops }) => stops);
export const COURSE_LESSONS = COURSE_STOPS.filter(isLesson);
export const COURSE_LABS = COURSE_STOPS.filter(isLab);

/** Returns the course from a lesson or lab on, or nothing if that isn't part of it. */
export function stopsFrom(id: string | null): CourseStop[] {
  const index = COURSE_STOPS.findIndex((stop) => (isLesson(stop) ? stop : stop.id) === id);
  return index === -1 ? [] : COURSE_STOPS.slice(index);
}
