/** The page's connection to its worker. It matches replies to requests by number, and reports when the worker dies. */
import type { FromWorker, WorkerReply, WorkerRequest } from '../protocol/protocol.ts';
import { WORKER_FAILURES } from '../text/jobs.ts';
import { watchSilence } from '../worker/silence.ts';

/**
 * Seconds without a message after which a worker with open requests counts as dead. It sends a heartbeat while it
 * simulates, but not while it loads code, which can take long on a slow computer.
 */
const SILENCE_SECONDS = 120;

export interface WorkerClient {
  readonly request: (request: WorkerRequest) => Promise<WorkerReply>;
  /** Sends a request without waiting for a reply. */
  readonly send: (request: WorkerRequest) => void;
  /** Terminates the worker. Open requests are never answered. */
  readonly end: () => void;
}

export interface WorkerClientEvents {
  readonly onProgress: (events: number, goal: number) => void;
  /**
   * Called once when the worker dies, before all open requests are answered with `failed`. `hasReplied` is false for a
   * worker that never replied: starting it again would not help.
   */
  readonly onDeath: (why: string, hasReplied: boolean) => void;
}

export function startWorkerClient({ onProgress, onDeath }: WorkerClientEvents): WorkerClient {
  const worker = new Worker(new URL('../worker.ts', import.meta.url), { type: 'module', name: 'zablab' });
  const waiting = new Map<number, (reply: WorkerReply) => void>();
  let nextId = 1;
  let stopWatching: (() => void) | undefined;
  let isOver = false;
  let hasReplied = false;

  const die = (why: string): void => {
    if (isOver) return;
    isOver = true;
    stopWatching?.();
    worker.terminate();
    onDeath(why, hasReplied);
    for (const resolve of waiting.values()) resolve({ type: 'failed', message: why });
    waiting.clear();
  };

  const watch = (): void => {
    stopWatching?.();
    if (waiting.size > 0) stopWatching = watchSilence(SILENCE_SECONDS, () => die(WORKER_FAILURES.silent));
  };

  worker.addEventListener('error', ({ message }) => {
    // The browser would log an uncaught error from the worker's thread, which ends before that.
    if (message) console.error(message);
    die(message || WORKER_FAILURES.notLoaded);
  });

  worker.addEventListener('messageerror', () => die(WORKER_FAILURES.unreadable));
  worker.addEventListener('message', ({ data }: MessageEvent<FromWorker>) => {
    hasReplied = true;
    if (data.type === 'progress') {
      onProgress(data.events, data.goal);
    } else if (data.type !== 'busy') {
      const resolve = waiting.get(data.id);
      waiting.delete(data.id);
      resolve?.(data);
    }
    watch();
  });

  return {
    end: () => {
      isOver = true;
      stopWatching?.();
      worker.terminate();
    },
    send: (request) => {
      if (!isOver) worker.postMessage({ ...request, id: 0 }, []);
    },
    request: (request) =>
      new Promise((resolve) => {
        const id = nextId++;
        waiting.set(id, resolve);
        worker.postMessage({ ...request, id }, []);
        watch();
      }),
  };
}
