/**
 * What each built-in lab asks of a student, in any course. `npm run generate` writes the handouts' lists of lessons
 * from this.
 */

interface Preparation {
  /** The lessons that it builds on. */
  readonly lessons: readonly string[];
  readonly hours: string;
}

export const LAB_PREPARATION: ReadonlyMap<string, Preparation> = new Map([
  [
    'happen',
    {
      lessons: ['lessons/01-the-machine-in-both-pairs', 'lessons/02-one-two-done', 'lessons/03-did-it-happen'],
      hours: '1',
    },
  ],
  ['vote', { lessons: ['lessons/01-the-machine-in-both-pairs', 'lessons/04-who-gets-the-crown'], hours: '2' }],
  ['order', { lessons: ['lessons/03-did-it-happen', 'lessons/07-lightning'], hours: '2' }],
  ['sync', { lessons: ['lessons/03-did-it-happen', 'lessons/07-lightning', 'lessons/on-two-disks'], hours: '5' }],
  [
    'lock',
    {
      lessons: [
        'lessons/09-a-flag-that-flies-once',
        'lessons/10-bobs-chair',
        'lessons/counting-guests',
        'lessons/half-a-menu',
        'lessons/11-the-table-by-the-window',
        'lessons/your-own-recipe',
      ],
      hours: '5',
    },
  ],
  ['repair', { lessons: ['lessons/counting-guests', 'lessons/three-more-recipes'], hours: '3' }],
  ['find', { lessons: ['lessons/12-the-day-they-forgot', 'lessons/13-now-you'], hours: '4' }],
  [
    'log',
    {
      lessons: [
        'lessons/01-the-machine-in-both-pairs',
        'lessons/02-one-two-done',
        'lessons/03-did-it-happen',
        'lessons/04-who-gets-the-crown',
        'lessons/05-two-crowns',
        'lessons/07-lightning',
        'lessons/why-not-paxos',
      ],
      hours: '20 to 30',
    },
  ],
]);
