/** Requests and their results as a program's author knows them: by the methods of `Client`, and not by zkCli's commands. */

import { utf8OfBytes, type Bytes } from '../../base/bytes.ts';
import { truncateText } from '../../base/text.ts';
import { errorOf, type OperationResult } from '../../zookeeper/client/sequence.ts';
import type { Operation } from '../../zookeeper/server/protocol.ts';
import { describeResult, operationText } from './operations.ts';

const METHODS: Readonly<Record<string, string>> = {
  getData: 'get',
  getChildren: 'children',
  getChildren2: 'children',
  setData: 'set',
  create2: 'create',
  createContainer: 'create',
  createTTL: 'create',
};
const DATA_LENGTH_MAX = 48;

export function methodName(op: string): string {
  return METHODS[op] ?? op;
}

/**
 * Spells out a create's mode and a set's version even if they're the defaults, because leaving them out is a common
 * mistake.
 */
export function clientCallText(operation: Operation): string {
  if (operation.op === 'multi') return `multi [${operation.ops.map(clientCallText).join(', ')}]`;
  if (!('path' in operation)) return operationText(operation);

  const call = `${methodName(operation.op)} ${operation.path}`;
  if ('acl' in operation && 'mode' in operation) {
    const data = quoteData(operation.data);
    const mode = operation.mode.toLowerCase().replaceAll('_', ' ');
    return `${call}${data === '""' ? '' : ` ${data}`} as ${mode}`;
  }

  if ('watch' in operation) return operation.watch ? `${call} with a watch` : call;

  const version = 'version' in operation && operation.version !== -1 ? ` at version ${operation.version}` : '';
  if (operation.op === 'setData') return `${call} ${quoteData(operation.data)}${version || ' at any version'}`;
  return operation.op === 'delete' || operation.op === 'check' ? call + version : operationText(operation);
}

/** Children keep the order in which the program got them. */
export function clientResultText(operation: Operation, answer: OperationResult): string {
  const { error, result } = answer;
  if (operation.op === 'exists' && error === 'NONODE') return 'null';
  if (result === null || error !== 'OK') return describeResult(error, null);
  if ('children' in result) return `[${result.children.join(', ')}]`;

  if (operation.op !== 'multi' || result.op !== 'multi') {
    const isAsAsked = 'path' in result && 'path' in operation && result.path === operation.path;
    return isAsAsked ? 'ok' : describeResult(error, result);
  }

  const failed = operation.ops[result.results.findIndex((part) => part.error !== 'OK')];
  if (failed !== undefined) {
    return `${errorOf(answer)}${'path' in failed ? ` for ${failed.path}` : ''}, so nothing is applied`;
  }

  const asked = operation.ops.flatMap((part) => ('path' in part ? part.path : []));
  const numbered = result.results.flatMap(({ result: part }) =>
    part && 'path' in part && !asked.includes(part.path) ? part.path : [],
  );
  return numbered.length === 0 ? 'ok' : `created ${numbered.join(', ')}`;
}

function quoteData(data: Bytes | null): string {
  const text = data === null ? '' : truncateText(utf8OfBytes(data), DATA_LENGTH_MAX);
  return text.includes('"') ? `'${text}'` : `"${text}"`;
}
