/** Says why no packet can match a fault, and what to write instead. */

import { peek } from '../../base/parts.ts';
import { serverRefsAt } from '../../ensemble/memory.ts';
import { matchesOperation } from '../../ensemble/request-pattern.ts';
import { serverProgramOf } from '../../ensemble/server-program.ts';
import type { MessageMatch } from '../../kernel/network-state.ts';
import { isGuest } from '../../kernel/node-index.ts';
import { isUp } from '../../kernel/node.ts';
import type { World } from '../../kernel/world.ts';
import type { ScriptLine } from '../../scenario/parse-scenario.ts';
import { valueAt } from '../../scenario/yaml-text.ts';
import { isSequence } from '../../zookeeper/client/sequence.ts';
import { isQuorumPacket, type ServerState } from '../../zookeeper/zab/packet.ts';

/** A `server` has no role at the moment. */
type Party = 'leader' | 'follower' | 'observer' | 'server' | 'client';
type Route = Readonly<Record<'from' | 'to', readonly Party[]>>;

const ROLES: Readonly<Record<ServerState, Party>> = {
  LEADING: 'leader',
  FOLLOWING: 'follower',
  OBSERVING: 'observer',
  LOOKING: 'server',
};
const SERVERS: readonly Party[] = ['server', 'leader', 'follower', 'observer'];
const TO_SERVER: Route = { from: ['client'], to: SERVERS };
const TO_CLIENT: Route = { from: SERVERS, to: ['client'] };
const BETWEEN_SERVERS: Route = { from: SERVERS, to: SERVERS };

/** Who exchanges each packet once the ensemble is serving. Any other packet goes between servers. */
const ROUTES: Readonly<Record<string, Route>> = {
  PROPOSAL: { from: ['leader'], to: ['follower'] },
  COMMIT: { from: ['leader'], to: ['follower'] },
  INFORM: { from: ['leader'], to: ['observer'] },
  ACK: { from: ['follower'], to: ['leader'] },
  REQUEST: { from: ['follower', 'observer'], to: ['leader'] },
  CONNECT: TO_SERVER,
  OP: TO_SERVER,
  'FOUR-LETTER-WORD': TO_SERVER,
  TLS: TO_SERVER,
  'BAD-FRAME': TO_SERVER,
  CONNECTED: TO_CLIENT,
  REPLY: TO_CLIENT,
  EVENT: TO_CLIENT,
  TEXT: TO_CLIENT,
};

/** The client's packet that a script probably means, if it gives a server's packet a client. */
const CLIENT_FORMS: Readonly<Record<string, string>> = {
  PING: 'type: OP, op: ping',
  REQUEST: 'type: OP',
  SYNC: 'type: OP, op: sync',
  NOTIFICATION: 'type: EVENT',
};

/**
 * Returns a clause that completes "because", and then advice; null if a packet could match. Call it when the fault is
 * set, since roles change.
 */
export function explainUnmatchable(world: World, match: MessageMatch): string | null {
  if (match.packet === undefined && match.content === undefined) return null;

  const from = partyAt(world, match.from);
  const to = partyAt(world, match.to);
  const { packet } = match;
  return (
    explainContent(match, [from, to]) ??
    (packet === undefined ? null : (explainPort(packet, match.port) ?? explainRoute(packet, from, to)))
  );
}

/** Returns advice for a fault that could have matched a packet, but didn't; null if there's no likely reason. */
export function adviseOnUnfired(lines: readonly ScriptLine[], line: ScriptLine): string | null {
  const [type, path, write] = ['type', 'path', 'write'].map((key) => valueAt(line, ['value', key]));
  if (typeof write !== 'string') {
    const mayMeanWrite = typeof path === 'string' && type === undefined;
    return mayMeanWrite
      ? `"path" picks a client's own packets. To pick a write between servers, use "write: ${path}"`
      : null;
  }

  // Older releases send no zxid with it.
  if (type === 'EVENT') return `To pick a watch event, use "path: ${write}"`;

  const last = lines.findLast(
    (each) =>
      each.verb === 'operation' &&
      !isSequence(each.operation) &&
      matchesOperation(each.operation, { op: 'write', path: write }),
  );

  const isTooLate = last !== undefined && lines.indexOf(last) < lines.indexOf(line);
  return isTooLate ? `It catches only later packets, so move it above "${last.text}"` : null;
}

function explainContent(
  { packet, port, zxid, content = {} }: MessageMatch,
  ends: readonly (Party | null)[],
): string | null {
  const key = ['path', 'op', 'client', 'result'].find((each) => content[each] !== undefined);
  const { path, write = path ?? '/x' } = content;
  if (zxid !== undefined && (packet === 'OP' || packet === 'REQUEST')) {
    return `a request has no zxid until the leader proposes it. Replace "zxid" with "write: ${write}"`;
  }

  if (key === undefined) return null;

  const isBetweenServers =
    packet === undefined ? ends.every((end) => end !== null && end !== 'client') : !isClientPacket(packet);
  if (isBetweenServers || (port ?? 'client') !== 'client') {
    return `"${key}" matches only the packets between a client and its server. ${adviseWithoutKey(key, packet, write)}`;
  }

  if (content['result'] !== undefined && (packet ?? 'REPLY') !== 'REPLY') {
    return 'only a reply has a "result". Write "type: REPLY"';
  }

  if (packet === 'EVENT' && content['op'] !== undefined) {
    return 'a watch event has no "op". Pick it with "path" or "client"';
  }

  return packet?.startsWith('CONNECT') === true && key !== 'client'
    ? `a ${packet} has no "${key}". Pick it with "client"`
    : null;
}

function adviseWithoutKey(key: string, packet: string | undefined, path: string): string {
  const isAboutWrite = packet === undefined || /^(REQUEST|PROPOSAL|ACK$|COMMIT|INFORM)/.test(packet);
  if (isAboutWrite) return `To pick a write between servers, replace "${key}" with "write: ${path}"`;

  const clientForm = CLIENT_FORMS[packet];
  return clientForm === undefined
    ? 'Pick it with "from" and "to"'
    : `For the client's own packet, write "${clientForm}". For a server's, pick it with "from" and "to"`;
}

function explainPort(packet: string, port: string | undefined): string | null {
  const own = isClientPacket(packet) ? 'client' : isQuorumPacket({ type: packet }) ? 'quorum' : 'election';
  return port === undefined || port === own ? null : `${packet} packets use the ${own} port. Remove "port"`;
}

function explainRoute(packet: string, from: Party | null, to: Party | null): string | null {
  const route = ROUTES[packet] ?? BETWEEN_SERVERS;
  const fits = (party: Party | null, end: keyof Route): boolean =>
    party === null || route[end].includes(party) || (party === 'server' && !route[end].includes('client'));
  if (fits(from, 'from') && fits(to, 'to')) return null;

  const clientForm = [from, to].includes('client') ? CLIENT_FORMS[packet] : undefined;
  if (clientForm !== undefined) {
    return `only servers exchange ${packet} packets. For a client's, write "${clientForm.replace('OP', to === 'client' ? 'REPLY' : 'OP')}"`;
  }

  if (to === 'observer' && route.to.includes('follower')) {
    return `an observer gets an INFORM instead of a ${packet}. Write "type: INFORM"`;
  }

  if (!fits(from, 'from') && !fits(to, 'to') && fits(from, 'to') && fits(to, 'from')) {
    return `${packet} packets go the other way. Swap "from" and "to"`;
  }

  const [end, party] = fits(from, 'from') ? (['to', to] as const) : (['from', from] as const);
  const [right] = route[end];
  const advice =
    right === 'client' || right === 'server'
      ? `Name a ${right} there`
      : `Write "${end}: ${right === 'leader' ? right : `${right}s`}"`;

  return `${packet} packets go from ${nameParty(route.from[0])} to ${nameParty(route.to[0])}, but "${end}" named ${nameParty(party)}. ${advice}`;
}

function nameParty(party: Party | null | undefined): string {
  return `${party === 'leader' ? 'the' : party === 'observer' ? 'an' : 'a'} ${party}`;
}

function isClientPacket(packet: string): boolean {
  return ROUTES[packet] === TO_SERVER || ROUTES[packet] === TO_CLIENT;
}

function partyAt(world: World, endpoint: number | undefined): Party | null {
  if (endpoint === undefined) return null;

  const node = world.nodes[endpoint];
  if (node === undefined) return isGuest(endpoint) ? 'client' : 'server';
  if (serverProgramOf(node) === null) return node.id === -1 ? 'client' : 'server';

  const { state, serving } = peek(world.parts, serverRefsAt(world, endpoint).peer);
  return serving && isUp(world, endpoint) ? ROLES[state] : 'server';
}
