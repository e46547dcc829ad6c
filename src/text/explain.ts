/** Text of `zablab explain`. */

import { pluralize } from '../base/english.ts';
import { nameStudentCode } from './student-code.ts';

export interface PresetAndMutations {
  readonly preset: string;
  readonly mutations: readonly string[];
}

/** What to call a run with mutations, and the same run without them. */
export interface SideNames {
  readonly mutated: string;
  readonly fixed: string;
  readonly runs: string;
  /** What a run can switch to. */
  readonly remedy: string;
  /** What to say if the runs don't differ. */
  readonly identical: string;
}

export const BUG_AND_FIX: SideNames = {
  mutated: 'bug',
  fixed: 'fix',
  runs: 'The runs with the bug and with the fix',
  remedy: 'the fix',
  identical: 'The runs with the bug and with the fix are identical, because this scenario never triggers the bug.',
};

/** The user's own change may well be no bug. */
export const WITH_AND_WITHOUT: SideNames = {
  mutated: 'with',
  fixed: 'without',
  runs: 'The runs with and without the change',
  remedy: 'the original',
  identical: "The runs with and without the change are identical, so this scenario can't tell them apart.",
};

/** `studentCode` is a name such as "your planSync". */
export function studentSides(studentCode: string): SideNames {
  const runs = `The runs with ${studentCode} and with ZooKeeper's code`;
  return { mutated: 'yours', fixed: 'original', runs, remedy: "ZooKeeper's code", identical: `${runs} are identical.` };
}

export const DIFFERENCE_TEXT = {
  setting: ({ preset, mutations }: PresetAndMutations): string => {
    const bugs = mutations.length > 3 ? pluralize(mutations.length, 'bug') : mutations.join(', ') || 'no bugs';
    return `preset ${preset}, ${nameStudentCode(mutations) ?? bugs}`;
  },
  shared: (event: number, { runs }: SideNames): string =>
    event === 1 ? `${runs} differ from the start.` : `${runs} are identical through event ${event - 1}.`,
  event: (event: number, time: string): string => `They diverge at event ${event} (${time}).`,
  state: (event: number, time: string): string =>
    `Event ${event} (${time}) happens in both, but has different effects.`,
  decisive: (event: number, time: string, { remedy }: SideNames): string =>
    `The deciding event is ${event} (${time}). It's the last decision at which switching to ${remedy} still prevents the violation.`,
  decisiveToo: ({ remedy }: SideNames): string =>
    `This is also the deciding event. It's the last decision at which switching to ${remedy} still prevents the violation.`,
  sealed: 'This bug is sealed. Its rule stays hidden until the bug makes your run violate an invariant.',
  over: 'the run has ended',
  nothing: 'no other state changes',
  decision: 'Rules that differ',
  effects: 'What this event does',
  neverUsed: 'not used yet',
  lastUsed: (event: number): string => `last used at event ${event}`,
  servers: 'Servers after this event',
  sameServer: 'same in both runs',
  outcome: 'Outcome',
  needsAllFixes:
    "That fix alone isn't enough, because the run then meets another bug. With all fixes, no invariant is violated.",
  violated: (properties: readonly string[]): string =>
    properties.length === 0
      ? 'no invariant is violated'
      : `${properties.join(', ')} ${properties.length === 1 ? 'is' : 'are'} violated`,
  failedExpectations: (count: number): string =>
    `no invariant is violated, but the run fails ${pluralize(count, 'expectation')}`,
  differingRule: (name: string): string => `The rule that differs is ${name}:`,
  ownChange: (name: string): string => `The change (${name}) is:`,
  moreLines: (count: number): string => `… and ${pluralize(count, 'more line')}`,
  more: 'Add --level detail to see the rules that differ, and what the deciding event changed.',
  starts: 'starts',
  takesStep: 'takes its next step',
  rule: (name: string): string => (name === '' ? 'a replacement function' : `the function ${name}`),
  yes: 'yes',
  no: 'no',
  change: (how: 'made' | 'changed' | 'ended'): string =>
    ({ made: 'created', changed: 'changed', ended: 'removed' })[how],
  became: (name: string, before: string, after: string): string =>
    `${name} ${before === '' ? 'empty' : before} → ${after === '' ? 'empty' : after}`,
  listBecame: (name: string, gone: string, come: string): string =>
    [gone === '' ? '' : `${name} − ${gone}`, come === '' ? '' : `${name} + ${come}`]
      .filter((text) => text !== '')
      .join('; '),
  server: (state: string, zabState: string, epochs: string, zxids: string): string =>
    `${state} ${zabState}, ${epochs}, ${zxids}`,
  epochs: (accepted: number, current: number): string => `acceptedEpoch ${accepted}, currentEpoch ${current}`,
  zxids: (applied: string, logged: string | null, synced: string | null): string =>
    `applied ${applied}, ${logged === null ? 'nothing logged' : `logged ${logged}, ${synced === null ? 'nothing fsynced' : `fsynced ${synced}`}`}`,
} as const;

/** Text for a violation without an injected bug. It lists small changes to the run that prevent the violation. */
export const PREVENTION_TEXT = {
  noBug: "This run has no injected bug, so there's no fix to compare it with.",
  nothingToExplain:
    "there's nothing to explain, because this run has no injected bug, no failed line, and no violation. Add a bug with --bug or --preset, for example: --bug ZOOKEEPER-4643. To see what an edit to the source changed, add --against DIR.",
  without: (line: string): string => `Removing "${line}" from the script prevents the violation.`,
  saves: 'Delaying one message prevents the violation:',
  later: (title: string, from: string, to: string, later: string, event: number, time: string): string =>
    `  Delay ${title} from ${from} to ${to} by ${later} (sent at event ${event}, ${time}).`,
  nothing: 'Zablab found no single fault to remove, or message to delay, that leaves the run without a violation.',
  against: "To compare this run with a build of Zablab that doesn't have the problem, use --against DIR.",
} as const;

/** Text for a comparison with another build of Zablab. */
export const BUILD_COMPARISON_TEXT = {
  same: (folder: string): string => `The build in ${folder} produces exactly the same events as this one.`,
  differs: (folder: string, event: number, time: string): string =>
    `This build and the one in ${folder} diverge at event ${event} (${time}):`,
  shows: (event: number, time: string): string => `The first event that differs is ${event} (${time}):`,
  sameEvents: 'All events are the same in both builds.',
  received: (what: string): string => `receives ${what}`,
  simulator: 'the network or the script',
  field: (name: string): string => `The first field that differs is ${name}:`,
  inPart: (path: string, part: string): string => (path === '' ? `all of "${part}"` : `${path}, in "${part}"`),
  laterField: (path: string): string => `Its ${path === 'at' ? 'time' : path} differs:`,
  absent: '(absent)',
  writtenBy: 'It was written at:',
  notWritten: '(no write seen)',
  crashed: 'the run ends with an internal error, which `zablab run` shows',
  calledFrom: (place: string): string => `called from ${place}`,
  changedCode: 'Edits in the functions that ran (- other build, + this build):',
  moreEdits: (edits: number): string => `  Add --json to see ${pluralize(edits, 'more edit')}.`,
  here: 'this build',
  there: 'other build',
  both: 'both builds',
} as const;
