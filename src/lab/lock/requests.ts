/**
 * Turns lab 4's calls into the requests of `Client`. The lab is more lenient: an argument of the wrong type counts as
 * left out.
 */

import { assert } from '../../base/assert.ts';
import { REQUESTS, ZooKeeperError, type ClientRequest } from '../../library/client/requests.ts';
import { InputError } from '../../scenario/input-error.ts';
import { valueAt } from '../../scenario/yaml-text.ts';
import { isSequence, type OperationResult, type ProgramRequest } from '../../zookeeper/client/sequence.ts';
import type { AsyncCallState, ClientAnswer } from '../sandboxed-code.ts';

interface LockRequest {
  readonly operation: ProgramRequest;
  readonly read: (answer: OperationResult) => ClientAnswer;
}

/**
 * Waits for watches on the paths. The narration mentions only the latest, because `exists` leaves a watch on a znode
 * that's gone.
 */
export function toWait({ paths, ms }: Extract<AsyncCallState, { readonly is: 'waiting' }>): LockRequest {
  const [path = '', ...others] = paths.toReversed();
  const more = { ...(others.length === 0 ? {} : { others }), ...(ms === null ? {} : { forUs: ms * 1000 }) };
  return {
    operation: { op: 'await', path, before: path, ...more },
    read: (answer) =>
      answer.error === 'OK' ? { value: answer.path ?? path, event: answer.event } : { error: answer.error },
  };
}

export function toLockRequest(file: string, method: string, args: readonly unknown[]): LockRequest {
  const { operation, decode } = buildRequest(file, method, args);
  assert(!isSequence(operation), 'the lab has no zkCli commands');
  const read = (answer: OperationResult): ClientAnswer => {
    try {
      const value = decode({ ...answer, output: [] }) ?? null;
      // Answers cross into the sandbox as JSON, which has no bytes.
      return { value: method === 'get' ? { ...value, data: undefined } : value };
    } catch (error) {
      if (error instanceof ZooKeeperError) return { error: error.code };
      throw error;
    }
  };
  return { operation, read };
}

function buildRequest(file: string, method: string, [path, second, third]: readonly unknown[]): ClientRequest<unknown> {
  if (method === 'multi' && Array.isArray(path)) {
    return REQUESTS.multi(path.map((each: unknown) => parseStep(file, each)));
  }

  if (typeof path !== 'string') throw refusal(file, `the path for \`${method}\` must be a string`, path);
  if (method === 'get' || method === 'exists' || method === 'children') {
    return REQUESTS[method](path, second === true ? true : undefined);
  }

  if (method === 'create') return REQUESTS.create(path, textOf(second), modeOf(third));
  if (method === 'set') return REQUESTS.set(path, textOf(second), versionOf(third));
  return method === 'delete' ? REQUESTS.delete(path, versionOf(second)) : REQUESTS.sync(path);
}

/** Takes `{ check: path }`, and also `{ op: 'check', path }`. */
function parseStep(file: string, step: unknown): Parameters<typeof REQUESTS.multi>[0][number] {
  const field = (key: string): unknown => valueAt(step, [key]);
  const verb =
    field('op') === undefined
      ? ['check', 'set', 'delete', 'create'].find((each) => field(each) !== undefined)
      : undefined;

  const [op, path] = [verb ?? field('op'), field(verb ?? 'path')];
  const [data, version] = [textOf(field('data')), versionOf(field('version'))];
  if (typeof path === 'string') {
    if (op === 'check') return { check: path, version };
    if (op === 'delete') return { delete: path, version };
    if (op === 'set' || op === 'setData') return { set: path, data, version };
    if (verb === 'create') return { create: path, data, ...modeOf(step) };
  }

  throw refusal(
    file,
    'each operation in `multi` must be { check: path }, { set: path, data }, { delete: path }, or { create: path }',
    step,
  );
}

const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');
const versionOf = (value: unknown): number => (typeof value === 'number' && Number.isInteger(value) ? value : -1);
const modeOf = (options: unknown) => ({
  ephemeral: valueAt(options, ['ephemeral']) === true,
  sequential: valueAt(options, ['sequential']) === true,
});

function refusal(file: string, rule: string, found: unknown): InputError {
  return new InputError({ file, line: 0, column: 0 }, `${rule}, but got ${JSON.stringify(found)}.`);
}
