/** Text of the Code pane. */
import { formatCount, pluralize } from '../../src/base/english.ts';

const VERDICTS = {
  violated: 'there’s a violation.',
  broken: 'the application is broken.',
  fine: 'no violation so far.',
} as const;

export const CODE_TEXT = {
  editor: "The application's code",
  files: 'Files',
  addFile: 'Add a file…',
  fileName: 'File name',
  add: 'Add',
  cancel: 'Cancel',
  badName: 'Use a name such as queue.js or lib/queue.ts.',
  takenName: (name: string) => `There’s already a file named ${name}.`,
  newFile: (name: string) => `// Import this file's exports from './${name}'.\n`,
  helpers: 'These helpers are part of Zablab, so they’re read-only.',
  unreadable: 'The scenario’s draft has no readable program. Fix it under Edit scenario, or discard your changes.',
  revert: 'Discard my changes',
  replay: 'Replay with my changes',
  find: 'Find a bug',
  searching: (runs: number, runsMax: number, walks: number) =>
    `Trying faults: ${formatCount(runs)} of ${formatCount(runsMax)} runs${walks === 0 ? '' : `, and ${pluralize(walks, 'walk')}`}.`,
  minimizing: 'Found a bug. Removing the faults that it doesn’t need…',
  nothingFound: (runs: number) =>
    `No bug in ${pluralize(runs, 'run')}. That doesn’t prove that there’s none. Search again to try other faults.`,
  found: (runs: number) => `Found a bug after ${pluralize(runs, 'run')}. This run shows it.`,
  replayed: (hasActions: boolean, verdict: keyof typeof VERDICTS) =>
    `Replayed${hasActions ? ' with the same faults' : ''}: ${VERDICTS[verdict]}`,
  error: (file: string, line: number, message: string) => `${file}${line === 0 ? '' : `, line ${line}`}: ${message}`,
  names: (names: readonly string[]) =>
    names.length > 3 ? `${names[0]} +${formatCount(names.length - 1)}` : names.join(', '),
  waiting: (isAny: boolean) => (isAny ? 'Waiting:' : 'No process is waiting in this file.'),
  waitsAt: (names: string, line: number) => `${names} at ${line === 0 ? 'an edited line' : `line ${line}`}`,
  warning: 'warning',
  waitsHere: 'Waiting at this line',
  step: 'this step',
  stepHere: 'The current step comes from this line',
  failedHere: 'The violation happened at this line',
} as const;
