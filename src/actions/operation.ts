/** Lines such as `alice: create /a hello`: a client's name, and an operation in the syntax of zkCli. */
import { formatCommand } from '../zookeeper/client/zkcli-print.ts';
import type { Command } from '../zookeeper/client/zkcli.ts';
import type { ActionOfType, LineFormatters, LineModifiers, VerbContext } from './verb.ts';
import { resolveOperation } from './named-paths.ts';

export interface OperationLine extends Command {
  readonly verb: 'operation';
  readonly client: string;
  /** The names from `as` whose placeholders are in the operation. */
  readonly pathNames?: readonly string[];
}

/** Returns the actions of an operation line. `call` is the ID to assign to the client's call. */
export function operationActions(
  { client, operation: written, showsStat, pathNames, as }: OperationLine & LineModifiers,
  { nodes, ensemble }: VerbContext,
  call: number,
): ActionOfType<'invoke'>[] {
  const operation = pathNames === undefined ? written : resolveOperation(ensemble.world, written, pathNames);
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
