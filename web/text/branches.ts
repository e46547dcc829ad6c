/** Names of branches, and the text of the branch menu. */
import { MOD } from './modifier-key.ts';
import type { BranchViewModel } from '../protocol/protocol.ts';

export const BRANCH_TEXT = {
  label: 'Branch',
  title: 'Branches',
  howToBranch: 'Acting in the past starts a new branch',
  undo: 'Undo',
  undoKeys: `${MOD} Z`,
  earlierRun: 'return to the previous run',
  redo: 'Redo',
  redoKeys: `${MOD} Shift Z`,
  compare: 'Compare runs',
  rename: 'Rename this branch…',
  name: 'Branch name',
  save: 'Rename',
  delete: 'Delete a branch',
} as const;

/** The name that the user gave a branch, or else what sets it apart: its first action, or its seed, release, and bugs. */
export function branchName(index: number, branch: BranchViewModel | undefined): string {
  if (branch !== undefined && branch.name !== '') return branch.name;
  if (branch === undefined || index === 0) return 'main';
  if (branch.parent !== -1) return branch.firstClick === '' ? `from event ${branch.from}` : branch.firstClick;

  const { preset, mutations } = branch.overrides;
  const bugs =
    mutations === undefined ? [] : [mutations.length === 0 ? 'with the fix' : `with ${mutations.join(', ')}`];
  return [
    `seed ${branch.seed}`,
    ...(preset === undefined ? [] : [preset === 'fixed' ? 'all fixes' : preset]),
    ...bugs,
  ].join(', ');
}

/** For example, `2: kill s3`. */
export const branchTitle = (index: number, branch: BranchViewModel): string =>
  `${index + 1}: ${branchName(index, branch)}`;

export function branchSpanText({ parent, from, events }: BranchViewModel): string {
  return parent === -1
    ? `${events.toLocaleString('en')} events`
    : `splits off after event ${from.toLocaleString('en')}`;
}

/** Turns a script line such as `{"kill":"s3"}` into `kill s3`. */
export const scriptLineText = (line: string): string => flatText(JSON.parse(line));

function flatText(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value);
  return Object.entries(value)
    .flatMap(([key, each]) => (Array.isArray(value) ? flatText(each) : [key, flatText(each)]))
    .join(' ');
}
