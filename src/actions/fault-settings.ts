/**
 * The settings of the world that an action changes, such as whether a process runs or a link is cut, and how to put
 * each of them back.
 */

import { peek } from '../base/parts.ts';
import { externalClientsRefAt } from '../ensemble/external-clients-state.ts';
import { isSimulatedClient } from '../ensemble/memory.ts';
import { isBlocked, networkQuality, qualityOf, usualQuality } from '../kernel/link-path.ts';
import { groupOfEndpoint } from '../kernel/network-faults.ts';
import { guestAt, nodeOf, withGuests } from '../kernel/node-index.ts';
import type { World } from '../kernel/world.ts';
import { externalClientsNode } from './act-on-client.ts';
import type { Action } from './action.ts';
import type { ClientName } from './fields.ts';
import { isShuttingDown } from './verbs/stop.ts';

export interface Setting {
  readonly key: string;
  /**
   * Returns the setting to its value before the action. Null if another fault had already caused the same state, which
   * must then stay.
   */
  readonly restore: Action | null;
  /** Set for a link that had the network's values. Those may change before it's restored. */
  readonly followsNetwork?: true;
  /** Set if the action resets it for good, even if the action itself is undone later. */
  readonly isReset?: true;
}

/** Starts the key of every setting that `heal` resets. */
export const CUT_KEY = 'cut ';
export const NETWORK_KEY = 'network';
/** The largest count that a line about packets can give. */
export const EVERY_PACKET = 1_000_000;

/** Call this before the action. */
export function listSettings(world: World, action: Action): readonly Setting[] {
  switch (action.type) {
    case 'kill':
    case 'power-loss':
    case 'stop':
    case 'start':
    case 'restart':
    case 'upgrade':
    case 'remove':
    case 'pause':
    case 'resume':
      return processSettings(world, action.node, action.type);
    case 'app-process':
      return applicationSettings(world, action);
    case 'cut':
    case 'mend':
      return cutSettings(
        world,
        (from, to) => withGuests(world, action.from).includes(from) && withGuests(world, action.to).includes(to),
      );
    case 'partition':
      return cutSettings(
        world,
        (from, to) => groupOfEndpoint(world, action.groups, from) !== groupOfEndpoint(world, action.groups, to),
      );
    case 'cut-off':
    case 'let-back':
      return cutOffSettings(world, action.client);
    case 'disk':
      return Object.entries(peek(world.parts, nodeOf(world, action.node).disk).faults).flatMap(
        ([key, value]: readonly [string, unknown]) =>
          key in action.faults
            ? {
                key: `disk ${action.node} ${key}`,
                restore: { type: 'disk', node: action.node, faults: { [key]: value } },
              }
            : [],
      );
    case 'message-rule':
      return ruleSettings(world, action);
    default:
      return singleSetting(world, action);
  }
}

function singleSetting(world: World, action: Action): readonly Setting[] {
  if (action.type === 'clock') {
    const percent = peek(world.parts, nodeOf(world, action.node).part).clock?.percent ?? 100;
    return [{ key: `clock ${action.node}`, restore: { type: 'clock', node: action.node, percent } }];
  }

  if (action.type === 'dns') {
    const resolves = peek(world.parts, world.network).unresolved.every(({ node }) => node !== action.node);
    return [{ key: `dns ${action.node}`, restore: { type: 'dns', node: action.node, resolves } }];
  }

  if (action.type === 'network') {
    const { latencies, lossPerMillion } = networkQuality(world);
    return [
      {
        key: NETWORK_KEY,
        restore: { type: 'network', latencies, lossPerMillion, ...(action.hasSites && { hasSites: true }) },
      },
    ];
  }

  if (action.type !== 'link') return [];
  const { from, to } = action;
  const quality = qualityOf(world, from, to);
  const { overrides, guestOverrides } = peek(world.parts, world.network);
  const isOwn = [...overrides.values(), ...guestOverrides.values()].includes(quality);
  const { latencies, lossPerMillion, bandwidth } = quality;
  const restore: Action = {
    type: 'link',
    from,
    to,
    latencies,
    lossPerMillion,
    ...(bandwidth !== undefined && { bandwidth }),
  };

  return [{ key: `link ${from} ${to}`, restore, ...(isOwn ? {} : { followsNetwork: true }) }];
}

/** The action that restores the setting now. */
export function restoringAction(world: World, { restore, followsNetwork }: Setting): Action | null {
  if (restore?.type !== 'link' || followsNetwork !== true) return restore;
  const { latencies, lossPerMillion } = usualQuality(world, restore.from, restore.to);
  return { ...restore, latencies, lossPerMillion };
}

function processSettings(world: World, node: number, type: Action['type']): Setting[] {
  const { power, paused } = peek(world.parts, nodeOf(world, node).part);
  if (type === 'pause' || type === 'resume') {
    return [{ key: `pause ${node}`, restore: paused ? null : { type: 'resume', node } }];
  }

  const isRunning = power === 'up' && (isSimulatedClient(world, node) || !isShuttingDown(world, node));
  const running: Setting = {
    key: `process ${node}`,
    restore: isRunning || type === 'restart' ? { type: 'start', node } : null,
  };

  // A pause ends with its process.
  return type === 'start' || type === 'stop'
    ? [running]
    : [running, { key: `pause ${node}`, restore: null, isReset: true }];
}

function applicationSettings(
  world: World,
  { endpoint, change }: Extract<Action, { readonly type: 'app-process' }>,
): Setting[] {
  const guest = guestAt(world, endpoint);
  const process =
    guest === null
      ? undefined
      : peek(world.parts, externalClientsRefAt(world, guest.host)).apps.get(guest.name)?.process;
  if (change === 'pause' || change === 'resume') {
    return [
      {
        key: `pause ${endpoint}`,
        restore: process === 'running' ? { type: 'app-process', endpoint, change: 'resume' } : null,
      },
    ];
  }
  return [
    {
      key: `process ${endpoint}`,
      restore: process === 'down' ? null : { type: 'app-process', endpoint, change: 'start' },
    },
  ];
}

function cutSettings(world: World, isHit: (from: number, to: number) => boolean): Setting[] {
  const endpoints = world.nodes.flatMap(({ index }) => withGuests(world, index));
  return endpoints.flatMap((from) =>
    endpoints
      .filter((to) => to !== from && isHit(from, to))
      .map((to): Setting => ({
        key: `${CUT_KEY}${from} ${to}`,
        restore: isBlocked(world, from, to) ? null : { type: 'mend', from, to },
      })),
  );
}

function cutOffSettings(world: World, client: ClientName): Setting[] {
  if ('node' in client) return cutSettings(world, (from, to) => from === client.node || to === client.node);
  const outside = externalClientsNode(world);
  if (outside === -1) return [];

  const { apps, cutOff } = peek(world.parts, externalClientsRefAt(world, outside));
  const isCutOff =
    'app' in client ? apps.get(client.app)?.isCutOff === true : 'session' in client && cutOff.has(client.session);
  return [{ key: `${CUT_KEY}${JSON.stringify(client)}`, restore: isCutOff ? null : { type: 'let-back', client } }];
}

function ruleSettings(world: World, { action, match }: Extract<Action, { readonly type: 'message-rule' }>): Setting[] {
  const rule = peek(world.parts, world.network).nextRule;
  const armed: Setting = { key: `rule ${rule}`, restore: { type: 'remove-rule', rule, fault: { action, match } } };
  if (action !== 'hold') return [armed];

  const release: Action = { type: 'packets', match, action: 'release', skip: 0, times: EVERY_PACKET, heldBy: rule };
  return [armed, { key: `held ${rule}`, restore: release }];
}
