/**
 * Resets a served ensemble between tests by starting a new one. Nothing carries over: no data, sessions, faults, or
 * names. Ports that the system chose are chosen again, so a client that a test left running can't disturb the next
 * test.
 */

import { statSync } from 'node:fs';
import { format, parse, resolve } from 'node:path';
import { connectStringsByApp } from './app-ports.ts';
import type { EnsembleStatus } from './library-types.d.ts';
import { startServing, type ServedEnsemble, type ServingOptions } from './start-serving.ts';
import { buildEnsembleStatus } from './status.ts';

interface ResetResult {
  /** The finished recording of the previous ensemble; null without `--record`. */
  readonly recording: string | null;
  readonly connectString: string;
  readonly apps: Readonly<Record<string, string>>;
  readonly status: EnsembleStatus;
}

export interface ResettableEnsemble {
  /** Returns the ensemble, after any reset that's under way. */
  readonly current: () => Promise<ServedEnsemble>;
  /** Why this ensemble can't be reset; null if it can. */
  readonly refusal: string | null;
  readonly reset: () => Promise<ResetResult>;
  /** The file that's being recorded to. */
  readonly recording: () => string | null;
  readonly close: () => Promise<void>;
}

interface ResetHooks {
  readonly refusal: string | null;
  /** A reset waits for this before it answers. */
  readonly onStarted: (serving: ServedEnsemble) => Promise<void>;
}

/** `options` started `first`. If a later start fails, their `onBroken` is called. */
export function makeResettable(
  first: ServedEnsemble,
  options: ServingOptions,
  { refusal, onStarted }: ResetHooks,
): ResettableEnsemble {
  const startedMs = Date.now();
  let current = Promise.resolve(first);
  let { recordTo } = options;
  let count = 1;
  const restart = async (previous: ServedEnsemble): Promise<{ serving: ServedEnsemble; recording: string | null }> => {
    previous.close();
    const recording = recordTo === null ? null : resolve(recordTo);
    count += 1;
    recordTo = options.recordTo === null ? null : numberedFile(options.recordTo, count);

    // Session IDs come from the clock, and an old client must not find its ID in use again.
    const head = { ...options.head, startUs: options.head.startUs + (Date.now() - startedMs) * 1000 };
    const serving = await startServing({ ...options, head, recordTo });
    await onStarted(serving);
    return { serving, recording };
  };

  return {
    current: () => current,
    refusal,
    recording: () => recordTo,
    reset: async () => {
      const restarted = current.then(restart);
      current = restarted.then(({ serving }) => serving);
      current.catch(options.onBroken);
      const { serving, recording } = await restarted;
      const status = buildEnsembleStatus(serving.gateway);
      const connectString = status.servers.map(({ host, port }) => `${host}:${port}`).join(',');
      return { recording, connectString, apps: connectStringsByApp(serving.gateway.appPorts), status };
    },
    close: () =>
      current.then(
        (serving) => serving.close(),
        () => undefined, // the previous ensemble is closed, and the next one never started
      ),
  };
}

/** Returns `run.2.ndjson` for `run.ndjson`. A device or a pipe keeps its name. */
function numberedFile(file: string, count: number): string {
  if (statSync(file, { throwIfNoEntry: false })?.isFile() === false) return file;
  const { dir, name, ext } = parse(file);
  return format({ dir, name: `${name}.${count}`, ext });
}
