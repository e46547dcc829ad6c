/** Text of the page for logs and data directories of real servers. */
import { pluralize } from '../../src/base/english.ts';
import { roughDurationText } from '../../src/serverlog/diagnosis/finding.ts';
import type { TimeSpan } from '../../src/serverlog/source.ts';
import type { IncidentLane } from '../../src/view/incident.ts';

export const INCIDENT_TEXT = {
  title: 'Server logs',
  dataTitle: 'Data directories',
  configTitle: 'Configuration check',
  welcome: 'Find out what happened to your ensemble',
  about:
    'Drop the logs of your servers or clients here, or paste a log. Drop data directories, a zoo.cfg, or a Compose file to see whether the servers would start.',
  private: 'Read in your browser. Nothing is uploaded.',
  files: 'Choose files',
  directory: 'Choose a directory',
  sample: 'Try an example',
  exampleFiles: 'Example logs',
  openOwn: 'Open your own',
  add: 'Add files',
  pasted: 'pasted.log',
  reading: 'Reading…',
  cancel: 'Cancel',
  failed: "Couldn't read these files",
  skipped: 'Skipped files',
  copy: 'Copy as Markdown',
  copied: 'Copied',
  copyFailed: "Couldn't copy",
  cause: 'Likely root cause',
  report: 'Incident report',
  incidents: 'Incidents, worst first',
  evidence: 'Evidence',
  steps: 'What to do',
  simulate: 'See a similar failure',
  harmless: 'Probably harmless',
  unrecognized: 'Unrecognized warnings and errors',
  timeline: 'Timeline',
  events: 'Events',
  noEvents: 'These logs mention no election, synchronization, session, or problem.',
  fewer: 'Show fewer events',
  nextStart: 'Next start',
  transactions: 'Transactions',
  start: 'Simulate from here',
  valuesLeftOut: 'The simulation leaves out znode values and password hashes.',
  tooLarge:
    'These directories are too large to simulate in the browser. Reference them in a scenario and use `zablab run`.',
} as const;

export const TOO_MANY_EVENTS_ERROR =
  'These logs have too many elections and restarts for the browser. Use `zablab logs --max-events` instead.';
export const TOO_MUCH_DATA_ERROR = 'These directories hold more than 400 MB of data. Use `zablab inspect` instead.';
export const NO_DATA_ERROR = 'This directory has no log.* or snapshot.* files.';

const STATES = { leading: 'Leader', following: 'Follower', looking: 'Election', absent: 'No log entries' } as const;

export const roleBarText = ({ state, epoch }: IncidentLane['bars'][number]): string =>
  epoch === '' ? STATES[state] : `${STATES[state]}, epoch ${epoch}`;
export const laneText = ({ name, bars }: IncidentLane): string =>
  `${name}: ${bars.slice(0, 20).map(roleBarText).join('; ')}`;
export const silentLeaderText = ({ fromMs, toMs }: TimeSpan): string =>
  `Still leader, but silent for ${roughDurationText(toMs - fromMs)}`;
export const twoLeadersText = ({ fromMs, toMs }: TimeSpan): string =>
  `Two leaders for ${roughDurationText(toMs - fromMs)}`;
export const removeFileLabel = (name: string): string => `Remove ${name}`;
export const moreFilesText = (count: number): string => `${count} more`;
export const simulatedReleaseText = (preset: string): string => `Simulated as ZooKeeper ${preset}`;
export const outcomeText = (outcome: string): string => outcome.replace(/^no /, 'No ');
export const stepThroughText = (shown: number, all: number): string =>
  shown === all
    ? `Step through all ${pluralize(all, 'event')}`
    : `Step through the nearest ${pluralize(shown, 'event')}`;

export function coverageText(unrecognized: number, total: number): string {
  if (unrecognized > 0) {
    return `${unrecognized} of ${total} warnings and errors ${unrecognized === 1 ? "wasn't" : "weren't"} recognized`;
  }
  return total === 0
    ? 'These logs have no warnings or errors'
    : total === 1
      ? 'The only warning or error was recognized'
      : `All ${total} warnings and errors were recognized`;
}
export const UNRECOGNIZED_NOTE = 'Unrecognized lines play no part in the verdict. They are listed below.';

export function dateText(atMs: number): string {
  const day = new Date(atMs).toLocaleDateString('en-US', { dateStyle: 'long', timeZone: 'UTC' });
  return `${day}, ${new Date(atMs).toISOString().slice(11, 16)}`;
}

export const judgedAsText = (release: string): string => `Judged as ZooKeeper ${release}`;
