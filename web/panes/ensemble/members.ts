/** Builds the `reconfig` command for a change of membership. As in ZooKeeper, a client has to send it. */
import type { ServerViewModel } from '../../../src/view/stage/nodes.ts';
import type { StageViewModel } from '../../../src/view/stage/stage.ts';

export interface ReconfigRequest {
  /** Client that sends the command; null if there is none. */
  readonly client: string | null;
  readonly command: string;
}

interface Change {
  readonly joins?: Pick<ServerViewModel, 'name' | 'sid'>;
  /** Whether the server joins as an observer, without a vote. */
  readonly asObserver?: boolean;
  readonly leaves?: Pick<ServerViewModel, 'sid'>;
}

/** Returns one `reconfig` command, so that one server joins and another leaves at the same time. */
export function buildReconfigRequest(
  { clients }: Pick<StageViewModel, 'clients'>,
  { joins, asObserver = false, leaves }: Change,
): ReconfigRequest {
  const role = asObserver ? ':observer' : '';
  const parts = [
    ...(joins === undefined ? [] : [`-add server.${joins.sid}=${joins.name}:2888:3888${role};2181`]),
    ...(leaves === undefined ? [] : [`-remove ${leaves.sid}`]),
  ];
  return { client: findSender(clients), command: `reconfig ${parts.join(' ')}` };
}

export function findSender(clients: StageViewModel['clients']): string | null {
  const own = clients.filter(({ isReal, isUp, state }) => !isReal && isUp && state !== 'CLOSED');
  return (own.find(({ state, paused }) => state === 'CONNECTED' && !paused) ?? own[0])?.name ?? null;
}
