/**
 * Tells a test where a ZooKeeper error that it didn't catch came from. Tests compare an error's class, `code`, and `message`, so the
 * context becomes its `cause`, which Node and the test runners all print.
 */
import { operationText } from '../text/narration/operations.ts';
import { truncateText } from '../base/text.ts';
import type { Submission } from '../zookeeper/client/items.ts';
import type { ZooKeeperError } from './client/requests.ts';
import { describeLink, describeMoment } from './errors.ts';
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

/** The run as it was when the error escaped. */
export interface FailedRun {
  readonly link: Promise<string>;
  /** Returns null if the run is beyond a scenario's limits. */
  readonly open: () => ReplayInput | null;
}

const failedCalls = new WeakMap<Error, FailedCall & { readonly error: ZooKeeperError }>();

export function rememberFailedCall(error: ZooKeeperError, call: FailedCall): void {
  failedCalls.set(error, { ...call, error });
}

/** Does nothing unless a call in this run failed with the error. */
export async function addCallContext(thrown: unknown, runtime: ProgramRuntime, exportRun: () => FailedRun): Promise<void> {
  const call = thrown instanceof Error ? failedCalls.get(thrown) : undefined;
  if (call?.runtime !== runtime || 'cause' in call.error || !Object.isExtensible(call.error)) return;
  const { error, client, operation, event, at } = call;
  const run = exportRun();
  // Loaded on demand, because most runs have no failure.
  const [{ explainDisconnect }, link] = await runtime.holdTime(Promise.all([import('./violation-evidence.ts'), run.link]));
  const describe = (): string => {
    const input = run.open();
    const isLost = error.code === 'CONNECTIONLOSS' || error.code === 'SESSIONEXPIRED';
    return [
      `${client}: ${truncateText(operationText(operation), 160)} → ${error.code}`,
      describeMoment({ at, event }, runtime.run.seed),
      ...(isLost && input !== null ? explainDisconnect(input, call).map((line) => `  ${line}`) : []),
      ...(input === null ? [] : [describeLink(link)]),
    ].join('\n');
  };
  Object.defineProperty(error, 'cause', { value: makeLazyError(describe), writable: true, configurable: true });
}

/** The text takes a replay, which a test that expects the error shouldn't pay for. */
function makeLazyError(describe: () => string): Error {
  const error = new Error();
  let text: string | undefined;
  const read = (): string => (text ??= describe());
  const define = (key: string, get: () => string): void => {
    const set = (value: unknown): unknown => Object.defineProperty(error, key, { value, writable: true, configurable: true });
    Object.defineProperty(error, key, { get, set, configurable: true });
  };
  define('name', () => 'FailedCall');
  define('message', read);
  define('stack', () => `FailedCall: ${read()}`);
  return error;
}
