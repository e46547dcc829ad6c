/** Text of the page that shows a run of lab 7. */
import { formatCount, joinWithAnd } from '../../src/base/english.ts';
import { truncateText, escapeControlChars } from '../../src/base/text.ts';
import { entryCommand, formatJsonValue, messageName } from '../../src/lab/trace/payloads.ts';
import type { TraceAction, TraceEvent } from '../../src/lab/trace/schema.ts';
import { timeSpanText } from '../../src/text/time.ts';
import { STORY_TEXT } from './story.ts';

export const TRACE_TEXT = {
  welcome: 'Step through a run of lab 7',
  how: 'npm test saves a .trace.json file in the runs folder for each step that fails. Drop one here, or open it with npx zablab page FILE. The file stays on your computer.',
  open: 'Open a trace',
  another: 'Open another trace',
  jump: 'Jump to the violation',
  later: 'Go to the later steps',
  calledFrom: 'called from',
  output: 'What the program printed',
  through: 'through',
  whichMessages: 'Messages to show',
  messages: { story: 'Those in Story', all: 'All messages' },
  storyDiagram: 'The messages in Story',
  spans: { leading: 'last elected', down: 'down', partition: 'cut off' },
  searchHint: 'Search, e.g. term:3',
  noMatch: 'No events match.',
  noOutput: 'Your program has no debug output in this run. Add some with log("…").',
  anyone: 'Show the events of all servers and clients',
  message: 'Message',
  reported: 'State changes',
  recovered: 'Disk at startup',
  actions: 'Actions',
  noActions: 'The program did nothing in response.',
  crashed: 'Prevented by the crash',
  ended: 'Not executed before the run ended',
  undelivered: 'not delivered',
  inFlight: 'may still be in flight',
  ignored: 'ignored by the client',
  server: 'Server',
  status: 'Status',
  applied: 'Applied',
  timers: 'Timers',
  none: 'none',
  empty: 'The disk is empty.',
  after: 'after this event',
  byTime: 'To scale',
  entries: 'Yellow is applied, outlined is only stored',
  entryStatuses: { applied: 'applied', stored: 'stored, not applied', deleted: 'deleted' },
  inSnapshot: 'snap',
  noLines: 'Click a message or a step to see the lines behind it.',
  error: 'error',
  legend: 'Legend',
  leader: 'last elected',
  partition: 'partitioned',
} as const;

export const TRACE_PANE_TITLES = {
  diagram: 'Messages',
  story: 'Story',
  event: 'Inspect',
  servers: 'Servers',
  logs: 'Logs',
  code: 'Code',
} as const;

export const TRACE_LEVELS = {
  violation: STORY_TEXT.details.violation,
  main: STORY_TEXT.details.steps,
  output: 'Debug output',
  all: STORY_TEXT.details.all,
} as const;

export const TRACE_MARK_LABELS = [
  ['timeout', 'timer'],
  ['persist', 'persist'],
  ['committed', 'apply'],
  ['output', 'output'],
  ['crash', 'crash'],
] as const;

export const serverFilterLabel = (name: string): string => `${name} only`;
export const diskTitle = (name: string): string => `${name}’s disk`;
export const variablesTitle = (name: string): string => `${name}’s state`;
export const lateArrivalText = (isDuplicate: boolean, us: number): string =>
  `(${isDuplicate ? 'a duplicate, ' : ''}sent ${timeSpanText(us)} earlier)`;
export const showAllText = (characters: number): string => `Show all ${formatCount(characters)} characters`;
export const showMoreText = (count: number): string => `Show ${formatCount(count)} more`;
export const brokenRuleText = (rule: string): string => `Broken rule: ${rule}`;
export const causeText = (isTimer: boolean, event: number, ago: string): string =>
  `${isTimer ? 'Set' : 'Sent'} ${ago} earlier, at event ${formatCount(event)}`;
export const deliveryText = (isAgain: boolean, us: number): string =>
  `${isAgain ? 'duplicate ' : ''}arrives ${us < 100 ? 'at once' : `after ${timeSpanText(us)}`}`;
export const noneSinceEventText = (event: number): string => `none since #${formatCount(event)}`;
export const writtenAtEventText = (event: number): string => `from event ${formatCount(event)}`;

export const lineText = (place: string, isCaller: boolean): string => (isCaller ? `from ${place}` : place);
export const entryTitle = (server: string, index: number, entry: string): string =>
  `${server}, entry ${index}: ${truncateText(entry, 200)}`;
export const cutLinksText = (others: readonly string[]): string => `no link to ${others.join(', ')}`;

export const deletedCountText = (server: string, count: number): string => `${server}: ${formatCount(count)} deleted.`;
export const epochTitle = (epoch: number, leaders: readonly string[]): string =>
  `Epoch ${epoch}${leaders.length === 0 ? '' : ` · led by ${joinWithAnd(leaders)}`}`;

/** `file` is null if the program has only one. */
export function citedLineText(line: number, file: string | null, startsSentence: boolean): string {
  return file === null ? `${startsSentence ? 'Line' : 'line'} ${line}` : `${file}:${line}`;
}

interface EntryStatus {
  readonly index: number;
  readonly appliers: readonly string[];
  /** How many servers store it; null if their disks don't say. */
  readonly storers: number | null;
  readonly servers: number;
  readonly isDisputed: boolean;
}

export function entryStatusText({ index, appliers, storers, servers, isDisputed }: EntryStatus): string {
  const facts = appliers.length === 0 ? [] : [`applied on ${joinWithAnd(appliers)}`];
  if (isDisputed) return `Entry ${index} isn’t the same on every server.`;

  if (storers !== null) facts.push(`stored on ${storers} of ${servers}`);
  return facts.length === 0 ? '' : `Entry ${index} is ${facts.join(', and ')}.`;
}

/** Labels a message among those in Story. */
export function storyArrowText(action: TraceAction, isDuplicate: boolean): string {
  switch (action.do) {
    case 'send':
      return `${messageName(action.message)}${carriedText(action.message)}${isDuplicate ? ', duplicate' : ''}`;
    case 'request':
      return truncateText(action.command, 22);
    case 'reply':
      return action.command?.startsWith('get') === true ? truncateText(formatJsonValue(action.value), 22) : 'ok';
    default:
      return 'rejected';
  }
}

/** Names the entries in a message's list, if it has one with a client's request. */
function carriedText(message: unknown): string {
  const fields: unknown[] = typeof message === 'object' && message !== null ? Object.values(message) : [];
  const entries = fields.find((field) => Array.isArray(field) && entryCommand(field) !== null);
  if (!Array.isArray(entries)) return '';

  return ` [${truncateText(entries.map((entry) => entryCommand(entry) ?? '…').join(', '), 16)}]`;
}

export function serverStatusText(isUp: boolean, isIsolated: boolean, epoch: number | null, role = 'Up'): string {
  return [isUp ? role : 'Down', ...(isIsolated ? ['cut off'] : []), ...(epoch === null ? [] : [`won epoch ${epoch}`])]
    .filter(Boolean)
    .join(', ');
}

const quoted = (text: string): string => `“${escapeControlChars(text)}”`;
const resultOf = (command: string, value: string | null): string =>
  `${command} → ${command.startsWith('get') ? formatJsonValue(value) : 'ok'}`;

/**
 * Says what happens in an event, without its subject. `sent` is the action that a receive event delivers, and `from` is
 * its sender.
 */
export function eventText(event: TraceEvent, sent: TraceAction | undefined, from: string): string {
  switch (event.type) {
    case 'start':
      return event.disk.length === 0 ? 'starts with an empty disk' : 'restarts from its disk';
    case 'timer':
      return `handles timer ${quoted(event.name)}`;
    case 'crash':
      return 'crashes';
    case 'network':
      return escapeControlChars(event.text);
    case 'call':
      return event.actions
        .map((action) => actionText(action).replace(/^sends/, event.retry ? 'retries' : 'sends'))
        .join();
    default:
      return sent === undefined ? '' : receivedText(sent, from);
  }
}

function receivedText(sent: TraceAction, from: string): string {
  switch (sent.do) {
    case 'request':
      return `receives ${sent.command} from ${from} (n = ${sent.n})`;
    case 'reply':
      return `gets a reply from ${from}: ${resultOf(sent.command ?? '', sent.value)}`;
    case 'reject':
      return sent.try === null ? `is rejected by ${from}` : `is redirected from ${from} to ${sent.try}`;
    default:
      return `receives ${messageName(sent.do === 'send' ? sent.message : null)} from ${from}`;
  }
}

function persistText(values: readonly (readonly [string, unknown])[]): string {
  const part = (verb: string, isDeleted: boolean): string[] => {
    const keys = values.flatMap(([key, value]) => ((value === null) === isDeleted ? [key] : []));
    return keys.length === 0 ? [] : [`${verb} ${escapeControlChars(truncateText(keys.join(', '), 80))}`];
  };
  return [...part('persists', false), ...part('deletes', true)].join(' and ') || 'persists nothing';
}

/** Describes an action without its payload. */
export function actionText(action: TraceAction): string {
  switch (action.do) {
    case 'send':
      return `sends ${messageName(action.message)} to ${action.to}`;
    case 'request':
      return `sends ${action.command} to ${action.to} (n = ${action.n})`;
    case 'reply':
      return `replies to ${escapeControlChars(action.to)}${action.command === null ? ` (n = ${action.n})` : `: ${resultOf(action.command, action.value)}`}`;
    case 'reject':
      return action.try === null
        ? `rejects ${escapeControlChars(action.to)}’s request`
        : `redirects ${escapeControlChars(action.to)} to ${action.try}`;
    case 'persist':
      return persistText(action.values);
    case 'timer':
      return action.after === null
        ? `cancels timer ${quoted(action.name)}`
        : `sets timer ${quoted(action.name)} to ${[...new Set(action.after)].join('–')} ms`;
    case 'lead':
      return action.epoch === null
        ? 'reports that the protocol has no leader'
        : `becomes the leader of epoch ${action.epoch}`;
    case 'apply':
      return `applies entry ${action.index}`;
    case 'snapshot':
      return `loads a snapshot through entry ${action.index}`;
    default:
      return 'logs';
  }
}

/**
 * Sums up a response in a few words. Equal messages and consecutive applies are merged, and new timers and debug output
 * are left out.
 */
export function responseText({ type, actions }: TraceEvent, isInterrupted: boolean): string {
  const parts = new Map<string, string[]>();
  for (const action of type === 'call' ? [] : actions) {
    if ((action.do === 'timer' && action.after !== null) || action.do === 'log') continue;
    const [text, item] =
      action.do === 'send'
        ? [`sends ${messageName(action.message)} to`, action.to]
        : action.do === 'apply'
          ? ['applies', String(action.index)]
          : [actionText(action), ''];
    if (parts.get(text)?.push(item) === undefined) parts.set(text, [item]);
  }

  const texts = [...parts].map(([text, items]) => {
    if (text !== 'applies') return `${text} ${[...new Set(items)].join(', ')}`.trim();
    return items.length === 1 ? `applies entry ${items[0]}` : `applies entries ${items[0]} to ${items.at(-1)}`;
  });

  const cut = isInterrupted ? ['crashes before it finishes'] : [];
  return texts.length + cut.length === 0 ? '' : `It ${[...texts, ...cut].join('; ')}.`;
}
