/** Status of a served ensemble, for the control port and for the program that started it. */

import { establishedLeader } from '../actions/server-ref.ts';
import { peek } from '../base/parts.ts';
import { zxidHex } from '../base/zxid.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { realClients, type RealClient } from '../ensemble/real-clients.ts';
import { serverProgramOf } from '../ensemble/server-program.ts';
import { processStatus, findServer, serverView } from '../ensemble/views.ts';
import { nodeOf } from '../kernel/node-index.ts';
import type { World } from '../kernel/world.ts';
import type { ServerRefs } from '../zookeeper/server/server-state.ts';
import { sessionHex } from '../zookeeper/server/session-id.ts';
import { ephemeralsOf } from '../zookeeper/server/tree/data-tree.ts';
import type { Gateway } from './gateway.ts';
import type { ClientStatus, EnsembleStatus } from './library-types.d.ts';

export function buildEnsembleStatus(gateway: Gateway): EnsembleStatus {
  const { ensemble, ports, connectionCount } = gateway;
  const { world } = ensemble;
  return {
    formatVersion: 1,
    leader: establishedLeader(ensemble)?.name ?? null,
    virtualMs: Math.floor((ensemble.spec.startUs + world.now) / 1000),
    events: world.events,
    connections: connectionCount,
    servers: ensemble.servers.map(({ node, refs }, i) => {
      const { name, sid, power, paused, state, currentEpoch, lastProcessedZxid } = serverView(ensemble, node);
      return {
        name,
        sid,
        host: ports[i]?.host ?? '',
        port: ports[i]?.port ?? 0,
        securePort:
          [gateway.securePorts[i], ports[i]].find((port) => port !== undefined && port.tls !== 'off')?.port ?? null,
        state: power === 'up' ? state : power,
        power: power === 'starting' ? 'up' : power,
        paused,
        serving: acceptsClients(world, node, refs),
        epoch: currentEpoch,
        zxid: zxidHex(lastProcessedZxid),
      };
    }),
    clients: realClients(ensemble).map((client) => clientStatus(ensemble, client)),
  };
}

function clientStatus(ensemble: Ensemble, { address, name, session, server, isCutOff }: RealClient): ClientStatus {
  const { world, servers } = ensemble;
  const owned = servers.map(({ refs }) => ephemeralsOf(world.parts, refs, session)).find((paths) => paths.length > 0);
  return {
    address,
    name: name === '' ? null : name,
    session: session === '' ? null : sessionHex(session),
    server: findServer(ensemble, server)?.name ?? null,
    ephemerals: owned ?? [],
    cutOff: isCutOff,
  };
}

/** Whether the node has a running ZooKeeperServer, so that clients can get a session. */
export function acceptsClients(world: World, node: number, refs: ServerRefs): boolean {
  // A process that's still starting has stale state left over from the previous process.
  if (processStatus(world, node) !== 'up') return false;
  const isReal = serverProgramOf(nodeOf(world, node))?.isReal === true;
  return isReal ? peek(world.parts, refs.peer).serving : peek(world.parts, refs.connections).published !== -1;
}
