/** Explains a lack of commits by what the servers were waiting for. */

import { cutsAmong, faultsOn, type Proof } from '../../view/causes/proofs.ts';
import type { Standstill } from '../../view/facts/standstill.ts';
import { findHoldup } from '../../view/live/holdup.ts';
import { causeOf, type Cause, type Prospect } from './cause.ts';
import type { Scene } from './record.ts';

/** Returns null unless something holds up the election, the handshake, or the leader's log. */
export function explainHoldup(scene: Scene, prospect: Prospect | null = null): Cause | null {
  const { ensemble, evidence } = scene;
  const holdup = findHoldup(ensemble, evidence, ensemble.world.now);
  if (holdup === null) return null;

  const { standstill, failing, stuck } = holdup;
  if (standstill !== null) return causeOf('held-up', holdup, { blames: proveStandstill(scene, standstill) });

  const blames =
    stuck === null || failing !== null
      ? []
      : faultsOn(scene, stuck.node, [stuck.stalledThread === null ? 'disk' : 'stalled']);
  return causeOf('held-up', holdup, { blames, prospect });
}

function proveStandstill(scene: Scene, cause: Standstill): Proof {
  const nodesOf = (names: readonly string[]): number[] =>
    scene.ensemble.servers.flatMap(({ name, node }) => (names.includes(name) ? node : []));
  if (cause.kind === 'unheard-winner') {
    return cause.unheard.flatMap((name) => cutsAmong(scene, nodesOf([cause.winner, name])));
  }

  return nodesOf(cause.stalled).flatMap((node) => faultsOn(scene, node, ['stalled']));
}
