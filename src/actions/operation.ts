/** Lines such as `alice: create /a hello`: a client's name, and an operation in the syntax of zkCli. */
import { formatCommand } from '../zookeeper/client/zkcli-print.ts';
import type { Command } from '../zookeeper/client/zkcli.ts';
import type { ActionOfType, LineFormatters, LineModifiers, VerbContext } from './verb.ts';
import { resolveOperation } from './named-paths.ts';
import { withPaddedData } from '../zookeeper/client/workload.ts';

export interface OperationLine extends Command {
  readonly verb: 'operation';
  readonly client: string;
  /** The names from `as` whose placeholders are in the operation. */
  readonly pathNames?: readonly string[];
  /** The length to which the data is padded. */
  readonly size?: number | undefined;
}

/** Returns the actions of an operation line. `call` is the ID to assign to the client's call. */
export function operationActions(
  { client, operation: written, showsStat, pathNames, size, as }: OperationLine & LineModifiers,
  { nodes, ensemble }: VerbContext,
  call: number,
): ActionOfType<'invoke'>[] {
  const resolved = pathNames === undefined ? written : resolveOperation(ensemble.world, written, pathNames);
  const operation = size === undefined ? resolved : withPaddedData(resolved, size);

  return nodes(client).map((node) => ({
    type: 'invoke',
    node,
    call,
    operation,
    ...(showsStat ? { showsStat: true } : {}),
    ...(as === undefined ? {} : { as }),
  }));
}

export const OPERATION_LINES: LineFormatters<'invoke'> = {
  invoke: ({ node, operation, showsStat = false }, nameOf) => ({
    [nameOf(node)]: formatCommand({ operation, showsStat }),
    async: true,
  }),
};
