/** Text of the Labs page. */
export const LABS_TEXT = {
  title: 'Labs',
  lede: 'Write part of the system. Zablab tests it under faults and shows you where it fails.',
  plan: 'Course plan and grading',
  all: 'All labs',
  heading: (number: number, title: string): string => `Lab ${number}: ${title}`,
  hours: (hours: string): string => `${hours} ${hours === '1' ? 'hour' : 'hours'}`,
  languages: (count: number): string => `${count} languages`,
  afterLesson: (number: number): string => `after lesson ${number}`,
  none: 'This course has no labs.',
  which: 'Choose a lab',
  handout: 'Handout',
  scenarios: 'Run in the workbench',
  givenFiles: 'Read the lab’s files:',
  givenScenarios: 'Scenarios',
  editor: 'Your program',
  grade: 'Grade',
  grading: 'Grading your program…',
  open: 'Open',
  save: 'Save',
  handIn: (file: string): string => `To hand in your work, press Save and submit ${file}.`,
  otherKind: (chosen: string, own: string): string => `${chosen} isn’t a file like this lab’s ${own}.`,
  otherFile: (dropped: string, own: string): string =>
    `This lab’s file is ${own}, but you dropped ${dropped}. Drop that on its own lab, or press Open to use it here.`,
  reset: 'Start over',
  undoReset: 'Undo Start over',
  hints: 'Hints',
  output: 'Your code printed:',
  failure: 'This is where the run goes wrong',
  narration: 'Short trace',
  run: 'Run',
  steps: 'Steps to grade',
  damaged: "This site's own labs couldn't be read. Ask your instructor to export the site again.",
  outdated: 'before your latest changes',
  verdict: 'Results',
  show: 'Open the failing run',
  opening: 'Opening the run…',
  stillGrading: 'Still grading…',
  stopped: 'Grading stopped',
  practiceRun: 'a practice run',
  practiceFails: 'A practice run fails',
  picture: 'The moment of the failure',
  drawing: 'Drawing the run…',
  noPicture: (why: string): string => `Zablab couldn’t draw this run: ${why}`,
  whatHappened: 'What happened',
  showStep: (number: number): string => `Select step ${number}`,
  startHere: 'Start here',
} as const;

export const LAB_EDIT_TEXT = {
  title: 'This edit won’t return to the lab',
  noPlace: (file: string): string => `It doesn’t fit your answer in ${file}. Undo it, or make the change in the lab.`,
  outdated: (file: string): string => `This run has another version of ${file}. Open a new run from the lab.`,
  unknownKey: (file: string, key: string): string =>
    `An answer in ${file} can’t set “${key}”. Your script still returns.`,
} as const;

export const nextHintText = (next: number, of: number): string => `Show hint ${next} of ${of}`;
export const stepText = (step: number): string => (step === 0 ? 'All steps' : `Step ${step}`);

/**
 * The grader's reasons are clauses. One may also start with the name of a server, a client, or a file, which keeps its
 * case.
 */
export function reasonSentence(reason: string): string {
  const capitalized = reason.replace(
    /^(your|the|it|a|with|expected|neither) /,
    (word) => word.charAt(0).toUpperCase() + word.slice(1),
  );
  return /[.?!:…]$/.test(reason) ? capitalized : `${capitalized}.`;
}

type Points = Readonly<Record<'points' | 'of', number>>;

export function sumMarks(marks: readonly Points[]): Points {
  const sum = (field: keyof Points): number => marks.reduce((total, mark) => total + mark[field], 0);
  return { points: sum('points'), of: sum('of') };
}

export function gradeText(marks: readonly Points[], isFinished: boolean): string {
  const { points, of } = sumMarks(marks);
  return `${points} of ${of} points${isFinished ? '' : ' so far'}`;
}

export const LAB_PROGRESS_TEXT = {
  label: 'Your progress',
  best: ({ points, of }: Points): string => `${points === of ? '✓ ' : ''}Best score: ${points} of ${of}`,
  noScore: 'No points yet',
  unstored: '(the browser couldn’t store it)',
  restore: 'Restore that code',
  onward: (target: string, isFinished: boolean): string => `${isFinished ? 'Continue' : 'Skip'} to ${target}`,
  lesson: (number: number): string => `lesson ${number}`,
  lab: (number: number): string => `lab ${number}`,
  recap: 'the recap',
  course: 'the course',
} as const;

export const practiceRunsText = (runs: number, of: number): string => `${runs} of ${of} runs`;

const TASKS: Readonly<Record<string, string>> = {
  happen: 'Script the faults that cause two leaders, a stale read, and a discarded write.',
  vote: 'Decide which vote wins, and how many servers form a quorum.',
  order: 'Order a follower’s disk writes so that a power loss can’t lose data.',
  sync: 'Decide whether a returning follower gets a DIFF, a TRUNC, or a SNAP.',
  lock: 'Build a fenced lock that survives lost replies, crashes, and pauses.',
  repair: 'Fix three mistakes, so that every order is booked exactly once.',
  find: 'Trigger four hidden bugs with scripts, and explain each one.',
  log: 'Write a replicated log, from elections to snapshots.',
};

export const labTaskText = (id: string): string => TASKS[id] ?? '';
