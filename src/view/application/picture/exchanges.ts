/** Records what passes between each process and the znodes: requests with their results, and watch events. */

import { notesOf, type EventNote } from '../../../actions/note.ts';
import { truncateText } from '../../../base/text.ts';
import type { Ensemble } from '../../../ensemble/ensemble.ts';
import type { ErrorCode, Operation, Result, WatchEventType } from '../../../zookeeper/server/protocol.ts';
import { countUpToEvent, entriesUpTo } from '../../record/binary-search.ts';
import { znodeDataText } from '../../record/znode-changes.ts';
import type { Act } from '../story/acts.ts';

/** write: a multi with several kinds of changes. */
export type RequestVerb = 'create' | 'set' | 'delete' | 'write' | 'read' | 'list' | 'check';

export interface ZnodeRequest {
  readonly verb: RequestVerb;
  readonly paths: readonly string[];
}

export type Exchange = { readonly event: number; readonly at: number; readonly paths: readonly string[] } & (
  | { readonly verb: 'notify'; readonly change: WatchEventType }
  /** A fault has met the message. Only steps have these. */
  | ({ readonly verb: 'strike' } & Pick<Extract<Act, { readonly kind: 'strike' }>, 'leg' | 'fate'>)
  /** `answer` is the value that it read, or the number of children that it listed. */
  | { readonly verb: RequestVerb; readonly error: ErrorCode; readonly answer: string | number | null }
);

export interface ProcessExchanges {
  readonly finished: Exchange[];
  readonly invoked: { readonly event: number; readonly at: number; readonly call: number }[];
  /** The event in which it first asked to write or watch; Infinity until then. */
  firstUse: number;
}

/** By node. */
export type ExchangeHistory = Map<number, ProcessExchanges>;

export const TEXT_MAX = 120;

export const WATCH_EVENTS: readonly WatchEventType[] = [
  'NodeCreated',
  'NodeDeleted',
  'NodeDataChanged',
  'NodeChildrenChanged',
];
const WRITES: readonly Exchange['verb'][] = ['create', 'set', 'delete', 'write'];
const VERBS: Partial<Record<Operation['op'], RequestVerb>> = {
  create: 'create',
  create2: 'create',
  createContainer: 'create',
  createTTL: 'create',
  setData: 'set',
  delete: 'delete',
  getData: 'read',
  getChildren: 'list',
  getChildren2: 'list',
  exists: 'check',
  check: 'check',
};

export const isWrite = ({ verb }: Pick<Exchange, 'verb'>): boolean => WRITES.includes(verb);

export function exchangesUpTo(history: ExchangeHistory, id: number): ExchangeHistory {
  const cut = ({ finished, invoked, firstUse }: ProcessExchanges): ProcessExchanges => ({
    finished: entriesUpTo(finished, id),
    invoked: entriesUpTo(invoked, id),
    firstUse: firstUse <= id ? firstUse : Infinity,
  });
  return new Map([...history].map(([node, own]) => [node, cut(own)]));
}

export function recordExchanges(history: ExchangeHistory, { world: { record } }: Ensemble): void {
  const { id: event, at, node } = record;
  for (const note of notesOf(record)) {
    const exchange = describeExchange(note, event, at);
    if (exchange !== null) exchangesOf(history, node).finished.push(exchange);
    if (note.type !== 'client-invoked') continue;

    const own = exchangesOf(history, node);
    own.invoked.push({ event, at, call: note.call });
    if (writesOrWatches(note.operation)) own.firstUse = Math.min(own.firstUse, event);
  }
}

/** Whether the process has sent ZooKeeper a request by event `id`. Until then, nothing depends on its session. */
export function hasSentRequest(history: ExchangeHistory, node: number, id: number): boolean {
  return (history.get(node)?.invoked[0]?.event ?? Infinity) <= id;
}

/** Returns a process's last `count` exchanges up to event `id`, oldest first. */
export function latestExchanges(history: ExchangeHistory, node: number, id: number, count: number): Exchange[] {
  const finished = history.get(node)?.finished ?? [];
  const end = countUpToEvent(finished, id);
  return finished.slice(Math.max(0, end - count), end);
}

/**
 * Returns null for an operation that isn't about znodes. Until a sequential znode has its name, its parent stands for
 * it.
 */
export function describeRequest(operation: Operation, result: Result | null): ZnodeRequest | null {
  if ('ops' in operation) {
    const results = result !== null && 'results' in result ? result.results : [];
    const parts = operation.ops.flatMap((part, i) => describeRequest(part, results[i]?.result ?? null) ?? []);
    const main = parts.some(isWrite) ? parts.filter(isWrite) : parts;
    const [first] = main;
    if (first === undefined) return null;

    const mixed = isWrite(first) ? 'write' : 'read';
    const verb = main.every((part) => part.verb === first.verb) ? first.verb : mixed;
    return { verb, paths: [...new Set(main.flatMap(({ paths }) => paths))] };
  }

  const verb = VERBS[operation.op];
  if (verb === undefined || !('path' in operation) || operation.path === null) return null;
  if (result !== null && 'path' in result && result.path !== null) return { verb, paths: [result.path] };

  const { path } = operation;
  const isUnnamed = verb === 'create' && 'mode' in operation && String(operation.mode).includes('SEQUENTIAL');
  return { verb, paths: [isUnnamed ? path.slice(0, Math.max(1, path.lastIndexOf('/'))) : path] };
}

export function describeExchange(note: EventNote, event: number, at: number): Exchange | null {
  if (note.type === 'client-event') {
    const change = WATCH_EVENTS.find((each) => each === note.event);
    return change === undefined ? null : { event, at, verb: 'notify', paths: [note.path], change };
  }

  if (note.type !== 'client-returned') return null;

  const { operation, result } = note;
  const request = describeRequest(operation, result);
  const failedPart = result?.op === 'multi' ? result.results.find(({ error }) => error !== 'OK') : undefined;
  return request === null
    ? null
    : { event, at, ...request, error: failedPart?.error ?? note.error, answer: answerOf(result) };
}

function answerOf(result: Result | null): string | number | null {
  if (result?.op === 'getData') return truncateText(znodeDataText(result.data), TEXT_MAX);
  return result !== null && 'children' in result ? result.children.length : null;
}

function writesOrWatches(operation: Operation): boolean {
  if (operation.op === 'addWatch' || ('watch' in operation && operation.watch)) return true;
  const request = describeRequest(operation, null);
  return request !== null && isWrite(request);
}

function exchangesOf(history: ExchangeHistory, node: number): ProcessExchanges {
  const own = history.get(node) ?? { finished: [], invoked: [], firstUse: Infinity };
  history.set(node, own);
  return own;
}
