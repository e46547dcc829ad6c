/** Text of the Learn page. Titles come from the files of the course and its lessons. */
import { pluralize } from '../../src/base/english.ts';

export const LEARN_TEXT = {
  otherCourses: 'Other courses:',
  complete: (count: number, all: number) => `${count} of ${pluralize(all, 'lesson')}`,
  labsComplete: (count: number, all: number) => `${count} of ${pluralize(all, 'lab')}`,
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
  scenario: 'Scenario',
  lecture: 'Lecture',
  reference: 'Reference',
  zabTitle: 'Zab on one page',
  zabSummary: 'Every rule, and what breaks without it.',
  toRaft: 'Know Raft? Compare it with Zab',
  comparison: 'Comparison',
  raftSummary: 'The same five faults, played on both.',
  finish: 'Finish',
  noGoal: 'That’s the whole course.',
  onward: { recap: 'One-page recap', zab: 'Zab on one page', bugs: 'Tour the bugs', labs: 'Coding labs' },
} as const;

/** An instructor's lesson has the first sentence of its `about` instead. */
export const LESSON_SUMMARIES: Readonly<Record<string, string>> = {
  'lessons/01-the-machine-in-both-pairs': 'Any two majorities overlap.',
  'lessons/02-one-two-done': 'Propose, ack, commit, reply.',
  'lessons/03-did-it-happen': 'No reply doesn’t mean no.',
  'lessons/04-who-gets-the-crown': 'Epoch, then zxid, then server ID.',
  'lessons/05-two-crowns': 'Only the majority can commit.',
  'lessons/06-a-fourth-for-free': 'Why odd sizes make sense.',
  'lessons/07-lightning': 'Written isn’t yet safe on disk.',
  'lessons/who-brings-the-soup': 'A small tree, and no waiting.',
  'lessons/08-bob-in-the-rain': 'A follower can be a step behind.',
  'lessons/09-a-flag-that-flies-once': 'A watch fires only once.',
  'lessons/10-bobs-chair': 'Gone when the session ends.',
  'lessons/counting-guests': 'Did I count that twice?',
  'lessons/half-a-menu': 'Never let half a change look ready.',
  'lessons/11-the-table-by-the-window': 'Why a lock alone isn’t enough.',
  'lessons/your-own-recipe': 'An election, and four ways to break it.',
  'lessons/three-more-recipes': 'The same parts, three more ways.',
  'lessons/an-epoch-nobody-led': 'A promise to ignore the past.',
  'lessons/on-two-disks': 'On two disks, and still not committed.',
  'lessons/12-the-day-they-forgot': 'ZOOKEEPER-4643, step by step.',
  'lessons/a-moment-that-never-was': 'A picture of a moment that never was.',
  'lessons/why-not-paxos': 'Only a prefix may survive.',
  'lessons/a-cafe-in-every-city': 'What load and distance cost.',
  'lessons/13-now-you': 'Four challenges, with no script.',
};

export const APPLICATION_LINKS = {
  heading: 'Applications to break and edit',
  cards: [
    {
      address: '#s=apps/master-failover',
      title: 'Master failover',
      about: 'Pause the master, and watch the standby take over.',
    },
    {
      address: '#s=apps/service-registry',
      title: 'Service registry',
      about: 'Kill a provider, and see how long its callers take to notice.',
    },
    {
      address: '#s=apps/configuration',
      title: 'Live configuration',
      about: 'Workers follow a database that keeps moving.',
    },
    {
      address: '#s=apps/shard-assignment',
      title: 'Shard assignment',
      about: "A master hands a dead worker's shards to the others.",
    },
    {
      address: '#s=apps/lock',
      title: 'Distributed lock',
      about: 'Three workers take turns, even when the holder dies.',
    },
  ],
} as const;

export const PITFALLS_TEXT = {
  /** Follows `#lessons=` in the list's address. */
  place: 'pitfalls',
  page: 'Learn',
  heading: 'Pitfalls',
  about: 'Each of these shows where a reasonable assumption breaks, and what to do instead.',
} as const;
