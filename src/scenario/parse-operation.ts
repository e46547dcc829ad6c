/** Parses a client's line: its zkCli command, with the names of earlier paths, and what `size` and `as` add to it. */

import { listUsedPathNames, placeholderFor, replacePathNames } from '../actions/named-paths.ts';
import type { OperationLine } from '../actions/operation.ts';
import { bytesLength } from '../base/bytes.ts';
import { CommandError } from '../zookeeper/client/command-error.ts';
import type { Submission } from '../zookeeper/client/items.ts';
import { withPaddedData } from '../zookeeper/client/workload.ts';
import { parseConnect } from '../zookeeper/client/zkcli-connect.ts';
import { parseCommand } from '../zookeeper/client/zkcli.ts';
import type { Operation } from '../zookeeper/server/protocol.ts';
import { inputErrorAt } from './error-with-fix.ts';
import { OPERATION_EXAMPLES } from './examples.ts';
import { BUILT_IN_VARIABLES } from './experiment-keys.ts';
import { describeFoundValue } from './input-error.ts';
import { operationError } from './operation-error.ts';
import { siblingPath, valueAt, type ParsedYaml, type YamlPath } from './yaml-text.ts';

interface OperationModifiers {
  readonly size?: number | undefined;
  readonly as?: string | undefined;
}

/** `known` has the names that earlier lines have given to paths. */
export function parseOperation(
  yaml: ParsedYaml,
  path: YamlPath,
  { size, as }: OperationModifiers,
  known: readonly string[],
): Omit<OperationLine, 'verb' | 'client'> {
  const text = valueAt(yaml.plain, path);
  if (typeof text !== 'string') {
    throw inputErrorAt(yaml, path, `a client's line must be a zkCli command, but got ${describeFoundValue(text)}`, {
      value: OPERATION_EXAMPLES[0],
    });
  }

  const refuse = (key: string, message: string): Error =>
    inputErrorAt(yaml, siblingPath(path, key), message, { skipsDefault: true });

  // With a size, `set` needs no data.
  const whole = size !== undefined && /^set(?: -v \S+| -s)* [/$]\S*$/.test(text.trim()) ? `${text} ''` : text;
  const command = parseText(yaml, path, whole, known);
  const { operation } = command;
  if (as !== undefined && !('acl' in operation && 'mode' in operation)) {
    throw refuse(
      'as',
      `"as" names the path that a create returns, but "${text}" isn't a create. To test a result, use "expect"`,
    );
  }

  if (as !== undefined && BUILT_IN_VARIABLES.includes(as)) {
    throw refuse('as', `$${as} is built in, so "as" needs another name`);
  }

  const lengths = listDataLengths(operation);
  if (size !== undefined && lengths.length === 0) {
    throw refuse('size', `"size" pads an operation's data, but "${text}" writes none`);
  }

  if (size !== undefined && Math.max(...lengths) > size) {
    throw refuse('size', `the data in "${text}" is already longer than its "size"`);
  }

  // The names' paths aren't known until the line runs, so its data is padded then.
  const pathNames = listUsedPathNames(text, known);
  if (pathNames.length > 0) return { ...command, pathNames };

  return { ...command, operation: size === undefined ? operation : withPaddedData(operation, size) };
}

function parseText(
  yaml: ParsedYaml,
  path: YamlPath,
  text: string,
  known: readonly string[],
): Omit<OperationLine, 'verb' | 'client'> {
  try {
    const connectsTo = parseConnect(text);
    if (connectsTo !== null) return { operation: { op: 'closeSession' }, showsStat: false, connectsTo };

    return parseCommand(replacePathNames(text, known, placeholderFor), ['connect']);
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    throw operationError(yaml, path, text, error, known);
  }
}

function listDataLengths(operation: Submission | Operation): number[] {
  if (operation.op === 'multi') return operation.ops.flatMap(listDataLengths);
  if (!('data' in operation)) return [];
  return [typeof operation.data === 'string' ? bytesLength(operation.data) : 0];
}
