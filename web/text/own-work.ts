/** Text about the user's own scenarios, applications, and code. */
import { truncateText } from '../../src/base/text.ts';
import { readHeaderField } from '../../src/scenario/header.ts';
import { LIBRARY_TEXT } from './run-bar.ts';

interface ListedWork {
  readonly text: string;
  /** Null if the entry is damaged. */
  readonly editedAt: number | null;
  readonly problem: keyof typeof PROBLEMS | null;
}

const NAME_LENGTH_MAX = 40;
const LINE_LENGTH_MAX = 32;

const PROBLEMS = {
  blocked: 'This browser blocks storage',
  full: 'This browser’s storage is full',
  'too-large': 'It’s larger than 1 MB',
};

export const WORK_TEXT = {
  title: 'Your work',
  older: 'Older',
  delete: 'Delete',
  label: ({ text, editedAt }: ListedWork): string =>
    editedAt === null
      ? 'Damaged entry'
      : truncateText(readHeaderField(text, 'name') || LIBRARY_TEXT.untitled, NAME_LENGTH_MAX),
  hint: ({ editedAt, problem }: ListedWork): string => {
    if (editedAt === null) return 'can’t be opened';
    const format = {
      month: 'short',
      day: 'numeric',
      hour: '2-digit',
      minute: '2-digit',
      second: '2-digit',
      hourCycle: 'h23',
    } as const;
    if (problem !== null) return 'only in this tab';
    return editedAt > 0 ? new Date(editedAt).toLocaleString('en', format) : 'before an upgrade';
  },
  confirmDeletion: (label: string, hint: string): string => `Delete “${label}” (${hint})? You can’t undo this.`,
  notStored: 'Your work isn’t saved',
  whyNotStored: (problem: keyof typeof PROBLEMS, isProgram: boolean): string => {
    const place = isProgram ? 'on the lab’s page or the Hunt page' : 'in the scenario editor';
    const room = problem === 'full' ? ' You can also delete older work in the workbench’s title menu.' : '';
    return `${PROBLEMS[problem]}, so your edit will be lost when you close the tab. To keep it, choose Save ${place}.${room}`;
  },
  damagedFile: 'damaged-work.txt',
  damagedNotice: (count: number) => ({
    title: count === 1 ? 'An entry of your saved work is damaged' : `${count} entries of your saved work are damaged`,
    text: 'Nothing was deleted. Choose a damaged entry in the title menu to download what’s left of it.',
  }),
} as const;

export const VERSIONS_TEXT = {
  title: 'Other versions',
  kept: (count: number): string =>
    `This browser also has ${count === 1 ? 'another version' : `${count} other versions`} of your code.`,
  newer: 'Another tab has saved a newer version of your code.',
  /** A version goes by its first line that the editor's text lacks. */
  label: (text: string, current: string): string => {
    const known = new Set(current.split('\n').map((line) => line.trim()));
    const lines = text.trimEnd().split('\n');
    const own = lines.map((line) => line.trim()).find((line) => line !== '' && !known.has(line));
    const size = lines.length === 1 ? '1 line' : `${lines.length} lines`;
    return own === undefined ? size : `${size}: ${truncateText(own, LINE_LENGTH_MAX)}`;
  },
} as const;
