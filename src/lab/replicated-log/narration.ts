/** Lists a run's raw events, for `--level detail`. Its story is told in `trace/story`. */

import { pluralize } from '../../base/english.ts';
import { HANDLING_US } from '../trace/arrivals.ts';
import { jsonText } from '../trace/payloads.ts';
import type { LogRunPlan } from './plan.ts';
import type { ProgramAction, Json, JsonObject } from './protocol.ts';
import type { ClientCall, RunEntry, RunOutcome } from './state.ts';
import { LOG_LAB_STEPS } from './steps.ts';

export function listRawEvents(outcome: RunOutcome): string[] {
  const { entries, calls, names } = outcome;
  return entries.map((entry, id) => {
    const time = `${(entry.at / 1_000_000).toFixed(4).padStart(8)} s  `;
    const completed = calls.filter((call) => call.entry === id);
    const parts = [
      describeInput(outcome, id, jsonText),
      ...actionTexts(entry.actions, completed, names),
      ...(entry.state === undefined ? [] : [`reports ${jsonText(entry.state)}`]),
    ];
    return time + parts.join(`\n${' '.repeat(time.length + 2)}`);
  });
}

export function runHeading(plan: LogRunPlan, isMinimized = false): string {
  const { step, seed } = plan;
  return `step ${step} (${LOG_LAB_STEPS[step - 1]?.title ?? ''}), seed ${seed}${isMinimized ? ', minimized' : ''}: ${summarizePlan(plan)}`;
}

export function summarizePlan({ servers, faults, script, clients, lost, twice, delay }: LogRunPlan): string {
  if (script !== null) return `${pluralize(servers, 'server')}; ${script.about}`;
  const requests = clients.reduce((sum, ops) => sum + ops.length, 0);
  const share = (thousandths: number, what: string): string =>
    thousandths < 10 ? '' : `, ${Math.floor(thousandths / 10)}% ${what}`;
  const messages = `messages take ${delay[0]} to ${delay[1]} ms${share(lost, 'are lost')}${share(twice, 'are duplicated')}`;
  return `${pluralize(servers, 'server')}, ${pluralize(requests, 'request')}, ${pluralize(faults.length, 'fault')}; ${messages}`;
}

/** Describes a fault, or what a server received, without its response. */
export function describeInput(outcome: RunOutcome, id: number, show: ValueFormatter = abbreviateJson): string {
  const entry = outcome.entries[id];
  return entry === undefined ? '' : subjectOf(entry, outcome.names, show) + delayOf(outcome, id);
}

type Arrival = { readonly kind: 'retry' } | { readonly kind: 'duplicate' | 'late'; readonly ms: number };

/** Says whether a message or request has arrived before, or took longer than the run's latency; null if neither. */
function classifyArrival({ entries, plan }: RunOutcome, id: number): Arrival | null {
  const entry = entries[id];
  if (entry === undefined) return null;

  const { line, at, cause, server } = entry;
  if (line['event'] === 'request') {
    const first = entries.findIndex(
      (other) => other.line['client'] === line['client'] && other.line['n'] === line['n'],
    );
    return first < id ? { kind: 'retry' } : null;
  }

  if (line['event'] !== 'message') return null;
  const ms = Math.round((at - (entries[cause]?.at ?? at)) / 1000);
  const isSame = (other: RunEntry): boolean =>
    other.cause === cause && other.server === server && other.line['message'] === line['message'];
  if (entries.slice(cause, id).some(isSame)) return { kind: 'duplicate', ms };
  return ms > plan.delay[1] + HANDLING_US / 1000 ? { kind: 'late', ms } : null;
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
): string[] {
  const receivers = new Map<string, string[]>();
  for (const action of actions) {
    if (action.do !== 'send') continue;
    const text = jsonText(action.message) + lineSuffix(action);
    receivers.set(text, [...(receivers.get(text) ?? []), names[action.to] ?? '']);
  }

  const applied = actions.flatMap((action) => (action.do === 'apply' && action.entry !== null ? [action] : []));
  const isRange = applied.length > 2 && applied.every(({ index }, i) => index === (applied[0]?.index ?? 0) + i);
  return actions.flatMap((action): string[] => {
    if (isRange && action.do === 'apply' && action.entry !== null) {
      return action === applied[0]
        ? [`applies entries ${action.index} to ${applied.at(-1)?.index}${lineSuffix(action)}`]
        : [];
    }

    if (action.do !== 'send') return actionText(action, calls, names).map((text) => text + lineSuffix(action));
    const text = jsonText(action.message) + lineSuffix(action);
    const to = receivers.get(text);
    receivers.delete(text);
    return to === undefined ? [] : [`sends ${jsonText(action.message)} to ${to.join(', ')}${lineSuffix(action)}`];
  });
}

function lineSuffix({ lines: [first] = [] }: ProgramAction): string {
  return first === undefined ? '' : ` (${first.file}:${first.line})`;
}

function actionText(
  action: Exclude<ProgramAction, { do: 'send' }>,
  calls: readonly ClientCall[],
  names: readonly string[],
): string[] {
  switch (action.do) {
    case 'persist':
      return [`persists ${jsonText(action.values)}`];
    case 'lead':
      return action.epoch === null ? [] : [`becomes leader of epoch ${action.epoch}`];
    case 'apply':
      return [`applies ${action.entry === null ? 'a snapshot through ' : ''}entry ${action.index}`];
    case 'reply':
      return [answerText(action, calls)];
    case 'refuse':
      return [
        action.other === -1
          ? `rejects ${action.client}'s request`
          : `redirects ${action.client} to ${names[action.other]}`,
      ];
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
