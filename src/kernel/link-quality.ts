/**
 * Effects of new delays and losses on what TCP has yet to deliver. With Linux's TCP, a SYN, a FIN, or a reset keeps its
 * arrival.
 */

import { own, peek, type Ref } from '../base/parts.ts';
import { lastArrival } from './link-close.ts';
import { afterPathChange, holdArrivals, isHeldBack } from './link-cut.ts';
import { qualityOn } from './link-path.ts';
import type { LinkPart, Side } from './network-state.ts';
import { hastenControlPackets, redrawRetries } from './tcp/fixed-retries.ts';
import { catchUpSender, predictAgain, recoversLosses } from './tcp/loss-recovery.ts';
import type { World } from './world.ts';

/**
 * Calls `change`, which sets the delays or losses of some paths, and corrects the arrivals that were predicted from the
 * old ones.
 */
export function changePaths<T>(world: World, change: () => T): T {
  const { tcp, datagrams = false } = world.config.network;
  const hasFixedRetries = tcp === undefined && !datagrams && !world.choosing;
  if (hasFixedRetries) return changeFixedPaths(world, change);
  if (!recoversLosses(world)) return change();

  const directions = [...peek(world.parts, world.links).slots.values()].flatMap((slot) => {
    const link = own(world.parts, slot);
    return ([0, 1] as const).map((side) => ({
      slot,
      link,
      side,
      lossBefore: qualityOn(world, link, side).lossPerMillion,
    }));
  });

  for (const { link, side } of directions) catchUpSender(world, link, side);

  const result = change();
  for (const { slot, link, side, lossBefore } of directions) {
    const loss = qualityOn(world, link, side).lossPerMillion;
    const hasLossChanged = loss !== lossBefore;
    predictAgain(world, link, side, hasLossChanged);
    if (!hasLossChanged || loss > lossBefore || !isHeldBack(link.flows[side])) continue;

    // A new sender resends what was held back. It must take over the other packets too, or the next change would miss
    // them.
    holdArrivals(world, link.flows[side]);
    afterPathChange(world, slot, side);
  }

  return result;
}

/** Touches only the links whose loss changes, because an action without an effect must leave the world as it is. */
function changeFixedPaths<T>(world: World, change: () => T): T {
  const lossOn = (slot: Ref<LinkPart>, side: Side): number =>
    qualityOn(world, peek(world.parts, slot), side).lossPerMillion;
  const slots = [...peek(world.parts, world.links).slots.values()];
  const directions = slots.flatMap((slot) =>
    ([0, 1] as const).map((side) => ({ slot, side, lossBefore: lossOn(slot, side) })),
  );

  const result = change();
  for (const { slot, side, lossBefore } of directions) {
    const loss = lossOn(slot, side);
    if (loss !== lossBefore) changeFixedRetries(world, slot, side, loss < lossBefore);
  }

  return result;
}

function changeFixedRetries(world: World, slot: Ref<LinkPart>, side: Side, hasLossFallen: boolean): void {
  const link = own(world.parts, slot);
  const heldUpUntil = lastArrival(link.flows[side]);
  redrawRetries(world, link, side, hasLossFallen);
  if (!hasLossFallen) return;

  if (isHeldBack(link.flows[side])) afterPathChange(world, slot, side);
  hastenControlPackets(world, slot, side, heldUpUntil);
}
