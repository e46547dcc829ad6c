/** Text of the comparison of two runs. */
import { formatCount, joinWithAnd } from '../../src/base/english.ts';
import { VERSION } from '../../src/base/version.ts';
import type { FirstViolation } from '../../src/view/compare/compare.ts';
import type { DivergenceHeadline } from '../../src/view/compare/headline.ts';
import { shortTimeText } from '../../src/text/time.ts';
import type { BranchViewModel, RunInfo } from '../protocol/protocol.ts';
import { branchTitle } from './branches.ts';
import { CHANGE_RUN_TEXT, LAB_RUN_TEXT } from './run-bar.ts';
import { invariantLabel } from '../../src/properties/names.ts';

/** An action that only one of two branches has. */
export interface OwnAction {
  readonly name: string;
  readonly at: number;
  readonly isFault: boolean;
}

const ACTIONS_MAX = 3;

function listActions(names: readonly string[]): string {
  const more = names.length > ACTIONS_MAX ? [`${names.length - ACTIONS_MAX} more`] : [];
  return joinWithAnd([...names.slice(0, ACTIONS_MAX), ...more]);
}

export const COMPARE_TEXT = {
  title: 'Compare',
  close: 'Close',
  choose: 'Compare with',
  theFix: (isStudents: boolean): string => (isStudents ? LAB_RUN_TEXT.withFix : 'The fix'),
  nextSeed: 'Another seed',
  withBug: 'A known bug',
  oneRun: "There's only one run so far",
  oneRunHelp:
    'Choose "Compare with" to run it again with another seed or a bug. You can also go back in time and inject a fault, which starts a branch.',
  seeking: 'Running both versions to find the decision that makes the difference…',
  severalActions: 'These runs differ in several actions',
  equal: 'The runs are identical so far',
  sealed: 'This bug is sealed until it makes your run violate an invariant',
  same: ({ at, event, rule }: DivergenceHeadline, areBothBuggy: boolean, isStudents: boolean): string =>
    `${areBothBuggy ? `Both runs ${isStudents ? 'use your code' : 'have the bug'} and are` : 'The runs are'} identical until ${shortTimeText(at)} (event ${formatCount(event)}${rule === '' ? '' : `, rule ${rule}`}).`,
  fixedLater: (isStudents: boolean): string => `With ${isStudents ? LAB_RUN_TEXT.withFix : 'the fix'} from here on`,
  toDecisive: 'Show the decisive difference',
  toFirst: 'Show the first difference',
  held: 'No violations so far',
  fails: 'Fails its script',
  violated: ({ property, at }: FirstViolation): string =>
    `Violates ${invariantLabel(property)} at ${shortTimeText(at)}`,
  view: 'Differences to list',
  views: [
    { id: 'first', label: 'Consequences' },
    { id: 'events', label: 'Events' },
    { id: 'state', label: 'State' },
    { id: 'logs', label: 'Logs' },
  ],
  behind: (at: number): string => `Playing both runs… They've reached ${shortTimeText(at)}.`,
  played: (until: number, borrowed: readonly string[]): string =>
    `Both were played to ${shortTimeText(until)}${borrowed.length === 0 ? '' : `, with the same later actions (${listActions(borrowed)})`}.`,
  timelineLacksCopies: 'The timeline shows your branch without the copied actions.',
  keepActions: 'Compare the branches as they are',
  shareActions: 'Give both the same later actions',
  copied: (names: readonly string[]): string => `Copied from the other run: ${listActions(names)}`,
  logsOf: (title: string): string => `Logs of ${title}`,
  ownWrite: (zxid: string, write: string): string => `Its first write that the other run lacks is ${zxid}: ${write}`,
  subject: 'Subject',
  noRows: 'No differences here.',
  nothing: 'has no other key events',
  goTo: (event: number): string => (event === 0 ? 'Jump to the start' : `Jump to event ${formatCount(event)}`),
} as const;

export const COST_TEXT = {
  script: 'Script',
  verdict: (isOk: boolean, failed: string | null): string =>
    isOk ? 'Passes' : `Fails${failed === null ? '' : `: ${failed}`}`,
  result: 'Result',
  failed: 'Failed writes',
  unknown: 'Unknown writes',
  leader: 'Final leader',
  noFault: 'No fault in this time',
  noFigure: '–',
  noLeader: 'None',
} as const;

/** The headline of two branches that each have an action of their own. Faults matter more than other actions. */
export function describeAlternatives(
  mine: readonly OwnAction[],
  theirs: readonly OwnAction[],
): Pick<DivergenceHeadline, 'question' | 'mine' | 'theirs'> {
  const withTime = ({ name, at }: OwnAction): string => `${name} at ${shortTimeText(at)}`;
  const hasFaultEach = [mine, theirs].every((actions) => actions.some(({ isFault }) => isFault));
  const rivals = [...mine, ...theirs].filter(({ isFault }) => isFault || !hasFaultEach);
  const names = rivals[0]?.name === rivals[1]?.name ? rivals.map(withTime) : rivals.map(({ name }) => name);

  return {
    question: rivals.length === 2 ? `“${names[0]}” versus “${names[1]}”` : COMPARE_TEXT.severalActions,
    mine: listActions(mine.map(withTime)),
    theirs: listActions(theirs.map(withTime)),
  };
}

export const LINK_DIVERGENCE_TEXT = {
  question: 'Where does this run diverge from the linked run?',
  between: (after: number, upTo: number, version: string | null): string =>
    `The link is from ${version === null ? 'an unknown version' : `version ${version}`}, and this is version ${VERSION}. The runs diverge between events ${after + 1} and ${upTo}, which are listed below as this version runs them.`,
} as const;

/** Names of the two runs: fixed names for a bug and its fix, or else the branches' titles. */
export function comparedRunTitles(
  branches: readonly BranchViewModel[],
  mine: number,
  theirs: number,
  run: RunInfo | null,
): readonly [mine: string, theirs: string] {
  const one = branches[mine];
  const other = branches[theirs];
  if (one === undefined || other === undefined) return ['', ''];

  const isBuggy = hasBugs(one, run);
  if (isBuggy === hasBugs(other, run) || one.seed !== other.seed) {
    return [branchTitle(mine, one), branchTitle(theirs, other)];
  }

  const [buggy, fixed] = bugAndFixTitles(run);
  return isBuggy ? [buggy, fixed] : [fixed, buggy];
}

/** The user's own change may well be no bug. */
function bugAndFixTitles(run: RunInfo | null): readonly [string, string] {
  if (typeof run?.change === 'string') return [CHANGE_RUN_TEXT.withBug, CHANGE_RUN_TEXT.withFix];
  if (run?.studentCode !== undefined) return [`With ${run.studentCode}`, `With ${LAB_RUN_TEXT.withFix}`];
  return run?.bugs.length === 1 ? ['With the bug', 'With the fix'] : ['With the bugs', 'With the fixes'];
}

/** Whether a branch has the bugs that the run was opened with. */
function hasBugs({ overrides }: BranchViewModel, run: RunInfo | null): boolean {
  const { bugs = [], release = '' } = run ?? {};
  if (release !== '') return (overrides.preset ?? release) === release;
  return bugs.some((id) => overrides.mutations?.includes(id) ?? true);
}
