/**
 * Tells a test where a ZooKeeper error that it didn't catch came from. Tests compare an error's class, `code`, and
 * `message`, so the context becomes its `cause`, which Node and the test runners all print.
 */

import { truncateText } from '../base/text.ts';
import { operationText } from '../text/narration/operations.ts';
import type { Submission } from '../zookeeper/client/items.ts';
import type { ZooKeeperError } from './client/requests.ts';
import { addLazyCause, describeLink, describeMoment } from './errors.ts';
import type { ProgramRuntime } from './runtime.ts';
import type { ReplayInput } from './violation-evidence.ts';

export interface FailedCall {
  readonly runtime: ProgramRuntime;
  readonly client: string;
  readonly operation: Submission;
  /** The latest event when the call failed. */
  readonly event: number;
  /** Virtual milliseconds. */
  readonly at: number;
}

/** Exports the run, which may have gone on since the error escaped. */
export interface FailedRun {
  readonly link: () => string;
  /** Returns null if the run is beyond a scenario's limits. */
  readonly open: () => ReplayInput | null;
}

const failedCalls = new WeakMap<Error, FailedCall & { readonly error: ZooKeeperError }>();

export function rememberFailedCall(error: ZooKeeperError, call: FailedCall): void {
  failedCalls.set(error, { ...call, error });
}

/** Does nothing unless a call in this run failed with the error. */
export async function addCallContext(thrown: unknown, runtime: ProgramRuntime, run: FailedRun): Promise<void> {
  const call = thrown instanceof Error ? failedCalls.get(thrown) : undefined;
  if (call?.runtime !== runtime || 'cause' in call.error || !Object.isExtensible(call.error)) return;

  const { error, client, operation, event, at } = call;
  const isLost = error.code === 'CONNECTIONLOSS' || error.code === 'SESSIONEXPIRED';

  // Loaded on demand, because most runs lose no connection. If a test runner can't load it, that mustn't replace the
  // error.
  const evidence = isLost ? await runtime.holdTime(import('./violation-evidence.ts').catch(() => null)) : null;
  const describe = (): string => {
    const input = run.open();
    const reasons = input === null || evidence === null ? [] : evidence.explainDisconnect(input, call);
    return [
      `${client}: ${truncateText(operationText(operation), 160)} → ${error.code}`,
      describeMoment({ at, event }, runtime.run.seed),
      ...reasons.map((line) => `  ${line}`),
      ...(input === null ? [] : [describeLink(run.link())]),
    ].join('\n');
  };

  addLazyCause(error, 'FailedCall', describe);
}
