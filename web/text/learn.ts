/** Text of the Learn page. Lesson titles come from the lessons' files. */
import type { LessonId } from '../../src/lab/course.ts';

export const LEARN_TEXT = {
  title: 'How ZooKeeper works',
  lede: 'From your first znode to the Zab paper. Predict what happens, watch the simulator run it, and then take on a challenge.',
  complete: (count: number, all: number) => `${count} of ${all} lessons`,
  labsComplete: (count: number, all: number) => `${count} of ${all} labs`,
  resume: (number: number, isBegun: boolean) => `${isBegun ? 'Continue' : 'Start'} lesson ${number}`,
  resumeLab: (number: number, isBegun: boolean) => `${isBegun ? 'Continue' : 'Start'} lab ${number}`,
  lab: (number: number) => `Lab ${number}`,
  hours: (hours: string) => `About ${hours} ${hours === '1' ? 'hour' : 'hours'}`,
  score: ({ points, of }: Record<'points' | 'of', number>) => `${points === of ? '✓' : 'Best:'} ${points} of ${of}`,
  toRecap: 'Read the recap',
  part: (number: number) => `Part ${number}`,
  done: '✓ Done',
  /** Only its challenge keeps a lesson unfinished at its last step. */
  step: (step: number, steps: number) => (step === steps ? 'Challenge to solve' : `Step ${step} of ${steps}`),
  solved: (count: number, all: number) => `${count} of ${all} solved`,
  warmUp: 'Warm-up',
  warmUpTitle: 'Try to lose a write',
  warmUpSummary: 'Three servers, one note, and you.',
  reference: 'Reference',
  zabTitle: 'Zab on one page',
  zabSummary: 'Every rule, and what breaks without it.',
  finish: 'Finish',
  /** The middle part is underlined. */
  goal: ['You’ll be able to', 'read the ZooKeeper and Zab papers', ', and write a correct recipe.'],
  onward: { recap: 'One-page recap', zab: 'Zab on one page', bugs: 'Tour the bugs', labs: 'Coding labs' },
} as const;

export const OPENING_TEXT = {
  title: 'First, what is it for?',
  purpose:
    'Your service has two masters, and only one may be active. If it dies, the other has to take over. ZooKeeper is how they agree on that.',
  open: 'Try it for a minute',
  close: 'Close the demo',
  task: 'Kill the active master, and watch the standby take over. If you pause it instead, it only believes that it’s still active: the journal will turn it away when it resumes. In lesson 1, ZooKeeper’s own servers fail.',
} as const;

/** Each part of the course runs from its first lesson to the next part. */
export const COURSE_PARTS: readonly { readonly title: string; readonly first: LessonId }[] = [
  { title: 'Keeping a note safe', first: 'lessons/01-the-machine-in-both-pairs' },
  { title: 'Building on it', first: 'lessons/who-brings-the-soup' },
  { title: 'Inside Zab', first: 'lessons/an-epoch-nobody-led' },
];

export const LESSON_SUMMARIES: Readonly<Record<LessonId, string>> = {
  'lessons/01-the-machine-in-both-pairs': 'Any two majorities overlap.',
  'lessons/02-one-two-done': 'Propose, ack, commit, reply.',
  'lessons/03-did-it-happen': 'No reply doesn’t mean no.',
  'lessons/04-who-gets-the-crown': 'Epoch, then zxid, then server ID.',
  'lessons/05-two-crowns': 'Only the majority can commit.',
  'lessons/06-a-fourth-for-free': 'Why odd sizes make sense.',
  'lessons/07-lightning': 'What fsync is for.',
  'lessons/who-brings-the-soup': 'A small tree, and no waiting.',
  'lessons/08-bob-in-the-rain': 'A follower can be a step behind.',
  'lessons/09-a-flag-that-flies-once': 'A watch fires only once.',
  'lessons/10-bobs-chair': 'Gone when the session ends.',
  'lessons/counting-guests': 'Versions, retries, and multi.',
  'lessons/half-a-menu': 'Order can do the work of a lock.',
  'lessons/11-the-table-by-the-window': 'Why a lock alone isn’t enough.',
  'lessons/your-own-recipe': 'An election, and four ways to break it.',
  'lessons/three-more-recipes': 'The same parts, three more ways.',
  'lessons/an-epoch-nobody-led': 'Discovery, message by message.',
  'lessons/on-two-disks': 'Synchronization and NEWLEADER.',
  'lessons/12-the-day-they-forgot': 'ZOOKEEPER-4643, step by step.',
  'lessons/a-moment-that-never-was': 'Fuzzy snapshots and replay.',
  'lessons/why-not-paxos': 'Only a prefix may survive.',
  'lessons/a-cafe-in-every-city': 'Load, distance, and observers.',
  'lessons/13-now-you': 'Four challenges, with no script.',
};

export const APPLICATION_LINKS = {
  heading: 'Applications to break and edit',
  cards: [
    { address: '#s=apps/master-failover', title: 'Master failover', about: 'Pause the master, and watch the standby take over.' },
    {
      address: '#s=apps/service-registry',
      title: 'Service registry',
      about: 'Kill a provider, and see how long its callers take to notice.',
    },
    { address: '#s=apps/configuration', title: 'Live configuration', about: 'Workers follow a database that keeps moving.' },
    { address: '#s=apps/shard-assignment', title: 'Shard assignment', about: "A master hands a dead worker's shards to the others." },
    { address: '#s=apps/lock', title: 'Distributed lock', about: 'Three workers take turns, even when the holder dies.' },
  ],
} as const;
