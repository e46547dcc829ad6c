/** Lines such as `alice: create /a hello`: a client's name, and an operation in the syntax of zkCli. */

import { ANY_SERVER } from '../zookeeper/client/items.ts';
import { withPaddedData } from '../zookeeper/client/workload.ts';
import { formatCommand } from '../zookeeper/client/zkcli-print.ts';
import type { Command } from '../zookeeper/client/zkcli.ts';
import { resolveOperation } from './named-paths.ts';
import type { ActionOfType, LineFormatters, LineModifiers, VerbContext } from './verb.ts';

export interface OperationLine extends Command {
  readonly verb: 'operation';
  readonly client: string;
  /** For `connect`, whose operation closes the session: the server of the next one, or '' for any of the client's own. */
  readonly connectsTo?: string;
  /** The names from `as` whose placeholders are in the operation. */
  readonly pathNames?: readonly string[];
  /** The length to which the data is padded. */
  readonly size?: number | undefined;
}

/** Returns the actions of an operation line. `call` is the ID to assign to the client's call. */
export function operationActions(
  { client, operation: written, showsStat, variant, connectsTo, pathNames, size, as }: OperationLine & LineModifiers,
  { nodes, ensemble }: VerbContext,
  call: number,
): ActionOfType<'invoke'>[] {
  const resolved = pathNames === undefined ? written : resolveOperation(ensemble.world, written, pathNames);
  const operation = size === undefined ? resolved : withPaddedData(resolved, size);

  const [server] = connectsTo === undefined || connectsTo === '' ? [ANY_SERVER] : nodes(connectsTo);
  if (server === undefined) return [];

  return nodes(client).map((node) => ({
    type: 'invoke',
    node,
    call,
    operation,
    ...(showsStat ? { showsStat: true } : {}),
    ...(variant === undefined ? {} : { variant }),
    ...(connectsTo === undefined ? {} : { connectsTo: server }),
    ...(as === undefined ? {} : { as }),
  }));
}

export const OPERATION_LINES: LineFormatters<'invoke'> = {
  invoke: (action, nameOf) => ({ [nameOf(action.node)]: formatInvocation(action, nameOf), async: true }),
};

/** Returns the command that performs the action. */
export function formatInvocation(action: ActionOfType<'invoke'>, nameOf: (node: number) => string): string {
  const { operation, showsStat = false, variant, connectsTo } = action;
  if (connectsTo === undefined) return formatCommand({ operation, showsStat, variant });
  return connectsTo === ANY_SERVER ? 'connect' : `connect ${nameOf(connectsTo)}`;
}
