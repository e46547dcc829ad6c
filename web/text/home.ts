/** Text of the home page. */
import type { HomeAction } from '../../src/view/home/actions.ts';
import type { VerdictKind } from '../../src/view/home/verdict.ts';

/** Texts for one result. `{it}` and `{other}` stand for servers; double asterisks mark emphasis. */
export interface VerdictText {
  readonly headline: string;
  /** Part of the headline that is highlighted. */
  readonly mark?: string;
  readonly why: string;
  /** Id of the lesson that the "Learn why" link opens. */
  readonly lesson?: string;
  /** Step of the lesson to open, counted from 1. Defaults to the first step. */
  readonly step?: number;
}

const QUORUM_OVERLAP_TEXT =
  'Two servers stored the note before Alice got her confirmation, and two are still working together. **Any two majorities have a server in common,** so the note survives.';

export const VERDICT_TEXTS: Readonly<Record<VerdictKind, VerdictText>> = {
  'one-killed': {
    headline: 'You killed {it}. They still remember.',
    mark: 'remember.',
    why: QUORUM_OVERLAP_TEXT,
    lesson: 'lessons/01-the-machine-in-both-pairs',
    step: 3,
  },
  'two-killed': {
    headline: 'No answer. But nothing is lost.',
    mark: 'is lost.',
    why: 'One server out of three isn’t a majority, so it stops answering rather than risk being out of date. The note is still on disk. Restart either of the others to see for yourself.',
    lesson: 'lessons/01-the-machine-in-both-pairs',
    step: 6,
  },
  'all-dark': {
    headline: 'The power is out. The note is safe.',
    mark: 'is safe.',
    why: 'Alice got her confirmation only after the note was on two disks, and disks keep their data without power. Restart any two servers and they’ll have it.',
    lesson: 'lessons/07-lightning',
    step: 2,
  },
  'cable-cut': {
    headline: 'You cut a link. They still remember.',
    mark: 'remember.',
    why: 'There are three links between the servers. With one of them cut, the leader can still reach another server, and two out of three is a majority.',
    lesson: 'lessons/05-two-crowns',
  },
  'leader-cut-off': {
    headline: 'You cut off the leader. They still remember.',
    mark: 'remember.',
    why: 'The other two are still a majority, and they elect a new leader that has the note. The old leader can’t change anything on its own.',
    lesson: 'lessons/05-two-crowns',
    step: 3,
  },
  'one-wiped': {
    headline: 'You wiped {it}. It got the note back.',
    mark: 'note back.',
    why: 'That wasn’t the only copy. A server that comes back with an empty disk gets all the data from the leader.',
    lesson: 'lessons/06-a-fourth-for-free',
    step: 4,
  },
  'two-wiped': {
    headline: 'You wiped two disks. They still remember.',
    mark: 'remember.',
    why: 'The third server was still running and had the note. The most up-to-date server leads, and the empty ones copy its data.',
    lesson: 'lessons/04-who-gets-the-crown',
    step: 2,
  },
  gone: {
    headline: 'It’s gone. You win, sort of.',
    why: 'A confirmed write survives crashes, network failures, and power outages, as long as the servers keep their disks. Two empty servers still make a majority, and neither knows that anything is missing.',
    lesson: 'lessons/13-now-you',
  },
  'third-woken': {
    headline: '{it} had the note. But it arrived too late.',
    why: 'The other two had already elected a leader that doesn’t have the note. Followers copy the leader, never the other way around, so {it} must either discard the note or stay out.',
    lesson: 'lessons/03-did-it-happen',
    step: 3,
  },
  'all-wiped': {
    headline: 'Now only Alice remembers.',
    why: 'You wiped all three disks, so there’s no copy left to recover from. Replication is no substitute for backups.',
    lesson: 'lessons/13-now-you',
  },
  'all-started': {
    headline: 'They’re back. They still remember.',
    mark: 'remember.',
    why: 'Each server reloads its data from disk, and then they hold an election. The most up-to-date server wins, and the others copy anything they missed.',
    lesson: 'lessons/04-who-gets-the-crown',
    step: 2,
  },
  'brought-back': {
    headline: 'It was gone. You got it back.',
    mark: 'it back.',
    why: '{it} still had the note on disk. This time all three servers started together, with no leader in place, and {it} won the election.',
    lesson: 'lessons/13-now-you',
  },
  'last-copy': {
    headline: 'Only {it} still has it.',
    mark: 'still has it.',
    why: 'It’s down, but the note is on its disk. The catch is that two empty servers make a majority. **If you restart {other} now, the note will be lost.**',
    lesson: 'lessons/04-who-gets-the-crown',
    step: 2,
  },
  'too-early': {
    headline: 'That one doesn’t count.',
    why: 'Alice didn’t have her confirmation yet, so nothing was guaranteed. The note may or may not survive. Try again, and this time wait until it’s saved.',
    lesson: 'lessons/03-did-it-happen',
  },
  'two-left': {
    headline: 'They still remember.',
    mark: 'remember.',
    why: QUORUM_OVERLAP_TEXT,
    lesson: 'lessons/01-the-machine-in-both-pairs',
    step: 3,
  },
  knows: {
    headline: 'They still remember.',
    mark: 'remember.',
    why: 'At least one running server had the note. The most up-to-date server leads, and the others copy its data.',
    lesson: 'lessons/04-who-gets-the-crown',
    step: 2,
  },
  lost: {
    headline: 'It’s gone.',
    why: 'Two servers with empty disks still make a majority, and neither knows that anything is missing. A confirmed write is only safe as long as the servers keep their disks.',
    lesson: 'lessons/13-now-you',
  },
  silent: {
    headline: 'No answer. But nothing is lost.',
    mark: 'is lost.',
    why: 'It takes two running servers that can reach each other to make a majority. Without one, nobody answers, but the note is still on disk.',
    lesson: 'lessons/01-the-machine-in-both-pairs',
    step: 6,
  },
  'nobody-has-it': {
    headline: 'Now only Alice remembers.',
    why: 'None of the servers has the note, so there’s no copy left to recover from.',
  },
};

/** Results of attempts, as shown in the list of attempts. */
export const ATTEMPT_RESULT_LABELS: Readonly<Record<VerdictKind, string>> = {
  'one-killed': 'remembered',
  'two-killed': 'no answer',
  'all-dark': 'no answer',
  'cable-cut': 'remembered',
  'leader-cut-off': 'remembered',
  'one-wiped': 'remembered',
  'two-wiped': 'remembered',
  gone: 'forgotten',
  'third-woken': 'forgotten',
  'all-wiped': 'forgotten',
  'all-started': 'remembered',
  'brought-back': 'recovered',
  'last-copy': 'one copy left',
  'too-early': 'doesn’t count',
  'two-left': 'remembered',
  knows: 'remembered',
  lost: 'forgotten',
  silent: 'no answer',
  'nobody-has-it': 'no answer',
};

const namesOf = (of: readonly string[]): string => (of.length > 2 ? 'all three' : of.join(' and '));

/** Describes an attempt, in a form that can follow "You". */
export const describeAttempt = ({ act, of }: HomeAction): string => {
  const names = namesOf(of);
  const texts: Readonly<Record<HomeAction['act'], string>> = {
    kill: `killed ${names}`,
    'cut-off': `cut off ${names}`,
    unplug: `unplugged ${names}`,
    wipe: `wiped ${names}`,
    wake: `restarted ${names}`,
    mend: `restored the links`,
    cut: `cut the link between ${names}`,
    join: `reconnected ${names}`,
    restart: `restarted ${names}`,
  };
  return texts[act];
};

/** Labels of the buttons for actions on a server. */
export const SERVER_ACTION_LABELS: Readonly<Record<Exclude<HomeAction['act'], 'cut' | 'join' | 'restart'>, string>> = {
  kill: 'Kill',
  'cut-off': 'Cut off',
  unplug: 'Unplug',
  wipe: 'Wipe',
  wake: 'Restart',
  mend: 'Reconnect',
};

/** Labels of the main button. */
export const MAIN_BUTTON_TEXT = {
  killFirst: 'Kill the leader',
  killToo: (name: string) => `Now kill ${name} too`,
  killLeader: (name: string) => `Kill the leader, ${name}`,
  wake: (name: string) => `Restart ${name}`,
  wakeAll: 'Restart all three',
  restart: 'Restart all three at once',
  mend: 'Restore the links',
  again: 'Start over',
  tryAgain: 'Try again',
  save: 'Save it',
} as const;

export const HOME_TEXT = {
  kind: 'A ZooKeeper simulation that runs in your browser',
  dare: 'Try to make them forget Alice’s note.',
  before: { headline: 'Alice trusts three servers with a note. Try to make them forget it.', mark: 'forget it.' },
  pick: 'Two of the three have it on disk, so it counts as **saved**. s1’s copy is still on its way. Kill the leader, or pick any server and cut it off, unplug it, or wipe its disk.',
  below:
    '**This is a simulation of ZooKeeper,** down to its elections, logs, and real bugs. Open it in the workbench to see inside, or drop a server log here to analyze it.',
  toCourse: 'Continue the course',
  toRaft: 'Know Raft?',
  toServices: 'See what ZooKeeper is for',
  write: {
    headline: 'What should they remember?',
    why: 'Type it on the yellow note, then try to make them forget it.',
  },
  way: {
    headline: 'Two of the three have to store it.',
    why: 'The leader (the one with the crown) sends the note to the others. Once two servers have it on disk, Alice gets her confirmation. **Can you break something before then? Pick a server.**',
  },
  armed: {
    headline: 'Saved. Alice has her confirmation.',
    why: 'Two of the three servers have the note. s1’s copy is still on its way, but there’s no need to wait for it. **Now break something.**',
  },
  why: 'Learn why',
  attempts: 'Your attempts',
  friend: 'A friend has dared you. Here’s what they tried:',
  showFriend: 'Show me',
  you: (did: string) => `You ${did}.`,
  again: 'Start over',
  share: 'Dare a friend',
  shared: 'Link copied, including your note',
  inAddress: 'Copy the link from the address bar',
  own: 'Write your own note',
  yourNote: 'Alice’s note. Type your own',
  lettersLeft: (left: number) => (left === 1 ? '1 character left' : `${left} characters left`),
  done: 'confirmed',
  wasConfirmed: 'was confirmed',
  late: 'delayed',
  stage: 'Three servers and Alice',
  alice: 'Alice',
  toWorkbench: 'Open in the workbench',
  whatHappensTo: (name: string) => `Actions for ${name}`,
  cutCable: (a: string, b: string) => `Cut the link between ${a} and ${b}`,
  joinCable: (a: string, b: string) => `Restore the link between ${a} and ${b}`,
  onDisk: (name: string, says: string, note: string) => `${name}, ${says}. On disk: ${note}`,
  noNote: 'no note',
  wroteIt: 'These two stored it first',
  areLeft: ['These two', 'are left'],
  wroteAndLeft: 'These two stored it and are still working',
  broken: 'The simulation stopped. Reload the page to continue.',
} as const;

/** States of a server, shown below it. */
export const SERVER_STATUS_TEXT = {
  leads: 'leader',
  both: 'leader, in both pairs',
  follows: 'follower',
  waits: 'waiting',
  alone: 'cut off',
  off: 'down',
  dark: 'no power',
  out: 'shut itself down',
} as const;

export const BUG_FILMSTRIP_TEXT = {
  hint: 'In ZooKeeper 3.8 there was a way.',
  hintLost: 'Without wiping a disk? In ZooKeeper 3.8 there was a way.',
  hintWhy:
    'These servers simulate ZooKeeper, a widely used coordination service. One of its bugs could lose confirmed writes.',
  watch: 'Watch it',
  watchAgain: 'Watch again',
  watchNext: 'Watch it go wrong',
  real: 'A real bug, ZOOKEEPER-4643. No disks were wiped.',
  forgot: 'They forgot. Bob is left waiting.',
  forgotOwn: 'They forgot it after all.',
  frames: [
    's1 is down when Alice writes. s2 and s3 store the note, so it’s confirmed.',
    's3 crashes, and s2 starts a new term as leader: epoch 2. s1 comes back and records the epoch before copying the note (the bug), then crashes.',
    's2 crashes, and the others restart. The server with the newest epoch wins, so s1 leads without the note.',
    'Followers copy the leader, so s3 deletes the note. s2 will do the same.',
  ],
  recorded: (epoch: number) => `has recorded epoch ${epoch}`,
  goOn: 'Where to go next',
  onward: {
    learn: ['Learn', 'how it works, step by step'],
    bugs: ['Bugs', 'this one and over 100 others'],
    hunt: ['Hunt', 'let the simulator find one'],
  },
} as const;
