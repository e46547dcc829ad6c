/** Text of the run bar. */
import { pluralize } from '../../src/base/english.ts';

export const RUN_BAR_TEXT = {
  edit: 'Edit scenario',
  editInShort: 'Edit',
  present: 'Present',
  share: 'Share',
  release: 'Release',
  chooseRelease: 'ZooKeeper release…',
  seed: 'Seed',
  applySeed: 'Run',
  randomSeed: 'Run with a random seed',
  seedRange: 'Enter a single seed, such as 7.',
  seedHint: 'The seed decides every delay and random choice. The same seed always gives the same run.',
  version: 'Version to simulate',
  withBug: 'With the bug',
  withFix: 'With the fix',
  aboutBug: 'About this bug',
  branches: 'Branches and undo',
  thisRun: 'This run',
  thisRunHint: 'edit, share, undo, seed',
} as const;

/** A bug's title is too long for the bar, and its ID identifies it. For a counterexample, its invariant does. */
export const shortBugTitle = (title: string): string =>
  /^(ZOOKEEPER-\d+|PR \d+)(?=: )|^I-[A-Z]+ (violated(?=,| after a change)|violation(?= \())/.exec(title)?.[0] ?? title;
export const invariantStatusText = (violated: number): string =>
  violated === 0 ? 'No violations' : violated === 1 ? '1 violation' : `${violated} violations`;
export const RUN_STATUS_TEXT = {
  'violation-ahead': 'Violation ahead',
  'violation-missing': 'Expected a violation',
  pending: 'Checking…',
  partial: 'No violations so far',
  past: 'No violations so far',
  whole: 'No violations',
  passed: 'Script passes',
} as const;
export const releaseName = (preset: string): string => (preset === 'fixed' ? 'All fixes' : preset);
export const bugCountText = (bugs: number): string =>
  `${bugs === 0 ? 'no' : bugs} simulated ${bugs === 1 ? 'bug' : 'bugs'}`;

export const LIBRARY_TEXT = {
  title: 'Scenarios',
  none: 'Choose a scenario',
  search: 'Search scenarios…',
  builtIn: 'Built-in scenarios',
  newScenario: 'New scenario',
  application: 'New application',
  applicationHint: 'in JavaScript',
  newScenarioHint: 'a short script to edit',
  untitled: 'Untitled',
  restart: 'Start over',
  restartHint: 'without your actions',
  file: 'Open a file…',
  fileHint: 'scenario, session, or lab trace',
  logs: 'Analyze server logs…',
  logsHint: 'or data directories',
} as const;

/** Titles of the folders in `scenarios`, in menu order. */
export const FOLDERS: Readonly<Record<string, string>> = {
  apps: 'Applications',
  basics: 'Basics',
  failures: 'Failures',
  pitfalls: 'Pitfalls',
  sync: 'Synchronization',
  services: 'Recipes and operations',
  experiments: 'Experiments',
  bugs: 'Bugs',
  releases: 'Releases',
  models: 'Models for exhaustive search',
  real: 'With a real server',
};

/** The bug switch, when the bug is somebody's change to Zab. */
export const CHANGE_RUN_TEXT = { withBug: 'With the change', withFix: 'Without it', about: 'Edit the change' } as const;
/** The same for a student's code. */
export const LAB_RUN_TEXT = { withBug: 'Your code', withFix: 'ZooKeeper’s code', back: 'Back to the lab' } as const;

export const WARNINGS_TEXT = {
  count: (count: number): string => pluralize(count, 'warning'),
  place: (line: number): string => (line === 0 ? 'Warning' : `Warning for scenario line ${line}`),
} as const;
