/**
 * A run's load: bursts of requests that clients send beside whatever its faults do. A steady rate would spend most
 * events on quiet stretches, so a burst begins where something happens: just before the faults' next move, or when a
 * server or a client changes its state. In some runs, threads also stall in the middle of their work, so that requests
 * overtake each other.
 */

import type { Action } from '../../actions/action.ts';
import { lengthOf } from '../../base/deque.ts';
import { own, peek } from '../../base/parts.ts';
import { drawBelow, streamOf, subStream, type DrawKey } from '../../base/random.ts';
import { keyOf, kindOf, type Item } from '../../base/step.ts';
import { clientRefAt } from '../../ensemble/memory.ts';
import type { DriverPart } from '../../kernel/driver.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import { MAIN } from '../../kernel/thread-state.ts';
import type { World } from '../../kernel/world.ts';
import type { NoteType } from '../../properties/fact.ts';
import type { RequestMix } from './load-requests.ts';
import { drawLogUniform, makeRandomInt, pickFrom, type GeneratorState, type Load, type RandomInt } from './plan.ts';
import { findLeader, hasServingLeader, isUp } from './roles.ts';
import { drawLikelyValidCall } from './valid-operations.ts';

export interface LoadConfig {
  readonly key: DrawKey;
  readonly servers: number;
  /** The clients' nodes. */
  readonly clients: readonly number[];
  readonly requests: RequestMix;
  /** Most requests in one burst, and most that one client has in flight. */
  readonly burstMax: number;
  readonly inFlightMax: number;
  /** Longest pause between two requests of a burst, in microseconds. */
  readonly gapUs: number;
  /**
   * The load gets one request for this many events of the run, so it lasts as long as the faults do, and its cost is in
   * proportion.
   */
  readonly eventsPerRequest: number;
  /** One in this many steps of the servers' threads is followed by a stall; 0 for none. */
  readonly stallOneIn: number;
  readonly sideFault: SideFault;
  /** Whether a thread stalls as each burst begins, so that the requests pile up behind it. */
  readonly hasBottlenecks: boolean;
  /** In one of this many turns, a client with open requests moves or closes its session; 0 for never. */
  readonly churnOneIn: number;
}

/** Returns a fault to go with a stall. `client` and `server` are random. */
type SideFault = (at: {
  readonly world: World;
  readonly servers: number;
  readonly stalled: number;
  readonly client: number;
  readonly server: number;
}) => Action;

const moveClient: SideFault = ({ client, server }) => ({ type: 'move-client', node: client, server });

/**
 * Besides a client's move, these are the faults that only one of the strategies has, so they'd rarely meet a given
 * setting or request.
 */
export const SIDE_FAULTS: readonly SideFault[] = [
  ...Array.from({ length: 5 }, () => moveClient),
  // ZooKeeper expires no session before its leader serves.
  (at) => (hasServingLeader(at.world, at.servers) ? { type: 'expire', client: { node: at.client } } : moveClient(at)),
  ({ stalled, client, server }) => ({ type: 'cut', from: stalled, to: server === stalled ? client : server }),
  ({ world }) => ({ type: 'network', latencies: [...world.config.network.latencies], lossPerMillion: 5000 }),
];

interface LoadState extends GeneratorState {
  readonly sent: number;
  readonly stalls: number;
  /** Turns left in the current burst. */
  readonly left: number;
  /** What happens before the burst's first request. */
  readonly opening: readonly Action[];
  /** Stalls end at the first `calm`, and bursts a while after the faults' last move. */
  readonly isCalm: boolean;
  readonly endsAt: number;
}

const TRIGGER_STREAM = streamOf('load-trigger');
const STALL_STREAM = streamOf('load-stall');
const TURN_STREAM = streamOf('load-turn');

const INITIAL_STATE: LoadState = {
  type: 'hunt',
  step: 0,
  last: null,
  sent: 0,
  stalls: 0,
  left: 0,
  opening: [],
  isCalm: false,
  endsAt: Infinity,
};

/** Changes of state at which a burst may begin. */
const TRIGGER_NOTES: ReadonlySet<string> = new Set<NoteType>([
  'zab-state',
  'sync-plan',
  'config-seen',
  'snapshot-begun',
  'session-expired',
  'client-state',
]);
const TRIGGER_ONE_IN = 3;
/** How long before the faults' next move a burst may begin, in microseconds. That's about the time of a write. */
const LEAD_US = 3000;
/** How long bursts continue after the faults' last move, in microseconds, so that they meet the recovery. */
const AFTERMATH_US = 600_000;
const STALL_MS_MAX = 60;
/** Enough for a client to connect to another server, in microseconds. */
const RECONNECT_US = 5000;
const EVENTS_PER_STALL = 300;
/** Limits a load whose own events keep paying for more requests. */
const REQUESTS_MAX = 250;

export function makeLoad(config: LoadConfig): Load {
  return { observe: (world) => observe(world, config), next: (world, hand) => next(world, hand, config) };
}

function isLoadState(state: Item | undefined): state is LoadState {
  return state !== undefined && 'opening' in state;
}

function stateOf({ timer }: Readonly<DriverPart>): LoadState {
  const state = timer?.state;
  return isLoadState(state) ? state : INITIAL_STATE;
}

function observe(world: World, config: LoadConfig): void {
  const { record, now } = world;
  const hand = peek(world.parts, world.driver);
  if (record.actor === 'driver') {
    if (record.input === null) followFaults(world, hand, config);
  } else if (mayStall(world, config) && isStallAllowed(world, stateOf(hand))) {
    beginBurst(world, now + 1, config, drawStall);
  } else if (record.notes.some(({ type }) => TRIGGER_NOTES.has(type)) && isTriggered(world, config)) {
    beginBurst(world, now + 1, config);
  }
}

/** Lets a burst meet the faults' next move, and notes when they end. */
function followFaults(world: World, { dueAt, watching }: Readonly<DriverPart>, config: LoadConfig): void {
  const { now, record } = world;
  if (record.notes.some(({ type }) => type === 'calm')) change(world, { isCalm: true });
  if (dueAt === Infinity && !watching) {
    return change(world, { endsAt: Math.min(stateOf(peek(world.parts, world.driver)).endsAt, now + AFTERMATH_US) });
  }

  if (dueAt === now || !isTriggered(world, config)) return;
  const leadUs = drawBelow(config.key, STALL_STREAM, record.id, LEAD_US);
  beginBurst(world, watching ? now + 1 : Math.max(now + 1, dueAt - leadUs), config);
}

function isTriggered({ record }: World, { key }: LoadConfig): boolean {
  return drawBelow(key, TRIGGER_STREAM, record.id, TRIGGER_ONE_IN) === 0;
}

function mayStall({ record }: World, { key, servers, stallOneIn }: LoadConfig): boolean {
  if (stallOneIn === 0 || record.actor !== 'thread' || record.node >= servers || kindOf(record.thread) === MAIN) {
    return false;
  }
  return drawBelow(key, STALL_STREAM, record.id, stallOneIn) === 0;
}

/** An ensemble whose threads stall all the time gets little done, so stalls are rationed as requests are. */
function isStallAllowed({ events }: World, { isCalm, stalls }: LoadState): boolean {
  return !isCalm && stalls < events / EVENTS_PER_STALL;
}

/** Stalls the thread that has just taken a step. Sometimes another fault strikes during the stall. */
function drawStall(world: World, { servers, clients, sideFault }: LoadConfig, below: RandomInt): Action[] {
  const { node, thread } = world.record;
  const forUs = 1000 * (2 + drawLogUniform(below, STALL_MS_MAX));
  const stall: Action = { type: 'stall', node, kind: kindOf(thread), key: keyOf(thread), forUs, onlyLiving: false };
  const client = pickFrom(below, clients);
  return below(4) === 0
    ? [stall, sideFault({ world, servers, stalled: node, client, server: below(servers) })]
    : [stall];
}

/**
 * Stalls the thread whose change of state began the burst, or else a random kind of thread. Every kind is equally
 * likely, because stalls after random steps rarely hit a thread that takes few of them.
 */
function drawBottleneck(world: World, { servers }: LoadConfig, below: RandomInt): Action[] {
  const { record } = world;
  const isChanging = record.actor === 'thread' && record.node < servers && below(2) === 0;
  const leader = below(2) === 0 ? findLeader(world, servers) : null;
  const node = isChanging ? record.node : (leader ?? below(servers));
  const threads = isChanging ? [record.thread] : [...peek(world.parts, nodeOf(world, node).part).threads.keys()];
  const kinds = [...new Set(threads.map(kindOf))].filter((kind) => kind !== MAIN).toSorted((a, b) => a - b);
  if (kinds.length === 0) return [];
  return [
    { type: 'stall', node, kind: pickFrom(below, kinds), forUs: 1000 * (2 + below(STALL_MS_MAX)), onlyLiving: false },
  ];
}

/**
 * An action follows the event that caused it by at least a microsecond, so that a script line with that time reproduces
 * it.
 */
function beginBurst(world: World, at: number, config: LoadConfig, drawOpening?: typeof drawStall): void {
  const hand = peek(world.parts, world.driver);
  const state = stateOf(hand);
  if (world.now > state.endsAt || state.opening.length > 0) return;

  const below = makeRandomInt(config.key, subStream(TRIGGER_STREAM, world.record.id));
  const opening = drawOpening?.(world, config, below) ?? [];
  const allowed =
    Math.min(REQUESTS_MAX, config.burstMax + Math.floor(world.events / config.eventsPerRequest)) - state.sent;
  const size = 1 + below(config.burstMax);
  const left = Math.max(state.left, size <= allowed ? size : 0);
  if (opening.length === 0 && (left === 0 || at >= (hand.timer?.at ?? Infinity))) return;

  if (opening.length === 0 && config.hasBottlenecks && isStallAllowed(world, state)) {
    opening.push(...drawBottleneck(world, config, below));
  }

  change(world, { left, opening, stalls: state.stalls + Math.min(1, opening.length) }, at);
}

function change(world: World, fields: Partial<LoadState>, at?: number): void {
  const hand = own(world.parts, world.driver);
  hand.timer = { at: at ?? hand.timer?.at ?? Infinity, state: { ...stateOf(hand), ...fields } };
}

function next(world: World, hand: DriverPart, config: LoadConfig): Action | null {
  const {
    step,
    sent,
    left,
    isCalm,
    opening: [first, ...opening],
  } = stateOf(hand);

  const below = makeRandomInt(config.key, subStream(TURN_STREAM, step));
  const fault = first ?? (isCalm ? null : drawChurn(world, config, below));
  const action = fault ?? drawRequest(world, config, below, step);
  const fields = first === undefined ? { sent: sent + (action === null ? 0 : 1), left: left - 1 } : { sent, left };
  const gapUs = below(config.gapUs) + (action?.type === 'move-client' ? RECONNECT_US : 0);
  const at = fields.left + opening.length > 0 ? world.now + 1 + gapUs : Infinity;
  change(
    world,
    { ...fields, step: step + 1, last: fault === null || fault.type === 'invoke' ? null : fault.type, opening },
    at,
  );

  return action;
}

/** Leaves requests behind on a server, where they race with what their session does next. */
function drawChurn(world: World, { servers, clients, churnOneIn }: LoadConfig, below: RandomInt): Action | null {
  if (churnOneIn === 0 || below(churnOneIn) > 0) return null;
  const busy = clients.filter(
    (node) => isUp(world, node) && lengthOf(peek(world.parts, clientRefAt(world, node)).pending) > 0,
  );
  if (busy.length === 0) return null;

  const node = pickFrom(below, busy);
  if (below(4) === 0) return { type: 'invoke', node, call: world.record.id, operation: { op: 'closeSession' } };
  return { type: 'move-client', node, server: below(servers) };
}

/**
 * Values are named after the step that drew them, and this keeps the load's apart from those of the faults' own
 * requests.
 */
const FIRST_VALUE = 10_000;

function drawRequest(
  world: World,
  { servers, clients, requests, inFlightMax }: LoadConfig,
  below: RandomInt,
  step: number,
): Action | null {
  const ready = clients.filter((node) => {
    const { pending, outgoing } = peek(world.parts, clientRefAt(world, node));
    return isUp(world, node) && lengthOf(pending) + lengthOf(outgoing) < inFlightMax;
  });
  // An application doesn't wait for its client to reconnect, so some requests are queued there.
  const away = ready.find((node) => peek(world.parts, clientRefAt(world, node)).state === 'CONNECTING');
  if (away !== undefined && below(8) === 0) {
    return { type: 'invoke', node: away, call: world.record.id, operation: requests.draw(below, FIRST_VALUE + step) };
  }
  return drawLikelyValidCall(world, servers, ready, below, () => requests.draw(below, FIRST_VALUE + step));
}
