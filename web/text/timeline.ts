/** Text of the Timeline pane and of "Run until". */
import { formatCount } from '../../src/base/english.ts';
import type { FaultEvent, LaneMark, OngoingFault } from '../../src/view/record/lane-history.ts';
import type { RoleSpan, StallSpan } from '../../src/view/timeline/view-model.ts';
import type { CountdownKind } from '../../src/view/live/countdowns.ts';
import type { RequestMark } from '../../src/view/timeline/request-marks.ts';
import { timeSpanText, tenthsText } from '../../src/text/time.ts';
import type { Pace } from '../../src/view/live/shown-steps.ts';
import { invariantLabel } from '../../src/properties/names.ts';

export const TIMELINE_TEXT = {
  waiting: 'Finding the steps',
  jumping: (us: number): string => `Running to ${Math.round(us / 1000) / 1000} s`,
  catchingUp: (event: number): string =>
    event === 0 ? 'Starting the ensemble' : `Running to event ${event.toLocaleString('en')}`,
  computing: 'Computing…',
  stopJump: 'Stop',
  controls: 'Playback',
  previousStep: 'Previous step',
  nextStep: 'Next step',
  next: 'Next',
  stepBack: 'Step back',
  stepForward: 'Step forward',
  speed: 'Simulated time per second',
  speedButton: 'Speed',
  auto: 'Auto',
  autoHint: 'real time, and slow motion where it matters',
  zoomIn: 'Zoom in on the timeline',
  zoomOut: 'Zoom out of the timeline',
  wholeRun: 'Show the whole run',
  resetZoom: 'Reset the zoom',
  more: 'More playback options',
  range: 'Visible part of the timeline',
  lanes: 'Lanes',
  unfold: 'Unfold the timeline',
  fold: 'Fold the timeline',
  faults: 'Faults',
  clients: 'Clients',
  space: 'Space',
} as const;

/** The speeds on the menu, in virtual microseconds per second, and what each is good for. */
export const SPEED_HINTS: ReadonlyMap<number, string> = new Map([
  [100, 'follow single threads'],
  [500, ''],
  [2000, 'follow messages'],
  [10_000, ''],
  [100_000, 'follow elections'],
  [1_000_000, 'real time'],
  [10_000_000, 'wait out timeouts'],
  [60_000_000, ''],
]);

export const speedLabel = (speed: string): string => `Speed: ${speed}`;
export const serverStepLabel = (server: string, direction: 1 | -1): string =>
  `${direction === 1 ? 'Next' : 'Previous'} event on ${server}`;
/** In a long run, there's no room for both numbers. */
export const eventPositionText = (event: number, end: number): string =>
  `event ${formatCount(event)}${end < 1_000_000 ? ` of ${formatCount(end)}` : ''}`;
export const eventNumberText = (event: number): string => `Event ${formatCount(event)}`;
export const sliderText = (event: number, end: number, time: string, sentence: string): string =>
  `${eventPositionText(event, end)}, ${time}${sentence === '' ? '' : `: ${sentence}`}`;
export const stepTitle = (number: number, title: string): string => `Step ${number}: ${title}`;
export const violationText = (id: string): string => `${invariantLabel(id)} is violated`;
export const mergedLaneText = ([first, ...others]: readonly string[]): string =>
  others.length === 1 ? `${first}, ${others.join()}` : `${first} +${others.length}`;

export function paceText({ factor, step }: Pace): string {
  if (factor >= 1) return factor === 1 ? 'Real time' : `${factor}×`;
  return step === null || step.sequence.count === 1
    ? 'Slow motion'
    : `Slow motion, step ${step.index} of ${step.sequence.count}`;
}

export const LATENCY_LABELS = { low: '2 ms', high: '10 s' } as const;

/** From longest to shortest. */
export function stallLabels({ from, to, isLowerBound, isDowntime }: StallSpan): readonly string[] {
  const length = isLowerBound ? `at least ${tenthsText(to - from)}` : timeSpanText(to - from);
  return isDowntime ? [`No writes for ${length}`, length] : [`Clients waited ${length}`, `Waited ${length}`, length];
}
export const AHEAD_LABELS: Partial<Record<CountdownKind, string>> = {
  follower: 'starts an election',
  leader: 'steps down',
  joining: 'gives up',
  'quorum-connect': 'gives up',
  'quorum-epoch': 'gives up',
  'quorum-sync': 'gives up',
  vote: 'votes again',
  'vote-connect': 'connects again',
};

export function requestText({ outcome, isWrite, latencyUs }: RequestMark, client: string): string {
  const ending = {
    confirmed: 'succeeded after',
    failed: 'failed after',
    unknown: 'got no answer in',
    lost: 'was lost, though confirmed after',
    waiting: 'has waited for',
  };
  return `${client}’s ${isWrite ? 'write' : 'read'} ${ending[outcome]} ${timeSpanText(latencyUs)}`;
}

/** `decimals` is the most that the label needs. Trailing zeros are dropped. */
export const tickText = (us: number, decimals: number): string =>
  `${Number((Math.floor(us / 10 ** (6 - decimals)) / 10 ** decimals).toFixed(decimals))} s`;

/** Labels for a phase, from longest to shortest. */
export function phaseLabels({ role, epoch }: RoleSpan): readonly string[] {
  if (role === 'leader') return epoch > 0 ? [`Leader, epoch ${epoch}`, `Epoch ${epoch}`] : ['Leader'];
  return {
    down: ['Down'],
    looking: ['Looking'],
    follower: ['Follower'],
    observer: ['Observer'],
    elected: ['Prospective leader', 'Elected'],
  }[role];
}

export function faultLabels(faults: readonly OngoingFault[]): readonly string[] {
  const titles = new Set(faults.map(({ title }) => title));
  return [
    faults.map(({ title, detail }) => `${title} ${detail}`).join(' · '),
    ...(titles.size === faults.length ? [[...titles].join(' · ')] : []),
    ...(faults.length > 1 ? [`${faults.length} faults`] : []),
  ];
}

export function faultEventsText(group: readonly FaultEvent[], nameOf: (node: number) => string): string {
  return [...new Set(group.map(({ label }) => label))]
    .map((label) => {
      const names = [
        ...new Set(group.flatMap((fault) => (fault.label === label && fault.node !== -1 ? [nameOf(fault.node)] : []))),
      ];
      const who = names.length > 3 ? `${names.length} machines` : names.join(names.length === 2 ? ' and ' : ', ');
      return `${label} ${who}`.trim();
    })
    .join(' · ');
}

/** The label before a lane's first mark of a kind. */
export const MARK_LABELS: Readonly<Record<LaneMark['kind'], string>> = {
  truncate: 'Truncate',
  drop: 'Drops',
  retransmit: '',
  reset: 'Reset',
};

export function markText({ kind }: LaneMark, server: string): string {
  return {
    truncate: `${server} truncates its log`,
    drop: `A packet is lost on ${server}’s link`,
    retransmit: `A retransmitted packet arrives on ${server}’s link`,
    reset: `A connection of ${server} is reset`,
  }[kind];
}

export const RUN_UNTIL_TEXT = {
  button: 'Run until…',
  title: 'Run until',
  condition: 'Condition to stop at',
  example: 's3 is SYNCHRONIZATION',
  next: 'Run',
  previous: 'Search back',
  presets: 'Common conditions',
  cancel: 'Cancel',
  hint: 'Enter a script condition, a value that changes (s3.acceptedEpoch changed), or an invariant (I-LOSS violated). Join conditions with &&.',
  nothingComes:
    'Not found. The script has ended, and only heartbeats follow for the next ten minutes. Write something or inject a fault.',
} as const;

/**
 * The buttons under the field. Each one puts its `text` there, and one that ends in a space is for the user to
 * complete.
 */
export const runUntilPresets = (server: string): readonly { readonly label: string; readonly text: string }[] => [
  ...[
    'Next leader',
    'Next commit',
    'Next violation',
    'A session expires',
    `${server} synchronizes`,
    `${server} changes state`,
    `${server} accepts an epoch`,
  ].map((label) => ({ label, text: label })),
  { label: 'Commit of a zxid…', text: 'Commit of zxid ' },
  { label: 'Another kind of event…', text: 'all noted ' },
];

const PHRASES: readonly (readonly [phrase: RegExp, condition: string])[] = [
  [/^next leader$/i, 'all noted established'],
  [/^next commit$/i, 'all noted committed'],
  [/^next violation$/i, 'any property violated'],
  [/^a session expires$/i, 'all noted session-expired'],
  [/^(\S+) synchronizes$/, '$1 is SYNCHRONIZATION'],
  [/^(\S+) changes state$/, '$1.state changed'],
  [/^(\S+) accepts an epoch$/, '$1.acceptedEpoch changed'],
  [/^commit of zxid\s*(\S*)$/i, 'all noted committed zxid=$1'],
];

/** Translates a preset's words to a condition. Any other text is a condition already. */
export function phraseToCondition(text: string): string {
  const known = PHRASES.find(([phrase]) => phrase.test(text.trim()));
  return known === undefined ? text : text.trim().replace(...known);
}

export const searchProgressText = (events: number): string => `Searched ${formatCount(events)} events…`;
export const notFoundText = (looked: number, direction: 1 | -1): string =>
  direction === 1
    ? `Not found in the next ${formatCount(looked)} events. The run hasn’t changed.`
    : 'Not found. It hasn’t happened since the run began.';
export const foundAtText = (text: string, event: number): string => `Found “${text}” at event ${formatCount(event)}`;

export function stripStartText(from: number | 'whole'): { readonly label: string; readonly hint: string } {
  if (from === 'whole') return { label: 'Whole run', hint: 'Follow the cursor again' };
  return { label: `From ${Math.round(from / 1e6)}\u00a0s`, hint: 'Show the whole run' };
}

/** For the time that a script's strip folds between two steps, longest first. */
export function idleLabels(us: number): string[] {
  const span = `${(us / 1_000_000).toFixed(us < 10_000_000 ? 1 : 0)} s`;
  return [`··· ${span} ···`, span];
}

export const stopText = (step: number, count: number): string => `Step ${step} of ${count}`;
