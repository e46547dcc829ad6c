/**
 * Finds the caught packet that made a client time out. A script that waits for a reply can be stuck behind its own
 * fault.
 */

import { notesOf } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import { truncateText } from '../../base/text.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { clientRefAt, serverRefsAt } from '../../ensemble/memory.ts';
import { makeNameLookup, type NameLookup } from '../../ensemble/names.ts';
import { findCargo } from '../../ensemble/packet-cargo.ts';
import { serverProgramOf } from '../../ensemble/server-program.ts';
import { linkOf } from '../../kernel/link-index.ts';
import { listBlockedPackets, type CaughtNote } from '../../kernel/network-note.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import type { World } from '../../kernel/world.ts';
import type { ScriptLine } from '../../scenario/parse-scenario.ts';
import { describePastCatch } from '../../text/narration/caught-packets.ts';
import { QUORUM_PORT } from '../../zookeeper/zab/packet.ts';
import type { RunWarning } from './warning.ts';

/**
 * Whether the latest event is a client's timeout, and the caught packet was keeping its server from answering. The
 * packet must have been on its way before this event, in which the client closes its own connection.
 */
export function causesClientTimeout(world: World, caught: CaughtNote): boolean {
  const [server] = notesOf(world.record).flatMap((note) =>
    note.type === 'client-state' && note.why === 'read-timeout' ? note.server : [],
  );
  if (server === undefined) return false;

  // An idle client pings a third of its session timeout before it would give up.
  const client = world.record.node;
  const { timeoutMs } = peek(world.parts, clientRefAt(world, client));
  if (caught.delayUs !== null && 3 * caught.delayUs < timeoutMs * 1000) return false;

  const ends = [caught.sender, caught.receiver];
  if (caught.port !== QUORUM_PORT) return caught.blocks && ends.includes(client) && ends.some((end) => end === server);

  // Learners open these connections.
  const link = linkOf(world, caught.link);
  if (link === null || serverProgramOf(nodeOf(world, link.ends[1].node)) === null) return false;

  const { lastCommitted } = peek(world.parts, serverRefsAt(world, link.ends[1].node).leader);
  const isToOwnServer = caught.side === 1 && caught.receiver === server;
  return listBlockedPackets(world, caught).some(({ packet }) => {
    const cargo = findCargo(world, link, packet);
    // Once a write is committed, only the client's own server still has to hear of it.
    return cargo.client === client && (cargo.txn === undefined || cargo.txn.zxid > lastCommitted || isToOwnServer);
  });
}

/** Returns the warning for a line whose client times out in the latest event. */
export function blockedRequestWarning(ensemble: Ensemble, { text, place }: ScriptLine, caught: CaughtNote): RunWarning {
  const names = makeNameLookup(ensemble);
  const cause = describePastCatch(caught, names);
  const advice = adviseOnBlockedRequest(caught, names.node(ensemble.world.record.node), names);
  const failure = `"${truncateText(text)}" failed with CONNECTIONLOSS, because ${cause}`;
  return {
    kind: 'unchecked-failure',
    text: `${failure}. ${advice}. If that's intended, add "expect: CONNECTIONLOSS"`,
    place,
    cause,
  };
}

/** Returns sentences without the final period. */
export function adviseOnBlockedRequest(caught: CaughtNote, client: string, names: NameLookup): string {
  const cure =
    caught.delayUs === null
      ? 'The script waits for each reply, so add "async: true" to this request, and release the packet in a later line'
      : `A client waits for two thirds of its session timeout, so shorten the delay, or give ${client} a longer "timeout"`;
  if (caught.packet !== 'COMMIT' && caught.packet !== 'INFORM') return cure;

  return `${cure}. A client of the leader doesn't wait for that packet: "{ name: ${client}, servers: ${names.node(caught.sender)} }"`;
}
