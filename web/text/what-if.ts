/** Text of the What if? gallery and of an experiment's page. */
import { MOD } from './modifier-key.ts';
import { formatCount, joinFirstFew, joinWithAnd, pluralize } from '../../src/base/english.ts';
import { NEWEST_RELEASE } from '../../src/mutations/releases.ts';

export const GALLERY_TEXT = {
  title: 'What if?',
  lede: 'Pick a question, change the settings to match your ensemble, and run it in your browser.',
  own: 'Ask your own question',
  run: 'Run it',
  cost: (runs: number, seconds: number): string => `${pluralize(runs, 'run')}, ${roughTime(seconds)}`,
  caveat:
    'These results are simulated. Use them to compare settings, and measure your own hardware before you rely on a number.',
  model: 'How close is the model to real ZooKeeper?',
} as const;

/** What the stored plots of the built-in experiments show, by experiment and measurement. */
const CAPTIONS: Readonly<Record<string, string>> = {
  'distance: at-follower p50': 'Write latency at a follower, by distance',
  'ensemble-size: reads throughput': 'Reads per second, by number of servers',
  'ensemble-size: writes throughput': 'Writes per second, by number of servers',
  'failover: app outage': 'Outage of writes, by fault and tick time',
  'large-snapshot: recovery': 'Time to recover, by data size and initLimit',
  'noisy-tenant: quiet p99': 'Others’ p99 latency, by size of the noisy writes',
  'observers: writes throughput': 'Writes per second, by number of observers',
  'rolling-restart: elections': 'Elections, by the order of the restarts',
  'session-timeout: app expired': 'Expired sessions, by pause and session timeout',
  'slow-disks: app p50': 'Write latency, by which disks are slow',
  'three-sites: after outage': 'Outage of writes, by the site that’s lost',
  'watch-storm: probe p50': 'Read latency, by watchers and their backoff in ms',
};

/** `id` is that of the experiment's page. An experiment that isn't built in gets its script's names, in quotes. */
export function plotCaption(id: string, measurement: string, variables: readonly string[]): string {
  return (
    CAPTIONS[`${id}: ${measurement}`] ?? `“${measurement}”, by ${joinWithAnd(variables.map((name) => `“${name}”`))}`
  );
}

export const EXPERIMENT_TEXT = {
  back: 'All questions',
  untitled: 'Your own question',
  loading: 'Checking the settings…',
  unknown:
    'This link names no built-in experiment, or it was cut off or changed. Ask for it again, or start from this example.',
  edit: 'Edit scenario',
  editor: 'The experiment’s scenario',
  editorHelp: `List values under vary, and write $name where they belong. ${MOD}+Enter runs it.`,
  manual: 'How to write an experiment',
  save: 'Save',
  share: 'Share',
  notCopied: 'Copy the address to share this.',
  settings: 'Settings',
  vary: (name: string): string => `Vary ${name}`,
  remove: (name: string, value: string): string => `Remove ${value} from ${name}`,
  add: (name: string): string => `Add a value of ${name}`,
  addButton: 'Add',
  varyAnother: 'Vary another setting',
  line: (line: number): string => `line ${line}`,
  somethingElse: 'Something else…',
  seeds: 'Seeds for each setting',
  script: 'In every run',
  progress: (done: number, total: number): string => `${formatCount(done)} of ${pluralize(total, 'run')}`,
  left: (seconds: number): string => `${roughTime(seconds)} left`,
  finished: 'Finished',
  stopped: 'Stopped',
  run: 'Run',
  stop: 'Stop',
  resume: 'Continue',
  results: 'Results',
  stored: 'Stored results:',
  waiting: 'No run has finished yet.',
  unmeasured: (name: string): string => `No finished run measured ${name}.`,
  measurement: 'Measurement',
  dots: 'Each dot is one seed.',
  marks: 'Runs. Use the arrow keys to move among them',
  seed: (seed: string): string => `Seed ${seed}`,
  open: 'Click to open this run.',
  lines: (isAbridged: boolean, seeds: string): string =>
    `${isAbridged ? 'Lines that fail or differ' : 'Line'} (${seeds})`,
  result: 'Result',
  openSeed: (seed: string): string => `Open the run with seed ${seed}`,
  inRuns: (runs: number): string => `(${pluralize(runs, 'run')})`,
  example: 'Open one',
  svg: 'SVG',
  csv: 'CSV',
  drawing: 'Drawing…',
  exportFailed: 'Couldn’t draw the picture',
  runTitle: 'This is one run of the experiment',
  missed: (expectations: readonly string[]): string =>
    `This run of the experiment didn’t meet ${joinFirstFew(expectations.map((text) => `“${text}”`))}`,
  runText: (run: string): string => `It has ${run}. Your browser’s Back button returns to the results.`,
} as const;

function roughTime(seconds: number): string {
  if (seconds >= 90) return `about ${formatCount(Math.round(seconds / 60))} minutes`;
  if (seconds >= 55) return 'about a minute';
  return `about ${seconds < 10 ? Math.max(1, Math.round(seconds)) : 5 * Math.round(seconds / 5)} s`;
}

export const EXPERIMENT_TEMPLATE = `name: Does a shorter tick shorten an outage?
preset: ${NEWEST_RELEASE}
vary:
  tick: [2s, 1s, 500ms]
seeds: 1..5
show: [app outage, app errors]
ensemble: { servers: 3, tickTime: $tick }
clients: [admin, { name: app, count: 3 }]
script:
  - until: all serving
  - admin: create /k
  - workload: { clients: app, do: set /k x, rate: 5/s }
  - wait: 3s
  - pause: leader
  - wait: 20s
`;
