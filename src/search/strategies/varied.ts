/**
 * The `varied` strategy. A run is three independent draws: its settings, its load, and its faults. Each other strategy
 * fixes all three for its own purpose, so a bug that needs one's setting, another's request, and a third one's fault is
 * in none of their runs.
 */

import { makeKey, streamOf, type DrawKey } from '../../base/random.ts';
import { withBareQuorum } from './bare-quorum.ts';
import { drawRequestMix } from './load-requests.ts';
import { makeLoad, SIDE_FAULTS, type LoadConfig } from './load.ts';
import { makeRandomInt, pickFrom, type FixedEnsemble, type HuntPlan, type ScenarioHeader } from './plan.ts';
import { drawVariedSettings, type VariedSettings } from './varied-settings.ts';

/** Returns a seed's faults, for the given ensemble or for one that suits them. */
type FaultSource = (ensemble: FixedEnsemble | null) => HuntPlan;

const LOAD_STREAM = streamOf('varied-load');
const ENDING_STREAM = streamOf('varied-ending');

/** A load has at least this many clients, so that sessions can get in each other's way. */
const LOAD_CLIENTS = 3;

/** Some combinations keep an ensemble busy with elections or snapshots. Several short runs find more than one of those. */
const FAULT_EVENTS_MAX = 15_000;

export function makeVariedPlan(seed: string, drawFaults: FaultSource, fixed: FixedEnsemble | null): HuntPlan {
  const key = makeKey(`varied ${seed}`);
  // The user's ensemble keeps its settings.
  const faults = fixed === null ? withSettings(drawFaults, drawVariedSettings(key)) : drawFaults(fixed);
  const plan = makeRandomInt(key, ENDING_STREAM)(2) === 0 ? endingOnBareQuorum(faults) : faults;
  return { ...withLoad(plan, key, fixed !== null), ...(fixed === null ? { faultEventsMax: FAULT_EVENTS_MAX } : {}) };
}

function withSettings(drawFaults: FaultSource, drawn: VariedSettings): HuntPlan {
  const usual = drawFaults(null);
  const { head } = usual;
  const ensemble = { ...head.ensemble, ...drawn.ensemble };
  const voters = Number(ensemble['servers']);
  const observers = Number(ensemble['observers'] ?? 0);

  // A standalone server can't roll over to a new epoch, or let others join it.
  if (voters === 1) delete ensemble['maxCounter'];
  if (voters === 1 && usual.strategy === 'members') ensemble['standaloneEnabled'] = 'false';
  const clients = head.clients.map((client) => ({ ...client, ...drawn.clientOf(String(client['name'])) }));
  const varied = { ...head, ensemble, network: { ...head.network, ...drawn.network }, clients };
  const isResized = voters + observers !== usual.servers || observers !== observersOf(head);
  const plan = isResized ? { ...drawFaults({ voters, observers, head: varied }), watchUs: usual.watchUs } : usual;
  return { ...plan, head: varied };
}

function observersOf({ ensemble }: ScenarioHeader): number {
  return Number(ensemble['observers'] ?? 0) || 0;
}

function endingOnBareQuorum(plan: HuntPlan): HuntPlan {
  const { seed, head, servers, watchUs } = plan;
  const observers = Math.min(servers - 1, observersOf(head));
  const setup = { seed, voters: servers - observers, observers, clients: head.clients.length, head, watchUs };
  return { ...plan, hunter: withBareQuorum(plan.hunter, setup) };
}

function withLoad(plan: HuntPlan, key: DrawKey, isFixed: boolean): HuntPlan {
  const below = makeRandomInt(key, LOAD_STREAM);
  const pick = <T>(list: readonly T[]): T => pickFrom(below, list);
  // Some faults need the ensemble to be quiet at the right moment.
  if (below(5) < 2) return plan;

  const { servers } = plan;
  const requests = drawRequestMix(below, servers);
  const head = isFixed
    ? plan.head
    : withLoadClients({ ...plan.head, ensemble: { ...requests.settings, ...plan.head.ensemble } });
  const config: LoadConfig = {
    key,
    servers,
    clients: head.clients.map((_, i) => servers + i),
    requests,
    burstMax: pick([4, 12, 30]),
    inFlightMax: pick([1, 3, 8, 8]),
    gapUs: pick([100, 600, 3000]),
    eventsPerRequest: pick([80, 160, 320]),
    stallOneIn: pick([0, 150, 600]),
    sideFault: pick(SIDE_FAULTS),
    hasBottlenecks: below(2) === 0,
    churnOneIn: pick([0, 0, 3, 8]),
  };

  // A load multiplies the disk writes, and with them the cost of crash probes.
  return { ...plan, head, load: makeLoad(config), isProbed: plan.isProbed === true && below(2) === 0 };
}

/** Adds clients for the load, and one that accepts a read-only server if there can be one. */
function withLoadClients(head: ScenarioHeader): ScenarioHeader {
  const [like] = head.clients;
  const clients = [...head.clients];
  while (clients.length < LOAD_CLIENTS) clients.push({ ...like, name: `c${clients.length + 1}` });
  const needsReader =
    head.ensemble['readOnlyModeEnabled'] === 'true' && !clients.some((client) => 'canBeReadOnly' in client);
  return { ...head, clients: needsReader ? [...clients, { ...like, name: 'reader', canBeReadOnly: 'true' }] : clients };
}
