/** Finds requests that can be sent, but that Java's client wouldn't accept. */

import type { Submission } from '../../zookeeper/client/items.ts';
import type { Operation } from '../../zookeeper/server/protocol.ts';
import { isValidPath } from '../../zookeeper/server/tree/path.ts';
import type { ClientRequest } from './requests.ts';

export function findWrongNumber(operation: Submission): string | undefined {
  for (const step of stepsOf(operation)) {
    if ('version' in step && !Number.isSafeInteger(step.version)) {
      return `the version must be a whole number, such as stat.version, but got ${show(step.version)}`;
    }
    if ('ttlMs' in step && !Number.isSafeInteger(step.ttlMs)) {
      return `the ttl must be a whole number of milliseconds, but got ${show(step.ttlMs)}`;
    }
  }
  return undefined;
}

/** Released programs rely on the results of these requests, so they only get a warning. */
export function findRequestWarning({ operation, ignored }: ClientRequest<unknown>): string | undefined {
  for (const step of stepsOf(operation)) {
    if (!('path' in step) || typeof step.path !== 'string') continue;
    // As in PathUtils.validatePath, a sequential znode's path is checked with its number.
    const path = 'mode' in step && String(step.mode).includes('SEQUENTIAL') ? `${step.path}1` : step.path;
    if (!isValidPath(path)) {
      return `Java's client would reject the path ${show(step.path)}, because it ${describeInvalidPath(path)}`;
    }
  }
  return ignored;
}

function describeInvalidPath(path: string): string {
  if (path === '') return 'is empty';
  if (!path.startsWith('/')) return "doesn't start with a slash";
  if (path.endsWith('/')) return 'ends with a slash';
  if (path.includes('//')) return 'has two slashes in a row';
  return /\/\.\.?(?:\/|$)/.test(path) ? 'is relative' : "has a character that isn't allowed";
}

const stepsOf = (operation: Submission): readonly (Submission | Operation)[] =>
  operation.op === 'multi' ? operation.ops : [operation];
const show = (value: unknown): string => (typeof value === 'bigint' ? `${value}n` : JSON.stringify(value));
