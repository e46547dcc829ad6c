/**
 * The page's handle on a job worker. A worker that dies is replaced and its job restarted; jobs are deterministic, so
 * the result is the same.
 */
import type { FromJobWorker, JobKind, Jobs } from './jobs.ts';
import { JOB_FAILURES } from '../../text/jobs.ts';
import { watchSilence } from '../silence.ts';

/** Handle on one job worker. It runs one job at a time. */
export interface JobClient {
  /** Runs a job. Rejects with an Error if the job fails. */
  readonly run: <K extends JobKind>(
    kind: K,
    requested: Jobs[K]['requested'],
    onProgress?: (sign: Jobs[K]['sign']) => void,
  ) => Promise<Jobs[K]['result']>;
  /** Ends the current job early, with the result so far. */
  readonly finishEarly: () => void;
  /** Terminates the worker immediately. The current job's promise never settles. */
  readonly end: () => void;
}

interface RunningJob {
  readonly message: { readonly kind: JobKind; readonly requested: unknown };
  /** Remaining attempts, counting the current one. */
  left: number;
  readonly onProgress: (sign: unknown) => void;
  readonly onDone: (result: unknown) => void;
  readonly onFailed: (error: Error) => void;
}

/** Seconds without a message after which the worker of a job counts as dead. */
const SILENCE_SECONDS = 60;
/**
 * The same once a hunt's chunk has started, which does nothing but simulate. It doubles with each attempt, in case the
 * computer is only slow.
 */
const CHUNK_SILENCE_SECONDS = 4;
const ATTEMPTS = 3;

export function startJobClient(): JobClient {
  let worker: Worker | null = null;
  let job: RunningJob | null = null;
  let stopWatching: (() => void) | undefined;

  const discard = (): void => {
    stopWatching?.();
    worker?.terminate();
    worker = null;
  };

  const die = (why: string): void => {
    discard();
    if (job === null) return;
    job.left -= 1;
    if (job.left > 0) begin(job);
    else job.onFailed(new Error(why));
  };

  const watch = (seconds = SILENCE_SECONDS): void => {
    stopWatching?.();
    stopWatching = watchSilence(seconds, () => die(JOB_FAILURES.silent));
  };

  const onMessage = (data: FromJobWorker): void => {
    watch(job?.message.kind === 'chunk' ? CHUNK_SILENCE_SECONDS * 2 ** (ATTEMPTS - job.left) : SILENCE_SECONDS);
    if (data.type === 'busy') return;
    if (data.type === 'sign') return job?.onProgress(data.sign);

    stopWatching?.();
    const done = job;
    job = null;
    if (data.type === 'done') done?.onDone(data.result);
    else done?.onFailed(new Error(data.message));
  };

  const startWorker = (): Worker => {
    const made = new Worker(new URL('job-worker.ts', import.meta.url), { type: 'module', name: 'zablab-job' });
    made.addEventListener('error', ({ message }) => {
      // The browser would log an uncaught error from the worker's thread, which ends before that.
      if (message) console.error(message);
      die(message || JOB_FAILURES.notLoaded);
    });
    made.addEventListener('message', ({ data }: MessageEvent<FromJobWorker>) => onMessage(data));
    return made;
  };

  const begin = ({ message }: RunningJob): void => {
    worker ??= startWorker();
    worker.postMessage(message, []);
    watch();
  };

  return {
    run: (kind, requested, onProgress) =>
      new Promise((resolve, reject) => {
        job = {
          message: { kind, requested },
          left: ATTEMPTS,
          onProgress: (sign) => onProgress?.(sign as Jobs[typeof kind]['sign']),
          onDone: (result) => resolve(result as Jobs[typeof kind]['result']),
          onFailed: reject,
        };
        begin(job);
      }),
    finishEarly: () => worker?.postMessage({ kind: 'finishEarly' }, []),
    end: () => {
      job = null;
      discard();
    },
  };
}

/** Reason why a job failed, without the exception's name. */
export function jobFailureMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Number of workers for a search or an experiment. One core remains for the page. */
export function searchWorkerCount(): number {
  return Math.max(1, navigator.hardwareConcurrency - 1);
}
