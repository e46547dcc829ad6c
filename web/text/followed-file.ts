/** Notices about the file that `zablab page FILE` follows. */
import { joinWithAnd } from '../../src/base/english.ts';

export const FOLLOWED_FILE_TEXT = {
  mistake: (name: string, hasRun: boolean): string =>
    `${name} has a mistake${hasRun ? ', so this is the last good run' : ''}`,
  saved: (name: string): string => `${name} was saved`,
  keptEdits:
    "The page still shows what you opened or edited here. If you open the file, your edits stay under the scenario's menu.",
  leftClicks: 'It was rerun without the faults and requests that you added here. Undo brings that run back.',
  stopped: (name: string): string => `No longer following ${name}`,
  howToResume: 'The zablab page command has stopped. Start it again, and the page will continue.',
  refused: "This address can't read the file",
  howToReach:
    'The zablab page command answers only to localhost and 127.0.0.1. Forward its port to your computer, and open it there.',
} as const;

export const FOLLOWED_TRACE_TEXT = {
  passed: (steps: readonly number[]): string =>
    `${steps.length === 1 ? 'Step' : 'Steps'} ${joinWithAnd(steps.map(String))} passed the last test`,
  noTrace: 'The last test left no trace',
  outdated: 'The run below is from an earlier test. The next failing run will replace it.',
  waiting: 'The next failing run will open here.',
  unchanged: 'The run is the same as before.',
  showing: (name: string): string => `The page now shows ${name}.`,
  keptRun: 'The page still shows the run that you opened here.',
} as const;
