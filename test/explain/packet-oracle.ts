// What became of each request, according to the packets alone.

import { notesOf } from '../../src/actions/note.ts';
import { utf8OfBytes } from '../../src/base/bytes.ts';
import type { HostInput } from '../../src/base/step.ts';
import type { Ensemble } from '../../src/ensemble/ensemble.ts';
import { isServerPacket } from '../../src/zookeeper/client/read-thread.ts';
import { errorOf } from '../../src/zookeeper/client/sequence.ts';
import { isClientPacket, type Operation } from '../../src/zookeeper/server/protocol.ts';
import { isQuorumPacket } from '../../src/zookeeper/zab/packet.ts';
import type { Txn } from '../../src/zookeeper/zab/txn.ts';

export interface WireRequest {
  readonly node: number;
  readonly line: number | undefined;
  readonly link: number;
  readonly session: string | undefined;
  readonly xid: number;
  /** Of its PROPOSAL. */
  zxid?: number;
  /** The events in which a server proposed it or sent its reply. */
  readonly handledIn: number[];
  /** The reply that its client read. */
  reply?: { readonly event: number; readonly error: string };
  /** The event that added the rule that lost the request or its reply. */
  lostTo?: number | undefined;
}

export function makePacketOracle(lines: ReadonlyMap<string, number>) {
  const requests: WireRequest[] = [];
  const sessions = new Map<number, string>();

  // A generated script has at most one rule for each client and direction.
  const rules = new Map<string, number>();
  const findOnLink = (link: number, xid: number) => requests.find((each) => each.link === link && each.xid === xid);
  const findInSession = (txn: Txn) => requests.find(({ session, xid }) => session === txn.session && xid === txn.cxid);

  const onEvent = ({ world, clients }: Ensemble): void => {
    const { id, node, effect } = world.record;
    const input = world.record.input as HostInput | null;
    const notes = notesOf(world.record);
    const nameOf = (client: number): string => clients.find((each) => each.node === client)!.name;
    const isLost = notes.some((note) => note.type === 'packet-dropped' && note.why === 'reset');
    for (const note of notes) {
      if (note.type === 'broadcast') findInSession(note.txn)?.handledIn.push(id);
      if (note.type !== 'acted' || note.action.type !== 'message-rule' || note.action.action !== 'reset') continue;
      const { packet, content } = note.action.match;
      rules.set(`${packet} ${content?.['client']}`, id);
    }

    if (input?.type === 'packet' && isServerPacket(input.packet) && input.packet.type === 'REPLY') {
      const request = findOnLink(input.link, input.packet.xid);
      if (request !== undefined) request.reply = { event: id, error: errorOf(input.packet) };
    }

    if (effect?.type !== 'send') return;

    const { link, packet } = effect;
    if (isServerPacket(packet) && packet.type === 'CONNECTED') sessions.set(link, packet.session);
    if (isClientPacket(packet) && packet.type === 'OP' && packet.xid > 0) {
      const line = lines.get(`${nameOf(node)} ${keyOf(packet.operation)}`);
      const lostTo = isLost ? rules.get(`OP ${nameOf(node)}`) : undefined;
      requests.push({ node, line, link, session: sessions.get(link), xid: packet.xid, lostTo, handledIn: [] });
    }

    if (isServerPacket(packet) && packet.type === 'REPLY') {
      const request = findOnLink(link, packet.xid);
      request?.handledIn.push(id);
      if (request !== undefined && isLost) request.lostTo = rules.get(`REPLY ${nameOf(request.node)}`);
    }

    if (isQuorumPacket(packet) && packet.type === 'PROPOSAL') {
      const request = findInSession(packet.txn);
      if (request !== undefined) request.zxid = packet.zxid;
    }
  };

  return { requests, onEvent };
}

function keyOf(operation: Operation): string {
  const [part] = 'ops' in operation ? operation.ops : [operation];
  const path = part !== undefined && 'path' in part ? part.path : '';
  const data =
    part !== undefined && 'path' in part && 'data' in part && part.data !== null ? utf8OfBytes(part.data) : '';
  return `${operation.op.replace(/2$/, '')} ${path} ${data}`;
}
