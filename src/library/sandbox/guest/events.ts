/** Handles the events that host.ts sends. */
import { NO_SESSION } from '../../../zookeeper/server/protocol.ts';
import { ask, attempt, background, codeOf, crash, fieldOf, isBug, parse, show, stringify, toBytes } from './bridge.ts';
import { client, endSession, isOver, zk } from './client.ts';
import { waits, ZooKeeperError } from './markers.ts';
import { observeStats, type UnknownReadListener } from './stat.ts';
import { guest, listeners, pending, watchers, type Callback, type Wait } from './state.ts';

interface StartEvent {
  readonly name: string;
  readonly main: string;
  readonly entry: string;
  readonly options: unknown;
}

interface SettleEvent {
  readonly id: number;
  readonly json?: string;
  readonly bytes?: string;
  readonly error?: object;
  readonly isWatching?: boolean;
  readonly hasStats?: boolean;
}

/** The `await` that follows a read probably waits for its watch. It's stranded if the session ends, until it settles or a new watch is set. */
export const stranded = new Map<Wait, { readonly path: unknown; warning?: unknown }>();

const fromJson = (json: string): unknown => (json === '' ? undefined : parse(json));

const warnOfStatField: UnknownReadListener = (field, known, stack) => void ask('unknownStatField', [field, known], stack);

const settle = ({ id, json = '', bytes, error, isWatching, hasStats }: SettleEvent): void => {
  const call = pending.get(id);
  if (call === undefined) throw new Error('the host settled an unknown call');
  const { resolve, reject, stack, watcher, path, askedIn } = call;
  pending.delete(id);
  if (isWatching) watchers.set(id, { watcher, path, askedIn, answeredIn: guest.turn });
  if (error !== undefined) return reject?.(Object.assign(new ('path' in error ? ZooKeeperError : Error)(), error, { stack }));

  const result = hasStats ? observeStats(fromJson(json), warnOfStatField) : fromJson(json);
  if (bytes === undefined) return resolve(result);

  let data: Uint8Array | undefined;
  resolve({
    get data() {
      return (data ??= toBytes(bytes));
    },
    ...(result as object),
  });
};

const endWatch = (id: number): void => {
  const { path, askedIn, answeredIn } = watchers.get(id) ?? {};
  const wait = answeredIn?.lastWait ?? askedIn?.lastWait;
  if (wait !== undefined && waits.has(wait) && !wait.isForClient && !guest.isClosing) stranded.set(wait, { path });
  watchers.delete(id);
};

export const events = {
  load: ({ main }: { main: string }) =>
    background(async () => {
      const module = (await import(main)) as Record<string, unknown>;
      ask('exports', [Object.keys(module).filter((name) => typeof module[name] === 'function')]);
    }),
  start: ({ name, main, entry, options }: StartEvent): void => {
    client.name = name;
    background(async () => {
      const module = (await import(main)) as Record<string, Callback>;
      return Reflect.apply(module[entry] as Callback, module, [zk, options]);
    });
  },
  settle,
  watch: ({ ids, event }: { ids: readonly number[]; event: object }): void => {
    const due = ids.flatMap((id) => watchers.get(id)?.watcher ?? []);
    for (const id of ids) watchers.delete(id);
    for (const watcher of new Set(due)) background(watcher, { ...event });
  },
  connection: ({ state, endedWatches }: { state: string; endedWatches: readonly number[] }): void => {
    const { ending, view } = guest;
    for (const id of endedWatches) endWatch(id);
    if (state === 'connected' && ending?.session === NO_SESSION) ending.session = view.session;
    // The news may be about a session that the program has already replaced.
    if (state === 'lost' && (isOver() || ![view.session, NO_SESSION].includes(ending?.session))) endSession();
    for (const listener of listeners.slice()) background(listener, state);
  },
  call: ({ id, from, message }: { id: number; from: string; message: string }): void => {
    if (guest.handler === null) return void ask('refuse', [id], '');
    attempt(guest.handler, fromJson(message), from)
      .then((reply) => ask('answer', [id, stringify(reply) ?? ''], ''))
      .catch((error: unknown) => {
        if (isBug(error)) crash(error);
        ask('reject', [id, codeOf(error), error instanceof Error ? String(error.message) : show(error)], String(fieldOf(error, 'stack')));
      });
  },
};
