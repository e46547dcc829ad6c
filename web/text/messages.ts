/** Text of the sequence charts and the space-time diagram. */
import { joinWithAnd } from '../../src/base/english.ts';
import { tenthsText } from '../../src/text/time.ts';
import type { SaveKind } from '../../src/view/sequence/saves.ts';
import type { ChartRow, SequenceChart } from '../../src/view/sequence/view-model.ts';
import type { MarkKind } from '../../src/view/space-time/marks.ts';

export const SPACE_TIME_TEXT = {
  diagram: 'Space-time diagram',
  keys: 'Left and Right move along a line, Up and Down switch lines, and Enter jumps to the other end of a message. The plus, minus, and 0 keys zoom, and Page Up and Page Down scroll.',
  causesKey: 'W shows causes.',
  view: 'View',
  time: 'Space events by time',
  pings: 'Show pings',
  causes: 'Show causes and effects',
  toCursor: 'Back to the cursor',
  zoomIn: 'Zoom in on the diagram',
  zoomOut: 'Zoom out of the diagram',
  zoomAll: 'Fit the diagram',
  lines: 'Servers and clients',
  save: 'Save as SVG',
  inside: "This event doesn't send or receive a message.",
  nothing: 'Nothing has happened yet.',
  event: (count: string): string => `event ${count}`,
  epoch: (epoch: number): string => `epoch ${epoch}`,
} as const;

const MARK_LABELS: Readonly<Record<MarkKind, string>> = {
  crash: 'goes down',
  start: 'starts',
  paused: 'is paused',
  resumed: 'resumes',
  role: 'changes role',
  established: 'becomes the leader',
  epoch: 'enters a new epoch',
  timeout: 'times out',
  fsync: 'fsyncs its log',
  committed: 'commits a transaction',
  snapshot: 'finishes a snapshot',
  truncated: 'truncates its log',
  call: 'sends a request',
  persist: 'writes to its disk',
  output: 'prints debug output',
};

export const markText = (kind: MarkKind): string => MARK_LABELS[kind];

export interface MessageSummary {
  /** Type and zxid of the message, such as `PROPOSAL 1.2`. */
  readonly title: string;
  readonly from: string;
  readonly to: string;
  /** Time in flight as a text; null if the message has not been received. */
  readonly took: string | null;
  readonly isLost: boolean;
}

/** Describes the message from the sender's or the receiver's point of view. */
export function messageText({ title, from, to, took, isLost }: MessageSummary, end: 'sent' | 'received'): string {
  if (end === 'received') return `receives ${title} from ${from} after ${took ?? ''}`;
  const fate = took !== null ? ` (arrives after ${took})` : isLost ? ' (lost)' : ' (in flight)';
  return `sends ${title} to ${to}${fate}`;
}

export const SEQUENCE_TEXT = {
  rows: 'Messages of this exchange',
  none: 'No election or request has started yet.',
  before: 'Previous exchange',
  after: 'Next exchange',
  saves: { acceptedEpoch: 'promise saved', history: 'history saved', currentEpoch: 'epoch saved' },
  logged: 'logged',
  applied: 'applied',
  picture: 'Messages, for a slide',
  roles: { leader: 'leader', observer: 'observer', down: 'down', paused: 'paused', server: '', client: '' },
  symbols: { leader: '', observer: '◇', down: '×', paused: '‖', server: '', client: '' },
  straggler: 'after the quorum',
  summary: ({ summary, at, isPast }: SequenceChart): string => (isPast ? `At ${tenthsText(at)} · ${summary}` : summary),
} as const;

export const SAVE_LETTERS: Readonly<Record<SaveKind, string>> = { acceptedEpoch: 'A', history: 'H', currentEpoch: 'C' };

/** Says in words what a row's arrows and saves show. */
export function routeText({ arrows, saves }: ChartRow, lines: SequenceChart['lines']): string {
  const ends = (end: 'from' | 'to'): string =>
    joinWithAnd(lines.filter((_, i) => arrows.some((arrow) => arrow[end] === i)).map(({ name }) => name));
  const route = `From ${ends('from')} to ${ends('to')}${arrows.some(({ state }) => state === 'flying') ? ', in flight' : ''}`;
  const saved = saves.map(
    ({ line, kind, value }) =>
      `Then ${lines[line]?.name} saves ${kind === 'history' ? 'its history up to' : kind} ${value}`,
  );

  const stragglers = lines.filter((_, i) => arrows.some(({ straggler }) => straggler === i)).map(({ name }) => name);
  const late = stragglers.length === 0 ? [] : [`The quorum didn’t wait for ${joinWithAnd(stragglers)}`];
  return [...(arrows.length === 0 ? [] : [route]), ...late, ...saved].join('. ');
}
