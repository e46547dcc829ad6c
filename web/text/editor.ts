/** Text of the scenario editor, its templates, and its files. */
import { MOD } from './modifier-key.ts';
import { pluralize } from '../../src/base/english.ts';
import { truncateText } from '../../src/base/text.ts';
import type { LineStatus } from '../../src/simulation/line-observer.ts';
import type { LineResult } from '../../src/simulation/line-results.ts';
import { shortTimeText } from '../../src/text/time.ts';
import type { TextChanges } from '../../src/view/compare/changed-lines.ts';
import type { RecordingInfo } from '../protocol/protocol.ts';

export const EDITOR_TEXT = {
  label: 'Scenario (YAML)',
  shortWayOut: 'To leave, press Esc and then Tab',
  wayOut: `To leave the editor, press Escape and then Tab. ${MOD}+Enter runs the text, ${MOD}+Shift+Enter goes to a line's result, and Ctrl+Space shows completions.`,
  keys: 'Click a result to go there · Ctrl+Space completes',
  errorKeys: `${MOD}+. uses the example`,
  create: 'New',
  createTitle: 'New scenario',
  insert: 'Insert',
  insertTitle: 'Insert a script line',
  open: 'Open',
  save: 'Save',
  run: 'Run',
  runKeys: `${MOD} Enter`,
  errorAt: (line: number, count = 1): string =>
    count > 1 ? `${count} errors` : line === 0 ? 'Error' : `Error on line ${line}`,
  invalid: 'The panes show the last valid run.',
  notRun: "These changes haven't been run yet.",
  revert: 'Revert',
  undo: 'Undo the edit',
  redo: 'Redo the edit',
  useExample: 'Use this',
  tab: 'Tab',
  insertsExample: 'inserts this example',
  toggle: 'Run with or without this line (Alt+Enter)',
  goToResult: `Go to this moment (${MOD}+Shift+Enter)`,
  noResult: 'This line has no result.',
  warning: (text: string): string => `Warning: ${text}`,
  unmet: (found: string): string => `This line fails: ${found}.`,
} as const;

const LINE_STATUS_TEXT: Readonly<Record<LineStatus, readonly [mark: string, words: string]>> = {
  done: ['✓', ''],
  waiting: ['…', 'still waiting'],
  'timed-out': ['△', 'timed out'],
  rejected: ['✕', ''],
  unknown: ['△', ''],
  'already-true': ['–', 'was already true'],
  'no-effect': ['–', 'had no effect'],
};

const REPLY_LENGTH_MAX = 22;

/**
 * The note in a line's margin, such as `△ CONNECTIONLOSS` and `· 7.113 s`. The second part is left out if there's no
 * room for it.
 */
export function lineResultText({
  status,
  reply,
  problem,
  moment,
  isInScript,
  warning,
}: LineResult): readonly [main: string, time: string] {
  const [mark, words] = problem === '' ? LINE_STATUS_TEXT[status] : ['✕', ''];
  const shownMark = mark === '✓' && warning !== undefined ? '△' : mark;
  const said = [words, truncateText(reply, REPLY_LENGTH_MAX)].filter((part) => part !== '').join(' · ');
  const time = isInScript && moment !== null ? shortTimeText(moment.time) : '';

  if (said === '') return [`${shownMark} ${time}`.trim(), ''];
  return [`${shownMark} ${said}`, time === '' ? '' : `· ${time}`];
}

/** Splits an error into its first sentence and the rest. */
export function splitFirstSentence(message: string): readonly [first: string, rest: string] {
  const end = message.search(/(?<=[.?]) [A-Z]|(?<="): (?=did|exp)/);
  const [first, rest] = end === -1 ? [message, ''] : [message.slice(0, end), message.slice(end)];
  const startsWithName = /^[a-z]+[A-Z]/.test(first);
  return [startsWithName ? first : first.charAt(0).toUpperCase() + first.slice(1), rest];
}

const template = (name: string, servers: number, ...lines: readonly string[]): string =>
  [
    `name: ${name}`,
    `ensemble: { servers: ${servers} }`,
    'clients: [alice]',
    'script:',
    ...['until: all serving', 'alice: create /app hello', ...lines].map((line) => `  - ${line}`),
    '',
  ].join('\n');

export const SCENARIO_TEMPLATES = [
  { label: 'Minimal', hint: 'One write', text: template('My scenario', 3) },
  {
    label: 'Leader crash',
    hint: '3 servers',
    text: template(
      'My leader crash',
      3,
      'kill: leader',
      'until: leader elected',
      'until: alice is connected',
      'alice: get /app\n    expect: hello',
    ),
  },
  {
    label: 'Partition',
    hint: '5 servers',
    text: template(
      'My partition',
      5,
      'partition: [[leader], rest]',
      'wait: 15s',
      'heal: all',
      'until: all serving',
      'check: same tree on all',
    ),
  },
  {
    label: 'Lossy link',
    hint: '30% loss',
    text: template(
      'My lossy link',
      3,
      'link: { from: leader, to: follower, loss: 30% }',
      'alice: set /app one',
      'alice: set /app two',
      'until: same tree on all',
    ),
  },
] as const;

export const SCRIPT_SNIPPETS = [
  {
    title: 'Clients',
    lines: [
      ['Create a znode', 'alice: create /config v1'],
      ['Read and watch a znode', 'alice: get -w /config'],
    ],
  },
  {
    title: 'Faults',
    lines: [
      ['Kill the leader', 'kill: leader'],
      ['Start stopped servers', 'start: all'],
      ['Partition the leader', 'partition: [[leader], rest]'],
      ['Heal the network', 'heal: all'],
      ['Lose packets on a link', 'link: { from: leader, to: follower, loss: 30% }'],
      ['Slow down a disk', 'disk: { server: leader, slow: 100 }'],
    ],
  },
  {
    title: 'Timing and checks',
    lines: [
      ['Wait for a leader', 'until: leader elected'],
      ['Wait for a new leader', 'until: new leader'],
      ['Wait two seconds', 'wait: 2s'],
      ['Check that the trees match', 'check: same tree on all'],
    ],
  },
] as const;

export const RECORDED_SESSION_TEXT = {
  title: 'Recorded session',
  about:
    'The session replays exactly, without the real clients. If you inject a fault, the run branches and the clients resend their recorded requests.',
  again: 'Replay',
  served: 'Ensemble',
  clicks: 'Your actions',
  noClicks: 'None yet.',
} as const;

export function describeRecordedSession({ version, startMs, connections, inputs }: RecordingInfo): string {
  const when = new Date(startMs).toISOString().slice(0, 16).replace('T', ' ');
  return `Zablab ${version} recorded ${pluralize(connections, 'connection')} and ${pluralize(inputs, 'input')} from real ZooKeeper clients on ${when} UTC.`;
}

export function describeChange({ changed, added, removed }: TextChanges): string {
  const parts = Object.entries({ changed, added, removed }).flatMap(([how, count]) =>
    count > 0 ? [`${pluralize(count, 'line')} ${how}`] : [],
  );
  return parts.length === 0 ? 'Ran again without changes.' : `Ran with ${parts.join(', ')}.`;
}

export const SAME_RUN_TEXT = 'The run is identical so far.';
export const describeDivergence = (after: number, upTo: number): string =>
  upTo === after + 1
    ? `The runs diverge at event ${upTo}.`
    : `The runs diverge between events ${after + 1} and ${upTo}.`;

export const FILE_ERROR_TEXT = {
  title: "Zablab couldn't open this file",
  onlyPrograms: 'A program needs a scenario that says who runs it. Open both files together.',
  missingProgram: (message: string) => `${message} Select or drop the scenario together with its programs.`,
  several: 'Open one scenario, recorded session, or lab trace at a time.',
  tooBig: (name: string, size: number, max: number): string =>
    `${name} is ${Math.ceil(size / 1000)} kB, but the limit is ${max / 1000} kB.`,
  notText: (name: string): string => `${name} isn't UTF-8 text.`,
  unreadable: (name: string, why: string): string => `The browser couldn't read ${name}: ${why}`,
} as const;
