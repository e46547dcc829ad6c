/**
 * The protocol between the simulator and a student's program, which acts as one server of the log. Messages are lines
 * of JSON. docs/labs/07-a-log-of-your-own/protocol.md documents them.
 */

import type { SourceLine } from '../../programs/program.ts';

export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };
export type JsonObject = { readonly [key: string]: Json };

/** A running program that waits for its next line. It can act as any server. */
export interface StudentProcess {
  /**
   * Sends a line. Returns the program's actions, or a description of its protocol error. `isLate` means that it didn't
   * answer in time.
   */
  readonly ask: (
    line: string,
  ) => { readonly actions: readonly JsonObject[] } | { readonly protocolError: string; readonly isLate: boolean };
}

export interface StudentProcessProvider {
  readonly take: () => StudentProcess;
  /** Takes back the process of a server that has crashed, or whose run is over. */
  readonly giveBack: (process: StudentProcess) => void;
}

/** A validated action of a server. `lines` are the line that made it and its callers, if the program reported them. */
export type ProgramAction = ActionFields & { readonly lines?: SourceLine[] };

/** Times are in milliseconds. */
type ActionFields =
  | { readonly do: 'send'; readonly to: number; readonly message: Json }
  | { readonly do: 'persist'; readonly values: JsonObject }
  | { readonly do: 'timer'; readonly name: string; readonly after: readonly [least: number, most: number] | null }
  | { readonly do: 'reply'; readonly client: string; readonly n: number; readonly value: string | null }
  /** `other` is the server that the client should ask instead; -1 for any. */
  | { readonly do: 'refuse'; readonly client: string; readonly n: number; readonly other: number }
  | { readonly do: 'lead'; readonly epoch: number | null }
  /** `entry` is null if a snapshot up to `index` was applied. */
  | { readonly do: 'apply'; readonly index: number; readonly entry: string | null }
  | { readonly do: 'log'; readonly text: string };

/**
 * The variables that a `state` action reports; null for any other line. They only label the run, so they take no time
 * and aren't an action in it.
 */
export function reportedState({ do: kind, values }: JsonObject): JsonObject | null {
  return kind === 'state' && isObject(values) ? values : null;
}

/**
 * Tells kinds of messages apart without knowing the protocol: by their fields, and by the strings in them that aren't
 * data or names.
 */
export function messageKind(message: Json): string {
  const fields: [string, Json][] =
    typeof message === 'object' && message !== null ? Object.entries(message) : [['', message]];
  const labels = fields.filter(([key, value]) =>
    typeof value === 'string' ? /^\D{2,}/.test(value) : /^(type|kind|tag)$/i.test(key),
  );
  return JSON.stringify(labels.length > 0 ? labels : fields.map(([key]) => key));
}

/** Validates one line of the program's output. Returns the action, or an error message. `names` are the servers' names. */
export function parseProgramAction(line: JsonObject, names: readonly string[]): ProgramAction | string {
  const { do: kind, to, message = null, values, name, client, n } = line;
  switch (kind) {
    case 'send': {
      const node = names.findIndex((each) => each === to);
      return node === -1 ? `"to" must be one of ${names.join(', ')}` : { do: 'send', to: node, message };
    }
    case 'state':
      return '"values" must be an object';
    case 'persist':
      return isObject(values) ? { do: 'persist', values } : '"values" must be an object';
    case 'timer':
      return typeof name === 'string' ? parseTimerAction(name, line['after'] ?? null) : '"name" must be a string';
    case 'reply':
      return typeof client === 'string' && typeof n === 'number'
        ? parseReplyAction(client, n, line, names)
        : '"client" and "n" must be copied from the request';
    case 'lead': {
      const epoch = line['epoch'] ?? null;
      return epoch === null || typeof epoch === 'number' ? { do: 'lead', epoch } : '"epoch" must be a number or null';
    }
    case 'apply': {
      const { index, entry } = line;
      if (typeof index !== 'number' || !Number.isInteger(index) || index < 1) {
        return '"index" must be an integer, starting at 1';
      }
      return { do: 'apply', index, entry: entry === undefined ? null : canonicalJson(entry) };
    }
    case 'log':
      return {
        do: 'log',
        text: typeof line['text'] === 'string' ? line['text'] : JSON.stringify(line['text'] ?? null),
      };
    default:
      return '"do" must be send, persist, timer, reply, apply, lead, state, log, or done';
  }
}

function isObject(value: Json | undefined): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

const isList = (value: Json): value is readonly Json[] => Array.isArray(value);

/** Longest timer in milliseconds: one hour, which exceeds the length of any run. */
const TIMER_MAX_MS = 3_600_000;

function parseTimerAction(name: string, after: Json): ProgramAction | string {
  if (after === null) return { do: 'timer', name, after };
  const [least, most] = isList(after) ? after : [after, after];
  if (typeof least !== 'number' || typeof most !== 'number' || !(least >= 0 && most >= least && most <= TIMER_MAX_MS)) {
    return `"after" must be null, a number of milliseconds up to ${TIMER_MAX_MS}, or a range [min, max]`;
  }
  return { do: 'timer', name, after: [least, most] };
}

function parseReplyAction(
  client: string,
  n: number,
  { value = null, try: other }: JsonObject,
  names: readonly string[],
): ProgramAction | string {
  if (other !== undefined) return { do: 'refuse', client, n, other: names.findIndex((each) => each === other) };
  return value === null || typeof value === 'string' ? { do: 'reply', client, n, value } : '"value" must be a string';
}

/** JSON text with sorted keys, because two servers may write the same object in different orders. */
export function canonicalJson(value: Json): string {
  return JSON.stringify(value, (_, each: unknown) =>
    typeof each === 'object' && each !== null && !Array.isArray(each)
      ? Object.fromEntries(Object.entries(each).sort(([a], [b]) => (a < b ? -1 : 1)))
      : each,
  );
}
