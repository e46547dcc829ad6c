/**
 * Faults that select messages by type: for example, the next PROPOSAL from A to C is dropped, held, duplicated or
 * delayed.
 */

import type { ActionResult } from '../base/action-result.ts';
import { own, peek } from '../base/parts.ts';
import type { Item } from '../base/step.ts';
import { isSideOf, otherSide } from './link-index.ts';
import type { LinkPart, MessageMatch, MessageRule, Side } from './network-state.ts';
import type { World } from './world.ts';

/** Whether a packet that this side of the link sends matches the pattern. */
export function matches(
  world: World,
  match: MessageMatch,
  link: Readonly<LinkPart>,
  side: Side,
  packet: Item,
): boolean {
  if (match.from !== undefined && !isSideOf(link, side, match.from)) return false;
  if (match.to !== undefined && !isSideOf(link, otherSide(side), match.to)) return false;
  if (match.port !== undefined && match.port !== link.port) return false;
  if (match.packet !== undefined && match.packet !== packet.type) return false;
  if (match.zxid !== undefined && match.zxid !== packet.zxid) return false;
  return match.content === undefined || world.config.hasContent?.(world, link, packet, match) === true;
}

/** First rule that applies to this packet, with its counter advanced. */
export function ruleFor(world: World, link: Readonly<LinkPart>, side: Side, packet: Item): MessageRule | null {
  return peek(world.parts, world.network).rules.length === 0 ? null : takeRule(world, link, side, packet);
}

function takeRule(world: World, link: Readonly<LinkPart>, side: Side, packet: Item): MessageRule | null {
  const network = own(world.parts, world.network);
  for (let i = 0; i < network.rules.length; i++) {
    const rule = network.rules[i];
    if (rule === undefined || !matches(world, rule.match, link, side, packet)) continue;

    if (rule.skip > 0) {
      network.rules[i] = { ...rule, skip: rule.skip - 1 };
      continue;
    }

    if (rule.times > 1) network.rules[i] = { ...rule, times: rule.times - 1, taken: (rule.taken ?? 0) + 1 };
    else network.rules.splice(i, 1);
    return rule;
  }
  return null;
}

/**
 * The rule that releases a packet which the timed hold `taker` has caught. A longer hold on all such packets takes it
 * over.
 */
export function holderOf(world: World, taker: MessageRule, link: Readonly<LinkPart>, side: Side, packet: Item): number {
  const endOf = ({ term }: MessageRule): number => term?.endsAt ?? Infinity;
  const others = peek(world.parts, world.network).rules.filter(
    ({ action, skip, term, match }) =>
      action === 'hold' && skip === 0 && term?.isForAll === true && matches(world, match, link, side, packet),
  );

  return others.reduce((longest, each) => (endOf(each) > endOf(longest) ? each : longest), taker).id;
}

/** Adds a rule and returns its number. */
export function addRule(world: World, rule: Omit<MessageRule, 'id'>): number {
  const network = own(world.parts, world.network);
  const id = network.nextRule;
  network.nextRule += 1;
  network.rules.push({ ...rule, id });
  return id;
}

export function removeRule(world: World, id: number): ActionResult {
  if (!peek(world.parts, world.network).rules.some((rule) => rule.id === id)) return 'no-rule';
  const network = own(world.parts, world.network);
  network.rules = network.rules.filter((rule) => rule.id !== id);
  return 'done';
}
