/** Text of the Labs page. */
export const LABS_TEXT = {
  title: 'Labs',
  lede: 'Write part of the system yourself. Zablab tests your code with injected faults and shows you the smallest run in which it fails.',
  none: 'This course has no labs.',
  which: 'Choose a lab',
  handout: 'Handout',
  scenarios: 'Run in the workbench:',
  givenFiles: 'Read the lab’s files:',
  givenScenarios: 'Scenarios',
  editor: 'Your program',
  grade: 'Grade',
  grading: 'Grading your program…',
  stop: 'Stop',
  save: 'Save',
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
} as const;

export const nextHintText = (next: number, of: number): string => `Show hint ${next} of ${of}`;
export const stepText = (step: number): string => (step === 0 ? 'All steps' : `Step ${step}`);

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
  happen: 'Write scripts that cause two leaders at once, a stale read, and a discarded write.',
  vote: 'Implement the two election rules: which vote wins, and how many servers form a quorum.',
  order: "Order the steps of joining a new epoch so that a power loss between them can't lose a write.",
  sync: 'Decide whether the leader sends a returning follower a DIFF, a TRUNC, or a SNAP.',
  lock: 'Build a lock from sequential znodes and watches that survives lost replies, leader crashes, and client pauses.',
  repair: 'Find and fix three mistakes in a work queue, so that it books every order exactly once.',
  log: 'Implement a replicated log, including leader election, replication, and commit.',
  find: 'Find the hidden bug in each of four servers, and write a script that triggers it.',
};

export const labTaskText = (id: string): string => TASKS[id] ?? '';
