/**
 * The workbench's worker, and the requests that only read from it. Those need no turn, because the worker answers in
 * order.
 */
import { update } from '../store/store.ts';
import type { QueryArgs, QueryName, QueryResult } from '../worker/queries.ts';
import { subscribeToFrames } from './playback/frame-queries.ts';
import { runSignal, type Turn } from './queue.ts';
import { startWorkerClient, type WorkerClient } from './worker-client.ts';

type OnDeath = (why: string, hasReplied: boolean) => void;

let workerClient: WorkerClient | null = null;
let onDeath: OnDeath = () => undefined;

/** Starts the worker while the page renders. If it dies, the next request starts a new one. */
export function startWorker(handler: OnDeath): void {
  onDeath = handler;
  getWorkerClient();
}

export function getWorkerClient(): WorkerClient {
  workerClient ??= startWorkerClient({
    onProgress: (events, goal) => update((draft) => void (draft.progress = { events, goal })),
    onDeath: (why, hasReplied) => {
      workerClient = null;
      onDeath(why, hasReplied);
    },
  });
  return workerClient;
}

/** Resolves to undefined if the query fails, or if another run has opened in the meantime. */
export async function sendQuery<Name extends QueryName>(
  name: Name,
  args: QueryArgs<Name>,
): Promise<QueryResult<Name> | undefined> {
  const signal = runSignal();
  const reply = await getWorkerClient().request({ type: 'query', name, args });
  return !signal.aborted && reply.type === 'result' ? (reply.result as QueryResult<Name>) : undefined;
}

/** Sends a query as part of an operation, which ends here if it has been aborted. */
export async function ask<Name extends QueryName>(
  turn: Turn,
  name: Name,
  args: QueryArgs<Name>,
): Promise<QueryResult<Name> | undefined> {
  const result = await sendQuery(name, args);
  turn.signal.throwIfAborted();
  return result;
}

/** Runs a query with every frame of playback, until the returned function is called. */
export function subscribeQuery<Name extends QueryName>(
  latest: () => { readonly name: Name; readonly args: QueryArgs<Name> },
  onResult: (result: QueryResult<Name>) => void,
): () => void {
  return subscribeToFrames({
    query: () => ({ name: latest().name, args: latest().args }),
    onResult: (result) => result !== undefined && onResult(result as QueryResult<Name>),
  });
}

/** Resolves to the trace's hashes at these events, or to none if the worker fails. */
export async function fetchHashes(events: readonly number[]): Promise<readonly string[]> {
  const reply = await getWorkerClient().request({ type: 'hashes', events });
  return reply.type === 'hashes' ? reply.hashes : [];
}
