/** Texts of the Labs panel. */
export const LABS = {
  none: 'There are no labs.',
  which: 'Lab',
  handout: 'Handout',
  scenarios: 'Public scenarios',
  playTitle: 'Run it with your program',
  editor: 'Your program',
  wayOut: 'Escape, then Tab, leaves the editor. Ctrl+Enter grades the program.',
  grade: 'Try it',
  stop: 'Stop',
  save: 'Save',
  saveTitle: 'Save the program as a file to hand in',
  reset: 'Start over',
  verdict: 'Verdict',
  diagram: 'The same run as a picture: time goes down, messages go from line to line',
  show: 'Show the run',
  showTitle: 'The smallest run in which your program fails',
} as const;

export const labTitle = (number: number, title: string): string => `${number}. ${title}`;
export const gradeText = (points: number, of: number): string => `${points} of ${of} points`;
export const pointsText = (points: number, of: number): string => `${points}/${of}`;
export const runsText = (runs: number, of: number): string => `${runs} of ${of} practice runs`;

/** Description of each lab in the library, by its id. */
const TASKS: Readonly<Record<string, string>> = {
  happen: 'Two leaders at once, an old answer, a write that is taken back: bring about on purpose what others call an accident.',
  vote: 'Write the two rules of an election: which of two votes is better, and how many servers are enough.',
  order: 'Put the steps of a server that joins a new epoch in order, so that no power failure between them loses a write.',
  sync: 'Decide what a leader sends to a server that was away: the missing writes, a cut, or a copy of everything.',
  lock: 'Build a lock out of nodes, numbers and watches that holds when leaders die and programs sleep.',
  log: 'Write the program that runs on each server of a replicated log: who leads, what is in the log, when an entry is safe.',
  find: 'Find out what is wrong with four servers that work well for months, and write the script that shows it.',
};

export const labTask = (id: string): string => TASKS[id] ?? '';
