/**
 * The `steady` strategy: long runs without faults. A fault can justify almost any failure, so these runs best test
 * I-CAUSE, the invariant that nothing fails without a cause. Clients behave normally: they send requests, stay idle for
 * longer than any timeout, switch servers, and open new sessions.
 */

import type { Action } from '../../actions/action.ts';
import { makeKey, streamOf, subStream, type DrawKey } from '../../base/random.ts';
import type { DriverPart } from '../../kernel/driver.ts';
import type { World } from '../../kernel/world.ts';
import type { Submission } from '../../zookeeper/client/items.ts';
import { OPEN_ACL_UNSAFE } from '../../zookeeper/server/protocol.ts';
import { drawWorkload, drawGeneratedOperation, type Workload } from './generated-operations.ts';
import { drawEnsemble } from './generated.ts';
import {
  makeRandomInt,
  isGeneratorState,
  pickFrom,
  type RandomInt,
  type FixedEnsemble,
  type HuntPlan,
  type GeneratorState,
} from './plan.ts';
import { drawRecipeOperation, createRecipeParents } from './recipe-operations.ts';
import { drawAdvancedOperation } from './swarm-operations.ts';
import { FIXED_ENSEMBLE_OBSERVATION_US, SWARM_OBSERVATION_US } from './swarm.ts';
import { drawLikelyValidCall, drawUncheckedCall } from './valid-operations.ts';

const STEADY_STREAM = streamOf('steady');

const PAUSES_US = [0, 0, 300, 2000, 20_000, 20_000, 50_000, 150_000] as const;
/** One pause in this many is a long silence, during which only heartbeats keep sessions and followers alive. */
const SILENCE_ONE_IN = 40;
const SILENCE_US = 4_000_000;

interface SteadyConfig {
  readonly key: DrawKey;
  readonly servers: number;
  /** Clients that send requests. One that accepts a read-only server sends none, as in generated.ts. */
  readonly clients: readonly number[];
  readonly steps: number;
  readonly requests: 'generated' | 'services' | 'recipes' | 'crowd';
  readonly workload: Workload;
}

export function makeSteadyPlan(seed: string, fixed: FixedEnsemble | null = null): HuntPlan {
  const key = makeKey(`steady ${seed}`);
  const below = makeRandomInt(key, STEADY_STREAM);
  const { voters, observers, head } = fixed ?? drawEnsemble(key);
  const servers = voters + observers;
  const steps = 80 + below(120);
  const choices: SteadyConfig = {
    key,
    servers,
    clients: head.clients.flatMap((client, i) => (String(client['canBeReadOnly']) === 'true' ? [] : [servers + i])),
    steps,
    requests: pickFrom(below, ['generated', 'generated', 'generated', 'services', 'recipes', 'crowd'] as const),
    workload: drawWorkload(below, servers),
  };

  // Lost packets are faults too.
  const network = fixed === null ? { ...head.network, loss: '0%' } : head.network;
  return {
    strategy: 'steady',
    seed: `steady ${seed}`,
    head: { ...head, network, mode: below(4) === 0 ? 'coarse' : 'fine' },
    servers,
    hunter: { wakes: () => false, next: (world, hand) => nextAction(world, hand, choices) },
    watchUs: fixed === null ? SWARM_OBSERVATION_US : FIXED_ENSEMBLE_OBSERVATION_US,
  };
}

function nextAction(world: World, hand: DriverPart, choices: SteadyConfig): Action | null {
  const step = isGeneratorState(hand.state) ? hand.state.step : 0;
  const state: GeneratorState = { type: 'hunt', step: step + 1, last: null };
  hand.state = state;
  if (step < world.founders) {
    hand.dueAt = step === world.founders - 1 ? world.now + 1_500_000 : world.now;
    return { type: 'start', node: step };
  }

  if (step >= world.founders + choices.steps) {
    hand.dueAt = Infinity;
    return { type: 'calm' };
  }

  const below = makeRandomInt(choices.key, subStream(STEADY_STREAM, step));
  hand.dueAt = world.now + (below(SILENCE_ONE_IN) === 0 ? SILENCE_US : pickFrom(below, PAUSES_US));
  return clientAction(world, choices, below, step);
}

function clientAction(world: World, choices: SteadyConfig, below: RandomInt, step: number): Action | null {
  const { servers, clients, requests, workload } = choices;
  if (clients.length === 0) return null;
  const node = pickFrom(below, clients);
  switch (below(40)) {
    case 0:
    case 1:
      return { type: 'move-client', node, server: below(servers) };
    case 2:
      return { type: 'disconnect-client', node };
    case 3:
      return { type: 'open-client', node };
    default:
      if (requests === 'crowd') {
        return drawLikelyValidCall(world, servers, clients, below, () => manyChildrenRequest(below));
      }
      if (requests === 'recipes') return drawUncheckedCall(world, clients, below, () => recipeRequest(below, step));
      return drawLikelyValidCall(world, servers, clients, below, () =>
        requests === 'services' ? drawAdvancedOperation(below, step) : drawGeneratedOperation(workload, below, step),
      );
  }
}

function recipeRequest(below: RandomInt, step: number): Submission {
  return step < 20 && below(2) === 0 ? createRecipeParents() : drawRecipeOperation(below, step);
}

/** Fills one znode with children, because large sets of names are stored differently. */
function manyChildrenRequest(below: RandomInt): Submission {
  const kind = below(8);
  if (kind === 0) return { op: 'getChildren', path: '/a', watch: below(2) === 0 };
  if (kind === 1) return { op: 'delete', path: '/a', version: -1 };

  const child = {
    op: 'create',
    path: '/a/n',
    data: null,
    acl: OPEN_ACL_UNSAFE,
    mode: below(4) === 0 ? 'EPHEMERAL_SEQUENTIAL' : 'PERSISTENT_SEQUENTIAL',
  } as const;

  return { op: 'multi', ops: [child, child] };
}
