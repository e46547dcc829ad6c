/** Text of Zab beside Raft. test/web/raft/claims.slow.test.ts holds each claim to all ten runs of both sides. */
import { SITE_TEXT } from './page.ts';

export type StoryId = 'tie' | 'tail' | 'longest' | 'sync' | 'partial';

/** elected: it has won ZooKeeper's vote, but isn't established. joining: it has yet to synchronize with the winner. */
export const RAFT_ROLES = [
  'down',
  'leader',
  'follower',
  'looking',
  'elected',
  'joining',
  'pre-candidate',
  'candidate',
] as const;
export type RaftRole = (typeof RAFT_ROLES)[number];

export interface RaftStep {
  readonly id: StoryId;
  /** Its first sentence is the heading, and so is the conclusion's. */
  readonly say: string;
  readonly ask: string;
  readonly answers: readonly string[];
  readonly right: number;
  readonly conclusion: string;
  readonly lesson: keyof typeof LINKED_LESSONS;
  /** What the ten runs' buttons show, and which of them are counted. */
  readonly tally: readonly [shown: string, counted: string];
  readonly marks: readonly (readonly [ms: number, label: string])[];
  /** Where playback comes to rest, if the last frame would hide the point. */
  readonly restMs?: number;
  readonly summary: Readonly<Record<'topic' | 'zookeeper' | 'raft', string>>;
}

export const LINKED_LESSONS = {
  'lessons/03-did-it-happen': 'Did my write go through?',
  'lessons/04-who-gets-the-crown': 'Who becomes the leader?',
  'lessons/08-bob-in-the-rain': 'Stale reads and sync',
  'lessons/an-epoch-nobody-led': 'Discovery and new epochs',
  'lessons/on-two-disks': 'Synchronizing the followers',
  'lessons/why-not-paxos': 'Why not Paxos?',
  'pitfalls/counting-on-a-majority': 'Counting on a connected majority',
} as const;

export const RAFT_STEPS: readonly RaftStep[] = [
  {
    id: 'tie',
    say: 'Both sides get the same faults. All five servers have committed a 7, and s5 leads. We’ll kill s5. In Raft, the first to time out usually wins.',
    ask: 'Who will lead in ZooKeeper?',
    answers: ['The first to time out', 's1, the lowest ID', 's4, the highest ID'],
    right: 2,
    conclusion:
      'ZooKeeper breaks ties by ID. Its servers switch to any better vote, so they need no random timeouts. They also noticed the closed connections at once. After a power loss, they’d have waited for a timeout too.',
    lesson: 'lessons/04-who-gets-the-crown',
    tally: ['The leader', 's4 wins'],
    marks: [[0, 'kill s5']],
    summary: {
      topic: 'Equal logs',
      zookeeper: 'The highest ID wins, because servers switch to any better vote.',
      raft: 'The first to time out usually wins, because each server votes once per term.',
    },
  },
  {
    id: 'tail',
    say: 'Only one follower gets a write. s5’s next write, an 8, will reach only s1, so s5 can’t commit it. Then we’ll kill all five servers, and restart all but s5 together.',
    ask: 'Where will the 8 survive?',
    answers: ['On neither side', 'In ZooKeeper, and sometimes in Raft', 'In Raft, and sometimes in ZooKeeper'],
    right: 1,
    conclusion:
      'Both outcomes are correct. ZooKeeper elects the best log that it hears about in time. Raft’s winner only has to be as up to date as a majority, so s1 needs luck. No client was told that the write succeeded.',
    lesson: 'lessons/03-did-it-happen',
    tally: ['The value', 'The 8 survives'],
    marks: [
      [100, 'write'],
      [300, 'kill all'],
      [800, 'start s1 to s4'],
    ],
    summary: {
      topic: 'An uncommitted write',
      zookeeper: 'It survives if the election hears about it in time, because the best log wins.',
      raft: 'It needs luck, because any log that’s as up to date as a majority’s can win.',
    },
  },
  {
    id: 'longest',
    say: 'The old leader has an extra write. s5 will log an 8 that nobody receives, and crash. The others will elect a leader, but get no writes. Then we’ll restart all five together. In Raft, s5 will lose.',
    ask: 'Will s5 win in ZooKeeper?',
    answers: ['Yes, with the highest zxid', 'No, it will lose there too'],
    right: 1,
    conclusion:
      'currentEpoch replaces the empty entry. Raft’s new leader appends an entry in its own term. Zab’s appends nothing, but each follower saves the new currentEpoch once it has the leader’s history. Elections compare that before the zxid.',
    lesson: 'lessons/on-two-disks',
    tally: ['The leader', 's5 wins'],
    marks: [
      [300, 'kill s5'],
      [3500, 'restart all'],
    ],
    restMs: 4100,
    summary: {
      topic: 'An old leader’s extra write',
      zookeeper: 'It loses, because the others have saved a newer currentEpoch.',
      raft: 'It loses, because the others have logged an empty entry of a newer term.',
    },
  },
  {
    id: 'sync',
    say: 'A paused leader comes back. We’ll pause s5 and cut it off. The others will elect a leader and commit an 8. As s5 resumes, a client will read from it, with ReadIndex in Raft and after sync in ZooKeeper.',
    ask: 'What will ZooKeeper answer?',
    answers: ['7', '8', 'Nothing'],
    right: 0,
    conclusion:
      'sync isn’t ReadIndex. ReadIndex waits for a quorum, so Raft’s s5 doesn’t answer. sync only asks the leader, and s5 still thinks that it leads. ZooKeeper saves a round trip, but the read is stale.',
    lesson: 'lessons/08-bob-in-the-rain',
    tally: ['The reply', 'Stale'],
    marks: [
      [0, 'pause s5'],
      [6000, 'read'],
    ],
    restMs: 6020,
    summary: {
      topic: 'A read from a deposed leader',
      zookeeper: 'It can be stale, because sync asks only the leader.',
      raft: 'It gets no reply, because ReadIndex waits for a quorum.',
    },
  },
  {
    id: 'partial',
    say: 'Two links fail, and the leader dies. We’ll cut s4 off from s1 and s2, and kill s5. That leaves s1, s2, and s3 as a connected majority.',
    ask: 'Which side will have a leader in 30 seconds?',
    answers: ['Both', 'ZooKeeper, but rarely Raft', 'Raft, but rarely ZooKeeper'],
    right: 2,
    conclusion:
      'ZooKeeper’s servers pass votes on. s3 adopts s4’s better vote and repeats it, so s1 and s2 usually choose a server that they can’t reach. A Raft candidate collects its own votes, so it can only win if it reaches a majority.',
    lesson: 'pitfalls/counting-on-a-majority',
    tally: ['The leader', 'A leader'],
    marks: [[0, 'cut two links, kill s5']],
    restMs: 2200,
    summary: {
      topic: 'A partial partition',
      zookeeper: 'It can stay without a leader, because servers pass on votes for one that others can’t reach.',
      raft: 'It elects a leader, because a candidate collects its own votes.',
    },
  },
];

export const RAFT_TEXT = {
  title: SITE_TEXT.raft,
  about: 'Know Raft? Predict what ZooKeeper does under the same five faults, and watch both side by side.',
  unknown: (address: string): string => `There’s no step, run, or moment like ${address}, so this is the first step.`,
  shareLink: 'Link to this moment',
  lesson: (id: keyof typeof LINKED_LESSONS): string =>
    `${id.startsWith('pitfalls/') ? 'Pitfall' : 'Lesson'}: ${LINKED_LESSONS[id]}`,
  toWorkbench: 'Open ZooKeeper’s run in the workbench',
  opened: {
    title: 'This run is from Zab beside Raft',
    text: 'It’s ZooKeeper’s side, just before the first fault.',
    back: 'Back to the comparison',
  },
  zookeeper: {
    name: 'ZooKeeper',
    about: 'Zab, with fast leader election',
    epoch: 'currentEpoch',
    shortEpoch: 'epoch',
    key: 'Yellow is committed. The zxid 1.2 is epoch 1, write 2.',
  },
  raft: {
    name: 'Raft',
    about: 'with pre-vote and check-quorum',
    epoch: 'term',
    shortEpoch: 'term',
    key: 't1 is term 1. An empty entry has no value. Timeouts are about 1\u00A0s.',
  },
  server: 'Server',
  log: 'Log',
  empty: 'empty',
  fates: { logged: 'not committed', committed: 'committed', discarded: 'discarded' },
  paused: 'is paused',
  isolated: 'cut off',
  cutFrom: 'cut from',
  read: (reply: string | null): string => `Read: ${reply ?? 'no reply'}`,
  tallyTitle: (shown: string): string => `${shown} in ten runs`,
  tally: (counted: string, count: number): string => `${counted} in ${count} of 10`,
  run: (number: number, outcome: string | null): string => `Run ${number}: ${outcome ?? 'none'}`,
  clock: 'Time since the first fault',
  play: 'Play',
  pause: 'Pause',
  previous: 'Previous change',
  next: 'Next change',
  time: (ms: number): string => (ms < 0 ? 'Start' : `${(ms / 1000).toFixed(3)} s`),
  noLeader: 'no leader',
  closing: {
    say: 'Both keep every committed write. They differ in who leads next, in what becomes of an uncommitted write, and in how a read is checked.',
    caveat:
      'Both sides are models, not real servers. We made their timeouts equal, at about 1 s. ZooKeeper’s default is 10 s, so don’t compare the two products’ speed by these runs.',
    table: 'The five differences',
    situation: 'Situation',
    onward: 'Go deeper into Zab',
    lessons: ['lessons/an-epoch-nobody-led', 'lessons/on-two-disks', 'lessons/why-not-paxos'],
  },
} as const;

/** Follows the server's name. `peer` is the server that it follows or votes for. */
export function describeRole(role: RaftRole, peer: string | null): string {
  const texts: Record<RaftRole, string> = {
    down: 'is down',
    leader: 'leads',
    follower: peer === null ? 'waits' : `follows ${peer}`,
    looking: peer === null ? 'is looking' : `votes for ${peer}`,
    elected: 'won the vote',
    joining: `tries to join ${peer}`,
    'pre-candidate': 'seeks pre-votes',
    candidate: 'seeks votes',
  };
  return texts[role];
}
