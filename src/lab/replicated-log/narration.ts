/** Describes a run in sentences: its faults, its leaders, the answers to clients, and the events that led to the broken rule. */
import { pluralize } from '../../base/english.ts';
import { pickViolationSteps } from '../trace/steps.ts';
import type { ClientCall } from './linearizability.ts';
import type { LogRunPlan } from './plan.ts';
import type { ProgramAction, Json, JsonObject } from './protocol.ts';
import { classifyArrival, relevantEntries } from './relevant-events.ts';
import type { RunEntry, RunOutcome } from './state.ts';
import { LOG_LAB_STEPS } from './steps.ts';
import { conflictWrites } from './conflict.ts';

const LINES_MAX = 45;
/** Number of lines to keep at the beginning of a truncated narration. */
const LEADING_LINES_KEPT = 5;

/** Returns the lines of the narration. `isWhole` includes all entries and disables truncation. */
export function narrateOutcome(outcome: RunOutcome, isWhole = false): string[] {
  const steps = [...pickViolationSteps(outcome), ...conflictWrites(outcome)];
  const ids = isWhole ? [...outcome.entries.keys()] : [...new Set([...relevantEntries(outcome), ...steps])].sort((a, b) => a - b);
  const lines = ids.map((id) => sentenceOf(outcome, id, isWhole));
  if (isWhole || lines.length <= LINES_MAX) return lines;
  const middle = ids.slice(LEADING_LINES_KEPT, LEADING_LINES_KEPT - LINES_MAX);
  const named = middle.filter((id) => steps.includes(id)).map((id) => sentenceOf(outcome, id, false));
  const omitted = `           ... ${middle.length - named.length} events omitted`;
  return [...lines.slice(0, LEADING_LINES_KEPT), ...named, omitted, ...lines.slice(LEADING_LINES_KEPT - LINES_MAX)];
}

export function runHeading(plan: LogRunPlan, isMinimized = false): string {
  const { step, seed } = plan;
  return `step ${step} (${LOG_LAB_STEPS[step - 1]?.title ?? ''}), seed ${seed}${isMinimized ? ', minimized' : ''}: ${summarizePlan(plan)}`;
}

export function summarizePlan({ servers, faults, script, clients, lost, twice, delay }: LogRunPlan): string {
  if (script !== null) return `${pluralize(servers, 'server')}; ${script.about}`;
  const requests = clients.reduce((sum, ops) => sum + ops.length, 0);
  const share = (thousandths: number, what: string): string => (thousandths < 10 ? '' : `, ${Math.floor(thousandths / 10)}% ${what}`);
  const messages = `messages take ${delay[0]} to ${delay[1]} ms${share(lost, 'are lost')}${share(twice, 'are duplicated')}`;
  return `${pluralize(servers, 'server')}, ${pluralize(requests, 'request')}, ${pluralize(faults.length, 'fault')}; ${messages}`;
}

/** Width above which each action of an event gets its own line. */
const COLUMNS = 120;

function sentenceOf(outcome: RunOutcome, id: number, isWhole: boolean): string {
  const time = `${((outcome.entries[id]?.at ?? 0) / 1_000_000).toFixed(4).padStart(8)} s  `;
  const parts = describeEventAndActions(outcome, id, isWhole);
  const line = time + joined(parts);
  return !isWhole && line.length <= COLUMNS ? line : time + parts.join(`\n${' '.repeat(time.length + 2)}`);
}

const joined = ([subject = '', ...did]: readonly string[]): string => (did.length === 0 ? subject : `${subject}. It ${did.join(', ')}`);

/** Describes an entry without its time. */
export function describeEntry(outcome: RunOutcome, id: number): string {
  return joined(describeEventAndActions(outcome, id, false));
}

/** Describes what a server received, without its response. */
export function describeInput(outcome: RunOutcome, id: number): string {
  return describeEventAndActions(outcome, id, false)[0] ?? '';
}

/** Describes an event, followed by the server's actions. `isWhole` adds timers and shows values in full. */
function describeEventAndActions(outcome: RunOutcome, id: number, isWhole: boolean): string[] {
  const { entries, calls, names } = outcome;
  const entry = entries[id];
  if (entry === undefined) return [];
  const show: ValueFormatter = isWhole ? (value) => JSON.stringify(value) : abbreviateJson;
  const actions = entry.actions.filter((action) => isWhole || action.do !== 'timer');
  const completed = calls.filter((call) => call.entry === id);
  return [
    subjectOf(entry, names, show) + delayOf(outcome, id),
    ...actionTexts(actions, completed, names, show),
    ...(entry.state === undefined ? [] : [`reports ${show(entry.state)}`]),
  ];
}

function delayOf(outcome: RunOutcome, id: number): string {
  const arrival = classifyArrival(outcome, id);
  if (arrival === null) return '';
  if (arrival.kind === 'retry') return ' (a retry)';
  return ` (${arrival.kind === 'duplicate' ? 'a duplicate, ' : ''}sent ${arrival.ms} ms earlier)`;
}

type ValueFormatter = (value: Json) => string;

function subjectOf({ server, line }: RunEntry, names: readonly string[], show: ValueFormatter): string {
  const name = names[server] ?? '';
  switch (line['event']) {
    case 'crash':
      return line['isFinal'] === true ? `${name} crashes and stays down` : `${name} crashes`;
    case 'cut':
      return `a partition separates ${listOf(line['side'])} from the rest`;
    case 'heal':
      return line['side'] === undefined ? 'the network heals' : `the partition around ${listOf(line['side'])} heals`;
    case 'link':
      return `the link between ${textOf(line['from'])} and ${textOf(line['to'])} ${line['isCut'] === true ? 'is cut' : 'heals'}`;
    case 'hold':
      return `the network delays ${show(line['message'] ?? null)} from ${textOf(line['from'])} to ${textOf(line['to'])}`;
    case 'slow':
      return `messages to ${textOf(line['server'])} now take ${Array.isArray(line['delay']) ? line['delay'].join(' to ') : ''} ms`;
    case 'start':
      return `${name} starts with disk ${show(line['disk'] ?? null)}`;
    case 'timer':
      return `${name}'s timer "${textOf(line['name'])}" fires`;
    case 'request':
      return `${name} receives \`${requestOf(line)}\` from ${textOf(line['client'])}`;
    default:
      return `${name} receives ${show(line['message'] ?? null)} from ${textOf(line['from'])}`;
  }
}

function requestOf({ op, key, value }: JsonObject): string {
  return `${textOf(op)} ${textOf(key)} ${textOf(value)}`.trim();
}

const textOf = (value: Json | undefined): string => (typeof value === 'string' ? value : '');
const listOf = (value: Json | undefined): string => (Array.isArray(value) ? value.join(', ') : '');

/** Describes the actions of one answer. A message to several servers appears once. */
function actionTexts(
  actions: readonly ProgramAction[],
  calls: readonly ClientCall[],
  names: readonly string[],
  show: ValueFormatter,
): string[] {
  const receivers = new Map<string, string[]>();
  for (const action of actions) {
    if (action.do !== 'send') continue;
    const text = show(action.message) + lineSuffix(action);
    receivers.set(text, [...(receivers.get(text) ?? []), names[action.to] ?? '']);
  }
  const applied = actions.flatMap((action) => (action.do === 'apply' && action.entry !== null ? [action] : []));
  const isRange = applied.length > 2 && applied.every(({ index }, i) => index === (applied[0]?.index ?? 0) + i);
  return actions.flatMap((action): string[] => {
    if (isRange && action.do === 'apply' && action.entry !== null)
      return action === applied[0] ? [`applies entries ${action.index} to ${applied.at(-1)?.index}${lineSuffix(action)}`] : [];
    if (action.do !== 'send') return actionText(action, calls, names, show).map((text) => text + lineSuffix(action));
    const text = show(action.message) + lineSuffix(action);
    const to = receivers.get(text);
    receivers.delete(text);
    return to === undefined ? [] : [`sends ${show(action.message)} to ${to.join(', ')}${lineSuffix(action)}`];
  });
}

function lineSuffix({ lines: [first] = [] }: ProgramAction): string {
  return first === undefined ? '' : ` (${first.file}:${first.line})`;
}

function actionText(
  action: Exclude<ProgramAction, { do: 'send' }>,
  calls: readonly ClientCall[],
  names: readonly string[],
  show: ValueFormatter,
): string[] {
  switch (action.do) {
    case 'persist':
      return [`persists ${show(action.values)}`];
    case 'lead':
      return action.epoch === null ? [] : [`becomes leader of epoch ${action.epoch}`];
    case 'apply':
      return [`applies ${action.entry === null ? 'a snapshot through ' : ''}entry ${action.index}`];
    case 'reply':
      return [answerText(action, calls)];
    case 'refuse':
      return [action.other === -1 ? `rejects ${action.client}'s request` : `redirects ${action.client} to ${names[action.other]}`];
    case 'log':
      return [`logs "${action.text}"`];
    default:
      return [
        action.after === null
          ? `cancels timer "${action.name}"`
          : `sets timer "${action.name}" to ${[...new Set(action.after)].join('-')} ms`,
      ];
  }
}

function answerText({ client, value }: Extract<ProgramAction, { do: 'reply' }>, calls: readonly ClientCall[]): string {
  const call = calls.find((each) => `c${each.client + 1}` === client);
  if (call === undefined) return `sends ${client} a duplicate reply`;
  return call.op === 'get'
    ? `replies to ${client}: get ${call.key} → "${value}"`
    : `replies to ${client}: ${call.op} ${call.key} ${call.value.trim()} → ok`;
}

const TEXT_MAX = 110;

export function abbreviateJson(value: Json): string {
  const text = JSON.stringify(value).replaceAll('"', '');
  return text.length <= TEXT_MAX ? text : `${text.slice(0, TEXT_MAX - 3)}...`;
}
