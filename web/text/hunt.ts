/** Text of the Hunt page. */
import { formatCount, joinWithAnd, pluralize } from '../../src/base/english.ts';
import { isCustomMutation } from '../../src/mutations/custom-mutations.ts';
import { abortedGroupTitle, type AbortedRunGroup } from '../../src/search/hunt/aborted-runs.ts';
import { describeHarmSearch, describeRefinementFailures } from '../../src/search/hunt/refinement-text.ts';
import type { StrategyName } from '../../src/search/strategies/strategy.ts';
import type { HuntCounterexample } from '../../src/search/hunt/hunt-state.ts';
import type { RefinementProgress } from '../../src/search/hunt/refine.ts';
import { invariantLabel } from '../../src/properties/names.ts';
import { assumedReleaseSuffix } from '../../src/mutations/releases.ts';

export const STRATEGY_TEXT: Readonly<Record<StrategyName, string>> = {
  thorough: 'Thorough: varied, lasting, walks',
  varied: 'Varied: any settings and load',
  lasting: 'Lasting: faults that outlast the timeouts',
  syncs: 'Syncs: thorough, and reads after a sync',
  walks: 'Walks: a fault at any step',
  full: 'Full: every kind of run',
  mixed: 'Mixed: episodes, themes, random, and members',
  episodes: 'Episodes: crashes at critical moments',
  themes: 'Themes: one feature per run',
  random: 'Random: faults at random times',
  members: 'Members: reconfiguration under crashes',
  dense: 'Dense: many requests on few znodes',
  generated: 'Generated: any setting, request, and message',
  steady: 'Steady: long runs without faults',
  races: 'Races: short sessions while a thread stalls',
  features: 'Features: purging, read-only mode, limits, and more',
  quorums: 'Quorums: a different majority again and again',
  messages: 'Messages: faults between two messages to a client',
};

export const TARGET_TEXT = {
  bug: 'A known bug',
  release: 'A release',
  scenario: 'Your scenario',
  change: 'Your change to Zab',
} as const;

const SEARCH_STEP = [
  'Search',
  'Each seed gives a different mix of crashes, partitions, and client requests. The invariants are checked after every event.',
] as const;
const READ_STEP = [
  'Read the counterexample',
  'A failing run is minimized and explained step by step. Open it in the workbench, or share it as a link.',
] as const;

export const HOW_TEXT = {
  bug: [
    ['Pick a bug', 'The hunt adds it to servers that have every other fix, and is never told where it is.'],
    SEARCH_STEP,
    READ_STEP,
  ],
  release: [
    [
      'Pick a release',
      "The servers get that release's known bugs. The hunt turns off each one that it finds, and continues.",
    ],
    SEARCH_STEP,
    [
      'Read the counterexamples',
      'The worst harm comes first. Each failing run is minimized and explained step by step.',
    ],
  ],
  scenario: [
    [
      'Open a scenario',
      "The hunt tests the one that's open in the workbench, with its release, its bugs, and your actions so far.",
    ],
    [
      'Add faults',
      "A sweep finds the mildest fault that breaks one of your expectations. Random runs check ZooKeeper's invariants instead.",
    ],
    ['Open what broke', 'Each failing run is a scenario that you can replay, edit, or share as a link.'],
  ],
  change: [
    [
      'Change a rule',
      "Click an idea, or add a rule and edit ZooKeeper's version of it. Your code runs in a sandbox, and stays in this browser.",
    ],
    [
      'See what breaks',
      'The hunt crashes and partitions servers that follow your rule, and looks for a run that harms a client.',
    ],
    ['Share it', 'The failing run is explained step by step, and its link includes your code.'],
  ],
} as const;

export const METHOD_TEXT = {
  sweep: { title: 'Sweep it', about: 'Tries one fault before each line, and checks your expectations.' },
  script: { title: 'Continue it', about: 'Adds random faults after the script, and checks only the invariants.' },
  ensemble: { title: 'Use its ensemble', about: 'Replaces the script with random requests and faults.' },
} as const;

const fromSeed = (first: number): string => (first === 1 ? '' : `, from seed ${first}`);

export const VERDICT_TEXT = {
  searching: 'Searching…',
  seekingHarm: 'Looking for harm…',
  minimizing: 'Minimizing the failing run…',
  sweeping: 'Sweeping…',
  swept: (runs: number, size: number): string => `${formatCount(runs)} of ${pluralize(size, 'run')}`,
  found: (count: number, isRunning: boolean): string =>
    `Found ${pluralize(count, 'counterexample')}${isRunning ? ' so far' : ''}`,
  harms: {
    loss: 'Your change can lose a write',
    client: 'Your change can break a guarantee to clients',
    outage: 'Your change can cause an outage',
    state: "Your change can make a server's data or behavior wrong",
  },
  nothing: (runs: number): string => `${pluralize(runs, 'run')} found nothing`,
  noRun: 'Stopped before the first run ended',
  aborted: "Some runs didn't finish",
  codeFailed: 'Your code has an error',
  failed: "The hunt couldn't finish",
  sweepFailed: "The sweep couldn't start",
  testing: (name: string, first = 1): string => `Testing ${name}${fromSeed(first)}.`,
  tested: (name: string, first = 1): string => `Tested ${name}${fromSeed(first)}.`,
  tryScenario: (scenario: string, rule: string): string =>
    `A script can reach cases that random runs miss. Try ${scenario}, which consults ${rule}.`,
  tryingScenarios: 'Looking for a built-in scenario in which it makes a difference…',
  writeScenario: 'To test it, write a scenario in which it makes a difference, and hunt from its script.',
  notSafe: "That doesn't show that it's safe, because other seeds might find harm.",
  stopped: (mayFindMore: boolean): string =>
    `The hunt was stopped${mayFindMore ? ', and later seeds might find more' : ''}.`,
  outdated: 'This result is for an earlier version of your code.',
  otherSeeds: 'Other seeds might find more.',
  tryWalks: 'To find narrower races, choose the Walks strategy under Advanced.',
} as const;

export const HUNT_TEXT = {
  advanced: 'Advanced',
  title: 'Hunt for bugs',
  target: 'What to test',
  settings: 'Hunt settings',
  preset: 'Release',
  mutation: 'Add bugs',
  mutationExample: 'Search by ID or title',
  remove: (id: string): string => `Remove ${id}`,
  noBug: 'Add a bug to hunt for. To test servers without any, choose the release "All fixes".',
  badSeed: 'The seeds under Advanced must be whole numbers of up to nine digits, such as 1 and 500.',
  noScenario: 'No scenario is open. Open or write one, and then come back here.',
  noWalksFromScript: "Walks can't continue a script. Choose another strategy under Advanced.",
  openFile: 'Open a file',
  openWorkbench: 'Go to the workbench',
  unrunEdits: "The editor has changes that haven't been run. To include them, run them in the workbench first.",
  openScenario: (name: string): string => `"${name}" is open.`,
  strategy: 'Strategy',
  property: 'Invariant',
  allProperties: 'Any invariant',
  first: 'First seed',
  last: 'Last seed',
  noEnd: 'No limit',
  start: 'Start the hunt',
  allFixed: 'These servers have none of the known bugs, so expect this hunt to find nothing.',
  startSweep: 'Start the sweep',
  sweepCommand: 'npx zablab hunt FILE --sweep',
  huntFrom: (scenario: string): string => `Hunt from ${scenario}`,
  afterScript: (name: string, scenario: string): string => `${name} in the scenario ${scenario}`,
  searchLonger: 'Search more seeds',
  searched: 'What the hunt searched',
  failed: (why: string): string => `The hunt failed: ${why}`,
  progress: 'Progress',
  runs: 'runs',
  pace: 'runs per second',
  events: 'events checked',
  states: 'distinct states',
  legend: (each: number): string =>
    `Each square is ${each === 1 ? 'one run' : `${each} runs`}. Filled squares reached a new state, and ✕ marks a violation.`,
  faults: 'Faults that took effect',
  found: 'Counterexamples',
  card: (seed: number): string => `Counterexample from seed ${seed}`,
  departure: "A step that departs from Zab's specification",
  causedBy: 'Caused by',
  ownChange: 'your change',
  togetherWith: 'Together with',
  explaining: 'Working out the steps…',
  open: { violation: 'Open at the violation', editor: 'Open in the editor', comparison: 'Compare the runs' },
  opening: 'Opening…',
  consequence: (subject: string, text: string): string => `Then ${subject} ${text}`,
  changedRun: 'A run that your change altered',
  seekingChangedRun: 'Looking for a short run that shows what your change does…',
  sideAt: (label: string, time: string): string => `${label}, at ${time}`,
  copyLink: 'Copy link',
  link: 'Link',
  terminal: 'Explain it in a terminal',
  copied: 'Copied. The link contains the whole run, and nothing was uploaded.',
  notCopied: "This browser didn't allow copying, so copy the link from here.",
  tooLarge: 'This run is too large for a link. Save it as a file instead.',
  save: 'Save',
  enough: 'Stop minimizing',
  enoughSearching: 'Stop searching',
  ofOpenRun: (name: string): string => `The failure in the open run, "${name}"`,
} as const;

export const emptySeedRangeError = (first: number, last: string): string =>
  `The last seed, ${last}, must be ${first} or more. Leave it empty for the default.`;
export const undetectableBugsError = (mutations: readonly string[]): string =>
  `${mutations.join(' and ')} ${mutations.length === 1 ? "doesn't" : "don't"} violate any invariant, so a hunt would find nothing. Add another bug.`;

export const presetName = (preset: string): string =>
  preset === 'fixed' ? 'All fixes' : `ZooKeeper ${preset}${assumedReleaseSuffix(preset)}`;

export const changeName = (rules: readonly string[], servers: string): string =>
  `your change to ${joinWithAnd(rules)}${servers === '' ? '' : `, on ${servers} servers`}`;
export function scenarioName(name: string, preset: string, mutations: readonly string[]): string {
  const bugs = [...(preset === 'fixed' ? [] : [presetName(preset)]), ...mutations];
  return bugs.length === 0 ? `"${name}"` : `"${name}" with ${joinWithAnd(bugs)}`;
}

export const abortedText = (aborted: AbortedRunGroup): string =>
  `${abortedGroupTitle(aborted)} (${aborted.seeds.length === 1 ? 'seed' : 'seeds'} ${aborted.seeds.join(', ')})`;
export const workersText = (workers: number): string => `on ${pluralize(workers, 'core')}`;

export function minutesAndSecondsText(ms: number): string {
  const seconds = ms / 1000;
  return seconds < 60 ? `${seconds.toFixed(1)} s` : `${Math.floor(seconds / 60)} min ${Math.floor(seconds % 60)} s`;
}

export const canaryText = (mutation: string, isFound: boolean, runs: number): string =>
  isFound
    ? `As a check, the hunt also looked for the known bug ${mutation} and found it in ${pluralize(runs, 'run')}.`
    : `As a check, the hunt also looked for the known bug ${mutation} and missed it in ${pluralize(runs, 'run')}, so an empty result proves little.`;

/** Returns what the list of a counterexample's bugs leaves unsaid, which may be nothing. */
export function causeNote({ mutations, property }: HuntCounterexample, preset: string): string {
  if (mutations.some(isCustomMutation)) return 'Your code is included in the link and the file.';
  if (mutations.length > 0 || property === 'I-APP') return '';
  if (property === 'I-SYNC') return "ZooKeeper doesn't guarantee this, as the scenario failures/stale-sync shows.";
  return `No known bug in "${presetName(preset)}" explains it.`;
}

export function foundAfterText({ seed, reproSeed, runsToFind, wallMsToFind }: HuntCounterexample): string {
  const found = `Seed ${seed} found it after ${pluralize(runsToFind, 'run')} (${minutesAndSecondsText(wallMsToFind)})`;
  return reproSeed === seed ? `${found}.` : `${found}, but this clearer run comes from seed ${reproSeed}.`;
}

/** `progress` is 'waits' before the work starts, and null when it's done. */
export function refinementText(
  found: HuntCounterexample,
  refined: HuntCounterexample,
  progress: RefinementProgress | 'waits' | null,
): string {
  if (progress === 'waits') return `It violates ${invariantLabel(found.property)}, and will be minimized next.`;
  if (progress?.stage === 'extending') {
    return `It violates ${invariantLabel(found.property)}. Looking for harm to a client: ${pluralize(progress.runs, 'run')}…`;
  }

  if (progress !== null) {
    return `Minimizing: ${pluralize(progress.deviations, 'action')} left after ${pluralize(progress.runs, 'run')}…`;
  }

  const { brokenRule, deviations } = refined;
  const actions = pluralize(deviations, 'action');
  const size = found.deviations === deviations || !refined.shrunk ? `It has ${actions}.` : `Minimized to ${actions}.`;
  return [
    ...(brokenRule === null ? [] : [`The hunt extended a broken rule (${brokenRule}) into this harm.`]),
    size,
    ...describeHarmSearch(refined),
    ...describeRefinementFailures(refined),
  ].join(' ');
}

export const ONSET_TEXT = {
  title: 'When does the failure become likely?',
  about: 'Continues the run from many different events with new random timing and plots how often it still fails.',
  start: 'Plot the failure rate',
  clicks: "This isn't available after you act on a run, because your actions only fit its exact timing.",
  holds: "This run doesn't violate any invariant, so there's nothing to plot.",
  stop: 'Stop',
  goTo: (event: number): string => `Jump to event ${formatCount(event)}`,
  table: 'Show as a table',
  after: 'After event',
  fails: 'Failing runs',
  share: (fails: number, runs: number): string => `${fails} of ${runs}`,
  progress: (runs: number, most: number): string => `${formatCount(runs)} of at most ${formatCount(most)} runs`,
  viewModel: (property: string): string =>
    `Share of runs that violate ${property}, by the event where random timing starts`,
} as const;
