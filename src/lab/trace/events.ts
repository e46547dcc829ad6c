/**
 * Converts a run's entries to the events of a trace. Entries describe only servers and the network, so this adds what
 * the clients send and receive.
 */

import { describeInput } from '../replicated-log/narration.ts';
import type { ProgramAction, Json } from '../replicated-log/protocol.ts';
import type { RequestAttempt, RunEntry, RunOutcome } from '../replicated-log/state.ts';
import type { TraceAction, TraceEventInput } from './schema.ts';

type ValueTruncator = <T>(value: T) => T | string;

interface Conversion {
  readonly outcome: RunOutcome;
  readonly cut: ValueTruncator;
  readonly events: TraceEventInput[];
  /** Event number of each entry. */
  readonly numbers: number[];
  /** Requests that clients have sent and no server has received, with their event numbers. */
  readonly sent: Map<RequestAttempt, number>;
  /** Messages that have been delivered, as "entry.action". */
  readonly delivered: Set<string>;
  /** The cut-off sides of the current partitions. */
  sides: readonly string[];
}

/** Something to add at a time. `rank` orders items of the same time, relative to the entries' indexes. */
interface TimedItem {
  readonly at: number;
  readonly rank: number;
  readonly add: () => void;
}

export function toTraceEvents(outcome: RunOutcome, cut: ValueTruncator): Pick<Conversion, 'events' | 'numbers'> {
  const made: Conversion = { outcome, cut, events: [], numbers: [], sent: new Map(), delivered: new Set(), sides: [] };
  const items = [
    ...outcome.entries.flatMap((entry, id) => itemsOf(made, entry, id)),
    ...outcome.attempts.map((attempt, i): TimedItem => ({
      at: attempt.at,
      rank: attempt.entries - 0.5,
      add: () => addCall(made, attempt, i),
    })),
  ];
  for (const { add } of items.sort((a, b) => a.at - b.at || a.rank - b.rank)) add();
  return made;
}

const commandOf = ({ op, key, value }: Pick<RequestAttempt, 'op' | 'key' | 'value'>): string =>
  `${op} ${key} ${value}`.trim();

function addCall({ outcome, events, sent }: Conversion, attempt: RequestAttempt, index: number): void {
  const { at, client, n, server } = attempt;
  const retry = outcome.attempts.findLast((each, i) => i < index && each.client === client)?.n === n;
  const request: TraceAction = { do: 'request', to: outcome.names[server] ?? '', n, command: commandOf(attempt) };
  sent.set(attempt, events.push({ at, type: 'call', node: client, retry, actions: [request] }));
}

/** The entry itself, followed by the arrival of each of its replies at a client. */
function itemsOf(made: Conversion, entry: RunEntry, id: number): TimedItem[] {
  const { outcome, events, numbers } = made;
  const own = entry.actions.length;
  const converted = actionsOf(made, entry, id);
  const actions = converted.slice(0, own);
  const dropped = converted.slice(own);
  const rest = {
    ...(own > 0 ? { actions } : {}),
    ...(dropped.length > 0 ? { dropped } : {}),
    ...(entry.state === undefined ? {} : { state: pairsOf(made, entry.state) }),
  };

  const arrivals = actions.flatMap((action, i): TimedItem[] => {
    if (action.do !== 'reject' && (action.do !== 'reply' || action.command === null)) return [];
    if (!outcome.attempts.some(({ client }) => client === action.to)) return [];
    const at = (action.do === 'reply' ? completedBy(outcome, id, action.to)?.to : undefined) ?? entry.at;
    return [
      {
        at,
        rank: id + 0.25,
        add: () => events.push({ at, type: 'receive', node: action.to, cause: numbers[id] ?? 0, action: i }),
      },
    ];
  });

  return [
    { at: entry.at, rank: id, add: () => (numbers[id] = events.push({ ...eventOf(made, entry, id), ...rest })) },
    ...arrivals,
  ];
}

function completedBy({ calls }: RunOutcome, entry: number, client: string): RunOutcome['calls'][number] | undefined {
  return calls.find((call) => call.entry === entry && `c${call.client + 1}` === client);
}

function eventOf(made: Conversion, entry: RunEntry, id: number): TraceEventInput {
  const { at, line, server, cause } = entry;
  const node = made.outcome.names[server] ?? '';
  switch (line['event']) {
    case 'start':
      return { at, type: 'start', node, disk: pairsOf(made, line['disk']) };
    case 'message':
      return { at, type: 'receive', node, cause: made.numbers[cause] ?? 0, action: findSendAction(made, entry) };
    case 'request':
      return { at, type: 'receive', node, cause: findCallEvent(made, entry), action: 0 };
    case 'timer':
      return {
        at,
        type: 'timer',
        node,
        name: typeof line['name'] === 'string' ? line['name'] : '',
        cause: made.numbers[cause] ?? 0,
      };
    case 'crash':
      return { at, type: 'crash', node };
    default:
      return {
        at,
        type: 'network',
        text: describeInput(made.outcome, id),
        isolated: isolatedAfter(made, entry),
        ...changedLink(entry),
        ...changedPartition(entry),
      };
  }
}

function changedLink({ line: { event, from, to, isCut } }: RunEntry): { link?: { ends: string[]; isCut: boolean } } {
  return event === 'link'
    ? { link: { ends: [from, to].filter((name) => typeof name === 'string'), isCut: isCut === true } }
    : {};
}

function changedPartition({ line: { event, side } }: RunEntry): { partition?: { side: string[]; isCut: boolean } } {
  if ((event !== 'cut' && event !== 'heal') || !Array.isArray(side)) return {};
  return { partition: { side: side.filter((name) => typeof name === 'string'), isCut: event === 'cut' } };
}

function isolatedAfter(made: Conversion, { line: { event, side } }: RunEntry): string[] {
  const key = Array.isArray(side) ? side.join() : null;
  if (event === 'cut' && key !== null) made.sides = [...made.sides, key];
  if (event === 'heal') made.sides = key === null ? [] : made.sides.filter((_, i) => i !== made.sides.indexOf(key));
  return made.outcome.names.filter((name) => made.sides.some((each) => each.split(',').includes(name)));
}

/** Index of the action that sent this message. Among equal messages, it's the first that hasn't been delivered yet. */
function findSendAction({ outcome, delivered }: Conversion, { line, server, cause }: RunEntry): number {
  const sends = (outcome.entries[cause]?.actions ?? []).flatMap((action, i) =>
    action.do === 'send' && action.to === server && action.message === line['message'] ? [i] : [],
  );
  const index = sends.find((i) => !delivered.has(`${cause}.${i}`)) ?? sends[0] ?? 0;
  delivered.add(`${cause}.${index}`);
  return index;
}

/**
 * Event in which the client sent this request: the attempt that arrived last. Earlier ones were handled, or lost
 * because the server was down.
 */
function findCallEvent({ sent }: Conversion, { at, line, server }: RunEntry): number {
  const attempts = [...sent].filter(
    ([each]) => each.client === line['client'] && each.n === line['n'] && each.server === server,
  );
  const arrived = attempts.filter(([{ arrives }]) => arrives <= at).sort(([a], [b]) => a.arrives - b.arrives);
  return (arrived.at(-1) ?? attempts[0])?.[1] ?? 0;
}

function pairsOf({ cut }: Conversion, values: Json | undefined): [string, unknown][] {
  return Object.entries(values ?? {}).map(([key, value]) => [key, cut(value)]);
}

/** Converts every action that the program printed for an entry, including those that never took effect. */
function actionsOf(made: Conversion, { actions, printed = actions }: RunEntry, id: number): TraceAction[] {
  const answered = new Set<string>();
  const convert = (action: ProgramAction): TraceAction => {
    if (action.do !== 'reply') return actionOf(made, action);
    const { client, n, value } = action;
    const call = answered.has(client) ? undefined : completedBy(made.outcome, id, client);
    const isWanted =
      call !== undefined &&
      made.outcome.attempts.find((each) => each.client === client && each.at >= call.from)?.n === n;
    if (isWanted) answered.add(client);
    return { do: 'reply', to: client, n, command: isWanted ? commandOf(call) : null, value: made.cut(value) };
  };
  return printed.map((action) =>
    action.lines === undefined ? convert(action) : { ...convert(action), lines: action.lines },
  );
}

function actionOf(made: Conversion, action: Exclude<ProgramAction, { do: 'reply' }>): TraceAction {
  const { cut, outcome } = made;
  switch (action.do) {
    case 'send':
      return { do: 'send', to: outcome.names[action.to] ?? '', message: cut(action.message) };
    case 'refuse':
      return { do: 'reject', to: action.client, n: action.n, try: outcome.names[action.other] ?? null };
    case 'persist':
      return { do: 'persist', values: pairsOf(made, action.values) };
    case 'timer':
      return { ...action, after: action.after === null ? null : [...action.after] };
    case 'apply':
      return action.entry === null
        ? { do: 'snapshot', index: action.index }
        : { do: 'apply', index: action.index, entry: cut<unknown>(JSON.parse(action.entry)) };
    case 'log':
      return { do: 'log', text: cut(action.text) };
    default:
      return action;
  }
}
