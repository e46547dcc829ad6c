/**
 * Keeps the packets that went a waiting fault's way without matching it. If it never fires, one of them is probably
 * what the script meant.
 */

import { joinWithAnd } from '../../base/english.ts';
import { truncateText } from '../../base/text.ts';
import { findCargo } from '../../ensemble/packet-cargo.ts';
import { linkOf, sideAt } from '../../kernel/link-index.ts';
import { matches } from '../../kernel/message-rules.ts';
import type { MessageMatch } from '../../kernel/network-state.ts';
import type { World } from '../../kernel/world.ts';
import { explainPacketName, PACKET_NAMES } from '../../scenario/packet-names.ts';
import { describeCargo } from '../../text/narration/caught-packets.ts';

/** Immutable. */
export interface NearMisses {
  readonly types: readonly string[];
  /** What the first packet of the right type was about, if the fault's other keys ruled it out. */
  readonly subject: string | null;
}

export const NO_NEAR_MISSES: NearMisses = { types: [], subject: null };

const TYPES_MAX = 6;

/** Returns the same object unless the latest event sent a packet that adds to it. */
export function addNearMiss(misses: NearMisses, world: World, match: MessageMatch): NearMisses {
  const { effect, node } = world.record;
  const link = effect?.type === 'send' ? linkOf(world, effect.link) : null;
  const side = link === null ? -1 : sideAt(link, node);
  if (effect?.type !== 'send' || link === null || side === -1) return misses;

  const { packet } = effect;
  const { packet: type, zxid: _zxid, content: _content, ...route } = match;
  if (type === undefined || !matches(world, route, link, side, packet)) return misses;

  const types = misses.types.includes(packet.type) ? misses.types : [...misses.types, packet.type];
  const isRuledOut = misses.subject === null && packet.type === type && !matches(world, match, link, side, packet);
  const cargo = isRuledOut ? findCargo(world, link, packet) : null;
  const isRoutine = cargo?.operation?.op === 'ping' || cargo?.txn?.body.type === 'createSession';
  const subject = cargo === null || isRoutine ? misses.subject : describeCargo(cargo);
  return types === misses.types && subject === misses.subject ? misses : { types, subject };
}

/** Returns sentences without the final period; null if the packets suggest nothing. `all` are those of one line's rules. */
export function describeNearMisses(all: readonly NearMisses[], match: MessageMatch): string | null {
  const { packet, zxid, content = {}, from, to } = match;
  const [subject] = all.flatMap((each) => each.subject ?? []);
  if (subject !== undefined) {
    const keys = [...(zxid === undefined ? [] : ['zxid']), ...Object.keys(content)].map((key) => `"${key}"`);
    return `The first ${packet} that went that way was about "${truncateText(subject)}". To catch it, change or remove ${joinWithAnd(keys)}`;
  }

  const types = PACKET_NAMES.filter((name) => all.some((each) => each.types.includes(name)));
  const hasRoute = from !== undefined || to !== undefined;
  if (!hasRoute || types.length > TYPES_MAX || types.every((type) => type === 'PING')) return null;
  if (types.some((type) => type === packet)) return null;

  return `While it waited, only ${joinWithAnd(types.map(explainPacketName))} went that way. To catch one, write its name after "type"`;
}
