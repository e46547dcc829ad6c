/** The `Client` of lab 4. It only lists calls, watches, and sleeps, and the host answers them one at a time. */
import { observeStats } from '../../../library/sandbox/guest/stat.ts';
import { addEntry, takeStack } from './journal.ts';

export type Answer = { readonly error: string } | { readonly value: unknown; readonly event?: string };

interface Call {
  readonly method: string;
  readonly args: readonly unknown[];
  readonly stack: string;
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: Error) => void;
}

interface Waiting {
  calls: Call[];
  watches: { readonly path: unknown; readonly watch: (event: object) => void; readonly call: Call }[];
  sleeps: { readonly ms: number; readonly resolve: () => void }[];
}

const SLEEP_MAX_MS = 1e7;

export const waiting: Waiting = { calls: [], watches: [], sleeps: [] };

const method =
  (name: string, watchAt = -1) =>
  (...args: unknown[]): Promise<unknown> =>
    new Promise((resolve, reject) => {
      const watch = args[watchAt];
      const call = {
        resolve,
        reject,
        stack: takeStack(),
        method: name,
        args: args.map((each) => (typeof each === 'function' ? true : each)),
      };
      if (typeof watch === 'function') waiting.watches.push({ path: args[0], watch: watch as (event: object) => void, call });
      waiting.calls.push(call);
      addEntry({ kind: 'request', method: name, args: call.args }, call.stack);
    });

export const client = {
  get: method('get', 1),
  exists: method('exists', 1),
  children: method('children', 1),
  create: method('create'),
  set: method('set'),
  delete: method('delete'),
  multi: method('multi'),
  sync: method('sync'),
  sleep: (asked: unknown): Promise<void> =>
    new Promise((resolve) => {
      const ms = Math.max(0, Math.min(Math.floor(Number(asked) || 0), SLEEP_MAX_MS));
      waiting.sleeps.push({ ms, resolve });
      addEntry({ kind: 'sleep', ms });
    }),
};

export interface UnknownStatRead {
  readonly field: string;
  readonly known: readonly string[];
  readonly stack: string;
}

export const unknownStatReads: UnknownStatRead[] = [];

const recordStatRead = (field: string, known: readonly string[], stack: string): void =>
  void unknownStatReads.push({ field, known, stack });

export const answerCall = (call: Call, answer: Answer): void => {
  if (!('error' in answer)) return call.resolve(call.method === 'children' ? answer.value : observeStats(answer.value, recordStatRead));
  // A failed call sets no watch.
  waiting.watches = waiting.watches.filter((each) => each.call !== call);
  call.reject(Object.assign(new Error(answer.error), { code: answer.error }));
};

/** An error ends the session. Otherwise the value is the path of a watch that fired, or '' if the shortest sleep is over. */
export const wake = (answer: Answer): void => {
  const isOver = 'error' in answer;
  const fired = waiting.watches.filter(({ path }) => isOver || path === answer.value);
  waiting.watches = waiting.watches.filter((each) => !fired.includes(each));
  for (const { path, watch, call } of fired) {
    const type = isOver ? 'Expired' : answer.event;
    addEntry({ kind: 'watch', path: String(path), event: String(type) }, call.stack);
    watch({ type, path });
  }
  if (!isOver && answer.value !== '') return;
  const { sleeps } = waiting;
  const least = isOver ? Infinity : Math.min(...sleeps.map(({ ms }) => ms));
  waiting.sleeps = sleeps.filter(({ ms }) => ms > least).map((each) => ({ ...each, ms: each.ms - least }));
  for (const { ms, resolve } of sleeps) if (ms <= least) resolve();
};
