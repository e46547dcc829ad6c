/**
 * The `Client` methods that ask ZooKeeper: which request each sends, and what it makes of the reply. The library, the
 * sandbox, and lab 4 share them.
 */

import { arrayOfBytes, noBytes, utf8OfBytes } from '../../base/bytes.ts';
import type { ZooKeeperReply } from '../../programs/program.ts';
import { describeCommandFault } from '../../text/command-faults.ts';
import { describeOutput } from '../../text/narration/operations.ts';
import { zkCliOutputLines } from '../../text/zkcli-output.ts';
import { CommandError } from '../../zookeeper/client/command-error.ts';
import type { ClientOperation, Submission } from '../../zookeeper/client/items.ts';
import { isSequence } from '../../zookeeper/client/sequence.ts';
import { formatResult } from '../../zookeeper/client/zkcli-result.ts';
import { parseCommand, type Command } from '../../zookeeper/client/zkcli.ts';
import {
  OPEN_ACL_UNSAFE,
  type CreateMode,
  type ErrorCode,
  type Operation,
  type Result,
} from '../../zookeeper/server/protocol.ts';
import type { CreateOptions, Data, MultiResult, MultiStep, Stat } from '../simulate-types.d.ts';
import { checkOptionKeys, checkPathArgument, encodeData } from './arguments.ts';

export class ZooKeeperError extends Error {
  override readonly name = 'ZooKeeperError';
  readonly code: ErrorCode;
  readonly path: string;

  constructor(code: ErrorCode, path: string) {
    super(path === '' ? code : `${code}: ${path}`);
    this.code = code;
    this.path = path;
  }
}

export interface ClientRequest<T> {
  readonly operation: Submission;
  /** Returns the method's result, or throws a ZooKeeperError. */
  readonly decode: (reply: ZooKeeperReply) => T;
  /** Says which of the caller's options had no effect. */
  readonly ignored?: string | undefined;
}

const CREATE_OPTIONS: Readonly<Record<keyof CreateOptions, true>> = {
  ephemeral: true,
  sequential: true,
  container: true,
  ttl: true,
};

/**
 * Each throws a TypeError for invalid arguments. Results are copies, because a reply shares its objects with the
 * servers and the invariants.
 */
export const REQUESTS = {
  create: (path: string, data: Data = '', options: CreateOptions = {}): ClientRequest<string> => {
    checkPathArgument('create', path);
    checkOptionKeys('create', options, CREATE_OPTIONS);
    const read = (result: Result | null): string =>
      result !== null && 'path' in result ? (result.path ?? path) : path;
    return { ...request(createOperation('create', path, data, options), read), ignored: findIgnoredOptions(options) };
  },
  get: (
    path: string,
    watch?: unknown,
  ): ClientRequest<{ readonly data: Uint8Array; readonly text: string; readonly stat: Stat }> => {
    checkPathArgument('get', path);
    return request({ op: 'getData', path, watch: watch !== undefined }, (result) => {
      if (result?.op !== 'getData') throw new TypeError('the reply to get has no data');
      return {
        data: arrayOfBytes(result.data ?? noBytes),
        text: utf8OfBytes(result.data ?? noBytes),
        stat: { ...result.stat },
      };
    });
  },
  exists: (path: string, watch?: unknown): ClientRequest<Stat | null> => {
    checkPathArgument('exists', path);
    const { operation, decode } = request({ op: 'exists', path, watch: watch !== undefined }, statIn);
    return { operation, decode: (reply) => (reply.error === 'NONODE' ? null : decode(reply)) };
  },
  children: (path: string, watch?: unknown): ClientRequest<readonly string[]> => {
    checkPathArgument('children', path);
    return request({ op: 'getChildren', path, watch: watch !== undefined }, (result) =>
      result !== null && 'children' in result ? [...result.children] : [],
    );
  },
  set: (path: string, data: Data, version = -1): ClientRequest<Stat> => {
    checkPathArgument('set', path);
    return request({ op: 'setData', path, data: encodeData('set', data), version }, (result) => {
      if (result?.op !== 'setData') throw new TypeError('the reply to set has no Stat');
      return { ...result.stat };
    });
  },
  delete: (path: string, version = -1): ClientRequest<void> => {
    checkPathArgument('delete', path);
    return request({ op: 'delete', path, version }, () => undefined);
  },
  sync: (path: string): ClientRequest<void> => {
    checkPathArgument('sync', path);
    return request({ op: 'sync', path }, () => undefined);
  },
  multi: (steps: readonly MultiStep[]): ClientRequest<readonly MultiResult[]> => {
    if (!Array.isArray(steps)) {
      throw new TypeError(`multi: expected an array of operations, but got ${JSON.stringify(steps)}`);
    }
    const built = request({ op: 'multi', ops: steps.map(stepOperation) }, (result) => {
      if (result?.op !== 'multi') throw new TypeError('the reply to multi has no results');
      return result.results.map(({ result: each }) => (each !== null && 'path' in each ? each.path : statIn(each)));
    });
    return { ...built, ignored: steps.map(findIgnoredOptions).find((each) => each !== undefined) };
  },
  command: (line: string): ClientRequest<string> => {
    const { operation, showsStat } = readCommand(line);
    return request(operation, (result, { error, output }) =>
      isSequence(operation)
        ? describeOutput(error, output)
        : zkCliOutputLines(formatResult({ operation, showsStat }, error, result)).join('\n'),
    );
  },
  /** As in Java, it succeeds even if the session is over or the servers are out of reach. */
  close: (): ClientRequest<void> => ({ operation: { op: 'closeSession' }, decode: () => undefined }),
} as const;

/** Throws a CommandError whose message is for the program's author. */
function readCommand(line: string): Command {
  try {
    return parseCommand(line);
  } catch (error) {
    throw error instanceof CommandError ? new CommandError(error.fault, describeCommandFault(error.fault)) : error;
  }
}

function request<T>(
  operation: Submission,
  read: (result: Result | null, reply: ZooKeeperReply) => T,
): ClientRequest<T> {
  const decode = (reply: ZooKeeperReply): T => {
    if (reply.error !== 'OK') throw new ZooKeeperError(reply.error, pathOf(operation));
    throwFailedStep(operation, reply.result);
    return read(reply.result, reply);
  };
  return { operation, decode };
}

function pathOf(operation: Submission | Operation): string {
  return 'path' in operation ? (operation.path ?? '') : '';
}

function statIn(result: Result | null): Stat | null {
  return result !== null && 'stat' in result && result.stat !== null ? { ...result.stat } : null;
}

/**
 * Throws the error of the failed step, if any. ZooKeeper answers a failed `multi` with OK and puts the errors into the
 * results of its steps.
 */
function throwFailedStep(operation: Submission, result: Result | null): void {
  if (operation.op !== 'multi' || result?.op !== 'multi') return;
  const at = result.results.findIndex(({ error }) => error !== 'OK' && error !== 'RUNTIMEINCONSISTENCY');
  const step = operation.ops[at];
  if (step !== undefined) throw new ZooKeeperError(result.results[at]?.error ?? 'SYSTEMERROR', pathOf(step));
}

const STEP_OPTIONS = {
  create: { ...CREATE_OPTIONS, data: true },
  set: { data: true, version: true },
  delete: { version: true },
  check: { version: true },
} as const;

function stepOperation(step: MultiStep): Operation {
  const verb = (['create', 'set', 'delete', 'check'] as const).find((each) => each in Object(step));
  if (verb === undefined) {
    throw new TypeError(
      `multi: each operation must be { create: path }, { set: path, data }, { delete: path }, or { check: path, version }, but got ${JSON.stringify(step)}`,
    );
  }

  checkOptionKeys(`${verb} in multi`, step, { [verb]: true, ...STEP_OPTIONS[verb] });
  checkPathArgument(`${verb} in multi`, Reflect.get(step, verb));
  if ('create' in step) return createOperation('create in multi', step.create, step.data ?? '', step);

  if ('set' in step) {
    return { op: 'setData', path: step.set, data: encodeData('set in multi', step.data), version: step.version ?? -1 };
  }

  if ('delete' in step) return { op: 'delete', path: step.delete, version: step.version ?? -1 };
  return { op: 'check', path: step.check, version: step.version ?? -1 };
}

function createOperation(what: string, path: string, data: Data, options: CreateOptions): Operation & ClientOperation {
  const { ttl, container = false } = options;
  const made = { path, data: encodeData(what, data), acl: OPEN_ACL_UNSAFE, mode: modeOf(options) };
  if (ttl !== undefined) return { op: 'createTTL', ...made, ttlMs: ttl };
  return container ? { op: 'createContainer', ...made, mode: 'CONTAINER' } : { op: 'create', ...made };
}

function modeOf({ ephemeral = false, sequential = false, ttl }: CreateOptions): CreateMode {
  const suffix = sequential ? '_SEQUENTIAL' : '';
  return ephemeral ? `EPHEMERAL${suffix}` : `PERSISTENT${suffix}${ttl === undefined ? '' : '_WITH_TTL'}`;
}

function findIgnoredOptions(options: CreateOptions): string | undefined {
  if (!options.container) return undefined;
  if (options.ttl !== undefined) return 'ZooKeeper has no container with a TTL, so "container" was ignored';
  const others = (['ephemeral', 'sequential'] as const).filter((name) => options[name]);
  return others.length === 0
    ? undefined
    : `ZooKeeper has no ${others.join(' or ')} container, so this asks for a plain one`;
}
